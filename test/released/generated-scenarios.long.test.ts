// A stored position of a hunt, and a seed in a report, are only valid while each protocol keeps its generated scenarios.
// They depend on the generator, on the probe, and on the protocol's definition and timing.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { BaseScenario } from '../../src/features/hunt/generate/base-scenario.js';
import { probe } from '../../src/features/hunt/generate/probe.js';
import { SEEDS_PER_SCENARIO } from '../../src/features/hunt/generate/result.js';
import { ScenarioGenerator } from '../../src/features/hunt/generate/scenario-generator.js';
import { DEFAULT_GENERATOR } from '../../src/features/hunt/generators.js';
import { defaultRegistry } from '../../src/programs/default-registry.js';
import { protocols } from '../../src/protocols/registry.js';
import { withoutPause } from '../../src/runner/turns.js';
import { scenariosOf } from '../runner/scenario-of.js';
import { sized } from '../size.js';

type Digests = Readonly<Record<string, { readonly small: string; readonly full: string }>>;

const GENERATORS = sized([1, 4], [1, 2, 3, 4]);
const SCENARIOS = sized(10, 50);

/** The digests that `digestOf` gives with the source of 0.7.0. */
const RELEASED: Digests = JSON.parse(readFileSync(new URL('generated-scenarios.json', import.meta.url), 'utf8'));

/** Only the correction of a wrong result may add an entry. */
const CORRECTED: Digests = {
  // The probe measures a shorter timeout, because the protocol does not stall after a view change.
  'primary-backup': { small: '283e063a8f32c92f', full: '64abc850a7c84da7' },
  // The settle phase allows for the health checks, if a scenario needs many of them to eject a server.
  'load-balancer': { small: '7afa8a88638921fc', full: '422334b6d98b5880' },
};

function digestOf(protocol: string, fields: object = {}, versions = GENERATORS): string {
  const hash = createHash('sha256');
  for (const version of versions) {
    const base = new BaseScenario(
      { scenario: 'hunt', protocol: { use: protocol }, ...fields },
      'hunt.yaml',
      defaultRegistry(),
      version,
    );
    const profile = base.generator.probes ? withoutPause(probe(base)) : null;
    const generator = new ScenarioGenerator(base, { name: '1', profile });
    for (let index = 0; index < SCENARIOS; index += 1) {
      // The expectations do not affect the run, and a release may correct them.
      const { expect: _expect, ...rest } = generator.of(1 + index * SEEDS_PER_SCENARIO).document;
      hash.update(JSON.stringify(rest));
    }
  }
  return hash.digest('hex').slice(0, 16);
}

it.each(protocols.map(({ name }) => name))('keeps the generated scenarios of %s', (name) => {
  const { small, full } = CORRECTED[name] ?? RELEASED[name]!;
  const remedy = "List a new message, role or mark in the protocol's 'notFuzzed'. Give a new option 'since'";
  expect(digestOf(name), remedy).toBe(sized(small, full));
});

// A hunt discards the scenarios that cause a warning, and some warnings depend on the phases of the run.
it('keeps the generated scenarios of a run without a settle phase', () => {
  const released = sized('a795c3beab3db99c', '0cbebb4160ca1c88');
  expect(digestOf('paxos', { run: { for: '1s', settle: '0s' } })).toBe(released);
});

it('keeps the generated scenarios of a file that gets the notes on omitted settings', () => {
  const fields = {
    run: { for: '3s' },
    faults: [
      { at: '1s', pause: 'primary', for: '90ms' },
      { at: '1500ms', deploy: 'all', every: '300ms' },
    ],
  };
  const [written] = scenariosOf(JSON.stringify({ scenario: 'hunt', protocol: 'primary-backup', ...fields }));
  // The digests are those of 1.4.5, which had no such notes.
  expect(digestOf('primary-backup', fields, [DEFAULT_GENERATOR])).toBe(sized('66c3c25566518553', '4d944580d6b07a5d'));
  expect(written!.warnings!.filter(({ code }) => code === 'omitted-setting')).toHaveLength(2);
});
