import type { PartProps } from './place';
import { Principal } from './principal';
import { principalIn } from './principals';

/** Names of all principals whose access differs from the base commit. */
export function changedPrincipals(reports: PartProps['reports']): readonly string[] {
  const names = reports.flatMap(({ now, before }) => {
    if (!before) return [];
    const all = [...before.principals, ...now.principals].map(({ name }) => name);
    const textIn = (report: typeof now, name: string) => JSON.stringify(principalIn(report, name));
    return all.filter((name) => textIn(now, name) !== textIn(before, name));
  });
  return [...new Set(names)].sort();
}

export function Changes(props: PartProps) {
  const names = changedPrincipals(props.reports);
  return (
    <>
      <h1>Changes since {props.base}</h1>
      <WithoutArrows reports={props.reports} changed={names.length} />
      {names.map((name) => (
        <Principal key={name} {...props} name={name} changesOnly />
      ))}
    </>
  );
}

/** Says what has no arrows to show: new environments, and that nothing changes in the others. */
export function WithoutArrows({ reports, changed }: Pick<PartProps, 'reports'> & { readonly changed: number }) {
  const added = reports.flatMap(({ now, before }) => (before ? [] : now.environment));
  const nobody = added.length > 0 ? 'In the other environments, nobody' : 'Nobody';
  return (
    <>
      {added.length > 0 && <p>New, with all its access: {added.join(', ')}</p>}
      {changed === 0 && added.length < reports.length && <p>{nobody} gains or loses access.</p>}
    </>
  );
}
