// What the runs of a protocol's programs depend on, so that a cached probe is used only while it is valid.
import { release } from 'node:os';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { ProbeInputs } from '../../../io/probe-results.ts';
import { ProgramInputs, programsByNode } from '../../async/node/inputs.ts';
import {
  type InstalledSoftware,
  type Observations,
  processorModel,
  softwareByNode,
} from '../../native/node/installed-software.ts';

/** Returns null if the nodes are not programs, or if they can read something that splitbrain does not see. */
export function probeInputsOf({ node, asyncPrograms }: ProtocolDefinition): ProbeInputs | null {
  const software = softwareByNode.get(node)?.();
  if (software === undefined) return asyncPrograms ? ProgramInputs.of(asyncPrograms) : null;
  const parts = [inputsOfServers(software), ...programsByNode.get(node)!().map(ProgramInputs.of)];
  return parts.every((part) => part !== null) ? combined(parts) : null;
}

function combined(parts: readonly ProbeInputs[]): ProbeInputs {
  return {
    identity: parts.flatMap(({ identity }) => identity),
    startObserving() {
      const stops = parts.map((part) => part.startObserving());
      return () => stops.map((stop) => stop());
    },
    isUnchanged: (observations) =>
      parts.every((part, index) => part.isUnchanged(observations[index] as readonly unknown[])),
  };
}

function inputsOfServers(software: InstalledSoftware): ProbeInputs {
  return {
    identity: [processorModel(), release(), software.searchPath],
    startObserving() {
      const stop = software.startObserving();
      return () => stop([]);
    },
    isUnchanged: (observations) => software.isUnchanged(observations as Observations),
  };
}
