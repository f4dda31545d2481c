import { describe, expect, it } from 'vitest';
import type { Target } from '../../../src/core/faults/fault.ts';
import { resolveTarget } from '../../../src/core/faults/targets.ts';
import { contextOf, followers, id, ids } from './target-context.ts';

const any = (count = 1, of: string | null = null): Target => ({ kind: 'any', count, of });
const role = (name: string): Target => ({ kind: 'role', role: name });
const node = (name: string): Target => ({ kind: 'node', name });

/** Returns every resolution of a target over many random draws. */
function outcomes(target: Target, context = (seed: string) => followers(5, seed)): Set<string> {
  const seen = new Set<string>();
  for (let seed = 0; seed < 300; seed += 1) seen.add(String(resolveTarget(context(`${seed}`), target)));
  return seen;
}

describe('a target', () => {
  it('by name is that node or client', () => {
    expect(resolveTarget(followers(3), node('n2'))).toEqual(ids(1));
    expect(resolveTarget(followers(3), node('c2'))).toEqual(ids(4));
    expect(() => resolveTarget(followers(3), node('n9'))).toThrow('unknown node n9');
  });

  it('by the leader role is the live leader with the highest epoch', () => {
    const leader = (epoch: number, up = true) => ({ role: 'leader', epoch, up });
    expect(resolveTarget(contextOf([{}, leader(3), leader(5), leader(4)]), role('leader'))).toEqual(ids(2));
    expect(resolveTarget(contextOf([{}, leader(3), leader(5, false), leader(4)]), role('leader'))).toEqual(ids(3));
    expect(resolveTarget(contextOf([{}, leader(5, false)]), role('leader'))).toBeNull();
  });

  it('by another role is one of its live holders', () => {
    const context = (seed: string) => contextOf([{ role: 'leader' }, {}, {}, { up: false }], seed);
    expect(outcomes(role('follower'), context)).toEqual(new Set(['1', '2']));
    expect(resolveTarget(followers(3), role('candidate'))).toBeNull();
  });

  it('any selects distinct running nodes, in order', () => {
    const context = (seed: string) => contextOf([{ up: false }, {}, {}, {}, { role: 'leader' }], seed);
    expect(outcomes(any(), context)).toEqual(new Set(['1', '2', '3', '4']));
    expect(outcomes(any(2, 'follower'), context)).toEqual(new Set(['1,2', '1,3', '2,3']));
    expect(resolveTarget(context('1'), any(9))).toEqual(ids(1, 2, 3, 4));
    expect(resolveTarget(contextOf([{ up: false }]), any())).toBeNull();
  });

  it('all selects every node, or every live holder of a role', () => {
    const context = contextOf([{ up: false }, { role: 'leader' }, {}]);
    expect(resolveTarget(context, { kind: 'all', of: null })).toEqual(ids(0, 1, 2));
    expect(resolveTarget(context, { kind: 'all', of: 'follower' })).toEqual(ids(2));
    expect(resolveTarget(context, { kind: 'all', of: 'candidate' })).toBeNull();
    const fixed = contextOf([{ up: false, plays: 'participant' }, { plays: 'participant' }, { plays: 'coordinator' }]);
    expect(resolveTarget(fixed, { kind: 'all', of: 'participant' })).toEqual(ids(0, 1));
  });

  it.each([
    [1, 0, 1],
    [2, 0, 2],
    [3, 1, 2],
    [4, 1, 3],
    [5, 2, 3],
    [7, 3, 4],
  ])('of %d nodes a minority is %d and a majority %d', (nodes, minority, majority) => {
    // If the minority is empty, the fault does not fire.
    expect(resolveTarget(followers(nodes), { kind: 'minority' })?.length ?? 0).toBe(minority);
    expect(resolveTarget(followers(nodes), { kind: 'majority' })).toHaveLength(majority);
  });

  it('can select every minority of five nodes', () => {
    expect(outcomes({ kind: 'minority' }).size).toBe(10);
    expect(outcomes({ kind: 'majority' }).size).toBe(10);
  });

  it('as a list selects each node once, in order, or none if any item is vacant', () => {
    const context = contextOf([{}, { role: 'leader' }, {}]);
    const targets = [node('c1'), role('leader'), node('n2'), node('n1')];
    expect(resolveTarget(context, { kind: 'list', targets })).toEqual([id(0), id(1), id(3)]);
    expect(resolveTarget(context, { kind: 'list', targets: [...targets, role('candidate')] })).toBeNull();
  });

  it('as a list resolves random items last, among the remaining nodes', () => {
    const context = (seed: string) => contextOf([{}, { role: 'leader' }, {}], seed);
    const of = (...targets: Target[]): Target => ({ kind: 'list', targets });
    expect(outcomes(of(any(), role('leader')), context)).toEqual(new Set(['0,1', '1,2']));
    expect(outcomes(of(role('follower'), role('follower')), context)).toEqual(new Set(['0,2']));
    expect(outcomes(of(any(), any(), any()), context)).toEqual(new Set(['0,1,2']));
    expect(resolveTarget(context('1'), of(any(), any(), any(), any()))).toBeNull();
  });

  it('by a fixed role matches regardless of the current role', () => {
    const context = contextOf([
      { role: 'primary', plays: 'replica' },
      { plays: 'replica' },
      { up: false, plays: 'replica' },
    ]);
    expect(resolveTarget(context, { kind: 'all', of: 'replica' })).toEqual(ids(0, 1, 2));
    expect(resolveTarget(context, { kind: 'all', of: 'primary' })).toEqual(ids(0));
  });

  it('by a role matches all servers, including non-members', () => {
    const context = { ...contextOf([{}, {}, { role: 'coordinator' }, { role: 'coordinator' }]), members: ids(0, 1) };
    expect(resolveTarget(context, { kind: 'all', of: 'coordinator' })).toEqual(ids(2, 3));
    expect(resolveTarget(context, any(2, 'coordinator'))).toEqual(ids(2, 3));
  });

  it('draws only from members if some servers are not members', () => {
    const context = { ...followers(4), members: ids(0, 1) };
    expect(outcomes(any(), (seed) => ({ ...followers(4, seed), members: ids(0, 1) }))).toEqual(new Set(['0', '1']));
    expect(resolveTarget(context, { kind: 'all', of: null })).toEqual(ids(0, 1));
    expect(resolveTarget(context, node('n4'))).toEqual(ids(3));
  });
});
