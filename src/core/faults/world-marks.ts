import type { DropReason, FaultEffect, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { Message, NodeId } from '../sim/message.ts';
import type { Episode } from './episode.ts';
import type { FaultWatcher } from './injector.ts';
import { faultOf, hasDuration } from './traits.ts';

/** Coverage marks that apply to every protocol. Each coverage mark shows that a fault had an effect. */
export const worldMarks = {
  'unsynced-writes-lost': 'a crash lost writes that were not yet durable',
  'torn-write': 'a crash kept a prefix of the unsynced writes and lost the rest',
  'claimed-writes-lost': 'a crash lost writes that the disk had reported as durable',
  'unsent-messages-lost': 'a crash lost messages that were about to be sent or were waiting for the disk',
  'command-started': 'a fault started a command on a node',
  'process-killed': 'a fault killed the processes with a given name',
  'inbox-filled': 'messages waited in the inbox of a paused process',
  'message-lost': 'the network lost a message',
  'message-damaged': 'a receiver dropped a message because its checksum did not match',
  'message-duplicated': 'a message arrived twice',
  'message-delayed': 'a fault delayed a message',
  'message-held-back': 'a fault delayed a message so that later ones could arrive first',
  'message-overtaken': 'a degraded link reordered messages',
  'message-queued': 'a message was queued on a link with limited bandwidth',
  'message-cut': 'a cut link dropped a message',
  'message-dropped': 'a fault dropped the message that matched its trigger',
  'message-found-nobody': 'a message arrived while its receiver was down',
  'clock-jumped': 'a wall clock jumped',
  'clock-drifted': 'a clock changed its rate while a timer was running',
  'disk-emptied': 'a disk was replaced with an empty one',
  'backup-restored': 'a disk was restored from its latest backup',
  'release-installed': 'a release was deployed to a node',
  'release-rolled-back': 'a deployment was rolled back on a node',
  'sync-slowed': 'a sync took longer because its disk was slow',
  'sync-stalled': 'a sync did not complete because its disk was blocked',
  'work-slowed': 'work took longer because its node was slow',
  'lie-told': 'a Byzantine node altered or withheld a message',
  'disk-failed': 'a write or sync failed and crashed the process',
  'io-error': "an operation on a program's file failed with ENOSPC or EIO",
  'corruption-found': "a checksum detected disk corruption, or a fault damaged a program's file",
  'extra-request-handled': 'a server handled a request from a flood',
  'asked-in-vain': 'an operator requested a membership change that the node must refuse',
  'faults-healed': 'heal ended an active fault',
} as const satisfies Readonly<Record<string, string>>;

export type WorldMark = keyof typeof worldMarks;

const dropMarks: Readonly<Record<DropReason, WorldMark>> = {
  loss: 'message-lost',
  corrupt: 'message-damaged',
  blocked: 'message-cut',
  fault: 'message-dropped',
  down: 'message-found-nobody',
  'connection-lost': 'message-found-nobody',
};

/** Records the coverage marks that a run reaches. */
export class WorldMarks implements Listener, FaultWatcher {
  readonly names = new Set<WorldMark>();
  private going = 0;

  onDrop(_from: NodeId, _to: NodeId, _message: Message, reason: DropReason): void {
    this.names.add(dropMarks[reason]);
  }

  onFaultEffect(effect: FaultEffect): void {
    this.names.add(effect);
  }

  onCrash(_node: NodeId, { lostWrites }: Observations['crash']): void {
    if (lostWrites > 0) this.names.add('unsynced-writes-lost');
  }

  onDiskFailure(): void {
    this.names.add('disk-failed');
  }

  onCorruption(): void {
    this.names.add('corruption-found');
  }

  onMustRefuse(): void {
    this.names.add('asked-in-vain');
  }

  beforeFaultStart({ entry }: Episode): void {
    if (faultOf(entry).endsOthers === true && this.going > 0) this.names.add('faults-healed');
  }

  afterFaultStart({ entry }: Episode): void {
    if (hasDuration(entry)) this.going += 1;
  }

  faultEnded({ entry }: Episode): void {
    if (hasDuration(entry)) this.going -= 1;
  }
}
