import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SteppedRun } from '../../../src/core/runner/stepped-run.ts';
import { keyMoments } from '../../../src/report/narration/summary.ts';
import { figuresOf } from '../../../src/report/slides/figures.ts';
import { logStateOf } from '../../../src/report/slides/log-state.ts';
import { logsAsText } from '../../../src/report/slides/log-text.ts';
import { splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { example, recorded, scenarioOf } from './runs.ts';

const wordsIn = (svg: string) => [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text).join(' ');

it.each(['figure-7', 'figure-8', 'adopted-value', 'blocked-participant'])(
  'the slides of %s have every line of its summary',
  (name) => {
    const { scenario, trace } = recorded(example(name));
    const slides = figuresOf(trace, scenario).filter((figure) => figure.name.startsWith('messages'));
    const drawn = slides.map(({ svg }) => wordsIn(svg)).join(' ');
    const lines = keyMoments(trace, scenario, {}).map(({ text, note }) => `${text} ${note ?? ''}`.trim());
    expect(lines.length).toBeGreaterThan(5);
    expect(lines.filter((line) => !drawn.includes(line))).toEqual([]);
  },
);

it.each([
  ['raft', 'when: { sent: AppendEntries, nth: 40 }, crash: all, for: 100ms'],
  ['raft', 'at: 400ms, isolate: leader, for: 500ms'],
  ['raft', 'at: 400ms, disk: n1, lying-sync: true }, { at: 700ms, restart: n1'],
  ['raft', 'at: 600ms, restore: n1, empty: true, for: 100ms'],
  ['{ use: raft, snapshotEvery: 5 }', 'at: 300ms, crash: n1, for: 600ms'],
])('the drawn logs of %s are those of the servers, with { %s }', (protocol, fault) => {
  const fields = `nodes: 3, clients: { count: 3, rate: 30/s }, run: { for: 1200ms, settle: 200ms }, faults: [{ ${fault} }]`;
  const scenario = scenarioOf(`{ scenario: a, protocol: ${protocol}, expect: { always: all }, ${fields} }`);
  const run = new SteppedRun(scenario, 1, { record: true });
  const { simulation } = run;
  let compared = 0;
  run.start();
  for (let events = 0; run.advance(); events += 1) {
    const state = events % 25 === 0 ? logStateOf(run.record()!.trace, scenario, {}, 8) : null;
    for (const [at, { cells, earlier, later }] of state?.logs.entries() ?? []) {
      const status = simulation.statusOf(simulation.servers[at]!);
      if (status === null) continue;
      expect(earlier + cells!.length + later).toBe(status.log);
      for (const [offset, { text, title, commitment }] of cells!.entries()) {
        const index = state!.indexes[offset]!;
        if (title === 'snapshot') continue;
        expect(commitment === 'known').toBe(index <= Number(status.commitIndex));
        if (index === status.log) expect(Number(text)).toBe(status.lastTerm);
        compared += 1;
      }
    }
  }
  expect(compared).toBeGreaterThan(20);
});

it('a narrow terminal shows the first conflict, and counts the entries that it hides', () => {
  const { scenario, trace } = recorded(example('figure-7'));
  const drawn = (columns: number) =>
    logsAsText(trace, scenario, { untilUs: 0 }, columns).map((line) => line.replace(/ +/g, ' '));
  expect(drawn(80)).toContain('n5 1 1 1 4 4 5 5 6 6 6 7 7');
  expect(drawn(45)).toContain('n5 +1 1 1 4 4 5 5 6 6 +3');
});

it('replay --summary --trace writes a file for each figure, and only as SVG', () => {
  const directory = temporaryDirectory();
  const draw = (file: string) =>
    splitbrain(['replay', 'examples/adopted-value', '--summary', '--grep', 'promise', '--trace', file], { directory });
  expect(draw('a.svg').code).toBe(0);
  expect(draw('a.ndjson')).toMatchObject({ code: 2, stderr: expect.stringContaining('ends in .svg') });
  expect(readdirSync(directory).sort()).toEqual(['a-ballots.svg', 'a.svg']);
});
