import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Child } from '../toolkit/clients/process';
import { authority, containerSpec, issue } from './authority';
import { createCgroup } from './cgroups';
import type { ControlPlane } from './control-plane';
import { recipes } from './images/images';
import { containerdConfiguration, copyMachineImage, startContainerd } from './machine-image';
import { cgroup, regionFolder } from './namespaces';
import { inNetworkOf, type NodeNetwork, setLink } from './network';
import { cniFolder, type Programs } from './programs';

export interface NodeProps extends NodeNetwork {
  readonly region: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly { readonly key: string; readonly value: string; readonly effect: string }[];
  readonly clusterDns: string;
  /** Folder that {@link copyMachineImage} copies. */
  readonly machineImage: string;
}

/** The kubelet, CNI plugins and CSI drivers write to fixed folders. Each node gets its own copies, so the machine's folders stay unchanged. */
const mountScript = `for folder in /run/secrets-store-csi-providers /var/log /var/lib; do
  mkdir -p "$0$folder" "$folder"
  mount --bind "$0$folder" "$folder"
done
mount --make-rshared /
echo $$ > "$0/pid"
exec "$@"`;
const ownMounts = ['unshare', '--mount', '--propagation=slave', 'sh', '-ec', mountScript];

/** A node of the cluster: containerd, kubelet and kube-proxy in a network namespace and a cgroup of their own. */
export class Node {
  /** Whether the machine has power. */
  isRunning = true;
  private readonly folder: string;

  constructor(
    readonly props: NodeProps,
    private readonly plane: ControlPlane,
    private readonly programs: Programs,
  ) {
    this.folder = join(regionFolder, 'nodes', props.name);
    mkdirSync(join(this.folder, 'cni'), { recursive: true });
  }

  async start(): Promise<void> {
    const { name, machineImage } = this.props;
    const socket = `/run/${name}.sock`;
    const folders = { data: join(this.folder, 'containerd'), state: `/run/containerd-${name}`, socket };
    await copyMachineImage(machineImage, folders.data);
    const configuration = containerdConfiguration(folders, this.podRuntime());
    const command = inNetworkOf(name, [...ownMounts, this.folder, 'containerd']);
    await startContainerd(command, name, configuration, socket).untilReady(async () => existsSync(socket));
    this.startPolicyAgent();
    const pid = readFileSync(join(this.folder, 'pid'), 'utf8').trim();
    this.run('kubelet', ['nsenter', '--mount', `--target=${pid}`, ...this.kubelet(socket)]);
    const { kubeconfig } = this.plane;
    const proxy = [`--kubeconfig=${kubeconfig}`, `--hostname-override=${name}`, '--conntrack-max-per-core=0'];
    this.run('kube-proxy', [...this.programs.proxy, ...proxy, `--bind-address=${this.props.address}`]);
  }

  /** Stops everything on the node at once, as a power failure does. It does not start again. */
  stop(): void {
    const { name } = this.props;
    this.isRunning = false;
    setLink(name, 'down');
    // Containers have network namespaces of their own. Some processes end before it is their turn.
    const script = `ip netns pids "$1" | xargs -r kill -9
find /sys/fs/cgroup -path "*/$2/*" -name cgroup.procs -exec cat {} + | sort -u | xargs -r kill -9
true`;
    execFileSync('sh', ['-c', script, 'stop', name, join(cgroup, name)], { stdio: 'ignore' });
  }

  private get policySocket(): string {
    return join(this.folder, 'policies/npa.sock');
  }

  /** Enforces network policies, as the VPC CNI add-on does. Its eBPF programs and its socket have fixed places, so it has its own mounts. */
  private startPolicyAgent(): void {
    const { name, address, region } = this.props;
    const [agent] = this.programs.policyAgent;
    mkdirSync(dirname(this.policySocket));
    this.run('eks-node', [...this.programs.eksNode, 'serve', address]);
    const script = `mount -t bpf bpf /sys/fs/bpf
mkdir -p /run/aws-node
mount --bind "$1" /run/aws-node
cd "$2"
shift 2
exec "$@"`;
    const options = ['--enable-network-policy=true', '--log-file=stdout', `--kubeconfig=${this.plane.kubeconfig}`];
    // A connection can hang during its cleanup (docs/guides/cluster.md).
    options.push('--conntrack-cache-cleanup-period=86400');
    const folders = [dirname(this.policySocket), dirname(agent)];
    this.run('network-policy-agent', ['unshare', '--mount', 'sh', '-ec', script, name, ...folders, agent, ...options], {
      AWS_EC2_METADATA_SERVICE_ENDPOINT: 'http://127.0.0.1:1338',
      AWS_EC2_METADATA_DISABLED: 'false',
      AWS_REGION: region,
    });
  }

