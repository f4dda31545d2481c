import { expect, it } from 'vitest';
import { checked, eventually, faults, RAFT } from './checked.ts';

const RARE_CLIENT = ['protocol: raft', 'nodes: 3', 'clients: { count: 1, rate: 1/s, retry: { attempts: 1 } }'];
const HEARTBEAT = ['protocol: heartbeat'];
const LASTING_CRASH = '{ at: 500ms, crash: n1, for: forever }';

it.each([
  [
    'no time window had an operation.',
    RARE_CLIENT,
    '{ at: 1s, crash: follower }',
    'progress: true, within: 1ms, after: crash',
  ],
  [
    'the run ended before the deadline',
    RARE_CLIENT,
    '{ at: 2s, kill: majority, for: forever }',
    'progress: true, within: 3s, after: settle',
  ],
  ["no 'crash' fault ended", RAFT, LASTING_CRASH, 'progress: true, within: 1s, after: crash.end'],
  [
    'no node was down throughout a time window',
    HEARTBEAT,
    '{ at: 1s, crash: n1 }, { at: 2s, heal: all }',
    'strong-completeness: true, within: 1s, after: heal.end',
  ],
  [
    'no running node had a peer that was down throughout a time window',
    HEARTBEAT,
    '{ at: 100ms, pause: n1, for: 10ms }, { at: 2s, crash: n1, for: forever }',
    'strong-completeness: true, within: 1s, after: pause.end',
  ],
  ["no 'pause' fault fired", HEARTBEAT, LASTING_CRASH, 'strong-completeness: true, within: 1s, after: pause'],
  [
    'no running node had a peer that was down throughout a time window',
    HEARTBEAT,
    LASTING_CRASH,
    'strong-completeness: true, within: 1s, after: start',
  ],
  [
    'it had nothing to examine',
    ['protocol: paxos'],
    '{ at: 10ms, crash: all }',
    'all-decided: true, within: 1s, after: crash',
  ],
])('a check without a result says: %s', (reason, cluster, fault, entry) => {
  const { check } = checked([...cluster, 'run: { for: 3s, settle: 2s }', faults(fault), eventually(`{ ${entry} }`)]);
  expect(check).toMatchObject({
    verdict: 'inconclusive',
    detail: expect.stringContaining(`nothing to check: ${reason}`),
  });
});

it("an unreached deadline is not given as the reason of the same property's other entry", () => {
  const { expectations } = checked([
    ...RAFT,
    'run: { for: 2s, settle: 0s }',
    faults('{ at: 1950ms, crash: leader }'),
    eventually('{ leader: one, within: 2s, after: crash }', '{ leader: one, within: 1s, after: partition }'),
  ]);
  expect(expectations.filter(({ name }) => name === 'leader').map(({ detail }) => detail)).toEqual([
    expect.stringContaining('1 not reached'),
    expect.stringContaining("no 'partition' fault fired"),
  ]);
});
