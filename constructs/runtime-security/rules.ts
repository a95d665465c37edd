/** A rule of our own, in addition to those that Falco's image contains. */
export interface FalcoRule {
  /** Also the label `rule_name` of its metric. */
  readonly name: string;
  /** What it means if it matches. */
  readonly description: string;
  /** Filter of Falco. It can use the macros and lists of Falco's own rules. */
  readonly condition: string;
  readonly priority: 'CRITICAL' | 'ERROR' | 'WARNING';
}

/** Something that Falco's own rules report, although it is no problem. */
export interface FalcoException {
  /** Macro of Falco's rules that exists for exceptions. */
  readonly macro: string;
  readonly condition: string;
  readonly reason: string;
}

export interface VaultPlace {
  readonly namespace: string;
  /** Folders with its data and its keys. */
  readonly folders: readonly string[];
}

/** `strongroom verify` has a rule of its own, so that its alert hides no other shell. */
export const shellTest = { rule: 'Shell of strongroom verify', namespace: 'strongroom-verify-shell' } as const;

const inContainer = 'container';
const binaryFolders = ['/bin/', '/sbin/', '/usr/bin/', '/usr/sbin/', '/usr/local/bin/', '/usr/local/sbin/'];
const belowAny = (folders: readonly string[]) => folders.map((folder) => `fd.name startswith ${folder}`).join(' or ');

/** Programs in the images of Vault's pods: those of the entrypoint, probes, sidecars, and jobs. */
const vaultPrograms = [
  ...['pause', 'vault', 'dumb-init', 'docker-entrypoi', 'sh', 'busybox', 'aws', 'python3', 'kubectl', 'node'],
  ...['awk', 'cat', 'chown', 'cp', 'curl', 'cut', 'date', 'df', 'grep', 'gzip', 'hostname', 'id', 'mkdir', 'mv'],
  ...['nc', 'pgrep', 'pidof', 'pkill', 'rm', 'sed', 'sha256sum', 'sleep', 'stat', 'tar', 'tr', 'uname', 'wc', 'wget'],
];

const roleToken = '/var/run/secrets/eks.amazonaws.com/';

/** Vault reads all of its files. Each sidecar reads one. */
const knownReads = [
  'proc.name = vault',
  '(proc.name = sha256sum and fd.name endswith /tls.crt)',
  `(proc.name in (aws, python3) and fd.name startswith ${roleToken})`,
];

export function falcoRules({ namespace, folders }: VaultPlace): readonly FalcoRule[] {
  const inVault = `${inContainer} and k8s.ns.name = ${namespace}`;
  return [
    {
      name: 'Unknown program in Vault',
      description: 'A program runs in a pod of Vault that is not part of it.',
      condition: `spawned_process and ${inVault} and not proc.name in (${vaultPrograms.join(', ')})`,
      priority: 'CRITICAL',
    },
    {
      name: "Vault's files read by another program",
      description: 'A program other than Vault reads its data, its TLS key, or the token of its IAM role.',
      condition: `open_read and ${inVault} and (${belowAny([...folders, roleToken])}) and not (${knownReads.join(' or ')})`,
      priority: 'CRITICAL',
    },
    {
      name: 'Shell in Vault',
      description: 'Someone has opened a shell in a pod of Vault.',
      condition: `spawned_process and ${inVault} and shell_procs and proc.tty != 0`,
      priority: 'WARNING',
    },
    {
      // Falco's own rule for shells has the priority NOTICE, which raises no alert.
      name: 'Shell in a container',
      description: 'Someone has opened a shell in a container.',
      condition: `spawned_process and ${inContainer} and not k8s.ns.name in (${namespace}, ${shellTest.namespace}) and shell_procs and proc.tty != 0`,
      priority: 'WARNING',
    },
    {
      name: shellTest.rule,
      description: 'strongroom verify has opened a shell, to test this alert.',
      condition: `spawned_process and ${inContainer} and k8s.ns.name = ${shellTest.namespace} and shell_procs and proc.tty != 0`,
      priority: 'WARNING',
    },
    {
      name: 'Setuid bit set in a container',
      description: 'A file in a container now runs with the rights of its owner, which can be root.',
      condition:
        `evt.type in (chmod, fchmod, fchmodat) and ${inContainer} and ` +
        '(evt.arg.mode contains "S_ISUID" or evt.arg.mode contains "S_ISGID")',
      priority: 'WARNING',
    },
    {
      name: 'Write below /etc in a container',
      description: 'A program changes the configuration of its container.',
      // The reloaders of Prometheus and Alertmanager write their configuration there.
      condition: `open_write and ${inContainer} and etc_dir and not (${belowAny(['/etc/prometheus/config_out/', '/etc/alertmanager/config_out/'])})`,
      priority: 'ERROR',
    },
    {
      name: 'Write below a folder of programs in a container',
      description: 'A program adds or replaces programs of its container.',
      condition: `open_write and ${inContainer} and (${belowAny(binaryFolders)})`,
      priority: 'ERROR',
    },
  ];
}

/** @param apiClients Namespaces of the platform's programs that use the Kubernetes API. */
export function falcoExceptions(apiClients: readonly string[]): readonly FalcoException[] {
  return [
    {
      macro: 'user_known_contact_k8s_api_server_activities',
      condition: `(k8s.ns.name in (${apiClients.join(', ')}))`,
      reason: 'Operators and controllers of the platform work through the Kubernetes API.',
    },
  ];
}

/** Rules and exceptions in Falco's format. */
export function rulesFile(rules: readonly FalcoRule[], exceptions: readonly FalcoException[]): readonly object[] {
  return [
    ...exceptions.map(({ macro, condition }) => ({ macro, condition, override: { condition: 'replace' } })),
    ...rules.map(({ name, description, condition, priority }) => ({
      rule: name,
      desc: description,
      condition,
      output: `${description} | process=%proc.name command=%proc.cmdline file=%fd.name user=%user.name`,
      priority,
    })),
  ];
}
