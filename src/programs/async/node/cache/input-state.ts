import { type Dirent, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { hashOf } from '../../../../io/build-identity.ts';
import { fingerprintOf, stampOf } from '../../../../io/file-stamps.ts';
import { isInstalled } from '../../../../io/files.ts';
import { type NodeImport, resolveInNode } from '../node-imports.ts';

/** Everything on disk that can affect a bundle. */
export interface Inputs {
  /** The files whose contents matter. */
  readonly files: readonly string[];
  /** The names whose presence or absence matters. */
  readonly lookups: readonly (readonly [directory: string, stems: readonly string[]])[];
  readonly nodeImports: readonly NodeImport[];
}

/** The stem that matches every name. */
export const ANY_STEM = '*';
const IMPLIED_EXTENSIONS = /(\.([cm]?[jt]sx?|json|css))+$/;

/** Returns what the names that one import can match have in common. The bundler ignores case when it searches. */
export function stemOf(name: string): string {
  return name.toLowerCase().replace(IMPLIED_EXTENSIONS, '');
}

/** Returns a hash of the list of inputs, and of what they are now. */
export function stateOf(inputs: Inputs): string {
  return hashOf([
    JSON.stringify(inputs),
    // Installed files are too many to read in every command.
    inputs.files.map((file) => (isInstalled(file) ? stampOf(file) : fingerprintOf(file))).join(),
    JSON.stringify(inputs.lookups.map(([directory, stems]) => stateOfDirectory(directory, stems))),
    JSON.stringify(inputs.nodeImports.map(({ name, importer }) => resolveInNode(name, importer))),
  ]);
}

function stateOfDirectory(directory: string, stems: readonly string[]): readonly unknown[] {
  const entries = entriesMatching(directory, stems).map((entry) => [
    entry.name,
    entry.isSymbolicLink() ? realPathOf(join(directory, entry.name)) : entry.isDirectory(),
  ]);
  return [realPathOf(directory), entries];
}

export function entriesMatching(directory: string, stems: readonly string[]): readonly Dirent[] {
  const wanted = new Set(stems);
  try {
    const entries = readdirSync(directory, { withFileTypes: true });
    return wanted.has(ANY_STEM) ? entries : entries.filter(({ name }) => wanted.has(stemOf(name)));
  } catch {
    // The bundler too finds nothing in a directory that it cannot list.
    return [];
  }
}

export function realPathOf(path: string): string | null {
  try {
    return realpathSync.native(path);
  } catch {
    return null;
  }
}
