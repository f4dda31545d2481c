import type { ProtocolDefinition } from '../../protocols/kit/definition.js';

/** What is needed from a scenario to present its trace. A `Scenario` is one, and so is plain data that a page embeds. */
export interface TraceSetting {
  readonly name: string;
  readonly protocol: Pick<
    ProtocolDefinition,
    'name' | 'leaderRole' | 'isDetector' | 'replicatedLog' | 'marks' | 'picture'
  >;
  readonly options?: Readonly<Record<string, unknown>>;
  /** The servers. */
  readonly nodes: readonly { readonly name: string; readonly role: string | null }[];
}
