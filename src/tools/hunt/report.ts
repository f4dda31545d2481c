import { asInvoked, PROGRAM, replayFileCommand } from '../../core/base/text/commands.ts';
import { duration } from '../../core/base/text/quantities.ts';
import type { Diagnostic } from '../../core/runner/scenario-result.ts';
import { findingName, seedsVerdict } from '../../core/verdicts/verdicts.ts';
import { forbiddenMarkOf } from '../../operations/jobs/shrink/forbidden-marks.ts';
import { type Painter, plainPainter } from '../../report/painter.ts';
import type { CommandReport, GateRow, ReportCase, ReportSuite } from '../../report/reporters/command-report.ts';
import { byVerdict, gateLines, isShownAfterPass, placeOf } from '../../report/reporters/gate.ts';
import { codeColumns, escaped, fenced, folded } from '../../report/reporters/markdown.ts';
import { quoted } from '../../report/reproduce.ts';
import { hang, left, plural, printable, stack, widest, withCommas, wrap } from '../../report/terminal/text.ts';
import { diagnosticText, glyphOf, HOW_TO_DENY } from '../../report/terminal/verdict.ts';
import type { CrashPointKind, Finding, HuntEvidence, HuntResult, Regression, StopFinding } from './generate/result.ts';

const REGRESSION_OUTCOMES = {
  pass: 'no longer fails',
  fail: 'still fails',
  inconclusive: 'could not be checked',
} as const;

/** If n trials pass, a failure with a probability of 3/n would have occurred with 95 % confidence (the rule of three). */
const RULE_OF_THREE = 3;

/** Converts the result of `hunt` to the format that reporters accept. */
export function huntReport(result: HuntResult): CommandReport {
  return {
    command: 'hunt',
    verdict: result.verdict,
    isUnreliable: result.isUnreliable,
    suites: [...searchSuites(result), ...result.regressions.map(regressionSuite)],
    text: ({ painter, columns, isPart }) =>
      `${isPart ? stack(detailBlocks(result, painter, columns)) : huntText(result, painter, columns)}\n`,
    ...(result.configurations && { rows: rowsOf(result), hasFindings: true, markdown: () => detailsMarkdown(result) }),
    afterPass: ({ painter, columns }) => [...warningBlocks(result, painter, columns), limitLines(result, columns)],
    document: () => result,
  };
}

export function huntText(result: HuntResult, painter: Painter, columns: number): string {
  if (result.configurations === undefined) return searchText(result, painter, columns);
  return stack([
    ...detailBlocks(result, painter, columns),
    result.verdict === 'pass' ? evidenceLines(result, columns) : [],
    gateLines(rowsOf(result).toSorted(byVerdict), painter, columns),
    [headline(result, painter)],
  ]);
}

/** The verdicts of a hunt of several scenarios. */
function rowsOf({ configurations = [], regressions, diagnostics, target }: HuntResult): readonly GateRow[] {
  return [
    ...configurations.map((each) => {
      return { label: titleOf(each), file: each.target, verdict: each.verdict, reason: reasonOf(each) };
    }),
    ...regressions.map((each) => ({
      label: each.file,
      file: each.file,
      verdict: each.verdict,
      reason: outcomeOf(each),
    })),
    ...diagnostics.map(
      ({ message }): GateRow => ({ label: 'hunt', file: target, verdict: 'inconclusive', reason: message }),
    ),
  ];
}

export function titleOf({ target, variant }: HuntResult): string {
  return `hunt of ${placeOf({ file: target, variant: variant ?? null })}`;
}

export function outcomeOf({ verdict, text }: Regression): string {
  const outcome = REGRESSION_OUTCOMES[verdict];
  return verdict === 'pass' && text !== '' ? `${outcome}: ${text}` : outcome;
}

