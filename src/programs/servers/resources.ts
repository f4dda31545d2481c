import type { DirectoryImage } from '../os/fs/image.ts';
import type { AsyncClass } from './driver.ts';
import type { ServerProgram } from './guest.ts';
import type { GoTarget } from './options.ts';
import type { Prepared } from './preparation.ts';

/** What the result of a preparation depends on, apart from the real files that it reads. */
export interface PreparationInputs {
  readonly command: readonly string[];
  readonly target: GoTarget | undefined;
  /** The files and directories of the scenario that the machine starts with. */
  readonly sources: readonly string[];
  /** All other inputs. */
  readonly settings: string;
}

/** The programs and files that a scenario names. */
export interface Resources {
  /** Returns null if the path names no server. */
  program(path: string, target: GoTarget | undefined): ServerProgram | null;
  /** Whether any server is a native program. */
  hasNative(): boolean;
  /** Returns the result of a preparation, and calls `prepare` only if none has been kept. */
  prepared(inputs: PreparationInputs, prepare: (onStep: () => void) => Prepared): Prepared;
  asyncProgram(path: string): AsyncClass;
  /** Returns the contents of a file, with one character per byte. */
  file(path: string): string;
  /** Returns null if the path names a file. */
  directory(path: string): DirectoryImage | null;
}
