import { createHash } from 'node:crypto';
import { bundle } from '../../config/bundles';
import type { PageData } from './page/facts';
import { packed } from './page/packed';

/** One file with the report as a page to explore. It needs no server, and its security policy blocks all requests. */
export function htmlPage(data: PageData): string {
  const [script, style] = [bundle('access-page.js'), bundle('access-page.css')];
  const hash = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${hash(script)}; style-src ${hash(style)}">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>Access to Vault</title>
<style>${style}</style>
<body>
<noscript>This page needs JavaScript. The same report as text: npx strongroom access</noscript>
<script type="application/json" id="data">${JSON.stringify(packed(data)).replaceAll('<', '\\u003c')}</script>
<script type="module">${script}</script>
`;
}
