import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunViolation, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { describeTrace } from '../../../src/report/counterexample/counterexample.ts';
import { faultyValueOf } from '../../../src/report/diagnosis/faulty-value.ts';
import { holds, holdsInMessage, occurrencesIn } from '../../../src/report/diagnosis/holds.ts';
import { stepsOf } from '../../../src/report/diagnosis/step.ts';
import { diagnose } from '../../../src/report/index.ts';
import { FileCopies } from '../../../src/report/processes/file-copies.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';

/** Returns the history of the first seed that is not linearizable. */
function historyOf(text: string) {
  const scenario = scenariosOf(
    `scenario: test\n${text}\nnodes: 3\nexpect: { always: [linearizable], eventually: [] }`,
  )[0]!;
  for (let seed = 1; seed <= 30; seed += 1) {
    const { result, record } = runSeed(scenario, seed, { record: true });
    const [violation] = result.violations;
    if (violation === undefined) continue;
    const { summary, rows } = diagnose(record!.trace, violation, [], 'leader').valueHistory!;
    return { summary, text: rows.map((row) => `${row.node} ${row.text} | ${row.note}`).join('\n') };
  }
  throw new Error('No seed fails.');
}

const appends = 'clients: { workload: kv, count: 2, rate: 10/s, keys: 1, mix: { append: 1, get: 1 }, timeout: 100ms }';

describe('the history of a value', () => {
  it('shows a response that preceded a lost write', () => {
    const { summary, text } = historyOf(`protocol: raft
bug: sends-before-sync
${appends}
disk: { sync: 2..40ms }
run: { for: 2s, settle: 1s }
nemesis: [{ when: { send: Reply, from: leader, delay: 1us }, chance: 30%, crash: all, for: 10ms }]`);
    expect(summary).toMatch(/append x1 \d+; succeeded at .* did not return it/);
    expect(text).toMatch(
      /(n\d) sends AppendEntriesReply to n\d before it is durable.*\1 crashes and loses log entry \d+/s,
    );
  });

  it('shows both entries of a command that was applied twice', () => {
    const { summary, text } = historyOf(`protocol: raft
bug: no-deduplication
${appends}
run: { for: 2s, settle: 1s }
nemesis: [{ when: { send: Reply }, chance: 20%, message: drop }]`);
    expect(summary).toContain('returned it more than once');
    const entries = [...text.matchAll(/stores log entry (\d+).* on Request from c/g)].map(([, index]) => index);
    expect(new Set(entries).size).toBeGreaterThan(1);
  });

  it('does not take the new view of a sitting primary for a promotion', () => {
    const scenario = scenariosOf(`scenario: a
protocol: { use: primary-backup, mode: asynchronous }
clients: { count: 1, rate: 3/s }
run: { for: 2300ms, settle: 0s }
faults: [{ at: 200ms, isolate: n1, for: 2s }]
expect: { always: [linearizable], eventually: [] }`)[0]!;
    const { result, record } = runSeed(scenario, 2, { record: true });
    const { rows } = diagnose(record!.trace, result.violations[0]!, [], 'primary').valueHistory!;
    expect(rows.map(({ text }) => text)).not.toContain('becomes primary without it');
  });

  it('shows the vote of a server that had the value for a leader that lacked it', () => {
    const { text } = historyOf(`protocol: { use: raft, preVote: false }
bug: grants-any-log
${appends}
run: { for: 3s, settle: 1s }
faults: [{ at: 500ms, isolate: follower, for: 1s }]`);
    expect(text).toMatch(/acknowledges it to c\d \(stored by n\d n\d\)/);
    expect(text).toMatch(
      /has it, but sends (n\d) RequestVoteReply .* on RequestVote from \1.*\n\1 becomes leader without it/s,
    );
  });

  it('does not count the followers of a deposed leader, which hold an earlier attempt, as holders', () => {
    const [scenario] = scenariosOf(`scenario: test
protocol: raft
bug: local-reads
clients: { count: 4, ask: any, mix: { read: 3, write: 1 } }
run: { for: 2500ms, settle: 0s }
faults: [{ at: 2s, partition: [[leader, follower], [rest]] }]`);
    const { result, record } = runSeed(scenario!, 1, { record: true });
    const { rows } = diagnose(record!.trace, result.violations[0]!, [], 'leader').valueHistory!;
    const texts = rows.map(({ node, text }) => `${node} ${text}`).join('\n');
    expect(texts).toMatch(/^n1 stores/m);
    expect(texts).toContain('(stored by n2 n3 n5)');
  });

  it('shows that a stale read came from a deposed leader', () => {
    const { text } = historyOf(`protocol: { use: raft, reads: lease }
bug: lease-by-role
clients: { count: 4, rate: 20/s, keys: 1, ask: any, timeout: 100ms, mix: { read: 3, write: 1 } }
run: { for: 2s, settle: 0s }
faults: [{ at: 500ms, isolate: leader }]`);
    expect(text).toMatch(
      /acknowledges it to c\d \(stored by n1 n3\) . as leader in term 2.*sends the wrong result to c\d . as leader in term 1/s,
    );
  });
});

