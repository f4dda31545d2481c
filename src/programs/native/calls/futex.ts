import { assert } from '../../../core/base/assert.ts';
import * as C from '../abi/constants.ts';
import { RobustListHead } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import { ANY_WAITER } from '../kernel/futexes.ts';
import type { Thread } from '../kernel/tasks.ts';
import { deadlineAfter, deadlineAt } from '../kernel/time.ts';
import { INT_BYTES, ints, longs } from '../memory.ts';
import { allFlags, allValues, type Declarations, int, long, oneOf, pointer, syscall, unionOf } from './declaration.ts';
import { threadWithId } from './scheduling.ts';

const MODIFIERS = C.FUTEX_PRIVATE_FLAG | C.FUTEX_CLOCK_REALTIME;

/** Reverses the macro FUTEX_OP. From the highest bit, its fields have 4, 4, 12 and 12 bits. The last two are signed. */
function decodeWakeOp(code: number): { op: number; cmp: number; oparg: number; cmparg: number } {
  return { op: code >>> 28, cmp: (code << 4) >>> 28, oparg: (code << 8) >> 20, cmparg: (code << 20) >> 20 };
}

/** Applies the operation that FUTEX_WAKE_OP encodes, and returns whether its comparison holds. */
function operate({ memory }: Thread, address: number, code: number): boolean {
  const { op, cmp, oparg, cmparg } = decodeWakeOp(code);
  const old = memory.int(address);
  const operand = op & C.FUTEX_OP_OPARG_SHIFT ? 1 << oparg : oparg;
  const results: Record<number, number> = {
    [C.FUTEX_OP_SET]: operand,
    [C.FUTEX_OP_ADD]: old + operand,
    [C.FUTEX_OP_OR]: old | operand,
    [C.FUTEX_OP_ANDN]: old & ~operand,
    [C.FUTEX_OP_XOR]: old ^ operand,
  };
  memory.put(address, ints(results[op & ~C.FUTEX_OP_OPARG_SHIFT] ?? reject(E.ENOSYS)));
  const comparisons: Record<number, boolean> = {
    [C.FUTEX_OP_CMP_EQ]: old === cmparg,
    [C.FUTEX_OP_CMP_NE]: old !== cmparg,
    [C.FUTEX_OP_CMP_LT]: old < cmparg,
    [C.FUTEX_OP_CMP_LE]: old <= cmparg,
    [C.FUTEX_OP_CMP_GT]: old > cmparg,
    [C.FUTEX_OP_CMP_GE]: old >= cmparg,
  };
  return comparisons[cmp] ?? reject(E.ENOSYS);
}

/** Takes a priority-inheriting mutex. Threads have no priorities, so it is an ordinary one that holds its owner's ID. */
function lock(thread: Thread, address: number, key: string, deadline: number | null, followsWallClock = false): number {
  const { memory, kernel, id } = thread;
  const value = memory.int(address);
  if ((value & C.FUTEX_TID_MASK) === id) return E.EDEADLK;
  if ((value & C.FUTEX_TID_MASK) === 0)
    return memory.put(address, ints(id | (value & (C.FUTEX_OWNER_DIED | C.FUTEX_WAITERS))));
  if (deadline === null) return E.EAGAIN;
  memory.put(address, ints(value | C.FUTEX_WAITERS));
  return kernel.futexes.wait(thread, key, ANY_WAITER, {
    deadline,
    followsWallClock,
    timedOut: E.ETIMEDOUT,
    restarts: 'never',
  });
}

function unlock({ memory, kernel, id }: Thread, address: number, key: string): number {
  if ((memory.int(address) & C.FUTEX_TID_MASK) !== id) return E.EPERM;
  const [next] = kernel.futexes.waiters(key);
  kernel.futexes.wake(key, 1);
  return memory.put(address, ints(next === undefined ? 0 : next.id | C.FUTEX_WAITERS));
}

