/** The options of prctl(2). */

import { CONSTANTS } from '../abi/by-name.ts';
import * as C from '../abi/constants.ts';
import { E } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { TIMER_SLACK_NS } from '../kernel/time.ts';
import { LAST_CAPABILITY } from '../limits.ts';
import { bytesOf, ints, joined } from '../memory.ts';
import { long, oneOf, syscall } from './declaration.ts';

/** TASK_COMM_LEN, which includes the final null byte. */
export const NAME_BYTES = 16;

/** The settings that a program can read back, but that concern nothing that a node has. */
const STORED = [
  { set: 'PR_SET_DUMPABLE', get: 'PR_GET_DUMPABLE', initial: 1, isFlag: true },
  { set: 'PR_SET_KEEPCAPS', get: 'PR_GET_KEEPCAPS', initial: 0, isFlag: true },
  { set: 'PR_SET_NO_NEW_PRIVS', get: 'PR_GET_NO_NEW_PRIVS', initial: 0, isFlag: true },
  { set: 'PR_SET_THP_DISABLE', get: 'PR_GET_THP_DISABLE', initial: 0, isFlag: false },
  { set: 'PR_SET_TIMERSLACK', get: 'PR_GET_TIMERSLACK', initial: TIMER_SLACK_NS, isFlag: false },
] as const;

function prctl(thread: Thread, option: number, arg2: number): number {
  const { process, memory } = thread;
  switch (option) {
    case C.PR_SET_PDEATHSIG:
      if (arg2 < 0 || arg2 >= C.NSIG) return E.EINVAL;
      process.deathSignal = arg2;
      return 0;
    case C.PR_GET_PDEATHSIG:
      return memory.put(arg2, ints(process.deathSignal));
    case C.PR_SET_NAME:
      thread.name = memory.text(arg2).slice(0, NAME_BYTES - 1);
      return 0;
    case C.PR_GET_NAME:
      return memory.put(arg2, joined([bytesOf(thread.name)], NAME_BYTES));
    case C.PR_CAPBSET_READ:
      // Programs count the capabilities with this option.
      return arg2 > LAST_CAPABILITY ? E.EINVAL : 1;
  }
  for (const { set, get, initial, isFlag } of STORED) {
    if (option === CONSTANTS[get]) return process.settings.get(CONSTANTS[set]) ?? initial;
    if (option !== CONSTANTS[set]) continue;
    if (isFlag && arg2 !== 0 && arg2 !== 1) return E.EINVAL;
    process.settings.set(option, arg2);
  }
  return 0;
}

const NO_PRIVILEGES = 'no process has privileges or a filter';
const OPTION = oneOf({
  implemented: [
    'PR_SET_PDEATHSIG',
    'PR_GET_PDEATHSIG',
    'PR_SET_NAME',
    'PR_GET_NAME',
    'PR_CAPBSET_READ',
    ...STORED.flatMap(({ set, get }) => [set, get]),
  ],
  ignored: {
    PR_SET_VMA: 'it only serves debugging',
    PR_SET_PTRACER: 'it only serves debugging',
    PR_CAPBSET_DROP: NO_PRIVILEGES,
    PR_CAP_AMBIENT: NO_PRIVILEGES,
    PR_GET_SECUREBITS: NO_PRIVILEGES,
    PR_GET_SECCOMP: NO_PRIVILEGES,
  },
  missing: ['PR_SET_SECCOMP', 'PR_SET_CHILD_SUBREAPER'],
  isProbed: true,
});

export const PRCTL = syscall(
  { option: OPTION, arg2: long },
  prctl,
  'The settings for core dumps, privileges, huge pages and timer slack are only stored.',
);
