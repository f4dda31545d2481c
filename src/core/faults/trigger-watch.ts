import { FILES, type FileRecord } from '../sim/disk/file-record.ts';
import { matchesPath } from '../sim/disk/path-pattern.ts';
import { type Listener, listenerMethod } from '../sim/listening/listener.ts';
import type { Observation } from '../sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { World } from '../sim/world.ts';
import type { Target, Trigger } from './fault.ts';
import { hasRole, regionsOf } from './targets.ts';

/** The events whose subject is a message type, each with the moment at which it sees the message. */
export const MESSAGE_EVENTS = { send: 'leaving', sent: 'left', deliver: 'arriving' } as const;

/** The events that match one kind of change to a program's files. */
export const FILE_EVENTS: readonly string[] = ['create', 'rename', 'truncate', 'remove'];

/** The events whose subject is a path pattern. */
export const PATH_EVENTS: readonly string[] = ['change', ...FILE_EVENTS];

/** Receives a matching write. `change` is null unless the write is to the log that stands for a program's files. */
type WriteHandler = (watch: TriggerWatch, node: NodeId, change: FileRecord | null) => void;

/** A fault that triggers itself this many times in a row is assumed to recurse forever. */
const DEEPEST = 100;

/** Counts the events that match a `when` condition, and decides which matches fire the fault. */
export class TriggerWatch {
  readonly trigger: Trigger;
  readonly entry: number;
  /** How many events have matched. */
  matches = 0;
  private lastHandler = '';
  /** The current nesting depth, which grows when one firing of the fault triggers another. */
  private depth = 0;
  private readonly strikes: (now: Microseconds) => boolean;

  /** `strikes` decides whether the fault fires at an eligible match. */
  constructor(trigger: Trigger, entry: number, strikes: (now: Microseconds) => boolean = () => true) {
    this.trigger = trigger;
    this.entry = entry;
    this.strikes = strikes;
  }

  /** Returns true if a message has the values that the trigger's `where` requires. */
  hasFields(message: Message): boolean {
    const { where } = this.trigger;
    return where === undefined || Object.entries(where).every(([name, value]) => Reflect.get(message, name) === value);
  }

  /** Counts a message of the trigger's type and returns whether the fault fires. */
  firesOnMessage(world: World & Pick<Simulation, 'hasUnsyncedWrites'>, from: NodeId, to: NodeId): boolean {
    const { from: sender, to: receiver, unsynced } = this.trigger;
    if (unsynced && !world.hasUnsyncedWrites(from)) return false;
    return isMeant(world, sender, from) && isMeant(world, receiver, to) && this.counts(world);
  }

  /** Counts an event at a node and returns whether the fault fires. */
  firesAt(world: World & Pick<Simulation, 'uptimeOf'>, node: NodeId): boolean {
    const { uptimeUs } = this.trigger;
    if (uptimeUs !== undefined && world.uptimeOf(node) < uptimeUs) return false;
    return isMeant(world, this.trigger.node, node) && this.counts(world);
  }

  /** Whether this is the first write of a handler. `event` is the number of the event being handled. */
  isNewHandler(event: number, node: NodeId): boolean {
    const handler = `${event} ${node}`;
    const isNew = this.lastHandler !== handler;
    this.lastHandler = handler;
    return isNew;
  }

  /**
   * Runs one firing of the fault.
   * @throws Error if the fault immediately causes its own trigger, which would never terminate
   */
  during(entry: string, strike: () => void): void {
    this.depth += 1;
    if (this.depth > DEEPEST) throw new Error(`${entry} triggers itself endlessly. Add a delay to its trigger`);
    strike();
    this.depth -= 1;
  }

  private counts(world: World): boolean {
    this.matches += 1;
    return (this.trigger.every || this.matches === this.trigger.nth) && this.strikes(world.now());
  }
}

/** Whether a node currently matches a selector. A missing selector matches every node. */
function isMeant(world: World, target: Target | null, node: NodeId): boolean {
  if (target === null) return true;
  switch (target.kind) {
    case 'node':
      return world.nameOf(node) === target.name;
    case 'role':
      return hasRole(world, node, target.role);
    case 'region':
      return world.plays(node, target.region);
    case 'region-of': {
      const meant = [...world.servers, ...world.clients].filter((each) => isMeant(world, target.of, each));
      return regionsOf(world, target, meant).some((region) => isMeant(world, region, node));
    }
    case 'any':
    case 'all':
      return target.of === null || hasRole(world, node, target.of);
    case 'list':
      return target.targets.some((each) => isMeant(world, each, node));
    default:
      return true;
  }
}

/**
 * Creates a listener that subscribes only to the observations and disk events that the triggers need, so that other
 * events incur no listener overhead.
 */
