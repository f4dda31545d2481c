import type { Shapes } from '../../fields/shape.ts';

/** Every repetition is scheduled at the start of a run, and listed in its result. */
export const MOST_REPETITIONS = 10_000;

/** The timing fields of an entry of `faults`. */
export const TIMING_FIELDS = {
  at: { kind: 'durations', about: 'start time, sampled per seed', default: null },
  repeatEvery: {
    kind: 'duration',
    about: 'exact interval at which the fault starts again, from `at` until the settle phase begins',
    default: null,
    positive: true,
  },
  times: {
    kind: 'count',
    about: 'with `repeatEvery`, the number of times that the fault starts',
    default: null,
    atLeast: 1,
    atMost: MOST_REPETITIONS,
  },
  when: { kind: 'special', special: 'trigger', about: 'the event that triggers the fault', default: null },
  for: {
    kind: 'special',
    special: 'for-or-forever',
    about: 'duration, sampled per seed; `settle` ends the fault when the settle phase begins, and `forever` does not',
    default: 'settle, but a deploy stays',
  },
} as const satisfies Shapes;

/**
 * The fields that select which matching event fires the fault and how long the fault is delayed. These fields may
 * appear inside `when` or next to it.
 */
export const MATCH_FIELDS = {
  nth: { kind: 'count', about: 'fire at the nth matching event, counting from 1', default: 1, atLeast: 1 },
  every: { kind: 'flag', about: 'fire at every matching event', default: false },
  delay: { kind: 'duration', about: 'delay between the event and the fault', default: '0' },
} as const satisfies Shapes;

/** The fields of `when`. */
export const TRIGGER_FIELDS = {
  from: { kind: 'special', special: 'target', about: 'the sender', default: 'any' },
  to: { kind: 'special', special: 'target', about: 'the receiver', default: 'any' },
  node: {
    kind: 'special',
    special: 'target',
    about: 'the node on which the event occurs, for events without a message',
    default: 'any',
  },
  where: {
    kind: 'special',
    special: 'message-fields',
    about: 'match only a message whose fields have these values',
    default: null,
  },
  unsynced: { kind: 'flag', about: 'match only if the sender has writes that are not yet durable', default: false },
  uptime: {
    kind: 'duration',
    about: 'match an observation or a change to a file only if the node has been running for this long',
    default: '0',
  },
  ...MATCH_FIELDS,
} as const satisfies Shapes;

/** The events that `when` accepts, and the filters that each supports. */
export const TRIGGER_EVENTS = {
  send: {
    about: 'before a message of this type leaves; if the fault crashes the sender, the message is never sent',
    beside: ['from', 'to', 'where', 'unsynced'],
  },
  sent: {
    about: "after a message of this type has left, and before the sender's next message leaves",
    beside: ['from', 'to', 'where', 'unsynced'],
  },
  deliver: { about: 'before a message of this type is handled', beside: ['from', 'to', 'where'] },
  observe: {
    about: 'when a node reports an observation of this kind or enters this state, such as leader',
    beside: ['node', 'uptime'],
  },
  mark: { about: 'when a node reaches this coverage mark', beside: ['node'] },
  write: {
    about:
      'after a handler writes to this cell, log or map, or to this key of `node.disk`, before the write is durable',
    beside: ['node'],
  },
  durable: { about: 'when a write to this cell, log, map or key becomes durable', beside: ['node'] },
  change: {
    about: 'after a program changes or starts to sync a file or directory that matches this path pattern',
    beside: ['node', 'uptime'],
  },
  create: {
    about: 'after a program creates a file or directory that matches this path pattern',
    beside: ['node', 'uptime'],
  },
  rename: {
    about: 'after a program renames a file from or to a path that matches this pattern',
    beside: ['node', 'uptime'],
  },
  truncate: { about: 'after a program truncates a file that matches this path pattern', beside: ['node', 'uptime'] },
  remove: {
    about: 'after a program deletes a file or directory that matches this path pattern',
    beside: ['node', 'uptime'],
  },
} as const;

/** Limits on how much a nemesis degrades all links. Each seed picks values between zero and these limits. */
export const NEMESIS_NETWORK_FIELDS = {
  jitter: { kind: 'duration', about: 'additional message delay', default: '50ms' },
  loss: { kind: 'share', about: 'percentage of messages that are lost', default: '5%' },
  duplicate: { kind: 'share', about: 'percentage of messages that are delivered twice', default: '5%' },
} as const satisfies Shapes;

/** The timing fields of an entry of `nemesis`. */
export const NEMESIS_FIELDS = {
  every: {
    kind: 'duration',
    about:
      'mean interval between faults, exponentially distributed; for an exact interval, use `repeatEvery` in `faults`',
    default: null,
    positive: true,
  },
  gap: {
    kind: 'durations',
    about:
      'pause between the end of one fault and the start of the next, sampled per fault; an alternative to `every`. The first fault starts at once',
    default: null,
  },
  times: {
    kind: 'count',
    about: 'total number of faults; an alternative to `every`. A whole nemesis may draw at most 1,000,000',
    default: null,
    atLeast: 1,
  },
  when: {
    kind: 'special',
    special: 'trigger',
    about: 'the events at which the fault may fire; an alternative to `every`',
    default: null,
  },
  chance: {
    kind: 'share',
    about: 'probability that the fault fires at each event that matches the `when` trigger',
    default: null,
  },
  for: {
    kind: 'special',
    special: 'for-or-forever',
    about: 'duration, sampled per fault; `settle` ends the fault when the settle phase begins, and `forever` does not',
    default: 'settle, but a deploy stays',
  },
  between: {
    kind: 'special',
    special: 'between',
    about: 'the interval in which faults may start; the second time may be `end`, which stands for `run.for`',
    default: 'the whole run',
  },
  keep: {
    kind: 'choice',
    about: 'never take down or isolate more than a minority of the nodes at once',
    default: null,
    of: ['majority'],
  },
  cooldown: {
    kind: 'duration',
    about: 'skips the faults of this entry for this long after one has started',
    default: null,
    positive: true,
  },
  max: { kind: 'count', about: 'maximum number of concurrent faults from this entry', default: null, atLeast: 1 },
} as const satisfies Shapes;
