import type { BrowserContextOptions, Page } from 'playwright-core';
import { htmlPage } from '../../../../checks/access/html';
import { accessReport } from '../../../../checks/access/report';
import { poll } from '../../../../toolkit/poll';
import { testUnless } from '../../../conditions';
import { inside, kubernetesRole, type Rules } from '../sample-stacks';
import { useBrowser, withoutBrowser } from './browser';

/** Each tenant has a workload that reads a secret. */
const report = (environment: string, tenants: readonly string[], more: Rules = {}) =>
  accessReport(
    environment,
    tenants.map((name) =>
      inside(
        { [name]: { [`${name}/data/api`]: 'read', ...more } },
        { vault_mount: [{ path: name, type: 'kv' }], ...kubernetesRole({ role_name: name, token_policies: [name] }) },
      ),
    ),
  );

describe('the page that access --html writes', () => {
  const openHtml = useBrowser();
  const test = testUnless(withoutBrowser);
  const open = (data: Parameters<typeof htmlPage>[0], fragment?: string, options?: BrowserContextOptions) =>
    openHtml(htmlPage(data), fragment, options);
  const title = (page: Page) => page.locator('h1').innerText();
  const arrows = (page: Page) => page.locator('.row').allInnerTexts();

  test('is usable with the keyboard alone: search, choose, follow an arrow', async () => {
    const page = await open({ reports: [{ now: report('prod', ['books', 'shop']) }] });
    await page.keyboard.press('/');
    await page.keyboard.type('shop');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.locator('.row').waitFor();
    expect(await title(page)).toBe('What shop reaches');
    expect((await arrows(page)).map((text) => text.split(/\n+/))).toEqual([
      ['shop/api', 'read', 'policy shop', 'shop/data/api'],
    ]);
    await page.locator('.row a').press('Enter');
    await page.getByText('Can use it').waitFor();
    expect(await title(page)).toBe('Who reaches shop/api');
    expect(page.url()).toMatch(/#secret=shop\/api$/);
  });

  test('shows in which environments access is added and removed, and opens at a link', async () => {
    const [prod, dev] = ['prod', 'dev'].map((name) => report(name, ['shop']));
    const reports = [
      { now: report('prod', ['shop'], { 'shop/data/new': 'read' }), before: prod! },
      { now: dev!, before: report('dev', ['shop'], { 'shop/data/old': 'read' }) },
    ];
    const page = await open({ reports, base: 'main' }, '#view=changes');
    expect(await title(page)).toBe('Changes since main');
    const [added, removed, ...others] = await arrows(page);
    expect(added).toMatch(/shop\/new.*added\s*prod/s);
    expect(removed).toMatch(/shop\/old.*removed\s*dev/s);
    expect(others).toEqual([]);
    await page.getByRole('navigation').getByText('dev').click();
    expect(await poll(async () => ((await arrows(page)).length === 1 ? {} : 'not one arrow'), 30)).toEqual({});
  });

  test('starts with those who can escalate their privileges in any environment, and with environments that are new', async () => {
    const [prod, dev] = [report('prod', ['shop'], { 'sys/policies/acl/*': 'update' }), report('dev', ['shop'])];
    const page = await open({ reports: [{ now: prod, before: prod }, { now: dev }], base: 'main' });
    const home = await page.locator('main').innerText();
    expect(home).toMatch(/Can escalate their privileges\s+shop/);
    expect(home).toContain('New, with all its access: dev');
    expect(home).toContain('In the other environments, nobody gains or loses access.');
  });

  test('fits a phone, with 500 tenants', async () => {
    const names = Array.from({ length: 500 }, (_, index) => `a-team-with-a-long-name-${index}`);
    const phone = { viewport: { width: 360, height: 740 }, colorScheme: 'dark' } as const;
    const page = await open({ reports: [{ now: report('prod', names) }] }, `#secret=${names[77]}/api`, phone);
    expect(await arrows(page)).toHaveLength(1);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    await page.getByText('All people, workloads and secrets').click();
    await page.getByRole('searchbox').fill('name-499');
    expect(await poll(async () => ((await page.locator('aside li').count()) === 1 ? {} : 'not one item'), 30)).toEqual(
      {},
    );
  });

  test('shows names from policies as text', async () => {
    const name = '<img src=x>';
    const page = await open({ reports: [{ now: report('prod', [name]) }] }, `#who=${encodeURIComponent(name)}`);
    expect(await title(page)).toBe(`What ${name} reaches`);
  });
});
