import type { Field, ValuesOf } from '../options/fields.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Interception } from '../sim/network/message-types.ts';
import type { DeployedVersion } from '../sim/process/deployed-version.ts';
import type { OperatorCommand } from '../sim/process/programs.ts';
import type { Draws } from '../sim/random/draws.ts';
import type { RandomStream } from '../sim/random/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Episode } from './episode.ts';
import type { FaultEntry, SubjectKind } from './fault.ts';
import type { Hit } from './hit.ts';
import type { TargetContext } from './targets.ts';

/**
 * Modifier values that refer to a protocol option, a planted bug, a node or a process. These values can be resolved
 * only for a specific scenario.
 */
export interface NamedParts {
  /** The parsed values of the protocol options that the fault entry sets. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly bug: { readonly node: NonNullable<DeployedVersion['program']> };
  readonly node: string;
  readonly process: string;
  readonly command: OperatorCommand;
  /** Maps the name of an intended receiver to the name of the node that gets its messages. */
  readonly addresses: Readonly<Record<string, string>>;
}

interface Narrowing<Kind> {
  readonly kind: Kind;
  readonly about: string;
  readonly default: null;
  /** The modifiers whose effect this one narrows. It requires one of them, and does not count towards `needs`. */
  readonly narrows: readonly string[];
}

/** A field that a fault entry may have next to its verb. */
export type Modifier =
  | Field
  | Narrowing<'text'>
  | Narrowing<'flag'>
  | {
      readonly kind: 'special';
      readonly special: keyof NamedParts;
      readonly about: string;
      readonly default: null;
    };

export type Modifiers = Readonly<Record<string, Modifier>>;

type ValueOf<M extends Modifier> = M extends { readonly special: infer Special extends keyof NamedParts }
  ? NamedParts[Special]
  : M extends Field
    ? NonNullable<ValuesOf<{ readonly value: M }>['value']>
    : string;

/** The parsed modifiers of a fault entry. Modifiers that the fault entry does not set are absent. */
export type Given<M extends Modifiers> = string extends keyof M
  ? Readonly<Record<string, unknown>>
  : { readonly [Name in keyof M]?: ValueOf<M[Name]> };

/** The context in which a fault is generated for a random scenario. */
export interface DrawnPlace {
  /** The target of the fault. */
  readonly target: string;
  /** The initial servers. */
  readonly servers: readonly string[];
}

/** The weak points that `nemesis: hostile` targets, using the names that a scenario file would use. */
export interface WeakPoints {
  /**
   * The name of the leader role, and the names of fixed roles (such as coordinator) that are never selected as random
   * targets.
   */
  readonly leaderRoles: readonly string[];
  /** The names of the cells, logs and maps on disk. */
  readonly files: readonly string[];
  /** The Byzantine behaviours that the protocol defines. */
  readonly lies: readonly string[];
}

/** How `hunt` uses a fault in generated scenarios. */
export interface DrawnFault {
  /** The fault's relative weight among faults that fire at a random time. */
  readonly timed: number;
  /** The fault's relative weight among faults that fire on an event or target the leader. */
  readonly aimed: number;
  /** Generates an entry for `faults`, without the timing fields. */
  readonly entry: (draws: Draws, place: DrawnPlace) => Readonly<Record<string, unknown>>;
}

/**
 * The syntax, traits and behaviour of one fault. Overlapping faults are reference-counted: a node restarts, or a link
 * reopens, when the last fault that affects it has ended.
 */
export interface FaultDefinition<Kind extends SubjectKind = SubjectKind, M extends Modifiers = Modifiers> {
  // --- syntax ---

  readonly verb: string;
  readonly about: string;
  /** An example entry in YAML flow style. */
  readonly example: string;
  /** The kind of value that follows the verb. */
  readonly subject: Kind;
  /** True if the fault can target clients. Clients are on the network, but have no disk and do not run the protocol. */
  readonly clients?: boolean;
  /** True if the fault can target a client by name. A region used as a target still selects only its servers. */
  readonly namedClients?: boolean;
  /**
   * The `explore` budget that covers this fault's effects, or `always` if the fault only drops or delays messages. This
   * field is omitted if `explore` does not model the fault.
   */
  readonly explored?: 'always' | 'crashes' | 'pauses' | 'changes';
  readonly modifiers: M;
  /** How many modifiers a fault entry must set. By default, all modifiers are optional. */
  readonly needs?: 'one' | 'some';
  /** If true, an entry may have at most one modifier. */
  readonly hasExclusiveModifiers?: boolean;
  /** The modifiers that affect only the files of programs. */
  readonly fileModifiers?: readonly string[];
  /** True if the fault is instantaneous. Other faults last until `for` expires or the settle phase begins. */
  readonly momentary: boolean;
  /** Modifiers that make the fault instantaneous, such as a clock's `jump`. */
  readonly momentaryWith?: readonly (keyof M & string)[];
  /** The fault's entry in `nemesis: default`, if it has one. */
  readonly usually?: string;
  /** Returns the fault's additional entries in `nemesis: hostile`. */
  atWorst?(place: WeakPoints): readonly string[];
  /** If this field is absent, generated scenarios do not use the fault. */
  readonly drawn?: DrawnFault;
  /** Whether the fault requires support from the protocol, which declares it by listing the verb in `cooperates`. */
  readonly needsProtocol?: boolean;

