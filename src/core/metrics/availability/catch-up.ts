import { countBelow } from '../../base/collections/sorted.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { AppliedIndexes } from '../../workloads/reported/applied-indexes.ts';
import type { MeasuredEpisode } from '../measured-episode.ts';
import { defineMetrics, type MeasuredRun, type Meter, periodSample, type Sample } from '../metric.ts';
import { type QuorumClock, quorumClockOf } from '../timeline/quorum-time.ts';

export const CATCH_UP_TIME = 'catch-up-time';

export const catchUp = defineMetrics(
  {
    [CATCH_UP_TIME]: {
      furtherFigure: { rank: 4.5, statistic: 'p50' },
      unit: 'ms',
      about:
        'Per temporary disruptive fault: time from its end until every replica has stored (a program: applied) what was committed by then, except entries that no remaining replica holds. A spare, to which the primary sends nothing, gives no sample. Time in which other faults keep the last replica from a majority does not count.',
      revision: 6,
      words: ['catch', 'catchup', 'redundancy', 'replication'],
      appliesTo: (protocol) => protocol.replicatedLog !== null || protocol.observes !== undefined,
      afterFault: { about: () => 'after the fault ends' },
    },
  },
  ({ world, protocol }) =>
    protocol.replicatedLog === null ? new ReportedCatchUp(world) : { samples: (run) => ofStoredLogs(run, world) },
);

/** A replica and the time at which it caught up, which is infinite if it never did. */
interface Arrival {
  readonly node: NodeId;
  readonly timeUs: Microseconds;
}

export function endedFaults({ episodes }: MeasuredRun): readonly MeasuredEpisode[] {
  return episodes.filter(({ disrupts, endUs }) => disrupts && endUs !== null);
}

/** A rolling restart lasts until the next response, but its last node begins to catch up as soon as it is back. */
function catchUpStartOf({ id, endUs }: MeasuredEpisode, { timeline }: MeasuredRun): Microseconds {
  return timeline.faults[id]?.completedUs ?? endUs!;
}

function samplerOf(run: MeasuredRun): (episode: MeasuredEpisode, last: Arrival | undefined) => Sample {
  const clocks = new Map<string, QuorumClock>();
  const clockOf = (nodes: readonly NodeId[]) =>
    clocks.getOrInsertComputed(nodes.join(), () => quorumClockOf(nodes, run.timeline));
  return (episode, last) => {
    const { id, nodes } = episode;
    const fromUs = catchUpStartOf(episode, run);
    if (last === undefined || last.timeUs > run.endUs)
      return periodSample(clockOf(nodes)(fromUs, Math.max(fromUs, run.endUs)), id, false);
    return periodSample(clockOf([last.node])(fromUs, Math.max(fromUs, last.timeUs)), id);
  };
}

function ofStoredLogs(run: MeasuredRun, world: World) {
  const { caughtUp, lastToCatchUp } = run;
  if (!caughtUp) return {};
  const sampleOf = samplerOf(run);
  const faults = endedFaults(run).filter((episode) => hitsNeededReplica(episode, run, world));
  const samples = faults.map((episode) => {
    const node = lastToCatchUp?.get(episode.id);
    return sampleOf(episode, node === undefined ? undefined : { node, timeUs: caughtUp.get(episode.id)! });
  });
  return { [CATCH_UP_TIME]: samples };
}

/**
 * Whether a fault may have left a replica behind that needs the log. A primary that returns as a spare does not, and a
 * sample of 0 would claim that it caught up at once.
 */
function hitsNeededReplica({ id, nodes, impact }: MeasuredEpisode, run: MeasuredRun, world: World): boolean {
  const replicas = run.replicasAfter?.get(id);
  if (replicas === undefined) return true;
  const isNeeded = (node: NodeId) => replicas.needed.includes(node);
  // A partition targets the nodes on all its sides, so only its links show whom it has cut off.
  const cut = impact?.cut ?? [];
  if (cut.length === 0) return nodes.length === 0 || nodes.some(isNeeded);
  const isInUse = (node: NodeId) => world.servers.includes(node) && !replicas.spares.includes(node);
  return cut.some((link) => link.some(isNeeded) && link.every(isInUse));
}

interface Reports {
  readonly times: Microseconds[];
  readonly indexes: number[];
  /** The time of the first crash after a report, by the position of that report. */
  readonly crashes: Microseconds[];
}

/** Follows replicas whose logs the simulator cannot read, by the indexes that they report. */
class ReportedCatchUp extends AppliedIndexes implements Meter {
  private readonly reports = new Map<string | undefined, Map<NodeId, Reports>>();

  protected override move(node: NodeId, group: string | undefined, index: number): void {
    super.move(node, group, index);
    const { times, indexes } = this.reportsOf(node, group);
    times.push(this.world.now());
    indexes.push(index);
  }

  override onCrash(node: NodeId): void {
    super.onCrash(node);
    for (const group of this.reports.keys()) {
      const { times, crashes } = this.reportsOf(node, group);
      if (times.length > 0) crashes[times.length - 1] ??= this.world.now();
    }
  }

  private reportsOf(node: NodeId, group: string | undefined): Reports {
    const replicas = this.reports.getOrInsertComputed(group, () => new Map<NodeId, Reports>());
    return replicas.getOrInsertComputed(node, () => ({ times: [], indexes: [], crashes: [] }));
  }

  samples(run: MeasuredRun) {
    const sampleOf = samplerOf(run);
    const samples = endedFaults(run).flatMap((episode) => {
      const arrivals = [...this.reports.keys()]
        .flatMap((group) => this.arrivalsAfter(catchUpStartOf(episode, run), group))
        .filter((each) => !this.isLost(each, run));
      if (arrivals.length === 0) return [];
      const last = arrivals.reduce((latest, each) => (each.timeUs > latest.timeUs ? each : latest));
      return [sampleOf(episode, last)];
    });
    return { [CATCH_UP_TIME]: samples };
  }

  private arrivalsAfter(fromUs: Microseconds, group: string | undefined): readonly Arrival[] {
    const replicas = this.replicasOf(group).map((node) => {
      const { times, indexes, crashes } = this.reportsOf(node, group);
      const latest = countBelow(times, fromUs) - 1;
      // A replica that repeats an index after a crash has lost its state, and must reach the goal again.
      const hasCrashed = (crashes[latest] ?? Number.POSITIVE_INFINITY) <= fromUs;
      const startsAgain = hasCrashed && latest + 1 < indexes.length && indexes[latest + 1]! <= indexes[latest]!;
      return { node, times, indexes, latest, first: startsAgain ? latest + 1 : latest };
    });
    const goal = Math.max(...replicas.map(({ indexes, latest }) => indexes[latest] ?? -1));
    if (goal < 0) return [];
    return replicas.map(({ node, times, indexes, first }) => {
      let position = Math.max(0, first);
      while (position < indexes.length && indexes[position]! < goal) position += 1;
      return { node, timeUs: times[position] ?? Number.POSITIVE_INFINITY };
    });
  }

  /** A replica that was removed, or that a permanent fault has hit, is not expected to catch up. */
  private isLost({ node, timeUs }: Arrival, run: MeasuredRun): boolean {
    if (timeUs <= run.endUs) return false;
    const isHit = run.episodes.some(({ impact, endUs, nodes }) => impact && endUs === null && nodes.includes(node));
    return isHit || !this.world.members.includes(node);
  }
}
