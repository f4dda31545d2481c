import { countUpTo, firstIndex } from '../../base/collections/sorted.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { ElectionsDefinition } from '../measured-protocol.ts';
import {
  defineMetrics,
  type MeasuredProtocol,
  type MeasuredRun,
  type Meter,
  type Sample,
  timeSample,
  vacancySample,
} from '../metric.ts';
import { NEVER } from '../timeline/periods.ts';
import { hasQuorum } from '../timeline/reach.ts';
import { leadingTermOf, stateAt } from '../timeline/timeline.ts';
import { isUnfinished, type Vacancy } from '../timeline/vacancies.ts';

/** Election metrics are collected only if the protocol's definition describes its elections. */
const appliesTo = ({ elections }: MeasuredProtocol) => elections?.announcement != null;

/** Metrics of the first election, and of those that follow the loss of a leader. */
export const elections = defineMetrics(
  {
    'first-leader-time': {
      unit: 'ms',
      about: 'Per run: time until the first leader is elected.',
      words: ['leader'],
      appliesTo,
      isDetail: true,
    },
    'election-time': {
      unit: 'ms',
      about:
        'Per election after the first: time from the loss of the old leader until every member that can work has heard from the new one.',
      revision: 5,
      words: ['election', 'elections'],
      appliesTo,
      isDetail: true,
    },
    'split-vote': {
      unit: 'share',
      about:
        'For the initial election and for each failover, the value is 1 if no leader was elected in the first term of the election, and 0 otherwise.',
      revision: 4,
      appliesTo,
      isDetail: true,
    },
    'terms-per-failover': {
      unit: 'count',
      about: "Per failover: the new leader's term minus the old leader's term.",
      revision: 4,
      words: ['terms'],
      appliesTo,
      isDetail: true,
    },
    'spurious-elections': {
      unit: 'count',
      furtherFigure: { rank: 9, statistic: 'mean' },
      about:
        'The number of elections in a run that started while a leader was up and connected to a majority. A planned handover does not count.',
      revision: 3,
      appliesTo,
      isDetail: true,
    },
  },
  ({ world, protocol }) => new ElectionLog(world, protocol.elections!),
);

interface Moment {
  readonly timeUs: Microseconds;
  readonly term: number;
}

interface Candidacy extends Moment {
  /** True if the leader has asked the node to take over. */
  readonly isPlanned: boolean;
}

/** Records when nodes became candidates, and when each node first heard from each leader. */
class ElectionLog implements Listener, Meter {
  private readonly candidacies: Candidacy[] = [];
  /** For each node, the first message that it received from the leader of each new term. */
  private readonly announcements: Moment[][];
  private readonly world: World;
  private readonly definition: ElectionsDefinition;
  private readonly announcement: string;
  private readonly heardTerm: number[];
  /** The highest term that any node has entered. */
  private latestTerm = 0;
  /** When each node last received the message by which a leader hands over. */
  private readonly askedUs = new Map<NodeId, Microseconds>();

  constructor(world: World, definition: ElectionsDefinition) {
    this.world = world;
    this.definition = definition;
    this.announcement = definition.announcement.type;
    this.heardTerm = world.servers.map(() => 0);
    this.announcements = world.servers.map(() => []);
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (epoch > this.latestTerm) this.latestTerm = epoch;
    if (role !== this.definition.candidate) return;
    const timeUs = this.world.now();
    this.candidacies.push({ timeUs, term: epoch, isPlanned: this.askedUs.get(node) === timeUs });
  }

  onDeliver(_from: NodeId, node: NodeId, message: Message, heard = message.type): void {
    if (heard === this.definition.handover) this.askedUs.set(node, this.world.now());
    if (heard !== this.announcement) return;
    // Fast path: a node that already knows the latest term cannot learn of a later term.
    if (this.heardTerm[node]! < this.latestTerm) this.hearAnnouncement(node, message);
  }

  private hearAnnouncement(node: NodeId, message: Message): void {
    const { term: field } = this.definition.announcement;
    const term = (message as unknown as Readonly<Record<string, number>>)[field]!;
    if (term <= this.heardTerm[node]!) return;
    this.heardTerm[node] = term;
    this.announcements[node]!.push({ timeUs: this.world.now(), term });
  }

  samples(run: MeasuredRun) {
    const { vacancies, timeline, endUs } = run;
    const elections = vacancies.filter((vacancy) => vacancy.successor !== null || isUnfinished(vacancy));
    const splitVoteAfter = this.splitVotes(run);
    const spurious = this.candidacies.filter(({ timeUs, isPlanned }) => {
      if (isPlanned) return false;
      const state = stateAt(timeline, timeUs - 1);
      const leader = leadingTermOf(state);
      return leader !== undefined && hasQuorum(leader.node, state);
    });
    return {
      'first-leader-time': [timeSample({ fromUs: 0, fault: null }, timeline.terms[0]?.fromUs ?? NEVER, endUs)],
      'election-time': elections.map((vacancy) => vacancySample(vacancy, this.announcedAt(vacancy, run), endUs)),
      'split-vote': [
        ...splitVoteAfter(0, null),
        ...elections.flatMap(({ leader, fault }) => splitVoteAfter(leader.epoch, fault?.id ?? null)),
      ],
      'terms-per-failover': elections.map(({ leader, successor, fault }) => ({
        value: successor === null ? null : successor.epoch - leader.epoch,
        fault: fault?.id ?? null,
      })),
      'spurious-elections': [spurious.length],
    };
  }

  /** The new leader knows the result at once. The other members learn it from the leader's first message. */
  private announcedAt({ fromUs, untilUs, leader, successor }: Vacancy, { timeline }: MeasuredRun): Microseconds {
    if (successor === null) return NEVER;
    const states = [stateAt(timeline, fromUs), stateAt(timeline, untilUs)];
    const waiting = this.world.servers
      .filter((node) => node !== leader.node && node !== successor.node)
      .filter((node) => states.every((state) => state.members.includes(node) && hasQuorum(node, state)));
    const times = waiting.map((node) => {
      const heard = this.announcements[node]!;
      return heard[firstIndex(heard.length, (index) => heard[index]!.term >= successor.epoch)]?.timeUs ?? NEVER;
    });
    return Math.max(untilUs, ...times);
  }

  /** Returns a function that samples the first election after a term. */
  private splitVotes({ timeline }: MeasuredRun): (term: number, fault: number | null) => readonly Sample[] {
    const contested = [...new Set(this.candidacies.map(({ term }) => term))].sort((a, b) => a - b);
    const won = new Set(timeline.terms.map(({ epoch }) => epoch));
    return (term, fault) => {
      const first = countUpTo(contested, term);
      if (won.has(contested[first]!)) return [{ value: 0, fault }];
      // If the run ended before the next term started, this term's election might still have succeeded.
      return first + 1 < contested.length ? [{ value: 1, fault }] : [];
    };
  }
}
