import type { Wait } from '../../core/sim/process/programs.ts';
import type { NodeStacks } from '../results/inspection.ts';
import { plural, printable } from '../terminal/text.ts';

/** How much of its stacks the report of a stall shows for each node. */
const IN_A_STALL = { groups: 5, frames: 6, nodes: 5 };
/** An idle server waits for input and for timers, but seldom for a lock. */
const LOCK = /mutex|semacquire|chan send|rwlock|flock|fcntl|lock_wait/i;

/** The short form for the report of a stall. Nodes with equal stacks are listed together. */
export function stallStackLines(stacks: NodeStacks = []): readonly string[] {
  const nodes = stacks.filter(({ waits }) => waits?.length);
  if (nodes.length === 0) return [];
  const alike = [...Map.groupBy(nodes, ({ waits }) => JSON.stringify(waits)).values()];
  const merged = alike.map((same) => ({ ...same[0]!, name: same.map(({ name }) => name).join(', ') }));
  const lines = merged.slice(0, IN_A_STALL.nodes).flatMap((node) => nodeLines(node, IN_A_STALL));
  return ['where the programs wait (replay --stacks shows every frame)', ...lines.map((line) => `  ${line}`)];
}

export function nodeLines(
  { name, waits }: NodeStacks[number],
  most: { readonly groups: number; readonly frames: number },
): readonly string[] {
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