function reasonOf(result: HuntResult): string {
  const { verdict, failures, diagnostics, seeds } = result;
  if (verdict === 'pass') {
    const warnings = warningsOf(result);
    const inSeeds = `in ${plural(seeds.run, 'seed')}`;
    if (warnings === 0) return `${outcomeOfPass(result)} ${inSeeds}`;
    const stops = (result.stops ?? []).filter(({ severity }) => severity !== 'note');
    const stopped = [...new Set(stops.map(({ property }) => property))].join(', ');
    const finding = stopped === '' ? '' : `: ${stopped} stopped for good; ${HOW_TO_DENY}`;
    return `no failure ${inSeeds}, with ${plural(warnings, 'warning')}${finding}`;
  }
  if (seeds.failed > 0) return `violates ${Object.keys(failures).join(', ')}`;
  return diagnostics.find(({ severity }) => severity === verdict)?.message ?? scopeOf(result);
}

function diagnosticsOf({ diagnostics, configurations = [] }: HuntResult): readonly Diagnostic[] {
  return [...diagnostics, ...configurations.flatMap((each) => each.diagnostics)];
}

function warningsOf(result: HuntResult): number {
  return diagnosticsOf(result).filter(({ severity }) => severity === 'warning').length;
}

/** What a hunt has found if no seed has failed. */
function outcomeOfPass(result: HuntResult): string {
  const { stops = [] } = result;
  if (stops.some(({ severity }) => severity !== 'note')) return 'not everything works again';
  if (stops.length > 0) return 'allowed outage found';
  const hasRemark = diagnosticsOf(result).some((each) => each.severity === 'warning' || isAcceptedFinding(each));
  return hasRemark ? 'no failure' : 'nothing found';
}

/** Whether a note is about a known finding, or about a mark that only some scenario forbids. */
function isAcceptedFinding({ code, subject = '' }: Diagnostic): boolean {
  return code === 'known-finding' || forbiddenMarkOf(subject) !== null;
}

/** The configurations that need more than a row. */
function notableIn({ configurations = [] }: HuntResult): readonly HuntResult[] {
  return configurations.filter(({ verdict, diagnostics }) => verdict !== 'pass' || diagnostics.length > 0);
}

function detailBlocks(result: HuntResult, painter: Painter, columns: number): readonly (readonly string[])[] {
  return [
    ...notableIn(result).map((each) => [searchText(each, painter, columns)]),
    ...result.regressions.filter(({ verdict }) => verdict !== 'pass').map(({ text }) => [asInvoked(text)]),
    checkedTexts(result).flatMap((text) => noteLines(text, columns)),
    skippedTexts(result).flatMap((text) => noteLines(`not hunted: ${text}`, columns)),
    reachTexts(result).flatMap((text) => noteLines(text, columns)),
  ];
}

/** Names the checks of the configurations that have only a row. */
function checkedTexts(result: HuntResult): readonly string[] {
  const notable = notableIn(result);
  return (result.configurations ?? [])
    .filter((each) => !notable.includes(each))
    .flatMap((each) => {
      const checks = each.evidence && checksText(each.evidence);
      return checks ? `the ${titleOf(each)} checked ${checks}` : [];
    });
}

function warningBlocks(
  { configurations = [] }: HuntResult,
  painter: Painter,
  columns: number,
): readonly (readonly string[])[] {
  return configurations.map((each) => {
    const shown = each.diagnostics.filter(
      (diagnostic) => isShownAfterPass(diagnostic) || isAcceptedFinding(diagnostic),
    );
    const stops = (each.stops ?? []).filter(({ severity }) => severity !== 'note');
    const lines = [...diagnosticLines(shown, columns), ...stops.flatMap((stop) => stopLines(stop, columns))];
    return lines.length === 0 ? [] : [painter.bold(printable(titleOf(each))), ...lines];
  });
}

function limitLines(result: HuntResult, columns: number): readonly string[] {
  const { skipped = [] } = result;
  const unhunted = `${plural(skipped.length, 'scenario')} had no separate hunt; '--reporter verbose' says why`;
  return [...(skipped.length === 0 ? [] : [unhunted]), ...reachTexts(result)].flatMap((text) =>
    noteLines(text, columns),
  );
}

