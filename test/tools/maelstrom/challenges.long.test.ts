import { expect, it } from 'vitest';
import { writeDocument } from '../../../src/core/scenario/text/document.ts';
import { challengeNamed, scenarioText } from '../../../src/tools/maelstrom/scenario-file.ts';
import { loadWith } from '../../programs/external/fake-program.ts';
import { fieldsOf } from './command-line.ts';

const BROADCAST = '-w broadcast --time-limit 20';
const EFFICIENT = `${BROADCAST} --node-count 25 --rate 100 --latency 100`;
const BUSY = '--concurrency 2n --time-limit 20 --rate 1000';
const TXN = `-w txn-rw-register ${BUSY} --availability total`;

/** Latencies are whole milliseconds, so "below 400 ms" is at most 399 ms. */
const targets = (messages: number, medianMs: number, maxMs: number) => ({
  'msgs-per-op.max': { atMost: messages },
  'stable-latency.p50': { atMost: `${medianMs - 1}ms` },
  'stable-latency.max': { atMost: `${maxMs - 1}ms` },
});

/** The command lines and targets of https://fly.io/dist-sys. Run this file with -u to regenerate challenges/. */
const challenges: readonly (readonly [name: string, flags: string, targets?: object])[] = [
  ['1-echo', '-w echo --node-count 1 --time-limit 10'],
  ['2-unique-ids', '-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition'],
  ['3a-single-node-broadcast', `${BROADCAST} --node-count 1 --rate 10`],
  ['3b-multi-node-broadcast', `${BROADCAST} --node-count 5 --rate 10`],
  ['3c-fault-tolerant-broadcast', `${BROADCAST} --node-count 5 --rate 10 --nemesis partition`],
  ['3d-efficient-broadcast', EFFICIENT, targets(30, 400, 600)],
  ['3e-batched-broadcast', EFFICIENT, targets(20, 1000, 2000)],
  ['4-grow-only-counter', '-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition'],
  ['5a-single-node-kafka', `-w kafka --node-count 1 ${BUSY}`],
  ['5b-multi-node-kafka', `-w kafka --node-count 2 ${BUSY}`],
  ['5c-efficient-kafka', `-w kafka --node-count 2 ${BUSY}`],
  ['6a-single-node-transactions', `${TXN} --node-count 1 --consistency-models read-uncommitted`],
  ['6b-read-uncommitted', `${TXN} --node-count 2 --consistency-models read-uncommitted --nemesis partition`],
  ['6c-read-committed', `${TXN} --node-count 2 --consistency-models read-committed --nemesis partition`],
];

it.for(challenges)('the bundled scenario %s is the translation of its command line', async ([name, flags, bounds]) => {
  const { protocol, expect: checks, ...rest } = fieldsOf(flags);
  const { metrics, ...properties } = checks as { metrics: { 'ok-fraction.min': object } };
  const [number] = name.split('-');
  const scenario = `challenge-${name}`;
  const head = { scenario, protocol: { run: ['./node.wasm'], ...protocol } };
  const measured = bounds === undefined ? metrics : { 'ok-fraction.min': metrics['ok-fraction.min'], ...bounds };
  const text = writeDocument({ ...head, ...rest, scenario, expect: { ...properties, metrics: measured } }, [
    `Gossip Glomers challenge ${number}: maelstrom test ${flags}`,
    `Run it with: splitbrain maelstrom challenge ${number} --bin PROGRAM`,
  ]);
  await expect(text).toMatchFileSnapshot(`../../../challenges/${name}.yaml`);
  expect(loadWith(() => () => {}, text).warnings ?? []).toEqual([]);
  for (const seconds of [1, 40]) {
    const { nemesis } = loadWith(() => () => {}, text, [{ path: 'run.for', value: `${seconds}s` }]);
    const ends = (nemesis?.entries ?? []).map(({ between }) => between.lastUs);
    expect(ends).toEqual(flags.includes('--nemesis') ? [seconds * 1e6] : []);
  }
});

it('runs a challenge with the given program, in real time unless it is WebAssembly', () => {
  const textFor = (path: string) => scenarioText(challengeNamed('3D'), { path, args: ['-v'] }, 'out');
  expect(textFor('bin/a')).toMatch(/run: \[ \.\.\/bin\/a, -v \].*time: real/);
  expect(textFor('a.wasm')).not.toContain('time: real');
  expect(() => challengeNamed('7')).toThrow("Unknown challenge '7'");
});