  private kubelet(socket: string): readonly string[] {
    const { name, address, zone, region, labels, taints, clusterDns } = this.props;
    // In a cgroup of others, a kubelet would end their pods as orphans.
    const cgroupRoot = join(cgroup, name);
    createCgroup(cgroupRoot);
    const tls = issue(name, [name, address]);
    const configuration = {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      address,
      authentication: {
        anonymous: { enabled: false },
        webhook: { enabled: true },
        x509: { clientCAFile: authority().certificate },
      },
      authorization: { mode: 'Webhook' },
      cgroupDriver: 'cgroupfs',
      cgroupRoot: `/${cgroupRoot}`,
      failCgroupV1: false,
      clusterDNS: [clusterDns],
      clusterDomain: 'cluster.local',
      containerRuntimeEndpoint: `unix://${socket}`,
      failSwapOn: false,
      volumePluginDir: join(this.folder, 'plugins'),
      tlsCertFile: tls.certificate,
      tlsPrivateKeyFile: tls.key,
      resolvConf: '/etc/resolv.conf',
      evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '1%', 'imagefs.available': '1%' },
      imageGCHighThresholdPercent: 100,
      registerWithTaints: taints,
    };
    const file = join(this.folder, 'kubelet.json');
    writeFileSync(file, JSON.stringify(configuration));
    const zones = { 'topology.kubernetes.io/region': region, 'topology.kubernetes.io/zone': zone };
    return [
      ...this.programs.kubelet,
      `--config=${file}`,
      `--kubeconfig=${this.plane.kubeconfigOf(`node-${name}`, `/O=system:nodes/CN=system:node:${name}`)}`,
      `--hostname-override=${name}`,
      `--node-ip=${address}`,
      `--node-labels=${Object.entries({ ...zones, ...labels })
        .map(([key, value]) => `${key}=${value}`)
        .join(',')}`,
    ];
  }

  /** @returns TOML */
  private podRuntime(): string {
    const { pods } = this.props;
    const network = {
      cniVersion: '0.4.0',
      name: 'pods',
      plugins: [
        {
          type: 'ptp',
          ipMasq: false,
          ipam: { type: 'host-local', ranges: [[{ subnet: pods }]], routes: [{ dst: '0.0.0.0/0' }] },
        },
        { type: 'eks-node', node: this.props.address, agent: this.policySocket },
        { type: 'portmap', capabilities: { portMappings: true } },
      ],
    };
    writeFileSync(join(this.folder, 'cni/10-pods.conflist'), JSON.stringify(network));
    return `[plugins."io.containerd.grpc.v1.cri"]
  # Without CAP_SYS_RESOURCE, which some machines take from root, a container could not start with a lower score.
  restrict_oom_score_adj = true
  # Its profile would stay in the kernel of the machine.
  disable_apparmor = true
  sandbox_image = "${recipes.pause.name}"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    base_runtime_spec = "${containerSpec()}"
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      SystemdCgroup = false
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "${cniPlugins(this.programs)}"
    conf_dir = "${this.folder}/cni"
`;
  }

  private run(name: string, command: readonly string[], env: NodeJS.ProcessEnv = {}): Child {
    return new Child({
      name: `${name} of ${this.props.name}`,
      command: inNetworkOf(this.props.name, command),
      env: { ...process.env, ...env },
      logFile: join(regionFolder, 'logs', `${this.props.name}.${name}.log`),
    });
  }
}

/** The kubelet looks for all CNI plugins in one folder. */
function cniPlugins({ eksNode }: Programs): string {
  const folder = join(regionFolder, 'cni');
  if (existsSync(folder)) return folder;
  mkdirSync(folder);
  for (const plugin of readdirSync(cniFolder)) symlinkSync(join(cniFolder, plugin), join(folder, plugin));
  symlinkSync(eksNode[0], join(folder, 'eks-node'));
  return folder;
}