describe('the faulty value', () => {
  /** Each operation is `CLIENT F VALUE FROM UNTIL`. The last one is the wrong read. */
  function faultyIn(...operations: string[]) {
    const rows = operations.flatMap((operation) => {
      const [node, f, value, from, until] = operation.split(' ');
      const [asked, answered] = f === 'get' ? [null, value] : [value, value];
      return [
        { kind: 'invoke', node, process: node, f, key: 'x', value: asked, timeUs: Number(from) },
        { kind: 'ok', node, process: node, f, key: 'x', value: answered, timeUs: Number(until) },
      ];
    });
    const steps = stepsOf(describeTrace(rows.toSorted((a, b) => a.timeUs - b.timeUs) as TraceRow[], null));
    return faultyValueOf(steps, { kind: 'safety', atUs: rows.at(-1)!.timeUs } as RunViolation)?.value;
  }

  it('is the last write that is missing, because that write replaced the earlier ones', () => {
    expect(faultyIn('c1 put 1; 1 2', 'c1 put 2; 3 4', 'c1 append 3; 5 6', 'c1 put 4; 7 8', 'c2 get 1; 9 10')).toBe(
      '4;',
    );
  });

  it('is an append that overlapped the write before it, if another read saw both', () => {
    expect(faultyIn('c1 put 1; 1 5', 'c2 append 2; 2 6', 'c3 get 1;2; 7 8', 'c3 get 1; 9 10')).toBe('2;');
    expect(faultyIn('c1 put 1; 1 5', 'c2 append 2; 2 6', 'c3 get 1; 9 10')).toBeUndefined();
  });
});

describe('a value', () => {
  it.each([
    [{ term: 1, command: { key: 'x', value: 3 } }, '', true],
    [{ term: 3, command: { key: 'x', value: 1 } }, '', false],
    [{ key: 'y', value: 3 }, '', false],
    [{ key: 'x', value: [1, 3] }, '', true],
    [{ objects: { x: 3 } }, '', true],
    [new Map([['x', { value: 3 }]]), '', true],
    [{ value: 3 }, 'data/x', true],
    ['{"key":"x","value":3}', '', true],
    ['{"key":"x","value":33}', '', false],
    ['{"key":"x1","value":3}', '', false],
  ])('x = 3 is in %j stored as "%s": %s', (data, name, expected) => {
    expect(holds(data, { key: 'x', value: 3 }, name)).toBe(expected);
  });

  it.each([
    [{ type: 'Request', session: 1, sequence: 270, operation: { f: 'read' } }, false],
    [{ type: 'Request', session: 1, sequence: 2, operation: { f: 'add', value: 270 } }, true],
    [{ type: 'TcpAck', $from: 270, $seq: 270 }, false],
    [{ type: 'TcpData', $from: 1, data: { $bytes: 'PUT / HTTP/1.1\r\nContent-Length: 270\r\n\r\n' } }, false],
    [{ type: 'TcpData', $from: 1, data: { $bytes: '*2\r\n$3\r\nADD\r\n$3\r\n270\r\n' } }, true],
  ])("is sought only in the user's part of %j", (message, expected) => {
    expect(holdsInMessage(message, { key: '', value: 270 })).toBe(expected);
  });

  it('that is a no-op is not in every object of its term', () => {
    const noOp = { key: '', value: { term: 4, command: null } };
    expect([{ term: 4, votedFor: 'n1' }, { entries: [noOp.value] }].map((data) => holds(data, noOp))).toEqual([
      false,
      true,
    ]);
  });

  it('occurs in a string of appends as often as in the list of them', async () => {
    const token = fc.nat(30).map((number) => `${number};`);
    await fc.assert(
      fc.property(fc.array(token), token, (all, one) => {
        expect(occurrencesIn(all.join(''), one)).toBe(all.filter((each) => each === one).length);
      }),
      { seed: 1 },
    );
  });
});

