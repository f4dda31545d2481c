import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { version } from '../../../core/base/version.ts';
import { dedicatedConditions } from '../../../core/checkers/conditions/registry.ts';
import { transactionModels } from '../../../core/checkers/transactions/index.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Verdict } from '../../../core/runner/scenario-result.ts';
import { worstVerdict } from '../../../core/verdicts/verdicts.ts';
import { forwardSlashes } from '../../../io/files.ts';
import { declareInputs } from '../../../io/input-guard.ts';
import type { CommonOptions } from '../../../operations/options.ts';
import { hideSecretsBeside } from '../../../operations/store/secrets/find-secrets.ts';
import { type WorkerPool, withPool } from '../../../operations/workers/pool.ts';
import { plainPainter } from '../../../report/painter.ts';
import { historiesReport, worstOf } from '../../../report/reporters/histories.ts';
import type { HistoryVerdict } from '../../../report/reporters/reporter.ts';
import type { CheckHistoryInput } from '../job.ts';
import { type AskedModel, checkOf, inferModel } from '../model.ts';
import { reportOf } from '../operations-report.ts';
import type { CheckHooks, CheckOptions } from '../options.ts';
import type { ChooseTaker } from '../readers/first-events.ts';
import { Excerpt } from '../report/histories/index.ts';
import { uncheckedHistory } from '../report/histories/unchecked.ts';
import { type JudgedHistory, withWarnings } from '../report/warnings.ts';
import { isPath, loadModel } from './custom-model.ts';
import { readHistoryFile } from './history-file.ts';
import { findHistories, hasHeaderOfHistory, isUnnamedTable } from './history-paths.ts';
import { checkJobs } from './jobs.ts';

/** Options of `checkHistory`. */
export interface CheckHistoryOptions
  extends CheckOptions,
    Pick<CheckHooks, 'onProgress'>,
    Pick<CommonOptions, 'signal' | 'onWarning' | 'painter' | 'pool'> {}

/** The result of checking one history. */
export interface HistoryResult {
  readonly file: string;
  readonly model: string;
  readonly verdict: Verdict;
  /** One entry per condition or isolation level. */
  readonly verdicts: readonly HistoryVerdict[];
  /** The JSON report of this history. */
  readonly details: Readonly<Record<string, unknown>>;
}

/** The result of `checkHistory`. */
export interface CheckHistoryReport {
  readonly verdict: Verdict;
  readonly histories: readonly HistoryResult[];
  readonly stopped: 'interrupt' | null;
  /** The report that `splitbrain check` prints. */
  readonly text: string;
}

/**
 * Checks recorded client histories. A model file runs in a worker, which `signal` can stop at any time. With a built-in
 * model, the search runs in the calling thread and is limited by `budget`; `signal` then takes effect only while a file
 * is being read and between files. If one of several histories cannot be read, that history is inconclusive.
 *
 * @param inputs files, directories or glob patterns
 * @throws UsageError if an option is invalid, or the only history cannot be read
 */
export async function checkHistory(
  inputs: string | URL | readonly (string | URL)[],
  options: CheckHistoryOptions = {},
): Promise<CheckHistoryReport> {
  const paths = [inputs].flat().map((input) => (input instanceof URL ? fileURLToPath(input) : input));
  const { reports } = await checkHistories(paths, options);
  const histories = reports.map((report): HistoryResult => {
    const { file, model, verdicts } = report;
    return { file, model, verdict: worstOf([report]), verdicts, details: report.document() };
  });
  return {
    verdict: worstVerdict(histories.map(({ verdict }) => verdict)),
    histories,
    stopped: options.signal?.aborted ? 'interrupt' : null,
    text: withoutSecrets(historiesReport(reports, { painter: options.painter ?? plainPainter, columns: 80 })),
  };
}

/**
 * Like `checkHistory`, but returns the results in the form that reporters expect. `unreadable` counts the histories
 * with errors.
 */
export async function checkHistories(paths: readonly string[], options: CheckHistoryOptions & CheckHooks) {
  const { model } = options;
  if (model !== undefined && isPath(model)) {
    hideSecretsBeside([model]);
    return withPool(options.pool, { size: 1 }, async (pool) =>
      checkEach(paths, await modelFileCheck(model, pool, options), options),
    );
  }
  const asked = await askedModel(model);
  // Invalid options are reported before a long history is read.
  if (asked !== null) checkOf(asked, options);
  return checkEach(paths, (file) => checkFile(file, asked, options), options);
}

