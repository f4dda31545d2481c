import { it } from 'node:test';
import type { SimulationBody, SimulationSetup } from '../../programs/index.ts';
import { callerOf, runSimulation, TIMEOUT_MS } from './simulation.ts';

export type {
  HostProgram,
  Simulated,
  SimulationBody,
  SimulationSetup,
} from '../../programs/index.ts';

/** Defines a test of `node:test` that runs its hosts and its body as simulated nodes, once per seed. */
export function simulation(name: string, setup: SimulationSetup, _body: SimulationBody): void {
  const file = callerOf(simulation);
  void it(name, { timeout: setup.timeout ?? TIMEOUT_MS }, ({ signal }) => runSimulation(name, setup, file, signal));
}
