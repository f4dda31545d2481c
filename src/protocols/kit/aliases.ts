import { withAliasedOptions } from '../../options/aliases.js';
import type { Fields as Options } from '../../options/fields.js';
import { isRecord } from './check-rules.js';

/** Definition fields that have two names: the documented one, and its deprecated alias. */
export const FIELD_ALIASES = {
  leaderRole: 'office',
  singleLeader: 'exclusiveOffice',
  warnings: 'advice',
  retractsSuspicions: 'takesSuspicionsBack',
  entryRole: 'door',
  unsupportedOperations: 'lacks',
  replyQuorum: 'answers',
} as const;

/**
 * The key under which a definition stores the resolved value of each aliased field. Object spread copies the stored
 * values, so a comparison with them shows which of the two names was overridden in `{ ...raft, office: null }`. The key
 * is a registered symbol because a protocol file may import a different copy of splitbrain.
 */
const RESOLVED = Symbol.for('splitbrain.aliasedFields');

type Fields = Readonly<Record<string, unknown>> & { readonly [RESOLVED]?: Readonly<Record<string, unknown>> };

/**
 * Returns a copy of a definition in which each renamed field has the same value under its current name and its
 * deprecated name.
 */
export function withAliases<Definition extends object>(definition: Definition): Definition {
  const given = definition as Fields;
  const copy: Record<string | symbol, unknown> = { ...given };
  const resolved: Record<string, unknown> = {};
  for (const [name, alias] of Object.entries(FIELD_ALIASES)) {
    const value = given[name] === given[RESOLVED]?.[name] ? given[alias] : given[name];
    if (value === undefined) {
      delete copy[name];
      delete copy[alias];
    } else copy[name] = copy[alias] = resolved[name] = value;
  }
  copy[RESOLVED] = resolved;
  if (given.options !== undefined) copy.options = optionsOf(given);
  return copy as Definition;
}

/**
 * Synchronises the renamed fields of a definition that may have been changed after `defineProtocol`. Returns the same
 * object if each renamed field already has the same value under its current name and its deprecated name.
 */
export function reconciled<Definition extends object>(definition: Definition): Definition {
  const given = definition as Fields;
  const agrees = Object.entries(FIELD_ALIASES).every(([name, alias]) => given[name] === given[alias]);
  return agrees && optionsOf(given) === given.options ? definition : withAliases(definition);
}

function optionsOf({ options }: Fields): unknown {
  return isRecord(options) ? withAliasedOptions(options as Options) : options;
}

/**
 * Applies `reconciled` to a scenario's protocol, which user code may have replaced. Returns the same scenario if
 * nothing changes.
 */
export function withReconciledProtocol<Scenario extends { readonly protocol: object }>(scenario: Scenario): Scenario {
  const protocol = reconciled(scenario.protocol);
  return protocol === scenario.protocol ? scenario : { ...scenario, protocol };
}

/** Returns the fields whose current name and deprecated name were given different values, as `[name, alias]` pairs. */
export function conflictingAliases(given: Fields): readonly (readonly [string, string])[] {
  return Object.entries(FIELD_ALIASES).filter(([name, alias]) => {
    const isSet = (key: string) => given[key] !== undefined && given[key] !== given[RESOLVED]?.[name];
    return isSet(name) && isSet(alias) && String(given[name]) !== String(given[alias]);
  });
}
