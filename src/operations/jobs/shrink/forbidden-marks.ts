// A mark in `expect.never` fails a sweep without violating a property. Shrinking treats it as a violation.
import type { RunResult, RunViolation, TraceRow } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';

const PREFIX = 'never ';

/** Returns the mark that a finding such as `never stepped-down` concerns, or null for any other finding. */
export function forbiddenMarkOf(property: string): string | null {
  return property.startsWith(PREFIX) ? property.slice(PREFIX.length) : null;
}

/** Returns the violations of a run, followed by one for each forbidden mark that it reached by its end. */
export function violationsOf(result: RunResult, { expect, nodes }: Scenario): readonly RunViolation[] {
  const reached = expect.never.filter(({ mark }) => result.marks.includes(mark));
  const ofMarks = reached.map(
    ({ mark }): RunViolation => ({
      property: PREFIX + mark,
      kind: 'safety',
      expected: false,
      atUs: result.virtualTimeUs,
      nodes: [],
      message: `the mark '${mark}' was reached`,
      status: Object.fromEntries(nodes.map(({ name }) => [name, {}])),
    }),
  );
  return [...result.violations, ...ofMarks];
}

/** Adds the node and the time to the violation of a forbidden mark, because only a trace has them. */
export function located(violation: RunViolation, trace: readonly TraceRow[]): RunViolation {
  const mark = forbiddenMarkOf(violation.property);
  const row = trace.find(({ kind, name }) => kind === 'mark' && name === mark);
  return row?.node == null ? violation : { ...violation, atUs: row.timeUs, nodes: [row.node] };
}
