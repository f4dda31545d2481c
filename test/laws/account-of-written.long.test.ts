// The law: a check that a user has written, in a scenario or in a protocol, is made or is in the account.

import { describe, expect, it } from 'vitest';
import { defineProtocol, protocols } from '../../src/api/index.ts';
import type { PropertyContext } from '../../src/core/checkers/property.ts';
import { EXPECT_FIELDS } from '../../src/core/scenario/fields/table.ts';
import { scenarioOf } from '../core/runner/scenario-of.ts';
import { FORMS, OVERRIDES } from './account/forms.ts';
import { firstSeedOf } from './account/trial.ts';

it('has the forms of every field of expect', () => {
  expect(Object.keys(FORMS).sort()).toEqual(Object.keys(EXPECT_FIELDS).sort());
});

const forms = Object.entries(FORMS).flatMap(([field, ofField]) => ofField.map((form) => [field, ...form] as const));

describe.each(Object.entries(OVERRIDES))('%s', (_, override) => {
  it.each(forms)('keeps or names %s: %j', async (field, written, check, replacement) => {
    const { scenario, unchecked = [] } = firstSeedOf(await override(field, written, replacement));
    const isKept = scenario.expect.metrics.some(({ atMost, atLeast }) => (atMost ?? atLeast) !== null);
    // `violated` also turns the property's usual check off, and that entry is not the one in question.
    const isNamed = unchecked.some(({ name, cause }) => name === check && cause !== 'violated');
    expect(isNamed).toBe(!isKept);
  });

  it.each(forms)('replaces nothing if it repeats %s: %j', async (field, written) => {
    const { unchecked = [] } = firstSeedOf(await override(field, written, written));
    expect(unchecked.filter(({ cause }) => cause === 'replaced')).toEqual([]);
  });
});

const ABOUT = { about: 'No run has this property.', source: 'this test' };
const unsafe = {
  ...ABOUT,
  name: 'added-safety',
  create: ({ violate }: PropertyContext) => ({ onEnd: () => violate([], 'it is violated.') }),
};
const stuck = {
  ...ABOUT,
  name: 'added-liveness',
  create: () => ({ begin() {}, end: () => ({ kind: 'late', nodes: [], message: 'it never holds.' }) }),
};

/** The added property never holds, and would keep each run going for minutes of virtual time. */
const NEAR_HORIZON = { horizonAtUs: 5_000_000 };

function violationsOf(source: object): string[] {
  const protocol = defineProtocol({ ...source, name: 'mine' } as never);
  const scenario = scenarioOf('run: { for: 200ms, settle: 500ms }', protocol);
  return [...firstSeedOf(scenario, NEAR_HORIZON).evidence.violated.keys()];
}

describe.each(protocols)('a protocol that extends $name', (base) => {
  const properties = [...base.properties, unsafe];

  it('has its added safety property checked', () => {
    expect(violationsOf({ ...base, properties })).toContain(unsafe.name);
  });

  it('has its added liveness property checked', () => {
    expect(violationsOf({ ...base, liveness: [...base.liveness, stuck] })).toContain(stuck.name);
  });

  it('can leave that property out with promises of its own', () => {
    const promises = () => base.properties.map(({ name }) => name);
    expect(violationsOf({ ...base, properties, promises })).not.toContain(unsafe.name);
  });
});
