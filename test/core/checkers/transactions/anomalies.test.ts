import { describe, expect, it } from 'vitest';
import { checkLevel } from '../../../../src/core/checkers/transactions/check-level.ts';
import type { AnomalyName, Level, TransactionModel } from '../../../../src/core/checkers/transactions/index.ts';
import { sessionLevels } from '../../../../src/core/checkers/transactions/levels.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { judge } from './judge.ts';
import { historyOf, overlapping } from './notation.ts';

/** A history built from an anomaly's definition, and the strongest level that it does not violate. */
type Example = readonly [name: AnomalyName, strongest: Level | null, history: readonly HistoryEvent[], why?: string];

const lists: readonly Example[] = [
  ['G0', null, overlapping('append x 1, append y 1', 'append x 2, append y 2', 'r x [1;2], r y [2;1]')],
  ['G1a', 'read-uncommitted', historyOf('0 invoke append x 1\n1 invoke r x\n0 fail\n1 ok r x [1]')],
  ['G1b', 'read-uncommitted', overlapping('append x 1, append x 2', 'r x [1]', 'r x [1;2]')],
  ['G1b', 'read-uncommitted', overlapping('append x 1, append x 2', 'r x [1]'), 'nobody read the second'],
  ['G1c', 'read-uncommitted', overlapping('append x 1, r y [2]', 'append y 2, r x [1]')],
  ['G-single', 'read-committed', overlapping('append x 1, append y 1', 'r x [1], r y []', 'r y [1]')],
  ['G-single', 'read-committed', overlapping('append x 1, append y 1', 'r x [1], r y []'), 'nobody read y later'],
  [
    'G-nonadjacent',
    'read-committed',
    overlapping('append x 1', 'append y 2', 'r x [1], r y []', 'r y [2], r x []'),
    'a long fork',
  ],
  ['G2-item', 'snapshot-isolation', overlapping('r x [], append y 1', 'r y [], append x 2')],
  ['lost-update', 'read-committed', overlapping('r x [], append x 1', 'r x [], append x 2', 'r x [1;2]')],
  ['lost-update', 'read-committed', overlapping('r x [], append x 1', 'r x [], append x 2'), 'nobody read the result'],
  ['internal', null, overlapping('append x 1, r x []'), 'misses its own write'],
  ['internal', null, overlapping('r x [1], append x 1'), 'sees what it writes later'],
  ['internal', 'read-committed', overlapping('r x [], r x [1]', 'append x 1'), 'reads twice'],
  ['garbage-read', null, overlapping('append x 1', 'r x [1;9]')],
  ['duplicate-read', null, overlapping('append x 1', 'r x [1;1]', 'r x [1]')],
  ['incompatible-order', 'read-uncommitted', overlapping('append x 1', 'append x 2', 'r x [1;2]', 'r x [2;1]')],
  ['incompatible-order', 'read-uncommitted', overlapping('append x 1, append x 2', 'r x [2]'), 'the first is missing'],
  [
    'incompatible-order',
    'read-uncommitted',
    overlapping('append x 1, append x 2', 'append x 9', 'r x [2;1;9]'),
    'reversed',
  ],
];

/** Histories with two non-overlapping transactions. `NEXT` is a placeholder for the second one's process. */
const ordered: readonly (readonly [name: string, text: string])[] = [
  ['G0', '0 invoke append x 1\n0 ok\nNEXT invoke append x 2\nNEXT ok\n2 invoke r x\n2 ok r x [2;1]'],
  ['G1c', '0 invoke r x\n0 ok r x [1]\nNEXT invoke append x 1\nNEXT ok'],
  ['G-single', '0 invoke append x 1\n0 ok\nNEXT invoke r x\nNEXT ok r x []'],
  [
    'G-nonadjacent',
    `2 invoke append x 1
     3 invoke r x, r y
     0 invoke append y 1
     0 ok
     NEXT invoke r x
     NEXT ok r x []
     2 ok
     3 ok r x [1], r y []`,
  ],
  [
    'G2-item',
    '2 invoke append y 1, r x\n0 invoke append x 1\n0 ok\nNEXT invoke r y\nNEXT ok r y []\n2 ok append y 1, r x []',
  ],
];

