import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { metricsOf } from './cost.ts';

const FILE = 'test/fidelity/chain-cost.yaml';
/** Messages between clients and servers, which the metric leaves out. */
const OF_THE_CLIENT = 2;

function costOf(...settings: readonly string[]): number {
  const { 'messages-per-operation': messages, 'heartbeats-per-operation': heartbeats } = metricsOf(FILE, ...settings);
  return messages!.mean - heartbeats!.mean + OF_THE_CLIENT;
}

describe('a chain of t servers, one operation in flight', () => {
  it.each([2, 3, 5])('costs t+1 messages per update, t = %i', (servers) => {
    expect(costOf(`nodes=${servers}`)).toBeCloseTo(servers + 1, 1);
  });

  it('costs 2 messages per query for any chain length', () => {
    expect(costOf('nodes=5', 'clients.ask=[n5]', 'clients.mix.read=1', 'clients.mix.write=0')).toBe(2);
  });
});

interface TraceEvent {
  readonly timeUs: number;
  readonly kind: string;
  readonly node?: string;
  readonly message?: { readonly type: string };
}

function traceOf(file: string, ...overrides: readonly { path: string; value: string }[]): readonly TraceEvent[] {
  const text = readFileSync(file, 'utf8');
  const { scenarios } = loadScenarios({ file, text, registry: defaultRegistry(), overrides });
  return runSeed(scenarios[0]!, 1, { record: true }).record!.trace as unknown as readonly TraceEvent[];
}

it('only the tail replies to updates, although all servers learn that they committed', () => {
  const trace = traceOf(FILE, { path: 'run.for', value: '1s' });
  const answers = trace.filter(({ kind, message }) => kind === 'send' && message?.type === 'Reply');
  expect([...new Set(answers.map(({ node }) => node))]).toEqual(['n3']);
});

/** Returns the time from the master detecting a failure to the first matching event, in message delays. */
function delaysUntil(crashed: string, asked: string, isIt: (event: TraceEvent) => boolean): number {
  const file = 'test/fidelity/chain-outage.yaml';
  const settings = [
    { path: 'faults.0.crash', value: crashed },
    { path: 'clients.ask', value: `[${asked}]` },
  ];
  const trace = traceOf(file, ...settings);
  const noticed = trace.findIndex(({ kind }) => kind === 'suspect');
  const seen = trace.slice(noticed).find(isIt)!;
  return (seen.timeUs - trace[noticed]!.timeUs) / 10_000;
}

// These figures are from the paper's section on primary/backup protocols.
describe('excluding detection time, a chain of three is unavailable', () => {
  const isAnswer = ({ kind }: TraceEvent) => kind === 'ok';

  it('for 2 message delays after a head failure, until forwarded updates reach the new head', () => {
    const delays = delaysUntil('head', 'n3', ({ kind, node }) => kind === 'append' && node === 'n2');
    expect(delays).toBeGreaterThanOrEqual(2);
    // Updates arrive every half millisecond.
    expect(delays).toBeLessThan(2.3);
  });

  it('for 4 message delays after a middle server fails, until in-flight updates are acknowledged', () => {
    expect(delaysUntil('middle', 'n1', isAnswer)).toBe(4);
  });

  it('for 2 message delays after a tail failure, until its predecessor replies to pending requests', () => {
    expect(delaysUntil('tail', 'n1', isAnswer)).toBe(2);
  });
});
