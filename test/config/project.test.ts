import { checkStacks } from '../../checks/guardrails/check';
import { versionsOf } from '../../config/versions-of';
import { synthesize } from '../../synth/synthesize';
import { chartsOf, imagesOf } from '../../toolkit/review/list';
import { restoreAfterEach } from '../conditions';
import { organization, smallProject, trial } from '../small-project';

restoreAfterEach();

describe('the organization', () => {
  test('gives its values to environments, and defaults for what it leaves out', () => {
    expect(smallProject().environments[0]).toMatchObject({
      logins: {
        oidc: { discoveryUrl: 'https://login.acme.test', groups: { admin: 'vault-trial-admin' } },
        github: { repositoryId: '812345678' },
      },
      seal: { breakGlassRoleArn: 'arn:aws:iam::987654321098:role/platform/break-glass' },
      tags: { owner: 'infra' },
    });
  });

  test('needs no repository at GitHub', () => {
    const { github: _, ...without } = organization;
    expect(smallProject({ organization: without }).environments[0].logins.github).toBeUndefined();
  });

  test.each([
    [
      { monitoring: {} },
      'trial: monitoring.alertsPage: is missing. Set it here, or as alertsPage of the organization.',
    ],
    [{ gitops: {} }, 'trial: gitops.repository: is missing. Set it here, or as repository of the organization.'],
  ])('must have what an environment with %j needs', (more, message) => {
    expect(() => smallProject({ environments: [{ ...trial, ...more }] })).toThrow(message);
  });
});

test.each([
  [{ waiver: [] }, /^strongroom.config.ts: .*'waiver'/],
  [{ tenants: { billing: undefined } }, 'strongroom.config.ts: tenants.billing: '],
  [{ extend: [] }, 'strongroom.config.ts: extend: Give a function'],
  [{ guardrails: [{ id: 'SR-S3-01', title: '', why: '', check: () => [] }] }, 'Write it as ACME-01'],
  [{ versions: { images: { vault: 'latest' } } }, "versions.images.vault: 'latest' is not the tag of one version"],
  [{ versions: { charts: { valut: '1.0.0' } } }, /versions.charts.*valut/],
  [{ versions: { nodeImage: '1.34.1-20260930' } }, 'trial: versions: The node image 1.34.1-20260930 is for another'],
  [{ environments: [{ ...trial, tenants: ['billing'] }] }, "'billing' is not a tenant of tenants/index.ts. Add one"],
])('a configuration with %j is refused', (config, message) => {
  expect(() => smallProject(config)).toThrow(message);
});

describe('overrides of versions', () => {
  test('reach charts, the images of charts, and add-ons', () => {
    const versions = {
      charts: { vault: '0.99.0' },
      images: { vault: '2.9.9', 'quay.io/jetstack/cert-manager-webhook': 'v1.99.0' },
      addOns: { coredns: 'v1.99.0-eksbuild.1' },
    };
    const { stacks } = synthesize({ project: smallProject({ versions }) });
    expect(chartsOf(stacks)).toContainEqual(expect.objectContaining({ name: 'vault', version: '0.99.0' }));
    const images = imagesOf(stacks);
    expect(images.filter((image) => image.includes('hashicorp/vault:'))).toEqual(['docker.io/hashicorp/vault:2.9.9']);
    expect(images).toContain('quay.io/jetstack/cert-manager-webhook:v1.99.0');
    const addOns = stacks.flatMap((stack) => stack.resources('aws_eks_addon')).map(({ config }) => config);
    expect(addOns).toContainEqual(
      expect.objectContaining({ addon_name: 'coredns', addon_version: 'v1.99.0-eksbuild.1' }),
    );
  });

  test('of an environment take precedence over those of the project, in either spelling', () => {
    const { environments } = smallProject({
      versions: { images: { 'docker.io/hashicorp/vault': '2.1.0', awsCli: '2.99.0' } },
      environments: [{ ...trial, versions: { images: { vault: '2.2.0' } } }],
    });
    const { images, charts } = versionsOf(environments[0]);
    expect([images.vault.tag, images.awsCli.tag]).toEqual(['2.2.0', '2.99.0']);
    expect(charts.csiProvider.images['csi.agent.image'].tag).toBe('2.2.0');
  });
});

describe('guardrails and waivers of a project', () => {
  const noNat = {
    id: 'ACME-01',
    title: 'No stack has a NAT gateway',
    why: 'Traffic leaves through our firewall.',
    check: (stack) => stack.resources('aws_nat_gateway').map((at) => ({ at, fix: 'Remove it.' })),
  };
  const waiver = { rule: 'ACME-01', at: 'trial-network', reason: 'A trial', owner: 'infra', expires: '2030-06-30' };
  const monitored = [{ ...trial, monitoring: { alertsPage: 'https://git.acme.test/alerts.md' } }];
  const { stacks } = synthesize({ project: smallProject({ environments: monitored }) });
  const checkOn = (day: string, config = {}) => {
    jest.useFakeTimers().setSystemTime(new Date(day));
    try {
      return checkStacks(stacks, smallProject(config));
    } finally {
      jest.useRealTimers();
    }
  };

  test('its own guardrail has findings, which its waiver covers until its last day', () => {
    const { findings } = checkOn('2030-06-30', { guardrails: [noNat] });
    expect(findings).toEqual([expect.objectContaining({ guardrail: noNat, stack: 'trial-network' })]);
    const waived = { guardrails: [noNat], waivers: [waiver] };
    expect(checkOn('2030-06-30', waived)).toMatchObject({ findings: [], unused: [] });
    expect(() => checkOn('2030-07-01', waived)).toThrow("Waiver of ACME-01 at 'trial-network': It expired");
  });

  test("the waivers for Strongroom's own design stop no synthesis on any date", () => {
    const { findings, waived } = checkOn('2099-01-01');
    expect(findings).toEqual([]);
    expect(waived.map(({ waiver }) => waiver.rule)).toEqual(['SR-TLS-02']);
  });

  test("a waiver of Strongroom's that an environment does not need is not reported", () => {
    const others = stacks.filter(({ part }) => part !== 'monitoring');
    expect(checkStacks(others, smallProject()).unused).toEqual([]);
  });
});
