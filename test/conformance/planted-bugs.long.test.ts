import { describe, expect, it } from 'vitest';
import type { BugDefinition, ProtocolDefinition } from '../../src/protocols/kit/definition.js';
import { protocols } from '../../src/protocols/registry.js';
import { runSeed } from '../../src/runner/run.js';
import { galleryOf } from './subjects.js';

for (const protocol of protocols) {
  describe(protocol.name, () => {
    for (const bug of protocol.bugs) {
      it(`${bug.name} is first caught by its declared property`, () => {
        expect(firstCatch(protocol, bug)).toBe(bug.caughtBy);
      });
    }
  });
}

/**
 * Returns the first property violated in the first seed that exposes the bug, using its own scenario or the bundled
 * ones. Liveness violations count only for liveness bugs, because they can have many causes. Expected violations are
 * ignored.
 */
function firstCatch(protocol: ProtocolDefinition, bug: BugDefinition): string | null {
  const scenarios = galleryOf(protocol.name, bug.name, bug.shownBy);
  for (let seed = 1; seed <= 20; seed += 1) {
    for (const scenario of scenarios) {
      const { violations } = runSeed(scenario, seed, { withoutMetrics: true }).result;
      const unexpected = violations.filter(({ expected }) => !expected);
      const caught = unexpected.find(({ kind, property }) => kind === 'safety' || property === bug.caughtBy);
      if (caught !== undefined) return caught.property;
    }
  }
  return null;
}
