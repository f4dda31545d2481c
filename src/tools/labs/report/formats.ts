import { asInvoked } from '../../../core/base/text/commands.ts';
import { jsonText, printable, visibleLines } from '../../../core/base/text/display.ts';
import type { Painter } from '../../../report/painter.ts';
import { csvTable } from '../../../report/reporters/csv.ts';
import { junitDocument } from '../../../report/reporters/junit.ts';
import { tableLines } from '../../../report/terminal/table.ts';
import { stack } from '../../../report/terminal/text.ts';
import type { GradeReport, ScenarioGrade, SubmissionGrade } from './grades.ts';

/** The output formats that `grade --reporter` accepts. A format returns null if it cannot express the report. */
export const gradeFormats: Readonly<Record<string, (report: GradeReport, painter: Painter) => string | null>> = {
  default: terminal,
  json: (report) => `${jsonText(report, 2)}\n`,
  csv: (report) => csvTable(...classTable(report)),
  junit,
  gradescope,
};

function terminal(report: GradeReport, painter: Painter): string {
  const { submissions, ungraded } = report;
  if (submissions.length === 0) return '';
  if (submissions.length + ungraded.length === 1) return submissionText(submissions[0]!, painter);
  const [columns, cells] = classTable(report);
  const rows = [columns, ...cells].map((row) => row.map((cell) => printable(`${cell ?? ''}`)));
  return `${tableLines(rows, { gap: 2 }).join('\n')}\n`;
}

/**
 * Formats the grade of one submission. Counterexamples are printed only for the first stage that fails, because later
 * stages build on it. The score is printed last so that it stays on the screen.
 */
function submissionText({ error, stages, points, maxPoints }: SubmissionGrade, painter: Painter): string {
  const firstFailed = stages.find(({ points, maxPoints }) => points < maxPoints);
  const failures = stages.flatMap((stage) =>
    stage.scenarios
      .filter(({ reason, skipped }) => reason !== null && !skipped)
      .map((each) => [
        painter.bold(painter.bad(`✖ ${each.name}${each.seed === null ? '' : `, seed ${each.seed}`}`)),
        visibleLines(feedback(stage === firstFailed ? each : { ...each, text: '', reproduce: null })),
      ]),
  );
  const rows = stages.map(({ name, points, maxPoints, scenarios }) => [
    name,
    `${points}/${maxPoints}`,
    scenarios.map((each) => markOf(each, painter)).join('  '),
  ]);
  const table = tableLines([...rows, ['total', `${points}/${maxPoints}`, '']], { gap: 2, align: ['left', 'right'] });
  const skips = stages.flatMap(({ scenarios }) =>
    scenarios.flatMap((each) => skipsOf(each).map((skip) => printable(`◌ ${each.name}: ${skip}`))),
  );
  return `${stack([...(failures.length > 0 || error === null ? failures : [[visibleLines(error)]]), skips, table]).trimEnd()}\n`;
}

function markOf({ name, reason, skipped }: ScenarioGrade, painter: Painter): string {
  if (skipped) return painter.dim(`- ${name} (not run)`);
  return reason === null ? painter.good(`✔ ${name}`) : painter.bad(`✖ ${name}`);
}

function skipsOf({ skippedSearches = [] }: ScenarioGrade): readonly string[] {
  return skippedSearches.map(({ search, reason }) => `the ${search} search was skipped, because ${reason}`);
}

function feedback(grade: ScenarioGrade, place: 'here' | 'inLab' = 'here'): string {
  const { reason, text, reproduce, page } = grade;
  if (reason === null) return skipsOf(grade).join('\n');
  const links = [
    ...(reproduce === null ? [] : [`Reproduce: ${asInvoked(reproduce[place])}`]),
    ...(page === null || place === 'inLab' ? [] : [`Watch:     ${page}`]),
  ];
  return [...(text === '' ? [reason] : [text.trimEnd(), '']), ...links].join('\n').trimEnd();
}

/** Builds the table of grades for the class. A cell is empty if the stage is omitted for the submission's language. */
function classTable({ submissions, ungraded }: GradeReport) {
  const names = [...new Set(submissions.flatMap(({ stages }) => stages.map(({ name }) => name)))];
  const rows = submissions.map(({ folder, language, stages, points, maxPoints, error }) => [
    folder,
    language,
    ...names.map((name) => stages.find((stage) => stage.name === name)?.points ?? null),
    points,
    maxPoints,
    error?.split('\n')[0] ?? null,
  ]);
  const missing = ungraded.map((folder) => [folder, null, ...names.map(() => null), null, null, 'Not graded.']);
  return [
    ['submission', 'language', ...names, 'points', 'max_points', 'error'],
    [...rows, ...missing],
  ] as const;
}

function junit({ submissions }: GradeReport): string {
  return junitDocument(
    submissions.flatMap(({ folder, stages }) =>
      stages.map(({ name, scenarios }) => ({
        name: submissions.length > 1 ? `${folder}: ${name}` : name,
        file: folder,
        cases: scenarios.map((each) => ({
          name: each.name,
          verdict: each.reason === null ? ('pass' as const) : ('fail' as const),
          message: each.reason ?? '',
          text: feedback(each),
        })),
      })),
    ),
  );
}

/** Formats the grade of one submission as a Gradescope `results.json` file, which must have a score. */
function gradescope({ submissions: [submission] }: GradeReport): string | null {
  if (submission === undefined) return null;
  const tests = submission.stages.flatMap(({ name: stage, scenarios }) =>
    scenarios.map((each) => ({
      name: `${stage}: ${each.name}`,
      score: each.points,
      max_score: each.maxPoints,
      status: each.reason === null ? 'passed' : 'failed',
      output: feedback(each, 'inLab'),
      output_format: 'text',
    })),
  );
  return gradescopeResults(submission.points, submission.error ?? submission.hint ?? '', tests);
}

export function gradescopeResults(score: number, output: string, tests: readonly object[] = []): string {
  return `${jsonText({ score, output, output_format: 'text', tests }, 2)}\n`;
}
