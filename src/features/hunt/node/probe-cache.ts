// Keeps the profiles of costly nodes on disk, because a probe costs as much as several seeds.
import { release } from 'node:os';
import { resolve } from 'node:path';
import { cachedProbe, type ProbeInputs } from '../../../environment/probe-results.js';
import type { Subject } from '../../../jobs/subject.js';
import { identityOf } from '../../../platform/formats/identity.js';
import { ProgramInputs, programsByNode } from '../../../programs/async/node/inputs.js';
import {
  type InstalledSoftware,
  type Observations,
  processorModel,
  softwareByNode,
} from '../../../programs/native/node/installed-software.js';
import type { ProtocolDefinition } from '../../../protocols/kit/definition.js';
import { customProtocolPath } from '../../../scenario/load.js';
import type { ProbeCache } from '../generate/probe.js';
import { hasCostlySeeds } from '../generate/programs/cost.js';

/** Returns null if the nodes can read something that splitbrain does not see. */
export async function probeCacheOf(subject: Subject): Promise<ProbeCache | null> {
  // A protocol file runs in Node itself, where it can read any file or variable.
  if (customProtocolPath(subject.source, subject.changes.overrides) !== null) return null;
  const { protocol } = subject.scenario;
  const inputs = inputsOf(protocol);
  if (inputs === null) return null;
  const question = [resolve(subject.source.file), await identityOf(subject)];
  return (probe) => cachedProbe(question, inputs, probe, (profile) => hasCostlySeeds(protocol, profile));
}

function inputsOf({ node, asyncPrograms }: ProtocolDefinition): ProbeInputs | null {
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
