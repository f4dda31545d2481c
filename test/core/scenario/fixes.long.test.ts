import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { edited } from '../../../src/core/scenario/fixes/apply.ts';
import { sentences } from '../../../src/core/scenario/text/frame.ts';
import { fixed, load } from '../../laws/fixes/fixed.ts';
import { SLIPS, spoiled } from '../../laws/fixes/slips.ts';
import { sized } from '../../size.ts';

const advice = (rest: string) => load(`scenario: a\n${rest}\n`).problems.map(sentences).join('\n');

describe('an unambiguous fix', () => {
  it.each([
    ['protocol: raft\nparams: { heartbeatInterval: 20ms }', 'protocol: { use: raft, heartbeat: 20ms }'],
    ['protocol: raft\nconfig:\n  heartbeat: 20ms # fast', 'protocol: { use: raft, heartbeat: 20ms }\n# fast'],
    ['protocol:\n  use: raft # ours\nsettings: { preVote: no }', 'protocol:\n  use: raft # ours\n  preVote: false'],
    ['protocol: raft\nparams: { nodes: [3, 5] }', 'protocol: raft\nmatrix: { nodes: [3, 5] }'],
    ['protocol: raft\noptions: { preVote: false }', 'protocol: { use: raft, preVote: false }'],
    ['protocol: raft\nelectionTimeout: 1..2s', 'protocol: { use: raft, electionTimeout: 1..2s }'],
    ['protocol: { use: raft, nodes: 3 }', 'protocol: { use: raft }\nnodes: 3'],
    ['protocol: raft\nduration: 30s\nseeds: 5', 'protocol: raft\nrun: { for: 30s, seeds: 5 }'],
    ['protocol: raft\nclients: { reads: 80% }', 'protocol: raft\nclients: { mix: { read: 80, write: 20 } }'],
    ['protocol: raft\nclients: { writeRatio: 0.07 }', 'protocol: raft\nclients: { mix: { read: 93, write: 7 } }'],
    [
      'protocol: raft\nclients: { mix: { read: 70%, write: 30% } }',
      'protocol: raft\nclients: { mix: { read: 70, write: 30 } }',
    ],
    [
      'protocol: heartbeat\nfaults: [{ at: 1s, latency: 50ms }]',
      'protocol: heartbeat\nfaults: [{ at: 1s, link: { from: all, to: all }, delay: 50ms }]',
    ],
    [
      'protocol: raft\nfaults: [{ at: 1s, crash: n1, permanent: true }]',
      'protocol: raft\nfaults: [{ at: 1s, crash: n1, for: forever }]',
    ],
    [
      'protocol: raft\nnetwrok: { bandwidth: 100Mbps, loss: 5 }',
      'protocol: raft\nnetwork: { bandwidth: 12.5MB/s, loss: 5% }',
    ],
    ['protocol: raft\ndisk: { sync: 1000..2000ns }', 'protocol: raft\ndisk: { sync: 1..2us }'],
    ['protocol: raft\nrun: # short\nfor: 5s\nseeds: 3', 'protocol: raft\nrun: # short\n  for: 5s\n  seeds: 3'],
    ['protocol: raft\noutageThreshold: 2s', 'protocol: raft\nexpect: { outageThreshold: 2s }'],
    ['protocol: raft\nnetwork: { fifo: true, seeds: 3 }', 'protocol: raft\nnetwork: { fifo: true }\nrun: { seeds: 3 }'],
    ['protocol: raft\nabout: Raft: a\\b # why', 'protocol: raft\nabout: "Raft: a\\\\b" # why'],
    ['protocol: raft\nfaults: [{ time: 2s, crash: n1 }]', 'protocol: raft\nfaults: [{ at: 2s, crash: n1 }]'],
    [
      'protocol: raft\nfaults: [{ time: 2s, start: 1s, crash: n1 }]',
      'protocol: raft\nfaults: [{ for: 2s, at: 1s, crash: n1 }]',
    ],
    [
      'protocol: raft\nchaos:\n  - { when: { observe: leader }, crash: n1 }',
      'protocol: raft\nfaults:\n  - { when: { observe: leader }, crash: n1 }',
    ],
    ['protocol: raft\nreplicas: 3', 'protocol: raft\nnodes: 3'],
    ['protocol: etcd', 'protocol: { preset: etcd }'],
    ['protocol raft', 'protocol: raft'],
    ['protocol: { use: heartbeat, detector: phi-accrual }', 'protocol: { use: phi-accrual }'],
    [
      'protocol: raft\nfaults:\n  - at: 2s\n    isolate: follower\n    every: 3s\n  - { at: 1s, crash: n1 }',
      'protocol: raft\nfaults:\n  - at: 2s\n    isolate: follower\n    repeatEvery: 3s\n  - { at: 1s, crash: n1 }',
    ],
    [
      'protocol: raft\nfaults: [{ at: 1s, crash: follower, count: 2 }]',
      'protocol: raft\nfaults: [{ at: 1s, crash: { any: 2, of: follower } }]',
    ],
    [
      'protocol: raft\nexpect: { metrics: { recovery-time: 2s, availability: 99% } }',
      'protocol: raft\nexpect: { metrics: { recovery-time: { atMost: 2s }, availability: { atLeast: 99% } } }',
    ],
    ['protocol: raft\nfaults: [{ after: 2s, crash: n1 }]', 'protocol: raft\nfaults: [{ at: 2s, crash: n1 }]'],
    ['protocol: raft\nexcept: { always: [linearizable] }', 'protocol: raft\nexpect: { always: [linearizable] }'],
    ['protocol: raft\nnedos: 3', 'protocol: raft\nnodes: 3'],
  ])('corrects %j', (wrong, right) => {
    expect(fixed(`scenario: a\n${wrong}\n`)).toBe(`scenario: a\n${right}\n`);
    expect(advice(right)).toBe('');
    expect(fixed(`scenario: a\n${wrong}\n`.replaceAll('\n', '\r\n'))).toBe(
      `scenario: a\n${right}\n`.replaceAll('\n', '\r\n'),
    );
  });
});

