import { expect, it } from 'vitest';
import { SHAPE_EXAMPLES } from '../../../src/core/scenario/text/shape-examples.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

const ENCLOSING: Readonly<Record<string, readonly string[]>> = {
  links: ['network'],
  retry: ['clients'],
  breaker: ['clients', 'retry'],
  phases: ['clients'],
  mix: ['clients'],
  eventually: ['expect'],
  metrics: ['expect'],
};

it.each([...SHAPE_EXAMPLES])('an error in the shape of %s shows an example that loads', (field, example) => {
  const withValue = (value: string) =>
    scenarioOf(
      `nodes: 3\n${(ENCLOSING[field] ?? []).reduceRight((inner, name) => `${name}: { ${inner} }`, `${field}: ${value}`)}`,
    );
  expect(() => withValue('')).toThrow(`${field}: ${example}`);
  expect(withValue(example).warnings).toBeUndefined();
});
