import type { Fields, ValuesOf } from '../options/fields.ts';
import type { Host } from '../sim/node.ts';

export const serviceTimeOption = {
  serviceTime: {
    kind: 'durations',
    default: null,
    about:
      'CPU time per client request. A server handles messages and timers from one queue, so overload delays its heartbeats',
  },
} as const satisfies Fields;

export const disconnectOption = {
  failoverOnDisconnect: {
    kind: 'flag',
    default: true,
    about:
      "start a failover immediately, without waiting for a timeout, if a `kill` or `stop` fault closes the leader's connections",
  },
} as const satisfies Fields;

export const heartbeatDiskOption = {
  heartbeatsWaitForDisk: {
    kind: 'flag',
    default: true,
    about:
      'hold back heartbeats, like other messages, until earlier writes are durable; if it is off, a leader with a hung disk is not replaced',
  },
} as const satisfies Fields;

/**
 * Applies the `serviceTime` option. Call this function in `onStart`. `types` lists the message types that carry a
 * client request.
 */
export function applyServiceTime(host: Host, types: readonly string[] = ['Request']): void {
  const { serviceTime } = host.options as ValuesOf<typeof serviceTimeOption>;
  if (serviceTime != null) host.setServiceTime?.(types, serviceTime);
}

/** Implements `needsTime` for protocols that have the `serviceTime` option. */
export function serviceNeedsTime({ serviceTime }: Readonly<Record<string, unknown>>): string | null {
  return serviceTime == null ? null : "'serviceTime' makes requests take time";
}

/** The priority of a node that has not been given another one. */
export const DEFAULT_PRIORITY = 100;
/** The priority of a node that never takes over. */
export const NO_PRIORITY = 0;

/** The parts of the option `priority` that all protocols share. */
export const priorityOption = {
  kind: 'count',
  default: DEFAULT_PRIORITY,
  atLeast: NO_PRIORITY,
  about: 'how much a node is preferred as the leader, where 0 means never; set it for single nodes under `options`',
} as const satisfies Fields[string];
