import { expect, it } from 'vitest';
import { median, runsOf } from '../protocols/presets/run.ts';
import { sized } from '../size.ts';

const consul = 'consul, raft_prevote_disabled: true, raft_multiplier:';
const etcd = 'etcd, heartbeat-interval: 500, election-timeout: 2500';
const patroni = 'patroni, ttl: 20, loop_wait: 5, retry_timeout: 5';

/** Settings, fault, the time that the cluster needs to start in seconds, and the measured median of docs/evidence/fidelity.md. */
const setups = [
  [`${consul} 1`, 'kill: leader', 6, 3139],
  ['patroni, synchronous_mode: true', 'kill: backup', 20, 4653],
  [`${consul} 1`, 'stop: leader', 6, 3106],
  [`${consul} 1`, 'pause: leader', 6, 3174],
  [`${consul} 5`, 'kill: leader', 25, 15_437],
  [`${consul} 5`, 'pause: leader', 25, 15_729],
  [`${consul} 5`, 'stop: leader', 25, 15_917],
  [etcd, 'kill: leader', 10, 3050],
  [etcd, 'pause: leader', 10, 3970],
  ['patroni', 'kill: primary', 20, 27_611],
  ['patroni', 'pause: primary', 20, 27_457],
  [patroni, 'kill: primary', 10, 19_480],
  [patroni, 'pause: primary', 10, 21_140],
] as const;

it.each(setups.slice(0, sized(2, setups.length)))(
  '%s, %s: the median outage of a writer',
  (preset, fault, start, measured) => {
    const isPatroni = preset.startsWith('patroni');
    const runs = runsOf(
      `protocol: { preset: ${preset} }
nodes: ${isPatroni ? 2 : 3}
network: { latency: 100us..1ms }
clients: { count: 1, rate: 10/s, mix: { write: 1 }, timeout: ${isPatroni ? '2s' : '500ms'}, retry: { attempts: 5000, backoff: 50ms, longest: 50ms } }
run: { for: ${Math.ceil(start * 1.5 + Math.max(12_000, measured * 2) / 1000)}s, settle: 0 }
faults: [{ at: ${start}..${start * 1.5}s, ${fault}, for: forever }]
expect: { always: [], eventually: [] }`,
      60,
    );
    const predicted = median(runs, 'unavailability') / 1000;
    const isKnownMiss = preset === etcd && fault === 'pause: leader';
    expect(Math.abs(predicted / measured - 1), `predicted ${predicted} ms`).toBeLessThan(isKnownMiss ? 0.2 : 0.15);
  },
);
