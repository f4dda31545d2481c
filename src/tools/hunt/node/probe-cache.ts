// Keeps the profiles of costly nodes on disk, because a probe costs as much as several seeds.
import { resolve } from 'node:path';
import { customProtocolPath } from '../../../core/scenario/load.ts';
import { cachedProbe } from '../../../io/probe-results.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { identityOf } from '../../../operations/store/formats/identity.ts';
import { probeInputsOf } from '../../../programs/node.ts';
import type { ProbeCache } from '../generate/probe.ts';
import { hasCostlySeeds } from '../generate/programs/cost.ts';

/** Returns null if the nodes can read something that splitbrain does not see. */
export async function probeCacheOf(subject: Subject): Promise<ProbeCache | null> {
  // A protocol file runs in Node itself, where it can read any file or variable.
  if (customProtocolPath(subject.source, subject.changes.overrides) !== null) return null;
  const { protocol } = subject.scenario;
  const inputs = await probeInputsOf(protocol);
  if (inputs === null) return null;
  const question = [resolve(subject.source.file), await identityOf(subject)];
  return (probe) => cachedProbe(question, inputs, probe, (profile) => hasCostlySeeds(protocol, profile));
}
