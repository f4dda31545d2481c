import { describe, expect, it } from 'vitest';
import { leadershipLogOf } from '../../../src/metrics/leadership/leadership-log.js';
import { leadershipWatchOf } from '../../../src/metrics/leadership/leadership-watch.js';
import { Cluster, NAMES, node, nodes } from './cluster.js';

/** Node a leads from 0 to 1000, unless the script intervenes. Fault 1 blocks leaders, and fault 2 drops messages. */
function watched(script: string, { lossy = 'bcde', names = 'abc', protocol = {} } = {}) {
  const cluster = new Cluster(protocol, names);
  const watch = leadershipWatchOf(cluster.context)!;
  const losses: string[] = [];
  watch.watcher = {
    faultBehind: () => 1,
    faultBetween: (_, other) => (nodes(lossy).includes(other) ? 2 : null),
    leadershipLost: (loss) => losses.push(`${NAMES[loss.node]} at ${loss.timeUs} by ${loss.fault}`),
  };
  cluster.play(`a leader 1, ${script}`);
  const detectedUs = leadershipLogOf(cluster.context).firstSuspicionOf(node('a'), 0);
  return { leaderlessUs: watch.total(), lost: losses.join(', '), detectedUs };
}

type Row = [script: string, leaderlessUs: number, lost: string, options?: Parameters<typeof watched>[1]];

const FIVE = { names: 'abcde' };
const FIXED = { protocol: { roles: { leader: 2 } } };

