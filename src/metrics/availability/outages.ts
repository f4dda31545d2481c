import type { Microseconds, NodeId } from '../../sim/message.js';
import { defineMetrics } from '../metric.js';
import { activityByClient, type ClientRun, type Downtime, downtimeOf } from './downtime.js';
import { medianLatency } from './service.js';
import { type Wait, Waits } from './waits.js';

export const outages = defineMetrics(
  {
    'longest-outage': {
      unit: 'ms',
      about:
        'The longest period in a run during which clients were waiting and no client received a response, regardless of the cause.',
      words: ['outage', 'outages', 'downtime', 'interruption'],
      isDetail: true,
      outages: ({ client }) => client === null,
    },
    'client-outage': {
      unit: 'ms',
      about: 'Per client: the longest time that the client waited without a response.',
      words: ['client', 'clients'],
      isDetail: true,
      outages: () => true,
    },
  },
  () => ({
    samples: ({ service, outages: { longest, longestByClient } }) =>
      service.hasOperations ? { 'longest-outage': [longest], 'client-outage': longestByClient } : {},
  }),
);

/** An unusually long wait. */
export interface Outage extends Wait {
  /** The client that waited while others were served; null if no client was served. */
  readonly client: NodeId | null;
  /** True if the outage was still in progress at the end of the run. */
  readonly goesOn: boolean;
}

/**
 * A client counts as cut off if its wait exceeds all of these thresholds. A lost message, or a few attempts at the
 * wrong servers, causes a shorter wait.
 */
const UNUSUAL = { us: 1_000_000, attempts: 3, latencies: 10 };
/** In a run without faults, start-up counts as an outage only if it takes more than this fraction of the run. */
const START = 0.1;

/** The waits of a whole run, for all clients together and for each client. */
export class Outages {
  readonly downtime: Downtime;
  private readonly ofAll: Waits;
  private readonly byClient: ReadonlyMap<NodeId, Waits>;
  private readonly answers: readonly Microseconds[];
  private readonly usualLatencyUs: Microseconds;
  private readonly attemptUs: Microseconds;

  constructor(run: ClientRun) {
    const { operations, service, episodes, attemptUs, endUs } = run;
    const clients = activityByClient(run);
    this.downtime = downtimeOf(run, clients);
    const { answered, answers } = service;
    const [firstUs] = answers;
    const isDisturbed = episodes.some(({ disrupts, startUs }) => disrupts && startUs <= firstUs!);
    const startedUs = firstUs === undefined || firstUs > START * endUs || isDisturbed ? 0 : firstUs;
    this.ofAll = new Waits(operations, answers, startedUs, endUs);
    this.byClient = new Map(
      [...clients].map(([client, own]) => [client, new Waits(own.operations, own.answers, startedUs, endUs)]),
    );
    this.answers = answers;
    this.usualLatencyUs = medianLatency(answered);
    this.attemptUs = attemptUs;
  }

  /** The longest wait in which no client got a response; null if the run ended during an outage. */
  get longest(): Microseconds | null {
    return this.lengthOf(this.ofAll);
  }

  /** The longest wait of each client that sent a request, regardless of the other clients. */
  get longestByClient(): readonly (Microseconds | null)[] {
    return [...this.byClient.values()].map((waits) => this.lengthOf(waits));
  }

  /**
   * The outages to report: the longest outage that affected all clients, and each client's longest individual outage.
   */
  get reported(): readonly Outage[] {
    const longest = this.longestOf(this.ofAll, null);
    const isOutage =
      longest !== null &&
      (this.answers.length === 0
        ? this.isUnusual(longest.lengthUs)
        : longest.lengthUs > UNUSUAL.latencies * this.usualLatencyUs);
    const ofClients = [...this.byClient].flatMap(([client, waits]) => {
      const outage = this.longestOf(waits, client);
      if (outage === null || !this.isUnusual(outage.lengthUs)) return [];
      return this.isUnusual(outage.lengthUs - this.longestSilenceIn(outage)) ? [outage] : [];
    });
    return isOutage ? [longest, ...ofClients] : ofClients;
  }

  private lengthOf({ answered, unanswered }: Waits): Microseconds | null {
    if (unanswered !== null && this.isUnusual(unanswered.lengthUs)) return null;
    return Math.max(answered?.lengthUs ?? 0, unanswered?.lengthUs ?? 0);
  }

  private longestOf({ answered, unanswered }: Waits, client: NodeId | null): Outage | null {
    if (unanswered !== null && unanswered.lengthUs > (answered?.lengthUs ?? 0)) {
      return { ...unanswered, client, goesOn: this.isUnusual(unanswered.lengthUs) };
    }
    return answered && { ...answered, client, goesOn: false };
  }

  private isUnusual(lengthUs: Microseconds): boolean {
    const { us, attempts, latencies } = UNUSUAL;
    return lengthUs > Math.max(us, attempts * this.attemptUs, latencies * this.usualLatencyUs);
  }

  /** The longest part of a client's outage in which no other client got a response either. */
  private longestSilenceIn({ fromUs, lengthUs }: Wait): Microseconds {
    const untilUs = fromUs + lengthUs;
    let longest = 0;
    let sinceUs = fromUs;
    for (const answerUs of this.answers) {
      if (answerUs <= fromUs) continue;
      if (answerUs >= untilUs) break;
      longest = Math.max(longest, answerUs - sinceUs);
      sinceUs = answerUs;
    }
    return Math.max(longest, untilUs - sinceUs);
  }
}
