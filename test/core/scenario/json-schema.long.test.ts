import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { sized } from '../../size.ts';
import { accepts } from './accepts.ts';
import { scenarioTexts } from './arbitrary.ts';
import { load, MINIMAL, registry } from './fixtures.ts';

const schema = scenarioSchema(registry);
const builtIn = defaultRegistry();
/** Compiling a schema takes seconds, and `accepts` does it once for each object. */
const published = scenarioSchema(builtIn);

/** Valid for the validator and for the schema that editors use. */
const VALID = [
  '',
  'about: Some text.',
  'nodes: 3',
  'clients: 2',
  'clients: { count: 2, rate: 3/m, think: 5ms, mix: { read: 3, write: 0.5 }, retry: { attempts: 3, backoff: 1..5ms } }',
  'network: { latency: 2..10ms, loss: 1%, duplicate: 0, fifo: true, links: [{ from: n1, to: [n2, n3], loss: 1..5% }] }',
  'network: { latency: { lognormal: { median: 10ms, p99: 80ms } } }',
  'network: { latency: { uniform: [2ms, 10ms] } }',
  'disk: { sync: 0 }',
  'clocks: { offset: -5..5ms, drift: -100..100ppm }',
  'run: { for: 1.5s, settle: 0, seeds: 200 }',
  'run: { seeds: [1, 5..9] }',
  'bug: vote-not-persisted',
  'faults: [{ at: 2s, crash: leader, for: 4s }, { at: 1..2s, crash: { any: 2, of: follower }, for: forever, torn: true }]',
  'faults: [{ at: 2s, partition: [[n1, n2], [n3, n4, n5]] }, { at: 3s, partition: bridge }, { at: 4s, heal: all }]',
  'faults: [{ at: 2s, isolate: [n1, n2], clients: true }, { at: 3s, block: { from: any, to: leader }, for: 1..2s }]',
  'faults: [{ at: 2s, link: { from: n1, to: n2 }, loss: 5%, delay: 5..9ms, jitter: 1ms, rate: 1MB/s }]',
  'faults: [{ when: { send: RequestVote, from: candidate, nth: 2 }, message: { delay: 300ms } }]',
  'faults: [{ at: 2s, clock: n1, jump: -500ms }, { at: 2s, disk: n1, slow: 10x }]\nexpect: { always: all }',
  'faults: [{ when: { mark: log-truncated, node: n1 }, crash: sender }, none]\nnemesis: none',
  'faults: none\nnemesis: [none, { crash: any, every: 3s }]',
  'expect: { metrics: { recovery-time.p99: {}, availability: {} } }',
  'nemesis: [{ when: { write: log, node: n1 }, chance: 5%, crash: sender, torn: true }]',
  'nemesis: [{ when: { send: RequestVote, from: n1 }, chance: 5%, message: drop, between: [1s, 2s] }]',
  'nemesis: { network: { jitter: 20ms, loss: 10% } }',
  'nemesis: { swarm: true, network: {}, faults: default }',
  'nemesis: default',
  'nemesis: { swarm: true, faults: [{ crash: any, every: 3s, for: 200ms..2s, between: [1s, 9s], keep: majority }] }',
  'expect: { always: [election-safety, linearizable], sometimes: [log-truncated], never: [], violated: [log-matching] }',
  'expect: { eventually: [{ progress: true, within: 1s, after: crash.end }, { leader: one }, progress] }',
  'expect: { metrics: { recovery-time.p99: { atMost: 900ms }, availability: { atLeast: 95% }, lost-writes: { atMost: 0 } } }',
  'expect: { always: [all, linearizable], eventually: [{ progress: true, after: crash.start }] }',
  'variants: { lossy: { network.loss: 5% } }\nmatrix: { nodes: [3, 5] }',
];

/** Invalid for both. */
const INVALID = [
  'abot: x',
  'nodes: 0',
  'nodes:',
  'run: { for: }',
  'network: { latency: 5 }',
  'network: { los: 1% }',
  'network: { latency: { unifrm: [1ms, 2ms] } }',
  'clients: { rate: 40 }',
  'run: { seeds: all }',
  'bug: vote-not-persistd',
  'faults: [{ at: 2s, crahs: leader }]',
  'faults: [{ at: 2s, crash: n1, clients: true }]',
  'faults: [{ at: 2s, partition: halfs }]',
  'faults: [{ at: 2s, restart: n1, for: 1s }]',
  'nemesis: [{ message: drop, every: 1s }]',
  'nemesis: { network: { los: 10% } }',
  'expect: { always: [election-safty] }',
  'expect: { sometimes: [log-truncatd] }',
  'expect: { eventually: [{ progress: true, after: crsh }] }',
  'expect: { metrics: { recovery-time.p101: { atMost: 1s } } }',
  'expect: { metrics: { recovery-time: { atMost: 900 } } }',
];

