import { expect, it } from 'vitest';
import { leadershipLogOf } from '../../../src/metrics/leadership/leadership-log.js';
import { Cluster, FOREVER, node } from './cluster.js';

function logOf(script: string, protocol: object = {}, names = 'abcde') {
  const cluster = new Cluster(protocol, names);
  const log = leadershipLogOf(cluster.context);
  cluster.play(script, 0);
  return log;
}

const DETECTOR = { leaderRole: null, isDetector: true };
const APPOINTED = { singleLeader: true, singleRoles: ['view'] };
const RETRACTS = { retractsSuspicions: true };
const PROGRAM = { observes: ['role'] };

it.each([
  ['a leader 0', node('a')],
  ['a follower 1', null],
  ['a leader 2, b leader 1', node('a')],
  ['a leader 1, b leader 1', node('a')],
  ['a leader 1, b leader 2, b pauses', node('b')],
  ['a leader 1, b leader 2, b crashes', node('a')],
])('after "%s", the leader is %s', (script, expected) => {
  expect(logOf(script).holder()).toBe(expected);
});

it.each<[string, number, object?]>([
  ['a stalls 30', 30],
  ['a cannot-reach abc', 0],
  ['bc crashes', 0],
  ['bcd crashes', FOREVER],
  ['b stalls 40, c stalls 10, d stalls 30, e stalls 20', 20],
  ['a stalls 50, bcde stalls 20', 50],
  ['a cannot-reach bcd 30, bcd cannot-reach a 10', 40],
  ['e leaves, bc crashes', FOREVER],
  ['bcd crashes', 0, DETECTOR],
  ['a cannot-reach bcd 30', 0, DETECTOR],
  ['a cannot-reach bcd', FOREVER, DETECTOR],
  ['e view, bcd crashes', FOREVER, { singleRoles: ['view'] }],
  ['e view, bcd crashes', 0, APPOINTED],
  ['e view, a stalls 30', 30, APPOINTED],
  ['e view, a cannot-reach e 30, bc crashes', 30, APPOINTED],
  ['e view, a cannot-reach e 30, bcd stalls 2000000', 0, APPOINTED],
  ['e view, a cannot-reach e 30, e crashes', 0, APPOINTED],
  ['cde view, a cannot-reach d', 0, APPOINTED],
  ['cde view, a cannot-reach c 30, a cannot-reach e 20', 20, APPOINTED],
])('after "%s", a cannot lead five servers for %d (%#)', (script, expected, protocol) => {
  expect(logOf(script, protocol).outFor(node('a'))).toBe(expected);
});

const ISOLATED = 'ab cannot-reach cde, a cannot-reach b, 10 b suspects a';

it.each<[string, number | null, object?]>([
  ['0 b suspects a, 20 c suspects a', 0],
  ['10 b suspects c', null],
  ['b cannot-reach acde, 10 b suspects a', 10],
  ['a crashes, b cannot-reach acde, 10 b suspects a', 10],
  ['ab cannot-reach cde, 10 b suspects a', null],
  ['a cannot-reach cde, 10 b suspects a', 10],
  ['a cannot-reach bcde 2000000, b cannot-reach de, b suspects a', 0],
  ['a cannot-reach bcde, b cannot-reach cde 2000000, b suspects a', null],
  [`${ISOLATED}, 20 b reaches cde`, null],
  [`${ISOLATED}, 20 b reaches cde`, 20, RETRACTS],
  [`${ISOLATED}, 20 b reaches cde`, 20, DETECTOR],
  [`${ISOLATED}, b trusts a, 20 b reaches cde`, null, RETRACTS],
  [`${ISOLATED}, b trusts c, c trusts a, c crashes, 20 b reaches cde`, 20, RETRACTS],
  [`${ISOLATED}, b crashes, b restarts, 20 b reaches cde`, null, RETRACTS],
  ['a leader 1, 10 b candidate 2', null],
  ['a leader 1, 5 b follower 1, 10 b pre-candidate 1', 10, PROGRAM],
  ['a leader 2, c leader 1, 10 b candidate 3', 10, PROGRAM],
  ['a leader 1, 10 a candidate 2', null, PROGRAM],
])('after "%s", a counts as suspected from %s (%#)', (script, expected, protocol) => {
  expect(logOf(script, protocol).firstSuspicionOf(node('a'), 0)).toBe(expected);
});

it.each([
  ['a leader 1', false],
  ['a candidate 1', true],
  ['a suspects b', true],
])('programs that report "%s" show detection: %s', (script, expected) => {
  expect(logOf(script, PROGRAM).showsDetection).toBe(expected);
});
