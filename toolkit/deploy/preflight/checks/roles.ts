import { failure, ok, warning } from '../../../../checks/compliance/finding';
import type { Check } from '../../../operate/doctor/check';
import { NamedRoles, renameRoles, takenText } from '../../bootstrap/named-roles';

export const roles: Check = {
  id: 'iam-roles',
  why: 'AWS refuses policies that name a missing role. Vault refuses logins with one, and cannot issue its credentials.',
  run: async (context) => {
    const { environment, stacks } = context;
    const named = new NamedRoles(context);
    const taken = await named.taken(stacks);
    if (taken.length > 0) return failure(taken.map(takenText).join('; '), renameRoles);
    const created = (await named.missing()).map(({ arn }) => arn);
    const made = stacks.flatMap((stack) => stack.resources('aws_iam_role').map(({ config }) => config['name']));
    const text = JSON.stringify(stacks.map(({ json }) => json));
    const arns = new Set(
      text.match(new RegExp(`arn:aws:iam::${environment.account}:role/[\\w+=,.@/-]+(?![\\w+=,.@/*$-])`, 'g')),
    );
    const others = [...arns].filter((arn) => !created.includes(arn) && !made.includes(arn.split('/').at(-1)));
    const found = await Promise.all(others.map((arn) => named.withNameOf(arn)));
    const missing = others.flatMap((arn, index) => {
      if (found[index] === arn) return [];
      return [found[index] ? `${arn} (the account has ${found[index]})` : arn];
    });
    if (missing.length > 0) {
      return warning(
        `${missing.join(', ')} ${missing.length === 1 ? 'does' : 'do'} not exist`,
        'create each with: aws iam create-role --path <path> --role-name <name> --assume-role-policy-document file://trust.json',
      );
    }
    return ok(
      created.length > 0 ? `bootstrap creates ${created.map((arn) => arn.split(':role/')[1]).join(', ')}` : 'all exist',
    );
  },
};
