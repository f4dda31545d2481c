import type { ProtocolDefinition } from '../protocols/kit/definition.js';
import type { Preset } from '../protocols/presets/preset.js';
import type { Microseconds } from '../sim/message.js';
import { formerDefaultsOf } from './former-defaults.js';
import { type Demands, type Phases, phasesOf } from './phases.js';
import { withOwnAllowance } from './recovery-allowance.js';
import type { EventuallyExpectation, Scenario } from './scenario.js';
import type { ProtocolChoice } from './sections/cast.js';

type NemesisEntry = NonNullable<Scenario['nemesis']>['entries'][number];
type PresetOptions = ReturnType<Preset['options']>;
// `Pick` cannot name `graceUs`, because the published declarations omit that field.
type Window = Pick<EventuallyExpectation, 'withinUs'> & { readonly graceUs?: Microseconds };

/**
 * How the loader fills in what a scenario leaves out. A seed's run depends on these choices, so a stored run is loaded
 * with those of its own release. To change one, copy its present form to `scenario/former-defaults.ts` first.
 */
export interface Defaults {
  /** Adds what the protocol says about the time that it needs to recover. */
  choice(chosen: ProtocolChoice): ProtocolChoice;
  phases(written: Partial<Phases>, demands: Demands): Phases;
  /** The time limit of a liveness property that has no `within`, and that counts from the start of the settle phase. */
  settleWindow(demands: WindowDemands, run: Scenario['run']): Window;
  presetOptions(preset: Preset, options: PresetOptions): PresetOptions;
  /** Whether the options that a preset derives follow the options that the scenario overrides. */
  readonly derivesAfterOverrides: boolean;
  /** Whether a liveness property that a protocol adds is checked despite an inherited `promisesEventually`. */
  readonly checksAddedLiveness: boolean;
  /** Completes the definition of a user's protocol. */
  customProtocol(defined: ProtocolDefinition): ProtocolDefinition;
  /** Completes an entry of a named nemesis. */
  mixEntry(entry: NemesisEntry): NemesisEntry;
}

export interface WindowDemands {
  /** The property's own default. */
  readonly usualUs: Microseconds;
  /** The time that the protocol may need to recover with its timeouts. */
  readonly allowanceUs: Microseconds;
  readonly isDetector: boolean;
}

const CURRENT: Defaults = {
  choice: withOwnAllowance,
  phases: phasesOf,
  settleWindow,
  presetOptions: (_, options) => options,
  derivesAfterOverrides: true,
  checksAddedLiveness: true,
  customProtocol: (defined) => defined,
  mixEntry: (entry) => ({ ...entry, mayStopOne: true }),
};

/** @param release the version that stored a run, or undefined for a new run */
export function defaultsOf(release: string | undefined): Defaults {
  return release === undefined ? CURRENT : { ...CURRENT, ...formerDefaultsOf(release) };
}

/** The limit cannot exceed the settle phase. If that phase has its default length, the rest follows the run. */
function settleWindow({ usualUs, allowanceUs, isDetector }: WindowDemands, run: Scenario['run']): Window {
  // A detector must stay right from the deadline onwards, so a needlessly late deadline would hide its mistakes.
  const headStartUs = isDetector ? (run.quietUs ?? 0) : 0;
  const withinUs = Math.min(Math.max(usualUs, allowanceUs - headStartUs), run.settleUs);
  const isCutShort = withinUs === run.settleUs && run.hasDefaultSettle;
  const graceUs = isCutShort ? allowanceUs - withinUs : 0;
  return { withinUs, ...(graceUs > 0 && { graceUs }) };
}
