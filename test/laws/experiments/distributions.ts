import { type Cdf, exponential, standardNormal, uniform } from './statistics.ts';

const Z_OF_P99 = 2.3263;

/** Each form of a distribution in a scenario file, with its meaning in microseconds. */
export const DISTRIBUTIONS: readonly { readonly written: unknown; readonly cdf: Cdf }[] = [
  { written: { constant: '5ms' }, cdf: (us) => (us < 5000 ? 0 : 1) },
  { written: '2..10ms', cdf: uniform(2000, 10_000) },
  { written: '500us..2ms', cdf: uniform(500, 2000) },
  { written: { uniform: ['2ms', '10ms'] }, cdf: uniform(2000, 10_000) },
  { written: { exponential: { min: '5ms', mean: '20ms' } }, cdf: exponential(20_000, 5000) },
  { written: { normal: { mean: '20ms', sd: '3ms' } }, cdf: (us) => standardNormal((us - 20_000) / 3000) },
  {
    written: { normal: { mean: '5ms', sd: '20ms' } },
    cdf: (us) => (us < 0 ? 0 : standardNormal((us - 5000) / 20_000)),
  },
  {
    written: { lognormal: { median: '5ms', p99: '20ms' } },
    cdf: (us) => (us <= 0 ? 0 : standardNormal((Z_OF_P99 * Math.log(us / 5000)) / Math.log(20 / 5))),
  },
];