const CASES: Record<string, Row[]> = {
  'stops or is replaced': [
    ['100 b crashes', 0, ''],
    ['100 a crashes', 900, 'a at 100 by 1'],
    ['100 a crashes, 300 b leader 2, 900 b crashes', 300, 'a at 100 by 1, b at 900 by 1'],
    ['100 a pauses, 300 a resumes', 200, 'a at 100 by 1'],
    ['100 bc crashes, 300 b restarts', 200, 'a at 100 by 1'],
    ['50 b crashes, 100 c leaves', 900, 'a at 100 by 1'],
    ['100 a follower 1, 300 a leader 2', 200, ''],
    ['100 b leader 2, 300 b follower 2', 700, ''],
    ['100 b leader 2, 300 b follower 2', 0, '', FIXED],
    ['b leader 1, 100 a pauses, 200 a resumes, 300 a pauses', 0, 'a at 100 by 1', FIXED],
  ],
  'is delayed': [
    ['100 a stalls 1999999', 0, ''],
    ['100 a stalls 2000000', 900, 'a at 100 by 1'],
    ['100 a stalls 200, 150 bc suspects a', 200, 'a at 100 by 1'],
    ['100 a stalls 200, 300 b suspects a', 0, ''],
    ['100 a stalls 200, 150 b suspects c', 0, ''],
    ['100 a stalls 200, 200 a stalls 300, 400 b suspects a', 400, 'a at 100 by 1'],
    ['100 a stalls 200, 300 a stalls 300, 400 b suspects a', 300, 'a at 300 by 1'],
    ['100 a stalls 200, 120 a stalls 0, 150 b suspects a', 0, ''],
    ['a cannot-reach b, 100 a stalls 200, 150 b suspects a', 0, ''],
    ['b cannot-reach ac, 100 a stalls 200, 150 b suspects a', 0, ''],
    ['100 a stalls 200, 150 a follower 1', 900, 'a at 100 by 1'],
    ['100 a stalls 200, 150 a leader 2, 200 b suspects a', 150, 'a at 150 by 1'],
    ['100 a stalls 200, 150 a follower 2', 850, ''],
    ['100 a stalls 200, 400 a follower 1', 600, ''],
    ['100 a stalls 200, 150 a leader 1, b follower 1', 0, ''],
    ['100 a pauses, 200 a stalls 300, a resumes', 400, 'a at 100 by 1'],
    ['100 a crashes, b stalls 500, 200 b leader 2', 100, 'a at 100 by 1'],
    [
      'b leader 1, 50 a pauses, 100 b stalls 200, c suspects b',
      200,
      'a at 50 by 1, b at 100 by 1',
      { ...FIXED, ...FIVE },
    ],
  ],
  'is replaced because its messages are dropped': [
    ['100 b misses a, 150 b misses a, 200 b suspects a, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 b misses a, 200 b suspects a, 300 b candidate 2', 0, ''],
    ['100 b misses a, 200 b suspects a, 300 b leader 1', 200, 'a at 100 by 2'],
    ['100 b misses a, 200 b suspects a, 300 b leader 1', 0, '', FIXED],
    ['100 b misses a, b suspects a, b hears a, b follower 1, 900 b leader 2', 0, ''],
    ['100 b misses a, b suspects a, b hears a, b candidate 2, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 b misses a, b suspects a, b pre-candidate 1, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 c misses a, c suspects a, c hears a, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 b misses a, b suspects a, b hears a, 800 c misses a, c suspects a, 900 b leader 2', 100, 'a at 800 by 2'],
    ['100 b misses a, 200 b suspects c, 300 b leader 2', 0, ''],
    ['100 a misses b, 200 b suspects a, 300 b leader 2', 0, ''],
    ['100 b misses c, 200 b suspects a, 300 b leader 2', 0, ''],
    ['100 b misses a, b hears a, 200 b suspects a, 300 b leader 2', 0, ''],
    ['100 b misses a, a hears b, b hears a, 200 b suspects a, 300 b leader 2', 0, ''],
    ['100 b misses a, b hears c, a hears b, 200 b suspects a, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 b misses a, b suspects a, b hears a, b suspects a, 300 b leader 2', 0, ''],
    ['100 b misses a, b suspects a, b hears a, b suspects a, 300 a follower 2', 700, ''],
    ['100 b misses a, b suspects a, 300 b leader 2', 200, 'a at 100 by null', { lossy: '' }],
    ['100 c misses a, c suspects a, 300 b leader 2', 200, 'a at 100 by 2'],
    ['100 c misses a, c suspects a, 300 b leader 2', 0, '', { lossy: '' }],
    ['100 c misses a, 150 b misses a, bc suspects a, 300 a follower 2', 900, 'a at 100 by 2'],
    ['100 c misses a, c suspects a, 300 b leader 2, 400 c leader 3', 200, 'a at 100 by 2'],
    ['100 c misses a, 300 b leader 2, c suspects b, 400 c leader 3', 0, ''],
  ],
  'steps down because it hears from no majority': [
    ['100 a misses b, 150 a misses c, 200 a misses bc, 300 a follower 1', 850, 'a at 150 by 2'],
    ['100 bc misses a, 300 a follower 1', 900, 'a at 100 by 2'],
    ['100 a misses bc, b hears c, 300 a follower 1', 900, 'a at 100 by 2'],
    ['100 a misses bc, a hears c, 300 a follower 1', 700, ''],
    ['100 a misses b, b misses c, 300 a follower 1', 700, ''],
    ['100 a misses bd, 300 a follower 1', 700, ''],
    ['100 a misses bc, 300 a follower 1', 700, '', { lossy: '' }],
    ['100 a misses bc, 300 a leader 1, b follower 1', 0, ''],
    ['100 a misses bc, 200 a leader 2, 300 a follower 2', 700, ''],
    ['100 a misses bc, 150 a misses d, 200 a misses e, 300 a follower 1', 850, 'a at 150 by 2', FIVE],
  ],
};

describe.each(Object.entries(CASES))('a leader that %s', (_, rows) => {
  it.each(rows)('"%s" gives a leaderless time of %d and the losses "%s"', (script, leaderlessUs, lost, options) => {
    expect(watched(script, options)).toMatchObject({ leaderlessUs, lost });
  });
});

it.each([
  ['100 a stalls 200, 150 a follower 1', 150],
  ['100 a stalls 200, 150 a follower 2', null],
  ['100 a misses bc, 300 a follower 1', 300],
  ['300 a follower 1', null],
])('after "%s", the leader has detected a fault at %s', (script, expected) => {
  expect(watched(script).detectedUs).toBe(expected);
});
