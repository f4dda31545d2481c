// Answers the question of a file with both variants and a matrix: which values of the matrix pass in every variant?

import type { ScenarioResult } from '../../core/runner/scenario-result.ts';

const VARIANT_AXIS = 'variant';

/** The name of a result's entry in `variants`, if its file has any. */
export function variantOf({ scenario }: ScenarioResult): string | undefined {
  return scenario.axes.find(({ path }) => path === VARIANT_AXIS)?.value;
}

function matrixAxesOf({ scenario }: ScenarioResult): ScenarioResult['scenario']['axes'] {
  const written = scenario.drill === undefined ? scenario.axes : scenario.axes.slice(0, -1);
  return written.filter(({ path }) => path !== VARIANT_AXIS);
}

/** Returns null unless several variants have run with several values. The row of verdicts is then the whole answer. */
export function passingValuesInWords(family: readonly ScenarioResult[]): string | null {
  const variants = new Set(family.map(variantOf));
  const byValues = [...Map.groupBy(family, (result) => JSON.stringify(matrixAxesOf(result))).values()];
  // The drills of one value may differ from those of another, as with one server and with three.
  const hasDrills = family[0]!.scenario.drill !== undefined;
  const isWhole = (results: readonly ScenarioResult[]) => new Set(results.map(variantOf)).size === variants.size;
  if ((variants.size < 2 && !hasDrills) || byValues.length < 2) return null;
  const passing = byValues
    .filter((results) => isWhole(results) && results.every(({ verdict }) => verdict === 'pass'))
    .map(([result]) => matrixAxesOf(result!));
  const paths = matrixAxesOf(family[0]!).map(({ path }) => path);
  const subject = paths.length === 1 ? `value of ${paths[0]}` : `combination of ${paths.join(' and ')}`;
  if (passing.length === 0) return `No ${subject} passes in every variant.`;
  if (passing.length === byValues.length) return `Each ${subject} passes in every variant.`;
  const listed =
    paths.length === 1
      ? `${paths[0]} = ${passing.map(([axis]) => axis!.value).join(' or ')}`
      : passing.map((axes) => axes.map(({ path, value }) => `${path} = ${value}`).join(' with ')).join('; ');
  return `Passes in every variant: ${listed}.`;
}
