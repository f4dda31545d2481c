import type { Operation } from '../../models/model.ts';
import { drawIndex } from '../../sim/random/random.ts';
import type { Caller, Cluster, MaelstromPlan, OperationGenerator } from './generator.ts';
import { KafkaGenerator } from './kafka.ts';
import { KeyPool } from './key-pool.ts';

type Create = (plan: MaelstromPlan, cluster: Cluster) => OperationGenerator;

const READ: Operation = { f: 'read', key: '', value: null };

/**
 * Each client reads from its own server. If there are fewer clients than servers, the clients also read from the
 * remaining servers.
 */
function finalReads({ servers, clients }: Cluster): NonNullable<OperationGenerator['final']> {
  return ({ index }, count) => {
    const server = index + count * clients;
    return count === 0 || server < servers ? { operation: READ, server } : null;
  };
}

function set(f: string): Create {
  return (_, cluster) => {
    let element = -1;
    const add = () => {
      element += 1;
      return { f, key: '', value: element };
    };
    return { next: ({ random }) => (random() < 0.5 ? add() : READ), final: finalReads(cluster) };
  };
}

/** Deltas range from -5 to 4. A delta below `least` is discarded, so a grow-only counter has more reads than updates. */
function counter(least: number): Create {
  const next = (caller: Caller): Operation => {
    if (caller.random() < 0.5) return READ;
    const delta = drawIndex(caller.random, 10) - 5;
    return delta < least ? next(caller) : { f: 'increment', key: '', value: delta };
  };
  return (_, cluster) => ({ next, final: finalReads(cluster) });
}

function transactions(write: string): Create {
  return (plan) => {
    const keys = new KeyPool(plan);
    return {
      ...(write === 'w' && { normalized: zeroAsNull }),
      next({ random }) {
        const steps = Array.from({ length: 1 + drawIndex(random, plan.maxTxnLength) }, () => keys.draw(random));
        return {
          f: 'txn',
          key: '',
          value: steps.map(({ key, value }) => [value === null ? 'r' : write, `x${key}`, value]),
        };
      },
    };
  };
}

/**
 * Many programs return 0 for a register that has no value. No client writes 0, and Maelstrom's checker ignores such a
 * read, so it is treated as a read of the initial value.
 */
function zeroAsNull(steps: unknown, warn: (message: string) => void): unknown {
  const isZero = (step: unknown) => Array.isArray(step) && step[0] === 'r' && step[2] === 0;
  if (!Array.isArray(steps) || !steps.some(isZero)) return steps;
  warn(
    'a read returned 0, which no client writes. ' +
      'The checker treats this result as null, the value of a key that does not exist',
  );
  return steps.map((step) => (isZero(step) ? ['r', step[1], null] : step));
}

/** Jepsen retires a key after this many processes have used it, which keeps the linearizability check tractable. */
const PROCESSES_PER_KEY = 20;

/**
 * Each key is used by a group that has two clients per server. Half of these clients only read
 * (jepsen.tests.linearizable-register).
 */
const registers: Create = (_, { servers, clients }) => {
  const size = 2 * servers;
  const groups = Array.from({ length: Math.ceil(clients / size) }, (_, key) => ({ key, processes: size }));
  return {
    next({ index, random }) {
      const key = `x${groups[Math.floor(index / size)]!.key}`;
      if (index % size >= servers) return { ...READ, key };
      const value = () => drawIndex(random, 5);
      return random() < 1 / 3 ? { f: 'write', key, value: value() } : { f: 'cas', key, value: [value(), value()] };
    },
    timedOut({ index }, { f }) {
      const group = groups[Math.floor(index / size)]!;
      if (f === 'read') return;
      group.processes += 1;
      if (group.processes <= PROCESSES_PER_KEY) return;
      group.key += groups.length;
      group.processes = size;
    },
  };
};

/** The generators of Maelstrom's workloads (src/maelstrom/workload), by workload name. */
export const generators: Readonly<Record<string, Create>> = {
  broadcast: set('broadcast'),
  echo: () => ({ next: ({ random }) => ({ f: 'echo', key: '', value: `Please echo ${drawIndex(random, 128)}` }) }),
  'g-counter': counter(0),
  'g-set': set('add'),
  kafka: (plan) => new KafkaGenerator(plan),
  'lin-kv': registers,
  'pn-counter': counter(-5),
  'txn-list-append': transactions('append'),
  'txn-rw-register': transactions('w'),
  'unique-ids': () => ({ next: () => ({ f: 'generate', key: '', value: null }) }),
};
