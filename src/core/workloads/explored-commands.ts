import type { Operation } from '../models/model.ts';
import type { ExploredCommand, WorkloadDefinition } from './workload.ts';

/** The second round overwrites what the first has written. */
const ROUNDS = 2;
/** The random number for commands in turn. With 0, a counter would be incremented by 0. */
const CHANCE_IN_TURN = 0.7;

/** The commands of the default clients. Two operations can conflict, and keep the search small. */
export function concurrentCommands(workload: WorkloadDefinition): readonly (readonly Operation[])[] {
  const [first, second = first] = Object.keys(workload.mix);
  return (workload.explored ?? (first === undefined ? [] : [[first], [second!]])).map((commands, index) =>
    commands.map((command) =>
      operationOf(command, workload, { unique: index + 1, client: `c${index + 1}`, chance: 0 }),
    ),
  );
}

/**
 * The commands of a single client that uses every operation. By default, each update is followed by every read.
 *
 * @param mix the scenario's weights, because a server need not implement an operation that has none
 */
export function commandsInTurn(workload: WorkloadDefinition, mix: WorkloadDefinition['mix']): readonly Operation[] {
  const used = Object.keys(mix).filter((f) => mix[f]! > 0);
  const reads = used.filter((f) => workload.model.operations[f]?.readOnly);
  const updates = used.filter((f) => !reads.includes(f));
  const round = updates.length === 0 ? reads : updates.flatMap((f) => [f, ...reads]);
  return (workload.inTurn ?? Array.from({ length: ROUNDS }, () => round).flat())
    .map((command, at) => operationOf(command, workload, { unique: at + 1, client: 'c1', chance: CHANCE_IN_TURN }))
    .filter(({ f }) => used.includes(f));
}

function operationOf(
  command: ExploredCommand,
  workload: WorkloadDefinition,
  source: { readonly unique: number; readonly client: string; readonly chance: number },
): Operation {
  const key = workload.model.perKey ? 'x1' : '';
  if (typeof command !== 'string') return { f: command.f, key, value: command.value };
  return workload.draw(command, key, { ...source, known: null, keys: 1 });
}
