import type { Reply } from '../../../../core/models/client.ts';
import {
  breach,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  type Reason,
  routine,
  step,
  type TracedDisk,
  wait,
} from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import type { Entry, Replicate, ReplicateAck, View } from '../messages.ts';

const MAYBE_DEPOSED = 'in which it may no longer be the primary';

/** Explains why one replica commits, rejects or delays an update. */
export class ReplicaReasons {
  private readonly context: ExplainerContext;
  private isPrimary = false;
  /** The newest view that the view service has sent. */
  private view: View | undefined;
  private readonly acknowledged = new Map<unknown, number>();
  private committed = 0;
  /** The newer view that a backup has reported to this primary, until the view service says who leads it. */
  private fencedBy: number | null = null;

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { trigger, disk } = handler;
    const { options, span } = this.context;
    switch (labelOf(event)) {
      case 'crash':
      case 'role':
        return this.enterRole(event, handler);
      case 'deliver View':
        if ((event.message as View).number >= (this.view?.number ?? 0)) this.view = event.message as View;
        if (this.fencedBy !== null && this.view!.number >= this.fencedBy) this.fencedBy = null;
        return;
      case 'cell view':
        return this.isPrimary && labelOf(trigger) === 'deliver ReplicateAck' ? this.stopServing(trigger!) : undefined;
      case 'send Reply':
        if (this.fencedBy === null || (event.message as Reply).result.outcome !== 'redirect') return;
        return step('fenced', `does not serve ${event.to}`, `it has seen view ${this.fencedBy}, ${MAYBE_DEPOSED}`);
      case 'deliver ReplicateAck':
        return this.isPrimary ? this.acknowledge(event, handler) : undefined;
      case 'commit':
        this.committed = Number(event.index);
        return this.isPrimary
          ? routine('commit', `commits entry ${event.index}`, this.copiesOf(this.committed))
          : undefined;
      case 'mark fenced-off':
        return this.fence(trigger!, disk);
      case 'replica:update': {
        const facts = stalenessOf(trigger!, disk);
        return facts === null ? undefined : breach('fencing', `does not fence off ${trigger!.from}`, facts);
      }
      case 'mark gap-found':
        return notable('gap', rejectionOf(trigger!), disk ? gapOf(trigger!, disk) : null);
      case 'mark too-few-in-sync': {
        const inSync = this.view!.backups.length + 1;
        const mayReject = options.mode !== 'asynchronous' && options.waitForInSync !== true;
        const isViewTooSmall = mayReject && inSync < Number(options.minInSync);
        const because = isViewTooSmall
          ? `minInSync is ${options.minInSync}, and its view has only ${inSync}`
          : `minReplicas is ${options.minReplicas}, and fewer backups are in contact`;
        return wait('too few in sync', 'refuses a request', because);
      }
      case 'mark read-under-lease': {
        const lease = Number(options.lease);
        const because =
          lease > 0 ? `it relies on a lease of ${span(lease)}` : 'it has no lease, so the value may be stale';
        return step('local read', 'reads without asking its backups', because);
      }
      default:
        return;
    }
  }

  private stopServing({ from, message }: PicturedEvent): Reason | undefined {
    const wasServing = this.fencedBy === null;
    this.fencedBy = (message as ReplicateAck).view;
    if (!wasServing) return;
    return notable('stop serving', 'stops serving', `${from} reports view ${this.fencedBy}, ${MAYBE_DEPOSED}`);
  }

  /** Whenever the backups change, a heartbeat of the unchanged primary can arrive after the new view. */
  private fence(trigger: PicturedEvent, disk: TracedDisk | undefined): Reason {
    const { from } = trigger;
    const because = stalenessOf(trigger, disk);
    if (!isHeartbeat(trigger) || this.view?.primary !== from) return wait('fencing', rejectionOf(trigger), because);
    return step(
      'old heartbeat',
      `ignores a late heartbeat from ${from}`,
      because && `${because}; ${from} is still the primary`,
    );
  }

  private enterRole({ kind, role }: PicturedEvent, { trigger }: Handler): Reason | undefined {
    const wasPrimary = this.isPrimary;
    this.isPrimary = role === 'primary';
    this.fencedBy = null;
    if (!this.isPrimary) this.acknowledged.clear();
    if (kind === 'crash') this.view = undefined;
    if (kind === 'crash' || !wasPrimary || this.isPrimary) return;
    const message = trigger?.message as View | Replicate | ReplicateAck | undefined;
    if (message?.type === 'View')
      return notable(
        'step down',
        'steps down',
        `view ${message.number} has ${message.primary ?? 'no replica'} as its primary`,
      );
    return message?.view === undefined
      ? undefined
      : notable('step down', 'steps down', `${trigger!.from} is in view ${message.view}`);
  }

  private acknowledge({ from, message }: PicturedEvent, { leadsTo }: Handler): Reason | undefined {
    const { held } = message as ReplicateAck;
    if (held === null || held <= (this.acknowledged.get(from) ?? 0)) return;
    this.acknowledged.set(from, held);
    if (held <= this.committed || leadsTo('commit') || this.holdersOf(held).length >= this.needed()) return;
    return routine('too few copies', `does not commit entry ${held} yet`, this.copiesOf(held));
  }

  private holdersOf(index: number): readonly unknown[] {
    return this.view!.backups.filter((backup) => (this.acknowledged.get(backup) ?? 0) >= index);
  }

  private needed(): number {
    const { mode, acks } = this.context.options;
    const { length } = this.view!.backups;
    if (mode === 'asynchronous') return 0;
    return mode === 'synchronous' ? length : Math.min(Number(acks), length);
  }

  private copiesOf(index: number): string {
    const { backups, number } = this.view!;
    if (backups.length === 0) return `view ${number} has no backups`;
    const holders = this.holdersOf(index);
    const names = holders.length === 0 ? 'no backup' : namesOf(holders);
    return `${names} acknowledged it, and ${this.context.options.mode} mode needs ${this.needed()}`;
  }
}

function isHeartbeat({ message }: PicturedEvent): boolean {
  return (message as Replicate).type === 'Replicate' && (message as Replicate).entries.length === 0;
}

function rejectionOf(trigger: PicturedEvent): string {
  return `rejects ${isHeartbeat(trigger) ? 'a heartbeat' : 'an update'} from ${trigger.from}`;
}

function stalenessOf({ message }: PicturedEvent, disk: TracedDisk | undefined): string | null {
  const { view } = message as Replicate;
  const own = Number(disk?.cells.get('view') ?? 0);
  return view < own ? `it is in view ${own}, and the request is for view ${view}` : null;
}

function gapOf({ from, message }: PicturedEvent, { log }: TracedDisk): string {
  const { length: index, view } = (message as Replicate).previous;
  if (index > log.length) return `it lacks the preceding entry ${index}, as its log has length ${log.length}`;
  return `its entry ${index} has view ${(log[index - 1] as Entry).view}, and ${from}'s has view ${view}`;
}
