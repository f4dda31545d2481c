import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Disturbances } from '../timeline/disturbances.ts';
import { lengthOf, longestOf, type Period } from '../timeline/periods.ts';
import type { Vacancy } from '../timeline/vacancies.ts';
import type { Service } from './service.ts';
import type { Wait } from './stalls.ts';

interface Sources {
  readonly service: Service;
  readonly disturbances: Disturbances;
  readonly vacancies: readonly Vacancy[];
}

/** An outage in the form that reports display. */
export interface Outage {
  readonly fromUs: Microseconds;
  readonly lengthUs: Microseconds;
  /** The client that waited while others were served; null for an outage of the service. */
  readonly client: NodeId | null;
  /** The type of operation for which the client or clients waited. Other operations may have succeeded meanwhile. */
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
  /** The longest wait of each client that sent a request; null if the run ended during a wait beyond the threshold. */
  readonly longestByClient: readonly (Microseconds | null)[];
  /** The longest observed stall and waits, including those that were still in progress at the end. */
  readonly observed: { readonly longest: Microseconds; readonly longestByClient: readonly Microseconds[] };
  /** @internal The periods whose lengths `observed` gives. */
  readonly measured: { readonly ofService: Outage; readonly ofClients: readonly Outage[] };
  /**
   * The longest outage and the longest wait of each client. A client's wait is included only if it still exceeds the
   * threshold after its longest overlap with an outage is subtracted.
   */
  readonly reported: readonly Outage[];
  /**
   * The outages that a run's result lists. The list always includes `reported`. If a fault disabled the leader before
   * the longest stall ended, the list also includes that stall.
   */
  readonly listed: readonly Outage[];

  constructor({ service, disturbances, vacancies }: Sources) {
    const { waits, stalls, rule } = service;
    const { outages, outageStalls, measuredFromUs } = disturbances;
    this.periods = outages.map((period) => ({ ...period, resumedUs: service.firstAnswerTo(0, period.untilUs) }));

    const worstOf = (periods: readonly Period[], client: NodeId | null) => {
      const answeredUs = service.usefulAnswers.findLast((each) => client === null || each.client === client)?.endedUs;
      const unfinished = periods.filter(
        ({ fromUs, untilUs }) => untilUs > (answeredUs ?? 0) && untilUs - fromUs > rule.outageThresholdUs,
      );
      const goesOn = unfinished.length > 0;
      const worst = longestOf(goesOn ? unfinished : periods, measuredFromUs);
      return { client, fromUs: worst.fromUs, lengthUs: lengthOf(worst), goesOn };
    };
    const ofService = withFailingType(worstOf(outages.length > 0 ? outageStalls : stalls, null), waits);
    const byClient = [...Map.groupBy(waits, ({ client }) => client)];
    const ofClients = byClient.map(([client, own]): Outage => {
      const worst = worstOf(own, client);
      const wait = own.find((each) => covers(each, worst));
      return wait?.f === undefined ? worst : { ...worst, operation: wait.f };
    });
    // An earlier period may have been longer than the one that is in progress.
    const observedOf = (worst: Outage, periods: readonly Period[]): Outage => {
      if (!worst.goesOn) return worst;
      const longest = longestOf(periods, measuredFromUs);
      const lengthUs = lengthOf(longest);
      return lengthUs > worst.lengthUs
        ? { client: worst.client, fromUs: longest.fromUs, lengthUs, goesOn: true }
        : worst;
    };
    this.measured = {
      ofService: observedOf(ofService, outageStalls),
      ofClients: ofClients.map((each, index) => observedOf(each, byClient[index]![1])),
    };
    this.observed = {
      longest: this.measured.ofService.lengthUs,
      longestByClient: this.measured.ofClients.map(({ lengthUs }) => lengthUs),
    };
    const sampleOf = ({ goesOn, lengthUs }: Outage) => (goesOn ? null : lengthUs);
    this.longest = sampleOf(ofService);
    this.longestByClient = ofClients.map(sampleOf);
    const sharedUs = ({ client, fromUs, lengthUs }: Outage) =>
      client === null ? 0 : lengthOf(longestOf(outages, fromUs, fromUs + lengthUs));
    this.reported = [ofService, ...ofClients].filter((each) => each.lengthUs - sharedUs(each) > rule.outageThresholdUs);
    const isFailover = vacancies.some(
      ({ fault, fromUs }) => fault !== null && fromUs < ofService.fromUs + ofService.lengthUs,
    );
    this.listed = isFailover ? [...new Set([ofService, ...this.reported])] : this.reported;
  }
}

function covers(wait: Wait, { fromUs, lengthUs }: Outage): boolean {
  return wait.fromUs <= fromUs && wait.untilUs >= fromUs + lengthUs;
}

/** Names the type of operation if the clients waited only for that type, and were served others meanwhile. */
function withFailingType(outage: Outage, waits: readonly Wait[]): Outage {
  const waiting = waits.filter((wait) => covers(wait, outage));
  const operation = waiting[0]?.f;
  if (operation === undefined || waiting.some(({ f }) => f !== operation)) return outage;
  const clients = new Set(waiting.map(({ client }) => client));
  // A response after the last failed attempt only shows that the service was recovering.
  const untilUs = outage.fromUs + outage.lengthUs;
  const lastFailure = waits.findLast(({ f, isMissed, fromUs }) => f === operation && isMissed && fromUs < untilUs);
  const isServedMeanwhile = ({ client, fromUs, servedUs }: Wait) =>
    clients.has(client) && fromUs > outage.fromUs && servedUs !== null && servedUs <= (lastFailure?.fromUs ?? 0);
  return waits.some(isServedMeanwhile) ? { ...outage, operation } : outage;
}
