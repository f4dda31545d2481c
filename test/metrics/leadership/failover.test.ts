import { describe, expect, it } from 'vitest';
import { failoverSteps } from '../../../src/metrics/leadership/failover-steps.js';
import {
  leaderRole,
  withoutDetection,
  withoutEarlierSuspicions,
  withoutFailover,
} from '../../../src/metrics/leadership/leadership.js';
import type { MeasuredEpisode } from '../../../src/metrics/measured-episode.js';
import { fault } from '../availability/measured.js';
import { censored, hit, measure, node, nodes, took } from './cluster.js';

const PAUSED = 'a leader 1, 100 a pauses';
const REPLACED = '400 b suspects a, 500 b leader 2';
const SERVER = { runsPrograms: true, goBuild: 'sockets', observes: ['role'] };
const DETECTOR = { leaderRole: null, isDetector: true };
const COMMIT = { transactions: {} };

/** A fault that starts while a leads, but does not disable it. */
const transfer = (startUs: number, fields = {}) => hit(startUs, startUs, { disablesLeader: false, ...fields });

describe('after the leader pauses at 100', () => {
  it.each<[script: string, faults: MeasuredEpisode[], detection: object[], failover: object[], protocol?: object]>([
    [REPLACED, [hit(100)], [took(300)], [took(400)]],
    [REPLACED, [hit(50, null, { hitUs: 100 })], [took(300)], [took(400)]],
    [REPLACED, [hit(100, null, { wasSuspected: true })], [took(0)], [took(400)]],
    [REPLACED, [hit(100), transfer(300)], [took(300)], [took(400)]],
    [REPLACED, [hit(50, 250, { hitUs: 200 }), hit(100)], [took(300, 1)], [took(400, 1)]],
    [REPLACED, [hit(100)], [took(300)], [], COMMIT],
    ['', [hit(100)], [censored(900)], [censored(900)]],
    ['', [hit(100)], [], [censored(900)], SERVER],
    ['', [hit(100)], [], [], COMMIT],
    ['200 a resumes', [hit(100, 200), transfer(300, { wasSuspected: true })], [], []],
    ['150 c leader 0, 500 b leader 2', [hit(100)], [], [took(400)]],
    [
      '200 b leader 1, 300 b pauses, 500 c leader 1',
      [hit(100), hit(300, null, { holder: node('b') })],
      [],
      [took(100), took(200, 1)],
    ],
    ['500 b leader 1', [hit(100)], [], [took(400)]],
    [
      '200 b leader 1, 300 a resumes, a follower 1, 400 a leader 1, 600 a pauses, 900 c leader 1',
      [hit(100, 300, { hitAgainUs: 600 }), hit(600)],
      [],
      [took(100), took(300, 1)],
    ],
    ['200 a resumes, a leader 1', [hit(100, 200)], [], []],
    ['400 b suspects a', [hit(100)], [took(300)], [censored(900)]],
    ['100 b suspects a, b leader 2', [hit(100)], [took(0)], [took(0)]],
    ['500 b leader 2, 600 c suspects a', [hit(100)], [], [took(400)]],
    ['150 b suspects a, 200 a resumes', [hit(100, 200)], [took(50)], []],
    ['200 a resumes, 250 b suspects a', [hit(100, 200)], [], []],
    ['150 b suspects a, 200 a resumes, a leader 2', [hit(100, 200)], [took(50)], []],
    ['a stalls 100, a resumes', [hit(100, 200)], [], []],
    [
      `200 a resumes, 400 a pauses, ${REPLACED}`,
      [hit(100, 200, { hitAgainUs: 400 }), hit(400)],
      [took(0, 1)],
      [took(100, 1)],
    ],
    ['200 a resumes, 400 a pauses, b leader 2', [hit(100, null, { hitAgainUs: 400 }), hit(400)], [], [took(0, 1)]],
    [
      '150 b suspects a, 200 a resumes, 400 a pauses',
      [hit(100, 200, { hitAgainUs: 400 }), hit(400)],
      [took(50), censored(600, 1)],
      [censored(600, 1)],
    ],
    [
      '200 a resumes, a leader 2, 300 a pauses, 500 b leader 3',
      [hit(100, 200), hit(300, null, { holderEpoch: 2 })],
      [],
      [took(200, 1)],
    ],
  ])('"%s" gives the detection and failover times (%#)', (script, faults, detection, failover, protocol) => {
    const { samples } = measure(leaderRole, `${PAUSED}, ${script}`, faults, protocol);
    expect(samples['detection-time']).toEqual(detection);
    expect(samples['failover-time']).toEqual(failover);
  });

  it.each([
    [200, {}, [took(400)]],
    [201, {}, []],
    [400, {}, []],
    [401, {}, [took(400)]],
    [300, { holder: node('c') }, [took(400)]],
    [300, { holderEpoch: 0 }, [took(400)]],
  ])('and resumes at 200, a transfer at %d with %j leaves the failovers %j', (startUs, fields, expected) => {
    const faults = [hit(100, 200), transfer(startUs, fields)];
    const { samples } = measure(leaderRole, `${PAUSED}, 200 a resumes, ${REPLACED}`, faults);
    expect(samples['failover-time']).toEqual(expected);
  });

  it.each<[script: string, faults: MeasuredEpisode[], undetected: number[], sameLeader: number[], protocol?: object]>([
    ['300 a resumes', [hit(100, 300), transfer(400)], [200], [200]],
    ['300 a resumes', [hit(100)], [], []],
    ['300 a resumes', [hit(100, 300)], [200], [], COMMIT],
    ['300 a resumes', [hit(100, 300)], [], [200], SERVER],
    ['300 a resumes', [hit(100, 300)], [], [200], { isDetector: true }],
    ['300 a resumes', [hit(100, 300)], [], [], { leaderRole: null }],
    ['300 a resumes, 400 a leader 1', [hit(100, 300)], [200], [200]],
    ['150 b suspects a, 300 a resumes', [hit(100, 300)], [], [200]],
    ['300 a resumes, 400 a leader 2', [hit(100, 300), hit(150, 250)], [200], [300]],
    ['250 b leader 2, 300 a resumes', [hit(100, 300)], [150], []],
  ])('"%s" gives the events without a sample (%#)', (script, faults, undetected, sameLeader, protocol) => {
    const { context } = measure(leaderRole, `${PAUSED}, ${script}`, faults, protocol);
    expect(withoutDetection(faults, context)).toEqual(undetected);
    expect(withoutFailover(faults, context)).toEqual(sameLeader);
  });

  it.each<[string, string, number[], object?]>([
    [REPLACED, '50-510, 110-120, 450-530', [300, 100, 30]],
    ['500 b suspects a, b leader 2', '450-530', [400, 0, 30]],
    [REPLACED, '450-', []],
    [REPLACED, '450-530', [], { leaderRole: null }],
    ['400 b suspects a', '450-530', []],
    ['500 b leader 2', '450-530', []],
    ['500 b leader 2, 510 c suspects a', '450-530', []],
  ])('"%s" with the operations %s has the steps %j', (script, operations, expected, protocol) => {
    const { samples } = measure(failoverSteps, `${PAUSED}, ${script}`, [hit(100)], protocol, operations);
    const steps = ['detection', 'promotion', 'redirect'].flatMap((step) => samples[`failover-time.${step}`]);
    expect(steps).toEqual(expected.map((value) => took(value)));
  });
});

