import { expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { sentences } from '../../../src/core/scenario/text/frame.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

const registry = defaultRegistry();
const errorsOf = (protocol: string, rest: string) =>
  loadScenarios({ file: 'a.yaml', text: `scenario: a\nprotocol: ${protocol}\n${rest}\n`, registry }).problems.map(
    sentences,
  );

it.each([
  ['raft', 'description: x', 'about'],
  ['raft', 'assert: { always: all }', 'expect'],
  ['raft', 'network: { drop: 1% }', 'loss'],
  ['raft', 'run: { time-limit: 5s }', 'for'],
  ['raft', 'clients: { concurrency: 5 }', 'count'],
  ['raft', 'faults: [{ at: 1s, partition: random-halves }]', 'halves'],
  ['raft', 'faults: [{ at: 1s, pod-kill: leader }]', 'kill'],
  ['raft', 'faults: [{ at: 1s, hammer-time: leader }]', 'pause'],
  ['raft', 'faults: [{ at: 1s, crash: random }]', 'any'],
  ['raft', 'faults: [{ at: 1s, crash: 2 followers }]', '{ any: 2, of: follower }'],
  ['raft', 'faults: [{ at: 1s, crash: 2 nodes }]', '{ any: 2 }'],
  ['raft', 'faults: [{ at: 1s, crash: primary }]', 'leader'],
  ['raft', 'faults: [{ at: 1s, crash: n1, duration: 1s }]', 'for'],
  ['raft', 'faults: [{ at: 1s, clock: leader, skew: 500ms }]', 'jump'],
  ['raft', 'faults: [{ when: { sending: RequestVote }, crash: n1 }]', 'send'],
  ['raft', 'nemesis: [{ when: { send: RequestVote }, toxicity: 50%, message: drop }]', 'chance'],
  ['raft', 'expect: { always: [linearizability] }', 'linearizable'],
  ['raft', 'expect: { metrics: { recovery-time.median: {} } }', 'p50'],
  ['raft', 'chaos: [{ crash: any, every: 1s }]', 'nemesis'],
  ['raft', 'chaos: [{ at: 1s, crash: n1, for: 1s }, { at: 2s, pause: n2, for: 1s }]', 'faults'],
  ['raft', 'random: default', 'nemesis'],
  ['two-phase-commit', 'expect: { always: [agreement] }', 'ac1-agreement'],
  ['three-phase-commit', 'expect: { always: [agreement] }', 'ac1-agreement'],
  ['raft', 'expect: { always: [agreement] }', 'state-machine-safety'],
  ['2pc', '', 'two-phase-commit'],
  ['two-phase-commit', 'expect: { always: [all-or-nothing] }', 'ac1-agreement'],
  ['paxos', 'expect: { eventually: [{ decided: true, within: 1s, after: settle }] }', 'all-decided'],
  ['{ use: heartbeat, interval: 100ms }', '', 'period'],
  ['heartbeat', 'expect: { metrics: { false-positives: {} } }', 'mistake-rate'],
  ['{ use: primary-backup, replication: asynchronous }', '', 'mode'],
  ['{ use: primary-backup, mode: async }', '', 'asynchronous'],
])('%s with %j suggests %s', (protocol, rest, name) => {
  expect(errorsOf(protocol, rest).join('\n')).toContain(`Did you mean '${name}'?`);
});

it.each([
  ...['latency', 'packet-loss', 'duplicate', 'reorder', 'network-corrupt', 'bandwidth'].map((word) => `${word}: 5`),
  ...['io-chaos', 'disk-full', 'bitflip', 'wipe'].map((word) => `${word}: n1`),
  'action: pod-failure, target: n2',
  'type: partition',
  'type: latency',
])('suggests a valid entry for { %s }', (entry) => {
  const [, suggested] = /Did you mean '(.+)'\?/.exec(errorsOf('raft', `faults: [{ at: 1s, ${entry} }]`).join('\n'))!;
  expect(errorsOf('raft', `faults: [{ at: 1s, ${suggested} }]\nexpect: { always: all }`)).toEqual([]);
});

it('points from faults to nemesis, and back', () => {
  expect(errorsOf('raft', 'faults: [{ when: { send: RequestVote }, chance: 50%, message: drop }]')[0]).toContain(
    "'nemesis'",
  );
  expect(errorsOf('raft', 'nemesis: [{ at: 1s, every: 1s, crash: any }]')[0]).toContain("'faults'");
});

it("lists the protocol's own metrics first, and the command for the others", () => {
  const [error] = errorsOf('heartbeat', 'expect: { metrics: { zzz: {} } }');
  expect(error).toMatch(/mistake-rate.*splitbrain list metrics --protocol heartbeat/);
});

it('accepts a duration for a slow disk', () => {
  expect(errorsOf('raft', 'faults: [{ at: 1s, disk: n1, slow: 50ms }]')).toEqual([]);
});

it("explains how to select several nodes if a fault has a 'count'", () => {
  expect(errorsOf('raft', 'faults: [{ at: 1s, crash: follower, count: 2 }]').join()).toContain(
    'crash: { any: 2, of: follower }',
  );
});

it.each([
  ['two-phase-commit', 'always: [agreement]', true],
  ['two-phase-commit', 'always: [strict-serializability]', false],
  ['two-phase-commit', 'strict-serializable: true', false],
  ['raft', 'always: [linearizability]', true],
  ['raft', 'linearizable: true', true],
])('a fix for %s with { %s } is written only if the property can be checked', (protocol, fields, isWritten) => {
  const text = `scenario: a\nprotocol: ${protocol}\nclients: { count: 1 }\nexpect: { ${fields} }\n`;
  const [problem] = loadScenarios({ file: 'a.yaml', text, registry }).problems;
  expect(problem!.edits !== undefined).toBe(isWritten);
});
