import { groupBy } from '../../collections/maps.js';
import type { Wait } from '../../sim/process/programs.js';
import { instant } from '../../text/quantities.js';
import { quoted } from '../reproduce.js';
import type { Core, Export, Inspection, NodeStacks } from '../results/inspection.js';
import { left, plural, printable, widest } from '../terminal/text.js';

/** How much of its stacks the report of a stall shows for each node. */
const IN_A_STALL = { groups: 5, frames: 6, nodes: 5 };
const EVERYTHING = { groups: Number.POSITIVE_INFINITY, frames: Number.POSITIVE_INFINITY };
/** An idle server waits for input and for timers, but seldom for a lock. */
const LOCK = /mutex|semacquire|chan send|rwlock|flock|fcntl|lock_wait/i;

/** Lists where the programs of each node wait. Equal waits are counted instead of repeated. */
export function formatStacks({ atUs, stacks }: Inspection): string {
  return [`Stacks at ${instant(atUs)}`, ...stacks.flatMap((node) => nodeLines(node, EVERYTHING))].join('\n');
}

/** The short form for the report of a stall. Nodes with equal stacks are listed together. */
export function stallStackLines(stacks: NodeStacks = []): readonly string[] {
  const nodes = stacks.filter(({ waits }) => waits?.length);
  if (nodes.length === 0) return [];
  const alike = [...groupBy(nodes, ({ waits }) => JSON.stringify(waits)).values()];
  const merged = alike.map((same) => ({ ...same[0]!, name: same.map(({ name }) => name).join(', ') }));
  const lines = merged.slice(0, IN_A_STALL.nodes).flatMap((node) => nodeLines(node, IN_A_STALL));
  return ['where the programs wait (replay --stacks shows every frame)', ...lines.map((line) => `  ${line}`)];
}

function nodeLines({ name, waits }: NodeStacks[number], most: typeof EVERYTHING): readonly string[] {
  if (waits === null) return [`${printable(name)} is down`];
  if (waits.length === 0) return [`${printable(name)} has no stack to show`];
  const groups = grouped(waits);
  const omitted = groups.length - most.groups;
  return [
    printable(name),
    ...groups
      .slice(0, most.groups)
      .flatMap(({ wait: { what, reason, frames }, count }) => [
        `  ${count} × ${printable(`${what}${reason === null ? '' : ` in ${reason}`}`)}`,
        ...frames.slice(0, most.frames).map((frame) => `      at ${printable(frame)}`),
      ]),
    ...(omitted > 0 ? [`  and ${plural(omitted, 'other stack')}`] : []),
  ];
}

/** Waits for locks come first, and then the most frequent waits. */
function grouped(waits: readonly Wait[]) {
  const groups = new Map<string, { readonly wait: Wait; count: number }>();
  for (const wait of waits) {
    const key = JSON.stringify(wait);
    groups.set(key, { wait, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  return [...groups.values()].sort((a, b) => Number(isLock(b.wait)) - Number(isLock(a.wait)) || b.count - a.count);
}

export function isLock({ reason, frames }: Wait): boolean {
  return LOCK.test([reason, ...frames.slice(0, 2)].join());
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
