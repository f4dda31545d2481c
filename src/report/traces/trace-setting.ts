import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { NarratorContext } from '../../protocols/kit/step-caption.js';
import type { TraceRow } from '../../runner/result.js';

/**
 * The parts of a scenario that are needed to present its trace. Both a `Scenario` and the plain data that a page embeds
 * satisfy this interface.
 */
export interface TraceSetting {
  readonly name: string;
  readonly protocol: Pick<
    ProtocolDefinition,
    'name' | 'leaderRole' | 'isDetector' | 'replicatedLog' | 'marks' | 'picture'
  >;
  readonly options?: Readonly<Record<string, unknown>>;
  /** The servers. */
  readonly nodes: readonly { readonly name: string; readonly role: string | null }[];
  /** @internal */
  readonly given?: unknown;
  /** @internal */
  readonly steps?: unknown;
}

/** @internal */
export function isWorkedExample({ given, steps }: TraceSetting): boolean {
  return given !== undefined || steps !== undefined;
}

/** @internal */
export function narratorContextOf(trace: readonly TraceRow[], { nodes, options = {} }: TraceSetting): NarratorContext {
  return { servers: nodes.map(({ name }) => name), roles: nodes.map(({ role }) => role), options, trace };
}
