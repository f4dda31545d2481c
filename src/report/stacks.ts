import type { Inspection } from '../jobs/inspect.js';
import type { Wait } from '../sim/process/programs.js';
import { printable } from './terminal/text.js';

/** Lists where the programs of each node wait. Equal waits are counted instead of repeated. */
export function formatStacks({ atUs, nodes }: Inspection): string {
  const lines = nodes.flatMap(({ name, waits }) => {
    if (waits === null) return `${name} is down`;
    return waits.length === 0 ? `${name} has no stack to show` : [name, ...grouped(waits)];
  });
  return [`Stacks at ${(atUs / 1e6).toFixed(3)} s`, ...lines.map(printable)].join('\n');
}

function grouped(waits: readonly Wait[]): readonly string[] {
  const groups = new Map<string, { readonly wait: Wait; count: number }>();
  for (const wait of waits) {
    const key = JSON.stringify(wait);
    groups.set(key, { wait, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  return [...groups.values()].flatMap(({ wait: { what, reason, frames }, count }) => [
    `  ${count} × ${what}${reason === null ? '' : ` in ${reason}`}`,
    ...frames.map((frame) => `      at ${frame}`),
  ]);
}
