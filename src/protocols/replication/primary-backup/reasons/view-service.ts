import {
  breach,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  type Reason,
  step,
  wait,
} from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import type { Ping, ViewState } from '../messages.ts';

/** Explains why a member of the view service changes the view, or leaves it as it is. */
export class ViewServiceReasons {
  private readonly context: ExplainerContext;
  private readonly pings = new Map<unknown, PicturedEvent>();
  private readonly suspected = new Set<unknown>();

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, { disk, trigger, leadsTo }: Handler): Reason | undefined {
    const view = disk?.cells.get('view') as ViewState | undefined;
    switch (labelOf(event)) {
      case 'crash':
        this.pings.clear();
        this.suspected.clear();
        return;
      case 'deliver Ping':
        this.pings.set(event.from, event);
        return;
      case 'trust':
        this.suspected.delete(event.trusted);
        if (labelOf(trigger) !== 'deliver Ping' || trigger!.from !== event.trusted) return;
        return step('trust', `trusts ${event.trusted} again`, 'a ping has arrived');
      case 'suspect':
        this.suspected.add(event.suspect);
        return step('suspicion', `suspects ${event.suspect}`, this.whySuspected(event, trigger));
      case 'cell view':
        // A new leader of the service copies a view that another member has decided.
        if (labelOf(trigger) === 'deliver ViewSyncAck') return;
        return view && this.change(view, event.value as ViewState);
      case 'timeout Check':
        if (view?.primary !== null || leadsTo('mark')) return;
        return wait('no candidate', 'promotes no replica yet', this.candidatesIn(view));
      case 'mark too-far-behind': {
        const limit = `the primary had reached entry ${view?.primaryLength}, and maxLag is ${this.context.options.maxLag}`;
        return view && wait('lag', 'promotes no replica yet', `${this.candidatesIn(view)}, but ${limit}`);
      }
      case 'mark none-promotable': {
        const limit = 'a replica with priority 0 is never promoted';
        return view && wait('priority', 'promotes no replica yet', `${this.candidatesIn(view)}, but ${limit}`);
      }
      case 'mark no-successor':
        return disk && this.keepPrimary(view);
      case 'mark too-few-votes':
        return (
          view && wait('too few votes', `cannot replace ${view.primary}`, 'too few replicas have voted for a failover')
        );
      default:
        return;
    }
  }

  /** The trace has no view until the service changes its first one. */
  private keepPrimary(view: ViewState | undefined): Reason {
    if (view !== undefined) return wait('no successor', `cannot replace ${view.primary}`, this.whyIrreplaceable(view));
    const first = this.context.servers[this.context.roles.indexOf('replica')];
    return wait('no successor', `cannot replace ${first}`, `${first} has not acknowledged view 1`);
  }

  private whySuspected({ suspect, timeUs }: PicturedEvent, trigger: PicturedEvent | undefined): string | null {
    if (labelOf(trigger) === 'deliver Ping') {
      return trigger!.from === suspect
        ? `${suspect} reports that it is stopping`
        : `${trigger!.from} reports a closed connection`;
    }
    if (trigger === undefined) return null;
    const last = this.pings.get(suspect);
    if (last === undefined) return 'no ping has arrived since it started';
    return `the last ping arrived ${this.context.span(timeUs - last.timeUs)} ago`;
  }

  private change(old: ViewState, next: ViewState): Reason | undefined {
    if (next.number !== old.number + 1) return;
    const inView = `in view ${next.number}`;
    if (old.primary !== null && next.primary === null) return this.depose(old, `deposes ${old.primary} as primary`);
    if (next.primary === null) return;
    if (next.primary !== old.primary) {
      const because = `${this.candidatesIn(old)}; backups must catch up to rejoin`;
      return notable('promotion', `promotes ${next.primary} ${inView}`, because);
    }
    const removed = old.backups.filter((backup) => !next.backups.includes(backup) && this.suspected.has(backup));
    if (removed.length > 0)
      return notable(
        'removal',
        `drops ${namesOf(removed)} from the backups ${inView}`,
        `it suspects ${namesOf(removed)}`,
      );
    const added = next.backups.filter((backup) => !old.backups.includes(backup));
    if (added.length === 0) return;
    const isSynced = added.every((backup) => this.pingOf(next.primary)?.synced.includes(backup));
    const because = isSynced ? `${next.primary} reports that ${namesOf(added)} caught up` : null;
    return step('addition', `adds ${namesOf(added)} to the backups ${inView}`, because);
  }

  private depose(view: ViewState, action: string): Reason {
    const { primary, acknowledged } = view;
    const { uncleanElection, failback } = this.context.options;
    if (!acknowledged && !uncleanElection) return breach('failover', action, this.whyIrreplaceable(view));
    if (this.suspected.has(primary))
      return notable(
        'failover',
        action,
        `it suspects ${primary}, so it starts view ${view.number + 1} without a primary`,
      );
    if (this.pingOf(primary)?.successor !== undefined)
      return notable('switchover', action, `${primary} asks for a switchover`);
    return notable('failback', action, failback ? 'failback is set, and the first replica is a backup again' : null);
  }

  private pingOf(replica: unknown): Ping | undefined {
    return this.pings.get(replica)?.message as Ping | undefined;
  }

  private candidatesIn({ number, backups, deposed }: ViewState): string {
    const reports = [...new Set([...backups, deposed])].flatMap((replica) => {
      const ping = this.pingOf(replica);
      if (ping?.view !== number || this.suspected.has(replica)) return [];
      if (ping.position.length === 0) return `${replica} (log is empty)`;
      return `${replica} (log ends at entry ${ping.position.length} of view ${ping.position.view})`;
    });
    if (reports.length === 0) return `no ping from a live candidate has confirmed view ${number}`;
    return `view ${number} is confirmed by ${namesOf(reports)}`;
  }

  private whyIrreplaceable({ primary, number, backups, acknowledged }: ViewState): string {
    if (!acknowledged) return `${primary} has not acknowledged view ${number}`;
    if (backups.length === 0 && !this.context.options.uncleanElection)
      return `view ${number} has no backups, and only a backup can take over`;
    return `view ${number} has no backup that is known to be alive`;
  }
}
