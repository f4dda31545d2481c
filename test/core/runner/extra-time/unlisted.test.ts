// What a run finds although its scenario lists no property. Each defect has a correct twin that looks much like it.
import { describe, expect, it } from 'vitest';
import type { Reply, Request } from '../../../../src/core/models/client.ts';
import type { Json } from '../../../../src/core/models/model.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import type { ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { scenarioOf } from '../scenario-of.ts';
import { type Behaviour, damagedStore } from './damaged-store.ts';

const RESTART = 'run: { for: 2s }\nfaults: [{ at: 1s, crash: n1, for: 200ms }]';

function outcomeOf(protocol: ProtocolDefinition, text: string): string {
  const { verdict, violations } = runSeed(scenarioOf(text, protocol), 1).result;
  return [verdict, ...violations.map(({ property }) => property)].join(' ');
}

describe('a store that promises no liveness', () => {
  const outcome = (behaviour: Behaviour, expectation = '', fields = {}) =>
    outcomeOf(damagedStore(behaviour, { liveness: [], ...fields }), `${RESTART}\nexpect: { ${expectation} }`);
  const hangs: Behaviour = ({ hasRestarted }) => (hasRestarted ? 'ignore' : 'serve');

  it('fails if it never answers after a restart', () => {
    expect(outcome(hangs)).toBe('fail progress');
  });

  it.each(['mayStop: [all]', 'implied: []', 'eventually: []'])('may stop with %s', (expectation) => {
    expect(outcome(hangs, expectation)).toBe('pass');
  });

  it('passes if it answers again after a long grace period that its options show', () => {
    const options = { grace: { kind: 'duration', about: 'the wait after a restart', default: '90s' } };
    const waits: Behaviour = ({ hasRestarted, seconds }) => (hasRestarted && seconds < 91 ? 'ignore' : 'serve');
    expect(outcome(waits, '', { options })).toBe('pass');
  });

  it('fails if it rejects every write after a restart, but not if it does so without faults too', () => {
    const rejectsIf = (isBroken: (attempt: Parameters<Behaviour>[0]) => boolean) =>
      outcome((attempt) => (attempt.f === 'write' && isBroken(attempt) ? 'reject' : 'serve'), 'always: []');
    expect(rejectsIf(({ hasRestarted, seconds }) => hasRestarted && seconds > 1.5)).toBe('fail progress');
    expect(rejectsIf(({ seconds }) => seconds > 1.5)).toBe('pass');
  });

  it('is inconclusive if every request hangs without faults too', () => {
    expect(outcome(({ seconds }) => (seconds > 1.5 ? 'ignore' : 'serve'))).toBe('inconclusive');
  });
});

describe('a node class without clients', () => {
  function leading(leads: (hasRestarted: boolean) => 'always' | 'briefly' | 'never') {
    class Leader extends Node {
      override onStart(): void {
        const how = this.id === 0 ? leads(this.wallClock() > 0) : 'never';
        if (how !== 'never') this.becomes('leader', { epoch: 1 });
        if (how === 'briefly') this.setTimer('Done', 200_000);
      }

      onDoneTimeout(): void {
        this.becomes('follower', { epoch: 1 });
      }
    }
    const roles = { heldRoles: ['follower', 'leader'], leaderRole: 'leader' };
    const fields = { name: 'leading', about: 'n1 leads.', nodes: 3, receives: {}, timers: { Done: true } };
    return defineProtocol({ ...fields, ...roles, node: Leader } as never);
  }

  it('fails if nobody leads after a restart', () => {
    const forgets = leading((hasRestarted) => (hasRestarted ? 'never' : 'always'));
    expect(outcomeOf(forgets, RESTART)).toBe('fail leader');
  });

  it('passes if it needs no lasting leader without faults either', () => {
    const finishes = leading((hasRestarted) => (hasRestarted ? 'never' : 'briefly'));
    expect(outcomeOf(finishes, RESTART)).toBe('pass');
  });
});

describe('a primary with a lagging copy', () => {
  type Copy = { readonly type: 'Copy'; readonly key: string; readonly value: Json };

  function replicated(followerReads: boolean, promises = ['linearizable']) {
    class Replica extends Node<Reply | Copy> {
      private readonly data = new Map<string, Json>();

      onRequest(client: NodeId, { session, sequence, operation: { f, key, value } }: Request): void {
        const reply = (result: Reply['result']) => this.send(client, { type: 'Reply', session, sequence, result });
        if (f === 'read' && (this.id === 0 || followerReads)) {
          reply({ outcome: 'ok', value: this.data.get(key) ?? null });
        } else if (this.id === 0) {
          this.data.set(key, value as Json);
          this.send(this.nodes[1]!, { type: 'Copy', key, value: value as Json });
          reply({ outcome: 'ok', value: null });
        } else {
          reply({ outcome: 'redirect', hint: 0 });
        }
      }

      onCopy(_: NodeId, { key, value }: Copy): void {
        this.data.set(key, value);
      }
    }
    const fields = { name: 'copied', about: 'Copies writes.', nodes: 2, receives: { Request: true, Copy: true } };
    const load = { workloads: ['register'], unsupportedOperations: ['cas'], promises: () => promises };
    return defineProtocol({ ...fields, ...load, timers: {}, node: Replica } as never);
  }
  const withClients = (fields: string) =>
    `clients: { count: 1${fields} }\nrun: { for: 1s, settle: 1s }\nnetwork: { links: [{ from: n1, to: n2, latency: 200ms }] }`;

  it('fails with the default clients if the copy serves reads', () => {
    expect(outcomeOf(replicated(true), withClients(''))).toBe('fail linearizable');
  });

  it('passes if the copy redirects them', () => {
    expect(outcomeOf(replicated(false), withClients(''))).toBe('pass');
  });

  it('passes if the scenario says that each client keeps its server', () => {
    expect(outcomeOf(replicated(true), withClients(', ask: sticky'))).toBe('pass');
  });
});
