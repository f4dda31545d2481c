// Every node of a test evaluates the whole test file. This version of `simulation` then selects the node's program.
import type { FaultRecovery, FaultRequest } from '../../../../../faults/requests.js';
import type { AsyncNode } from '../../api.js';
import { system } from '../support.js';
import { DEFAULT_WITHIN_MS, type Simulated, type SimulationBody, type SimulationSetup, TEST_ROLE } from './api.js';

const ENDINGS = ['crash', 'kill', 'stop'];

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export function simulation(name: string, setup: SimulationSetup, body: SimulationBody): void {
  if (name !== (system.port.options as { readonly simulation?: string }).simulation) return;
  if (system.main !== null) throw new Error(`Two simulations in this file are named '${name}'. Rename one.`);
  system.main = async (node) => {
    const host = Object.keys(setup.hosts).find((role) => node.nodesOf(role).includes(node.name));
    if (host === undefined) return runTest(node, setup, body);
    const start = setup.hosts[host]!;
    const main = typeof start === 'function' ? system.mainIn(await start(node)) : null;
    return main?.(node);
  };
}

/** Scenarios are run by the test runner, not by the nodes. */
export function scenario(): void {}
export const check = system.missing('check inside a simulation', null);

async function runTest(node: AsyncNode, { hosts, within = DEFAULT_WITHIN_MS }: SimulationSetup, body: SimulationBody) {
  const sim = controlsOf(node, [...Object.keys(hosts), TEST_ROLE]);
  const late = sim.sleep(within).then(() => {
    throw new Error(`The test did not finish within ${within} ms of virtual time. To allow more time, raise 'within'.`);
  });
  // Wait for a millisecond, so that the hosts start before the body runs.
  await Promise.race([sim.sleep(1).then(() => body(sim)), late]);
  // Pause all nodes, so that nothing that happens after the test can affect its result.
  node.observe({ kind: 'test:fault', verb: 'pause', groups: [node.nodes] } as never);
}

function controlsOf(node: AsyncNode, roles: readonly string[]): Simulated {
  const ended = new Set<string>();
  const nodesIn = (hosts: string | readonly string[]) =>
    [hosts].flat().flatMap((host) => {
      if (roles.includes(host)) return node.nodesOf(host);
      if (node.nodes.includes(host)) return host;
      throw new TypeError(`There is no host '${host}'. Hosts: ${roles.join(', ')}.`);
    });
  /**
   * Requests a fault or a recovery. It takes effect after the current event, so the promise resolves in a later event.
   */
  const report = (observation: FaultRequest | FaultRecovery) => {
    node.observe(observation as never);
    return new Promise<void>((resolve) => setImmediate(resolve));
  };
  const start = (verb: string, ...groups: (readonly string[])[]) => report({ kind: 'test:fault', verb, groups });
  const recover = (verbs: readonly string[], nodes: readonly string[]) =>
    report({ kind: 'test:recovery', verbs, nodes });
  const end = (verb: string) => async (host: string) => {
    for (const name of nodesIn(host)) {
      ended.add(name);
      await start(verb, [name]);
    }
  };
  return {
    node,
    crash: end('crash'),
    kill: end('kill'),
    stop: end('stop'),
    async restart(host) {
      for (const name of nodesIn(host)) if (!ended.delete(name)) await start('crash', [name]);
      await recover(ENDINGS, nodesIn(host));
    },
    async pause(host) {
      for (const name of nodesIn(host)) await start('pause', [name]);
    },
    resume: async (host) => recover(['pause'], nodesIn(host)),
    isolate: async (host) => start('isolate', nodesIn(host)),
    partition: async (one, other) => start('partition', nodesIn(one), nodesIn(other)),
    heal: () => recover(['isolate', 'partition'], node.nodes),
    sleep,
  };
}
