import { E } from '../errno.js';
import { OWNER, OWNER_DIED, WAITERS } from '../kernel/futexes.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { deadlineAfter, deadlineAt } from '../kernel/time.js';
import { ints, longs } from '../memory.js';

const OPERATION = {
  wait: 0,
  wake: 1,
  requeue: 3,
  compareRequeue: 4,
  wakeOp: 5,
  lock: 6,
  unlock: 7,
  tryLock: 8,
  waitBits: 9,
  wakeBits: 10,
  lock2: 13,
};
const [PRIVATE, WALL_CLOCK] = [128, 256];

/** Applies the operation that FUTEX_WAKE_OP encodes, and returns whether its comparison holds. */
function operate({ memory }: Thread, address: number, code: number): boolean {
  const old = memory.int(address);
  const [argument, compared] = [(code << 8) >> 20, (code << 20) >> 20];
  const operand = code & (1 << 31) ? 1 << argument : argument;
  memory.put(
    address,
    ints([operand, old + operand, old | operand, old & ~operand, old ^ operand][(code >> 28) & 7] ?? old),
  );
  return (
    [old === compared, old !== compared, old < compared, old <= compared, old > compared, old >= compared][
      (code >> 24) & 15
    ] ?? false
  );
}

/** Takes a priority-inheriting mutex. Threads have no priorities, so it is an ordinary one that holds its owner's ID. */
function lock(thread: Thread, address: number, key: string, deadline: number | null, followsWallClock = false): number {
  const { memory, kernel, id } = thread;
  const value = memory.int(address);
  if ((value & OWNER) === id) return E.EDEADLK;
  if ((value & OWNER) === 0) return memory.put(address, ints(id | (value & (OWNER_DIED | WAITERS))));
  if (deadline === null) return E.EAGAIN;
  memory.put(address, ints(value | WAITERS));
  return kernel.futexes.wait(thread, key, -1, { deadline, followsWallClock, timedOut: E.ETIMEDOUT, restarts: 'never' });
}

function unlock({ memory, kernel, id }: Thread, address: number, key: string): number {
  if ((memory.int(address) & OWNER) !== id) return E.EPERM;
  const [next] = kernel.futexes.waiters(key);
  kernel.futexes.wake(key, 1);
  return memory.put(address, ints(next === undefined ? 0 : next.id | WAITERS));
}

const futex: Call = (thread, address, operation, value, timeout, other, bits) => {
  const { kernel, memory } = thread;
  const { futexes } = kernel;
  if (address % 4 !== 0) return E.EINVAL;
  const keyOf = (at: number) => futexes.keyOf(thread, at, (operation & PRIVATE) !== 0);
  const [key, command, isWall] = [keyOf(address), operation & 127, (operation & WALL_CLOCK) !== 0];
  switch (command) {
    case OPERATION.wait:
    case OPERATION.waitBits: {
      const isPlain = command === OPERATION.wait;
      if (!isPlain && (bits | 0) === 0) return E.EINVAL;
      const deadline = isPlain ? deadlineAfter(thread, timeout) : deadlineAt(thread, timeout, isWall);
      if (memory.int(address) !== (value | 0)) return E.EAGAIN;
      return futexes.wait(thread, key, isPlain ? -1 : bits | 0, {
        deadline,
        followsWallClock: isWall && !isPlain,
        timedOut: E.ETIMEDOUT,
        restarts: timeout === 0,
      });
    }
    case OPERATION.wake:
    case OPERATION.wakeBits:
      return futexes.wake(key, Math.max(1, value | 0), command === OPERATION.wake ? -1 : bits | 0);
    case OPERATION.requeue:
    case OPERATION.compareRequeue:
      if (command === OPERATION.compareRequeue && memory.int(address) !== (bits | 0)) return E.EAGAIN;
      return futexes.wake(key, value | 0) + futexes.requeue(key, keyOf(other), timeout | 0);
    case OPERATION.wakeOp: {
      const holds = operate(thread, other, bits | 0);
      return futexes.wake(key, value | 0) + (holds ? futexes.wake(keyOf(other), timeout | 0) : 0);
    }
    case OPERATION.lock:
    case OPERATION.lock2: {
      const followsWallClock = isWall || command === OPERATION.lock;
      return lock(thread, address, key, deadlineAt(thread, timeout, followsWallClock), followsWallClock);
    }
    case OPERATION.tryLock:
      return lock(thread, address, key, null);
    case OPERATION.unlock:
      return unlock(thread, address, key);
    default:
      return kernel.gaps.refuse(thread.process, `the futex operation ${command}`, E.ENOSYS);
  }
};

export const FUTEX_CALLS: Readonly<Record<string, Call>> = {
  futex,
  set_robust_list: (thread, head) => {
    thread.robustList = head;
    return 0;
  },
  get_robust_list: ({ memory, robustList }, _id, headAt, lengthAt) =>
    memory.put(headAt, longs(robustList)) + memory.put(lengthAt, longs(24)),
  sched_yield: ({ kernel, repeats }) => {
    // A thread that keeps yielding waits for something, so each further call stands for several.
    kernel.clock.ns += Math.min(100_000, 500 * repeats);
    kernel.scheduler.isYielding = true;
    return 0;
  },
  // Only one thread runs at a time, so every barrier has already happened. The query returns the supported commands.
  membarrier: (_thread, command) => ((command | 0) === 0 ? 0x7f : 0),
};
