import { expect, it } from 'vitest';
import { otherPlaces } from '../../../src/core/scenario/fixes/misplaced.ts';
import { Problems } from '../../../src/core/scenario/text/problem.ts';
import { type MapTree, sourceOf } from '../../../src/core/scenario/text/tree.ts';
import { parseYaml } from '../../../src/core/scenario/text/yaml.ts';

it.each([
  [50, true],
  [51, false],
])("an unknown map with %i entries is tried as the protocol's options: %s", (size, isTried) => {
  const entries = Array.from({ length: size }, (_, index) => `key${index}: 1`);
  const source = sourceOf('test.yaml', `data: { ${entries.join(', ')} }`, null);
  const [entry] = (parseYaml(source, new Problems()) as MapTree).entries;
  const edits = otherPlaces(entry!, '').flatMap((fix) => fix.edits);
  expect(edits.some((edit) => edit.kind === 'move' && edit.isSpread === true)).toBe(isTried);
});