/** Says once what the hunts that passed would have seen. The shortest of them decides that. */
function reachTexts({ configurations = [] }: HuntResult): readonly string[] {
  const passed = configurations.filter(({ verdict }) => verdict === 'pass');
  const gaps = passed
    .filter((each) => uncheckedIn(each).length > 0)
    .map((each) => `the ${titleOf(each)} did not check ${uncheckedIn(each).join(', ')}`);
  const [detected] = passed
    .toSorted((a, b) => a.generatedScenarios - b.generatedScenarios)
    .flatMap((each) => detectableText(each) ?? []);
  if (detected === undefined) return gaps;
  return [...gaps, `in the properties that it checked, each passing hunt would have seen ${detected}`];
}

function uncheckedIn({ evidence }: HuntResult): readonly string[] {
  return Object.entries(evidence?.checks ?? {}).flatMap(([name, seeds]) => (seeds === 0 ? name : []));
}

function noteLines(text: string, columns: number): readonly string[] {
  return hang('– ', wrap(printable(text), columns - 2));
}

function diagnosticLines(diagnostics: readonly Diagnostic[], columns: number): readonly string[] {
  const texts = diagnostics.map((each) => diagnosticText({ ...each, message: asInvoked(each.message) }));
  return texts.flatMap((text) => hang('◌ ', wrap(text, columns - 2)));
}

function skippedTexts({ skipped = [] }: HuntResult): readonly string[] {
  return skipped.map(({ name, reason }) => `${name} ${reason}`);
}

/** Includes each scenario that was found, because its file may exist only on the CI machine. */
function detailsMarkdown(result: HuntResult): string {
  const searches = notableIn(result).flatMap((each) => {
    const [first] = each.findings;
    const report = fenced(searchText(each, plainPainter, codeColumns));
    const scenarios = [...each.findings, ...(each.stops ?? [])].map(({ file, text }) =>
      folded(`Scenario ${file ?? '(not saved)'}`, [fenced(text.trimEnd())]),
    );
    if (first === undefined) return [folded(`Notes on the ${titleOf(each)}`, [report]), ...scenarios];
    return [
      `**${escaped(titleOf(each))}**: ${escaped(first.message.split('\n')[0]!)}`,
      folded('Counterexample', [report]),
      ...scenarios,
    ];
  });
  const failing = result.regressions.filter(({ verdict }) => verdict !== 'pass');
  const skipped = skippedTexts(result).map((text) => `- ${escaped(text)}`);
  return [
    ...searches,
    ...failing.map(({ file, text }) => folded(file, [fenced(text)])),
    ...(skipped.length === 0 ? [] : [folded(`${plural(skipped.length, 'scenario')} not hunted`, [skipped.join('\n')])]),
  ].join('\n\n');
}

function searchText(result: HuntResult, painter: Painter, columns: number): string {
  const { diagnostics, regressions, findings, seeds } = result;
  // Do not list unreached marks if a seed failed. A failure ends both its run and the search early, so coverage is
  // incomplete anyway.
  const unreachedMarks = seeds.failed > 0 ? [] : result.unreachedMarks;
  return stack([
    [headline(result, painter)],
    findings.length === 0 ? evidenceLines(result, columns) : [],
    diagnosticLines(diagnostics, columns),
    unreachedMarks.length === 0 ? [] : wrap(printable(`never reached: ${unreachedMarks.join(', ')}`), columns),
    ...regressions.filter(({ verdict }) => verdict !== 'pass').map(({ text }) => asInvoked(text).split('\n')),
    ...(result.stops ?? []).map((stop) => stopLines(stop, columns)),
    ...findings.map(counterexampleLines),
    findingLines(result, columns),
    windowLines(result),
    regressions
      .filter(({ verdict }) => verdict !== 'pass')
      .map(({ file, verdict, bug }) => `regression ${glyphOf(verdict, painter)} ${withNotes(file, false, bug)}`),
  ]);
}

