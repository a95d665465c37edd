/** Folders in the containers of the job. */
export const jobFolders = {
  /** Volume in memory. The first container writes the snapshot to it, the second one uploads it. */
  snapshot: '/snapshot',
  /** Volume with `token`, a service account token for Vault, and `ca.crt`. Only the first container mounts it. */
  vault: '/var/run/secrets/vault',
  /** The same for the API server of Kubernetes. */
  kubernetes: '/var/run/secrets/cluster',
} as const;

/**
 * Saves a snapshot and verifies its checksums. Writes the names of policies and mounts beside it, as readable text. Runs in the image of
 * Vault.
 *
 * `snapshot save` itself refuses an incomplete download. The script verifies every file once more, so that a snapshot which cannot be
 * restored never reaches the bucket.
 */
export const saveScript = `\
cd ${jobFolders.snapshot}
date -u +%Y%m%d_%H%M%S > name
date -u +%u > weekday
VAULT_TOKEN=$(vault write -field=token auth/kubernetes/login role=vault-snapshot jwt=@${jobFolders.vault}/token)
export VAULT_TOKEN
vault operator raft snapshot save vault-raft.snap
tar -xzOf vault-raft.snap SHA256SUMS > sums
[ "$(wc -l < sums)" -ge 2 ]
while read -r sum file; do
  [ "$(tar -xzOf vault-raft.snap "$file" | sha256sum | cut -d ' ' -f 1)" = "$sum" ]
done < sums
vault status -format=json | tr -d ' ",' | sed -n 's/^cluster_\\(id\\|name\\):/cluster-\\1=/p' | tr '\\n' ',' > metadata
vault policy list | grep -vx root | while read -r policy; do
  echo "# $policy"
  vault policy read "$policy"
done > vault-policies.txt
vault auth list >> vault-policies.txt
vault secrets list >> vault-policies.txt
`;

/** Objects of the cluster that are saved beside a snapshot, to compare with after a recovery. None of them contains a secret. */
export const savedObjects = [
  { file: 'argocd-applications.yaml', group: 'argoproj.io', version: 'v1alpha1', resource: 'applications' },
  { file: 'external-secrets.yaml', group: 'external-secrets.io', version: 'v1', resource: 'externalsecrets' },
  { file: 'namespaces.yaml', group: '', version: 'v1', resource: 'namespaces' },
] as const;

/** Saves them. A failure does not prevent the snapshot. Runs in the image of the AWS CLI, which has curl. */
export const objectsScript = `\
cd ${jobFolders.snapshot}
save() {
  echo "Authorization: Bearer $(cat ${jobFolders.kubernetes}/token)" |
    curl --fail --silent --show-error --max-time 60 --cacert ${jobFolders.kubernetes}/ca.crt \\
      --header @- --header 'Accept: application/yaml' --output "$1" "https://kubernetes.default.svc/$2" ||
    echo "# The API server did not return $2." > "$1"
}
${savedObjects.map(({ file, group, version, resource }) => `save ${file} ${group ? `apis/${group}` : 'api'}/${version}/${resource}`).join('\n')}
`;

/** Uploads the snapshot last, so that a folder with a snapshot is complete. Runs in the image of the AWS CLI. */
export const uploadScript = `\
cd ${jobFolders.snapshot}
kept=daily
[ "$(cat weekday)" = 7 ] && kept=weekly
for file in *.yaml vault-policies.txt vault-raft.snap; do
  [ "$file" = '*.yaml' ] && continue
  aws s3api put-object --bucket "$BUCKET" --key "$FOLDER/$(cat name)/$file" --body "$file" \\
    --checksum-algorithm SHA256 --tagging "kept=$kept" --metadata "$(sed 's/,$//' metadata)"
done
`;
