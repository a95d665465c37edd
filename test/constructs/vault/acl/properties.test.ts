import fc from 'fast-check';
import { NaiveAcl } from '../../../../bench/naive-acl';
import { UserError } from '../../../../constructs/user-error';
import { Acl, type Policy } from '../../../../constructs/vault/acl/acl';
import { type Finding, lint } from '../../../../constructs/vault/acl/lint';
import { meet } from '../../../../constructs/vault/acl/overlap';
import { parse, parseWith } from '../../../../constructs/vault/acl/parse';
import { matches, patternOf } from '../../../../constructs/vault/acl/pattern';
import { PatternIndex } from '../../../../constructs/vault/acl/pattern-index';
import type { PolicyRule } from '../../../../constructs/vault/acl/rule';
import { documentOf, hardRule, policies, request, requestPath, rule, rulePath } from './arbitraries';

/** Every run uses the same values. A failure prints the smallest counterexample. */
fc.configureGlobal({ seed: 20261122, numRuns: 500 });

test('the text of a policy parses to the same rules, which have the same text', () => {
  fc.assert(
    fc.property(fc.array(fc.oneof(hardRule, rule), { maxLength: 4 }), (rules) => {
      const document = documentOf(rules);
      fc.pre(document.merged().every(isWritable));
      const text = document.toHcl();
      const parsed = parse(text);
      expect(parsed.merged()).toEqual(document.merged());
      expect(parsed.toHcl()).toBe(text);
    }),
  );
});

test('a policy in JSON has the same rules as in HCL, with any spaces and line ends', () => {
  const stanzas = fc.array(fc.tuple(rule, fc.string({ unit: 'grapheme' })), { minLength: 1, maxLength: 4 });
  fc.assert(
    fc.property(stanzas, fc.constantFrom('', ' ', '\t'), (all, indent) => {
      const rules = all.map(([{ path, capabilities }, comment]) => ({ path, capabilities, comment }));
      const json = JSON.stringify({ path: rules.map(({ path, ...rest }) => ({ [path]: rest })) }, null, indent);
      const document = documentOf(rules);
      for (const text of [json, document.toHcl()])
        expect(parse(text.replaceAll('\n', '\r\n')).merged()).toEqual(document.merged());
    }),
    { numRuns: 150 },
  );
});

test('a damaged policy is read, or refused with one of its lines', () => {
  const texts = [
    'path "a" {\n capabilities = ["read"]\n denied_parameters = { x = ["y", 1] }\n comment = <<E\nz\nE\n}',
    '{"path": {"a": {"capabilities": ["read"],\n"denied_parameters": {"x": ["y", 1]}, "max_wrapping_ttl": "1h"}}}',
  ];
  const piece = fc.constantFrom('', ...'{}[]=:,"\\#\n', '${', '{{', '/*', 'true', 'null', '"path"', '__proto__');
  const edits = fc.array(fc.tuple(fc.nat(110), fc.nat(4), piece), { minLength: 1, maxLength: 3 });
  const outcomes = new Set<string>();
  fc.assert(
    fc.property(fc.constantFrom(...texts), edits, (original, all) => {
      const text = all.reduce((edited, [at, cut, put]) => edited.slice(0, at) + put + edited.slice(at + cut), original);
      try {
        parseWith(text, () => outcomes.add('ignored'));
        outcomes.add('read');
      } catch (error) {
        outcomes.add('refused');
        expect(error).toBeInstanceOf(UserError);
        // The message of a defect would not end with a full stop.
        const [, line] = /^line (\d+): .*\.$/s.exec((error as Error).message) ?? [];
        expect(Number(line)).toBeLessThanOrEqual(text.split('\n').length);
      }
    }),
  );
  expect([...outcomes].sort()).toEqual(['ignored', 'read', 'refused']);
});

test('the index of patterns returns every pattern that overlaps', () => {
  fc.assert(
    fc.property(fc.array(rulePath, { minLength: 30, maxLength: 60 }), (paths) => {
      const patterns = paths.map(patternOf);
      const index = new PatternIndex(patterns, (pattern) => pattern);
      for (const one of patterns) {
        const overlapping = (all: typeof patterns) => all.filter((other) => meet(one, other) !== undefined);
        expect(overlapping(index.near(one)).map(({ path }) => path)).toEqual(
          overlapping(patterns).map(({ path }) => path),
        );
      }
    }),
    { numRuns: 50 },
  );
});

test('many rules with the same first wildcard decide as in a scan of all rules', () => {
  fc.assert(
    fc.property(fc.array(rulePath, { minLength: 90, maxLength: 100 }), fc.array(requestPath), (paths, asked) => {
      const { rules } = documentOf(paths.map((path) => ({ path: `+/${path}`, capabilities: ['read'] })));
      const all = [{ name: 'many', rules }];
      const [acl, naive] = [new Acl(all), new NaiveAcl(mergedOf(all))];
      for (const path of asked.map((one) => `x/${one}`))
        expect(acl.decide({ path, op: 'read' }).by?.rule.path).toBe(naive.find({ path, op: 'read' })?.path);
    }),
    { numRuns: 50 },
  );
});

