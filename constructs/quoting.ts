// Puts text into other formats, so that their readers get the same text.

/** One field of a line of CSV. A field that is in quotes already stays as it is. */
export function csvField(text: string): string {
  if (!/[",]|^\s|\s$/.test(text) || /^"([^"]|"")+"$/.test(text)) return text;
  return `"${text.replaceAll('"', '""')}"`;
}

/** A Go template that prints `text`. */
export function goTemplateText(text: string): string {
  return text.replace(/\{{2,}/g, '{{"$&"}}');
}
