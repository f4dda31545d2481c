import { groupBy } from '../../collections/maps.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { Service } from './service.js';
import { lengthOf, longestOf, type Period } from './stalls.js';

/** Start-up counts as a stall only if a fault disturbs it, or if it takes more than this fraction of the run. */
const START = 0.1;

/** An outage in the form that reports display. */
export interface Outage {
  readonly fromUs: Microseconds;
  readonly lengthUs: Microseconds;
  /** The client that waited while others were served; null for an outage of the service. */
  readonly client: NodeId | null;
  /** The type of operation for which the client waited. Its other operations may have succeeded meanwhile. */
  readonly operation?: string;
  /** True if the outage was still in progress at the end of the run. */
  readonly goesOn: boolean;
}

/** The waits of a whole run, for all clients together and for each client. */
export class Outages {
  /** The outages in chronological order. `resumedUs` is the next answer, or null if there was none. */
  readonly periods: readonly (Period & { readonly resumedUs: Microseconds | null })[];
  /** The longest stall; null if the run ended during an outage. */
  readonly longest: Microseconds | null;
  /** The longest wait of each client that sent a request; null if the run ended during a wait beyond the deadline. */
  readonly longestByClient: readonly (Microseconds | null)[];
  /** The longest observed stall and waits, including those that were still in progress at the end. */
  readonly observed: { readonly longest: Microseconds; readonly longestByClient: readonly Microseconds[] };
  /**
   * The longest outage and the longest wait of each client. A client's wait is included only if it still exceeds the
   * deadline after its longest overlap with an outage is subtracted.
   */
  readonly reported: readonly Outage[];
  /**
   * The outages that a run's result lists. The list always includes `reported`. If a fault disabled the leader before
   * the longest stall ended, the list also includes that stall.
   */
  readonly listed: readonly Outage[];

  constructor({ service, episodes }: { readonly service: Service; readonly episodes: readonly MeasuredEpisode[] }) {
    const { waits, stalls, endUs, rule } = service;
    const isLong = (period: Period) => lengthOf(period) > rule.deadlineUs;
    const merged: Period[] = [];
    for (const { fromUs, untilUs } of stalls.filter(isLong)) {
      const overlaps = fromUs < (merged.at(-1)?.untilUs ?? 0);
      merged.push({ fromUs: overlaps ? merged.pop()!.fromUs : fromUs, untilUs });
    }
    this.periods = merged.map((period) => ({ ...period, resumedUs: service.firstAnswerTo(0, period.untilUs) }));

    const firstUs = service.firstAnswerTo(0) ?? endUs;
    const isDisturbed = episodes.some(({ disrupts, startUs }) => disrupts && startUs <= firstUs);
    const startedUs = firstUs > START * endUs || isDisturbed ? 0 : firstUs;
    const worstOf = (periods: readonly Period[], client: NodeId | null) => {
      const answeredUs = service.usefulAnswers.findLast((each) => client === null || each.client === client)?.endedUs;
      const unfinished = periods.filter((period) => isLong(period) && period.untilUs > (answeredUs ?? 0));
      const goesOn = unfinished.length > 0;
      const worst = goesOn ? longestOf(unfinished, 0) : longestOf(periods, startedUs);
      return { client, fromUs: worst.fromUs, lengthUs: lengthOf(worst), goesOn };
    };
    const ofService = worstOf(merged.concat(stalls), null);
    const byClient = [...groupBy(waits, ({ client }) => client)];
    const ofClients = byClient.map(([client, own]): Outage => {
      const worst = worstOf(own, client);
      const wait = own.find(
        ({ fromUs, untilUs }) => fromUs <= worst.fromUs && untilUs >= worst.fromUs + worst.lengthUs,
      );
      return wait?.f === undefined ? worst : { ...worst, operation: wait.f };
    });
    // An earlier period may have been longer than the one that is in progress.
    const observedOf = ({ goesOn, lengthUs }: Outage, periods: readonly Period[]) =>
      goesOn ? Math.max(lengthUs, lengthOf(longestOf(periods, startedUs))) : lengthUs;
    this.observed = {
      longest: observedOf(ofService, merged),
      longestByClient: ofClients.map((each, index) => observedOf(each, byClient[index]![1])),
    };
    const sampleOf = ({ goesOn, lengthUs }: Outage) => (goesOn ? null : lengthUs);
    this.longest = sampleOf(ofService);
    this.longestByClient = ofClients.map(sampleOf);
    const sharedUs = ({ client, fromUs, lengthUs }: Outage) =>
      client === null ? 0 : lengthOf(longestOf(merged, fromUs, fromUs + lengthUs));
    this.reported = [ofService, ...ofClients].filter((each) => each.lengthUs - sharedUs(each) > rule.deadlineUs);
    const isFailover = episodes.some(
      ({ disablesLeader, startUs }) => disablesLeader && startUs < ofService.fromUs + ofService.lengthUs,
    );
    this.listed = isFailover ? [...new Set([ofService, ...this.reported])] : this.reported;
    this.downtime = { periods: this.periods, stallUs: rule.deadlineUs, retryUs: rule.deadlineUs };
    this.toTell = this.reported;
  }

  /** @deprecated Use `periods` and `service.rule.deadlineUs`. */
  readonly downtime: { periods: Outages['periods']; stallUs: Microseconds; retryUs: Microseconds };
  /** @deprecated Use `reported`. */
  readonly toTell: readonly Outage[];
}
