import type { Diagnostic, ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { scenarioVerdict } from '../../core/verdicts/verdicts.ts';
import { isAssertionResult, labelOf } from '../label.ts';
import { type MainColumn, mainColumnsOf } from '../main-figures.ts';
import { AROUND_VIOLATION, reproduceCommand } from '../reproduce.ts';
import { skipText, unmatchedSuite } from '../skipped.ts';
import { printable } from '../terminal/text.ts';
import { diagnosticText, seedsOf } from '../terminal/verdict.ts';
import type { ReportCase, ReportSuite } from './command-report.ts';
import { type ExplainedExpectation, explainedExpectations } from './expectation-reasons.ts';
import { partsOf } from './gate.ts';
import { casesOf } from './histories.ts';
import type { CheckReport, Reporter } from './reporter.ts';

export const junit: Reporter = {
  name: 'junit',
  about:
    'JUnit XML for CI services, with one suite per scenario. Each suite has test cases for the runs and for each expectation.',
  extension: 'xml',
  report: (results, { skipped, unmatched = [], ...gate }) => [
    junitReport(results, skipped, [...partsOf(gate).flatMap(({ suites }) => suites), ...unmatched.map(unmatchedSuite)]),
  ],
  histories: (reports) => junitDocument(reports.map(historySuite)),
  command: ({ suites }) => junitDocument(suites),
};

interface JunitSuite extends ReportSuite {
  /** The main figures of a scenario. */
  readonly properties?: readonly { readonly name: string; readonly value: string }[];
}

/** Readers such as dorny/test-reporter need a duration. A measured one would make the report irreproducible. */
const TIME = 'time="0"';

/**
 * Returns a JUnit XML report with one suite per scenario. Each suite has one test case for the runs and one for each
 * expectation. Inconclusive test cases are reported as errors, and test cases that a partial sweep cannot check are
 * reported as skipped.
 */
export function junitReport(
  results: readonly ScenarioResult[],
  skipped: readonly Scenario[] = [],
  compared: readonly ReportSuite[] = [],
): string {
  const figures = mainColumnsOf(results);
  return junitDocument([
    ...results.map((result) => suiteOf(result, figures)),
    ...skipped.map(skippedSuite),
    ...compared,
  ]);
}

function skippedSuite(scenario: Scenario): ReportSuite {
  const { file } = scenario;
  return {
    name: labelOf(scenario),
    file,
    cases: [{ name: 'every seed', verdict: 'not-judged', message: skipText(scenario), text: file }],
  };
}

/**
 * Builds the XML document from the elements and attributes that all JUnit schemas share. GitLab shows only `classname`,
 * `name`, `file` and the text of `failure`, and drops cases with duplicate names. Jenkins treats the part of `classname` before
 * the last dot as a package.
 */
export function junitDocument(all: readonly JunitSuite[]): string {
  const distinct = createNumbering();
  const suites = all.map((suite) => counted(suite, distinct));
  const total = (key: 'tests' | 'failures' | 'errors') => suites.reduce((sum, suite) => sum + suite[key], 0);
  const counts = `tests="${total('tests')}" failures="${total('failures')}" errors="${total('errors')}"`;
  const body = suites.map(({ xml }) => xml).join('');
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="splitbrain" ${counts} ${TIME}>\n${body}</testsuites>\n`;
}

type CaseVerdict = ExpectationResult['verdict'];

/** Returns a suite for a history, with one case per checked condition. */
function historySuite(report: CheckReport): ReportSuite {
  const { file, model } = report;
  const cases = casesOf(report).map(({ name, verdict, detail, line }) => {
    return { name: `${name} in ${file}`, verdict, message: detail, text: line === null ? file : `${file}:${line}` };
  });
  return { name: model, file, cases };
}

function suiteOf(result: ScenarioResult, figures: readonly MainColumn[]): JunitSuite {
  const { scenario } = result;
  const cases = [
    ...(result.seeds.run === 0 ? [] : [runsCase(result)]),
    ...diagnosticCases(result),
    ...explainedExpectations(result).map((each) => caseOf(result, each)),
  ];
  const name = scenario.bug === null ? labelOf(scenario) : `${labelOf(scenario)} (bug ${scenario.bug.name})`;
  const properties = figures
    .map(({ name, cell }) => ({ name, value: cell(result) }))
    .filter(({ value }) => value !== '');
  return { name, file: scenario.file, cases, properties };
}

function propertiesXml(properties: JunitSuite['properties'] = []): string {
  const lines = properties.map(
    ({ name, value }) => `      <property name="${attribute(name)}" value="${attribute(value)}"/>\n`,
  );
  return lines.length === 0 ? '' : `    <properties>\n${lines.join('')}    </properties>\n`;
}

function counted({ name, file, cases, properties }: JunitSuite, distinct: (name: string) => string) {
  const count = (verdict: CaseVerdict) => cases.filter((each) => each.verdict === verdict).length;
  const [tests, failures, errors, skipped] = [cases.length, count('fail'), count('inconclusive'), count('not-judged')];
  const counts = `tests="${tests}" failures="${failures}" errors="${errors}" skipped="${skipped}"`;
  const body = cases.map((each) => caseXml(each, distinct(`${name}: ${each.name}`), file)).join('');
  return {
    ...{ tests, failures, errors, skipped },
    xml: `  <testsuite name="${attribute(name)}" file="${attribute(file)}" ${counts} ${TIME}>\n${propertiesXml(properties)}${body}  </testsuite>\n`,
  };
}

function runsCase(result: ScenarioResult): ReportCase {
  const { seeds, evidence } = result;
  const verdict = scenarioVerdict({ seeds, expectations: [], diagnostics: [] });
  const failure = evidence.firstFailure;
  const lines =
    failure === null
      ? []
      : [
          `${failure.violation.property}: ${failure.violation.message}`,
          `Reproduce: ${reproduceCommand(result, failure.seed, AROUND_VIOLATION)}`,
        ];
  return { name: 'every seed', verdict, message: seedsOf(result), text: [result.scenario.file, ...lines].join('\n') };
}

const diagnosticNames: Readonly<Record<Diagnostic['code'], string>> = {
  'lost-seeds': 'every seed has a result',
  nondeterminism: 'every seed is deterministic',
  'short-timeout': 'responses arrive in time',
  'seeds-not-run': 'every planned seed runs',
  'real-time': 'every seed is deterministic',
  'never-fired': 'every fault fires',
  'known-finding': 'some seed gets past the known findings',
  'no-effect': 'every fault has an effect',
  undecided: 'every property is decided',
  'nothing-checked': 'something is checked',
  protocol: 'the protocol has no warnings',
  scenario: 'the scenario has no warnings',
};

/** Reports warnings and notes as skipped test cases, which CI services display without failing the build. */
function diagnosticCases(result: ScenarioResult): readonly ReportCase[] {
  const { file } = result.scenario;
  return result.diagnostics.map((diagnostic) => {
    const { kind, code, severity, line, seed } = diagnostic;
    const place = line === null ? file : `${file}:${line}`;
    return {
      name: kind === 'not-checked' ? 'every usual check has a verdict' : diagnosticNames[code],
      verdict: severity === 'warning' || severity === 'note' ? 'not-judged' : severity,
      message: diagnosticText(diagnostic),
      text: seed === undefined ? place : `${place}\nReproduce: ${reproduceCommand(result, seed)}`,
    };
  });
}

function caseOf(result: ScenarioResult, { expectation, reason }: ExplainedExpectation): ReportCase {
  const { kind, name, verdict, firstSeed, line } = expectation;
  const { file } = result.scenario;
  const lines = [
    line === null ? file : `${file}:${line}`,
    ...(firstSeed === null ? [] : [`Reproduce: ${reproduceCommand(result, firstSeed)}`]),
  ];
  // CI services identify a test by its name, so the label is added to the message instead of the name.
  const label = isAssertionResult(expectation) ? 'implementation assertion: ' : '';
  return {
    name: `${kind} ${name}`,
    verdict,
    message: `${label}${reason}`,
    text: lines.join('\n'),
  };
}

const elements: Readonly<Record<CaseVerdict, string | null>> = {
  pass: null,
  fail: 'failure',
  inconclusive: 'error',
  'not-judged': 'skipped',
};

/** Returns a function that appends a number to a name that it has seen before. */
function createNumbering(): (name: string) => string {
  const counts = new Map<string, number>();
  return (name) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count === 1 ? name : `${name} (${count})`;
  };
}

/**
 * Converts a file path to a class name. The extension is removed, and dots are replaced because they would separate
 * packages.
 */
function classOf(file: string): string {
  return file
    .replace(/^(\.\.?[/\\])+/, '')
    .replace(/(?<=[^/\\])\.\w+$/, '')
    .replaceAll('.', '_');
}

function caseXml({ verdict, message, text }: ReportCase, name: string, file: string): string {
  const start = `    <testcase classname="${attribute(classOf(file))}" name="${attribute(name)}" file="${attribute(file)}" ${TIME}`;
  const element = elements[verdict];
  if (element === null) return `${start}/>\n`;
  const told = [`${name}: ${message}`, ...text.split('\n')].map(printable).filter((line) => line !== '');
  const body = `<${element} type="${verdict}" message="${attribute(message)}">${content(told.join('\n'))}</${element}>`;
  return `${start}>\n      ${body}\n    </testcase>\n`;
}

/** XML 1.0 cannot represent these two code points. `printable` handles the other illegal characters. */
function legal(text: string): string {
  return text.replace(/[\ufffe\uffff]/g, '\ufffd');
}

/**
 * Escapes XML text, including sequences that a CI service would interpret as log commands. A quotation mark is escaped
 * everywhere, because the masking of secrets takes a bare one for a part of the format.
 */
function content(text: string): string {
  return legal(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replace(/^(\s*):(?=:)/gm, '$1&#58;')
    .replaceAll('##[', '##&#91;');
}

function attribute(text: string): string {
  return content(printable(text));
}
