import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { formatTimeline } from '../../src/report/counterexample/format-timeline.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { project, scenarioOf } from './async/simulate.ts';

/** Answers `init`, runs `then`, and stays idle. */
const script = (then: string) => `echo '{"idle":null}'
read -r line; echo '{"idle":null}'
read -r line; echo '{"dest":"c0","body":{"type":"init_ok"}}'; echo '{"idle":5000}'
read -r line; ${then}
while echo '{"idle":null}'; read -r line; do :; done
`;

async function runOf(then: string, record = true) {
  const directory = project({ 'node.sh': script(then) });
  const scenario = await scenarioOf(directory, {
    protocol: { run: ['/bin/sh', join(directory, 'node.sh')], speaks: 'maelstrom' },
  });
  const { result, record: recorded } = runSeed(scenario, 1, { record, hashPayloads: true });
  const trace = recorded?.trace ?? [];
  return { result, trace, lines: trace.filter(({ stream }) => stream === 'stderr') };
}

describe.skipIf(process.platform === 'win32')("a program's standard error", () => {
  it('is in the trace at the time of the event, and in neither hash', async () => {
    const loud = await runOf(String.raw`printf 'woke up\n\033[31mred' >&2`);
    const { timeUs } = loud.trace.find(({ node, kind }) => node === 'n1' && ['deliver', 'timeout'].includes(kind))!;
    expect(loud.lines).toMatchObject([
      { timeUs, node: 'n1', kind: 'console:output', text: 'woke up' },
      { timeUs, text: '\u001b[31mred' },
    ]);
    expect(formatTimeline(loud.trace, { painter: plainPainter, columns: 80 })).toContain(String.raw`› \x1b[31mred`);
    const { hash, payloadHash } = (await runOf(':', false)).result;
    expect(loud.result).toMatchObject({ hash, payloadHash });
  });

  it('is kept when the program exits', async () => {
    const { result, lines } = await runOf('echo "no key x9" >&2; exit 1');
    expect(result.violations[0]!.property).toBe('exception');
    expect(lines.map(({ text }) => text)).toEqual(['no key x9']);
  });

  it('is limited per event', async () => {
    const { lines } = await runOf('yes 123456789012345 | head -n 5000 >&2');
    expect(lines.length).toBe(4097);
    expect(lines.at(-1)!.text).toBe('… 14464 more bytes of standard error omitted');
  });
});
