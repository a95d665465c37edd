import { mapText } from '../../../constructs/terraform/templates';
import { type Localized, localPasswords } from '../../../constructs/vault/internal/kinds/local';
import { References } from '../../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';

/** An escape, or else an expression or directive. */
const marks = /(\$\$\{|%%\{|\$\{"\$+"\})|[$%]\{[^{}]*\}?/g;
const passwords = Object.values(localPasswords).map((name) => `\${var.${name}}`);
const attribute = /^\$\{(?:([\w.-]+)\.\w+(?:\[\d+\])?|element\(([\w.-]+)\.\w+, \d+\))\}$/;

/**
 * Allows only expressions that name an attribute of something that is applied too. Any other could read a file or a variable.
 * If the program has the text of an attribute that is not applied, that text takes its place.
 */
export function withLocalExpressions(
  stack: SynthesizedStack,
  written: Block,
  isApplied: (element: SynthesizedElement) => boolean,
): Localized {
  const references = new References(stack);
  let reason: string | undefined;
  const config = mapText(written, (text) =>
    text.replace(marks, (mark, isEscape) => {
      if (isEscape || passwords.includes(mark)) return mark;
      const [, direct, inList] = attribute.exec(mark) ?? [];
      const target = stack.at(direct ?? inList ?? '');
      if (target && isApplied(target)) return mark;
      const known = references.text(mark);
      if (/^[\w/.:@-]+$/.test(known)) return known;
      // In the template of a policy. No client has an alias at an auth method that is left out.
      if (target && text.includes(`.aliases.${mark}.`)) return 'auth_left_out';
      reason ??= target ? 'needs a value of something that is left out' : 'has a value that only Terraform can compute';
      return mark;
    }),
  );
  return reason ? { reason } : { config };
}
