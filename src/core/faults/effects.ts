import type { DropReason, FaultEffect, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import { isReflectedIn, type Reconfigure } from '../sim/membership.ts';
import type { Message, NodeId } from '../sim/message.ts';
import type { Episode } from './episode.ts';
import type { FaultEntry } from './fault.ts';
import type { FaultWatcher } from './injector.ts';
import { faultOf, hasDuration, keepsDown, processOf } from './traits.ts';
import { crash } from './verbs/crash.ts';

type Effect = FaultEffect | 'dropped' | 'disk-failed' | 'corrupted' | 'healed';

/** The events that show that a fault had an effect, and the message to report if none of them occurs. */
interface ExpectedEffects {
  readonly anyOf: readonly Effect[];
  readonly missing: string;
}

const linkEffects: readonly Effect[] = [
  'dropped',
  'message-cut',
  'message-delayed',
  'message-duplicated',
  'message-held-back',
  'message-queued',
];

/** Returns null for a fault that always has an effect, such as a crash, or whose effect cannot be observed. */
export function expectedEffects(entry: Pick<FaultEntry, 'verb' | 'modifiers'>): ExpectedEffects | null {
  const { verb, modifiers } = entry;
  const fault = faultOf(entry);
  const process = processOf(entry);
  if (process !== undefined)
    return { anyOf: ['process-killed'], missing: `no process on its targets had the name '${process}'` };
  if (fault.cutsLinks)
    return { anyOf: ['dropped', 'message-cut'], missing: 'no message was sent over the links that it cut' };
  if (fault.endsOthers) return { anyOf: ['healed'], missing: 'no fault was active' };
  if (fault.lies !== undefined) return { anyOf: ['lie-told'], missing: 'it changed no message' };
  if (verb === 'pause') return { anyOf: [], missing: 'the node was down for the whole pause' };
  if (fault.subject === 'membership' && modifiers['expected'] !== 'refused') {
    return {
      anyOf: [],
      missing: "no node reported the change (see 'reconfigure' in docs/real-software/maelstrom.md)",
    };
  }
  if (verb === 'exec') return { anyOf: ['command-started'], missing: 'no native program was running on its targets' };
  if (verb === 'link') return { anyOf: linkEffects, missing: 'it affected no message' };
  if (verb === 'clock' && modifiers['jump'] !== undefined) {
    return { anyOf: ['clock-jumped'], missing: 'the clock jumped by 0' };
  }
  if (verb === 'slow') {
    return { anyOf: ['work-slowed', 'sync-slowed'], missing: "it slowed no job and no disk sync (see 'disk.sync')" };
  }
  if (verb !== 'disk') return null;
  if (modifiers['slow'] !== undefined || modifiers['sync'] !== undefined) {
    return { anyOf: ['sync-slowed'], missing: "it slowed no disk sync (see 'disk.sync')" };
  }
  const files = modifiers['path'] === undefined ? 'a file' : `a file that matches '${modifiers['path']}'`;
  if (modifiers['error'] !== undefined) {
    const what = modifiers['error'] === 'EIO' ? 'synced new data in' : 'needed space for';
    return { anyOf: ['io-error'], missing: `no program on the node ${what} ${files}` };
  }
  if (modifiers['corrupt'] === 'truncate' || modifiers['path'] !== undefined)
    return { anyOf: ['corrupted'], missing: `no program on the node had written to ${files}` };
  if (fault.disablesLater?.(modifiers) !== true) return null;
  return { anyOf: ['sync-stalled', 'disk-failed'], missing: 'the node did not sync its disk' };
}

/** A crash does more, because it also discards the node's unsynced files. */
function onlyEndsProcesses(entry: FaultEntry): boolean {
  return keepsDown(entry) && !faultOf(entry).altersDisks && entry.verb !== crash.verb;
}

/** Tracks the episodes that have had no effect so far. */
export class EffectWatch implements Listener, FaultWatcher {
  /** Active episodes that have had no effect yet. */
  private readonly active = new Map<Episode, readonly Effect[]>();
  private readonly ended = new Set<Episode>();
  /** Active pauses of nodes that were already down. Such a pause has an effect only if it delays a restart. */
  private readonly pausesOfDownNodes = new Set<Episode>();
  /** Active faults whose targets had already exited. Such a fault has an effect only if it ends and restarts them. */
  private readonly stopsOfExited = new Set<Episode>();
  /** Membership changes and leadership transfers that have been requested but not reported. */
  private readonly unmadeChanges = new Set<Episode>();
  private readonly isDown: (node: NodeId) => boolean;
  private readonly hasQuit: (node: NodeId) => boolean;
  private readonly mayIgnoreRequests: boolean;
  private withDuration = 0;
  private lastEndUs: Episode['endUs'] = null;

  /** @param mayIgnoreRequests true if it is unknown whether the nodes implement membership changes */
  constructor(isDown: (node: NodeId) => boolean, hasQuit: (node: NodeId) => boolean, mayIgnoreRequests: boolean) {
    this.isDown = isDown;
    this.hasQuit = hasQuit;
    this.mayIgnoreRequests = mayIgnoreRequests;
  }

  hadNoEffect(episode: Episode): boolean {
    return [this.active, this.ended, this.unmadeChanges, this.stopsOfExited].some((episodes) => episodes.has(episode));
  }

  beforeFaultStart(episode: Episode): void {
    const expected = expectedEffects(episode.entry);
    if (episode.entry.subject.kind === 'membership') {
      if (expected !== null && this.mayIgnoreRequests) this.unmadeChanges.add(episode);
    } else if (expected !== null && episode.entry.verb !== 'pause') this.active.set(episode, expected.anyOf);
    else if (expected !== null && episode.nodes.every(this.isDown)) this.pausesOfDownNodes.add(episode);
    else if (onlyEndsProcesses(episode.entry) && episode.nodes.every(this.hasQuit)) this.stopsOfExited.add(episode);
    // A fault ends just before a `heal` if a process comes back at that instant.
    if (this.withDuration > 0 || this.lastEndUs === episode.startUs) this.note('healed');
  }

  afterFaultStart({ entry }: Episode): void {
    if (hasDuration(entry)) this.withDuration += 1;
  }

  faultEnded(episode: Episode): void {
    if (this.active.delete(episode)) this.ended.add(episode);
    if (this.pausesOfDownNodes.delete(episode) && episode.nodes.every(this.isDown)) this.ended.add(episode);
    this.stopsOfExited.delete(episode);
    if (!hasDuration(episode.entry)) return;
    this.withDuration -= 1;
    this.lastEndUs = episode.endUs;
  }

  onFaultEffect(effect: FaultEffect): void {
    this.note(effect);
  }

  onConfiguration(_node: NodeId, configuration: Observations['configuration']): void {
    this.noteChanges((request) => isReflectedIn(configuration, request));
  }

  onRole(reporter: NodeId, { role }: Observations['role']): void {
    this.noteChanges(
      ({ change, node }, leaderRole) => change === 'transfer' && node === reporter && role === leaderRole,
    );
  }

  private noteChanges(isMade: (request: Omit<Reconfigure, 'type'>, leaderRole: string | null) => boolean): void {
    for (const episode of this.unmadeChanges) {
      const { entry, nodes, leaderRole } = episode as Episode<'membership'>;
      if (isMade({ ...entry.subject, node: nodes[0]! }, leaderRole)) this.unmadeChanges.delete(episode);
    }
  }

  onCorruption(): void {
    this.note('corrupted');
  }

  onDiskFailure(): void {
    this.note('disk-failed');
  }

  onDrop(from: NodeId, to: NodeId, _message: Message, reason: DropReason): void {
    if (this.active.size === 0 || reason === 'down') return;
    for (const [episode, effects] of this.active) {
      const isOnItsLinks = episode.cut.some(([sender, receiver]) => sender === from && receiver === to);
      if (isOnItsLinks && effects.includes('dropped')) this.active.delete(episode);
    }
  }

  /**
   * Attributes an observed effect to every active fault that could have caused it, because the engine does not report
   * which fault was responsible.
   */
  private note(effect: Effect): void {
    if (this.active.size === 0) return;
    for (const [episode, effects] of this.active) if (effects.includes(effect)) this.active.delete(episode);
  }
}
