import type { FaultDefinition } from '../../../faults/definition.ts';
import type { ProtocolDefinition } from '../../../protocol/definition.ts';

/** A named set of random faults, restricted to the faults that the protocol tolerates. */
export interface Mix {
  /** Whether each seed uses only a random subset of the entries. A scenario can override this. */
  readonly swarm: boolean;
  readonly about: string;
  /** Entries of `nemesis`, in YAML flow style. */
  readonly entries: (protocol: ProtocolDefinition, faults: readonly FaultDefinition[]) => readonly string[];
}

/**
 * Users measure their bounds under `default`, so a change to its contents can make their scenarios fail.
 */
export const mixes: Readonly<Record<string, Mix>> = {
  default: {
    about: 'Injects common faults that the protocol tolerates, at random times.',
    swarm: false,
    entries: usual,
  },
  hostile: {
    about:
      "Extends `default` with faults that target the protocol's weak points, and enables a random subset in each seed.",
    swarm: true,
    entries: (protocol, faults) => [...usual(protocol, faults), ...worst(protocol, faults)],
  },
};

export function mixNamed(word: string): Mix | undefined {
  return Object.hasOwn(mixes, word) ? mixes[word] : undefined;
}

function usual(protocol: ProtocolDefinition, faults: readonly FaultDefinition[]): readonly string[] {
  return survived(protocol, faults).flatMap(({ usually }) => usually ?? []);
}

/** Returns the additional faults of the `hostile` nemesis, which target the protocol's weak points. */
export function worst(protocol: ProtocolDefinition, faults: readonly FaultDefinition[]): readonly string[] {
  const { disk, leaderRole = null, roles = {}, countedRole, lies = {} } = protocol;
  // Random selectors skip auxiliary fixed roles, such as a coordinator or view service.
  const spared = countedRole === undefined ? [] : Object.keys(roles).filter((role) => role !== countedRole);
  const leaderRoles = [...new Set([...(leaderRole === null ? [] : [leaderRole]), ...spared])];
  const weakPoints = {
    leaderRoles: leaderRoles.map(quoted),
    files: disk.map(quoted),
    lies: Object.keys(lies).map(quoted),
  };
  return survived(protocol, faults).flatMap(({ atWorst }) => atWorst?.(weakPoints) ?? []);
}

/** Quotes a name for YAML if necessary. */
function quoted(name: string): string {
  return /^[a-z][\w-]*$/i.test(name) ? name : JSON.stringify(name);
}

function survived(protocol: ProtocolDefinition, faults: readonly FaultDefinition[]): readonly FaultDefinition[] {
  return (protocol.nemesisFaults ?? protocol.survives).flatMap(
    (verb) => faults.find((fault) => fault.verb === verb) ?? [],
  );
}
