import type { Model, Operation } from '../models/model.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import type { MaelstromPlan } from './maelstrom/generator.ts';
import type { RetryLimits } from './retry-limiter.ts';

/** A workload: a data model and a generator of operations on it. */
export interface WorkloadDefinition {
  readonly name: string;
  readonly about: string;
  readonly model: Model;
  /** The default operation weights, used if a scenario has no `mix`. */
  readonly mix: Readonly<Record<string, number>>;
  /** @internal The operations of each default client of `explore`. Default: one each of the first two of `mix`. */
  readonly explored?: readonly (readonly ExploredCommand[])[] | undefined;
  /** @internal The operations that one client of `explore` sends in turn. See `commandsInTurn` for the default. */
  readonly inTurn?: readonly ExploredCommand[] | undefined;
  /** @internal The fields of `clients.keys` that the workload uses. Default: both if its model has keys, or else none. */
  readonly keySettings?: readonly string[];
  /** The history properties that the workload checks in addition to the protocol's properties. */
  readonly properties: readonly string[];
  /** Further history properties, which are checked only if a scenario names them. */
  readonly optionalProperties?: readonly string[];
  /**
   * The operation that clients send to each server in turn after the faults end, to reveal lost data. By default,
   * clients continue the normal workload.
   */
  readonly endsWith?: string;
  /** @internal A second operation that alternates with `endsWith`, if the scenario's `mix` includes it. */
  readonly alsoEndsWith?: string;
  /** Generates the arguments of one operation. */
  draw(f: string, key: string, from: DrawSource): Operation;
  /** @internal The accounts or lists that a transaction updates. A lock on any of them can leak. */
  readonly updatedItems?: (value: unknown) => readonly string[];
  /**
   * Updates the client's state for a key after a response. By default, the state is the value that was read or written.
   */
  learn?(known: unknown, operation: Operation, answer: unknown): unknown;
}

/** @internal An operation with its argument, or only its name if `draw` is to choose the argument. */
export type ExploredCommand = string | Pick<Operation, 'f' | 'value'>;

/** The operation for final reads, or undefined if the workload has no read-only operation. */
export function finalReadOf({ endsWith, model }: WorkloadDefinition): string | undefined {
  return endsWith ?? Object.keys(model.operations).find((name) => model.operations[name]!.readOnly);
}

/** The operations that generated clients send in turn after the faults end. */
export function finalReadsOf({ workload, mix, finaleUs }: ClientsPlan): readonly string[] {
  if (workload === null || finaleUs == null) return [];
  const { alsoEndsWith: second } = workload;
  const hasSecond = second !== undefined && (mix[second] ?? 0) > 0;
  return [finalReadOf(workload)!, ...(hasSecond ? [second] : [])];
}

export function keySettingsOf(workload: WorkloadDefinition): readonly string[] {
  return workload.keySettings ?? (workload.model.perKey ? ['count', 'skew'] : []);
}

/** The inputs for generating an operation. */
export interface DrawSource {
  /** A positive number that is unique within the run. */
  readonly unique: number;
  /** The last value that the client saw for the key; null if it has seen none. */
  readonly known: unknown;
  /** The client's name. */
  readonly client: string;
  /**
   * The number of keys that are in use at any one time. This number applies to workloads that embed keys in the
   * operation's value.
   */
  readonly keys: number;
  /**
   * A uniform random number in [0, 1). The number is generated for every operation, whether or not the workload uses
   * it.
   */
  readonly chance: number;
  /** @internal One of the items of `updatedItems`, which the operation must update. */
  readonly item?: string | undefined;
}

/** A client's retry policy. */
export interface RetryPlan extends RetryLimits {
  readonly attempts: number;
  readonly backoff: Distribution;
  /** The factor by which the backoff delay grows after each retry, until the delay reaches `longestUs`. */
  readonly growth: number;
  readonly longestUs: Microseconds;
  /** The maximum jitter, as the fraction of the backoff delay that may be randomly subtracted from it. */
  readonly jitter: number;
}

