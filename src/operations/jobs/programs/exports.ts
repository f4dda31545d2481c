/** Lists the files that `replay --export` and `replay --core` write. */

import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { SparseFile } from '../../../core/sim/process/programs.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import { type FileImage, type Image, PAGE_BYTES, textOf } from '../../../programs/index.ts';
import type { Core, Export } from '../../../report/results/inspection.ts';

/** A path is relative to the output directory, and has one character per byte. A directory precedes its contents. */
export type Entry = { readonly path: string } & (
  | { readonly type: 'directory'; readonly mode: number }
  | { readonly type: 'file'; readonly mode: number; readonly content: SparseFile }
  | { readonly type: 'symlink'; readonly target: string }
);

/** Replaces the earlier output of the same kind in a directory. Returns the reason if it cannot, and otherwise null. */
export type WriteEntries = (
  directory: string,
  kind: 'export' | 'core',
  entries: readonly Entry[],
) => Interruptible<string | null>;

const encoder = new TextEncoder();
const bytesOf = (text: string) => textOf(encoder.encode(text));

/** Keeps what an export needs from before its time: the logs, and the files around each node's latest crash. */
export class FileWatch {
  private readonly logs = new Map<NodeId, string[]>();
  private readonly crashes = new Map<NodeId, { atUs: Microseconds; before: Image; after: Image }>();

  readonly listener: Listener = {
    onStderr: (node, text, original) => this.log(node, original ?? text),
    onConsoleOutput: (node: NodeId, { text }: { readonly text: string }) => this.log(node, text),
  } as Listener;

  private log(node: NodeId, line: string): void {
    this.logs.getOrInsert(node, []).push(line);
  }

  attach(simulation: Simulation): void {
    for (const node of simulation.servers) {
      const disk = simulation.diskOf(node);
      disk.watchesCrash = () => {
        const before = disk.fileStore!.copy() as Image;
        return () => this.crashes.set(node, { atUs: simulation.now(), before, after: disk.fileStore!.copy() as Image });
      };
    }
  }

  collect(simulation: Simulation, nodes: readonly NodeId[]) {
    const parts = nodes.flatMap((id): { readonly exported: Export; readonly entries: readonly Entry[] }[] => {
      const [node, { fileStore }, crash] = [simulation.nameOf(id), simulation.diskOf(id), this.crashes.get(id)];
      const tree = (kind: Export['kind'], image: Image, crashUs?: number) => {
        const path = kind === 'files' ? node : `${node}.${kind}`;
        const entries = [...entriesOf(image, [bytesOf(path)])];
        const count = entries.filter(({ type }) => type === 'file').length;
        return { exported: { path, node, kind, count, ...(crashUs !== undefined && { crashUs }) }, entries };
      };
      // This call brings the stores to mapped files into the files.
      fileStore?.endProcess();
      const [lines, path] = [this.logs.get(id) ?? [], `${node}.log`];
      return [
        ...(fileStore === null ? [] : [tree('files', fileStore.copy() as Image)]),
        ...(crash
          ? [tree('before-crash', crash.before, crash.atUs), tree('after-crash', crash.after, crash.atUs)]
          : []),
        {
          exported: { path, node, kind: 'log', count: lines.length },
          entries: [{ type: 'file', path: bytesOf(path), mode: 0o644, content: textFile(lines) }],
        },
      ];
    });
    return { exported: parts.map(({ exported }) => exported), entries: parts.flatMap(({ entries }) => entries) };
  }
}

function* entriesOf(image: Image, names: readonly string[]): Generator<Entry> {
  const path = names.join('/');
  if (image.isMirror) return;
  if (image.type === 'file') yield { type: 'file', path, mode: image.mode ?? 0o644, content: contentOf(image) };
  if (image.type === 'symlink') yield { type: 'symlink', path, target: withinNode(image.target, names.length - 2) };
  if (image.type !== 'directory') return;
  yield { type: 'directory', path, mode: image.mode ?? 0o755 };
  for (const name of image.entries.keys()) {
    const inner = image.entries.get(name);
    if (inner !== undefined) yield* entriesOf(inner, [...names, name]);
  }
}

/** Rewrites the target of a link, so that a tool that follows it stays in the node's directory. */
function withinNode(target: string, depth: number): string {
  const names: string[] = [];
  let up = target.startsWith('/') ? depth : 0;
  for (const name of target.split('/')) {
    if (name !== '..') names.push(...(name === '' || name === '.' ? [] : [name]));
    else if (names.pop() === undefined) up = Math.min(depth, up + 1);
  }
  return [...Array<string>(up).fill('..'), ...names].join('/') || '.';
}

function contentOf({ size, pages }: FileImage): SparseFile {
  return {
    size,
    *chunks() {
      for (const [page, bytes] of pages) {
        if (page * PAGE_BYTES < size) yield [page * PAGE_BYTES, bytes.subarray(0, size - page * PAGE_BYTES)];
      }
    },
  };
}

function textFile(lines: readonly string[]): SparseFile {
  const bytes = encoder.encode(lines.map((line) => `${line}\n`).join(''));
  return { size: bytes.length, chunks: () => [[0, bytes]] };
}

export function coresOf(simulation: Simulation, nodes: readonly NodeId[]) {
  const [cores, entries]: [Core[], Entry[]] = [[], []];
  for (const node of nodes) {
    for (const { name, core, executable, libraries } of simulation
      .programsOf(node)
      .flatMap((each) => each.cores?.() ?? [])) {
      const stem = `${simulation.nameOf(node)}.${name}`.replace(/[^\w.-]/g, '_');
      const [path, isCopy] = [`${stem}.core`, typeof executable !== 'string'];
      entries.push({ type: 'file', path, mode: 0o600, content: core });
      if (typeof executable !== 'string') entries.push({ type: 'file', path: stem, mode: 0o755, content: executable });
      cores.push({ path, executable: { path: isCopy ? stem : (executable as string), isCopy }, libraries });
    }
  }
  return { cores, entries };
}