it.each([
  ['protocol: raft\nfaults: [{ at: 1s, restart: n1, for: 3s }]', "Did you mean 'crash' or 'stop'?"],
  ['protocol: raft\nfaults: [{ at: 2s, crash: n1, until: 3s }]', "Did you mean 'for'?"],
  ['protocol: raft\nfaults: [{ when: { send: RequestVote, delay: 7ms }, message: drop }]', "'message: { delay: 7ms }'"],
  ['protocol: raft\nfaults: [{ message: drop, when: { send: RequestVote, delay: 7ms } }]', "'message: { delay: 7ms }'"],
  ['protocol: raft\nnemesis: [{ when: { send: RequestVote, nth: 2 }, chance: 5%, restart: sender }]', 'Remove it, or'],
  ['protocol: raft\nrun: { for: 5s }\nnemesis: [{ restart: any, every: 1s, between: [8s, 9s] }]', "'run.for' to 9s"],
  [
    'protocol: raft\nfaults: [{ at: 1s, crash: n1, slow: n2, by: 5x }]',
    "'{ at: 1s, crash: n1 }' and '{ at: 1s, slow: n2, by: 5x }'",
  ],
  ['protocol: raft\nfaults:\n  - at: 1s\n    crash: n1\n    pause: n2\nnodes: 3', "and '{ at: 1s, pause: n2 }'"],
  ['protocol: raft\nfaults: [{ at: 1s, disk: n1, slow: 5x, stall: true }]', "and '{ at: 1s, disk: n1, stall: true }'"],
  ['protocol: raft\nexpect: { eventually: [{ progress: true, converged: true }] }', "and '{ converged: true }'"],
  ['protocol: raft\nfaults: [{ at: 1s, reconfigure: { add: n1 } }]', "Add 'expected: refused'"],
  ['protocol: raft\nfaults: [{ at: 1s, reconfigure: { promote: n6 } }]', "Write 'add', or"],
  ['protocol: { preset: etcd, use: zab }', "Remove 'use'."],
  ['protocol: { preset: etcd, use: zab, election-timeout: 500 }', "Remove 'use'."],
  ['protocol: raft\nfaults: [{ at: 1s, delay: n2, by: 70ms }]', "'link: { from: n2, to: all }, delay: 70ms'"],
  ['protocol: { use: paxos, acceptors: 7 }', "Did you mean 'nodes: 7'?"],
  ['protocol: raft\nnetwork: { latency: 5 }', 'Did you mean 5ms'],
  ['protocol: heartbeat\nfaults: [{ at: 1s, latency: n2 }]', "'link: { from: n2, to: all }, delay: 100ms'"],
  ['protocol: raft\nfaults: [{ at: 1s, slowDisk: leader, latency: 50ms }]', "mean 'disk: leader, sync: 50ms'?"],
  ['protocol: two-phase-commit\nfaults: [{ after: prepare, crash: coordinator }]', "'when: { sent: Prepare }' or"],
  ['protocol: raft\nrun: { steps: 1000 }', "'seeds'"],
  ['protocol: raft\nrun: { speed: 10 }', "'seed'"],
  ['protocol: raft\nrun: { skip: later }', 'top level'],
  ['protocol: raft\ndisable: preVote', "'skip'"],
  ['protocol: raft\ntimeout: 5s', 'clients'],
  ['protocol: raft\ndisk: { loss: 1% }', 'network'],
  ['protocol: raft\nclocks: { skew: 0 }', "'offset' or 'drift'"],
  ['protocol: raft\nclients: { mix: { read: 70% } }', "'70'"],
  ['protocol: raft\nnetwork: { links: [{ from: c4, to: n1, loss: 5% }] }', "'n4'"],
  ['protocol: raft\nregions: { west: [n1] }\nfaults: [{ at: 1s, isolate: weest }]', "'west'"],
  ['protocol: raft\nexpect: { metrics: { lost-writes: 2 } }', 'atMost'],
  ['protocol: { use: raft, detector: swim }', 'use: swim'],
  ['protocol: { use: primary-backup, sync: false }', 'disk'],
  ['protocol: primary-backup\nreplicas: 3', 'nodes: { replica: 3 }'],
  ['protocol: two-phase-commit\nparticipants: 3', 'nodes: { participant: 3 }'],
  ['protocol: quorum-replication\nreplicas: 3', "'nodes' or"],
  ['protocol: paxos\nfaults: [{ when: { send: Prepared }, crash: sender }]', "'Prepare'"],
])('%j gets a suggestion, but is not changed', (rest, suggestion) => {
  expect(advice(rest)).toContain(suggestion);
  expect(fixed(`scenario: a\n${rest}\n`)).toBe(`scenario: a\n${rest}\n`);
});

