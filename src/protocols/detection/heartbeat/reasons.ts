import { addedOption } from '../../kit/added-options.js';
import {
  type Explainer,
  type ExplainerContext,
  type Handler,
  labelOf,
  notable,
  perServer,
  type Reason,
  step,
} from '../../kit/narration/reasons.js';
import type { PicturedEvent } from '../../kit/picture.js';
import type { HeartbeatMessage } from './messages.js';

export function heartbeatExplainers(context: ExplainerContext): readonly Explainer[] {
  return [perServer(() => new MonitorReasons(context), context)];
}

/** Explains one node's suspicions. Durations are in virtual time, from which the node's clock may differ. */
class MonitorReasons {
  private readonly context: ExplainerContext;
  private readonly arrivals = new Map<unknown, PicturedEvent>();
  private readonly suspected = new Set<unknown>();

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, { trigger, leadsTo }: Handler): Reason | undefined {
    switch (labelOf(event)) {
      case 'crash':
        this.arrivals.clear();
        this.suspected.clear();
        return;
      case 'deliver Heartbeat':
      case 'deliver PingAck':
        this.arrivals.set(event.from, event);
        if (!this.suspected.has(event.from) || leadsTo('trust')) return;
        return notable(
          'stale heartbeat',
          `still suspects ${event.from}`,
          `${nameOf(event)} has arrived, but a later one is due`,
        );
      case 'suspect':
        this.suspected.add(event.suspect);
        return step('suspicion', `suspects ${event.suspect}`, `${this.silenceOf(event)} (${this.settings()})`);
      case 'trust':
        this.suspected.delete(event.trusted);
        return step(
          'trust',
          `trusts ${event.trusted} again`,
          trigger?.message ? `${nameOf(trigger)} has arrived` : null,
        );
      default:
        return;
    }
  }

  private silenceOf({ suspect, timeUs }: PicturedEvent): string {
    const last = this.arrivals.get(suspect);
    if (last === undefined) return 'no heartbeat has arrived since it started';
    return `the last to arrive was ${nameOf(last)}, ${this.context.span(timeUs - last.timeUs)} ago`;
  }

  private settings(): string {
    const { options, span } = this.context;
    const limit = addedOption(options, 'timeout') == null ? 'shift' : 'timeout';
    return `configured period ${span(Number(options.period))}, ${limit} ${span(Number(options[limit]))}`;
  }
}

function nameOf({ message }: PicturedEvent): string {
  const { type, number } = message as HeartbeatMessage;
  return `${type} ${number}`;
}
