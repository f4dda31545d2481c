import { describe, expect, it } from 'vitest';
import { drawIndex, randomStream } from '../../../src/core/sim/random/random.ts';
import { PhaseNetwork } from '../../../src/tools/explore/search/phase-network.ts';
import { sized } from '../../size.ts';

describe.each([3, 4, 5])('the phases of a walk on %i servers', (size) => {
  it('never connect the active group to the other servers, and include minorities and bare majorities', () => {
    const servers = Array.from({ length: size }, (_, node) => node);
    const sizes = new Set<number>();
    for (let seed = 0; seed < sized(20, 2000); seed += 1) {
      const random = randomStream(String(seed), 'phases');
      const network = new PhaseNetwork(servers, random);
      for (let phase = 0; phase < 10; phase += 1) {
        if (random() < 0.5) network.changeAround(drawIndex(random, size));
        else network.changeForComeback(0, drawIndex(random, size));
        const { group } = network;
        sizes.add(new Set(group).size);
        const others = servers.filter((node) => !group.includes(node));
        expect(group.some((a) => others.some((b) => network.carries(a, b) || network.carries(b, a)))).toBe(false);
      }
    }
    expect([...sizes].sort()).toEqual([size >> 1, (size >> 1) + 1, size]);
  });
});