it.each([
  'faults: [{ at: 5s, crash: n1 }, { after: 2s, crash: n2 }]',
  'faults: [{ when: { observe: leader }, after: 2s, crash: leader }]',
  'except: [linearizable]',
  'exempt: { always: [linearizable] }',
])('leaves %j alone, because the word may have its own meaning', (rest) => {
  const text = `scenario: a\nprotocol: raft\n${rest}\n`;
  expect(fixed(text)).toBe(text);
});

it('does not suggest a synonym that rejects the value', () => {
  expect(advice('protocol: raft\nfaults: [{ at: 1s, crash: n1, after: lunch }]')).not.toContain('Did you mean');
});

it.each([
  'disk: { sync: 500ns }',
  'clients: { rate: 5/d }',
  'network: { bandwidth: 1mb/s }',
  'seeds: 3\nrun: { seeds: 4 }',
  'latency: 5ms\nnetwork: { latency: 1ms }',
  'matrix: { protocol.use: [raft, primary-backup] }\nfaults: [{ at: 1s, crash: leader }]',
])('suggests nothing for %j, because no correction has its meaning', (rest) => {
  const { problems } = load(`scenario: a\nprotocol: raft\n${rest}\n`);
  expect(problems).toMatchObject([{ suggestion: null }]);
});

it('does not hide a field among the options of an unknown protocol', () => {
  const start = 'scenario: a\nprotocol: zzz\nowner: me\n';
  expect(fixed(`${start}duration: 5s\n`)).toBe(`${start}run: { for: 5s }\n`);
});

it('never moves a field out of a variant', () => {
  const text = 'scenario: a\nprotocol: raft\nvariants: { long: { duration: 30s }, short: {} }\n';
  expect(fixed(text)).toBe(text);
});

