import type { Distribution } from '../sim/random/distribution.ts';

/**
 * The declaration of an option that a scenario can set for a protocol, fault or workload. The validator, the JSON
 * Schema and the reference page are all generated from these declarations, and nodes read the parsed values. Defaults
 * use scenario syntax.
 */
export type Field = FieldOfKind & {
  /**
   * The values that other options must have for this option to take effect, such as `{ detector: ['phi-accrual'] }`.
   * Setting this option while the other options have different values produces a warning.
   */
  readonly onlyWith?: Readonly<Record<string, readonly (string | boolean)[]>>;
  /**
   * Marks a duration that can delay recovery from a failure. A value at or above the `expect.eventually` time limit
   * produces a warning.
   */
  readonly delaysRecovery?: true;
  /** @internal Only some recoveries wait for the option. It lengthens the default limits, but not the phases of a run. */
  readonly mayDelayRecovery?: true;
  /** @internal Marks a timeout that abandons an attempt if one round trip, or two in a row, take longer. */
  readonly limitsRoundTrip?: true | 'two';
  /**
   * A former name of the option. Scenarios can still set the option and nodes can still read it under this name, but
   * the name is not listed.
   */
  readonly alias?: string;
};

type FieldOfKind =
  /**
   * A duration such as `50ms`, parsed to whole microseconds. `signed` allows negative values, and `positive` rejects 0.
   */
  | {
      readonly kind: 'duration';
      readonly about: string;
      readonly default: string | null;
      readonly signed?: boolean;
      readonly positive?: boolean;
    }
  /** A range such as `150..300ms` or a named distribution. A new value in microseconds is drawn at each use. */
  | {
      readonly kind: 'durations';
      readonly about: string;
      readonly default: string | null;
      readonly signed?: boolean;
      readonly positive?: boolean;
    }
  /** A rate such as `40/s`, parsed to a number per second. `positive` rejects 0. */
  | { readonly kind: 'rate'; readonly about: string; readonly default: string | null; readonly positive?: boolean }
  /** A percentage such as `1%`, parsed to a number from 0 to 1. */
  | { readonly kind: 'share'; readonly about: string; readonly default: string | null }
  /** A drift such as `200ppm` or `2%`, parsed to a fraction. It may be negative unless `atLeast` is 0. */
  | { readonly kind: 'drift'; readonly about: string; readonly default: string | null; readonly atLeast?: 0 }
  /** A factor such as `10x`, parsed to a number. If `orDuration` names a field, a duration sets that field instead. */
  | { readonly kind: 'factor'; readonly about: string; readonly default: string | null; readonly orDuration?: string }
  /** A size such as `64MB`, parsed to bytes. */
  | { readonly kind: 'size'; readonly about: string; readonly default: string | null }
  /** A bandwidth such as `1MB/s`, parsed to bytes per second. */
  | { readonly kind: 'bandwidth'; readonly about: string; readonly default: string | null }
  /** An integer without a unit. */
  | {
      readonly kind: 'count';
      readonly about: string;
      readonly default: number | null;
      readonly atLeast?: number;
      readonly atMost?: number;
    }
  /** A real number without a unit, such as a threshold. */
  | {
      readonly kind: 'number';
      readonly about: string;
      readonly default: number | null;
      readonly atLeast?: number;
      readonly atMost?: number;
    }
  | {
      readonly kind: 'flag';
      readonly about: string;
      readonly default: boolean | null;
      /** @internal The defaults of other flags while this flag is true. */
      readonly implies?: Readonly<Record<string, boolean>>;
    }
  | {
      readonly kind: 'choice';
      readonly about: string;
      readonly default: string | null;
      readonly of: readonly string[];
    };

/**
 * Option declarations by name. Declare the table `as const satisfies Fields`, and use `ValuesOf` for the type that a
 * node reads.
 */
export type Fields = Readonly<Record<string, Field>>;

type ValueOf<F extends Field> = F['kind'] extends 'durations'
  ? Distribution
  : F['kind'] extends 'flag'
    ? boolean
    : F extends { kind: 'choice'; of: readonly (infer Choice)[] }
      ? Choice
      : number;

/** The parsed values of a table of options. An option can be null if its default is null. */
export type ValuesOf<F extends Fields> = {
  readonly [K in keyof F]: F[K]['default'] extends null ? ValueOf<F[K]> | null : ValueOf<F[K]>;
};
