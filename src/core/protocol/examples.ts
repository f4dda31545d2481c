import type { Disk } from '../sim/disk/disk-types.ts';
import type { Observation } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import type { Process } from '../sim/node.ts';

/** A ballot as a scenario writes it: `2`, or `[2, n1]` with its proposer. */
export interface WrittenBallot {
  readonly round: number;
  readonly node?: NodeId;
}

export interface WrittenVote {
  readonly ballot: WrittenBallot;
  readonly value: string;
}

/** The syntax of a field of a node's state. A list is a choice of words. `none` is read as null. */
export type StateField =
  | ('number' | 'terms' | 'flag' | 'node' | 'nodes' | 'value' | 'values' | 'ballot' | 'vote' | 'votes')
  | readonly string[];

export interface StateFields {
  readonly [name: string]: StateField;
}

/** Some fields of one server's state. */
export type ServerState = Readonly<Record<string, unknown>>;

export interface Cluster {
  readonly servers: readonly { readonly name: string; readonly role: string | null; readonly joins?: boolean }[];
  readonly options: Readonly<Record<string, unknown>>;
  /** The options of each server, including those that only it has. */
  readonly ownOptions?: readonly Readonly<Record<string, unknown>>[];
}

/** A server that has not started yet. */
export interface UnstartedServer {
  readonly id: NodeId;
  readonly disk: Disk;
  /** Makes the writes so far durable. */
  sync(): void;
  observe(observation: Observation): void;
}

/** The state of a cluster at time 0, with the omitted fields filled in. */
export interface GivenState {
  /** An invariant that the written fields break whatever the omitted ones are, or null. */
  readonly impossible: string | null;
  /** An invariant that is broken only because of the values that were filled in. */
  readonly wrongDefault?: string | null;
  /** Describes the values that were filled in. */
  readonly defaults?: readonly string[];
  /** Describes how the written fields were read, if `impossible` depends on that. */
  readonly premises?: readonly string[];
  /** Clauses such as `if Y in 5 is in ballot (5, n1)`, on which `impossible` or an excluded outcome depends. */
  readonly conditions?: readonly string[];
  /** True if the nodes have sent nothing yet, so that no message can be in flight. */
  readonly isInitial?: boolean;
  /** The rules from which the invariants follow, such as a figure of a paper. */
  readonly rules?: string;
  /** Returns a history that ends in the written fields, or null if none was found. It may fill in other values. */
  readonly findHistory?: () => { readonly events: readonly string[]; readonly defaults: readonly string[] } | null;
  /** Replaces the protocol's usual question about outcomes. */
  readonly outcomes?: OutcomesDefinition;
  /** The part of the state that nodes receive as options, because it is not on their disks. */
  readonly options?: Readonly<Record<string, unknown>>;
  write(server: UnstartedServer): void;
}

/** How a protocol reads the field `given`. */
export interface GivenDefinition {
  /** The fields of a server with this fixed role. */
  fields(role: string | null): StateFields;
  /** @param states the fields that the scenario gives, for each server */
  complete(states: readonly ServerState[], cluster: Cluster): GivenState;
}

/** A request that names its participants, by their positions among all participants. */
export interface NamedTransaction {
  readonly f: string;
  readonly named: readonly number[];
  readonly participants: number;
  readonly amount: number | null;
  /** A value that no other request of the run writes. */
  readonly unique: number;
}

/** A server between two events, as goals and outcomes see it. Further fields come from the protocol's `read`. */
export interface ServerView extends ServerState {
  readonly down: boolean;
  /** The role that the server holds, or null while it is down. */
  readonly role: string | null;
  readonly epoch: number;
}

/** An argument that rules an outcome out, however many timers fire and nodes restart. */
export interface Ruling {
  readonly reason: string;
  /** Replaces `reason` if several outcomes share it. */
  readonly pluralReason?: string;
  /** A default on which the argument depends, as a clause such as `if only n2 proposes`. */
  readonly condition?: string;
  /** True if the argument also holds while messages from before the given state are in flight. */
  readonly allowsOldMessages?: true;
  /** True if the argument also holds after servers have restarted and links have healed. */
  readonly allowsRecovery?: true;
}

