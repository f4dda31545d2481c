import type { Standing } from '../../core/checkers/linearizability/index.ts';
import type { Json } from '../../core/models/model.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { parseInteger } from '../../operations/jobs/seeds/seeds.ts';
import { EdnReader } from './readers/records/edn.ts';

/** The flags of `splitbrain check` that decide what is checked. */
export interface CheckOptions {
  /** The name of a model, or the path of a model file. Default: inferred from the operations. */
  readonly model?: string | undefined;
  readonly condition?: readonly string[] | undefined;
  /** The maximum number of search steps. */
  readonly budget?: number | string | undefined;
  /** The memory limit for the search, as a number of megabytes or a size such as `'2GB'`. */
  readonly memory?: number | string | undefined;
  readonly independent?: boolean | undefined;
  readonly nil?: string | undefined;
  readonly fail?: string | undefined;
  /** The initial value as JSON or EDN text. */
  readonly initial?: string | undefined;
  readonly total?: number | string | undefined;
  readonly allowOverdraft?: boolean | undefined;
  readonly level?: string | undefined;
  readonly witness?: boolean | undefined;
  /** Fails a history that has warnings. */
  readonly denyWarnings?: boolean | undefined;
}

/** The progress of a history check. `of` is null if the size of the input is unknown. */
export type CheckProgress =
  | { readonly phase: 'read'; readonly bytes: number; readonly of: number | null }
  | { readonly phase: 'check'; readonly condition: string; readonly search: Standing | null };

/** Options that control additional output of a history check, such as progress reports. */
export interface CheckHooks {
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
  /** Adds the data from which the HTML report draws the history. */
  readonly withPicture?: boolean | undefined;
}

/** Returns the search budget in steps. */
export function budgetOf({ budget }: CheckOptions, otherwise: number): number {
  if (budget === undefined) return otherwise;
  const steps = parseInteger(String(budget), '--budget');
  if (steps === 0) throw new UsageError('--budget takes a positive number of steps.');
  return steps;
}

const units: Readonly<Record<string, number>> = { '': 2 ** 20, kb: 2 ** 10, mb: 2 ** 20, gb: 2 ** 30 };

/** Parses a size such as `512MB` or `2GB` into bytes. Returns null if the option is absent. */
export function memoryOf({ memory }: CheckOptions): number | null {
  if (memory === undefined) return null;
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?) *([kmg]i?b?)?$/i.exec(String(memory)) ?? [];
  const size = Number(number) * units[unit === '' ? '' : `${unit[0]!.toLowerCase()}b`]!;
  if (!(size > 0)) throw new UsageError(`--memory takes a size such as 512MB or 2GB, not '${memory}'.`);
  return size;
}

/** Parses `--initial` as JSON or EDN. */
export function initialOf({ initial }: CheckOptions): Json | undefined {
  if (initial === undefined) return undefined;
  try {
    return JSON.parse(initial) as Json;
  } catch {
    try {
      return new EdnReader(initial).readValue();
    } catch (error) {
      throw new UsageError(`--initial takes a value as JSON or EDN, not '${initial}': ${(error as Error).message}.`);
    }
  }
}

/** Returns the total balance of all bank accounts, as given by `--total`. */
export function totalOf({ total }: CheckOptions): number | undefined {
  if (total === undefined) return undefined;
  const amount = Number(total);
  if (String(total).trim() === '' || !Number.isFinite(amount))
    throw new UsageError(`--total takes an amount, not '${total}'.`);
  return amount;
}

/** Validates an option against its allowed values. Returns null if the option is absent. */
export function choice<Choice extends string>(
  option: string,
  text: string | undefined,
  of: readonly Choice[],
): Choice | null {
  if (text === undefined) return null;
  const chosen = of.find((each) => each === text);
  if (chosen === undefined) throw new UsageError(`${option} takes ${of.join(' or ')}, not '${text}'.`);
  return chosen;
}

/** Creates an error that points to a line in a history file. */
export function historyError(file: string, line: number, message: string, text: string | null = null): UsageError {
  const shown = text === null ? null : `  ${line} | ${text.length > 160 ? `${text.slice(0, 160)}…` : text}`;
  return new UsageError(`${file === '-' ? 'standard input' : file}:${line}: ${message}.`, shown);
}
