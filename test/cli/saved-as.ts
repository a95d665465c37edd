/** A text as editors and shells save it. */
export const savedAs: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  CRLF: (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'UTF-16 of Windows PowerShell': (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
};

/** It has the form of a certificate, and is none. */
export const pem = `-----BEGIN CERTIFICATE-----\n${'QUJD'.repeat(16)}\nclear0==\n-----END CERTIFICATE-----\n`;