function headline(result: HuntResult, painter: Painter): string {
  const { verdict, seeds, regressions } = result;
  const words = {
    pass: outcomeOfPass(result),
    inconclusive: 'inconclusive',
    fail: seeds.failed > 0 ? 'found' : 'fail',
  };
  const word = words[verdict].toUpperCase();
  const hasWarning = verdict === 'pass' && warningsOf(result) > 0;
  const glyph = hasWarning ? painter.warn('◌') : glyphOf(verdict, painter);
  const failing = regressions.filter((each) => each.verdict === 'fail').length;
  const kept = failing === 0 ? '' : `; ${plural(failing, 'kept regression')} ${failing === 1 ? 'fails' : 'fail'}`;
  return `${glyph} ${word}  ${nameOf(result)}  ${scopeOf(result)}${kept}`;
}

function nameOf({ name, configurations }: HuntResult): string {
  return configurations === undefined ? name : plural(configurations.length, 'configuration');
}

/** Says what was hunted, and for how long. */
export function summaryOf(result: HuntResult): string {
  return `Hunt of ${result.configurations === undefined ? result.target : nameOf(result)}: ${scopeOf(result)}`;
}

/** Shows what a hunt without findings has exercised. */
function evidenceLines(result: HuntResult, columns: number): readonly string[] {
  const { evidence, seeds } = result;
  if (evidence === undefined || seeds.run === 0) return [];
  const { virtualTimeMs, operations, faults, timeout } = evidence;
  const checks = checksText(evidence);
  const detected = detectableText(result);
  const unchecked = uncheckedIn(result);
  const exception = unchecked.length === 0 ? '' : `, but no failure of ${unchecked.join(', ')}`;
  const covered = Object.entries(evidence.recoveries ?? {}).map(([name, count]) => `${name} ${withCommas(count)}`);
  const byCount = Object.entries(faults).sort(([one, a], [other, b]) => b - a || (one < other ? -1 : 1));
  const rows = [
    ['time', `${duration(virtualTimeMs * 1000)} virtual`],
    [
      'operations',
      operations.invoked === 0
        ? 'none'
        : `${withCommas(operations.succeeded)} of ${withCommas(operations.invoked)} succeeded`,
    ],
    ['faults', byCount.map(([verb, count]) => `${verb} ${withCommas(count)}`).join(', ') || 'none'],
    ...(covered.length === 0 ? [] : [['covered', covered.join(', ')] as const]),
    ...(timeout === undefined ? [] : [['timeout', timeoutText(timeout)] as const]),
    ...(checks === null ? [] : [['checked', checks] as const]),
    ...(detected === null ? [] : [['detectable', detected + exception] as const]),
  ] as const;
  return rows.flatMap(([label, text]) => hang(left(label, 12), wrap(printable(text), columns - 12)));
}

/** The seeds of one scenario tend to fail together, so only the scenarios count as independent trials. */
function detectableText({
  verdict,
  generatedScenarios,
  crashPoints,
  configurations,
  evidence,
}: HuntResult): string | null {
  if (verdict !== 'pass' || crashPoints !== undefined || configurations !== undefined) return null;
  if (evidence?.checks !== undefined && Object.values(evidence.checks).every((seeds) => seeds === 0)) return null;
  const period = Math.floor(generatedScenarios / RULE_OF_THREE);
  if (period < 2) return 'only a failure that occurs in most generated scenarios';
  return `a failure that occurs in 1 of ${withCommas(period)} generated scenarios, with 95 % confidence`;
}

