import { CALL_NAMES } from '../abi/call-names.ts';
import { E } from '../errno.ts';
import type { Call } from '../kernel/tasks.ts';
import { AIO_CALLS } from './aio.ts';
import { ATTRIBUTE_CALLS } from './attributes.ts';
import { compileCall, type Declarations } from './declaration.ts';
import { DESCRIPTOR_CALLS } from './descriptors.ts';
import { FILE_CALLS } from './files.ts';
import { FUTEX_CALLS } from './futex.ts';
import { IDENTITY_CALLS } from './identity.ts';
import { MEMORY_CALLS } from './memory.ts';
import { MESSAGE_CALLS } from './messages.ts';
import { PATH_CALLS } from './paths.ts';
import { POLLING_CALLS } from './polling.ts';
import { PROCESS_CALLS } from './processes.ts';
import { SCHEDULING_CALLS } from './scheduling.ts';
import { SIGNAL_CALLS } from './signals.ts';
import { SOCKET_OPTION_CALLS } from './socket-options.ts';
import { SOCKET_CALLS } from './sockets.ts';
import { TIME_CALLS } from './time.ts';
import { TRANSFER_CALLS } from './transfers.ts';

/** Calls for which the C library itself has a fallback, so that no program notices a refusal. */
const INVISIBLE = ['rseq', 'clone3', 'map_shadow_stack'];

/** Calls that many programs try and can do without. */
const PROBED = [
  ...['io_uring_setup', 'pkey_alloc', 'openat2', 'perf_event_open', 'userfaultfd', 'bpf', 'seccomp'],
  ...['get_mempolicy', 'set_mempolicy', 'mbind', 'landlock_create_ruleset', 'keyctl', 'name_to_handle_at', 'statmount'],
];

/** Every call that is simulated, by name. */
export const CALLS: Declarations = {
  ...AIO_CALLS,
  ...ATTRIBUTE_CALLS,
  ...DESCRIPTOR_CALLS,
  ...FILE_CALLS,
  ...FUTEX_CALLS,
  ...IDENTITY_CALLS,
  ...MEMORY_CALLS,
  ...MESSAGE_CALLS,
  ...PATH_CALLS,
  ...POLLING_CALLS,
  ...PROCESS_CALLS,
  ...SCHEDULING_CALLS,
  ...SIGNAL_CALLS,
  ...SOCKET_OPTION_CALLS,
  ...SOCKET_CALLS,
  ...TIME_CALLS,
  ...TRANSFER_CALLS,
};

export function nameOfCall(number: number): string {
  return CALL_NAMES[number] || `number ${number}`;
}

function refusalOf(number: number): Call {
  const name = nameOfCall(number);
  if (INVISIBLE.includes(name)) return () => E.ENOSYS;
  // A call that is newer than the simulated kernel is missing on many real machines too.
  const how =
    PROBED.includes(name) || number > CALL_NAMES.indexOf('set_mempolicy_home_node') ? 'refuseProbe' : 'refuse';
  return ({ kernel, process }) => kernel.gaps[how](process, `the system call ${name}`, E.ENOSYS);
}

const HANDLERS = CALL_NAMES.map((name, number) =>
  name in CALLS ? compileCall(name, CALLS[name]!) : refusalOf(number),
);

export function handlerOf(number: number): Call {
  return HANDLERS[number] ?? refusalOf(number);
}
