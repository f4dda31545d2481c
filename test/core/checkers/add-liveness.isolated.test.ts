import { beforeAll, describe, expect, it } from 'vitest';
import { scenarioSchema } from '../../../scripts/reference/json-schema.ts';
import { catalogue } from '../../../src/cli/commands/explain/catalogue.ts';
import type { LivenessProperty } from '../../../src/core/checkers/liveness/property.ts';
import { livenessProperties } from '../../../src/core/checkers/liveness/registry.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';

/** A property that is met if some node restarts in the window. */
const comeback: LivenessProperty = {
  name: 'comeback',
  about: 'somebody comes back',
  source: 'this test',
  value: 'seen',
  usualWithinUs: 950_000,
  whyNotJudged: ({ name, leaderRole }) => (leaderRole === null ? `${name} has nobody to come back` : null),
  whyIdle: 'nobody had left',
  create({ world }) {
    let backUs: number | null = null;
    let hadLeft = false;
    return {
      onRestart: () => {
        backUs = world.now();
      },
      begin: () => {
        hadLeft = world.servers.some((node) => world.isDown(node));
      },
      end({ fromUs }) {
        if (!hadLeft) return { kind: 'idle' };
        if (backUs !== null) return { kind: 'met', tookUs: backUs - fromUs };
        return { kind: 'late', nodes: [], message: 'nobody came back.' };
      },
    };
  },
};

/** A built-in liveness property needs only its own file and one line in the registry. */
beforeAll(() => {
  (livenessProperties as LivenessProperty[]).push(comeback);
});

function load(faults: string, expectation: string, protocol = 'raft') {
  const text = `scenario: s
protocol: ${protocol}
run: { for: 2s, settle: 1s, seeds: 1 }
faults: [${faults}]
expect: { eventually: [${expectation}] }
`;
  return loadScenarios({ file: 's.yaml', text, registry: defaultRegistry() });
}

const [back, gone] = ['{ at: 1s, crash: n1, for: 300ms }', '{ at: 1s, crash: n1, for: forever }'];

describe('a liveness property added to the registry', () => {
  it('is checked, and reports its own message when it is late', () => {
    const asked = '{ comeback: seen, after: crash }';
    const met = runSeed(load(back, asked).scenarios[0]!, 1).result;
    expect(met).toMatchObject({ verdict: 'pass', eventually: [[300_000]] });
    const late = runSeed(load(gone, asked).scenarios[0]!, 1).result;
    expect(late.violations).toMatchObject([
      {
        property: 'comeback',
        kind: 'liveness',
        message: expect.stringMatching(/^not within 950 ms .* nobody came back\.$/),
      },
    ]);
  });

  it('explains why nothing was checked, and which protocols it does not apply to', () => {
    const { scenarios } = load('', 'comeback');
    const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false });
    sweep.add(runSeed(scenarios[0]!, 1).result);
    expect(sweep.finish().expectations.filter(({ name }) => name === 'comeback')).toMatchObject([
      { name: 'comeback', detail: expect.stringContaining('nothing to check: nobody had left. Make the scenario') },
    ]);
    const problems = (text: string, protocol?: string) =>
      load('', text, protocol).problems.map(({ message }) => message);
    expect(problems('comeback', 'paxos')).toEqual(['paxos has nobody to come back']);
    expect(problems('{ comeback: true }')).toEqual(["true is not a valid value for 'comeback'"]);
  });

  it('appears in the schema, list and explain', () => {
    expect(JSON.stringify(scenarioSchema(defaultRegistry()))).toContain('"comeback":{"const":"seen"');
    expect(catalogue()).toContainEqual(
      expect.objectContaining({
        kind: 'properties',
        name: 'comeback',
        about: 'Somebody comes back.',
        source: 'this test',
      }),
    );
  });
});

it('built-in protocols declare only properties that can be checked for them', () => {
  const known = (protocol: (typeof protocols)[number]) => [
    ...livenessProperties,
    ...Object.values(protocol.monitors ?? {}),
  ];
  for (const protocol of protocols) {
    for (const name of protocol.liveness) {
      const property = known(protocol).find((each) => each.name === name);
      expect([protocol.name, name, property?.whyNotJudged?.(protocol) ?? null]).toEqual([protocol.name, name, null]);
      expect(property).toBeDefined();
    }
  }
});
