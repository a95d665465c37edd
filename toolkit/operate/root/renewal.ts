import type { VaultClient } from '../../clients/vault';

const longestPauseSeconds = 60;

/**
 * Renews the token of a client until `stop` is called, or its maximum lifetime is over. A failure is not reported: the next request of the
 * caller shows it.
 */
export function keepRenewing(vault: VaultClient): { readonly stop: () => void } {
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  const renew = async () => {
    const answer = await vault.call('POST', 'auth/token/renew-self', { body: {} }).catch(() => undefined);
    // A refusal stays one. Without an answer, the connection may come back.
    if (isStopped || (answer && answer.status >= 400 && answer.status < 429)) return;
    const seconds = Math.min((answer?.body.auth?.lease_duration ?? 30) / 3, longestPauseSeconds);
    timer = setTimeout(renew, Math.max(seconds, 0.5) * 1000).unref();
  };
  if (vault.hasToken) void renew();
  return {
    stop: () => {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
