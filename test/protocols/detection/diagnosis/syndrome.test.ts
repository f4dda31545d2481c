import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import type { Found } from '../../../../src/protocols/detection/diagnosis/messages.ts';
import { faultyBy, minorityOf } from '../../../../src/protocols/detection/diagnosis/syndrome.ts';

const isIn = (set: number, place: number) => ((set >> place) & 1) === 1;

/**
 * Enumerates every faulty minority and every result that it could report, with each node testing the next few in a
 * ring. Returns the number of wrong diagnoses.
 */
function mistakes(count: number, testers: number): number {
  const nodes = Array.from({ length: count }, (_, node) => node as NodeId);
  let missed = 0;
  for (let faulty = 0; faulty < 2 ** count; faulty += 1) {
    const expected = nodes.filter((node) => isIn(faulty, node));
    if (expected.length > minorityOf(count)) continue;
    for (let lies = 0; lies < 2 ** (expected.length * testers); lies += 1) {
      const findingsOf = (tester: NodeId): Found => {
        const tested = Array.from({ length: testers }, (_, index) => ((tester + index + 1) % count) as NodeId);
        const liar = expected.indexOf(tester);
        const passes = (node: NodeId, index: number) =>
          liar === -1 ? !isIn(faulty, node) : isIn(lies, liar * testers + index);
        return { passed: tested.filter(passes), failed: tested.filter((node, index) => !passes(node, index)) };
      };
      const syndrome = new Map(nodes.map((node) => [node, findingsOf(node)]));
      const found = faultyBy(syndrome, nodes, minorityOf(count));
      const isRight = found !== null && found.size === expected.length && expected.every((node) => found.has(node));
      if (!isRight) missed += 1;
    }
  }
  return missed;
}

describe('the PMC model with arbitrary results from faulty testers', () => {
  it.each([
    [3, 1],
    [4, 1],
    [5, 2],
    [6, 2],
    [7, 3],
  ])('identifies up to t faults among %i nodes with t = %i testers per node', (nodes, testers) => {
    expect(mistakes(nodes, testers)).toBe(0);
  });

  it.each([
    [5, 1],
    [7, 2],
  ])('fails among %i nodes with one tester too few: %i', (nodes, testers) => {
    expect(mistakes(nodes, testers)).toBeGreaterThan(0);
  });
});
