import { progress } from '../../checkers/liveness/progress.ts';
import type { Scenario } from '../scenario.ts';
import { demandedOf } from '../sections/eventually.ts';
import type { Problems } from '../text/problem.ts';
import { entryOf, type Tree } from '../text/tree.ts';

/** Warns about client settings that determine the verdict regardless of how the protocol behaves. */
export function warnAboutClients(tree: Tree | null, scenario: Scenario, problems: Problems): void {
  if (tree?.kind !== 'map' || scenario.clients.count === 0) return;
  const timeout = entryOf(tree, 'timeout');
  if (timeout !== null && outlastsProgressBound(scenario)) {
    problems.warning(
      timeout.keySpan,
      `if one request is lost, its client waits so long that '${progress.name}' fails`,
      {
        check: progress.name,
        suggestion: "Shorten 'clients.timeout', or allow more time in 'run.settle' and 'expect.eventually'.",
      },
    );
  }
  const mix = entryOf(tree, 'mix');
  const missing = missingOperations(scenario);
  if (mix !== null && missing !== null) {
    problems.warning(mix.keySpan, `without ${missing}, 'linearizable' cannot detect a lost write or a stale read`, {
      check: 'linearizable',
      suggestion: `Add ${missing} to 'clients.mix'.`,
    });
  }
}

/**
 * Returns true if a request that is lost to a fault would be retried only after the progress time limit has expired.
 */
function outlastsProgressBound({ clients, expect, faults, nemesis, run }: Scenario): boolean {
  const bound = demandedOf(expect).find(({ property }) => property === progress.name);
  if (bound === undefined || clients.isOpen || clients.hedgeUs != null) return false;
  if (faults.length === 0 && nemesis === null) return false;
  if (bound.after.kind !== 'settle') return clients.timeoutUs >= bound.withinUs;
  const starts = faults.map(({ timing }) => (timing.kind === 'at' ? timing.at.max : run.forUs));
  const latestUs = nemesis === null ? Math.max(...starts) : run.forUs;
  return latestUs + clients.timeoutUs >= run.forUs + bound.withinUs;
}

/** Operations whose response does not depend on the state. */
const BLIND_WRITES: readonly string[] = ['write', 'put'];

function missingOperations({ clients: { workload, mix }, expect }: Scenario): 'reads' | 'writes' | null {
  const isListed = expect.always.some(({ property, position }) => property === 'linearizable' && position !== null);
  if (!isListed || workload === null) return null;
  const used = Object.keys(mix).filter((operation) => mix[operation]! > 0);
  if (used.every((operation) => BLIND_WRITES.includes(operation))) return 'reads';
  return used.every((operation) => workload.model.operations[operation]?.readOnly) ? 'writes' : null;
}
