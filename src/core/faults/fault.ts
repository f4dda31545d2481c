import type { MembershipChange } from '../sim/membership.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';

/** Set if a selector chooses only among the servers of one role. `without` names the other servers. */
interface Among {
  readonly role: string;
  readonly without: readonly string[];
}

/** The target of a fault as written in the scenario. The target is resolved to nodes when the fault starts. */
export type Target =
  | { readonly kind: 'node'; readonly name: string }
  /** `isShared` is true if several nodes can hold the role. The fault then chooses one of them at random. */
  | { readonly kind: 'role'; readonly role: string; readonly isShared?: true }
  /** All nodes in the region, including clients if the fault can target them. */
  | { readonly kind: 'region'; readonly region: string; readonly clients: boolean }
  /** The regions that hold another target. `regions` names all regions of the scenario. */
  | { readonly kind: 'region-of'; readonly of: Target; readonly regions: readonly string[]; readonly clients: boolean }
  | { readonly kind: 'any'; readonly count: number; readonly of: string | null; readonly among?: Among }
  /** With `isEveryServer`, the target also includes servers such as a coordinator or a view service. */
  | { readonly kind: 'all'; readonly of: string | null; readonly among?: Among; readonly isEveryServer?: true }
  | { readonly kind: 'minority' }
  | { readonly kind: 'majority' }
  | { readonly kind: 'party'; readonly party: 'sender' | 'receiver' }
  | { readonly kind: 'list'; readonly targets: readonly Target[] };

/** The name of a partition shape. `groups.ts` says which links each one cuts. */
export type GroupShape = 'halves' | 'majority-minority' | 'majorities-ring' | 'bridge' | 'random' | 'jepsen';

/**
 * The groups of a partition. The groups are either listed explicitly or, for a named partition shape, chosen at random
 * when the fault starts.
 */
export type Groups =
  | { readonly kind: 'groups'; readonly groups: readonly (readonly Target[])[] }
  | { readonly kind: 'shape'; readonly shape: GroupShape };

/** The value that follows the verb. */
export type FaultSubject =
  | { readonly kind: 'target'; readonly target: Target }
  | { readonly kind: 'groups'; readonly groups: Groups }
  | { readonly kind: 'link'; readonly from: Target; readonly to: Target }
  | {
      readonly kind: 'membership';
      readonly change: MembershipChange;
      readonly node: string;
      readonly asLearner?: true;
      /** Set if `node` is a role, which is resolved when the fault starts. */
      readonly target?: Target;
    }
  | { readonly kind: 'message'; readonly action: 'drop' | 'duplicate' | 'hold' }
  | { readonly kind: 'message'; readonly action: 'delay'; readonly delay: Distribution }
  | { readonly kind: 'all' };

export type SubjectKind = FaultSubject['kind'];

/** A `when` condition. The fault fires on the `nth` matching event. */
export interface Trigger {
  readonly event:
    | 'send'
    | 'sent'
    | 'deliver'
    | 'observe'
    | 'mark'
    | 'write'
    | 'durable'
    | 'change'
    | 'create'
    | 'rename'
    | 'truncate'
    | 'remove';
  /** A message type, an observation kind, a path pattern, or the name of a coverage mark, cell, log or map. */
  readonly subject: string;
  /** If true, `subject` names a key, and the trigger matches writes to that key of a program's store. */
  readonly isKey?: true;
  readonly from: Target | null;
  readonly to: Target | null;
  readonly node: Target | null;
  /** If set, a message matches only if its fields have these values. */
  readonly where?: Readonly<Record<string, unknown>>;
  /** If set, a message matches only if its sender has writes that are not yet durable. */
  readonly unsynced?: true;
  /** If set, an event matches only if its node has been running for this long. */
  readonly uptimeUs?: number;
  readonly nth: number;
  readonly every: boolean;
  readonly delayUs: number;
}

/** A validated entry of a scenario's `faults`. */
export interface FaultEntry<Kind extends SubjectKind = SubjectKind, Modifiers = Readonly<Record<string, unknown>>> {
  /** The fault entry's name in reports, such as `faults[0]`. */
  readonly path: string;
  readonly verb: string;
  readonly subject: Extract<FaultSubject, { readonly kind: Kind }>;
  /** Parsed modifiers by name. Modifiers that the entry does not set are absent. */
  readonly modifiers: Modifiers;
  readonly timing: /** With `repeatUs`, the fault recurs until it has started `times` times or the settle phase begins. */
    | { readonly kind: 'at'; readonly at: Distribution; readonly repeatUs?: Microseconds; readonly times?: number }
    | { readonly kind: 'when'; readonly trigger: Trigger }
    /** A nemesis fault, whose time was drawn at the start of the run. */
    | { readonly kind: 'drawn' };
  /** The duration, or null if the fault lasts until the settle phase begins. Instantaneous faults have no duration. */
  readonly lasts: Distribution | 'forever' | null;
  /** Set for a deliberate change, such as a `deploy` without `for`. It lasts for ever, and `heal` does not end it. */
  readonly stays?: true;
}

/** The configuration of the nemesis, which injects random faults. */
export interface NemesisPlan {
  /**
   * If true, each seed disables a random subset of the nemesis faults and scales the frequency of the remaining faults.
   */
  readonly swarm: boolean;
  readonly entries: readonly NemesisEntry[];
  /** Additional network degradation, or null to use the scenario's network settings unchanged. */
  readonly network: WorseNetwork | null;
  /** The name from which the entries were expanded, such as `default`. */
  readonly mix?: string;
}

/** Degrades all links until the settle phase begins, by a random amount that is chosen per seed. */
export interface WorseNetwork extends Pick<FaultEntry, 'path' | 'verb' | 'subject'> {
  readonly atMost: { readonly jitter: Microseconds; readonly loss: number; readonly duplicate: number };
}

/** One kind of random fault that the nemesis injects. */
export interface NemesisEntry {
  /** The nemesis entry's name in reports, such as `nemesis[0]`. */
  readonly path: string;
  readonly verb: string;
  readonly subject: FaultSubject;
  readonly modifiers: Readonly<Record<string, unknown>>;
  /**
   * When the fault fires: at exponentially distributed intervals, after a pause that follows the previous fault, a
   * fixed number of times, or with a given probability at each matching event.
   */
  readonly often:
    | { readonly kind: 'every'; readonly meanUs: Microseconds }
    | { readonly kind: 'gap'; readonly gap: Distribution }
    | { readonly kind: 'times'; readonly count: number }
    | { readonly kind: 'when'; readonly trigger: Trigger; readonly chance: number };
  /** The duration, or null if the fault lasts until the settle phase begins. Instantaneous faults have no duration. */
  readonly lasts: FaultEntry['lasts'];
  readonly stays?: true;
  readonly between: { readonly firstUs: Microseconds; readonly lastUs: Microseconds };
  /** If true, the fault is skipped whenever it would leave the cluster without a running, connected majority. */
  readonly keepMajority: boolean;
  /** If true, the fault may disable one server in a cluster of one or two, despite `keepMajority`. */
  readonly mayStopOne?: true;
  /** The maximum number of concurrent episodes of this entry, or null for no limit. */
  readonly most: number | null;
  /** The least time between the starts of two episodes of this entry. */
  readonly cooldownUs?: Microseconds;
}
