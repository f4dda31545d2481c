import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { HostFields } from '../../protocols/kit/host.js';

/**
 * The parts of a scenario that are needed to present its trace. Both a `Scenario` and the plain data that a page embeds
 * satisfy this interface.
 */
export interface TraceSetting {
  readonly name: string;
  readonly protocol: Pick<
    ProtocolDefinition,
    'name' | 'leaderRole' | 'isDetector' | 'replicatedLog' | 'marks' | 'picture'
  > &
    HostFields;
  readonly options?: Readonly<Record<string, unknown>>;
  /** The servers. */
  readonly nodes: readonly { readonly name: string; readonly role: string | null }[];
}
