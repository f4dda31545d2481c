import type { DirectoryImage } from '../../os/fs/image.js';
import type { AsyncClass } from './driver.js';
import type { ServerProgram } from './guest.js';

/** The programs and files that a scenario names. */
export interface Resources {
  /** Returns null if the path names no server. */
  program(path: string): ServerProgram | null;
  /** The files that `prepare` has left, by everything that they depend on. */
  readonly prepared: Map<string, DirectoryImage>;
  asyncProgram(path: string): AsyncClass;
  /** Returns the contents of a file, with one character per byte. */
  file(path: string): string;
  /** Returns null if the path names a file. */
  directory(path: string): DirectoryImage | null;
}