export function listenerFor(
  watches: readonly TriggerWatch[],
  fire: (watch: TriggerWatch, node: NodeId) => void,
  fireAfterWrite: WriteHandler,
): Listener {
  // V8 allocates a function literal that is assigned to a property in the old generation. Such a function would keep its
  // whole run alive until the next full collection, so the callbacks are named first.
  const listener: Record<string, (...args: never[]) => void> = {};
  for (const kind of new Set(watches.flatMap(({ trigger }) => observedKinds(trigger)))) {
    const waiting = watches.filter(({ trigger }) => observedKinds(trigger).includes(kind));
    const onObserved = (node: NodeId, observation: Observation) => {
      for (const watch of waiting) if (isAbout(watch.trigger, kind, observation)) fire(watch, node);
    };
    listener[listenerMethod(kind)] = onObserved;
  }
  const written = watches.filter(({ trigger }) => trigger.event === 'write');
  const durable = watches.filter(({ trigger }) => trigger.event === 'durable');
  if (written.length > 0 || durable.length > 0) addDiskFeeds(listener, written, durable, fire, fireAfterWrite);
  const changed = watches.filter(({ trigger }) => PATH_EVENTS.includes(trigger.event));
  if (changed.length > 0) {
    const { onAppend } = listener as Listener;
    const onChange: Listener['onAppend'] = (node, name, index, entry) => {
      onAppend?.(node, name, index, entry);
      if (name !== FILES) return;
      const change = entry as FileRecord;
      for (const watch of changed) if (isChangeOf(watch.trigger, change)) fireAfterWrite(watch, node, change);
    };
    listener.onAppend = onChange;
  }
  return listener as Listener;
}

/** The most specific event that matches an operation on a file. */
export function eventOf(op: FileRecord['op']): Trigger['event'] {
  if (op === 'mkdir' || op === 'link') return 'create';
  return FILE_EVENTS.includes(op) ? (op as Trigger['event']) : 'change';
}

export function isChangeOf({ event, subject }: Pick<Trigger, 'event' | 'subject'>, record: FileRecord): boolean {
  if (record.op === 'start' || (event !== 'change' && event !== eventOf(record.op))) return false;
  return matchesPath(subject, record.path) || (record.op === 'rename' && matchesPath(subject, record.newPath));
}

/** The kinds of observation that can match a trigger. */
function observedKinds({ event, subject }: Trigger): readonly string[] {
  if (event === 'mark') return ['mark'];
  // A trigger that names a role fires when a node enters that role, so role observations are always included.
  return event === 'observe' ? [subject, 'role'] : [];
}

function isAbout({ event, subject }: Trigger, kind: string, observation: Observation): boolean {
  if (event === 'mark') return (observation as { readonly name?: string }).name === subject;
  if (subject === kind) return true;
  return kind === 'role' && (observation as { readonly role?: string }).role === subject;
}

function addDiskFeeds(
  listener: Record<string, (...args: never[]) => void>,
  written: readonly TriggerWatch[],
  durable: readonly TriggerWatch[],
  fire: (watch: TriggerWatch, node: NodeId) => void,
  fireAfterWrite: WriteHandler,
): void {
  /** The writes of each node that are not yet durable, in order. */
  const pending = new Map<NodeId, Write[]>();
  const note = (node: NodeId, write: Write, change: FileRecord | null = null) => {
    pending.getOrInsert(node, []).push(write);
    for (const watch of written) if (isWriteOf(watch.trigger, write)) fireAfterWrite(watch, node, change);
  };
  const onWrite = (node: NodeId, name: string) => note(node, { name, key: null });
  const onAppend = (node: NodeId, name: string, _index: number, entry: unknown) => {
    if (name === FILES) note(node, { name, key: null }, entry as FileRecord);
    else note(node, { name, key: (entry as Partial<Write> | null)?.key ?? null });
  };
  const onMap = (node: NodeId, name: string, key: string | number) => note(node, { name, key });
  const onDurable = (node: NodeId, count: number) => {
    const writes = pending.get(node)?.splice(0, count) ?? [];
    for (const watch of durable) if (writes.some((write) => isWriteOf(watch.trigger, write))) fire(watch, node);
  };
  const observed = listener.onCrash;
  const onCrash = (node: NodeId, ...rest: never[]) => {
    pending.delete(node);
    observed?.(node as never, ...rest);
  };
  for (const feed of ['onCell', 'onTruncate', 'onCompact']) listener[feed] = onWrite;
  Object.assign(listener, { onAppend, onMap, onDurable, onCrash });
}

/** A write to the cell, log or map called `name`. A map has keys, and so has the log behind `node.disk`. */
interface Write {
  readonly name: string;
  readonly key: string | number | null;
}

function isWriteOf({ subject, isKey }: Trigger, { name, key }: Write): boolean {
  return subject === (isKey ? key : name);
}
