import { describe, expect, it } from 'vitest';
import type { LivenessProperty } from '../../../src/core/checkers/liveness/property.ts';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import { erased } from '../../../src/core/models/registry.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { ProtocolSource } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import type { WorkloadDefinition } from '../../../src/core/workloads/workload.ts';
import { scenarioOf } from './scenario-of.ts';

const tickets: WorkloadDefinition = {
  name: 'tickets',
  about: 'Clients draw numbers.',
  model: erased({
    name: 'tickets',
    about: 'A machine that gives out 1, 2, 3, …',
    initial: 0,
    operations: { draw: { about: 'returns the next number', readOnly: false } },
    perKey: false,
    apply: (last: number) => ({ state: last + 1, ok: true, value: last + 1 }),
    observed: (_operation: string, value: unknown) => value,
  }),
  mix: { draw: 1 },
  properties: ['linearizable'],
  draw: (f) => ({ f, key: '', value: null }),
};

/** Holds if a client draws a number within the window. */
const drawn: LivenessProperty = {
  name: 'drawn',
  about: 'A number is drawn.',
  source: 'this test',
  needsClients: true,
  create({ world }) {
    let drawnUs: number | null = null;
    return {
      onOk: () => {
        drawnUs ??= world.now();
      },
      begin: () => {
        drawnUs = null;
      },
      end: ({ fromUs }) =>
        drawnUs === null
          ? { kind: 'late', nodes: [], message: 'no number was drawn.' }
          : { kind: 'met', tookUs: drawnUs - fromUs },
    };
  },
};

class Machine extends Node<Reply> {
  protected readonly last = this.disk.cell('last', 0);

  onRequest(client: NodeId, { session, sequence }: Request): void {
    this.last.value += 1;
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: this.last.value } });
  }
}

class Jammed extends Machine {
  override onRequest(): void {}
}

/** Restarts its numbering. */
class Forgetful extends Machine {
  override onRequest(client: NodeId, request: Request): void {
    if (this.last.value === 3) this.last.value = 0;
    super.onRequest(client, request);
  }
}

const source = (more: Partial<ProtocolSource<Request, never>> = {}) =>
  defineProtocol<Request, never>({
    name: 'ticket-machine',
    about: 'One server that gives out numbers.',
    nodes: 1,
    node: Machine,
    receives: { Request: true },
    timers: {},
    workloads: [tickets, 'counter'],
    liveness: [drawn],
    ...more,
  });

const violations = (node: typeof Machine, rest = '') =>
  runSeed(scenarioOf(`run: { for: 1s, settle: 1s, seeds: 1 }\n${rest}`, source({ node })), 1).result.violations;

describe('a protocol with its own workload and liveness property', () => {
  it('uses and checks both by default', () => {
    const scenario = scenarioOf('run: { for: 1s, settle: 1s, seeds: 1 }', source());
    expect(scenario.clients.workload).toBe(tickets);
    expect(scenario.expect.eventually.map(({ property }) => property)).toEqual(['drawn']);
    expect(scenario.expect.always.map(({ property }) => property)).toEqual(['linearizable']);
    expect(runSeed(scenario, 1).result).toMatchObject({ verdict: 'pass', violations: [] });
    expect(violations(Forgetful)).toMatchObject([{ property: 'linearizable' }]);
    expect(violations(Jammed)).toMatchObject([
      { property: 'drawn', message: expect.stringContaining('no number was') },
    ]);
  });

  it('can be the base of another definition', () => {
    const again = defineProtocol<Request, never>({
      ...source(),
      ...{ node: Machine, receives: { Request: true }, name: 'second-machine' },
    });
    expect(again).toEqual({ ...source(), name: 'second-machine' });
  });

  it('has no default expectations that need clients if there are none', () => {
    const scenario = scenarioOf('clients: { count: 0 }\nrun: { for: 1s, settle: 1s, seeds: 1 }', source());
    expect(scenario.expect.eventually).toEqual([]);
  });

  it.each([
    [{ workloads: [{ ...tickets, properties: ['linearisable'] }] }, /workload tickets: .*Did you mean 'linearizable'/],
    [{ workloads: [{ ...tickets, name: 'kv' }] }, /'kv' is the name of a built-in workload/],
  ])('gets errors for an invalid scenario', (more, message) => {
    expect(() => scenarioOf('run: { for: 1s, seeds: 1 }', source(more))).toThrow(message);
  });

  it.each([
    [{ workloads: [{ ...tickets, draw: undefined }] }, /'workloads\[0\]\.draw' is missing/],
    [{ workloads: [{ ...tickets, mix: { draw: 'often' } }] }, /'workloads\[0\]\.mix' is .*expected the weight/],
    [{ liveness: [{ ...drawn, create: undefined }] }, /'liveness\[0\]\.create' is missing/],
    [{ liveness: [5] }, /'liveness\[0\]' is 5; expected a liveness property/],
  ])('is rejected if its definition is incomplete', (more, message) => {
    expect(() => source(more as never)).toThrow(message);
  });
});