const registers: readonly Example[] = [
  ['G1a', 'read-uncommitted', historyOf('0 invoke w x 1\n1 invoke r x\n0 fail\n1 ok r x 1')],
  ['G1b', 'read-uncommitted', overlapping('w x 1, w x 2', 'r x 1')],
  ['G1c', 'read-uncommitted', overlapping('w x 1, r y 2', 'w y 2, r x 1')],
  ['G1c', 'read-uncommitted', overlapping('r x 2, w x 1', 'r x 1, w x 2'), 'each read what the other wrote'],
  ['G-single', 'read-committed', overlapping('w x 1, w y 1', 'r x 1, r y null')],
  ['G-single', 'read-committed', overlapping('w x 1, w y 1', 'r x 1, w x 2, r y 1, w y 3', 'r x 2, r y 1')],
  ['G-nonadjacent', 'read-committed', overlapping('w x 1', 'w y 2', 'r x 1, r y null', 'r y 2, r x null')],
  ['G2-item', 'snapshot-isolation', overlapping('r x null, w y 1', 'r y null, w x 2')],
  ['lost-update', 'read-committed', overlapping('r x null, w x 1', 'r x null, w x 2')],
  ['lost-update', 'read-committed', overlapping('w x 9', 'r x 9, w x 1', 'r x 9, w x 2')],
  ['internal', null, overlapping('w x 1, r x 2', 'w x 2'), 'misses its own write'],
  ['internal', null, overlapping('r x 1, w x 1'), 'sees what it writes later'],
  ['internal', null, overlapping('r x 2, w x 1, r x 1, w x 2'), 'sees what it writes after another write'],
  ['internal', 'read-committed', overlapping('r x null, r x 1', 'w x 1'), 'reads twice'],
  ['garbage-read', null, overlapping('w x 1', 'r x 9')],
  [
    'G-single-realtime',
    'serializable',
    historyOf('0 invoke w x 1\n0 ok\n1 invoke w x 2\n1 ok\n2 invoke r x\n2 ok r x 1'),
    'a stale read',
  ],
];

function expectExactly([name, strongest, history]: Example, model: TransactionModel): void {
  const result = judge(history, model);
  expect(result.anomalies.map((anomaly) => anomaly.name)).toEqual([name]);
  expect(result.strongest).toBe(strongest);
}

describe.each([
  ['list-append', lists],
  ['rw-register', registers],
] as const)('%s', (model, examples) => {
  it.each(examples.map((example) => [example[0], example[3] ?? '', example] as const))(
    '%s is the only anomaly reported %s',
    (_, __, example) => expectExactly(example, model),
  );
});

describe.each(ordered)('%s with process order and real-time order', (name, text) => {
  const variant = (of: '-process' | '-realtime') => `${name}${of}` as AnomalyName;

  it('is reported as the process variant if it needs process order', () => {
    expectExactly([variant('-process'), 'serializable', historyOf(text.replaceAll('NEXT', '0'))], 'list-append');
  });

  it('is reported as the realtime variant if it needs real-time order', () => {
    expectExactly([variant('-realtime'), 'serializable', historyOf(text.replaceAll('NEXT', '1'))], 'list-append');
  });

  it('is not an anomaly if the transactions overlap', () => {
    const lines = historyOf(text.replaceAll('NEXT', '1'));
    const calls = lines.filter(({ type }) => type === 'invoke');
    const answers = lines.filter(({ type }) => type !== 'invoke');
    expect(judge([...calls, ...answers], 'list-append').anomalies).toEqual([]);
  });
});

describe('the meaning of outcomes', () => {
  it('a write with an unknown outcome took effect if it was read', () => {
    const history = historyOf(`
      0 invoke append x 1, append y 1
      0 info
      1 invoke r x, r y
      1 ok r x [1], r y []
      2 invoke r y
      2 ok r y [1]`);
    expect(judge(history, 'list-append').anomalies[0]!.name).toBe('G-single');
  });

  it('a write with an unknown outcome is ignored if it was never read', () => {
    const history = historyOf('0 invoke append x 1\n0 info\n1 invoke r x\n1 ok r x []\n2 invoke r x\n2 ok r x []');
    expect(judge(history, 'list-append').anomalies).toEqual([]);
  });

  it('a write with an unknown outcome may take effect at any time after its call', () => {
    const late = historyOf('0 invoke append x 1\n0 info\n1 invoke r x\n1 ok r x []\n2 invoke r x\n2 ok r x [1]');
    expect(judge(late, 'list-append').strongest).toBe('strict-serializable');
    const early = historyOf('1 invoke r x\n1 ok r x [1]\n0 invoke append x 1\n0 info');
    expect(judge(early, 'list-append').anomalies[0]!.name).toBe('G1c-realtime');
  });

  it('an unfinished transaction has an unknown outcome', () => {
    const history = historyOf('0 invoke append x 1\n1 invoke r x\n1 ok r x [1]');
    expect(judge(history, 'list-append').strongest).toBe('strict-serializable');
  });

  it('a write cycle through an unknown outcome violates only the levels that an aborted read does', () => {
    const history = historyOf(`
      0 invoke append x 1, append y 1
      1 invoke append x 2, append y 2
      2 invoke r x, r y
      0 info
      1 ok
      2 ok r x [1;2], r y [2;1]`);
    const { anomalies, strongest } = judge(history, 'list-append');
    expect(anomalies.map(({ name }) => name)).toEqual(['G0']);
    expect(strongest).toBe('read-uncommitted');
  });

  it('reads with unknown results are ignored', () => {
    const history = historyOf('0 invoke append x 1\n0 ok\n1 invoke r x\n1 ok');
    expect(judge(history, 'list-append')).toMatchObject({ anomalies: [], counts: { ok: 2, reads: 0 } });
  });
});