async function checkEach(
  paths: readonly string[],
  check: (file: string) => Promise<JudgedHistory>,
  { signal, onWarning, denyWarnings = false }: CheckHistoryOptions,
) {
  const files = findHistories(paths);
  declareInputs(files.map((file) => (file === '-' ? '/dev/stdin' : file)));
  hideSecretsBeside(files);
  const histories: JudgedHistory[] = [];
  const skipped: string[] = [];
  let unreadable = 0;
  for (const file of files) {
    // If every other file was skipped, the last one shows why.
    const maySkip = isUnnamedTable(file, paths) && skipped.length < files.length - 1;
    try {
      signal?.throwIfAborted();
      const history = await check(file);
      if (maySkip && history.hasNothingToCheck) skipped.push(file);
      else histories.push(history);
    } catch (error) {
      if (signal?.aborted) {
        histories.push(uncheckedHistory(forwardSlashes(file), 'the check was stopped', version));
        continue;
      }
      if (files.length === 1 || !(error instanceof UsageError)) throw error;
      if (maySkip && !hasHeaderOfHistory(file)) {
        skipped.push(file);
        continue;
      }
      onWarning?.(`${error.text}\n`);
      histories.push(uncheckedHistory(forwardSlashes(file), error.message, version));
      // A table that no argument names is no invalid input, but the check of its directory is incomplete.
      if (!maySkip) unreadable += 1;
    }
  }
  return { reports: withWarnings(histories, skipped, denyWarnings), unreadable };
}

async function checkFile(
  file: string,
  asked: AskedModel | null,
  options: CheckHistoryOptions & CheckHooks,
): Promise<JudgedHistory> {
  let check: ReturnType<typeof checkOf> | null = null;
  const begin: ChooseTaker = (first, source, lineOf) => {
    check = checkOf(asked ?? inferModel(first, file, options, lineOf), options, asked === null);
    return check.begin(first, source);
  };
  const source = await readHistoryFile(file, begin, (bytes, of) => {
    options.signal?.throwIfAborted();
    options.onProgress?.({ phase: 'read', bytes, of });
  });
  return check!.judge(nameOf(file), source, options);
}

/** Returns a function that checks a history in a worker. If the worker is lost, the history is inconclusive. */
async function modelFileCheck(modelFile: string, pool: WorkerPool, given: CheckHistoryOptions & CheckHooks) {
  const { signal, onProgress, onWarning, painter, pool: _pool, withPicture = false, ...options } = given;
  const run = (history: CheckHistoryInput['history']) =>
    pool.run(
      checkJobs.checkHistory,
      null,
      { modelFile, history, options, withPicture },
      { signal, onUpdate: (progress) => onProgress?.(progress) },
    );
  // Reports an invalid model or option before a long history is read.
  const loaded = await run(null);
  if (loaded.kind === 'lost') throw new UsageError(`Cannot load ${modelFile}: ${loaded.reason}`);
  return async (file: string): Promise<JudgedHistory> => {
    const end = await run({ file, name: nameOf(file), stdin: file === '-' ? await buffer(process.stdin) : undefined });
    if (end.kind !== 'done') {
      const why =
        end.kind === 'lost' ? `the check with ${modelFile} did not finish: ${end.reason}` : 'the check was stopped';
      return uncheckedHistory(nameOf(file), why, version);
    }
    const { shown, lines, picture, ...checked } = end.result!;
    return reportOf({ ...checked, excerpt: Excerpt.from(shown), lineOf: (event) => lines[event]! }, picture);
  };
}

function nameOf(file: string): string {
  return file === '-' ? 'standard input' : forwardSlashes(file);
}

/** The names that other checkers use for splitbrain's data models. */
const elsewhere: Readonly<Record<string, { readonly model: string; readonly condition?: string }>> = {
  'fifo-queue': { model: 'queue' },
  'unordered-queue': { model: 'queue', condition: 'every-element' },
  'total-queue': { model: 'queue', condition: 'every-element' },
  bag: { model: 'queue', condition: 'every-element' },
  mutex: { model: 'lock' },
  broadcast: { model: 'set', condition: 'set-full' },
  'g-set': { model: 'set', condition: 'set-full' },
  'g-counter': { model: 'counter', condition: 'counter-bounds' },
  'pn-counter': { model: 'counter', condition: 'counter-bounds' },
};

/** The model that `--model` names; null if the option is absent. */
async function askedModel(name: string | undefined): Promise<AskedModel | null> {
  if (name === undefined) return null;
  const dedicated = dedicatedConditions.find(({ model }) => model.name === name);
  if (dedicated !== undefined) return dedicated;
  const { model = name, condition = 'linearizable' } = Object.hasOwn(elsewhere, name) ? elsewhere[name]! : {};
  const transactions = transactionModels.find((each) => each === model);
  return { model: transactions ?? (await loadModel(model)), condition };
}
