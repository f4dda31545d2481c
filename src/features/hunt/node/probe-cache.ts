/**
 * Keeps the profiles of servers on disk, because a probe costs as much as several seeds. A profile is used only if the
 * scenario, its programs and every real file that they looked at are as they were.
 */
import { release } from 'node:os';
import { resolve } from 'node:path';
import type { Subject } from '../../../jobs/subject.js';
import { readCached, writeCached } from '../../../platform/files/cache.js';
import { buildIdentity, identityOf } from '../../../platform/formats/identity.js';
import {
  type Observations,
  processorModel,
  softwareByNode,
} from '../../../platform/hosts/native/installed-software.js';
import type { ProbeCache } from '../generate/probe.js';
import type { Profile } from '../generate/profile.js';

interface Entry {
  readonly profile: Profile;
  readonly observations: Observations;
}

/** Returns null unless the nodes are servers. */
export async function probeCacheOf(subject: Subject): Promise<ProbeCache | null> {
  const software = softwareByNode.get(subject.scenario.protocol.node)?.();
  const build = buildIdentity();
  if (software === undefined || build === null) return null;
  const machine = [build, processorModel(), release(), software.searchPath];
  const inputs = [machine, resolve(subject.source.file), await identityOf(subject)];
  return function* (settings, probe) {
    const key = JSON.stringify([inputs, settings]);
    const kept = entryIn(readCached(key, 'probes'));
    if (kept !== null && software.isUnchanged(kept.observations)) return kept.profile;
    const stop = software.startObserving();
    let profile: Profile;
    let observations: Observations;
    try {
      profile = yield* probe();
    } finally {
      observations = stop([]);
    }
    writeCached(key, JSON.stringify({ profile, observations } satisfies Entry), 'probes');
    return profile;
  };
}

function entryIn(bytes: Buffer | null): Entry | null {
  try {
    return bytes && (JSON.parse(bytes.toString()) as Entry);
  } catch {
    return null;
  }
}
