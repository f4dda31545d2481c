import type { Model } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../sim/message.ts';
import type { World } from '../sim/world.ts';
import type { History, HistoryEvent } from '../workloads/history.ts';

/** A point in a node's execution. */
export interface Moment {
  readonly node: NodeId;
  readonly atUs: Microseconds;
}

/** What a violation is about. A counterexample shows the events that concern these topics. */
export interface ViolationTopics {
  /** @internal Set if the violation is about the number of leaders. */
  readonly isLeadership?: boolean;
  /** Terms, views or incarnations. */
  readonly epochs?: readonly number[];
  /** Log indexes or slots. */
  readonly indexes?: readonly number[];
  readonly ballots?: readonly { readonly round: number; readonly node: NodeId }[];
  readonly transactions?: readonly string[];
  readonly commands?: readonly { readonly session: number; readonly sequence: number }[];
  readonly timesUs?: readonly Microseconds[];
}

/** A violation of a property. */
export interface Violation {
  readonly property: string;
  readonly kind: 'safety' | 'liveness' | 'error';
  readonly atUs: Microseconds;
  readonly nodes: readonly NodeId[];
  /** A one-sentence description that includes the conflicting values. */
  readonly message: string;
  /** Missing if the message is a user's text, from which the topics are then guessed. */
  readonly topics?: ViolationTopics | undefined;
  /** For an exception or an assertion, the line that tells it apart from others. */
  readonly cause?: string | undefined;
  /** Returns the two conflicting events and the step that caused the conflict. */
  readonly evidence?: () => readonly Moment[];
  /** The index of the replicated log entry that the violation concerns, if any. */
  readonly logIndex?: number | undefined;
  /** For a liveness violation, true if none of the named nodes is waiting for a message. */
  readonly awaitsNoMessage?: boolean;
}

/** The context that a property receives for one run. */
export interface PropertyContext {
  readonly world: World;
  /** The sequential model of the replicated state, or null if the protocol serves no clients. */
  readonly model: Model | null;
  /**
   * The name of the leader role. This field is null if the protocol has no leader, and is missing if the caller did not
   * provide it.
   */
  readonly leaderRole?: string | null;
  /** The protocol's parsed options, if the caller provided them. */
  readonly options?: Readonly<Record<string, unknown>>;
  /**
   * @internal The servers that final reads visit, if these are real servers. Such a server may redirect its clients, and
   * other nodes may have no data.
   */
  readonly entryServers?: readonly NodeId[] | undefined;
  /** @internal The operations with which the clients end the run. */
  readonly finalReads?: readonly string[] | undefined;
  /** The time at which the settle phase begins. */
  readonly settleAtUs?: Microseconds | undefined;
  /** @internal The number of steps that a search may take, if it differs from the checker's default. */
  readonly searchBudget?: number | undefined;
  /** @internal Whether the evidence of a violation will be read. */
  readonly needsEvidence?: boolean | undefined;
  /** All client events so far, as an array that is built on first access. */
  readonly history: readonly HistoryEvent[];
  /**
   * The client events in a compact form that uses much less memory than `history`. This field is present only if the
   * caller provided it.
   */
  readonly events?: History;
  /**
   * Returns a listener that several properties share. The listener is created on first use, and receives each event
   * before the properties do.
   */
  shared<T extends Listener>(name: string, create: (world: World) => T): T;
  /**
   * Reports a violation. Only the first call in a run has an effect.
   * @param evidence returns the two conflicting events and the step that caused the conflict. The failure trace is
   * built from these events. The callback is called immediately, but only if a trace is needed. If the callback is
   * omitted, the trace is built from the names in the message.
   * @param logIndex the index of the replicated log entry that the violation concerns. The player frames that entry.
   * @param topics what the violation is about. By default, the topics are guessed from the message.
   */
  violate(
    nodes: readonly NodeId[],
    message: string,
    atUs?: Microseconds,
    evidence?: () => readonly Moment[],
    logIndex?: number,
    topics?: ViolationTopics,
  ): void;
  /**
   * Reports that the property could not be checked, for example because a budget ran out.
   *
   * @param isVacuous true if the check was completed, but too few operations succeeded for it to mean anything
   */
  inconclusive(why: string, isVacuous?: boolean): void;
  /** @internal Like `inconclusive`, for a check that a longer run could decide. */
  needsTime?(finding: string, remedy: string, isVacuous?: boolean): void;
  /** @internal Reports a violation that is a finding of its own. The first call for each cause has an effect. */
  violateBy?(cause: string, node: NodeId, message: string): void;
  /** @internal Reports something that the check does not cover. */
  leavesOut?(message: string): void;
  /** @internal Reports a probable mistake in the user's code. */
  doubts?(message: string): void;
  /** @internal Notes that the property has met a case in which it could fail. See `whyUnfailable`. */
  compared?(): void;
}

