import { describe, expect, it } from 'vitest';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { unusualLogLines } from '../../../src/report/counterexample/log-lines.ts';

const FAULT = 'a fault';

/** A trace with one row per microsecond. */
function traceOf(lines: readonly string[]): readonly TraceRow[] {
  return lines.map((text, timeUs) =>
    text === FAULT
      ? { timeUs, kind: 'fault', node: null }
      : { timeUs, kind: 'console:output', node: 'n1', text, stream: 'stderr' },
  );
}

const shown = (lines: readonly string[], fromUs = 0, untilUs = lines.length) =>
  unusualLogLines(traceOf(lines), fromUs, untilUs).map(({ text, note }) => (note === null ? text : `${text} ${note}`));

describe('the log lines of a counterexample', () => {
  it('omit what a healthy server also logged, whatever the numbers', () => {
    const lines = ['opened 10.0.0.1:80 in 5.7ms', FAULT, 'opened 10.0.0.2:81 in 10ns', 'recovering from 12'];
    expect(shown(lines)).toEqual(['recovering from 12']);
  });

  it('come from the interval of the timeline', () => {
    expect(shown([FAULT, 'early', 'during', 'late'], 2, 3)).toEqual(['during']);
  });

  it('are compared with the time before the timeline if there is no fault', () => {
    expect(shown(['tick 1', 'tick 2', 'odd'], 1)).toEqual(['odd']);
  });

  it('prefer warnings and then rare lines, and keep their order', () => {
    const rare = [...'abcdefg'];
    const lines = [FAULT, '[WRN] retry 1', '[WRN] retry 2', ...rare, 'tick 1', 'tick 2'];
    expect(shown(lines)).toEqual(['[WRN] retry 1 and 1 more like it', ...rare]);
  });
});
