import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Draws } from '../../../src/core/sim/random/draws.ts';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import { gistOf } from '../../../src/report/counterexample/gist.ts';
import { withoutRepeats } from '../../../src/report/counterexample/short/repeats.ts';
import { reportOfSeed } from './reports.ts';

const STALE_READ = `scenario: split-brain
protocol: { use: raft, reads: lease, checkQuorum: false }
bug: lease-by-role
nodes: 3
clients: { count: 2, ask: any, keys: 1 }
run: { for: 3s, settle: 2s }
expect: { always: [linearizable] }
`;
const ISOLATION = '{ at: 1s, isolate: leader, for: 2s }';

const SLOW_CLOCK = `scenario: slow-clock
nodes: 3
clients: { count: 4, rate: 30/s }
run: { for: 5s, settle: 2s }
faults: [{ at: 2s, clock: leader, drift: -50% }, { at: 2s, isolate: leader, for: 2s }]
`;

const rowsOf = (report: string) => report.split('\n').filter((line) => /^ +\d+\.\d{3} s /.test(line));
const inOneLine = (report: string) => report.replace(/[│┊\s]+/g, ' ');

describe('the counterexample of a stale read', () => {
  it('has the two leaders, the fault, the write and the read, and nothing else', () => {
    const { text } = reportOfSeed(`${STALE_READ}faults: [${ISOLATION}]`, 1);
    expect(rowsOf(text)).toEqual(
      [
        'n2 becomes leader of term 1',
        'isolation of n2',
        'n3 becomes leader of term 2',
        'c1 write x1 = 85 succeeds; n3 answers',
        'c2 read x1 returns 61; n2 answers, still',
      ].map((row) => expect.stringContaining(row)),
    );
  });

  it('leaves out a fault without which the run fails too', () => {
    const { text } = reportOfSeed(`${STALE_READ}faults: [{ at: 500ms, clock: n3, jump: 1s }, ${ISOLATION}]`, 1);
    expect(inOneLine(text)).toContain('the failure needs the isolation of n2 at 1.000 s for 2 s.');
    expect(text).not.toContain('clock');
  });
});

it('a primary that only enters a new view does not hide its promotion', () => {
  const scenario = `scenario: lost-write
protocol: { use: primary-backup, mode: asynchronous }
clients: { count: 2, mix: { read: 1, write: 1 } }
faults:
  - { at: 1s, block: { from: primary, to: { all: backup } }, for: 300ms }
  - { at: 1200ms, crash: primary, for: 1s }
run: { for: 3s, settle: 2s, start: 0 }
expect: { always: [acknowledged-survives] }
`;
  const rows = rowsOf(reportOfSeed(scenario, 1).text).filter((row) => /n3 \w+ primary/.test(row));
  expect(rows).toEqual([
    expect.stringContaining('n3 becomes primary of view 4'),
    expect.stringContaining('n3 remains primary of view 6'),
  ]);
});

describe('the faults that a failure needs', () => {
  it('are not stated if steps cause the faults', () => {
    const { text, verdict } = reportOfSeed(
      `scenario: forgotten-vote
protocol: paxos
nodes: 3
given:
  n1: { promised: 2, accepted: { ballot: 2, value: B } }
  n2: { promised: 2, accepted: { ballot: 2, value: B } }
  n3: { proposes: C }
steps: [forget n2 promised accepted, fire n3 Propose, flush n2 n3]
`,
      1,
    );
    expect(verdict).toBe('fail');
    expect(text).not.toContain('also fails without');
  });

  it('are all named with their sizes, after the assumption that they break', () => {
    const text = inOneLine(reportOfSeed(`${SLOW_CLOCK}protocol: { use: raft, reads: lease }`, 2).text);
    expect(text).toMatch(/drift of 1 % \('clockDrift'\), but the clock of n2 drifts by -50 %\. how seed 2 failed/);
    expect(text).toContain('needs the clock fault of n2 (drift: -50%) at 2.000 s for 3 s and the isolation of n2');
  });

  it('break no assumption if the leases allow for them', () => {
    const protocol = 'protocol: { use: raft, reads: lease, clockDrift: 50% }\nbug: lease-by-role';
    const { text, verdict } = reportOfSeed(SLOW_CLOCK + protocol, 2);
    expect(verdict).toBe('fail');
    expect(text).not.toContain('assumption');
  });

  it('name each receiver of a broadcast', () => {
    const scenario = readFileSync(new URL('../../../scenarios/paxos/late-accept-after-restart.yaml', import.meta.url));
    const { detail } = reportOfSeed(String(scenario), 1, { bug: 'promise-forgotten' });
    const receivers = detail.needs!.faults.flatMap(({ intercepted }) => intercepted?.to ?? []);
    expect(receivers).toEqual(['n3', 'n4', 'n5']);
  });

  it('include a setting of the network', () => {
    const scenario = `scenario: duplicates
protocol: raft
bug: no-deduplication
nodes: 3
clients: { count: 2, workload: counter }
network: { duplicate: 30% }
run: { for: 1s, settle: 2s }`;
    expect(inOneLine(reportOfSeed(scenario, 1).text)).toContain("needs the network's 'duplicate: 30%'.");
  });
});

describe('what several nodes do', () => {
  const crashOf = (node: string, timeUs: number) => {
    const row = { timeUs, node, glyph: '✖', tone: 'bad', text: 'crashes', note: null } as const;
    return { row: { ...row, arrow: null, hits: [], life: 'ends' as const }, isNamed: false };
  };

  it('shares a row only if it happens at about the same time', () => {
    const voteOf = (node: string, timeUs: number) => ({
      row: { ...crashOf(node, timeUs).row, text: 'votes', life: null },
      isNamed: false,
    });
    const rows = withoutRepeats([voteOf('n1', 0), voteOf('n2', 7_000), voteOf('n3', 3_000_000)]);
    expect(rows.map(({ node, text }) => `${node} ${text}`)).toEqual(['n1 votes; so does n2', 'n3 votes']);
  });

  it('never shows a crash before its time', () => {
    const rows = withoutRepeats([crashOf('n1', 0), crashOf('n2', 100), crashOf('n3', 7_000)]);
    expect(rows.map(({ node, text }) => `${node} ${text}`)).toEqual(['n1 crashes; so does n2', 'n3 crashes']);
  });
});

describe('the gist of a value', () => {
  function randomValue(draws: Draws, depth: number): unknown {
    const scalar = draws.pick([null, true, 7, 0.123456789, 'x', 'y'.repeat(90)]);
    const kind = depth === 0 ? 'scalar' : draws.pick(['scalar', 'list', 'record', 'record']);
    if (kind === 'scalar') return scalar;
    const items = Array.from({ length: draws.pick([0, 1, 3, 9]) }, () => randomValue(draws, depth - 1));
    return kind === 'list' ? items : Object.fromEntries(items.map((item, at) => [`field${at}`, item]));
  }

  it('is short, flat and never cut off', () => {
    const draws = new Draws(randomStream('1', 'gist'));
    for (let count = 0; count < 500; count++) expect(gistOf(randomValue(draws, 3)) ?? '').toMatch(/^[^{}…]{0,72}$/);
  });

  it('names the operation inside a log entry', () => {
    const command = { type: 'Request', session: 0, sequence: 43, operation: { f: 'write', key: 'x1', value: 85 } };
    expect(gistOf({ term: 2, command })).toBe('term 2, write x1 = 85');
  });
});
