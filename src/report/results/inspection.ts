import type { Microseconds } from '../../core/sim/message.ts';
import type { Wait } from '../../core/sim/process/programs.ts';

/** One file or directory at the top of an export. */
export interface Export {
  readonly path: string;
  readonly node: string;
  readonly kind: 'files' | 'log' | 'before-crash' | 'after-crash';
  /** The number of files, or of lines in a log. */
  readonly count: number;
  readonly crashUs?: Microseconds;
}

/** A core file. The path of a copied executable is relative to the output directory, as `path` is. */
export interface Core {
  readonly path: string;
  readonly executable: { readonly path: string; readonly isCopy: boolean };
  /** The real paths of the libraries that the program has loaded under other paths. */
  readonly libraries: readonly string[];
}

/** `waits` is null if no program runs on the node. */
export type NodeStacks = readonly { readonly name: string; readonly waits: readonly Wait[] | null }[];

/** The state of the programs at one moment of a run. */
export interface Inspection {
  /** This is earlier than the requested time if the run ended before it. */
  readonly atUs: Microseconds;
  readonly stacks: NodeStacks;
  readonly cores: readonly Core[];
  readonly exported: readonly Export[];
  /** Why a directory could not be written, or null. */
  readonly problem: string | null;
}
