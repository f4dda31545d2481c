import { describe, expect, it } from 'vitest';
import type { RunViolation, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { spaceTime } from '../../../src/report/diagnosis/space-time.ts';
import { diagnose, plainPainter } from '../../../src/report/index.ts';
import { widthOf } from '../../../src/report/terminal/text.ts';
import { twoLeaders, twoLeadersTrace } from '../fixtures.ts';

const row = (timeUs: number, node: string | null, kind: string, fields: object = {}): TraceRow => {
  return { timeUs, node, kind, ...fields };
};
const passage = (id: number, from: string, to: string, type: string) => ({ id, from, to, message: { type } });
/** Returns the actions of the steps, without their values and causes. */
const told = (trace: readonly TraceRow[], violation: RunViolation) =>
  diagnose(trace, violation, [], 'leader').timeline.map(({ node, text }) => `${node} ${text.split(/;| \(/)[0]}`);

/** n2 asks n1 to write, n1 replies once the write is durable, and n2 decides. n3 is unrelated. */
const decision: readonly TraceRow[] = [
  row(500, 'n3', 'timeout', { timer: 'Chat' }),
  row(500, 'n3', 'send', passage(1, 'n3', 'n1', 'Chat')),
  row(1_000, 'n2', 'timeout', { timer: 'Ask' }),
  row(1_000, 'n2', 'send', passage(2, 'n2', 'n1', 'Ask')),
  row(1_500, 'n1', 'deliver', passage(1, 'n3', 'n1', 'Chat')),
  row(1_500, 'n1', 'mark', { name: 'chatted' }),
  row(2_000, 'n1', 'deliver', passage(2, 'n2', 'n1', 'Ask')),
  row(2_000, 'n1', 'cell', { name: 'promise', value: 7 }),
  row(2_400, 'n1', 'durable', { writes: 1, released: true }),
  row(2_400, 'n1', 'send', passage(3, 'n1', 'n2', 'AskReply')),
  row(3_000, 'n2', 'deliver', passage(3, 'n1', 'n2', 'AskReply')),
  row(3_000, 'n2', 'test:decided', { value: 7 }),
];
const wrongDecision: RunViolation = {
  ...{ property: 'validity', kind: 'safety', expected: false, atUs: 3_000, nodes: ['n2'], status: {} },
  message: 'n2 decided 7, which nobody proposed.',
};

it('shows the write that removed a disputed entry, and no truncation after that entry', () => {
  const trace = [
    row(100, 'n3', 'timeout', { timer: 'Tidy' }),
    row(100, 'n3', 'truncate', { name: 'log', length: 2 }),
    row(200, 'n3', 'timeout', { timer: 'Tidy' }),
    row(200, 'n3', 'truncate', { name: 'log', length: 1 }),
    ...decision.slice(2),
  ];
  const rows = told(trace, { ...wrongDecision, topics: { indexes: [2] } });
  expect(rows.filter((text) => text.includes('truncates'))).toEqual(['n3 truncates log to entry 1']);
});

describe('the diagram of a failed assertion in a program', () => {
  const request = (at: number) =>
    row(1_000 * at, 'n1', 'deliver', {
      ...{ id: at, from: 'n2', to: 'n1', decoded: [{ kind: 'message', text: `put ${at}` }] },
      message: { type: 'TcpData', $from: 1, $to: 2, $seq: at, data: { $bytes: `put ${at}` } },
    });
  const modifiers = { error: 'EIO', path: '*.wal' };
  const trace = [
    row(0, null, 'fault', { phase: 'start', entry: 'faults[0]', verb: 'disk', nodes: ['n1'], cut: [], modifiers }),
    ...Array.from({ length: 50 }, (_, at) => request(at + 1)),
  ];
  const thrown: RunViolation = { ...wrongDecision, property: 'exception', kind: 'error', atUs: 50_000 };
  const text = () => spaceTime(diagnose(trace, thrown, []).timeline, plainPainter, 100).join('\n');

  it('counts the events that it omits, in their place', () => {
    const [, before, omitted, after] = /put (\d+)\n.*\((\d+) events omitted\)\n.*put (\d+)/.exec(text())!.map(Number);
    expect(omitted).toBe(after! - before! - 1);
    expect(text().match(/omitted/g)).toHaveLength(1);
  });

  it('names the kind of a disk fault, and not the type of a segment', () => {
    expect(text()).toMatch(/disk fault of n1 \(error EIO, path \*\.wal/);
    expect(text()).not.toContain('TcpData');
  });
});

describe('the causal slice of a violation', () => {
  it('follows messages back through disk syncs, and omits unrelated steps', () => {
    expect(told(decision, wrongDecision)).toEqual([
      'n2 sends Ask to n1',
      'n1 writes promise = 7',
      'n2 reports test decided',
    ]);
  });

  it('lists every receiver of a broadcast', () => {
    const others = ['n3', 'n4', 'n5'].map((to, at) => row(1_000, 'n2', 'send', passage(4 + at, 'n2', to, 'Ask')));
    expect(told(decision.toSpliced(4, 0, ...others), wrongDecision)[0]).toBe('n2 sends Ask to n1 n3 n4 n5');
  });

  it('shows an empty result as the checkers do', () => {
    const read = [row(1_000, 'n2', 'invoke', { f: 'read', key: 'x' }), row(3_000, 'n2', 'ok', { value: null })];
    expect(told(read, wrongDecision)).toContain('n2 read x returns null');
  });

  it('ends at the violation', () => {
    const later = [...decision, row(3_500, 'n2', 'test:decided', { value: 8 })];
    expect(told(later, wrongDecision)).toEqual(told(decision, wrongDecision));
  });

  it('includes the votes that elected a leader, a conflicting vote, and the crash between them', () => {
    expect(told(twoLeadersTrace, twoLeaders)).toEqual([
      'n2 votes for itself in term 4',
      'n1 votes for n2 in term 4',
      'n1 crashes',
      'n1 restarts',
      'n1 votes for n5 in term 4',
      'n4 votes for n2 in term 4',
      'n2 becomes leader of term 4',
      'n5 becomes leader of term 4',
    ]);
  });

  it('includes a committed entry, from the client request to the disks that store it', () => {
    const entry = { term: 1, command: 'x' };
    const trace = [
      row(1_000, 'c1', 'invoke', { process: 0, sequence: 1, f: 'write', key: 'x', value: 1 }),
      row(1_000, 'c1', 'send', passage(1, 'c1', 'n1', 'Request')),
      row(2_000, 'n1', 'deliver', passage(1, 'c1', 'n1', 'Request')),
      row(2_000, 'n1', 'append', { name: 'log', index: 8, entry }),
      // The entry is sent with a later heartbeat, which is irrelevant.
      row(5_000, 'n1', 'timeout', { timer: 'Heartbeat' }),
      row(5_000, 'n1', 'send', passage(2, 'n1', 'n2', 'AppendEntries')),
      row(6_000, 'n2', 'deliver', passage(2, 'n1', 'n2', 'AppendEntries')),
      row(6_000, 'n2', 'append', { name: 'log', index: 8, entry }),
      row(6_000, 'n2', 'send', passage(3, 'n2', 'n1', 'AppendEntriesReply')),
      row(7_000, 'n1', 'deliver', passage(3, 'n2', 'n1', 'AppendEntriesReply')),
      row(7_000, 'n1', 'commit', { index: 8, epoch: 1 }),
      row(9_000, 'n3', 'role', { role: 'leader', epoch: 2 }),
    ];
    const message = 'n3 became leader of term 2 without entry 8.';
    const lost: RunViolation = { ...wrongDecision, atUs: 9_000, nodes: ['n3'], message };
    expect(told(trace, lost)).toEqual([
      'c1 invokes write x = 1',
      'n1 appends log entry 8',
      'n2 appends log entry 8',
      'n1 commits up to 8',
      'n3 becomes leader of epoch 2',
    ]);
  });

  it('includes the faults known to be necessary, whenever they fired', () => {
    const trace = [
      row(100, null, 'fault', { phase: 'start', fault: 0, verb: 'crash', nodes: ['n3'], cut: [] }),
      row(100, 'n3', 'crash', { lostWrites: 0 }),
      row(200, null, 'fault', { phase: 'start', fault: 1, verb: 'disk', nodes: ['n3'], cut: [] }),
      ...decision,
    ];
    const episode = { id: 0, entry: 'faults[0]', nodes: ['n3'], endUs: null, waitedUs: 0 };
    const needed = [
      { ...episode, verb: 'crash', startUs: 100 },
      { ...episode, verb: 'disk', startUs: 200 },
    ];
    const { timeline } = diagnose(trace, wrongDecision, needed, 'leader');
    expect(timeline.map(({ text }) => text).slice(0, 2)).toEqual(['crashes', 'disk fault of n3']);
  });

  it('includes the last crash of each involved node, however early it was', () => {
    const reboot = (atUs: number, node: string) => [
      row(atUs, node, 'crash', { lostWrites: 0 }),
      row(atUs + 10, node, 'restart', { incarnation: 2 }),
    ];
    const trace = [...reboot(100, 'n1'), ...reboot(200, 'n1'), ...reboot(300, 'n9'), ...decision];
    const { timeline } = diagnose(trace, wrongDecision, [], 'leader');
    const early = timeline.filter(({ timeUs }) => timeUs < 400);
    expect(early.map(({ timeUs, node, text }) => `${timeUs} ${node} ${text}`)).toEqual([
      '200 n1 crashes',
      '210 n1 restarts',
    ]);
  });

  it('of a liveness violation includes the last leader and the faults before the stall', () => {
    const trace = [
      row(100, 'n1', 'role', { role: 'leader', epoch: 1 }),
      row(200, 'n2', 'crash', { lostWrites: 0 }),
      row(300, 'n2', 'restart', { incarnation: 2 }),
      row(400, 'n1', 'crash', { lostWrites: 0 }),
      row(500, 'c1', 'send', passage(1, 'c1', 'n1', 'Request')),
      row(600, 'c1', 'send', passage(2, 'c1', 'n2', 'Request')),
    ];
    const stuck: RunViolation = { ...wrongDecision, kind: 'liveness', nodes: ['c1'], message: 'no answer for c1' };
    expect(told(trace, stuck)).toEqual(['n1 becomes leader of epoch 1', 'n2 crashes', 'n2 restarts', 'n1 crashes']);
  });

  it('starts from the evidence that the property gives, even if it is later than the violation', () => {
    const evidence = [
      { node: 'n1', atUs: 2_000 },
      { node: 'n3', atUs: 3_500 },
    ];
    const trace = [...decision, row(3_500, 'n3', 'test:decided', { value: 8 })];
    const rows = told(trace, { ...wrongDecision, evidence });
    expect(rows).toEqual(['n2 sends Ask to n1', 'n1 writes promise = 7', 'n3 reports test decided']);
  });

  it('shows the contents of the last message', () => {
    const full = decision.map((each) =>
      each.id === 3 ? { ...each, message: { type: 'AskReply', promise: 7 } } : each,
    );
    const { timeline } = diagnose(full, wrongDecision, [], 'leader');
    expect(timeline.map(({ arrow }) => arrow?.content ?? null)).toEqual([null, null, 'promise 7']);
    expect(spaceTime(timeline, plainPainter, 90).at(-1)).toContain('on AskReply (promise 7)');
  });

  it('includes what a node wrote just before it crashed', () => {
    const crashed = (writtenUs: number) => [
      row(1_000, 'n1', 'test:voted', { value: 1 }),
      row(writtenUs, 'n1', 'timeout', { timer: 'Renew' }),
      row(writtenUs, 'n1', 'cell', { name: 'epoch', value: 5 }),
      row(19_500, 'n1', 'durable', { writes: 1, released: false }),
      row(20_000, 'n1', 'crash', { lostWrites: 0 }),
      row(30_000, 'n1', 'restart', { incarnation: 2 }),
      row(40_000, 'n1', 'test:voted', { value: 2 }),
    ];
    const evidence = [1_000, 40_000].map((atUs) => ({ node: 'n1', atUs }));
    const twice: RunViolation = { ...wrongDecision, atUs: 40_000, nodes: ['n1'], message: 'n1 voted twice.', evidence };
    expect(told(crashed(19_000), twice)).toContain('n1 writes epoch = 5');
    expect(told(crashed(10_000), twice)).not.toContain('n1 writes epoch = 5');
  });

  it('includes both deliveries of a duplicated message', () => {
    const again = [...decision.slice(0, -2), row(2_900, 'n2', 'deliver', passage(3, 'n1', 'n2', 'AskReply'))];
    const rows = told([...again, ...decision.slice(-2)], wrongDecision);
    expect(rows).toContain('n2 receives AskReply from n1');
  });

  it('keeps the 20 rows closest to the violation', () => {
    const crashes = Array.from({ length: 50 }, (_, index) => row(2_200_000 + index, 'n1', 'crash', { lostWrites: 0 }));
    const trace = [...twoLeadersTrace, ...crashes].toSorted((a, b) => a.timeUs - b.timeUs);
    const rows = told(trace, twoLeaders);
    expect(rows).toHaveLength(20);
    expect(rows.filter((text) => text.endsWith('leader of term 4'))).toHaveLength(2);
    expect(rows.filter((text) => text.includes('votes for'))).toHaveLength(4);
  });

  it('falls back to the last events if no step is linked to the violation', () => {
    const vague = { ...twoLeaders, nodes: ['n9'], message: 'something is wrong', atUs: 200_000 };
    expect(told(twoLeadersTrace, vague)).toEqual(['n3 becomes leader of term 3']);
  });
});

describe('a space-time diagram', () => {
  const drawn = (columns: number) =>
    spaceTime(diagnose(twoLeadersTrace, twoLeaders, [], 'leader').timeline, plainPainter, columns);

  it('has a lane for each node, empty while it is down, and an arrow for each message', () => {
    expect(drawn(120).join('\n')).toMatchInlineSnapshot(`
      "         n1  n2  n4  n5
      2.099 s  │   ✓   │   │    n2 votes for itself in term 4; its Election timer had expired
      2.101 s  ✓◀──┤   │   │    n1 votes for n2 in term 4 (votedFor = n2, not yet durable); on RequestVote (term 4,
               │   │   │   │    lastLogIndex 9)
      2.103 s  ✖   │   │   │    n1 crashes (lost: currentTerm = 4, votedFor = n2)
      2.190 s  ↻   │   │   │    n1 restarts
      2.304 s  ✓◀──┼───┼───┤    n1 votes for n5 in term 4; on RequestVote (term 4, lastLogIndex 9)
      2.305 s  │   ├──▶✓   │    n4 votes for n2 in term 4; on RequestVote (term 4, lastLogIndex 9)
      2.310 s  │   ★◀──┤   │    n2 becomes leader of term 4 (votes n1 n2 n4)
      2.314 s  ├───┼───┼──▶★    n5 becomes leader of term 4 (votes n1)"
    `);
  });

  it('fits the terminal, and omits the lanes if they leave no room', () => {
    for (const columns of [60, 70, 80]) expect(Math.max(...drawn(columns).map(widthOf))).toBeLessThanOrEqual(columns);
    expect(drawn(50).join('\n')).toMatch(/^2\.101 s {2}n1 {2}✓ votes for n2 in term 4/m);
  });

  it.each([
    ['coordinator1', 90, 'co1 n1   co = coordinator'],
    ['view1', 90, 'n1    view1'],
    ['view1', 50, 'n1  vi1  vi = view'],
  ])('labels the lane of %s in %i columns, and explains an abbreviation', (name, columns, heading) => {
    const trace = decision.map((each) => JSON.parse(JSON.stringify(each).replaceAll('n2', name)));
    const { timeline } = diagnose(trace, { ...wrongDecision, nodes: [name], message: '' }, []);
    expect(spaceTime(timeline, plainPainter, columns)[0]!.trim()).toBe(heading);
  });
});

it('lists a peer under `waits` only if the last message to it was dropped', () => {
  const stuck: RunViolation = { ...wrongDecision, kind: 'liveness', nodes: ['n1', 'n2'] };
  const trace = [
    row(1_000, 'n2', 'drop', { ...passage(1, 'n1', 'n2', 'Ask'), reason: 'loss' }),
    row(1_000, 'n3', 'drop', { ...passage(2, 'n1', 'n3', 'Ask'), reason: 'blocked' }),
    row(2_000, 'n2', 'deliver', passage(3, 'n1', 'n2', 'Ask')),
  ];
  expect(diagnose(trace, stuck, []).waits).toEqual([
    { node: 'n1', on: [{ name: 'n3', why: 'Ask is blocked at 0.001 s' }], told: null },
    { node: 'n2', on: [], told: 'last received Ask from n1 at 0.002 s' },
  ]);
  expect(diagnose(trace, wrongDecision, []).waits).toEqual([]);
});

it('draws a lane as the node is, even if its crash or restart has no row', () => {
  const { timeline } = diagnose(twoLeadersTrace, twoLeaders, [], 'leader');
  const rows = timeline.filter(({ life }) => life !== 'begins');
  expect(spaceTime(rows, plainPainter, 120).at(-2)).toMatch(/^2\.310 s {2}│/);
  const withCrash = diagnose([row(1, 'n4', 'crash'), ...decision], wrongDecision, []).timeline;
  expect(spaceTime(withCrash, plainPainter, 120, ['n4']).at(-1)).toMatch(/▶• +n2 reports/);
});

it('shows the restart after which a node acted, and what it had last told a peer', () => {
  const earlier = [
    row(100, 'n1', 'deliver', passage(8, 'n3', 'n1', 'Prepare')),
    row(100, 'n1', 'send', passage(9, 'n1', 'n3', 'Promise')),
    row(200, 'n1', 'crash', { lostWrites: 0 }),
    row(300, 'n1', 'restart'),
  ];
  const { argument } = diagnose([...earlier, ...decision], wrongDecision, []);
  expect(argument!.map(({ text }) => text).join()).toMatch(/sends Promise to n3.*crashes.*restarts.*sends AskReply/);
});

describe('the steps that a counterexample adds to the causal slice', () => {
  it('ends with the violating step, even if the violation names only other nodes', () => {
    expect(told(decision, { ...wrongDecision, nodes: ['n3'], message: 'n3 disagrees.' }).at(-1)).toBe(
      'n2 reports test decided',
    );
  });

  it('includes the attempts of a retried operation, but no redirect and no duplicate', () => {
    const operation = { session: 0, sequence: 1 };
    const request = (id: number, to: string) => ({ id, from: 'c1', to, message: { type: 'Request', ...operation } });
    const redirect = { id: 9, from: 'n3', to: 'c1', message: { type: 'Reply', result: { outcome: 'redirect' } } };
    const attempt = (timeUs: number, id: number, node: string) => [
      row(timeUs, node, 'deliver', request(id, node)),
      row(timeUs, node, 'cell', { name: 'count', value: timeUs }),
    ];
    const trace = [
      row(1, 'c1', 'invoke', { process: 0, sequence: 1, f: 'increment', value: 1 }),
      ...[row(2, 'n3', 'deliver', request(1, 'n3')), row(2, 'n3', 'send', redirect)],
      ...[...attempt(3, 2, 'n1'), ...attempt(4, 2, 'n1'), ...attempt(5, 3, 'n2')],
      row(6, 'c1', 'ok', { process: 0, sequence: 1, value: null }),
    ];
    const violation = { ...wrongDecision, atUs: 6, nodes: ['c1'], evidence: [{ node: 'c1', atUs: 6 }] };
    expect(diagnose(trace, violation, []).timeline.map(({ timeUs, arrow }) => [timeUs, arrow?.type])).toEqual([
      [3, 'Request'],
      [5, 'Request'],
      [6, undefined],
    ]);
  });

  const lost = (timeUs: number, id: number, order: string) => {
    const fields = { id, from: 'n1', to: 'n3', message: { type: 'Ack', order }, reason: 'loss' };
    return row(timeUs, 'n3', 'drop', fields);
  };
  const sales = [
    row(1, 'n1', 'shop:sold', { order: 'a' }),
    row(2, 'n1', 'shop:sold', { order: 'b' }),
    lost(3, 1, 'a'),
    lost(4, 2, 'b'),
    row(5, 'n2', 'shop:sold', { order: 'a' }),
  ];
  const timesFor = (message: string) =>
    diagnose(sales, { ...wrongDecision, atUs: 5, message }, []).timeline.map(({ timeUs }) => timeUs);

  it('includes the earlier observations and lost messages that have the same identifier', () => {
    expect(timesFor('Order a was sold twice.')).toEqual([1, 3, 5]);
  });

  it('includes the other messages that arrive while a node works on the identifier, unless they are routine', () => {
    const arrival = (timeUs: number, message: object) =>
      row(timeUs, 'n2', 'deliver', { id: timeUs, from: 'n1', to: 'n2', message });
    const timesWith = (...times: number[]) => {
      const trace = [
        arrival(1, { type: 'Money' }),
        arrival(2, { type: 'Marker', id: 7 }),
        ...times.map((timeUs) => arrival(timeUs, { type: 'Money' })),
        row(9, 'n2', 'timeout', { timer: 'Done' }),
        row(9, 'n2', 'snapshot:done', { id: 7 }),
      ];
      const { timeline } = diagnose(trace, { ...wrongDecision, atUs: 9, message: 'The total is wrong.' }, []);
      return timeline.filter(({ arrow }) => arrow?.type === 'Money').map(({ timeUs }) => timeUs);
    };
    expect(timesWith(3)).toEqual([3]);
    expect(timesWith(3, 4, 5, 6)).toEqual([]);
  });

  it("includes each other node's latest observation, and the latest losses, if there is no identifier", () => {
    expect(timesFor('Too much was sold.')).toEqual([2, 3, 4, 5]);
  });
});