/** The question that `explore --outcomes` answers. */
export interface OutcomesDefinition {
  /** Completes the sentences `X can …` and `X cannot …`. */
  readonly predicate: string;
  /** Replaces `predicate` after `cannot` if the search stopped at outcomes, and a broken rule could add a later one. */
  readonly predicateOfFirst?: string;
  /** Says what it means that no outcome is possible. */
  readonly withoutOutcome: string;
  /**
   * Explains why the correct protocol cannot have an outcome that the search did not find. Without such an argument,
   * the answer is limited to the budgets. Servers that are down at the start stay down.
   */
  ruleOut?(outcome: string, start: readonly ServerView[], cluster: Cluster, found: readonly string[]): Ruling | null;
  /** Returns a sentence that keeps a reader from concluding too much from the possible outcomes, or null. */
  caveatIn?(start: readonly ServerView[], cluster: Cluster): string | null;
  /**
   * Returns a sentence without its full stop if the correct protocol cannot finish, unless a message is in flight.
   *
   * @param cuts the pairs of servers whose link is cut
   */
  blockedIn?(start: readonly ServerView[], cluster: Cluster, cuts: readonly (readonly string[])[]): string | null;
  /** Returns a phrase about a setting that limits the outcomes, or null. */
  limitIn?(cluster: Cluster): string | null;
  /** The default number of firings. Other timers do not fire. If this is omitted, the usual budgets apply. */
  readonly timers?: Readonly<Record<string, number>>;
  /** Returns the number of timeouts that a server may let pass before it acts. They are added to `timers`. */
  idleFirings?(cluster: Cluster): number;
  /** Arranges the possible outcomes in lines, which precede their schedules. */
  overview?(possible: readonly string[]): readonly string[];
  /**
   * Returns the term or round of a server. Set this if rivals only hinder each other, and an attempt that outranks the
   * initial state needs no retry. By default, only one server then times out in each run, and only until it is ahead.
   */
  readonly rankOf?: (server: ServerView) => number;
  /** True if the question is about a single request. */
  readonly isOfRequest?: true;
  /** The outcomes that are reported as impossible unless the search finds them. */
  candidates(start: readonly ServerView[], cluster: Cluster): readonly string[];
  /**
   * Returns the outcomes that hold now.
   *
   * @param start the state in which the search began
   * @param earlier for each server, the durable states that it had in the scenario's `given` and `steps`
   */
  outcomesIn(
    now: readonly ServerView[],
    start: readonly ServerView[],
    cluster: Cluster,
    earlier?: readonly (readonly ServerView[])[],
  ): readonly string[];
}

/** Asks which server enters the leading role next. */
export function nextLeader(leaderRole: string): OutcomesDefinition {
  return {
    predicate: `be the next ${leaderRole}`,
    withoutOutcome: `No server can be the next ${leaderRole}`,
    candidates: (_, { servers }) => servers.map(({ name }) => name),
    outcomesIn(now, start, { servers }) {
      const isNew = ({ role, epoch }: ServerView, id: number) =>
        role === leaderRole && (start[id]!.role !== role || start[id]!.epoch !== epoch);
      return servers.filter((_, id) => isNew(now[id]!, id)).map(({ name }) => name);
    },
  };
}

/** What a protocol offers for worked examples. */
export interface ExamplesDefinition {
  readonly given?: GivenDefinition;
  /** The fields that a goal can name, besides `down` and `role`. */
  readonly goalFields?: StateFields;
  /** Returns the values of those fields. `process` is null while the server is down. */
  readonly read?: (disk: Disk, process: Process | null) => ServerState;
  /** Default: the next leader, if the protocol has a leading role. */
  readonly outcomes?: OutcomesDefinition;
  /** Returns the value of an operation that updates exactly the named participants. */
  readonly transaction?: (request: NamedTransaction) => { readonly value: unknown } | { readonly problem: string };
}
