// A missed limit that the scenario has written fails, and one that is met does not. The exceptions below are those of
// "Deadlines that are not judged" in docs/reference/liveness.md.
import { beforeAll, describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { SUBJECTS, withHeal } from './deadlines/cases.ts';
import type { Deadline } from './deadlines/oracle.ts';
import { drawTrial, record, type Trial, trialOf } from './deadlines/trial.ts';
import { upTo } from './model/collections.ts';

const CASES_PER_PROTOCOL = sized(40, 300);
const TIMEOUT_MS = 900_000;

const isMissed = ({ status }: Deadline) => status === 'missed';
const isBlameless = ({ status }: Deadline) => status === 'met' || status === 'idle';

/** A deadline after the end of the run is judged by the state at that end. */
const isBeyondRun = ({ dueUs }: Deadline, { endUs }: Trial) => dueUs > endUs;

const hasRecurringFault = ({ subject }: Trial) => subject.faults.some(({ repeatMs }) => repeatMs !== undefined);

/** The number of deadlines that the line of the check calls waived or not reached. */
function namedIn({ check }: Trial): number {
  const counts = [...check.detail.matchAll(/(\d+) (?:waived|not reached)/g)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

describe.each(Object.keys(SUBJECTS))('the deadlines of %s', { timeout: TIMEOUT_MS }, (protocol) => {
  let trials: readonly Trial[];

  beforeAll(() => {
    trials = upTo(CASES_PER_PROTOCOL).map((number) => drawTrial(protocol, number));
  }, TIMEOUT_MS);

  /** @param holds returns undefined if the law does not apply to a trial */
  function expectLaw(holds: (trial: Trial) => boolean | undefined): void {
    const results = trials.map(holds);
    const breaches = trials.filter((_, index) => results[index] === false);
    expect(breaches.map(({ description }) => description).join('\n')).toBe('');
    expect(results, 'the law applies to some case').toContain(true);
  }

  it('a miss fails its seed, unless another fault or the end of the run precedes it', () => {
    expectLaw((trial) => {
      const mustFail = (each: Deadline) => isMissed(each) && !each.isInterrupted && !isBeyondRun(each, trial);
      const seeds = trial.seeds.filter(({ deadlines }) => deadlines.some(mustFail));
      if (seeds.length === 0) return undefined;
      return seeds.every(({ isLate }) => isLate);
    });
  });

  it('a check passes with a miss only if it counts the miss as waived, beside a deadline that was judged', () => {
    expectLaw((trial) => {
      const { deadlines, check } = trial;
      const isVisible = (each: Deadline) => !isBeyondRun(each, trial) || each.wasOutstandingAt(trial.endUs);
      const misses = deadlines.filter(isMissed).filter(isVisible);
      if (misses.length === 0) return undefined;
      if (check.verdict !== 'pass') return true;
      const mayBeWaived = (each: Deadline) =>
        each.isInterrupted || (isBeyondRun(each, trial) && hasRecurringFault(trial));
      const mayBeMet = (each: Deadline) => each.status === 'met' || each.status === 'unclear';
      return misses.every(mayBeWaived) && namedIn(trial) >= misses.length && deadlines.some(mayBeMet);
    });
  });

  it('a seed that meets its deadlines is not late', () => {
    expectLaw((trial) => {
      const seeds = trial.seeds.filter(({ deadlines }) => deadlines.every(isBlameless));
      return seeds.length === 0 ? undefined : !seeds.some(({ isLate }) => isLate);
    });
  });

  it('a check that meets its deadlines within the run is not inconclusive, and waives none', () => {
    expectLaw((trial) => {
      const { deadlines, check } = trial;
      const areAllSeen = deadlines.every((each) => isBlameless(each) && !isBeyondRun(each, trial));
      if (!areAllSeen || !deadlines.some(({ status }) => status === 'met')) return undefined;
      return check.verdict !== 'inconclusive' && namedIn(trial) === 0;
    });
  });

  it("a fault that ends with 'heal' gives the same verdict as one that ends with 'for'", () => {
    expectLaw((trial) => {
      const healed = withHeal(trial.subject);
      if (healed === null) return undefined;
      const twin = trialOf(healed, record(healed));
      // Another entry in `faults` can change a random target, and so the run.
      if (JSON.stringify(twin.deadlines) !== JSON.stringify(trial.deadlines)) return undefined;
      return twin.check.verdict === trial.check.verdict;
    });
  });
});
