/**
 * The entry point of the process that grades one submission. In contrast to a sweep, the calling process runs none of
 * the user's code, not even its top-level statements.
 */

import { UsageError } from '../../../core/options/usage-error.ts';
import { allowEngineFlags } from '../../../io/v8.ts';
import { InvalidScenarioError } from '../../../operations/load/select.ts';
import { resetResponseTimeout } from '../../../programs/node.ts';
import { startCpuMeter } from './cpu-meter.ts';
import type { GraderMessage, GraderRequest } from './messages.ts';
import { shortTimerWatch } from './slips.ts';
import { Submission, type Trial } from './submission.ts';
import { searchSystematically } from './systematic-search.ts';
import { runSeeds } from './trial-seeds.ts';

allowEngineFlags();
startCpuMeter();
const opened = Submission.open(shortTimerWatch((text) => void send({ kind: 'hint', text })));
process.on('disconnect', () => process.exit());
process.on('message', async (request: GraderRequest) => {
  await gradeScenario(await opened, request);
  await send({ kind: 'done' });
});

/** Sends the outcome of the first trial that fails, or a pass. */
async function gradeScenario(submission: Submission, request: GraderRequest): Promise<void> {
  const { file, seeds, labFiles } = request;
  let trials: readonly Trial[];
  try {
    trials = await submission.load(file, labFiles);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const problem = error instanceof InvalidScenarioError ? error.problems[0]! : error.message;
    return send({
      kind: 'outcome',
      outcome: { reason: `The submission does not load: ${problem}`, isUnloadable: true },
    });
  }
  await resetResponseTimeout();
  for (const trial of trials) if (!(await runSeeds({ submission, trial, send }, seeds))) return;
  const skipped = new Map<string, string>();
  const onSkip = (search: string, reason: string) => void skipped.set(search, reason);
  const searched = trials.filter(({ ordinary }) => !request.search.omit?.includes(ordinary.scenario.variant ?? ''));
  for (const trial of searched)
    if (!(await searchSystematically({ submission, trial, send }, request, searched.length, onSkip))) return;
  const skippedSearches = [...skipped].map(([search, reason]) => ({ search, reason }));
  await send({ kind: 'outcome', outcome: { reason: null, ...(skipped.size > 0 && { skippedSearches }) } });
}

/** Resolves once the message has been sent, so that the message is not lost if the next handler hangs. */
function send(message: GraderMessage): Promise<void> {
  return new Promise((resolve) => process.send!(message, () => resolve()));
}