it.each<[string, number[], object?]>([
  ['', []],
  ['a leader 1, a leader 2', [0]],
  ['a leader 1, b leader 2, a leader 3', [2]],
  ['a leader 2, b leader 1', [0]],
  ['a leader 0, b leader 0', [1]],
  ['a leader 1, b leader 2', [], COMMIT],
])('"%s" has %j leader changes', (script, expected, protocol) => {
  expect(measure(leaderRole, script, [], protocol).samples['leader-changes']).toEqual(expected);
});

describe('a failover that the logs of real servers do not report', () => {
  it('leaves the metrics without samples', () => {
    const { samples } = measure(leaderRole, PAUSED, [hit(100)], SERVER, '200-300');
    expect(Object.values(samples).flat()).toEqual([]);
  });

  it.each<[string, string, boolean, object?, MeasuredEpisode?]>([
    ['100 a crashes', '10-20, 200-300', true],
    ['100 a crashes', '200-300', false, {}],
    ['100 a crashes', '200-300', false, SERVER, transfer(100)],
    ['100 a crashes', '100-300, 400-500 read, 600-700 fail', false],
    ['100 a crashes, 150 b leader 2', '200-300', false],
    ['100 a crashes, 300 a restarts', '200-300', false],
    ['100 a pauses, 150 a resumes', '200-300', false],
    ['100 a pauses, a crashes, 150 a resumes', '200-300', true],
    ['100 ab crashes, 150 b restarts', '200-300', true],
    ['100 bc crashes', '200-300', false],
    ['10 a crashes, 100 a restarts, a crashes', '20-30', false],
  ])(
    'is shown by "%s" and the operations %s: %s (%#)',
    (script, operations, expected, protocol = SERVER, episode = hit(100)) => {
      const { samples } = measure(leaderRole, `a leader 1, ${script}`, [episode], protocol, operations);
      expect(samples['leaderless-time']).toHaveLength(expected ? 0 : 1);
    },
  );
});

