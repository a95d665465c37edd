/** A kubeconfig with one cluster and one user. */
export function kubeconfig(cluster: object, user: object = {}): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'region', cluster }],
    users: [{ name: 'region', user }],
    contexts: [{ name: 'region', context: { cluster: 'region', user: 'region' } }],
    'current-context': 'region',
  });
}
