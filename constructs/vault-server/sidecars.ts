import { folders } from './names';
import type { Container, ContainerSecurityContext } from './vault-values';

/** Passes the Pod Security level `restricted`. */
export const securityContext: ContainerSecurityContext = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
};

/** Pattern of the server's command line. The name `vault` also matches the commands of operators in the pod, which a signal ends. */
export const serverCommand = "'^vault server'";

/**
 * Sends SIGHUP to Vault when its certificate has changed, because Vault reads the files again only then (hashicorp/vault-helm#385).
 *
 * @param volume Volume with the certificate.
 */
export function certificateReloader(image: string, volume: string): Container {
  const script = [
    `certificate=${folders.tls}/tls.crt`,
    // Empty, so that Vault also reloads a certificate that changed while this container did not run.
    'seen=',
    'while sleep 30; do',
    '  now=$(sha256sum $certificate)',
    '  [ "$now" = "$seen" ] && continue',
    `  pkill -HUP -f ${serverCommand} && seen=$now`,
    'done',
  ];
  return sidecar('certificate-reloader', image, script, [{ name: volume, mountPath: folders.tls, readOnly: true }]);
}

/** Audit log of a Vault node, and the place where it is kept. */
interface AuditLog {
  /** Volume that contains the log. */
  readonly volume: string;
  /** Where the volume is mounted. */
  readonly folder: string;
  /** Size of the volume. */
  readonly sizeGiB: number;
  readonly trail: AuditTrail;
}

/** A bucket that keeps audit logs after their nodes are gone. */
interface AuditTrail {
  readonly bucket: string;
  /** Folder in the bucket, without slashes at its ends. */
  readonly folder: string;
  readonly region: string;
  /** Image with `aws` and a shell. */
  readonly awsImage: string;
}

/**
 * Closes the audit log every five minutes, and when it fills a twentieth of its volume. `audit.log` becomes `audit-<time>.log.gz`, and Vault
 * opens a new file. While the volume is 80 % full, the oldest logs are deleted, but only those that are in the bucket. A client that writes a
 * lot can therefore fill the volume, but delete no trace. Vault then still has its other audit device.
 *
 * If the volume has no room for a compressed log, the log becomes `closed-<time>.log`, and is uploaded as it is.
 *
 * @see https://developer.hashicorp.com/vault/docs/audit/file#log-file-rotation
 */
export function auditRotation(image: string, { volume, folder, sizeGiB }: AuditLog): Container {
  const script = [
    `cd ${folder}`,
    'umask 077',
    'mkdir -p uploaded',
    'minutes=0',
    'while sleep 60; do',
    '  minutes=$((minutes + 1))',
    '  size=$(stat -c %s audit.log 2>/dev/null || echo 0)',
    `  if [ -e audit.log ] && { [ "$minutes" -ge 5 ] || [ "$size" -ge ${Math.floor((Math.min(sizeGiB, 20) * 2 ** 30) / 20)} ]; }; then`,
    '    mv audit.log "audit-$(date -u +%Y%m%dT%H%M%SZ).log"',
    '    minutes=0',
    '  fi',
    '  set -- audit-*.log',
    '  if [ -e "$1" ]; then',
    '    # Vault writes to a renamed file until it gets the signal.',
    `    pkill -HUP -f ${serverCommand} || true`,
    '    sleep 10',
    '    for log; do',
    '      if gzip -c "$log" > part; then',
    '        mv part "$log.gz"',
    '        rm "$log"',
    '      else',
    '        rm -f part',
    '        mv "$log" "closed-${log#audit-}"',
    '      fi',
    '    done',
    '  fi',
    '  while [ "$(df -P . | awk \'NR == 2 { print $5 + 0 }\')" -ge 80 ]; do',
    '    set -- uploaded/*',
    '    [ -e "$1" ] || break',
    '    rm "$1"',
    '  done',
    'done',
  ];
  return sidecar('audit-rotation', image, script, [{ name: volume, mountPath: folder }]);
}

/**
 * Uploads closed audit logs as `<folder>/<day>/<pod>-<time>.log.gz`. Until then, they stay on their volume. Logs that could not be compressed
 * have no `.gz`, and are deleted after the upload, to make room.
 *
 * The container ends when logs have waited for ten minutes. Its restart raises the alert `VaultAuditNotUploaded`.
 */
export function auditUpload({ volume, folder, trail }: AuditLog): Container {
  const script = [
    `cd ${folder}`,
    'emptied=$(date +%s)',
    'in_time() { [ $(($(date +%s) - emptied)) -lt 600 ]; }',
    'while sleep 30; do',
    '  for log in audit-*.gz closed-*.log; do',
    '    [ -e "$log" ] || continue',
    '    time=${log#*-}',
    '    aws s3api put-object --bucket "$BUCKET" --key "$FOLDER/${time%%T*}/$HOSTNAME-${time#*T}" --body "$log" \\',
    '      --checksum-algorithm SHA256 > /dev/null || { in_time; continue; }',
    '    case $log in *.gz) mv "$log" uploaded/ ;; *) rm "$log" ;; esac',
    '  done',
    '  set -- audit-*.gz closed-*.log',
    '  [ -e "$1" ] || [ -e "$2" ] || emptied=$(date +%s)',
    '  in_time',
    'done',
  ];
  return {
    ...sidecar('audit-upload', trail.awsImage, script, [
      { name: volume, mountPath: folder },
      // The AWS CLI caches its credentials in the home folder.
      { name: 'tmp', mountPath: '/tmp' },
    ]),
    env: Object.entries({
      AWS_REGION: trail.region,
      AWS_STS_REGIONAL_ENDPOINTS: 'regional',
      BUCKET: trail.bucket,
      FOLDER: trail.folder,
      HOME: '/tmp',
    }).map(([name, value]) => ({ name, value })),
    resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '256Mi' } },
  };
}

/** To signal Vault, the container needs the process namespace of the pod, and Vault's user. */
function sidecar(
  name: string,
  image: string,
  script: readonly string[],
  volumeMounts: Container['volumeMounts'],
): Container {
  return {
    name,
    image,
    command: ['/bin/sh', '-ec'],
    args: [`${script.join('\n')}\n`],
    securityContext,
    resources: { requests: { cpu: '10m', memory: '16Mi' }, limits: { memory: '32Mi' } },
    volumeMounts,
  };
}
