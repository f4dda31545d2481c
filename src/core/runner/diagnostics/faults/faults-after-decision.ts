import type { FaultEntry } from '../../../faults/fault.ts';
import { stopsNodes } from '../../../faults/traits.ts';
import { pause } from '../../../faults/verbs/pause.ts';
import { DECISION_TIME } from '../../../metrics/protocol/ballots.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import { isControl } from '../../sweep/control-variants.ts';
import { firedInVain } from '../../sweep/fired.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';
import { type Firings, startedAfterDecision } from './firings.ts';

interface Found extends Finding<'idle-fault' | 'late-fault' | 'figure-misleads'> {
  readonly late: readonly FaultEntry[];
  /** Those of `late` that had no effect. */
  readonly idle: readonly FaultEntry[];
  /** Set if no fault preceded the decision in any run. */
  readonly whyUnmeasured: string | null;
}

/** Reports in one finding the faults that followed the only decision of every run. */
export const faultsAfterDecision: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word({ kind, late, idle, whyUnmeasured }, { scenario }) {
    if (late.length === 0)
      return { message: `${whyUnmeasured}, so ${DECISION_TIME} does not depend on the faults`, remedy: NO_REMEDY };
    const message = `${late.map(entryInWords).join(', ')} started after the decision`;
    const repeats = late.some(({ timing }) => timing.kind === 'at' && timing.repeatUs !== undefined);
    const start = repeats ? 'at: 0s' : `when: { deliver: ${scenario.protocol.ballots?.messages[0]} }`;
    const remedy = `To measure a recovery, replace 'at' with '${start}'`;
    if (kind === 'idle-fault') {
      const which = idle.length === late.length ? '' : `${idle.map(({ path }) => path).join(', ')} `;
      return { message: `${message}, and ${which}had no effect`, remedy };
    }
    return { message, remedy, topic: `late faults ${late.map(({ path, verb }) => `${path} ${verb}`).join(', ')}` };
  },
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence, swept } = firings;
  if (seeds.run === 0 || seeds.failed > 0) return [];
  const late = startedAfterDecision(firings);
  const idle = late.filter(({ path }) => firedInVain(evidence.fired, path));
  const whyUnmeasured = evidence.examined?.whyIdle(DECISION_TIME, 'metric') ?? null;
  const data = { late, idle, whyUnmeasured };
  if (late.length === 0) return whyUnmeasured ? [{ kind: 'late-fault', code: 'nothing-checked', ...data }] : [];
  if (idle.some((entry) => !isControl(scenario, entry, swept))) return [{ kind: 'idle-fault', ...data }];
  // A restart still tests whether the node remembers its votes.
  const areRestarts = late.every(
    (entry) => stopsNodes(entry) && entry.verb !== pause.verb && entry.lasts !== 'forever',
  );
  return [{ kind: areRestarts && !whyUnmeasured ? 'figure-misleads' : 'late-fault', ...data }];
}