describe('contradictory reads of a list', () => {
  it('imply no write order, whichever completed first', () => {
    const writes = ['append x 1, append y 1', 'append x 2, append y 2'];
    for (const reads of [
      ['r x [1;2], r y [2;1]', 'r x [2;1]'],
      ['r x [2;1]', 'r x [1;2], r y [2;1]'],
    ]) {
      const { anomalies, strongest } = judge(overlapping(...writes, ...reads), 'list-append');
      expect(anomalies.map(({ name }) => name)).not.toContain('G0');
      expect(strongest).toBe('read-uncommitted');
    }
  });

  it('still imply the order that they agree on', () => {
    const writes = ['append x 1, append y 1', 'append x 2, append y 2', 'append x 3', 'append x 4'];
    const reads = ['r x [1;2;3;4], r y [2;1]', 'r x [1;2;4;3]'];
    const { anomalies } = judge(overlapping(...writes, ...reads), 'list-append');
    expect(anomalies.map(({ name }) => name)).toContain('G0');
  });

  it('are not cited as evidence for an order that they do not show', () => {
    const reads = ['r x [1], r y [1]', 'r x [2]', 'r x [1;2]'];
    const { anomalies } = judge(overlapping('append x 1', 'append x 2, append y 1', ...reads), 'list-append');
    const skew = anomalies.find(({ name }) => name === 'G-single')!;
    expect(skew.message).toContain('process 4 read x as [1,2]');
  });
});

describe('the classification of a cycle', () => {
  it('names the two transactions of a lost update, even if a third overwrote the version first', () => {
    const updates = ['r x [], append x 2', 'r x [], append x 3'];
    const { anomalies } = judge(overlapping('append x 1, r x [1]', ...updates), 'list-append');
    const { cycle } = anomalies.find(({ name }) => name === 'lost-update')!;
    expect(cycle.map(({ from, to, kind }) => `${from} ${kind} ${to}`)).toEqual(['T1 rw T2', 'T2 rw T1']);
  });

  it('is correct even if the search for a shorter cycle ran out of budget', () => {
    const history = overlapping('append y 1', 'append y 2, append x 3', 'r x [3], r y []');
    expect(judge(history, 'list-append', { budget: 1 }).anomalies.map(({ name }) => name)).toEqual(['G-single']);
  });

  it('avoids transactions whose cycle is already classified', () => {
    const history = historyOf(`
      0 invoke append y 1, append x 2
      0 ok
      0 invoke append y 3, append x 4
      1 invoke append x 5, r y
      1 ok append x 5, r y []
      1 invoke r x
      0 ok
      1 ok r x [2;4]
      2 invoke r x, r y
      2 ok r x [2;4;5], r y [3;1]`);
    const { anomalies } = judge(history, 'list-append');
    const inOrder = anomalies.filter(({ name }) => name.endsWith('-process'));
    expect(inOrder.length).toBeGreaterThan(0);
    for (const { cycle } of inOrder) expect(cycle.map(({ kind }) => kind)).toContain('process');
  });
});

describe('the order of versions within a process', () => {
  const verdictsOf = (lines: readonly string[]) => {
    const history = historyOf(
      lines
        .map((line) => `${line[0]} invoke ${line.slice(2).replace(/(r \w) \d/g, '$1')}\n${line[0]} ok ${line.slice(2)}`)
        .join('\n'),
    );
    const result = judge(history, 'rw-register');
    const levels = ['serializable', ...sessionLevels] as const;
    return { result, verdicts: levels.map((level) => checkLevel(result, level).verdict) };
  };

  it.each([
    ['crossed reads', ['0 w x 1', '1 w x 2', '0 r x 2', '1 r x 1'], 'process 0 read 2 at 0.005 s, after it had seen 1'],
    ['a read of its own older write', ['0 w x 1', '0 w x 2', '0 r x 1'], 'after it had seen 2'],
    ['readers that disagree', ['0 w x 1', '1 w x 2', '2 r x 1', '2 r x 2', '3 r x 2', '3 r x 1'], 'after it had seen'],
    ['a stale read by another process', ['0 w x 1', '0 w x 2, w y 3', '1 r y 3, r x 1'], 'process 0 wrote 2'],
  ])('refutes only the session levels for %s', (_, lines, why) => {
    const { result, verdicts } = verdictsOf(lines);
    expect(verdicts).toEqual(['pass', 'fail', 'fail']);
    expect(result.anomalies[0]!.message).toContain(why);
  });

  it('accepts reads that agree on an order that differs from real time', () => {
    expect(verdictsOf(['0 w x 1', '1 w x 2', '1 r x 1', '0 r x 1']).verdicts).toEqual(['pass', 'pass', 'pass']);
  });
});
