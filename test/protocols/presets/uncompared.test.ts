import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { load } from './run.ts';

/** Returns the diagnostics that contain some words, under --deny-warnings. */
function notesOf(protocol: string, rest: string, words = 'have not been compared') {
  const { scenarios } = load(`protocol: { ${protocol} }\nclients: 0\nrun: { for: 2s, settle: 0 }\n${rest}`);
  const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false, denyWarnings: true });
  sweep.add(runSeed(scenarios[0]!, 1).result);
  return sweep.finish().diagnostics.filter(({ message }) => message.includes(words));
}

const fault = (entry: string) => `faults: [{ at: 1s, ${entry} }]`;

describe('the report on a preset', () => {
  it.each([
    ['preset: etcd', fault('reconfigure: { add: n4 }'), "'reconfigure'"],
    ['preset: etcd', fault('link: { from: n1, to: n2 }, duplicate: 10%'), "'link' with 'duplicate'"],
    ['preset: etcd, pre-vote: false, serviceTime: 1ms', '', "'pre-vote: false', 'serviceTime'"],
    ['preset: etcd', 'options: { n2: { electionTimeout: 3..6s } }', "'electionTimeout'"],
    ['preset: zookeeper, syncLimit: 2', fault('stop: n1'), "'syncLimit: 2', 'stop'"],
    ['preset: zookeeper', 'nemesis: [{ crash: any, every: 1s, for: 100ms }]', "'crash'"],
    ['preset: zookeeper', fault('disk: { all: follower }, stall: true'), "'disk'"],
    ['preset: consul', fault('kill: n1'), "'raft_prevote_disabled: false'"],
    ['preset: patroni', fault('isolate: view1'), "'isolate' of the store"],
    ['preset: patroni', fault('partition: [[n1], [view-service]]'), "'partition' of the store"],
    ['preset: patroni, synchronous_mode: on', fault('isolate: n2'), "'isolate' in this mode"],
    ['preset: patroni, synchronous_mode: quorum', '', "'synchronous_mode: quorum'"],
  ])('notes what was never compared with the product: %s; %s', (protocol, rest, named) => {
    const notes = notesOf(protocol, rest);
    expect(notes.map(({ message }) => message.split('compared for ')[1])).toEqual([named]);
    expect(notes[0]!.severity).toBe('note');
  });

  it.each([
    ['preset: etcd, election-timeout: 700', fault('disk: n1, sync: 10ms')],
    ['preset: consul, raft_multiplier: 2, raft_prevote_disabled: true', fault('stop: n1')],
    ['preset: patroni, synchronous_mode: off, ttl: 40', fault('kill: view1')],
    ['preset: patroni, synchronous_mode: true', fault('kill: n2')],
    ['preset: zookeeper', fault('disk: leader, stall: true')],
    ['use: raft', fault('reconfigure: { add: n9 }')],
  ])('has no such note for %s; %s', (protocol, rest) => {
    expect(notesOf(protocol, rest)).toEqual([]);
  });

  it('says that Patroni depends on the wall clock only if a clock jumps', () => {
    const notesOn = (change: string) => notesOf('preset: patroni', fault(`clock: n1, ${change}`), 'wall clock');
    expect(notesOn('jump: -2h')).toMatchObject([{ severity: 'note' }]);
    expect(notesOn('drift: 1%')).toEqual([]);
  });
});