/** @internal Calls `violate` with a message and its topics. */
export function reportViolation(
  context: Pick<PropertyContext, 'violate'>,
  nodes: readonly NodeId[],
  { text, ...topics }: { readonly text: string } & ViolationTopics,
  atUs?: Microseconds,
  evidence?: () => readonly Moment[],
  logIndex?: number,
): void {
  context.violate(nodes, text, atUs, evidence, logIndex, topics);
}

/**
 * A safety property, which checks the whole execution by listening to events. A new instance is created for each run,
 * and its fields must be plain data.
 */
export interface PropertyDefinition {
  readonly name: string;
  /** A one-sentence statement of the property. */
  readonly about: string;
  /** The paper and section that define the property. */
  readonly source: string;
  /** @internal The observations that a program must report for this property to apply. See `areMet`. */
  readonly needs?: readonly (string | readonly string[])[];
  /** @internal For a property of an optional feature, whether a scenario uses that feature. */
  readonly isUsedBy?: (use: FeatureUse) => boolean;
  /** @internal True if a correct program may violate the property, unless it reports more than `needs`. */
  readonly isOnlyIfListed?: boolean;
  /** @internal True if a late timer alone can violate the property, so that `explore` must not check it. */
  readonly needsTimelyTimers?: boolean;
  /**
   * @internal Says why the property could not have failed, if its listener never calls `context.compared`. The result is
   * only a note, whereas a listed property without a `subject` event is inconclusive.
   */
  readonly whyUnfailable?: string;
  /** @internal The callbacks that only keep a cache valid. Their events do not count as examined. */
  readonly cacheCallbacks?: readonly (keyof Listener)[];
  /**
   * @internal The events that count as evidence for the property, by the name of their callback, and the reason to
   * report if there are none. By default, every event that the listener receives counts.
   */
  readonly subject?: {
    readonly callback: keyof Listener | 'onPaxosLearn' | 'onTransactionDecided';
    readonly whyIdle: string;
    /** Replaces the number of calls, if only some of them matter. It receives the property's shared listeners and its own. */
    count?(shared: readonly Listener[], listener: Listener): number;
  };
  /**
   * Creates the listener. Any object is accepted, because a listener that handles only custom observations (`Hears`)
   * implements no `Listener` method.
   */
  create(context: PropertyContext): Listener | object;
}

/** @internal The settings from which a property tells whether a scenario uses its feature. */
export interface FeatureUse {
  /** The options of some node at some time. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly changesMembers: boolean;
}

/** @internal Whether these kinds of observation include each needed one. Of a nested list, any one suffices. */
export function areMet(needs: PropertyDefinition['needs'], kinds: readonly string[] = []): boolean {
  return (needs ?? []).every((need) => [need].flat().some((kind) => kinds.includes(kind)));
}

/** @internal Whether a property is checked by default for programs that can report these kinds of observation. */
export function appliesByDefault({ needs, isOnlyIfListed }: PropertyDefinition, kinds?: readonly string[]): boolean {
  return !isOnlyIfListed && areMet(needs, kinds);
}

/** @internal What shows that a property was exercised. */
export type Subject = NonNullable<PropertyDefinition['subject']>;

/**
 * @internal The subject of a property that judges the responses to clients as they arrive. Such a property needs the same
 * evidence as one that reads the history at the end.
 */
export const RESPONSES = { callback: 'onOk', whyIdle: 'no client operation succeeded' } as const;

/** The symbol is registered because a protocol file may import a different copy of splitbrain. */
const BUILT_IN = Symbol.for('splitbrain.builtIn');

/**
 * Marks safety or liveness properties as part of splitbrain. A copy that is made with the spread syntax also counts as
 * built in.
 */
export function builtIn<Property extends object>(properties: readonly Property[]): readonly Property[] {
  return properties.map((property) => Object.assign(property, { [BUILT_IN]: true }));
}

export function isBuiltIn(property: object): boolean {
  return BUILT_IN in property;
}