function futex(
  thread: Thread,
  uaddr: number,
  op: number,
  val: number,
  timeout: number,
  uaddr2: number,
  val3: number,
): number {
  const { memory } = thread;
  const { futexes } = thread.kernel;
  if (uaddr % INT_BYTES !== 0) return E.EINVAL;
  const command = op & ~MODIFIERS;
  const isPrivate = (op & C.FUTEX_PRIVATE_FLAG) !== 0;
  const isWall = (op & C.FUTEX_CLOCK_REALTIME) !== 0;
  const key = futexes.keyOf(thread, uaddr, isPrivate);
  // The operations that never wait take a second count in place of the timeout.
  const val2 = timeout | 0;
  const bits = command === C.FUTEX_WAIT_BITSET || command === C.FUTEX_WAKE_BITSET ? val3 : ANY_WAITER;
  if (bits === 0) return E.EINVAL;
  switch (command) {
    case C.FUTEX_WAIT:
    case C.FUTEX_WAIT_BITSET: {
      const isRelative = command === C.FUTEX_WAIT;
      const deadline = isRelative ? deadlineAfter(thread, timeout) : deadlineAt(thread, timeout, isWall);
      if (memory.int(uaddr) !== val) return E.EAGAIN;
      return futexes.wait(thread, key, bits, {
        deadline,
        followsWallClock: isWall && !isRelative,
        timedOut: E.ETIMEDOUT,
        restarts: timeout === 0,
      });
    }
    case C.FUTEX_WAKE:
    case C.FUTEX_WAKE_BITSET:
      return futexes.wake(key, Math.max(1, val), bits);
    case C.FUTEX_REQUEUE:
    case C.FUTEX_CMP_REQUEUE:
      if (command === C.FUTEX_CMP_REQUEUE && memory.int(uaddr) !== val3) return E.EAGAIN;
      return futexes.wake(key, val) + futexes.requeue(key, futexes.keyOf(thread, uaddr2, isPrivate), val2);
    case C.FUTEX_WAKE_OP: {
      const holds = operate(thread, uaddr2, val3);
      return futexes.wake(key, val) + (holds ? futexes.wake(futexes.keyOf(thread, uaddr2, isPrivate), val2) : 0);
    }
    case C.FUTEX_LOCK_PI:
    case C.FUTEX_LOCK_PI2: {
      const followsWallClock = isWall || command === C.FUTEX_LOCK_PI;
      return lock(thread, uaddr, key, deadlineAt(thread, timeout, followsWallClock), followsWallClock);
    }
    case C.FUTEX_TRYLOCK_PI:
      return lock(thread, uaddr, key, null);
    default:
      assert(command === C.FUTEX_UNLOCK_PI, 'every declared futex operation has a case');
      return unlock(thread, uaddr, key);
  }
}

const FUTEX_OPERATION = oneOf({
  implemented: [
    'FUTEX_WAIT',
    'FUTEX_WAIT_BITSET',
    'FUTEX_WAKE',
    'FUTEX_WAKE_BITSET',
    'FUTEX_REQUEUE',
    'FUTEX_CMP_REQUEUE',
    'FUTEX_WAKE_OP',
    'FUTEX_LOCK_PI',
    'FUTEX_LOCK_PI2',
    'FUTEX_TRYLOCK_PI',
    'FUTEX_UNLOCK_PI',
  ],
  modifiers: ['FUTEX_PRIVATE_FLAG', 'FUTEX_CLOCK_REALTIME'],
  missing: ['FUTEX_WAIT_REQUEUE_PI', 'FUTEX_CMP_REQUEUE_PI'],
  error: E.ENOSYS,
});
const BARRIERS = [
  'MEMBARRIER_CMD_GLOBAL',
  'MEMBARRIER_CMD_GLOBAL_EXPEDITED',
  'MEMBARRIER_CMD_REGISTER_GLOBAL_EXPEDITED',
  'MEMBARRIER_CMD_PRIVATE_EXPEDITED',
  'MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED',
  'MEMBARRIER_CMD_PRIVATE_EXPEDITED_SYNC_CORE',
  'MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED_SYNC_CORE',
] as const;

export const FUTEX_CALLS: Declarations = {
  futex: syscall(
    { uaddr: pointer, op: FUTEX_OPERATION, val: int, timeout: pointer, uaddr2: pointer, val3: int },
    futex,
  ),
  set_robust_list: syscall({ head: pointer, len: long }, (thread, head, len) => {
    if (len !== RobustListHead.size) return E.EINVAL;
    thread.robustList = head;
    return 0;
  }),
  get_robust_list: syscall({ pid: int, head_ptr: pointer, len_ptr: pointer }, (thread, pid, head, len) => {
    thread.memory.put(head, longs(threadWithId(thread, pid).robustList));
    return thread.memory.put(len, longs(RobustListHead.size));
  }),
  // Only one thread runs at a time, so every barrier has already happened.
  membarrier: syscall({ cmd: allValues('MEMBARRIER_CMD_QUERY', ...BARRIERS), flags: allFlags() }, (_thread, cmd) =>
    cmd === C.MEMBARRIER_CMD_QUERY ? unionOf(BARRIERS) : 0,
  ),
};
