// Tells the user if the probe could not measure the timeout to which a hunt scales its faults.

import { duration } from '../../../core/base/text/quantities.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import type { Fact } from '../../../core/runner/facts/facts.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { BaseScenario } from '../generate/base-scenario.ts';
import { type Profile, probedNodes } from '../generate/profile.ts';
import type { HuntEvidence } from '../generate/result.ts';

const SYMPTOMS = {
  start: 'the cluster did not start to work',
  successor: 'no node replaced a crashed leader',
  service: 'a new leader was elected, but it served no client',
  suspicion: 'no node suspected a crashed peer',
  recovery: 'the server did not work again after a restart',
} as const;

/** A smaller cluster has no majority after a crash. */
const LEAST_FOR_FAILOVER = 3;

export function timeoutOf(profile: Profile): Pick<HuntEvidence, 'timeout'> {
  return { timeout: { ms: profile.timeoutUs / 1000, isAssumed: profile.isAssumed === true } };
}

export function calibrationFacts(subject: Subject, profile: Profile): readonly Fact[] {
  if (profile.missing === undefined) return [];
  const symptom = `in the probe, ${SYMPTOMS[profile.missing]}`;
  const message = `${symptom}. ${consequenceOf(profile)}`;
  // What is intended is no bug, but an assumed timeout still limits the hunt.
  if (isIntended(profile.missing, BaseScenario.of(subject)))
    return [{ kind: 'intended-in-probe', message: profile.isAssumed ? message : symptom }];
  const experiment = profile.missing === 'start' ? 'without faults' : 'with that crash';
  const remedy = `Run a scenario ${experiment} to see why. If it is intended, write this under 'expect': implied: []`;
  // The operations of clients are evidence even if the faults are short.
  const hasEvidence = !profile.isAssumed || subject.scenario.clients.count > 0;
  return [{ kind: hasEvidence ? 'probable-mistake' : 'not-calibrated', message, remedy }];
}

function consequenceOf({ isAssumed, missing, timeoutUs }: Profile): string {
  if (isAssumed)
    return `The hunt therefore assumed a timeout of ${duration(timeoutUs)}, and its faults may be too short to have an effect`;
  if (missing === 'service') return 'This may be a bug that no seed has exposed';
  return 'The system had recovered from an earlier crash, so this may be a bug that no seed has exposed';
}

/** Whether the scenario or the protocol says that the system need not react. */
function isIntended(missing: NonNullable<Profile['missing']>, base: BaseScenario): boolean {
  const { protocol, options, expect } = base.scenario;
  const impliesNothing = base.sets('expect', 'implied') && expect.implied === undefined;
  if (base.skipsLiveness || impliesNothing || expect.mayStop !== undefined) return true;
  if (missing === 'start') return false;
  if (missing === 'recovery') return !protocol.survives.includes(crash.verb);
  if (missing === 'suspicion') return protocol.observes?.includes('suspect') === false;
  const replicas = base.replicasOf({ nodes: base.fixed.nodes ?? probedNodes(protocol) });
  return (
    replicas.length < LEAST_FOR_FAILOVER || protocol.progressDespite?.(options).includes('minority-down') === false
  );
}
