import { caveatsOf, type PresetCaveat, presetCaveatInWords } from '../../../protocol/presets/caveats.ts';
import type { Preset } from '../../../protocol/presets/preset.ts';
import { presetUsageOf } from '../../../scenario/preset-usage.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import type { Finding, Rule } from '../rule.ts';

interface Input {
  readonly scenario: Scenario;
  readonly evidence: { readonly marks: { has(mark: string): boolean } };
}

interface Found extends Finding<'preset-differs' | 'preset-caveat' | 'preset-uncompared'> {
  readonly preset: Preset;
  readonly caveat: PresetCaveat;
}

/** Reports the caveats that a preset declares, if they concern the scenario. */
export const presetCaveats: Rule<Found, Input> = {
  kinds: {
    'preset-caveat': {
      when: 'A [preset](../scenarios/presets.md) is known to behave differently from its product in such a scenario.',
      severity: 'note',
    },
    'preset-uncompared': {
      says: ['they have not been compared for'],
      when: 'A preset has not been compared with its product for a setting or a fault of the scenario.',
      severity: 'note',
    },
  },
  start: () => ({ finish }),
  word: ({ preset, caveat }) => ({ remedy: NO_REMEDY, ...presetCaveatInWords(caveat, preset) }),
};

function finish({ scenario, evidence }: Input): readonly Found[] {
  const preset = scenario.presetInput?.preset;
  if (preset === undefined) return [];
  const caveats = caveatsOf(preset, presetUsageOf(scenario, evidence.marks));
  return caveats.map((caveat) => ({ kind: kindOf(caveat), preset, caveat }));
}

function kindOf(caveat: PresetCaveat): Found['kind'] {
  if (caveat.type === 'uncompared') return 'preset-uncompared';
  return caveat.type === 'difference' && caveat.remedy === undefined ? 'preset-caveat' : 'preset-differs';
}