describe('a failure detector, after a crashes at 100', () => {
  const crash = (endUs: number | null, suspected = false) =>
    fault(100, endUs, { disabled: [{ node: node('a'), suspected }] });

  it.each<[script: string, faults: MeasuredEpisode[], detection: object, nextSuspicion: number[]]>([
    ['300 b suspects a, 400 c suspects a', [crash(null)], took(200), []],
    ['', [crash(null)], censored(900), []],
    ['', [crash(1000)], took(null), []],
    ['300 b suspects a', [crash(300)], took(null), []],
    ['300 b suspects a', [crash(200), fault(200, 400)], took(200), []],
    ['300 b suspects a', [crash(200), fault(201, 400)], took(null), []],
    ['300 b suspects a', [crash(200), fault(150, 400, { nodes: nodes('c') })], took(null), []],
    ['300 b suspects a', [crash(400, true)], took(0), [200]],
    ['300 b suspects a', [crash(300, true)], took(0), []],
    ['', [crash(400, true)], took(0), []],
  ])('has a detection time for "%s" (%#)', (script, faults, detection, nextSuspicion) => {
    const { samples, context } = measure(leaderRole, `100 a crashes, ${script}`, faults, DETECTOR);
    expect(samples).toEqual({
      'detection-time': [detection],
      'failover-time': [],
      'leader-changes': [],
      'leaderless-time': [],
    });
    expect(withoutEarlierSuspicions(faults, context)).toEqual(nextSuspicion);
  });
});

it.each([
  [{ leaderRole: 'leader' }, 'detection-time failover-time leaderless-time'],
  [{ leaderRole: 'leader', singleLeader: true }, 'detection-time failover-time leaderless-time failover-time.redirect'],
  [{ leaderRole: 'leader', ...COMMIT }, 'detection-time leaderless-time'],
  [{ leaderRole: 'leader', ...SERVER }, 'detection-time failover-time leaderless-time'],
  [{ leaderRole: 'leader', runsPrograms: true }, 'failover-time leaderless-time'],
  [DETECTOR, 'detection-time'],
  [{ leaderRole: null }, ''],
])('the protocol %j has the metrics "%s"', (protocol, expected) => {
  const metrics = { ...leaderRole.metrics, ...failoverSteps.metrics };
  const names = ['detection-time', 'failover-time', 'leaderless-time', 'failover-time.redirect'];
  expect(names.filter((name) => metrics[name]!.appliesTo!(protocol as never)).join(' ')).toBe(expected);
});
