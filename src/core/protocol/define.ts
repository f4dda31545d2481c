import type { LivenessContext, LivenessProperty } from '../checkers/liveness/property.ts';
import { livenessProperties } from '../checkers/liveness/registry.ts';
import type { PropertyDefinition } from '../checkers/property.ts';
import { genericProperties } from '../checkers/registry.ts';
import type { Message } from '../sim/message.ts';
import { checkSource } from './check-source.ts';
import { crashRecovery } from './crash-recovery.ts';
import type { ProtocolDefinition, ProtocolSource } from './definition.ts';
import { withScopedPromises } from './inherited-promises.ts';

/** The default `source` of a definition. */
const ITS_OWN_FILE = 'its own file';

/**
 * Defines a protocol. Omitted fields default to no options, marks, properties or clients. If you pass the message types
 * and timer names as type arguments, the compiler verifies that every handler exists:
 *
 *     export default defineProtocol<Ping | Pong, 'Retry'>({ name: 'echo', node: Echo, … });
 *
 * In JavaScript, the same checks run when the file is loaded.
 *
 * @typeParam Received the messages that nodes of any role receive, including `Request` if the protocol serves clients
 * @typeParam TimerName a union of the timer names, or `never` if there are no timers
 * @throws ProtocolSourceError listing every missing or misspelled field
 */
export function defineProtocol<Received extends Message, TimerName extends string>(
  source: ProtocolSource<Received, TimerName>,
): ProtocolDefinition {
  checkSource(source);
  const definition: ProtocolDefinition = {
    source: ITS_OWN_FILE,
    heldRoles: ['node'],
    options: {},
    marks: {},
    disk: [],
    survives: crashRecovery,
    ...(source.survives === undefined && { omitsSurvives: true as const }),
    cooperates: [],
    bugs: [],
    replicatedLog: null,
    nodeFields: [],
    ...source,
    leaderRole: source.leaderRole ?? null,
    properties: (source.properties ?? []).map(propertyOf),
    liveness: (source.liveness ?? []).map(nameOf),
    monitors: ownLiveness(source),
    workloads: (source.workloads ?? []).map(nameOf),
    ownWorkloads: [...(source.ownWorkloads ?? []), ...(source.workloads ?? []).filter(isDefinition)],
  };
  return withScopedPromises(definition);
}

/** Resolves a property name, which `checkSource` has already validated. */
function propertyOf(given: string | PropertyDefinition): PropertyDefinition {
  return typeof given === 'string' ? genericProperties.find(({ name }) => name === given)! : given;
}

/** Returns the name of an entry that is either a name or a definition. */
function nameOf(given: string | { readonly name: string }): string {
  return typeof given === 'string' ? given : given.name;
}

function isDefinition<Definition extends object>(given: string | Definition): given is Definition {
  return typeof given !== 'string';
}

function ownLiveness({
  liveness = [],
  monitors = {},
}: Pick<ProtocolSource<Message, string>, 'liveness' | 'monitors'>): Readonly<Record<string, LivenessProperty>> {
  const byName = Object.entries(monitors).map(([name, given]): LivenessProperty => {
    if ('name' in given) return given;
    const create = ({ world }: LivenessContext) => given.create(world);
    return { name, about: given.about, source: ITS_OWN_FILE, create };
  });
  const own = [...byName, ...liveness.filter(isDefinition)].filter((given) => !livenessProperties.includes(given));
  return Object.fromEntries(own.map((property) => [property.name, property]));
}
