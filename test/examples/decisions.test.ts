import { expect, it } from 'vitest';
import { reasonsOf } from '../../src/report/narration/reasons.ts';
import { keyMoments } from '../../src/report/narration/summary.ts';
import { recorded } from '../core/runner/scenario-of.ts';
import { example, logs } from './example.ts';

const TRANSFER = 'request c1 coordinator1 transfer participant1 participant2';
const threePhase = (...steps: string[]) => ({ protocol: 'three-phase-commit', nodes: 2, steps: [TRANSFER, ...steps] });
const HALF_PRE_COMMITTED = ['flush except PreCommit', 'deliver coordinator1 participant1 PreCommit', 'drop'];
const multiPaxos = (...steps: string[]) => ({ protocol: 'multi-paxos', steps: ['fire n1 Leader', 'flush', ...steps] });
const WRITE = ['request c1 n1 write x 1', 'deliver c1 n1 Request'];

const QUESTIONS: readonly (readonly [title: string, fields: object, sentences: readonly string[]])[] = [
  [
    'a partition in three-phase commit',
    threePhase(...HALF_PRE_COMMITTED, 'crash coordinator1', 'cut participant1 participant2'),
    [
      'coordinator1 sends PreCommit for T1: participant1, participant2 voted yes',
      'participant1 pre-commits T1: coordinator1 sent PreCommit',
      'participant2 leads the termination protocol to abort T1: it is uncertain, and no other site has responded',
      'participant2 decides to abort T1: it leads the termination protocol, and has no other participant to wait for',
      'participant1 leads the termination protocol to commit T1: it is pre-committed, and no other site has responded',
    ],
  ],
  [
    'a crash in three-phase commit',
    threePhase(...HALF_PRE_COMMITTED, 'crash coordinator1'),
    [
      'participant2 must wait for the outcome of T1: it leaves the termination protocol to participant1',
      'participant1 leads the termination protocol to commit T1: it is pre-committed, and participant2 is uncertain',
      'participant1 decides to commit T1: participant2 acknowledged its PreCommit',
    ],
  ],
  [
    'a missing acknowledgement in three-phase commit',
    threePhase('flush except PreCommit', 'crash participant2'),
    ['coordinator1 decides to commit T1: participant2 did not acknowledge its PreCommit in time, and may have crashed'],
  ],
  [
    'a doubt that begins with the vote',
    {
      protocol: 'two-phase-commit',
      nodes: 2,
      steps: [TRANSFER, 'flush except Decision', 'drop', 'restart participant2'],
    },
    [
      'participant2 is in doubt about T1: it has not learned the outcome; it keeps its locks; 2 participants are in doubt',
      'participant2 decides to commit T1: coordinator1 reports the decision to commit',
      'participant1 decides to commit T1: coordinator1 reports the decision to commit; every participant that was in doubt has now decided',
    ],
  ],
  [
    'a value that Paxos learns in a later ballot',
    {
      protocol: 'paxos',
      steps: ['fire n1 Propose', 'flush n1 n3 except Accepted', 'drop', 'crash n1', 'fire n2 Propose'],
    },
    ['n2 learns value-1: it has the votes of n2, n3 in (1, n2)', 'n3 learns value-1: n2 reports that it is chosen'],
  ],
  [
    'a value that a new leader of Multi-Paxos adopts',
    multiPaxos(...WRITE, 'deliver n1 n2 Accept', 'drop', 'crash n1', 'fire n3 Leader'),
    [
      'n1 is the leader of ballot (1, n1): it has votes from n1, n2',
      'n3 proposes write x = 1 in slot 1: the highest vote in the promises of n2, n3 is for write x = 1 in (1, n1)',
      'n3 learns write x = 1 in slot 1: it has the votes of n2, n3 in (2, n3)',
    ],
  ],
  [
    'a hole in Multi-Paxos',
    multiPaxos(...WRITE, 'drop', 'request c2 n1 write x 2', 'flush', 'crash n1', 'fire n3 Leader'),
    [
      'n2 learns write x = 2 in slot 2: n1 reports that it is chosen, but it cannot execute it before it learns slot 1',
      'n3 proposes no-op in slot 1: the promises of n2, n3 report no vote in this slot',
    ],
  ],
  [
    'several requests in Raft',
    { steps: ['fire n1 Election', 'flush', ...WRITE, 'flush', 'request c1 n2 read x', 'flush'] },
    [
      'n2 does not serve c1: it refers the client to n1',
      'n1 appends entry 2: read x',
      'n3 learns that entry 2 is committed',
    ],
  ],
  [
    'an isolated leader of Multi-Paxos',
    multiPaxos('cut n1', ...WRITE),
    [
      'No result has arrived for the write of c1',
      'n1 steps down: no quorum has responded in time; its Heartbeat timer expired; it is now follower in ballot (1, n1)',
    ],
  ],
  [
    'a primary that has been replaced',
    { protocol: 'primary-backup', steps: ['wait 200ms', 'cut n1', 'wait 500ms', 'request c1 n1 read x'] },
    ['n1 appends entry 1: read x: it still acts as the primary'],
  ],
  [
    'a repeated Prepare',
    { protocol: 'paxos', steps: ['fire n1 Propose', 'duplicate n1 n2 Prepare', 'deliver n1 n2 Prepare'] },
    ['n2 ignores Prepare from n1 for ballot (1, n1): it has already promised this ballot'],
  ],
  [
    'a fenced primary',
    { protocol: 'primary-backup', nodes: 2, steps: 'play 500ms, cut n1 view1, play 500ms, request c1 n1 write x = 1' },
    [
      'view1 deposes n1 as primary: it suspects n1, so it starts view 3 without a primary',
      'n1 stops serving: n2 reports view 3, in which it may no longer be the primary',
      'n1 does not serve c1: it has seen view 3, in which it may no longer be the primary; it cannot refer the client to another server',
    ],
  ],
];