test('the index finds the same rule as a scan of all rules', () => {
  fc.assert(
    fc.property(policies, fc.array(request, { minLength: 5 }), (all, requests) => {
      const naive = new NaiveAcl(mergedOf(all));
      const acl = new Acl(all);
      for (const asked of requests) {
        const path = asked.path.replace(/^\/+/, '');
        const op = asked.op === 'subscribe' ? 'list' : asked.op;
        expect(acl.decide(asked).by?.rule.path).toBe(naive.find({ path, op })?.path);
      }
    }),
  );
});

test('a rule on another exact path never changes a decision', () => {
  fc.assert(
    fc.property(policies, request, rule, requestPath, (all, asked, other, path) => {
      const exact = path.replace(/^\/+/, '');
      const about = asked.path.replace(/^\/+/, '');
      fc.pre(exact !== about && exact !== about.replace(/\/$/, ''));
      const more = { name: 'more', rules: documentOf([{ ...other, path: exact }]).rules };
      expect(verdict(new Acl([...all, more]), asked)).toEqual(verdict(new Acl(all), asked));
    }),
  );
});

test('policies and their merged form have the same decisions', () => {
  fc.assert(
    fc.property(policies, fc.array(request, { minLength: 5 }), (all, requests) => {
      const [apart, together] = [new Acl(all), new Acl([{ name: 'merged', rules: mergedOf(all) }])];
      for (const asked of requests) {
        expect(verdict(together, asked)).toEqual(verdict(apart, asked));
        expect(together.capabilities(asked.path)).toEqual(apart.capabilities(asked.path));
      }
    }),
  );
});

test('the witness of each finding proves it', () => {
  const seen = new Set<string>();
  fc.assert(
    fc.property(policies, fc.array(request, { minLength: 20, maxLength: 40 }), (all, requests) => {
      for (const finding of lint(all)) {
        seen.add(finding.lint);
        CLAIMS[finding.lint]!(
          finding,
          all,
          requests.map(({ path }) => path),
        );
      }
    }),
  );
  expect([...seen].sort()).toEqual(Object.keys(CLAIMS).sort());
});

type Claim = (finding: Finding, all: readonly Policy[], paths: readonly string[]) => void;

const CLAIMS: Readonly<Record<string, Claim>> = {
  'inner-star': ({ path, witness }) => {
    expect(matches(patternOf(path!), witness!.path)).toBe(false);
  },
  'shadowed-deny': ({ path, witness }, all) => {
    expect(matches(patternOf(path!), witness!.path)).toBe(true);
    const { by } = new Acl(all).decide(witness!);
    expect(by?.rule.capabilities).toContain(witness!.op);
  },
  'shadowing-exact': ({ path, witness }, all) => {
    const granted = (acl: Acl) => acl.decide(witness!).by?.rule.capabilities.some((each) => each === witness!.op);
    expect(granted(new Acl(all))).toBe(false);
    expect(granted(new Acl(without(all, path!)))).toBe(true);
  },
  'dead-rule': ({ path }, all, paths) => {
    const [acl, rest] = [new Acl(all), new Acl(without(all, path!))];
    const near = paths.map((each) => path!.replaceAll('+', 'x').replace(/\*$/, each));
    for (const each of [...paths, ...near])
      for (const op of ['read', 'list'] as const)
        expect(acl.decide({ path: each, op }).by?.rule).toEqual(rest.decide({ path: each, op }).by?.rule);
  },
  'list-order': ({ witness }, all) => {
    const [vault, openbao] = [new Acl(all), new Acl(all, { listOrder: 'openbao' })];
    expect(vault.decide(witness!).allowed).not.toBe(openbao.decide(witness!).allowed);
  },
  'wrapping-impossible': ({ witness }, all) => {
    for (const wrapTtlSeconds of [1, 10, 30, 60, 90, 1e6])
      expect(new Acl(all).decide({ ...witness!, wrapTtlSeconds }).allowed).toBe(false);
  },
  'narrowing-merge': ({ policy, path, witness }, all) => {
    const mine = all
      .filter(({ name }) => name === policy)
      .flatMap(({ rules }) => rules.filter((each) => each.path === path));
    const alone = mine.map((each) => new Acl([{ name: policy, rules: [each] }]).decide(witness!).allowed);
    expect(alone).toContain(true);
    expect(new Acl(onPath(all, path!)).decide(witness!).allowed).toBe(false);
  },
};

/** Whether Vault accepts the merged rule as one stanza. */
function isWritable({ minWrappingTtlSeconds: min = 0, maxWrappingTtlSeconds: max = 0 }: PolicyRule): boolean {
  return max === 0 || min <= max;
}

function verdict(acl: Acl, asked: Parameters<Acl['decide']>[0]) {
  const { allowed, sudo, because } = acl.decide(asked);
  return { allowed, sudo, because };
}

function mergedOf(all: readonly Policy[]) {
  return documentOf(all.flatMap(({ rules }) => rules)).merged();
}

function without(all: readonly Policy[], path: string): readonly Policy[] {
  return all.map((policy) => ({ ...policy, rules: policy.rules.filter((each) => each.path !== path) }));
}

function onPath(all: readonly Policy[], path: string): readonly Policy[] {
  return all.map((policy) => ({ ...policy, rules: policy.rules.filter((each) => each.path === path) }));
}
