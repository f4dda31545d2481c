import type { ServerState } from '../src/core/protocol/examples.ts';
import type { ClusterPicture, MessageLabel } from '../src/core/protocol/picture.ts';
import type { Problem } from '../src/core/scenario/text/problem.ts';
import type { TimelineRow, Tone } from '../src/report/counterexample/timeline.ts';
import type { ShownPeriod } from '../src/report/measured-periods.ts';
import type { Caption } from '../src/report/narration/caption.ts';
import type { MissedBound } from '../src/report/page/outcome.ts';
import { type Actor, type RecordedPicture, valueAt } from '../src/report/player/tracks.ts';
import type { Figure } from '../src/report/slides/figures.ts';
import type { Steered } from './branch/steered.ts';
import type { Answered } from './simulation/answer.ts';
import type { SweepOutcome } from './simulation/sweep.ts';

export { countUpTo } from '../src/core/base/collections/sorted.ts';
export * from '../src/report/player/tracks.ts';

/**
 * The recording of a run that the page displays. The recording is stored in columns, so that 70,000 trace rows transfer
 * from the worker in a few milliseconds and any point in time can be found by binary search. Values are looked up by
 * `row`, which is the number of trace rows up to that point.
 */
export interface Animation {
  readonly title: string;
  readonly about: string;
  readonly protocol: string;
  readonly leaderRole: string | null;
  /** The protocol's name for an epoch: `term`, `ballot`, `view` or `epoch`. */
  readonly epochWord: string;
  readonly isDetector: boolean;
  /** True if the nodes hold replicas of one log, so that entries at the same index should match. */
  readonly isReplicated: boolean;
  /** True if the scenario has a given state or steps. */
  readonly isWorkedExample?: boolean;
  /** True if it has a given state or steps that do more than send requests. */
  readonly isScripted?: boolean;
  /** True if the protocol can start from logs that the user has edited. */
  readonly hasEditableLogs?: boolean;
  /** For each server, the fields that `given` has set. */
  readonly givenStates?: readonly ServerState[] | undefined;
  /** The servers that are no members at the start, by index. */
  readonly joiners?: readonly number[];
  readonly seed: number;
  /** The first of the scenario's seeds. A recording does not know it. */
  readonly firstSeed?: number;
  /** The verdict, or null while the run is still being simulated. */
  readonly verdict: 'pass' | 'fail' | 'inconclusive' | null;
  /** The expectations that this seed does not meet, and its warnings. */
  readonly reasons: readonly string[];
  readonly missed?: MissedBound | undefined;
  /** The variant that ran, and all variants of its file. */
  readonly variant: string | null;
  readonly variants: readonly string[];
  /** If fields or logs were changed, a scenario file that gives this run. */
  readonly yaml?: string | undefined;
  readonly hash: string;
  readonly command: string;
  readonly events: number;
  readonly endUs: number;
  /** The virtual time that has been simulated so far. */
  readonly untilUs: number;
  readonly settleUs: number;
  readonly bugs: readonly { readonly name: string; readonly about: string }[];
  readonly bug: string | null;
  readonly actors: readonly Actor[];
  /**
   * What the protocol's `picture` adds to the default picture. This field is absent if the recording has no protocol.
   */
  readonly picture?: RecordedPicture;
  /** The actors in each region, by index. Empty if the scenario has no regions. */
  readonly regions: readonly { readonly name: string; readonly nodes: readonly number[] }[];
  /** The time, node and event type of each trace row. */
  readonly time: Float64Array;
  readonly node: Int16Array;
  readonly kind: Uint8Array;
  readonly kinds: readonly string[];
  /** For each trace row, the index of the message that was sent, delivered or dropped, or -1 if there is none. */
  readonly passage: Int32Array;
  /** The number of trace rows after each event. The player can pause only at these positions. */
  readonly steps: Uint32Array;
  readonly messages: Messages;
  readonly chapters: readonly Chapter[];
  readonly faults: readonly FaultBand[];
  /** What the metrics measured, in the order of the starts. */
  readonly periods: readonly ShownPeriod[];
  readonly violations: readonly AnimationViolation[];
  readonly operations: readonly Operation[];
  /** The number of completed operations per time slice. The run is divided into slices of equal length. */
  readonly answers: readonly number[];
  /** The typical message latency, used to animate messages that were dropped when they were sent. */
  readonly latencyUs: number;
  /** The time of each requested event, or null if it never occurs. */
  readonly moments: readonly (number | null)[];
}

export interface AnimationViolation {
  /** For a liveness violation, the time at which the stall began. */
  readonly stalledUs?: number | undefined;
  readonly property: string;
  readonly message: string;
  readonly timeUs: number;
  /** The index of the log entry that the violation concerns. */
  readonly logIndex?: number | undefined;
}

/** Returns the protocol's description of the cluster after the first `row` trace rows. */
export function clusterAt({ picture }: Animation, row: number): ClusterPicture {
  return JSON.parse(valueAt(picture?.cluster, row) ?? '{}');
}

/** Returns the label of the message with this index in `Animation.messages`. */
export function messageLabelOf(
  { picture, messages }: Animation,
  index: number,
): MessageLabel & { readonly text: string } {
  const label = picture?.messageLabels[picture.labelOfRow[messages.sentRow[index]!]!];
  return { ...label, text: messageText(label ?? {}, messages.types[messages.type[index]!]!) };
}

export const ANSWER_SIGNS = { yes: '✓', no: '✗' } as const;

