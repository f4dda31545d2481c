import { collectLayers, type LayersInput, mergeLayers, variantsOf } from '../../../../core/scenario/layers/layers.ts';
import { type Document, writeDocument } from '../../../../core/scenario/text/document.ts';
import { Problems } from '../../../../core/scenario/text/problem.ts';
import { dataOf, without } from '../../../../core/scenario/text/tree.ts';
import { isStored } from '../stored.ts';
import { formerlyMerged, type MergedVariant } from './former-merge.ts';
import type { ScenarioStep, StoredScenario } from './step.ts';

/** The fields of each selected variant, by its label. */
type Results = readonly (readonly [label: string | null, fields: Document])[];

/**
 * 2.0.0 merges variants, the matrix and `--set` as `extends` does. If that changes a stored scenario, its text is
 * replaced by one that spells out each selected variant under its former label.
 */
export const replacedSections: ScenarioStep = {
  changedIn: '2.0.0',
  apply(stored) {
    const problems = new Problems();
    const former = resultsOf(formerlyMerged({ file: '', ...stored }, problems));
    if (problems.errors.length > 0 || isSame(former, resultsToday(stored))) return stored;
    return spelledOut(stored, former);
  },
};

/** The label of a matrix cell quotes its value. Before a step edits such a value, the variants are spelled out. */
export function keepingLabels({ changedIn, apply }: ScenarioStep): ScenarioStep {
  const labelsOf = (results: Results | null) => results?.map(([label]) => label);
  return {
    changedIn,
    apply(stored, origin) {
      const edited = apply(stored, origin);
      const before = isSame(edited, stored) ? null : resultsToday(stored);
      if (before === null || isSame(labelsOf(before), labelsOf(resultsToday(edited)))) return edited;
      return apply(spelledOut(stored, before), origin);
    },
  };
}

function spelledOut(stored: StoredScenario, results: Results): StoredScenario {
  const withFlags: StoredScenario = {
    ...stored,
    text: writeDocument(documentWith(results), []),
    files: { bases: [], configs: stored.files?.configs ?? [] },
    variant: results.length === 1 ? results[0]![0] : null,
  };
  // The text already includes the flags. Reports show them, so they stay unless they would change it again.
  const withoutFlags = { ...withFlags, overrides: [] };
  return isSame(resultsToday(withFlags), resultsToday(withoutFlags)) ? withFlags : withoutFlags;
}

/** Returns null if the scenario cannot be merged. */
function resultsToday(stored: StoredScenario): Results | null {
  const input: LayersInput = { file: '', ...stored };
  const problems = new Problems();
  const layers = collectLayers(input, problems);
  if (layers === null) return null;
  const { chosen } = variantsOf(layers, input, problems);
  const merged = chosen.map(({ label, settings }) => ({ label, tree: mergeLayers(layers, settings, problems) }));
  return problems.errors.length > 0 ? null : resultsOf(merged);
}

function resultsOf(variants: readonly MergedVariant[]): Results {
  return variants.map(({ label, tree }) => [label, dataOf(without(tree, ['variants', 'matrix'])) as Document]);
}

/** The order of fields counts, because reports identify a scenario by the hash of its JSON. */
function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** The top level has only what all variants share, so a variant has nothing to remove. */
function documentWith(results: Results): Document {
  const documents = results.map(([, fields]) => fields);
  const shared = sharedBy(documents);
  if (results[0]![0] === null) return shared;
  const ownFields = (fields: Document) => Object.entries(fields).filter(([key]) => !Object.hasOwn(shared, key));
  const variants = Object.fromEntries(results.map(([label, fields]) => [label, Object.fromEntries(ownFields(fields))]));
  // A user's protocol file and programs are loaded from the top level.
  const protocol = sharedBy(documents.map((fields) => fields.protocol).filter(isStored));
  return { ...shared, ...(Object.keys(protocol).length > 0 && { protocol }), variants };
}

function sharedBy([first = {}, ...others]: readonly Document[]): Document {
  const isShared = ([key, value]: readonly [string, unknown]) => others.every((other) => isSame(other[key], value));
  return Object.fromEntries(Object.entries(first).filter(isShared));
}
