import ts from 'typescript';
import { exampleOf, platformConstructs, valuesOf } from './examples';
import { fieldTable, isData } from './fields';
import { block, code, contents, oneLine, page, prose, table } from './markdown';
import { docstringOf, notesOf, pathOf, type Source } from './source';

export function constructsPage(source: Source): string {
  const introduction =
    "The classes and functions of `import { … } from 'strongroom'`. [Add a tenant](../guides/add-a-tenant.md) shows how it fits together.\n\n" +
    'In the examples, `scope` is your tenant, `principal` a `Principal`, `workload` a `Workload`, `kv` a `KvEngine`, `databases` a `DatabaseEngine`, ' +
    '`connection` a `PostgresConnection`, `root` a `PkiRoot`, and `certificate` the PEM of an authority.\n\n' +
    'A prop that is not valid throws a `UserError`. A prop inside an optional object is **required** only if you write that object.';
  return pageOf(source, 'constructs for tenants', introduction, valuesOf(source, 'index.ts'));
}

export function testingPage(source: Source): string {
  const introduction = "Everything that `import { … } from 'strongroom/testing'` gives.";
  return pageOf(source, 'testing', introduction, valuesOf(source, 'testing.ts'));
}

export function platformPage(source: Source): string {
  const introduction =
    "Constructs for [CDKTF programs of your own](../guides/constructs.md). The other classes in `strongroom/constructs` are made for Strongroom's own stacks.\n\n" +
    'In the examples, `scope` is your stack, `accountId` and `region` are its place in AWS, `keyArn` is a KMS key, `network` a `Network`, and `cluster` a `Cluster`.';
  return pageOf(source, 'constructs of the platform', introduction, platformConstructs(source), true);
}

function pageOf(source: Source, title: string, introduction: string, symbols: readonly ts.Symbol[], deep = false) {
  const sorted = [...symbols].sort((a, b) => a.name.localeCompare(b.name, 'en'));
  return page(`Reference: ${title}`, [
    introduction,
    contents(sorted.map(({ name }) => name)),
    ...sorted.flatMap((symbol) => sectionOf(source, symbol, deep)),
  ]);
}

/** @param deep Whether it is imported from its own file. */
function sectionOf(source: Source, symbol: ts.Symbol, deep: boolean): readonly string[] {
  const { checker } = source;
  const { name } = symbol;
  const path = pathOf(symbol.valueDeclaration!);
  const docstring = docstringOf(source, symbol);
  const type = checker.getTypeOfSymbol(symbol);
  const isClass = Boolean(symbol.flags & ts.SymbolFlags.Class);
  const [signature] = (isClass ? type.getConstructSignatures() : type.getCallSignatures()).filter(
    ({ declaration }) => declaration && isPublic(declaration),
  );
  const head = [
    deep && `import { ${name} } from 'strongroom/${path.replace(/\.ts$/, '')}';`,
    signature && `${isClass ? 'new ' : ''}${name}${parametersOf(signature)}`,
  ].filter(Boolean);
  const props = signature && objectOf(source, signature);
  const notes = notesOf(
    docstringOf(source, (isClass && symbol.members?.get(ts.InternalSymbolName.Constructor)) || symbol),
  );
  const instance = isClass ? membersOf(source, checker.getDeclaredTypeOfSymbol(symbol), '') : [];
  const members = [...membersOf(source, type, `${name}.`), ...instance];
  return [
    `## ${name}`,
    prose(docstring.text),
    head.length > 0 ? block('ts', head.join('\n')) : '',
    notes.map((note) => `- ${prose(oneLine(note))}`).join('\n'),
    props ? fieldTable(source, props, 'prop') : '',
    table(
      ['member', 'meaning'],
      members.map(({ row }) => row),
    ),
    ...members.flatMap(({ name, props }) => (props ? [fieldTable(source, props, `prop of ${code(name)}`)] : [])),
    'Example:',
    block('ts', exampleOf(source, symbol)),
  ];
}

const isPublic = (declaration: ts.Declaration) =>
  !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);

/** Returns the parameters as the source has them, without modifiers and default values. */
function parametersOf({ parameters }: ts.Signature): string {
  const shown = parameters.map(({ valueDeclaration }) => {
    const { name, type, dotDotDotToken, questionToken, initializer } = valueDeclaration as ts.ParameterDeclaration;
    const label = `${dotDotDotToken ? '...' : ''}${ts.isIdentifier(name) ? name.text : 'props'}`;
    return `${label}${questionToken || initializer ? '?' : ''}${type ? `: ${oneLine(type.getText())}` : ''}`;
  });
  return `(${shown.join(', ')})`;
}

/** Returns the type of the last parameter, if it is an object that the caller writes. */
function objectOf({ checker }: Source, { parameters }: ts.Signature): ts.Type | undefined {
  const last = parameters.at(-1);
  const type = last && checker.getNonNullableType(checker.getTypeOfSymbol(last));
  // The configuration has a page of its own.
  return type && isData(checker, type) && last.name !== 'config' ? type : undefined;
}

interface Member {
  readonly name: string;
  readonly row: readonly string[];
  /** Props of a method. Undefined if it passes them to a class, whose section has them. */
  readonly props: ts.Type | undefined;
}

/** Returns each public method that the library declares, and each documented property. */
function membersOf(source: Source, type: ts.Type, prefix: string): readonly Member[] {
  return type.getProperties().flatMap((member) => {
    const { valueDeclaration: declaration, name } = member;
    if (!declaration || pathOf(declaration).includes('node_modules') || !isPublic(declaration)) return [];
    const [signature] = source.checker.getTypeOfSymbol(member).getCallSignatures();
    const docstring = docstringOf(source, member);
    if ((!signature && !docstring.text) || name === 'toString' || docstring.tag('internal') !== undefined) return [];
    const meaning = [docstring.text, ...(signature ? notesOf(docstring) : [])].join(' ');
    const props = signature && objectOf(source, signature);
    const hasSection = props?.symbol?.name === `${signature?.getReturnType().symbol?.name}Props`;
    const row = [code(`${prefix}${name}${signature ? parametersOf(signature) : ''}`), meaning];
    return [{ name, row, props: hasSection ? undefined : props }];
  });
}
