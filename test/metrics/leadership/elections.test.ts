import { expect, it } from 'vitest';
import { elections } from '../../../src/metrics/leadership/elections.js';
import { splitBrain } from '../../../src/metrics/leadership/split-brain.js';
import { hit, measure, took } from './cluster.js';

const RAFT = { elections: { candidate: 'candidate', announcement: { type: 'Append', term: 'term' } } };

it.each([
  ['', null, null],
  ['200 b leader 2', null, 1],
  ['100 b leader 2, c hears b 2', 0, 1],
  ['200 b leader 3, 230 c hears b 3, 260 c hears b 3', 130, 2],
  ['200 b leader 2, c follower 1, c hears a 1, 230 c hears b 2', 130, 1],
  ['200 b leader 2, c is-canvassed-by b 2, a hears b 2, 230 c hears b 2', 130, 1],
  ['200 b leader 2, 300 b leader 3, 330 c hears b 3', 230, 1],
])('after a fault at 100, "%s" is an election of %s in %s terms', (script, time, terms) => {
  const { samples } = measure(elections, `10 a leader 1, 100 a cannot-reach bc, ${script}`, [hit(100)], RAFT);
  expect(samples).toMatchObject({
    'first-leader-time': [10],
    'election-time': [took(time)],
    'terms-per-failover': [took(terms)],
  });
});

it.each([
  ['b follower 2, b follower 3', []],
  ['bc candidate 2', []],
  ['bc candidate 2, b leader 2', [took(0)]],
  ['bc candidate 2, b candidate 3, b leader 3', [took(1)]],
  ['b candidate 3, c candidate 2, b leader 3', [took(1)]],
])('after a crash of the first leader, "%s" adds the split votes %j', (script, expected) => {
  const { samples } = measure(elections, `a candidate 1, a leader 1, 100 a crashes, ${script}`, [hit(100)], RAFT);
  expect(samples['split-vote']).toEqual([took(0, null), ...expected]);
});

it.each([
  ['b candidate 1', 0],
  ['a leader 1, c follower 1, b candidate 2, b candidate 3', 2],
  ['a leader 1, a cannot-reach bc, b candidate 2', 0],
])('"%s" has %d spurious elections', (script, expected) => {
  expect(measure(elections, script, [], RAFT).samples['spurious-elections']).toEqual([expected]);
});

it.each([
  ['', 900],
  ['300 a follower 2', 200],
  ['200 c leader 3, 300 a crashes, 400 b crashes', 300],
  ['300 ac pauses, 400 c resumes, 900 a resumes', 300],
])('with two leaders from 100, "%s" gives a split-brain time of %d', (script, expected) => {
  const { samples } = measure(splitBrain, `a leader 1, 100 b leader 2, ${script}`);
  expect(samples).toEqual({ 'split-brain-time': [expected] });
});

it.each([
  [{ leaderRole: 'leader' }, true],
  [{ leaderRole: 'leader', roles: { leader: 2 } }, false],
  [{ leaderRole: null }, false],
])('the protocol %j has a split-brain time: %s', (protocol, expected) => {
  expect(splitBrain.metrics['split-brain-time']!.appliesTo!(protocol as never)).toBe(expected);
});

it.each([
  [0, true],
  [1, false],
])('a split-brain time of %d is shown only in verbose reports: %s', (max, expected) => {
  const isDetail = splitBrain.metrics['split-brain-time']!.isDetail as (measured: object) => boolean;
  expect(isDetail({ 'split-brain-time': { max } })).toBe(expected);
});
