import { visible } from '../core/base/text/display.ts';
import type { Verdict } from '../core/runner/scenario-result.ts';
import type { Problem } from '../core/scenario/text/problem.ts';
import type { Painter } from './painter.ts';
import type { CommandReport, ReportCase } from './reporters/command-report.ts';
import { plural, printable } from './terminal/text.ts';

/** An error or warning in a scenario file. */
export interface ValidationProblem extends Pick<Problem, 'message'> {
  /** The line number, or null if the file could not be read. */
  readonly line: number | null;
  /** The problem as the command prints it, with its code frame. */
  readonly text: string;
}

/** The result of validating one file. */
export interface ValidatedFile {
  readonly file: string;
  /** `fail` if the file has errors, or if it has warnings and `--deny-warnings` is set. */
  readonly verdict: Verdict;
  readonly errors: readonly ValidationProblem[];
  readonly warnings: readonly ValidationProblem[];
  /** The lines that `--fix` removed and added, each starting with `-` or `+`. */
  readonly changes?: readonly string[];
  /** One entry per variant. Empty if there are errors. */
  readonly scenarios: readonly {
    readonly name: string;
    readonly variant: string | null;
    /** The name with its variant, as reports show it. */
    readonly label: string;
    readonly protocol: string;
    readonly nodes: number;
    readonly seeds: number;
    /**
     * Notes on how the scenario was interpreted, for example that a target is chosen at random. Notes do not count as
     * warnings.
     */
    readonly notes: readonly string[];
  }[];
}

/** The result of `validate`. */
export interface ValidationResult {
  readonly verdict: Verdict;
  readonly files: readonly ValidatedFile[];
  /** The directories and patterns that matched no scenario. Any such path makes the verdict inconclusive. */
  readonly unmatched: readonly string[];
}

/**
 * Converts the result of `validate` to the format that reporters accept. The terminal report omits code frames, because
 * they are written to standard error.
 */
export function validationReport(result: ValidationResult, quiet: boolean): CommandReport {
  const nothing = { name: 'valid', verdict: 'inconclusive', message: 'no scenario file matches', text: '' } as const;
  return {
    command: 'validate',
    verdict: result.verdict,
    suites: [
      ...result.files.map((each) => ({ name: each.file, file: each.file, cases: casesOf(each) })),
      ...result.unmatched.map((file) => ({ name: file, file, cases: [nothing] })),
    ],
    text: ({ painter }) =>
      result.files
        .flatMap((each) => [...changeLines(each, painter), ...linesOf(each, painter, quiet)])
        .map((line) => `${line}\n`)
        .join(''),
    document: () => result,
  };
}

function casesOf({ verdict, errors, warnings, scenarios }: ValidatedFile): readonly ReportCase[] {
  const valid = { name: 'valid', verdict: 'pass', message: plural(scenarios.length, 'scenario'), text: '' } as const;
  const isDenied = errors.length === 0 && verdict === 'fail';
  return [
    ...(errors.length === 0 ? [valid] : errors.map((error) => ({ name: 'valid', verdict: 'fail' as const, ...error }))),
    ...warnings.map(
      (warning): ReportCase => ({ name: 'no warnings', verdict: isDenied ? 'fail' : 'not-judged', ...warning }),
    ),
  ];
}

function changeLines({ file, changes }: ValidatedFile, painter: Painter): readonly string[] {
  if (changes === undefined) return [];
  const painted = changes.map((line) => `  ${(line.startsWith('-') ? painter.bad : painter.good)(visible(line))}`);
  return [`${painter.bold('Fixed')} ${printable(file)}`, ...painted];
}

function linesOf({ file, verdict, errors, scenarios }: ValidatedFile, painter: Painter, quiet: boolean) {
  if (errors.length > 0) return [`${painter.bad('✖ INVALID')}  ${printable(file)}`];
  if (verdict === 'fail') return [`${painter.bad('✖ FAIL')}     ${printable(file)}  warnings are denied`];
  return (quiet ? [] : scenarios).flatMap(({ label, protocol, nodes, seeds, notes }) => {
    const about = `${label}: ${protocol} on ${plural(nodes, 'node')}, ${plural(seeds, 'seed')}`;
    return [
      `${painter.good('✔ VALID')}    ${printable(file)}  ${painter.dim(about)}`,
      ...notes.map((note) => `           ${painter.dim(printable(note))}`),
    ];
  });
}
