import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Message, Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { ElectionsDefinition } from '../measured-protocol.js';
import { defineMetrics, type MeasuredProtocol, type MeasuredRun, type Meter, type Sample } from '../metric.js';
import { lostTerms } from './leadership.js';
import { type LeadershipLog, leadershipLogOf } from './leadership-log.js';
import { type LeadershipWatch, leadershipWatchOf } from './leadership-watch.js';

/** Election metrics are collected only if the protocol's definition describes its elections. */
const appliesTo = ({ elections }: MeasuredProtocol) => elections?.announcement != null;

/** Metrics of the first election, and of elections after a fault disables the leader. */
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
        'Per term that a fault ends: time from the fault until every unaffected member has heard from the new leader.',
      revision: 3,
      words: ['election', 'elections'],
      appliesTo,
      isDetail: true,
    },
    'split-vote': {
      unit: 'share',
      about:
        'For the initial election and for each failover, the value is 1 if no leader was elected in the first term of the election, and 0 otherwise.',
      revision: 3,
      appliesTo,
      isDetail: true,
    },
    'terms-per-failover': {
      unit: 'count',
      about: "Per failover: the new leader's term minus the old leader's term.",
      revision: 3,
      words: ['terms'],
      appliesTo,
      isDetail: true,
    },
    'spurious-elections': {
      unit: 'count',
      mainFigure: { rank: 9, statistic: 'mean' },
      about: 'The number of elections in a run that started while a leader was up and connected to a majority.',
      appliesTo,
      isDetail: true,
    },
  },
  (context) =>
    new ElectionLog(context.world, leadershipLogOf(context), leadershipWatchOf(context), context.protocol.elections!),
);

interface Moment {
  readonly timeUs: Microseconds;
  readonly node: NodeId;
  readonly term: number;
}

/** Records when nodes became candidates, and when each node first heard from each leader. */
class ElectionLog implements Listener, Meter {
  /** The times at which nodes became candidates, in chronological order. */
  readonly candidacies: Moment[] = [];
  /**
   * For each node and each new term, the first message that the node received from that term's leader, in chronological
   * order.
   */
  readonly announcements: Moment[] = [];
  /** The number of elections that started while the leader was healthy. */
  spurious = 0;
  private readonly world: World;
  private readonly leadership: LeadershipLog;
  private readonly watch: LeadershipWatch | null;
  private readonly definition: ElectionsDefinition;
  private readonly announcement: string;
  private readonly heardTerm: number[];
  /** The highest term that any node has entered. */
  private latestTerm = 0;

  constructor(world: World, leadership: LeadershipLog, watch: LeadershipWatch | null, definition: ElectionsDefinition) {
    this.watch = watch;
    this.world = world;
    this.leadership = leadership;
    this.definition = definition;
    this.announcement = definition.announcement.type;
    this.heardTerm = world.servers.map(() => 0);
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (epoch > this.latestTerm) this.latestTerm = epoch;
    if (role !== this.definition.candidate) return;
    this.candidacies.push({ timeUs: this.world.now(), node, term: epoch });
    const holder = this.leadership.holder();
    if (holder !== null && this.leadership.outFor(holder) === 0) this.spurious += 1;
  }

  onDeliver(_from: NodeId, node: NodeId, message: Message, heard = message.type): void {
    if (heard !== this.announcement) return;
    // Fast path: a node that already knows the latest term cannot learn of a later term.
    if (this.heardTerm[node]! < this.latestTerm) this.hearAnnouncement(node, message);
  }

  private hearAnnouncement(node: NodeId, message: Message): void {
    const { term: field } = this.definition.announcement;
    const term = (message as unknown as Readonly<Record<string, number>>)[field]!;
    if (term <= this.heardTerm[node]!) return;
    this.heardTerm[node] = term;
    this.announcements.push({ timeUs: this.world.now(), node, term });
  }

  /**
   * Returns the first time, at or after a given time, at which a node heard from a leader of this term or later.
   * Returns null if the node never heard from such a leader.
   */
  private heardAt(node: NodeId, term: number, fromUs: Microseconds): Microseconds | null {
    const heard = this.announcements.find((one) => one.node === node && one.term >= term && one.timeUs >= fromUs);
    return heard?.timeUs ?? null;
  }

  /**
   * Returns the first term after the given one in which a node became a candidate, or null if there was no such term.
   */
  private firstContestAfter(term: number): number | null {
    let first: number | null = null;
    for (const candidacy of this.candidacies) {
      if (candidacy.term > term && (first === null || candidacy.term < first)) first = candidacy.term;
    }
    return first;
  }

  samples({ episodes }: MeasuredRun) {
    const { leadership } = this;
    const hits = lostTerms(episodes, leadership, this.watch!);
    return {
      'first-leader-time': [leadership.entries[0]?.timeUs ?? null],
      'election-time': hits.map((episode) => this.electionTime(episode)),
      'split-vote': [
        ...this.splitVote(0, null),
        ...hits.flatMap(({ id, holderEpoch }) => this.splitVote(holderEpoch, id)),
      ],
      'terms-per-failover': hits.map((episode): Sample => {
        const entry = leadership.electionAfter(episode);
        return { value: entry === undefined ? null : entry.epoch - episode.holderEpoch, fault: episode.id };
      }),
      'spurious-elections': [this.spurious],
    };
  }

  /**
   * The new leader knows the election result immediately. The other members learn the result from the leader's first
   * message.
   */
  private electionTime(episode: MeasuredEpisode): Sample {
    const { id, hitUs, nodes, members } = episode;
    const entry = this.leadership.electionAfter(episode);
    if (entry === undefined) return { value: null, fault: id };
    let last = entry.timeUs;
    for (const member of members) {
      if (member === entry.node || nodes.includes(member)) continue;
      const heardUs = this.heardAt(member, entry.epoch, hitUs);
      if (heardUs === null) return { value: null, fault: id };
      last = Math.max(last, heardUs);
    }
    return { value: last - hitUs, fault: id };
  }

  private splitVote(afterTerm: number, fault: number | null): readonly Sample[] {
    const term = this.firstContestAfter(afterTerm);
    if (term === null) return [];
    if (this.leadership.entries.some(({ epoch }) => epoch === term)) return [{ value: 0, fault }];
    // If the run ended before the next term started, this term's election might still have succeeded.
    return this.firstContestAfter(term) === null ? [] : [{ value: 1, fault }];
  }
}
