/**
 * Keeps the profiles of costly nodes on disk, because a probe costs as much as several seeds. A profile is used only if the
 * scenario, its programs and every real file that they looked at are as they were.
 */
import { release } from 'node:os';
import { resolve } from 'node:path';
import { buildIdentity } from '../../../environment/build-identity.js';
import { readCached, writeCached } from '../../../environment/cache.js';
import type { Subject } from '../../../jobs/subject.js';
import { identityOf } from '../../../platform/formats/identity.js';
import { ProgramInputs, type ProjectAnswers, programsByNode } from '../../../programs/async/node/inputs.js';
import {
  type InstalledSoftware,
  type Observations,
  processorModel,
  softwareByNode,
} from '../../../programs/native/node/installed-software.js';
import type { AsyncPrograms, ProtocolDefinition } from '../../../protocols/kit/definition.js';
import { customProtocolPath } from '../../../scenario/load.js';
import type { ProbeCache } from '../generate/probe.js';
import type { Profile } from '../generate/profile.js';
import { hasCostlySeeds } from '../generate/programs/cost.js';

interface Entry {
  readonly profile: Profile;
  readonly observations: readonly unknown[];
}

/** The code of the nodes, and the real files that they look at. */
interface Inputs {
  readonly identity: readonly string[];
  startObserving(): () => Entry['observations'];
  isUnchanged(observations: Entry['observations']): boolean;
}

/** Returns null if the nodes can read something that splitbrain does not see. */
export async function probeCacheOf(subject: Subject): Promise<ProbeCache | null> {
  // A protocol file runs in Node itself, where it can read any file or variable.
  if (customProtocolPath(subject.source, subject.changes.overrides) !== null) return null;
  const { protocol } = subject.scenario;
  const inputs = inputsOf(protocol);
  const build = buildIdentity();
  if (inputs === null || build === null) return null;
  const identity = [build, inputs.identity, resolve(subject.source.file), await identityOf(subject)];
  return function* (probe) {
    const key = JSON.stringify(identity);
    const stored = readCached(key, 'probes');
    const kept: Entry | null = stored && JSON.parse(stored.toString());
    if (kept !== null && inputs.isUnchanged(kept.observations)) return kept.profile;
    const stop = inputs.startObserving();
    let profile: Profile;
    let observations: Entry['observations'];
    try {
      profile = yield* probe();
    } finally {
      observations = stop();
    }
    if (hasCostlySeeds(protocol, profile))
      writeCached(key, JSON.stringify({ profile, observations } satisfies Entry), 'probes');
    return profile;
  };
}

function inputsOf({ node, asyncPrograms }: ProtocolDefinition): Inputs | null {
  const software = softwareByNode.get(node)?.();
  if (software === undefined) return asyncPrograms ? inputsOfAsyncPrograms(asyncPrograms) : null;
  const parts = [inputsOfServers(software), ...programsByNode.get(node)!().map(inputsOfAsyncPrograms)];
  return parts.every((part) => part !== null) ? combined(parts) : null;
}

function combined(parts: readonly Inputs[]): Inputs {
  return {
    identity: parts.flatMap(({ identity }) => identity),
    startObserving() {
      const stops = parts.map((part) => part.startObserving());
      return () => stops.map((stop) => stop());
    },
    isUnchanged: (observations) =>
      parts.every((part, index) => part.isUnchanged(observations[index] as Entry['observations'])),
  };
}

function inputsOfServers(software: InstalledSoftware): Inputs {
  return {
    identity: [processorModel(), release(), software.searchPath],
    startObserving() {
      const stop = software.startObserving();
      return () => stop([]);
    },
    isUnchanged: (observations) => software.isUnchanged(observations as Observations),
  };
}

function inputsOfAsyncPrograms(asyncPrograms: AsyncPrograms): Inputs | null {
  const programs = ProgramInputs.of(asyncPrograms);
  if (programs === null) return null;
  return {
    identity: [process.version, programs.codeDigest],
    startObserving: () => programs.startObserving(),
    isUnchanged: (observations) => programs.isUnchanged(observations as ProjectAnswers),
  };
}
