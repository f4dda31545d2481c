import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { UsageError } from '../../../src/core/options/usage-error.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { jsonLines } from '../../../src/operations/store/formats/json-lines.ts';
import { orderOfTrace } from '../../../src/operations/store/formats/recording.ts';
import { isTraceFile, readTrace } from '../../../src/operations/store/formats/trace-file.ts';
import { type Animation, valueAt } from '../../../web/animation.ts';
import { record } from '../../../web/simulation/record.ts';
import { playRecording, unpackRecording } from '../../../web/simulation/recorded.ts';
import { timelineOf } from '../../../web/simulation/timeline.ts';
import { project } from '../../programs/async/simulate.ts';
import { sized } from '../../size.ts';

const saved = (text: string, name = 'a.ndjson') => join(project({ [name]: text }), name);
const row = '{"timeUs":5,"kind":"pause","node":"n1"}';

async function played(text: string) {
  const { run, rows } = await unpackRecording(orderOfTrace(saved(text)).recording!);
  return playRecording(run, rows, 0);
}

const text = `{ scenario: a, protocol: raft, nodes: 3, run: { for: 1s, settle: 300ms },
  faults: [{ when: { write: currentTerm }, crash: sender, for: 100ms }, { at: 600ms, crash: leader, for: 100ms }] }`;
const [scenario] = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).scenarios;
const { trace } = runSeed(scenario!, 1, { record: true }).record!;

it('a saved trace plays like the simulated run', async () => {
  const simulated = record(scenario!, { seed: 1, strict: false }, { onProgress: () => {}, onGlimpse: () => {} });
  const recorded = await played(jsonLines(trace));
  // A trace does not name its protocol, so it lacks the reasons for the protocol's decisions. It has no metrics either.
  const { words } = simulated.kept;
  const { reasons: _, ...notation } = words.notation!;
  expect(timelineOf(recorded.kept)).toEqual(
    timelineOf({ ...simulated.kept, periods: [], words: { ...words, notation } }),
  );
  const states = ({ actors }: Animation, term: string) =>
    [...simulated.animation.steps].map((step) =>
      actors.map(({ name, up, status, stored }) => [
        name,
        valueAt(up, step),
        valueAt(up, step) === 'up' && (valueAt({ ...stored, ...status }[term], step) ?? 0),
      ]),
    );
  expect(trace.some(({ lostWrites }) => Number(lostWrites) > 0)).toBe(true);
  expect(states(recorded.animation, 'currentTerm')).toEqual(states(simulated.animation, 'term'));
});

it('a trace is recognised by its content, also with a byte order mark and CRLF', () => {
  const file = saved(`\ufeff${row}\r\n\r\n${row}\r\n`, 'trace.log');
  expect(isTraceFile(file)).toBe(true);
  expect(readTrace(file)).toHaveLength(2);
  expect(() => isTraceFile(saved('{"displayTimeUnit":"ms"', 'a.perfetto.json'))).toThrow('Only NDJSON');
});

it.each([
  [`${row}\n{"timeUs":6,"ki`, 'line 2, is not a trace event: the file ends in the middle'],
  ['{"process":0,"type":"invoke","timeUs":1}', "line 1, is not a trace event: 'kind'"],
  [`${row}\n${row.replace('5', '4')}\n`, 'earlier than the line before'],
  ['', 'is empty'],
])('%j is refused', (content, problem) => {
  expect(() => orderOfTrace(saved(content))).toThrow(problem);
});

it('a trace with a changed field plays or is refused', async () => {
  const kinds = [...new Map(trace.map((each) => [each.kind, each])).values()].map((each) => ({ ...each, timeUs: 1 }));
  await fc.assert(
    fc.property(
      fc.nat(kinds.length - 1),
      fc.nat(),
      fc.constantFrom<unknown>(null, undefined, -1, 'x', [], {}),
      async (index, field, value) => {
        const names = Object.keys(kinds[index]!);
        const rows = kinds.with(index, { ...kinds[index]!, [names[field % names.length]!]: value });
        await played(jsonLines(rows)).then(
          ({ kept }) => timelineOf(kept),
          (error) => expect(error).toBeInstanceOf(UsageError),
        );
      },
    ),
    { seed: 1, numRuns: sized(30, 100) },
  );
});
