import { asSeconds } from '../../base/text/written-durations.ts';
import { generators } from '../../workloads/maelstrom/generators.ts';
import type { ClientsPlan, WorkloadDefinition } from '../../workloads/workload.ts';
import { CLIENT_FIELDS, MAELSTROM_FIELDS } from '../fields/table.ts';
import { offering } from '../fixes/fix.ts';
import type { Scenario } from '../scenario.ts';
import { asMap, listed, readSection } from '../text/section.ts';
import { entryOf, isNone, type MapTree } from '../text/tree.ts';
import type { Reading } from './topology.ts';

/** The fields of `clients` that still apply if `clients.maelstrom` is set. */
const SHARED = ['count', 'workload', 'timeout', 'maelstrom'];

/** Reads the field `clients.maelstrom`, and returns the parts of the plan that it overrides. */
export function readMaelstromClients(
  clients: MapTree,
  workload: WorkloadDefinition | null,
  { forUs, settleUs }: Pick<Scenario['run'], 'forUs' | 'settleUs'>,
  { problems }: Reading,
): Partial<ClientsPlan> {
  const entry = entryOf(clients, 'maelstrom');
  if (entry === null || isNone(entry.value) || workload === null) return {};
  const map = asMap(entry.value, 'maelstrom', problems);
  const { rate, recovery, ...keys } = readSection(map, MAELSTROM_FIELDS, 'maelstrom', problems);
  if (!Object.hasOwn(generators, workload.name)) {
    const expected = listed(Object.keys(generators));
    problems.error(entry.keySpan, `Maelstrom has no workload '${workload.name}'`, { expected });
  } else if (workload.endsWith !== undefined && recovery >= settleUs) {
    const text = asSeconds(recovery + 2_000_000);
    const words = `Set 'run.settle' to ${text}, or shorten 'clients.maelstrom.recovery'.`;
    problems.error(entry.keySpan, 'the run ends before the final reads begin', {
      fixes: [offering(words, { kind: 'set', path: ['run', 'settle'], text })],
      suggestion: `Set 'run.settle' above ${asSeconds(recovery)}, or shorten 'clients.maelstrom.recovery'.`,
    });
  }
  for (const { key, keySpan } of clients.entries) {
    if (Object.hasOwn(CLIENT_FIELDS, key) && !SHARED.includes(key))
      problems.warning(keySpan, `'${key}' has no effect together with 'maelstrom'`, { code: 'unused-setting' });
  }
  return {
    maelstrom: { ...keys, ratePerSecond: rate, untilUs: forUs, finalUs: forUs + recovery },
    untilUs: forUs,
    ask: 'sticky',
  };
}
