import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SCENARIO_FIELDS } from '../../../../src/core/scenario/fields/table.ts';
import { loadScenarios } from '../../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';
import { HistoryReader } from '../../../../src/tools/check/readers/reader.ts';
import { BaseScenario } from '../../../../src/tools/hunt/generate/base-scenario.ts';
import { DEFAULT_PROFILE } from '../../../../src/tools/hunt/generate/profile.ts';
import { ScenarioGenerator } from '../../../../src/tools/hunt/generate/scenario-generator.ts';
import { sized } from '../../../size.ts';
import { Beating, beatingWith } from '../faulty-protocol.ts';

const registry = defaultRegistry(beatingWith(Beating));

/** For each field, values that differ from its default. */
const VALUES: Readonly<Record<keyof typeof SCENARIO_FIELDS, readonly unknown[]>> = {
  scenario: ['other'],
  about: ['Another text.'],
  savedBy: ['9.0.0'],
  extends: ['./base.yaml'],
  directory: ['..'],
  tags: [['slow']],
  skip: [true],
  protocol: [
    'paxos',
    { use: './other.js' },
    { preset: 'etcd' },
    { main: './main.js' },
    { run: ['./node'], speaks: 'maelstrom' },
  ],
  nodes: [7],
  options: [{ n1: { heartbeat: '7ms' } }],
  regions: [{ east: ['n1'], west: ['n2'] }],
  clients: [{ count: 9 }],
  network: [{ loss: '7%' }],
  disk: [{ sync: '7ms' }],
  clocks: [{ offset: '7ms' }],
  run: [{ for: '7s' }, { seeds: 7 }],
  faults: [[{ at: '1s', crash: 'n1', for: '1s' }]],
  given: [{ n1: { down: true } }],
  steps: [['crash n1']],
  nemesis: [[{ crash: 'any', every: '1s', for: '100ms' }]],
  drills: ['crash'],
  bug: ['vote-not-persisted'],
  expect: [{ never: ['torn-write'] }],
  explore: [{ crashes: 7 }],
  variants: [{ inner: { nodes: 7 } }],
  find: [{ smallest: 'nodes', in: '3..5' }],
  matrix: [{ nodes: [7] }],
};

/** Describes what a scenario runs, without the labels that name its settings. Returns null if it is refused. */
function effectOf(document: object, overrides: readonly { path: string; value: string }[] = []): string | null {
  const { scenarios } = loadScenarios({ file: 'a.yaml', text: JSON.stringify(document), registry, overrides });
  const inEffect = ({ variant: _, axes, overrides, flags, warnings, protocol, ...rest }: Scenario) => [
    protocol.name,
    rest,
  ];
  return scenarios.length === 0 ? null : JSON.stringify(scenarios.map(inEffect));
}

const settings = Object.entries(VALUES).flatMap(([field, values]) => values.map((value) => [field, value] as const));

it.each(['raft', './test.js'])('applies or refuses every field in a variant, a matrix and --set, with %s', (use) => {
  const base = { scenario: 'a', protocol: { use } };
  const unchanged = effectOf(base);
  const ignored = settings.flatMap(([field, value]) => {
    const effects = {
      variant: effectOf({ ...base, variants: { one: { [field]: value } } }),
      matrix: effectOf({ ...base, matrix: { [field]: [value] } }),
      // The caller loads the protocol file that a flag names.
      ...(JSON.stringify(value).includes('other.js')
        ? {}
        : { set: effectOf(base, [{ path: field, value: JSON.stringify(value) }]) }),
    };
    return Object.entries(effects).flatMap(([way, effect]) => (effect === unchanged ? `${field} in ${way}` : []));
  });
  expect([unchanged === null, ignored]).toEqual([false, []]);
});

it('orders the operations of a history exactly, however large their times are', async () => {
  const formats = {
    json: (start: string, end: string, value: number) =>
      `{"process":${value},"f":"write","value":${value},"start":${start},"end":${end}}`,
    csv: (start: string, end: string, value: number) =>
      `${value === 0 ? 'process,f,value,start,end\n' : ''}${value},write,${value},${start},${end}`,
  };
  const rule = fc.property(
    fc.bigInt(10n ** 10n, 2n ** 62n),
    fc.bigInt(1n, 300n),
    fc.constantFrom('json', 'csv'),
    fc.boolean(),
    (origin, gap, format, isInSeconds) => {
      const time = (step: bigint) => String(origin + step * gap).replace(/\d{9}$/, isInSeconds ? '.$&' : '$&');
      const types: string[] = [];
      const reader = new HistoryReader(() => ({ take: ({ type }) => types.push(type) }));
      reader.read(`${formats[format](time(0n), time(1n), 0)}\n${formats[format](time(2n), time(3n), 1)}\n`);
      reader.end();
      expect(types).toEqual(['invoke', 'ok', 'invoke', 'ok']);
    },
  );
  await fc.assert(rule, { seed: 56, numRuns: sized(100, 5000) });
});

it('keeps one server in every scenario of a hunt if the protocol is defined for one', () => {
  const single = defaultRegistry({ ...beatingWith(Beating), nodes: 1 });
  const base = new BaseScenario({ scenario: 'a', protocol: { use: './test.js' } }, 'a.yaml', single);
  const generator = new ScenarioGenerator(base, { name: '1', profile: DEFAULT_PROFILE });
  const sizes = Array.from({ length: sized(12, 200) }, (_, index) => generator.of(1 + 4 * index).scenario.nodes.length);
  expect(new Set(sizes)).toEqual(new Set([1]));
});