describe('a damaged bundled scenario', () => {
  const texts = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file) => readFileSync(`scenarios/${file}`, 'utf8'))
    .filter((text) => {
      const { length } = load(text).scenarios;
      return length > 0 && length <= 4;
    });
  const damaged = fc
    .constantFrom(...texts)
    .chain((text) => fc.constantFrom(...spoiled(text, Object.values(SLIPS).flat())));
  const countOf = (text: string, message: string) =>
    load(text).problems.filter((each) => each.message === message).length;

  it('loses each error when its suggestion is followed', async () => {
    const seen = { edits: 0, words: 0 };
    await fc.assert(
      fc.property(damaged, (broken) => {
        for (const { message, edits, suggestion, line, column, length } of load(broken).problems) {
          const attempts = edits === undefined ? [] : [edited(broken, edits)!];
          seen.edits += attempts.length;
          // A reader replaces the underlined text by the suggested value, without knowing the edit behind it.
          const values = /^Did you mean ([-\d][^']*)\?$/.exec(suggestion ?? '')?.[1]?.split(' or ') ?? [];
          const start =
            broken
              .split('\n')
              .slice(0, line - 1)
              .join('\n').length + column;
          attempts.push(...values.map((value) => broken.slice(0, start) + value + broken.slice(start + length)));
          seen.words += values.length;
          for (const attempt of attempts)
            expect(countOf(attempt, message), attempt).toBeLessThan(countOf(broken, message));
        }
      }),
      { numRuns: sized(150, 5000), seed: 7 },
    );
    expect(Math.min(seen.edits, seen.words)).toBeGreaterThan(sized(7, 15));
  });
});

describe("without 'run.for'", () => {
  const lengthOf = (rest: string) => load(`scenario: a\nprotocol: raft\n${rest}\n`).scenarios[0]?.run.forUs;

  it('the fault phase covers faults that start after its default end', () => {
    expect(lengthOf('faults: [{ at: 5s, crash: n1, for: 60s }, { at: 20..25s, crash: n2, for: 3s }]')).toBe(75_000_000);
    expect(lengthOf('nemesis: [{ crash: any, every: 1s, between: [15s, 30s] }]')).toBe(40_000_000);
  });

  it('a scenario whose faults end in time keeps its length', () => {
    expect(lengthOf('faults: [{ at: 4s, crash: n1, for: 6s }]')).toBe(10_000_000);
    expect(lengthOf('run: { for: 10s }\nfaults: [{ at: 11s, crash: n1 }]')).toBeUndefined();
  });
});

it.each([
  ['{ at: 2s, slow: n1, by: 300ms }', 'delay: 300ms'],
  ['{ at: 2s, times: 3, crash: n1, for: 1s }', 'nemesis'],
  ['{ every: 2s, crash: n1, for: 1s }', 'repeatEvery'],
  ['{ at: 2s, unpause: n1 }', 'Expected'],
  ['{ at: 2s, unisolate: n1 }', 'Expected'],
  ['{ at: 2s, crash: learner }', 'leader'],
  ['{ at: 2s, crash: 2 witnesses }', '{ any: 2 }'],
  ['{ at: 2s, crash: n1, wipe: no }', 'restore'],
  ['{ at: 2s, fill: n1 }', 'kill'],
  ['{ at: 2s, jitter: 10ms }', 'delay'],
  ['{ at: 2s, crash: followers }', '{ all: follower }'],
  ['{ at: 2s, type: crash-stop, target: n1 }', 'crash'],
  ['{ when: { send: RequestVote, count: 3 }, message: drop }', 'nth'],
])('a fix that may change the meaning of %s is only suggested', (fault, suggestion) => {
  const wrong = `protocol: raft\nfaults: [${fault}]`;
  expect(fixed(`scenario: a\n${wrong}\n`)).toBe(`scenario: a\n${wrong}\n`);
  expect(advice(wrong)).toContain(suggestion);
});

it.each(['lost-writes: { below: 1 }', 'lost-writes: "< 1"'])(
  'a fix that would change the bound %s is only suggested',
  (bound) => {
    const wrong = `protocol: raft\nexpect: { metrics: { ${bound} } }`;
    expect(fixed(`scenario: a\n${wrong}\n`)).toBe(`scenario: a\n${wrong}\n`);
    expect(advice(wrong)).toContain('Did you mean');
  },
);