/** A scenario that was not saved is printed in full so that it is not lost. */
function stopLines(stop: StopFinding, columns: number): readonly string[] {
  const { file, needs, isShrunk, text } = stop;
  const summary = `${stopName(stop)}, first in seed ${stop.seed}${isShrunk ? '' : ', not shrunk'}`;
  return [
    ...wrap(printable(summary), columns),
    ...wrap(`reproduces with ${needs}`, columns - 2).map((line) => `  ${line}`),
    ...(file === null ? ['', ...text.trimEnd().split('\n')] : [`Reproduce: ${asInvoked(replayFileCommand(file))}`]),
  ];
}

export function stopName({ property, severity }: StopFinding): string {
  return `${property} stops${severity === 'note' ? ', as allowed' : ''}`;
}

function timeoutText({ ms, isAssumed }: NonNullable<HuntEvidence['timeout']>): string {
  return `${duration(ms * 1000)}, ${isAssumed ? 'assumed, because the probe measured none' : 'measured by the probe'}`;
}

/** Groups the checks by the number of seeds that exercised them, as in `progress, leader in 24 seeds`. */
function checksText({ checks = {} }: HuntEvidence): string | null {
  const groups = [...Map.groupBy(Object.keys(checks), (name) => checks[name]!)].sort(([a], [b]) => b - a);
  return (
    groups.map(([seeds, names]) => `${names.toSorted().join(', ')} in ${plural(seeds, 'seed')}`).join('; ') || null
  );
}

function scopeOf({
  seeds,
  generatedScenarios,
  crashPoints,
  stopped,
  shard,
}: HuntResult & { readonly stopped?: string | null; readonly shard?: object | null }): string {
  if (seeds.run + seeds.lost === 0) return 'stopped before the first seed had run';
  if (crashPoints !== undefined)
    return `${pointsText(Object.values(crashPoints))}, in ${plural(seeds.run, 'run')}${shard ? ' of this shard' : ''}`;
  const earlier = seeds.earlier === 0 ? '' : `, after ${plural(seeds.earlier, 'seed')} in earlier hunts`;
  return `${plural(seeds.run, 'seed')} in ${plural(generatedScenarios, 'generated scenario')}${earlier}${stopped === 'interrupt' ? ', then interrupted' : ''}`;
}

function pointsText(kinds: readonly CrashPointKind[]): string {
  const total = (key: keyof CrashPointKind) => kinds.reduce((sum, kind) => sum + (kind[key] ?? 0), 0);
  const all = `${plural(total('points'), 'point')}, ${plural(kinds.length, 'kind')}`;
  if (total('done') === total('attempts')) return `${withCommas(total('tried'))} of ${all}`;
  return `${withCommas(total('done'))} of ${plural(total('attempts'), 'attempt')} at ${all}`;
}

/** Formats a counterexample. A counterexample that was not saved is printed in full so that it is not lost. */
function counterexampleLines({
  counterexample,
  file,
  isKnown,
  isShrunk,
  property,
  seed,
  message,
  text,
}: Finding): readonly string[] {
  const scenario = ['', ...text.trimEnd().split('\n')];
  if (counterexample !== null)
    return [...asInvoked(counterexample).trimEnd().split('\n'), ...(isArtifact(file!) ? scenario : [])];
  if (isKnown) return [];
  const label = property === 'lost-seed' ? `LOST  seed ${seed}` : property;
  const summary = hang('✖ ', `${label}: ${message}`.split('\n').map(printable));
  if (file === null) return [...summary, ...scenario];
  // An artifact holds the scenario as it was before shrinking, so the shrunk scenario is printed as well.
  return [...summary, `Reproduce: ${asInvoked(commandFor(file))}`, ...(isShrunk && isArtifact(file) ? scenario : [])];
}

