// What `replay --stacks`, `--export` and `--core` print.

import { instant } from '../../core/base/text/quantities.ts';
import { quoted } from '../reproduce.ts';
import type { Core, Export, Inspection } from '../results/inspection.ts';
import { left, plural, printable, widest } from '../terminal/text.ts';
import { nodeLines } from './stacks.ts';

const EVERYTHING = { groups: Number.POSITIVE_INFINITY, frames: Number.POSITIVE_INFINITY };

/** Lists where the programs of each node wait. Equal waits are counted instead of repeated. */
export function formatStacks({ atUs, stacks }: Inspection): string {
  return [`Stacks at ${instant(atUs)}`, ...stacks.flatMap((node) => nodeLines(node, EVERYTHING))].join('\n');
}

export function formatExport({ atUs, exported }: Inspection, directory: string): string {
  const paths = exported.map(({ path, kind }) => printable(`${within(directory, path)}${kind === 'log' ? '' : '/'}`));
  const lines = exported.map((each, at) => `  ${left(paths[at]!, widest(paths) + 2)}${exportInWords(each)}`);
  return [`Files at ${instant(atUs)}`, ...lines].join('\n');
}

function exportInWords({ kind, count, crashUs = 0 }: Export): string {
  if (kind === 'log') return `${plural(count, 'line')} of standard output and error`;
  const when = kind === 'before-crash' ? 'before' : 'after';
  return `${plural(count, 'file')}${kind === 'files' ? '' : `, just ${when} the crash at ${instant(crashUs)}`}`;
}

export function formatCores({ atUs, cores }: Inspection, directory: string): string {
  if (cores.length === 0) return `No native process runs at ${instant(atUs)}, so no core file was written.`;
  return [`Core files at ${instant(atUs)}`, ...cores.map((core) => `  ${gdbCommand(core, directory)}`)].join('\n');
}

function gdbCommand({ path, executable, libraries }: Core, directory: string): string {
  const folders = [...new Set(libraries.map((library) => library.slice(0, library.lastIndexOf('/'))))];
  const search = folders.length === 0 ? [] : ['-iex', `set solib-search-path ${folders.join(':')}`];
  const program = executable.isCopy ? within(directory, executable.path) : executable.path;
  return ['gdb', ...search, program, within(directory, path)].map(quoted).join(' ');
}

function within(directory: string, path: string): string {
  return `${directory.replace(/\/+$/, '')}/${path}`;
}
