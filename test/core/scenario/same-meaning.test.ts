import { describe, expect, it } from 'vitest';
import { nearest } from '../../../src/core/base/text/nearest.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { sentences } from '../../../src/core/scenario/text/frame.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';

const registry = defaultRegistry();

function load(protocol: string, rest: string) {
  return loadScenarios({ file: 'a.yaml', text: `scenario: a\nprotocol: ${protocol}\n${rest}\n`, registry });
}

const errorsOf = (protocol: string, rest: string) => load(protocol, rest).problems.map(sentences).join('\n');
const withFault = (fault: string) => `faults: [{ at: 1s, ${fault} }]\nexpect: { always: all }`;

describe('a suggestion keeps the meaning', () => {
  it.each(protocols)('of the plural of each role that several nodes of $name can have', (protocol) => {
    for (const role of [...protocol.heldRoles, ...Object.keys(protocol.roles ?? {})]) {
      const subject = load(protocol.name, withFault(`crash: ${role}`)).scenarios[0]?.faults[0]?.subject;
      if (subject?.kind !== 'target' || subject.target.kind !== 'role' || !subject.target.isShared) continue;
      const plural = role.endsWith('s') ? `${role}es` : `${role}s`;
      expect(errorsOf(protocol.name, withFault(`crash: ${plural}`))).toContain(`Did you mean '{ all: ${role} }'?`);
    }
  });

  it.each([
    ['crash: folowers', '{ all: follower }'],
    ['crash: backups', '{ all: follower }'],
    ['crash: all-followers', '{ all: follower }'],
    ['crash: every follower', '{ all: follower }'],
    ['crash: two followers', '{ any: 2, of: follower }'],
    ['crash: one-follower', '{ any: 1, of: follower }'],
    ['crash: folower', 'follower'],
    ['block: { from: followers, to: leader }', '{ all: follower }'],
  ])('of the number of nodes in { %s }', (fault, target) => {
    expect(errorsOf('raft', withFault(fault))).toContain(`Did you mean '${target}'?`);
  });

  it('of a plural in a trigger, where a role matches all of its nodes', () => {
    const faults = 'faults: [{ when: { send: RequestVote, to: followers }, crash: sender }]';
    expect(errorsOf('raft', faults)).toContain("Did you mean 'follower'?");
  });

  it.each([
    ['{ from: followers, to: leader, oneWay: true }', '{ from: { all: follower }, to: leader }'],
    ['{ from: [n1, n2], to: n3 }', '{ from: [n1, n2], to: n3 }'],
    ['one-way', '{ from: all, to: n1 }'],
    ['asymmetric', '{ from: all, to: n1 }'],
  ])('of the direction in the partition %s', (partition, link) => {
    expect(errorsOf('raft', withFault(`partition: ${partition}`))).toContain(`'block: ${link}'`);
    expect(load('raft', withFault(`block: ${link}`))).toMatchObject({ problems: [], warnings: [] });
  });

  it.each([
    ['unpause', 'pause'],
    ['non-leader', 'leader'],
    ['availability', 'unavailability'],
    ['asynchronous', 'synchronous'],
    ['minDelay', 'maxDelay'],
    ['minority', 'majority'],
    ['atLeast', 'atMost'],
    ['write-timeout-limit', 'read-timeout-limit'],
  ])('of %s, which is the opposite of %s', (word, opposite) => {
    expect([nearest(word, [opposite]), nearest(opposite, [word])]).toEqual([null, null]);
    expect(nearest(`${word}x`, [opposite, word])).toBe(word);
  });

  it('of a bound on the opposite of a metric', () => {
    const bound = 'expect: { metrics: { unavailable-time: { atMost: 1% } } }';
    expect(errorsOf('raft', bound)).toContain("a lower bound on 'available-time'");
  });

  it.each([
    ['network: { rtt: 10ms }', 'latency', 'rtt'],
    ['network: { reorder: true }', 'fifo', 'reorder'],
    [withFault('crash: others'), 'all', 'others'],
  ])('or says that it does not, for %j', (fields, name, word) => {
    expect(errorsOf('raft', fields)).toContain(`Did you mean '${name}'? It does not mean the same as '${word}'.`);
  });
});
