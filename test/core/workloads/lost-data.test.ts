import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import type { Untyped } from '../../laws/verdicts/defects.ts';
import { builtIn, derived, sweepOf } from '../runner/rules/one-seed.ts';

const FAIL = { outcome: 'fail' };
const ok = (value: unknown = null) => ({ outcome: 'ok', value });

const settings = (clients: string, rest = '') =>
  `protocol: ./own.js\nclients: { ${clients} }\nrun: { for: 2s, settle: 1s, seed: 1 }\n${rest}`;

/** Applies the workload's model. */
class Server extends Node<Untyped, Untyped> {
  states = new Map<string, unknown>();

  onRequest(client: NodeId, { session, sequence, operation }: Untyped): void {
    this.respond(operation, (result) => this.send(client, { type: 'Reply', session, sequence, result }));
  }

  respond(operation: Untyped, reply: (result: object) => void): void {
    reply(this.execute(operation));
  }

  execute(operation: Untyped): object {
    const { model } = this.options;
    const effect = model.apply(this.states.get(operation.key) ?? model.initial, operation);
    this.states.set(operation.key, effect.state);
    return effect.ok ? ok(effect.value) : FAIL;
  }
}

function sweep(workload: string, node: typeof Server, clients = '', rest = '') {
  const definition = { name: 'own', about: 'One server.', nodes: 1, receives: { Request: true }, timers: {} };
  const own = defineProtocol({ ...definition, node, workloads: [workload] } as Untyped);
  return sweepOf(settings(`workload: ${workload}, ${clients}`, rest), own);
}

/** A server that replaces the execution of some operations. */
const executing = (replace: (operation: Untyped, server: Server, usual: () => object) => object | undefined) =>
  class extends Server {
    override execute(operation: Untyped): object {
      const usual = () => super.execute(operation);
      return replace(operation, this, usual) ?? usual();
    }
  };

describe('bank', () => {
  const isOdd = ({ value }: Untyped) => value?.amount % 2 === 1;

  it('fails a server that acknowledges transfers and applies none', () => {
    const forgetful = executing(({ f }) => (f === 'transfer' ? ok() : undefined));
    expect(sweep('bank', forgetful).violated).toEqual(['linearizable']);
  });

  it('lets a server abort any transfer, unless the transfer takes effect', () => {
    const aborting = executing((operation) => (isOdd(operation) ? FAIL : undefined));
    const lying = executing((operation, _, usual) => (isOdd(operation) ? usual() && FAIL : undefined));
    expect(sweep('bank', aborting).verdict).toBe('pass');
    expect(sweep('bank', lying).violated).toEqual(['linearizable']);
  });

  it('fails a commit protocol whose participants store nothing', () => {
    const { node } = builtIn('two-phase-commit');
    class Forgetful extends node.participant {
      write() {}
    }
    const own = derived('two-phase-commit', { node: { ...node, participant: Forgetful } });
    expect(sweepOf(settings('workload: bank'), own).violated).toContain('linearizable');
  });

  it('passes two-phase commit despite more unknown outcomes than a search could order', () => {
    const { verdict, details } = sweepOf(`protocol: two-phase-commit
clients: { workload: bank, count: 5, retry: { attempts: 1 } }
network: { loss: 10% }
run: { for: 6s }
expect: { always: [linearizable], eventually: [] }`);
    expect(verdict, details).toBe('pass');
  });
});

describe('kafka', () => {
  const COMMIT = 'commit_offsets';
  const LIST = 'list_committed_offsets';

  /** A server that keeps the committed offsets itself. */
  const keeping = (merge: (old: object, added: object) => object) =>
    executing(({ f, value }, { states }) => {
      const offsets = states.get('offsets') ?? {};
      if (f === COMMIT) states.set('offsets', merge(offsets, value));
      return f === COMMIT ? ok() : f === LIST ? ok(offsets) : undefined;
    });

  it.each([
    ['forgets every commit', () => ({}), /has no committed offset/],
    ['keeps only the first commit', (old: object, added: object) => ({ ...added, ...old }), /is committed up to/],
  ])('fails a server that %s', (_, merge, message) => {
    expect(sweep('kafka', keeping(merge)).failure).toMatch(message);
  });

  it('passes a server that keeps the highest commit, or the latest', () => {
    const latest = keeping((old, added) => ({ ...old, ...added }));
    for (const server of [Server, latest]) expect(sweep('kafka', server).verdict).toBe('pass');
  });

  it('passes a server whose listings catch up only in the settle phase', () => {
    const stale = executing(({ f }, server) =>
      f === LIST && (server as Untyped).now() < 2_500_000 ? ok({}) : undefined,
    );
    expect(sweep('kafka', stale).verdict).toBe('pass');
  });

  it('sends no listing if the mix has none', () => {
    const limited = executing(({ f }) => (f === LIST ? ok({ x1: 1e6 }) : undefined));
    expect(sweep('kafka', limited, 'mix: { send: 1, poll: 1 }').verdict).toBe('pass');
  });
});

