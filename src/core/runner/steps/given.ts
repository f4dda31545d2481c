import type { Scenario } from '../../scenario/scenario.ts';
import type { Core } from '../../sim/core.ts';
import { syncAtOnce } from './disk-edits.ts';
import { ExampleError } from './example-error.ts';
import { crashOf, type SteeredRun } from './steering.ts';

/** Writes the given state to the disks, before any node starts. Listeners see the writes as they would in a run. */
export function writeGiven({ given }: Scenario, core: Core): void {
  if (given === undefined) return;
  for (const machine of core.machines.slice(0, given.servers)) {
    const { id, disk } = machine;
    const sync = () => syncAtOnce(machine, core);
    given.write({ id, disk, sync, observe: (observation) => core.report(id, observation) });
    sync();
  }
}

/**
 * Crashes the nodes that are given as down, after all nodes have started.
 *
 * @throws ExampleError if the given state breaks an invariant of the protocol
 */
export function enterGiven({ given }: Scenario, faults: SteeredRun['faults']): void {
  if (given === undefined) return;
  if (given.impossible !== null) throw new ExampleError('given', `this state cannot occur: ${given.impossible}.`);
  for (const name of given.down) faults.inject(crashOf(name));
}
