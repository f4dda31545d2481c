// Finds the faults that a scenario asks for, but that did nothing. Such a scenario did not test what its author meant.
import { describeFault } from '../../faults/describe-fault.js';
import { expectedEffects } from '../../faults/effects.js';
import type { FaultEntry } from '../../faults/fault.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Diagnostic } from '../result.js';
import { type Fired, idleNemesis } from './idle-nemesis.js';
import { seedCount } from './wording.js';

interface Firings {
  readonly fired: Fired;
  /** The result of `silentEntries`. */
  readonly neverFired: readonly string[];
}

/** The seeds that ran. `isPartial` is true if other seeds may still give a fault an effect. */
interface Scope {
  readonly seeds: number;
  readonly isPartial: boolean;
  readonly hasFailed?: boolean;
}

/** Reports every fault entry and nemesis that had no effect in any seed, with a remedy. */
export function idleFaults(
  scenario: Scenario,
  { fired, neverFired }: Firings,
  { seeds, isPartial, hasFailed }: Scope,
): readonly Diagnostic[] {
  if (seeds === 0) return [];
  const { faults, nemesis, variant } = scenario;
  // A regression file has one seed, and its faults often wait for an event that stops occurring once the bug is fixed.
  const severity = isPartial ? 'note' : seeds === 1 ? 'warning' : 'inconclusive';
  const where = seeds === 1 ? 'this seed' : `any of ${seedCount(seeds)}`;
  const silent = neverFired.map((path): Diagnostic => {
    const entry = [...faults, ...(nemesis?.entries ?? [])].find((each) => each.path === path);
    const fault = entry === undefined ? path : `${path} (${describeFault(entry)})`;
    const message = `never fired: ${fault}, in ${where}`;
    return { code: 'never-fired', severity, message, line: null };
  });
  const ineffective = faults.flatMap((entry): readonly Diagnostic[] => {
    const counts = fired.get(entry.path);
    if (counts === undefined || counts.withoutEffect < counts.episodes) return [];
    const message = `${entry.path} (${describeFault(entry)}) had no effect in ${where}: ${whyNoEffect(entry)}`;
    // A variant may disarm a fault on purpose, as the control for the other variants.
    const isControl = severity === 'inconclusive' && variant !== null && setsFault(scenario, entry);
    return [{ code: 'no-effect', severity: isControl ? 'warning' : severity, message, line: null }];
  });
  const late = lateEntries(scenario, fired).map((name): Diagnostic => {
    const message = `${name} started only after every test had finished, so no test met it. Start it earlier, or make the test run for longer`;
    // A server may still check its own state after the fault, so the pass can be right.
    return { code: 'no-effect', severity: isPartial ? 'note' : 'warning', message, line: null };
  });
  const random = idleNemesis(scenario, fired, seeds, where).flatMap(
    ({ mayBeChance, ...part }): readonly Diagnostic[] => {
      // A failure ends its run early, and needs no further seeds.
      if (mayBeChance && hasFailed) return [];
      // A nemesis without entries is idle in every seed, so even one seed is inconclusive.
      const dependsOnSeeds = part.severity === 'inconclusive' && nemesis?.entries.length !== 0;
      return [{ ...part, severity: isPartial || dependsOnSeeds ? severity : part.severity, line: null }];
    },
  );
  return [...silent, ...ineffective, ...late, ...random];
}

/**
 * Returns the paths of the fault entries that never fired. Nemesis entries fire at random, so they are included only if
 * none of them fired.
 */
export function silentEntries({ faults, nemesis }: Scenario, fired: Fired): readonly string[] {
  const scripted = faults.map(({ path }) => path).filter((path) => !fired.has(path));
  const random = nemesis?.entries.map(({ path }) => path) ?? [];
  return random.some((path) => fired.has(path)) ? scripted : [...scripted, ...random];
}

/** Names the scripted faults, and the nemesis as a whole, that never started while a test or a client was running. */
function lateEntries({ faults, nemesis, clients }: Scenario, fired: Fired): readonly string[] {
  const areLate = (entries: readonly { readonly path: string }[]) => {
    const counts = entries.flatMap(({ path }) => fired.get(path) ?? []);
    return clients.count === 0 && counts.length > 0 && counts.every((each) => each.afterTests === each.episodes);
  };
  const scripted = faults.filter((entry) => areLate([entry])).map((entry) => `${entry.path} (${describeFault(entry)})`);
  return areLate(nemesis?.entries ?? []) ? [...scripted, 'the nemesis'] : scripted;
}

function whyNoEffect(entry: FaultEntry): string {
  return `${expectedEffects(entry)?.missing ?? 'its targets were already down'}. Change its time or target, or remove it`;
}

/** Whether a variant or a flag sets a field of the entry. */
function setsFault({ faults, overrides }: Scenario, entry: FaultEntry): boolean {
  return Object.keys(overrides).some((path) => path.startsWith(`faults.${faults.indexOf(entry)}.`));
}
