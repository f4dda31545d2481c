import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { perfetto } from '../../../src/report/traces/perfetto.ts';
import { shiviz } from '../../../src/report/traces/shiviz.ts';

const text = `scenario: traced
protocol: raft
nodes: 3
clients: { count: 2, rate: 20/s }
network: { loss: 5%, duplicate: 5% }
run: { for: 2s, settle: 1s }
faults:
  - { at: 1s, crash: leader, for: 300ms }
  - { at: 1100ms, pause: n2, for: 300ms }
`;
const [scenario] = loadScenarios({ file: 'traced.yaml', text, registry: defaultRegistry() }).scenarios;
const { trace } = runSeed(scenario!, 3, { record: true }).record!;

describe('a trace for ShiViz', () => {
  const log = [...shiviz.write(trace, scenario!)].join('');
  // These are ShiViz's default pattern and the requirements that its ModelGraph places on clocks.
  const events = [...log.trim().matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/gm)].map(({ groups }) => {
    return { host: groups!.host!, event: groups!.event!, clock: JSON.parse(groups!.clock!) as Record<string, number> };
  });

  it('matches the default pattern, event by event', () => {
    expect(events).toHaveLength(trace.filter(({ node, kind }) => node !== null && kind !== 'drop').length);
    expect(new Set(events.map(({ host }) => host))).toEqual(new Set(['n1', 'n2', 'n3', 'c1', 'c2']));
  });

  it('has clocks that start at 1, increase by 1 and refer only to past events', () => {
    const times = new Map<string, number>();
    for (const { host, clock } of events) {
      expect(clock[host]).toBe((times.get(host) ?? 0) + 1);
      times.set(host, clock[host]!);
      for (const [other, time] of Object.entries(clock)) expect(time).toBeLessThanOrEqual(times.get(other) ?? 0);
    }
  });

  it('"merges the sender\'s clock into the receiver\'s"', () => {
    const sentBy = (index: number) => trace.find(({ kind, id }) => kind === 'send' && id === told[index]!.id)!;
    const told = trace.filter(({ node, kind }) => node !== null && kind !== 'drop');
    const arrivals = told.flatMap(({ kind }, index) => (kind === 'deliver' ? [index] : []));
    expect(arrivals.length).toBeGreaterThan(100);
    for (const index of arrivals) {
      const { clock } = events[told.indexOf(sentBy(index))]!;
      for (const [node, time] of Object.entries(clock)) expect(events[index]!.clock[node]).toBeGreaterThanOrEqual(time);
    }
  });
});

describe('a trace for Perfetto', () => {
  interface Event {
    readonly ph: string;
    readonly name: string;
    readonly pid: number;
    readonly tid: number;
    readonly ts: number;
    readonly dur: number;
    readonly id?: number;
  }
  const { traceEvents: events } = JSON.parse([...perfetto.write(trace, scenario!)].join('')) as {
    traceEvents: readonly Event[];
  };
  const of = (...phases: readonly string[]) => events.filter(({ ph }) => phases.includes(ph));
  const slices = of('X');

  it('has properly nested slices in each thread', () => {
    expect(slices.length).toBeGreaterThan(300);
    for (const tid of new Set(slices.map((slice) => slice.tid))) {
      const open: number[] = [];
      const ordered = slices.filter((slice) => slice.tid === tid).sort((a, b) => a.ts - b.ts || b.dur - a.dur);
      for (const { ts, dur } of ordered) {
        while (open.length > 0 && open.at(-1)! <= ts) open.pop();
        expect(ts + dur).toBeLessThanOrEqual(open.at(-1) ?? Number.POSITIVE_INFINITY);
        open.push(ts + dur);
      }
    }
  });

  it('has arrows that begin and end in slices', () => {
    const starts = new Map(of('s').map((arrow) => [arrow.id, arrow]));
    expect(starts.size).toBeGreaterThan(100);
    const at = new Set(slices.map(({ tid, ts }) => `${tid} ${ts}`));
    for (const { id, tid, ts } of of('f')) {
      expect(starts.get(id)!.ts).toBeLessThanOrEqual(ts);
      expect(at).toContain(`${tid} ${ts}`);
    }
    for (const { tid, ts } of starts.values()) expect(at).toContain(`${tid} ${ts}`);
  });

  it('names the nodes, their roles and the faults', () => {
    expect(of('M').filter(({ name }) => name === 'thread_name')).toHaveLength(6);
    expect(slices.map(({ name }) => name)).toEqual(expect.arrayContaining(['leader of term 1', 'down', 'paused']));
    expect(of('b')).toHaveLength(2);
    expect(of('e')).toHaveLength(2);
  });
});
