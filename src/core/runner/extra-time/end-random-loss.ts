// After the end of a run, the network stops losing messages, so that loss cannot be the reason why something does not work.
import type { Scenario } from '../../scenario/scenario.ts';
import type { Simulation } from '../../sim/simulation.ts';

/** Ends random loss, corruption and duplication. Permanent faults stay, and so does a link that loses every message. */
export function endRandomLoss(simulation: Simulation, { expect: { calmLatency, calmSync } }: Scenario): void {
  const onlyIfCertain = (probability: number) => (probability === 1 ? 1 : 0);
  simulation.network.reconfigure((link) => ({
    ...link,
    latency: calmLatency ?? link.latency,
    loss: onlyIfCertain(link.loss),
    corrupt: onlyIfCertain(link.corrupt),
    duplicate: 0,
  }));
  if (calmSync !== undefined) simulation.executor.syncDuration = calmSync;
}
