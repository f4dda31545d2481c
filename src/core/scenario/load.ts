import type { ProtocolDefinition } from '../protocol/definition.ts';
import { withAddedPromises } from '../protocol/inherited-promises.ts';
import { expectationsFor } from './assemble.ts';
import { allVariantsOf, type ExpandInput, expand } from './expand.ts';
import { FixChecker } from './fixes/check.ts';
import { namesChosenIn } from './fixes/same-meaning.ts';
import type { Override } from './layers/flags.ts';
import { collectLayers, mergeLayers, unvariedTree } from './layers/layers.ts';
import { withSelectedPlugin } from './plugin-loader.ts';
import { isProtocolFile, mayNameProtocolFile, type Registry } from './registry.ts';
import type { Scenario } from './scenario.ts';
import type { Reading } from './sections/topology.ts';
import { MOST_ERRORS, type Problem, Problems, type Reported } from './text/problem.ts';
import { type ScenarioText, textsOf, withTexts } from './text/scenario-text.ts';
import { type MapTree, type Tree, textOf, valueAt, without } from './text/tree.ts';

export type { Override };

export interface LoadInput extends ExpandInput {
  readonly registry: Registry;
}

/** Contains either scenarios or problems, plus any warnings. Problems and warnings are sorted by position. */
export interface Loaded {
  readonly scenarios: readonly Scenario[];
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

/** Parses a scenario file into one validated scenario per variant, or returns all of its problems. Never throws. */
export function loadScenarios(input: LoadInput): Loaded {
  const loaded = read(input);
  if (loaded.problems.length === 0) return loaded;
  const ignored = new Problems();
  const layers = collectLayers(input, ignored);
  const chosen = layers === null ? [] : allVariantsOf(layers, input, readingOf(input, ignored)).chosen;
  const variants = Math.max(1, chosen.length);
  const texts = textsOf(input);
  // Finding the suggestions for an error takes as long as reading about 300 characters.
  const size = texts.join('').length + 300 * loaded.problems.length;
  // A trial compares lists of errors, which proves nothing if the lists are truncated.
  const trials =
    loaded.problems.length > MOST_ERRORS ? 0 : Math.min(MOST_TRIALS, Math.floor(TRIAL_CHARACTERS / (size * variants)));
  const checker = new FixChecker(
    (edited) => read(withTexts(input, edited)),
    namesChosenIn(layers?.root ?? null),
    trials,
  );
  return { ...loaded, problems: checker.checked(texts, loaded.problems) };
}

/**
 * Loads a text that differs from that of `scenario` only in expectations without a deadline, on which no other field
 * depends. The warnings remain those of `scenario`. Returns null if the text needs a full load.
 */
export function withExpectationsOf(input: LoadInput, scenario: Scenario): Scenario | null {
  // Systems and worked examples rewrite their expectations.
  if (scenario.systems !== undefined || scenario.steps !== undefined) return null;
  const problems = new Problems();
  const layers = collectLayers(input, problems);
  const tree = layers && valueAt(layers.root, 'expect');
  const expect = expectationsFor(scenario, tree, { registry: input.registry, problems });
  return problems.errors.length > 0 ? null : { ...scenario, expect };
}

/** Limits on validating edited copies of a file, so that the errors of a huge file are still reported quickly. */
const MOST_TRIALS = 400;
const TRIAL_CHARACTERS = 1_000_000;

function readingOf({ registry }: LoadInput, problems: Problems): Reading {
  const { protocols, custom, plugins } = registry;
  const prepared = (definition: ProtocolDefinition) => withSelectedPlugin(withAddedPromises(definition), plugins);
  return {
    registry: { ...registry, protocols: protocols.map(prepared), custom: custom && prepared(custom) },
    problems,
  };
}

function read(input: LoadInput): Loaded & { readonly problems: readonly Reported[] } {
  const problems = new Problems();
  const reading = readingOf(input, problems);
  const layers = collectLayers(input, problems);
  const scenarios = layers === null ? [] : expand(layers, input, reading);
  const { errors, warnings } = problems;
  return { scenarios: errors.length > 0 ? [] : scenarios, problems: errors, warnings };
}

/**
 * Returns the selected scenario as a normalised map, with all overrides applied and without `variants`, `matrix` and `drills`.
 * Returns null if the file is invalid or the input does not select exactly one scenario.
 */
export function settledTree(input: LoadInput): MapTree | null {
  const problems = new Problems();
  const layers = collectLayers(input, problems);
  if (layers === null) return null;
  const [variant, ...others] = allVariantsOf(layers, input, readingOf(input, problems)).chosen;
  if (variant === undefined || others.length > 0) return null;
  const tree = mergeLayers(layers, variant.settings, problems);
  return problems.errors.length > 0
    ? null
    : without(tree, ['variants', 'matrix', 'drills', 'find', 'skip', 'tags', 'savedBy']);
}

/**
 * Returns the path of the protocol file that a scenario uses, or null if it uses a built-in protocol or cannot be
 * parsed.
 */
export function customProtocolPath(source: ScenarioText, overrides: readonly Override[] = []): string | null {
  // Parsing dominates the cost of validation, and few scenarios use a protocol file, so avoid parsing twice.
  if (![...textsOf(source), ...overrides.map(({ value }) => value)].some(mayNameProtocolFile)) return null;
  const use = textOf(protocolField('use', source, overrides));
  return use !== null && isProtocolFile(use) ? use : null;
}

/** Returns a top-level field of a scenario without validating it, so that the caller can load the files that it names. */
export function rootField(name: string, { text, files }: ScenarioText, overrides: readonly Override[]): Tree | null {
  const root = unvariedTree({ file: '', text, files, overrides });
  return root && valueAt(root, name);
}

export function protocolField(name: string, source: ScenarioText, overrides: readonly Override[]): Tree | null {
  const protocol = rootField('protocol', source, overrides);
  return protocol?.kind === 'map' ? valueAt(protocol, name) : null;
}