describe('a value in a file', () => {
  const record = (op: string, more = {}) => ({
    kind: 'append',
    name: 'files',
    entry: { op, path: '/wal', inode: 5, ...more },
  });
  const write = record('write', { at: 8, data: '\x02x1\x12\x0217' });
  const crash = { kind: 'crash', lostWrites: 0 };
  const undoing = (op: string, missingSync: string) => ({
    ...crash,
    lostWrites: 1,
    undone: [{ op, path: '/wal', inode: 5, at: 8, missingSync }],
  });

  it.each([
    ['is lost with its write', [write, undoing('write', '/wal')], 'crashes and loses writes to /wal (not synced)'],
    [
      'is lost with its file',
      [write, undoing('create', '/')],
      'crashes and loses the creation of /wal (/ was not synced)',
    ],
    ['survives a kill without a sync', [write, { ...crash, killed: true }], undefined],
    ['is safe after its sync', [write, record('sync'), { kind: 'durable', writes: 2 }, crash], undefined],
    ['is cut off', [write, record('truncate', { size: 8 })], 'loses it: truncates /wal to 8 bytes'],
    ['is deleted', [write, record('remove')], 'loses it: removes /wal'],
    [
      'moves with its file',
      [write, record('rename', { newPath: '/old' }), record('rename', { path: '/new', newPath: '/wal', inode: 6 })],
      undefined,
    ],
    [
      'is replaced by a rename',
      [write, record('rename', { path: '/new', newPath: '/wal', inode: 6 })],
      'loses it: renames /new to /wal',
    ],
    [
      'outlasts an atomic replacement that also holds it',
      [
        write,
        record('write', { at: 8, data: '\x02x1\x12\x0217', path: '/new', inode: 6 }),
        record('rename', { path: '/new', newPath: '/wal', inode: 6 }),
      ],
      undefined,
    ],
    [
      'is stranded by a kill between a removal and a rename',
      [
        write,
        record('write', { at: 0, data: 'x1 17', path: '/new', inode: 6 }),
        record('remove'),
        { ...crash, killed: true },
      ],
      'is killed after removing /wal, so it remains only in /new',
    ],
    [
      'is stranded by a crash that loses its rename',
      [
        { ...write, entry: { ...write.entry, path: '/new' } },
        record('rename', { path: '/new', newPath: '/wal' }),
        undoing('rename', '/'),
      ],
      'crashes and loses the rename to /wal (/ was not synced), so it remains only under an earlier name',
    ],
    ['outlasts one of two names', [write, record('link', { path: '/other' }), record('remove', {})], undefined],
    [
      'outlasts the truncation of its second copy',
      [write, record('write', { at: 100, data: 'x1 17' }), record('truncate', { size: 100 })],
      undefined,
    ],
    [
      'outlasts a replacement that holds it in two writes',
      [
        write,
        record('write', { at: 0, data: 'x1 1', path: '/new', inode: 6 }),
        record('write', { at: 4, data: '7 ', path: '/new', inode: 6 }),
        record('remove', {}),
      ],
      undefined,
    ],
    [
      'outlasts a lost rewrite of its synced page',
      [
        write,
        record('sync', {}),
        { kind: 'durable', writes: 2 },
        write,
        { kind: 'crash', undone: [{ op: 'write', path: '/wal', inode: 5, at: 8, missingSync: '/wal' }] },
      ],
      undefined,
    ],
    ['outlasts a later append', [write, record('write', { at: 15, data: 'other' })], undefined],
  ])('%s', (_, rows, loss) => {
    const copies = new FileCopies({ key: 'x1', value: 17 });
    const events = rows.flatMap((row) => copies.follow({ timeUs: 0, node: 'n1', ...row }, true));
    expect(events[0]!.effect).toBe('stores');
    expect(events[1]?.text).toBe(loss);
  });

  it.each([
    ['add 1\n', true],
    ['1\0\0\0', false],
  ])('without a key is found in %j: %s', (data, expected) => {
    const copies = new FileCopies({ key: '', value: 1 });
    copies.follow({ timeUs: 0, node: 'n1', ...record('write', { at: 0, data }) }, true);
    expect(copies.hasCopy).toBe(expected);
  });
});
