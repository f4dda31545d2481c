import { existsSync } from 'node:fs';
import { forStoring, replayFileCommand } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { resultOfSeed } from '../../../core/runner/sweep/sweep.ts';
import { chooseRun, type OneRun, type SeedChoice } from '../../../operations/load/failing-seed.ts';
import { pageOrder } from '../../../operations/load/page-request.ts';
import { explainFailures } from '../../../operations/sweeps/explain-failures.ts';
import { MOST_RECORDINGS } from '../../../operations/sweeps/record-for-report.ts';
import { withPool } from '../../../operations/workers/pool.ts';
import { Stop } from '../../../operations/workers/stop.ts';
import { COLUMNS, type FailurePage, failurePage } from '../../../report/page/failure-page.ts';
import type { FindingPage, HuntPage } from '../../../report/page/hunt-page.ts';
import { plainPainter } from '../../../report/painter.ts';
import type { Finding, HuntResult } from '../../../tools/hunt/generate/result.ts';
import { huntText, isArtifact, outcomeOf, stopName, summaryOf, titleOf } from '../../../tools/hunt/report.ts';
import { recordChosen } from '../../../tools/replay/node/index.ts';

export type PageOptions = Pick<SeedChoice, 'strict' | 'signal'>;

/** Each explanation reruns its scenario many times. */
const MOST_EXPLAINED = 5;

interface Listed extends Omit<FindingPage, 'run' | 'command' | 'failure'> {
  readonly file: string | null;
  /** Describes the saved scenario, whose seed may differ from the one that the hunt found. */
  readonly saved?: string;
  /** A seed that has crashed or hung its worker would do the same to the page. */
  readonly isLost?: boolean;
}

/** Builds the HTML report of a hunt. It embeds each saved scenario as `view` does. */
export async function huntPage(result: HuntResult, options: PageOptions): Promise<HuntPage> {
  const findings: FindingPage[] = [];
  for (const { file, isLost, saved, ...listed } of listedIn(result)) {
    const recorded = findings.filter(({ run }) => typeof run !== 'string' && run.recording !== undefined).length;
    const run = isLost ? 'This seed did not finish.' : await runOf(file, options, recorded < MOST_RECORDINGS);
    const played = typeof run === 'string' || saved === undefined ? [] : [`Play opens seed ${run.seed} of ${saved}`];
    const facts = [...listed.facts, ...played];
    const isExplained = listed.verdict === 'fail' && typeof run !== 'string' && findings.length < MOST_EXPLAINED;
    const failure = isExplained ? await failureIn(file!, options) : null;
    findings.push({ ...listed, facts, run, failure, command: file && forStoring(() => replayFileCommand(file)) });
  }
  const text = forStoring(() => huntText(result, plainPainter, COLUMNS));
  const [bug = null, ...others] = new Set(result.findings.map((finding) => finding.bug));
  const planted = bug === null || others.length > 0 ? '' : `, with the planted bug ${bug}`;
  return { verdict: result.verdict, title: summaryOf(result) + planted, findings, text };
}

function listedIn(result: HuntResult): readonly Listed[] {
  const found = (result.configurations ?? [result]).flatMap((search): readonly Listed[] => {
    const factsOf = ({ seed, needs, bug = null }: Pick<Finding, 'seed' | 'needs'> & Partial<Finding>) => [
      ...(search === result ? [] : [titleOf(search)]),
      ...(bug === null ? [] : [`planted bug ${bug}`]),
      `found in seed ${seed}`,
      `faults and options in its scenario: ${needs}`,
    ];
    const failures = search.findings.map((finding): Listed => {
      const { property, cause, message, file } = finding;
      const isLost = property === 'lost-seed';
      const title = cause === undefined ? property : `${property}: ${cause}`;
      const verdict = isLost ? 'inconclusive' : 'fail';
      return { title, verdict, message, facts: factsOf(finding), file, saved: savedScenarioOf(finding), isLost };
    });
    const stops = (search.stops ?? []).map((stop): Listed => {
      const { severity, message, file } = stop;
      return {
        title: stopName(stop),
        verdict: severity === 'fail' ? 'fail' : null,
        message,
        facts: factsOf(stop),
        saved: savedScenarioOf(stop),
        file,
      };
    });
    return [...failures, ...stops];
  });
  const kept = result.regressions
    .filter(({ verdict }) => verdict === 'fail')
    .map(({ file, verdict, ...rest }): Listed => {
      return {
        title: file,
        verdict,
        message: `This kept regression ${outcomeOf({ file, verdict, ...rest })}.`,
        facts: [],
        file,
      };
    });
  return [...found, ...kept];
}

function savedScenarioOf({ file, isShrunk, isKnown }: Pick<Finding, 'file' | 'isShrunk'> & Partial<Finding>): string {
  if (isKnown) return 'a scenario that was saved earlier';
  // An artifact holds the scenario as it was before shrinking.
  return isShrunk && file !== null && !isArtifact(file) ? 'the shrunk scenario' : 'the saved scenario';
}

function savedRun(file: string, strict: PageOptions['strict']): Promise<OneRun> {
  // An artifact says itself whether its run was strict.
  return chooseRun(file, isArtifact(file) ? {} : { strict }, 'view');
}

/** Returns null if the saved scenario does not fail again. */
async function failureIn(file: string, options: PageOptions): Promise<FailurePage | null> {
  const chosen = await savedRun(file, options.strict);
  const { subject, strict } = chosen;
  return withPool(undefined, { size: 1 }, async (pool) => {
    const { ran } = await recordChosen(chosen, { pool, signal: options.signal });
    const result = ran && resultOfSeed(subject.scenario, ran.result);
    if (result?.evidence.firstFailure == null) return null;
    using stop = new Stop(options.signal);
    const details = await explainFailures([result], { subjects: [subject], strict, jobs: 1, stop, pool });
    return forStoring(() => failurePage(result, details.get(result) ?? null));
  });
}

async function runOf(
  file: string | null,
  { strict, signal }: PageOptions,
  canRecord: boolean,
): Promise<FindingPage['run']> {
  if (file === null || !existsSync(file)) return 'Its scenario was not saved on this machine.';
  try {
    const chosen = await savedRun(file, strict);
    return await pageOrder(chosen.subject, chosen, async () => {
      if (!canRecord) throw new UsageError(`A report holds at most ${MOST_RECORDINGS} recordings.`);
      const { ran, lost } = await recordChosen(chosen, { signal, isForPage: true });
      if (ran === null) throw new UsageError(`Its rerun did not finish: ${lost ?? 'interrupted'}.`);
      return ran;
    });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return error.message;
  }
}
