import { visibleLines } from '../core/base/text/display.ts';
import type { FaultEntry, Target } from '../core/faults/fault.ts';
import { UsageError } from '../core/options/usage-error.ts';
import { countSeeds } from '../core/scenario/sections/seeds.ts';
import { formatProblem } from '../core/scenario/text/frame.ts';
import { worstVerdict } from '../core/verdicts/verdicts.ts';
import { findFiles, nothingIn } from '../io/files.ts';
import { codeLabelOf, labelOf } from '../report/label.ts';
import type { ValidatedFile, ValidationProblem, ValidationResult } from '../report/validation.ts';
import type { ScenarioSource } from './jobs/subject.ts';
import { parseChanges } from './load/changes.ts';
import { fixFile } from './load/fix-file.ts';
import { loadSource, readSources } from './load/load.ts';
import { pathOrSource, type ScenarioInput } from './load/select.ts';
import type { CommonOptions } from './options.ts';
import { withMigratedRegression } from './store/formats/stored-scenario.ts';

/** Options of `validate`. */
export interface ValidateOptions extends Omit<CommonOptions, 'signal' | 'pool'> {
  /** Fails a file that has warnings. */
  readonly denyWarnings?: boolean | undefined;
  /** Rewrites each file with the corrections that keep its meaning, and then validates the result. */
  readonly fix?: boolean | undefined;
}

/**
 * Checks scenarios without running them. An invalid scenario is a result, not an exception. Errors and warnings also go to
 * `onWarning`.
 *
 * @throws UsageError if the inputs name no file at all
 */
export async function validate(
  inputs: ScenarioInput | readonly ScenarioInput[],
  options: ValidateOptions = {},
): Promise<ValidationResult> {
  const all = [inputs].flat().map(pathOrSource);
  const paths = all.filter((input) => typeof input === 'string');
  const found = paths.length > 0 ? findFiles(paths) : { files: [], emptyPaths: [], mistakes: [], missing: [] };
  const files = found.mistakes.map((error, index) => unreadable(found.missing[index]!, error, options));
  for (const place of found.emptyPaths) options.onWarning?.(`note: ${nothingIn(place)}`);
  const wanted = [...found.files, ...all.filter((each) => typeof each !== 'string')];
  for (const { file, source } of readSources(wanted, parseChanges(options).overrides)) {
    if (source instanceof UsageError) files.push(unreadable(file, source, options));
    else if (options.fix && found.files.includes(file)) {
      const { fixed, changes } = await fixFile(source, options.onWarning);
      files.push({ ...(await validateSource(fixed, options)), ...(changes.length > 0 && { changes }) });
    } else files.push(await validateSource(source, options));
  }
  const verdicts = [...files.map(({ verdict }) => verdict), ...found.emptyPaths.map(() => 'inconclusive' as const)];
  return { verdict: worstVerdict(verdicts), files, unmatched: found.emptyPaths };
}

async function validateSource(written: ScenarioSource, options: ValidateOptions): Promise<ValidatedFile> {
  const source = await withMigratedRegression(written);
  const { scenarios, problems, warnings, details } = await loadSource(source, parseChanges(options), options.painter);
  for (const text of [...problems, ...warnings]) options.onWarning?.(`${text}\n`, true);
  const of = (severity: string): readonly ValidationProblem[] =>
    details
      .filter((problem) => problem.severity === severity)
      .map((problem) => ({
        message: problem.message,
        line: problem.base?.extendsLine ?? problem.line,
        text: formatProblem(problem, source.text),
      }));
  const isDenied = options.denyWarnings && scenarios.some((each) => each.warnings?.some(({ isNote }) => !isNote));
  return {
    file: source.file,
    verdict: problems.length > 0 || isDenied ? 'fail' : 'pass',
    errors: of('error'),
    warnings: of('warning'),
    scenarios: scenarios.map((scenario) => ({
      name: scenario.name,
      variant: scenario.variant,
      label: labelOf(scenario),
      protocol: codeLabelOf(scenario.protocol),
      nodes: scenario.nodes.length,
      seeds: countSeeds(scenario.run.seeds),
      notes: scenario.drill === undefined ? scenario.faults.flatMap(randomTargetsOf) : [],
    })),
  };
}

/**
 * Returns a note for each fault target that is a role, explaining that only one random node with that role is selected.
 * Without the note, `crash: follower` is easily misread as crashing every follower. A role that is used as a link
 * endpoint gets a warning instead.
 */
function randomTargetsOf({ path, subject }: FaultEntry): readonly string[] {
  const groups = subject.kind === 'groups' && subject.groups.kind === 'groups' ? subject.groups.groups : [];
  const targets = subject.kind === 'target' ? [subject.target] : groups.flat();
  const roles = targets.flatMap(sharedRolesOf);
  return [...new Set(roles)].map(
    (role) => `${path}: '${role}' selects only one random node with that role, not all of them`,
  );
}

function sharedRolesOf(target: Target): readonly string[] {
  if (target.kind === 'list') return target.targets.flatMap(sharedRolesOf);
  return target.kind === 'role' && target.isShared ? [target.role] : [];
}

function unreadable(file: string, { message, text }: UsageError, { onWarning }: ValidateOptions): ValidatedFile {
  onWarning?.(`${visibleLines(text)}\n`);
  return { file, verdict: 'fail', errors: [{ message, line: null, text }], warnings: [], scenarios: [] };
}
