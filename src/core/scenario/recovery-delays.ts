import { asSeconds } from '../base/text/written-durations.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import type { Scenario } from './scenario.ts';
import { demandedOf } from './sections/eventually.ts';
import type { Reading } from './sections/topology.ts';
import type { Tree } from './text/tree.ts';

/**
 * Warns about timeouts that are at least as long as the liveness bound. Even a correct protocol would fail with such
 * timeouts.
 */
export function checkDelays(
  tree: Tree | null,
  { protocol, options, faults, nemesis, expect, run }: Scenario,
  { problems }: Reading,
): void {
  // A scenario without faults needs no recovery.
  if (tree?.kind !== 'map' || (faults.length === 0 && nemesis === null)) return;
  const [first] = demandedOf(expect);
  if (first === undefined || problems.errors.length > 0) return;
  const { property, withinUs, after } = first;
  // A recovery that starts before the settle phase has that much more time.
  const headStartUs = after.kind === 'settle' ? (run.quietUs ?? 0) : 0;
  for (const { key, keySpan } of tree.entries) {
    if (protocol.options[key]?.delaysRecovery !== true) continue;
    const delay = (options[key] ?? 0) as number | Distribution;
    if ((typeof delay === 'number' ? delay : delay.min) < headStartUs + withinUs) continue;
    problems.warning(keySpan, `'${key}' is at least as long as the ${asSeconds(withinUs)} bound of '${property}'`, {
      check: property,
      suggestion: "Allow more time in 'expect.eventually', or remove 'within' to get a default that fits.",
    });
  }
}