  /**
   * Returns the Byzantine behaviours that a fault entry requests. The protocol must define each requested behaviour.
   * The protocol may also define behaviours that are not listed in `modifiers`.
   */
  lies?(modifiers: Readonly<Record<string, unknown>>): readonly string[];

  // --- traits ---

  /** The fault's name in reports, such as `isolation`, if that name differs from the verb. */
  readonly noun?: string;
  /** The word between that name and the target, if it is not `of`. */
  readonly preposition?: string;
  /**
   * Set if the fault takes its targets out of service. The resulting crashes and pauses appear as separate rows in the
   * trace.
   */
  readonly disables?: true;
  /** Set if the fault may interrupt the service in a way that the simulator cannot see, and only clients notice. */
  readonly mayDisrupt?: true;
  /** Set if the fault stops and starts the programs on its targets, so that their recovery is always measured. */
  readonly restartsPrograms?: true;
  /** Set if the targets shut down instead of crashing. */
  readonly isGraceful?: true;
  /** Set if the fault can lose or change data that a disk had reported as durable. */
  readonly altersDisks?: true;
  /** Returns true if these modifiers make the targets stop at their next disk write. */
  disablesLater?(modifiers: Given<M>): boolean;
  /**
   * Whether the effect of the fault never ends, so that a system may rightly not recover from it. If the result is
   * undefined, the effect ends with the fault.
   */
  isLasting?(modifiers: Given<M>): boolean | undefined;
  /** Set if the affected links deliver no messages. */
  readonly cutsLinks?: true;
  /** Returns true if these modifiers make the affected links drop every message, even though they are not blocked. */
  losesEverything?(modifiers: Given<M>): boolean;
  /** Set if the fault may hinder the service at any time while it lasts, and not only as it starts. */
  readonly degrades?: true;
  /** The property that checks the outcome of this fault regardless of `expect`, or null if there is none. */
  judgedBy?(modifiers: Given<M>): string | null;
  /** The fault ends all other active faults. */
  readonly endsOthers?: true;
  /** Set if a zero duration makes the fault a no-op that `EffectWatch` cannot detect. */
  readonly needsTime?: true;
  /** For a fault that is rolled out one node at a time, returns the delay between consecutive nodes. */
  rolloutStep?(modifiers: Given<M>): Microseconds;
  /** Returns true if an entry without `for` is a deliberate change, which neither the settle phase nor `heal` undoes. */
  stays?(modifiers: Given<M>): boolean;
  /** Returns true if a rollout only restarts its nodes, so that it has no effect after the last one is back. */
  onlyRestarts?(modifiers: Given<M>): boolean;
  /**
   * Returns the verb of a fault that is at least as severe, so that any protocol that tolerates it also tolerates this
   * fault. Returns null if every protocol tolerates this fault.
   */
  noWorseThan?(modifiers: Given<M>): string | null;
  /** The scenario section that can have the same effect for the whole run. */
  readonly section?: 'network' | 'clocks';

  // --- behaviour ---

  /**
   * Resolves the fault's targets. If this method returns null, the fault waits until a target exists. By default, the
   * targets come from the value that follows the verb.
   */
  hit?(context: TargetContext, entry: FaultEntry<Kind, Given<M>>): Hit | null;
  start?(simulation: Simulation, episode: Episode<Kind, Given<M>>): void;
  end?(simulation: Simulation, episode: Episode<Kind, Given<M>>): void;
  /**
   * Runs one step of a repeating action, and returns the delay until the next step in microseconds, or null after the
   * last step. For a fault with a duration, the steps stop when the fault ends.
   */
  tick?(simulation: Simulation, episode: Episode<Kind, Given<M>>, count: number): Microseconds | null;
  /** Whether a request has taken effect. It is asked at each change of a role or of the membership, and ends the steps. */
  isFulfilled?(simulation: Simulation, episode: Episode<Kind, Given<M>>): boolean;
  /**
   * Reverts the fault one node at a time after it has ended. The return value has the same meaning as for `tick`. When
   * the settle phase begins, all remaining steps run at once.
   */
  undo?(simulation: Simulation, episode: Episode<Kind, Given<M>>, count: number): Microseconds | null;
  /**
   * Decides what happens to the message that the trigger matched. `fate` is the combined decision of earlier faults
   * that matched the same message.
   */
  intercept?(fate: Interception, entry: FaultEntry<Kind, Given<M>>, random: RandomStream): Interception;
}

/**
 * Defines a fault. Listing it in `registry.ts` makes it available to the validator, runs, reports, the schema and the
 * reference page. The subject and modifier types are erased from the result, which is safe because a fault's methods
 * receive only entries for that fault.
 */
export function defineFault<const Kind extends SubjectKind, const M extends Modifiers>(
  definition: FaultDefinition<Kind, M>,
): FaultDefinition {
  return definition as unknown as FaultDefinition;
}
