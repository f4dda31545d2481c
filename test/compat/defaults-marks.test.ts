import { expect, it } from 'vitest';
import { defaultRegistry, loadScenarios } from '../../src/api/index.js';
import { defaultsMarksOf, releaseWith } from '../../src/compat/artifacts.js';

it.each(['0.8.0', '1.0.0', '1.2.0', undefined])(
  'an artifact that is saved again keeps the defaults of %s',
  (release) => {
    const text = '{ scenario: a, protocol: { preset: patroni } }';
    const { scenarios } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(), release });
    expect(releaseWith(defaultsMarksOf(scenarios[0]!))).toBe(release);
  },
);

it('an artifact with the marks that 1.2.0 wrote gets the defaults of that release', () => {
  expect(releaseWith({ hasFittedDefaults: true, derivesAfterOverrides: true, presetsStateHandOver: true })).toBe(
    '1.2.0',
  );
});
