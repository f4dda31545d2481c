import type { ProbeScenario } from '../model/scenario.ts';
import { CONNECTED_PROBE, FRAGILE_PROBE, PROBE } from '../probes/constants.ts';

const latency = '2..4ms';

export const ONE_CLIENT = { count: 1, rate: '50/s', timeout: '30ms', retry: { attempts: 1 } };

export const PLAIN: ProbeScenario = {
  protocol: { use: PROBE },
  clients: { count: 0 },
  network: { latency },
  disk: { sync: '2ms' },
  // The model knows the clocks and ticks of nodes that start together.
  run: { for: '150ms', settle: '50ms', start: 0 },
};

/** The scenarios to which the grid adds its faults. */
export const SETTINGS: readonly ProbeScenario[] = [
  PLAIN,
  { ...PLAIN, network: { latency, fifo: true }, disk: { sync: '0' }, clocks: { drift: '10%', offset: '1s' } },
  { ...PLAIN, protocol: { use: FRAGILE_PROBE }, network: { latency, bandwidth: '9KB/s' } },
  { ...PLAIN, protocol: { use: PROBE, cost: '3ms' }, network: { latency, fifo: true } },
  {
    ...PLAIN,
    protocol: { use: CONNECTED_PROBE },
    clients: ONE_CLIENT,
    regions: { east: ['n1', 'c1'], west: ['n2', 'n3'] },
    network: { latency, between: '12..14ms', links: [{ from: 'n3', to: 'n1', latency: '7ms', fifo: false }] },
  },
];