describe('the JSON Schema agrees with the validator', () => {
  test.each(VALID)('valid: %s', (rest) => {
    const text = `${MINIMAL}${rest}\n`;
    expect(load(text).problems).toEqual([]);
    expect(accepts(schema, parse(text))).toBe(true);
  });

  test.each(INVALID)('invalid: %s', (rest) => {
    const text = `${MINIMAL}${rest}\n`;
    expect(load(text).problems).not.toEqual([]);
    expect(accepts(schema, parse(text))).toBe(false);
  });

  test.each([
    ['raft, heartbeat: 20ms, reads: lease', true],
    ['raft, heartbeet: 20ms', false],
    ['two-phase-commit, voteYes: 90%', true],
    ['two-phase-commit, heartbeat: 20ms', false],
  ])('options of %s', (options, valid) => {
    const text = `scenario: a\nprotocol: { use: ${options} }\n`;
    expect(accepts(schema, parse(text))).toBe(valid);
    expect(load(text).problems.length === 0).toBe(valid);
  });

  test('any scenario that the tables allow', async () => {
    await fc.assert(
      fc.property(scenarioTexts, (text) => {
        const { problems } = loadScenarios({ file: 'made-up.yaml', text, registry: builtIn });
        // The tables do not relate the length of a fault to that of the run.
        expect(problems.filter(({ message }) => !message.startsWith('the settle phase would end'))).toEqual([]);
        expect(accepts(published, parse(text))).toBe(true);
      }),
      { numRuns: sized(50, 100), seed: 7 },
    );
  });

  test('both reject any of them with a misspelled key', async () => {
    // Swap two letters in each field name and verb. Region names are free-form, so they are excluded.
    const words = (text: string) =>
      [...new Set(text.match(/(?<!where: \{ )\b[a-z]{4,}(?=: )/g))].filter(
        (word) => word !== 'east' && word !== 'west',
      );
    await fc.assert(
      fc.property(scenarioTexts, fc.nat(), (text, choice) => {
        const word = words(text)[choice % words(text).length]!;
        const wrong = text.replaceAll(`${word}: `, `${word.at(-1)}${word.slice(1, -1)}${word[0]}q: `);
        expect(loadScenarios({ file: 'made-up.yaml', text: wrong, registry: builtIn }).problems).not.toEqual([]);
        expect(accepts(published, parse(wrong))).toBe(false);
      }),
      { numRuns: sized(20, 50), seed: 7 },
    );
  });

  test('a protocol file may have its own options, properties and metrics', () => {
    const expected = 'expect: { always: [mutual-exclusion], metrics: { lock-time.p99: { atMost: 2s } } }';
    expect(accepts(schema, parse(`scenario: a\nprotocol: { use: ./lock.js, lease: 2s }\n${expected}\n`))).toBe(true);
  });
});

test.each([
  [true, 'protocol: { use: raft, heartbeat: 40ms }\nnodes: 3'],
  [true, 'run: { for: 3s }'],
  [true, 'protocol: { heartbeat: 40ms }'],
  [true, 'scenario: a\nextends: base.yaml\nprotocol:\nnodes:\nrun:\nfaults:'],
  [true, 'extends: base.yaml\nprotocol: raft\nnodes:\nrun: { for: }\nclients: { workload: }\nexpect: { always: }'],
  [false, 'scenario: a\nnodes: 3'],
  [false, 'nodse: 3'],
  [false, 'scenario: a\nextends: base.yaml\nfaults: [{ at: , crash: n1 }]'],
])('the schema answers %s for the base or extending file %j', (isValid, text) => {
  expect(accepts(schema, parse(text))).toBe(isValid);
});

test.each([
  [true, '{ speaks: sockets, run: x, exitCodes: [3], cpus: 2, env: { EMPTY: } }'],
  [true, '{ run: { db: { system: postgres, fsync: off }, api: { run: [x, 1], after: db, restart: always } } }'],
  [true, '{ speaks: maelstrom, run: ./node.py, goRuntime: unmodified }'],
  [true, '{ system: etcd, election-timeout: 500 }'],
  [false, '{ speaks: sockets, run: x, exitcodez: 3 }'],
  [false, '{ speaks: sockets, run: x, cpus: many }'],
  [false, '{ speaks: sockets, run: { api: { run: x, restart: often } } }'],
  [false, '{ speaks: maelstrom, run: x, cpus: 2 }'],
  [false, '{ main: ./a.ts, replce: {} }'],
])('the schema answers %s for the programs %s', (isValid, protocol) => {
  expect(accepts(schema, parse(`scenario: a\nprotocol: ${protocol}`))).toBe(isValid);
});