const DECISIONS = ['invoke', 'ok', 'fail', 'paxos:learn', 'transaction:decided'];

it.each(QUESTIONS)('the summary of %s tells every decision', (_title, fields, sentences) => {
  const scenario = example(fields);
  const { trace } = recorded(scenario);
  const moments = keyMoments(trace, scenario, {});
  const lines = moments.map(({ text, note }) => (note === null ? text : `${text}: ${note}`));
  for (const sentence of sentences) expect(lines).toContain(sentence);
  const told = new Set(moments.map(({ row }) => trace[row - 1]));
  expect(trace.filter((row) => DECISIONS.includes(row.kind) && !told.has(row))).toEqual([]);
});

it.each([
  ['multi-paxos', { latency: '1..20ms', loss: '15%', duplicate: '5%' }, 'leader'],
  ['three-phase-commit', { latency: '1..20ms' }, 'coordinator'],
])('under faults, every decision of %s has a reason that follows the rules', (protocol, network, target) => {
  const faults = [600, 1300, 2000].map((ms) => ({ at: `${ms}ms`, crash: target, for: '500ms' }));
  const scenario = example({ protocol, network, faults, clients: { count: 3, rate: '30/s' } });
  for (const seed of [1, 2]) {
    const { trace } = recorded(scenario, seed);
    const reasons = reasonsOf(trace, scenario);
    const decisions = trace.filter(({ kind }) => kind === 'paxos:learn' || kind === 'transaction:decided');
    expect(decisions.length).toBeGreaterThan(10);
    expect(decisions.filter((row) => reasons.get(row)?.because == null).slice(0, 3)).toEqual([]);
    expect([...reasons.values()].filter(({ importance }) => importance === 'breach')).toEqual([]);
  }
});

it('the summary tells no suspicion that comes only from a given vote', () => {
  const scenario = example({ given: logs([1, 1], [1], [1]) });
  const { trace } = recorded(scenario);
  expect(trace.map(({ kind }) => kind)).toContain('suspect');
  expect(keyMoments(trace, scenario, {}).filter(({ text }) => text.includes('suspects'))).toEqual([]);
});