/** Returns the text of a message's label, preceded by the sign of its answer. */
export function messageText({ text, answer }: MessageLabel, type: string): string {
  return answer === undefined ? (text ?? type) : `${ANSWER_SIGNS[answer]} ${text ?? type}`;
}

export interface Messages {
  readonly from: Int16Array;
  readonly to: Int16Array;
  readonly type: Uint16Array;
  readonly types: readonly string[];
  readonly sentUs: Float64Array;
  readonly endUs: Float64Array;
  readonly sentRow: Int32Array;
  readonly endRow: Int32Array;
  /**
   * For each message, 0 if it was still in flight at the end of the run, 1 if it was delivered, and otherwise the index
   * of its drop reason.
   */
  readonly fate: Uint8Array;
  readonly fates: readonly string[];
}

/** A caption, with its nodes as indexes into `Animation.actors`. */
export type Chapter = Omit<Caption, 'nodes'> & {
  readonly nodes: readonly number[];
  readonly compared: readonly ComparedEntry[];
  /** The index in `Animation.messages` of the message whose arrival caused the decision. */
  readonly cause?: number | undefined;
};

/** Returns true if a caption reports what a node did, as opposed to what happened to it. */
export const isOfNode = ({ kind }: Pick<Caption, 'kind'>): boolean => kind !== 'fault' && kind !== 'violation';

/** A log entry on which a decision depends. The index is `last` for the last entry, whichever that is. */
export interface ComparedEntry {
  readonly node: string;
  readonly index: number | 'last';
}

export type { TimelineRow, Tone };

/** A step that led to the first violation, and the message that triggered it. */
export interface Cause extends TimelineRow {
  readonly arrow: { readonly from: string; readonly type: string; readonly sentUs: number | null } | null;
}

/** A client operation. */
export interface Operation {
  readonly client: number;
  readonly startUs: number;
  /** The completion time, or null if the operation was still pending at the end of the run. */
  readonly endUs: number | null;
  /** `lost` means that the client gave up without learning the outcome. */
  readonly outcome: 'done' | 'refused' | 'lost' | 'open';
  /** True if the operation is involved in a violation. */
  readonly isBroken: boolean;
  readonly label: string;
  /** The value that an operation without an argument, such as a read, returned. */
  readonly result?: string | undefined;
}

/** A directed link between two actors. */
export type Link = readonly [from: number, to: number];

export interface FaultBand {
  /**
   * The `--set` path of the scenario entry that sets the fault's time, such as `faults.0`, or null if there is none.
   */
  readonly entry: string | null;
  /** For a repeated fault, the time between the entry's `at` and this repetition. */
  readonly sinceFirstUs?: number;
  readonly verb: string;
  readonly nodes: readonly number[];
  /** The links on which no message arrives. */
  readonly cut: readonly Link[];
  /** The links that lose, delay or duplicate some messages. */
  readonly degraded: readonly Link[];
  readonly startUs: number;
  readonly endUs: number | null;
}

export type Answer =
  | { readonly kind: 'progress'; readonly share: number }
  | { readonly kind: 'animation'; readonly animation: Animation }
  /**
   * A recording whose history has not been checked yet. The page shows it if the worker sends no other response within
   * `waitMs`.
   */
  | { readonly kind: 'unchecked'; readonly animation: Animation; readonly waitMs: number }
  /** The timeline is sent after the recording, because it takes longer to format and playback does not need it. */
  | { readonly kind: 'timeline'; readonly timeline: readonly ListedRow[]; readonly counterexample: readonly Cause[] }
  | { readonly kind: 'findings'; readonly findings: readonly Problem[] }
  | { readonly kind: 'diagram'; readonly text: string }
  | { readonly kind: 'figures'; readonly figures: readonly Figure[] }
  | { readonly kind: 'steered'; readonly steered: Steered }
  | { readonly kind: 'answered'; readonly answered: Answered }
  | { readonly kind: 'swept'; readonly outcome: SweepOutcome }
  | { readonly kind: 'problems'; readonly problems: readonly string[]; readonly isOfBranch?: boolean }
  | { readonly kind: 'details'; readonly row: number; readonly lines: readonly TimelineRow[] };

/** Key moments this close together count as simultaneous. */
const SIMULTANEOUS_US = 2_000;

/**
 * Chooses the caption to show after the first `count` key moments. The caption describes the most important recent
 * moment. A moment is skipped if a later one has undone it, as a restart undoes a crash.
 */
export function captionAfter(chapters: readonly Chapter[], count: number): Chapter | null {
  const last = chapters[count - 1];
  if (last === undefined) return null;
  let best = last;
  const changed = new Set<number>();
  for (let at = count - 1; at >= 0 && last.timeUs - chapters[at]!.timeUs < SIMULTANEOUS_US; at -= 1) {
    const { kind, nodes, weight } = chapters[at]!;
    if (weight > best.weight && !(kind === 'fault' && nodes.some((node) => changed.has(node)))) best = chapters[at]!;
    if (kind === 'fault') for (const node of nodes) changed.add(node);
  }
  return best;
}

/** Formats an epoch in the protocol's terms, such as `term 3` or `ballot (3, n2)`. */
export function epochInWords({ epochWord, picture }: Animation, epoch: number): string {
  return `${epochWord} ${picture?.epochs[epoch] ?? epoch}`;
}

/** A row of the player's timeline. */
export interface ListedRow extends TimelineRow {
  /** The kind of row, by which the user can filter the timeline of a program. */
  readonly topic?: 'crashes' | 'logs' | 'messages';
  /** The changes to files that a crash has undone. */
  readonly files?: readonly string[];
}