function findingLines({ findings, failures, causes, crashPoints }: HuntResult, columns: number): readonly string[] {
  const kinds = new Map(findings.map((finding) => [findingName(finding), finding]));
  const width = widest(findings.map(({ property }) => property)) + 2;
  return [...kinds].flatMap(([name, { property, cause }]) => [
    left(property, width) +
      plural((cause === undefined ? failures[property] : causes?.[cause]) ?? 0, crashPoints ? 'run' : 'seed'),
    ...wrap(printable(cause ?? ''), columns - 2).map((line) => `  ${line}`),
    ...findings
      .filter((finding) => findingName(finding) === name)
      .flatMap(({ file, seed, needs, window, alsoViolates, isKnown, bug, continueWith }) => [
        `  ${withNotes(file ?? `seed ${seed}, not saved`, isKnown, bug)}`,
        // Shrinking may have run out of time, so not everything in the scenario is known to be necessary.
        ...wrap(window === undefined ? `reproduces with ${needs}` : printable(`after ${window}`), columns - 4).map(
          (line) => `    ${line}`,
        ),
        ...(alsoViolates ?? []).map(
          (other) => `    also violates ${other}, which failed ${plural(failures[other] ?? 0, 'other seed')}`,
        ),
        ...(continueWith === undefined
          ? []
          : ['    Shrinking did not finish. To continue:', `    ${asInvoked(continueWith)}`]),
      ]),
  ]);
}

/** The entries are not wrapped, so that they can be copied. */
function windowLines({ windows }: HuntResult): readonly string[] {
  if (windows === undefined) return [];
  return [
    "To accept a failure and still be told of others, add its line to 'expect.known':",
    ...Object.entries(windows).map(
      ([entry, runs]) => `  - ${printable(JSON.stringify(entry))}  # ${plural(runs, 'run')}`,
    ),
  ];
}

function withNotes(file: string, isKnown: boolean, bug: string | null): string {
  const notes = [...(isKnown ? ['known'] : []), ...(bug === null ? [] : [`with the planted bug ${bug}`])];
  return notes.length === 0 ? file : `${file}  (${notes.join(', ')})`;
}

export function isArtifact(file: string): boolean {
  return file.endsWith('.json');
}

function commandFor(file: string): string {
  return `${PROGRAM} ${isArtifact(file) ? 'replay' : 'run'} ${quoted(file)}`;
}

function searchSuites(result: HuntResult): readonly ReportSuite[] {
  const { configurations, diagnostics } = result;
  if (configurations === undefined) return [searchSuite(result)];
  return [
    ...configurations.map((each) => searchSuite({ ...each, name: `hunt of ${each.name}` })),
    ...(diagnostics.length === 0 ? [] : [searchSuite({ ...result, findings: [], stops: [] })]),
  ];
}

function searchSuite(result: HuntResult): ReportSuite {
  const { name, target, seeds, findings, stops = [], diagnostics } = result;
  const verdict = seedsVerdict(seeds);
  const cases: readonly ReportCase[] = [
    { name: 'every seed', verdict, message: scopeOf(result), text: '' },
    ...findings.map(({ property, cause, message, file, text }): ReportCase => {
      return {
        name: cause === undefined ? property : `${property}: ${cause}`,
        verdict: property === 'lost-seed' ? 'inconclusive' : 'fail',
        message,
        text: file === null ? text : `Reproduce: ${commandFor(file)}`,
      };
    }),
    ...stops.map((stop): ReportCase => {
      const { severity, message, file, text } = stop;
      return {
        name: stopName(stop),
        verdict: severity === 'fail' ? 'fail' : 'not-judged',
        message,
        text: file === null ? text : `Reproduce: ${replayFileCommand(file)}`,
      };
    }),
    ...diagnostics.map((each): ReportCase => {
      const outcome = each.severity === 'warning' || each.severity === 'note' ? 'not-judged' : each.severity;
      return { name: each.code, verdict: outcome, message: diagnosticText(each), text: '' };
    }),
  ];
  return { name, file: target, cases };
}

function regressionSuite({ file, verdict, text }: Regression): ReportSuite {
  const message = REGRESSION_OUTCOMES[verdict];
  return { name: file, file, cases: [{ name: 'kept regression', verdict, message, text }] };
}
