import { isOlder } from '../../config/compare-versions';
import { versionsOf } from '../../config/versions-of';
import { nameOf } from '../../stacks/names';
import { type FixedField, relocate } from './fixed-field';

/** Changes of the Vault servers that lose data, or that need steps between their stacks. */
export const serverFields: readonly FixedField[] = [
  {
    name: 'versions.images.vault',
    stack: 'vault-server',
    value: (environment) => versionsOf(environment).images.vault.tag,
    allows: (before, now) => !isOlder(String(now), String(before)),
    why: 'Each pod that restarts would get the older Vault, which may not read the data.',
    steps: (_, before) => [
      `Set versions.images.vault to '${before}', or to a newer version.`,
      'Or, if a pod has run that version, restore the snapshot from before the upgrade into empty nodes: docs/operation/disaster-recovery.md',
    ],
  },
  ...(['dataGiB', 'auditGiB'] as const).map(
    (size): FixedField => ({
      name: `vault.${size}`,
      stack: 'vault-server',
      value: ({ vault }) => vault[size],
      // Another row refuses a larger volume.
      allows: (before, now) => Number(now) > Number(before),
      why: 'A volume cannot shrink.',
      steps: relocate,
    }),
  ),
  {
    name: 'vault.auditFolder',
    stack: 'vault-server',
    value: ({ vault }) => vault.auditFolder,
    covers: /^vault\/audit\/file$/,
    why: 'Vault cannot change an audit device, and its pods have the old folder until they restart.',
    steps: ({ name }) => [
      `Approve the change. Before you merge it: npx strongroom apply ${name} vault-server`,
      'As break-glass, disable the device: vault audit disable file. Until the last step, only standard output has the audit log.',
      `Restart the pods: npx strongroom roll ${name}`,
      `Enable it again: npx strongroom apply ${name} vault`,
    ],
  },
  {
    name: 'vault.loadBalancer',
    stack: 'vault-server',
    value: ({ vault }) => vault.loadBalancer?.hostname,
    why: 'Clients and CI reach Vault by this name, and Terraform does not manage its DNS record.',
    steps: (environment, before) => {
      const { name, vault } = environment;
      const host = vault.loadBalancer?.hostname;
      const apply = `Approve the change. Before you merge it: npx strongroom apply ${name}`;
      if (!host) {
        return [
          `Move the clients and CI's runners from ${before} into the cluster.`,
          `${apply} vault-server. That deletes the load balancer while its controller still runs.`,
        ];
      }
      const record = `Create a DNS record from ${host} to the load balancer ${nameOf(environment)}-vault, and allow the name as redirect URI of single sign-on.`;
      const roll = `Restart the pods: npx strongroom roll ${name}`;
      if (before === null) return [`${apply} platform vault-server`, roll, record];
      return [record, `${apply} vault-server`, roll, `Move the clients: the certificate no longer has ${before}.`];
    },
  },
];
