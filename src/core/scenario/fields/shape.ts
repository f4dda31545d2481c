import type { Field, ValuesOf } from '../../options/fields.ts';
import type { Distribution } from '../../sim/random/distribution.ts';
import type { Tree } from '../text/tree.ts';

/** The values of `protocol` that describe programs and need a dedicated parser. */
export type ProgramValue =
  | 'wire-protocol'
  | 'command'
  | 'command-by-role'
  | 'command-or-roles'
  | 'path'
  | 'paths'
  | 'path-by-role'
  | 'pattern'
  | 'variables'
  | 'files'
  | 'exit-codes'
  | 'verbs'
  | 'data'
  | 'replacements'
  | 'serial'
  | 'product'
  | 'config';

/** The parts of a scenario that need a dedicated parser. */
export type SpecialName =
  | ProgramValue
  | 'name'
  | 'extends'
  | 'tags'
  | 'skip'
  | 'protocol'
  | 'nodes'
  | 'regions'
  | 'region-latencies'
  | 'options'
  | 'node-options'
  | 'servers'
  | 'node'
  | 'addresses'
  | 'process'
  | 'seeds'
  | 'role'
  | 'roles'
  | 'firings'
  | 'states'
  | 'goal'
  | 'steps'
  | 'changes'
  | 'number-or-any'
  | 'commands'
  | 'workload'
  | 'mix'
  | 'link-ends'
  | 'faults'
  | 'nemesis'
  | 'bug'
  | 'properties'
  | 'properties-or-all'
  | 'marks'
  | 'findings'
  | 'eventually'
  | 'may-stop'
  | 'forbidden-marks'
  | 'metrics'
  | 'variants'
  | 'matrix'
  | 'drills'
  | 'target'
  | 'trigger'
  | 'for-or-forever'
  | 'message-fields'
  | 'between';

/**
 * Describes the values that a scenario field accepts. The validator, the JSON Schema and the reference page are all
 * derived from this description. Defaults are written in scenario syntax.
 */
export type Shape =
  | Field
  /** A free-form string. */
  | { readonly kind: 'text'; readonly about: string; readonly default: null }
  /** A clock drift such as `200ppm`, a range or a distribution. The drift is sampled once per node in each run. */
  | { readonly kind: 'drifts'; readonly about: string; readonly default: string }
  /** A map with these fields. A scalar in place of the map sets the field named by `shorthand`. */
  | {
      readonly kind: 'section';
      readonly about: string;
      readonly default: string | null;
      readonly fields: Shapes;
      readonly shorthand?: string;
    }
  /** A list of maps with these fields. */
  | { readonly kind: 'list'; readonly about: string; readonly default: string | null; readonly fields: Shapes }
  | {
      readonly kind: 'special';
      readonly special: SpecialName;
      readonly about: string;
      readonly default: string | null;
      readonly required?: boolean;
    };

export type Shapes = Readonly<Record<string, Shape>>;

type ValueOfShape<S extends Shape> = S extends { readonly kind: 'special' | 'list' | 'section' }
  ? Tree | null
  : S extends { readonly kind: 'text' }
    ? string | null
    : S extends { readonly kind: 'drifts' }
      ? Distribution
      : S extends Field
        ? ValuesOf<{ readonly value: S }>['value']
        : never;

/**
 * The result of reading a section. Simple fields hold parsed values, and fields that need further parsing hold syntax
 * trees.
 */
export type ValuesOfShapes<S extends Shapes> = { readonly [K in keyof S]: ValueOfShape<S[K]> };
