const units: Readonly<Record<string, number>> = {
  m: 1 / 1000,
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
};

/** Converts a quantity of Kubernetes, such as `20m` or `64Mi`, to a number. */
export function quantity(text: string): number {
  const [, amount, unit = ''] = /^([\d.]+)(\D*)$/.exec(text) ?? [];
  return Number(amount) * (units[unit] ?? Number.NaN);
}