describe('txn', () => {
  it('is inconclusive if only transactions that read commit', () => {
    const aborting = executing(({ value }) => (value.some(([step]: Untyped) => step !== 'r') ? FAIL : undefined));
    expect(sweep('txn', aborting).verdict).toBe('inconclusive');
    expect(sweep('txn', Server).verdict).toBe('pass');
  });
});

it.each([
  ['txn', ({ value }: Untyped) => value.some(([step]: Untyped) => step !== 'r')],
  ['bank', ({ f }: Untyped) => f === 'transfer'],
])('%s fails a server that aborts every update after a pause, unless it recovers', (workload, isUpdate) => {
  const abortingFor = (durationUs: number) =>
    class extends Server {
      untilUs = 0;
      override onResume(): void {
        this.untilUs = this.now() + durationUs;
      }
      override execute(operation: Untyped): object {
        return this.now() < this.untilUs && isUpdate(operation) ? FAIL : super.execute(operation);
      }
    };
  const paused = ['count: 1, rate: 10/s', 'faults: [{ at: 1s, pause: n1, for: 10ms }]'] as const;
  expect(sweep(workload, abortingFor(Infinity), ...paused).violated).toEqual(['progress']);
  expect(sweep(workload, abortingFor(500_000), ...paused).verdict).toBe('pass');
});

describe('a second response', () => {
  /** A server that follows each response with another one, or with none if `second` returns undefined. */
  const repeating = (second: (first: Untyped, operation: Untyped) => object | undefined) =>
    class extends Server {
      override respond(operation: Untyped, reply: (result: object) => void): void {
        const first = this.execute(operation);
        reply(first);
        const other = second(first, operation);
        if (other !== undefined) reply(other);
      }
    };
  /** Keeps the responses in order, so that the history itself is correct. */
  const inOrder = ['rate: 10/s', 'network: { fifo: true }'] as const;
  const writes = ({ value }: Untyped) => value.some(([step]: Untyped) => step !== 'r');
  const withOtherReads = ({ value }: Untyped) =>
    ok(value.map(([step, key, read]: Untyped) => [step, key, step === 'r' ? [...read, 0] : read]));

  it.each([
    ['ok after fail', 'register', repeating(({ outcome }) => (outcome === 'fail' ? ok() : undefined))],
    ['fail after ok', 'register', repeating((_, { f }) => (f === 'write' ? FAIL : undefined))],
    [
      'another fencing token',
      'lock',
      repeating(({ value }, { f }) => (f === 'acquire' && value ? ok({ token: value.token + 1 }) : undefined)),
    ],
    ['other reads of an update', 'txn', repeating((first, txn) => (writes(txn) ? withOtherReads(first) : undefined))],
  ])('fails with %s', (_, workload, server) => {
    expect(sweep(workload, server, ...inOrder).failure).toContain('two contradicting responses');
  });

  it.each([
    ['the same result', 'register', repeating((first) => first)],
    ['another value of a read', 'register', repeating((_, { f }) => (f === 'read' ? ok(-1) : undefined))],
    ['a value that the model ignores', 'register', repeating((_, { f }) => (f === 'write' ? ok(-1) : undefined))],
    [
      'other reads of a read-only txn',
      'txn',
      repeating((first, txn) => (writes(txn) ? undefined : withOtherReads(first))),
    ],
  ])('passes with %s', (_, workload, server) => {
    expect(sweep(workload, server, ...inOrder).verdict).toBe('pass');
  });

  it('may refuse a request after its client has sent the next one', () => {
    class RefusingOld extends Server {
      override onRequest(client: NodeId, request: Untyped): void {
        const { session, sequence } = request;
        if (sequence > 1) this.send(client, { type: 'Reply', session, sequence: sequence - 1, result: FAIL });
        super.onRequest(client, request);
      }
    }
    expect(sweep('register', RefusingOld).verdict).toBe('pass');
  });
});
