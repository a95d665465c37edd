/** Returns text without control characters and invisible characters. Line breaks, tabs and the colours of this program stay. */
export function withoutControls(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: codes of colours begin with one.
  return text.replace(/(\u001b\[(?:1|2|22|3[1-69])m)|\p{Cf}|[^\P{Cc}\n\t]/gu, '$1');
}
