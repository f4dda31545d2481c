import { lengthForPeriods, needsProbe, type ProbedPeriods } from '../../core/scenario/periods/run-length.ts';
import type { Changes, ScenarioSource, Subject } from '../jobs/subject.ts';
import type { CommonOptions } from '../options.ts';
import { basicJobs } from '../workers/jobs.ts';
import { type Loaded, loadSource } from './load.ts';

export type PeriodOptions = Pick<CommonOptions, 'painter' | 'pool' | 'signal'>;

/**
 * Loads a file that is about to run. The default length of a run depends on the periods of a user's timers, which a
 * worker must find, because a handler may hang or end the process.
 */
export async function loadWithPeriods(source: ScenarioSource, given: Changes, options: PeriodOptions): Promise<Loaded> {
  // These may be the periods of another file, or of other settings.
  const { probedPeriods: _, ...changes } = given;
  const usual = await loadSource(source, changes, options.painter);
  const unknown = usual.subjects.filter(({ scenario }) => needsProbe(scenario));
  if (unknown.length === 0) return usual;
  const probedPeriods = await periodsOf(unknown, options);
  if (unknown.every(({ scenario }) => lengthForPeriods(scenario, probedPeriods) === null)) return usual;
  return loadSource(source, { ...changes, probedPeriods }, options.painter);
}

async function periodsOf(subjects: readonly Subject[], { pool: given, signal }: PeriodOptions): Promise<ProbedPeriods> {
  const { withPool } = await import('../workers/pool.ts');
  return withPool(given, { size: 1 }, async (pool) => {
    const periods: Record<string, number> = {};
    for (const subject of subjects) {
      const end = await pool.run(basicJobs.longestPeriod, subject, null, { signal });
      // The first seed will meet the same hang, and report it.
      if (end.kind !== 'done') break;
      periods[subject.scenario.variant ?? ''] = end.result;
    }
    return periods;
  });
}
