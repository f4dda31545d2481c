// Many programs do not promise to survive a power failure. A report therefore says whether a milder crash fails too.
import { faultNamed } from '../../../core/faults/traits.ts';
import { crash, restart } from '../../../core/faults/verbs/crash.ts';
import { kill } from '../../../core/faults/verbs/terminate.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { RunRecord, RunResult } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import { isCheap } from '../../../core/runner/work.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { PROCESS_OPTION, type ProcessOptions } from '../../../programs/index.ts';
import { fileRecordOf } from '../../../report/processes/file-records.ts';
import type { WeakestCrash } from '../../../report/results/shrinking.ts';
import type { DecisivePlan } from '../shrink/decisive.ts';
import { type Fields, faultsOf } from '../shrink/passes.ts';
import { pinned } from '../shrink/pin.ts';
import { Trial } from '../shrink/trial.ts';

const POWER_FAILURES: readonly string[] = [crash.verb, restart.verb];

/** A crash keeps a random subset of the unsynced changes, so a pass on ext4 counts only if it survives these too. */
const WORST_CRASHES = ['lost', 'latest', 'partial'] as const;

/** A rerun fails if it repeats the violation, or if it violates another safety property, which is then named. */
interface Rerun {
  readonly outcome: 'fail' | 'pass' | 'unknown';
  readonly otherProperty?: string;
}

/** Reruns a failing seed with milder crashes. Returns null if crashes do not matter, or if a rerun is not conclusive. */
export function* findWeakestCrash(
  { document, scenario, seed, strict, registry }: DecisivePlan,
  { result, record }: { readonly result: RunResult; readonly record: RunRecord | null },
): Interruptible<WeakestCrash | null> {
  const { protocol, options, nemesis, file } = scenario;
  const wanted = result.violations.find(({ expected }) => !expected);
  const trace = record?.trace ?? [];
  const hasFiles = trace.some(({ name, entry }) => fileRecordOf(name, entry) !== null);
  // A costly program is usually a third party's, which may keep its state in memory by design.
  if (wanted === undefined || capabilitiesOf(protocol).files !== 'always' || (!hasFiles && isCheap(result)))
    return null;
  if (!result.faults.some(({ verb, startUs }) => POWER_FAILURES.includes(verb) && startUs <= wanted.atUs)) return null;
  const trial = new Trial({ wanted, strict, registry, file });
  function* rerun(candidate: Document): Interruptible<Rerun> {
    if ((yield* trial.attempt(candidate, [seed])) !== null) return { outcome: 'fail' };
    const otherProperty = trial.outcomeOf(candidate, seed)?.violated;
    if (otherProperty !== undefined) return { outcome: 'fail', otherProperty };
    return { outcome: trial.hasPassed(candidate, seed) ? 'pass' : 'unknown' };
  }
  // A named nemesis has no entries that could be changed.
  const isListed = nemesis === null || Array.isArray(document.nemesis);
  const listed = isListed ? document : pinned(document, result, trace, scenario);
  if (!isListed && (yield* trial.attempt(listed, [seed])) === null) return null;

  const others = protocol.survives.filter((verb) => !POWER_FAILURES.includes(verb));
  const { outcome: killed, ...killDetails } = yield* rerun(withPowerFailuresAs(listed, asKill));
  if (killed === 'unknown') return null;
  if (killed === 'fail') {
    const uncrashed = yield* rerun(withPowerFailuresAs(listed, () => []));
    if (uncrashed.outcome === 'fail') return null;
    const survives = others.filter((verb) => faultNamed(verb)?.noWorseThan?.({}) !== crash.verb);
    return { kind: 'process', survives, ...killDetails };
  }
  if (!hasFiles) return null;
  const withExt4 = { ...listed, protocol: { ...(listed.protocol as Fields), fileSystem: 'ext4' } };
  const { fileSystem } = (options[PROCESS_OPTION] ?? options) as ProcessOptions;
  let rerunOnExt4: Rerun = fileSystem === 'ext4' ? { outcome: 'fail' } : yield* rerun(withExt4);
  for (const unsynced of WORST_CRASHES)
    if (rerunOnExt4.outcome === 'pass')
      rerunOnExt4 = yield* rerun(withPowerFailuresAs(withExt4, (entry) => asCrash(entry, unsynced)));
  const { outcome: onExt4, ...ext4Details } = rerunOnExt4;
  if (onExt4 === 'unknown') return null;
  return { kind: onExt4 === 'fail' ? 'ext4' : 'posix', survives: [...new Set([kill.verb, ...others])], ...ext4Details };
}

function withPowerFailuresAs(document: Document, replace: (entry: Fields) => readonly Fields[]): Document {
  const changed = (entries: readonly Fields[]) =>
    entries.flatMap((entry) => (POWER_FAILURES.some((verb) => verb in entry) ? replace(entry) : [entry]));
  const { nemesis } = document;
  return {
    ...document,
    faults: changed(faultsOf(document)),
    ...(Array.isArray(nemesis) && { nemesis: changed(nemesis) }),
  };
}

function asKill(entry: Fields): readonly Fields[] {
  return [withVerb(entry, kill.verb)];
}

function asCrash(entry: Fields, unsynced: string): readonly Fields[] {
  return [{ ...withVerb(entry, crash.verb), unsynced }];
}

/** Keeps only the target and the timing of a power failure. */
function withVerb(entry: Fields, verb: string): Fields {
  const timing = Object.entries(entry).filter(([key]) => !POWER_FAILURES.includes(key) && !(key in crash.modifiers));
  const target = entry[crash.verb] ?? entry[restart.verb];
  return { ...Object.fromEntries(timing), [verb]: target, ...(restart.verb in entry && { for: '1us' }) };
}