/** A phase of the workload. */
export type Phase = 'mixed' | 'oneKey' | 'readOnly' | 'idle';

/** A cycle of workload phases. */
export interface PhasesPlan {
  readonly lengthsUs: Readonly<Record<Phase, Microseconds>>;
  /** The end of the last cycle. The workload is mixed from then on. */
  readonly untilUs: Microseconds;
}

/** How a scenario's clients behave. */
export interface ClientsPlan {
  readonly count: number;
  readonly workload: WorkloadDefinition | null;
  /** If set, the clients are these servers, whose programs report their own operations. No operation is generated. */
  readonly from?: readonly string[];
  /** The number of operations per second per client. If the value is null, only `think` limits the rate. */
  readonly ratePerSecond: number | null;
  readonly think: Distribution | null;
  /** True if clients are open-loop, so operations start at the configured rate regardless of how many are in flight. */
  readonly isOpen?: boolean;
  /**
   * If true, a redirect counts as a definite error, so an operation that received only redirects is recorded as failed.
   */
  readonly recordsRejections?: boolean;
  /** No operation starts after this time. The default is the end of the run. */
  readonly untilUs?: Microseconds | null;
  /** The time at which clients switch to final reads. By default, clients never switch. */
  readonly finaleUs?: Microseconds | null;
  /** If true, final reads choose their server as other operations do, instead of visiting each server in turn. */
  readonly keepsServerInFinale?: true;
  /**
   * How to choose the server for the first attempt: the server that responded last, a random server, or the nearest
   * server. With a list, a client chooses among those servers, but keeps using a server to which it was redirected.
   */
  readonly ask?: 'sticky' | 'any' | 'nearest' | readonly string[];
  /** @internal Set if the scenario does not say which servers the clients ask. */
  readonly hasDefaultAsk?: true;
  /** Set if the concurrent requests of an open-loop client stick to one server, instead of one each. */
  readonly sharesServer?: true;
  /** Set if every operation begins at a random server of the list in `ask`. */
  readonly forgetsRedirects?: true;
  readonly keys: number;
  /** The Zipf exponent: key k has weight 1/k^skew. */
  readonly skew?: number;
  readonly mix: Readonly<Record<string, number>>;
  readonly phases?: PhasesPlan;
  /** The longest timeout of any client. */
  readonly timeoutUs: number;
  /** @internal Set if the timeout follows from the network. */
  readonly hasDefaultTimeout?: true;
  /** @internal Set if the network or the disks have lengthened that default. */
  readonly hasScaledTimeout?: true;
  /** @internal The default timeout of each client for each server, if they differ. */
  readonly timeoutsUs?: readonly (readonly Microseconds[])[];
  /** The delay after which a hedged request is sent; null disables hedging. */
  readonly hedgeUs?: Microseconds | null;
  readonly retry: RetryPlan;
  /** If set, clients behave like Maelstrom's. They then use only `count`, `workload` and `timeoutUs` of this plan. */
  readonly maelstrom?: MaelstromPlan;
  /** @internal The number of clients, starting with c1, that send only the requests of `steps` and the player. */
  readonly stepClients?: number;
  /** A fixed list of operations for each client, instead of generated ones. */
  readonly commands?: readonly (readonly Operation[])[];
  /** @internal See `Schedule.invokesOnSend`. */
  readonly invokesOnSend?: boolean;
}

/** @internal Returns the longest time for which a client waits for a response from this server. */
export function timeoutAt({ timeoutUs, timeoutsUs }: ClientsPlan, server: number): Microseconds {
  return timeoutsUs === undefined ? timeoutUs : Math.max(...timeoutsUs.map((byServer) => byServer[server]!));
}

/** Whether any client has a fixed operation to send. */
export function hasCommands({ commands = [] }: Pick<ClientsPlan, 'commands'>): boolean {
  return commands.some((own) => own.length > 0);
}

/** A program that reports its own operations may have no workload. Only the name `read` then marks a read. */
export function isRead(workload: { readonly model: Model } | null, f: string): boolean {
  return workload?.model.operations[f]?.readOnly ?? f === 'read';
}
