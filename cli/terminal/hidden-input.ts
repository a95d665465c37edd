const key = { ctrlC: 3, ctrlD: 4, ctrlH: 8, newline: 10, enter: 13, ctrlU: 21, backspace: 127, tilde: 126 };
/** A terminal sends these around a paste. */
const [pasteStart, pasteEnd] = ['\u001b[200~', '\u001b[201~'];

/** What someone types or pastes at a terminal in raw mode. Readline would end the input at the first line of a paste. */
export class HiddenInput {
  /** After `entered`, more lines of a paste can follow. */
  state: 'typing' | 'entered' | 'cancelled' = 'typing';
  private typed: number[] = [];
  private previous = 0;
  private isPasting = false;
  private isTooLong = false;

  constructor(private readonly maxBytes: number) {}

  /** The input, with `\n` for each line break. Undefined if it has exceeded the limit. */
  get bytes(): Buffer | undefined {
    return this.isTooLong ? undefined : Buffer.from(this.typed);
  }

  add(chunk: Buffer): void {
    for (const byte of chunk) {
      if (byte === key.ctrlC || (byte === key.ctrlD && this.typed.length === 0)) {
        this.state = 'cancelled';
        return;
      }
      if (byte !== key.newline || this.previous !== key.enter) this.press(byte === key.enter ? key.newline : byte);
      this.previous = byte;
    }
    this.state = this.isEntered() ? 'entered' : 'typing';
  }

  private press(byte: number): void {
    const { typed } = this;
    if (this.isPasting || ![key.backspace, key.ctrlH, key.ctrlU].includes(byte)) typed.push(byte);
    else if (byte === key.ctrlU) typed.length = 0;
    // The later bytes of a character in UTF-8 begin with the bits 10.
    else while (((typed.pop() ?? 0) & 0xc0) === 0x80);

    const mark = byte === key.tilde && String.fromCharCode(...typed.slice(-pasteStart.length));
    if (mark === pasteStart || mark === pasteEnd) {
      this.isPasting = mark === pasteStart;
      typed.length -= mark.length;
    }
    if (typed.length > this.maxBytes) {
      this.isTooLong = true;
      this.typed = typed.slice(-pasteStart.length);
    }
  }

  private isEntered(): boolean {
    if (this.isPasting || (this.previous !== key.enter && this.previous !== key.newline)) return false;
    // Over a slow connection, the lines of a certificate arrive with pauses. A second Enter ends an incomplete one.
    const text = this.bytes?.toString('latin1') ?? '';
    return text.lastIndexOf('-----BEGIN ') <= text.lastIndexOf('-----END ') || text.endsWith('\n\n');
  }
}
