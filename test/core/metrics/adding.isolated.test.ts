import { beforeAll, describe, expect, it } from 'vitest';
import { catalogue, protocolsWith } from '../../../src/cli/commands/explain/catalogue.ts';
import { defineMetrics, type Meter, type MetricsDefinition, type Samples } from '../../../src/core/metrics/metric.ts';
import { commonMetrics, metricsOf } from '../../../src/core/metrics/registry.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import { type Host, Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { defaultReport, jsonReport, plainPainter } from '../../../src/report/index.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

/** Counts the timers that expired. */
class Alarms implements Listener, Meter {
  private count = 0;

  onTimeout(): void {
    this.count += 1;
  }

  samples() {
    return { alarms: [this.count] };
  }
}

const about = 'How many timers expired in a run.';
const alarms = defineMetrics({ alarms: { unit: 'count', about, words: ['timeouts'] } }, () => new Alarms());

class Clock extends Node {
  override onStart(): void {
    this.setTimer('Tick', 100_000);
  }

  onTickTimeout(): void {
    this.onStart();
  }
}

function clockWith(...metrics: readonly MetricsDefinition[]): ProtocolDefinition {
  return defineProtocol<never, 'Tick'>({
    name: 'clock',
    about: 'Ticks.',
    nodes: 1,
    node: Clock as new (host: Host) => Clock,
    receives: {},
    timers: { Tick: true },
    metrics,
  });
}

/** Runs a scenario of the clock protocol, and returns its result and report. */
function reportOn(protocol: ProtocolDefinition, bound = 'alarms.max: { atMost: 5 }') {
  const scenario = scenarioOf(`run: { for: 1s, settle: 1s, seeds: 1..2 }\nexpect: { metrics: { ${bound} } }`, protocol);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (const seed of [1, 2]) sweep.add(runSeed(scenario, seed).result);
  const result = sweep.finish();
  return { result, text: defaultReport([result], { painter: plainPainter, columns: 80 }) };
}

describe('a protocol-specific metric', () => {
  const protocol = clockWith(alarms);

  it('appears in reports and can be bounded', () => {
    const { result, text } = reportOn(protocol);
    expect(result.metrics.alarms).toMatchObject({ unit: 'count', count: 2, max: 20 });
    expect(result.expectations).toMatchObject([{ name: 'alarms.max', verdict: 'fail', detail: '20' }]);
    expect(text).toMatch(/^ {2}alarms +2 +20 +20$/m);
    expect(JSON.parse(jsonReport([result], { version: '1' })).scenarios[0].runs[0].metrics.alarms).toEqual([
      { value: 20, fault: null },
    ]);
  });

  it('is listed with its protocol only', () => {
    const entry = catalogue(protocolsWith(protocol)).find(({ name }) => name === 'alarms');
    expect(entry).toMatchObject({ kind: 'metrics', about, protocols: ['clock'] });
    const bound = (use: string, metric: string) =>
      loadScenarios({
        file: 'a.yaml',
        text: `scenario: a\nprotocol: ${use}\nexpect: { metrics: { ${metric}: { atMost: 1 } } }`,
        registry: defaultRegistry(protocol),
      }).problems.map(({ message, suggestion }) => [message, suggestion]);
    expect(bound('raft', 'alarms')).toEqual([
      ["unknown metric 'alarms'", 'See: npx splitbrain list metrics --protocol raft'],
    ]);
    expect(bound('./clock.js', 'timeouts')).toEqual([["unknown metric 'timeouts'", "Did you mean 'alarms'?"]]);
  });

  it.each<[string, () => unknown, string]>([
    ['makes no listener', () => undefined, 'could not begin: .*without a samples'],
    [
      'hears under no known name',
      () => ({ samples: () => ({}), onTimeot() {} }),
      'could not begin: .*Did you mean onTimeout',
    ],
    [
      'measures what is no number',
      () => ({ samples: () => ({ alarms: ['x'] }) }),
      "returns x for 'alarms': expected a number",
    ],
    [
      'reads an unknown member of the run',
      () => ({ samples: (run: { faults?: unknown[] }) => ({ alarms: [run.faults?.length ?? 0] }) }),
      "the run has no member 'faults'. Expected one of: .*episodes",
    ],
    [
      'measures what it does not define',
      () => ({ samples: () => ({ alarm: [1] }) }),
      "returns 'alarm', but the definition has no metric with that name",
    ],
  ])('that %s fails the run, and says why', (_, create, message) => {
    const broken = { metrics: alarms.metrics, create: create as () => Meter };
    const scenario = scenarioOf('run: { for: 1s, settle: 1s }', clockWith(broken));
    const { violations, verdict } = runSeed(scenario, 1).result;
    expect(verdict).toBe('fail');
    expect(violations.map((violation) => violation.message).join()).toMatch(
      new RegExp(`the metrics alarms .*${message}`),
    );
  });

  it('must have a unique name', () => {
    const definition = { unit: 'count', about } as const;
    const taken = defineMetrics({ availability: definition }, () => ({ samples: () => ({}) }));
    expect(() => scenarioOf('', clockWith(taken))).toThrow("a metric named 'availability' already exists");
    expect(() => scenarioOf('', clockWith(alarms, alarms))).toThrow("a metric named 'alarms' already exists");
  });

  it('is checked when its protocol is defined', () => {
    const metrics = { 'A b': { unit: 'm', abuot: '' } } as unknown as MetricsDefinition['metrics'];
    expect(() => clockWith({ metrics, create: () => ({ samples: (): Record<string, Samples> => ({}) }) })).toThrow(
      /'A b' is not a kebab-case name(.|\n)*Did you mean 'about'(.|\n)*expected one of ms, share, count, 1\/s/,
    );
  });
});

describe('a metric that nodes report', () => {
  class Counting extends Clock {
    private ticks = 0;

    protected name = 'queue-length';

    override onStart(): void {
      super.onStart();
      this.ticks += 1;
      this.measure(this.name, this.ticks);
    }
  }

  const queue = defineMetrics({ 'queue-length': { unit: 'count', about: 'How many wait.' } });
  const counting = (node: new (host: Host) => Clock) => ({ ...clockWith(alarms, queue), node });

  it('has a sample for each value', () => {
    const { result, text } = reportOn(counting(Counting), 'queue-length.max: { atMost: 20 }');
    expect(result.metrics['queue-length']).toMatchObject({ count: 42, min: 1, max: 21 });
    expect(result.expectations).toMatchObject([{ name: 'queue-length.max', verdict: 'fail', detail: '21' }]);
    expect(text).toMatch(/^ {2}queue-length +42 /m);
  });

  it.each([
    ['a name that its protocol does not define', 'queue-lenght', "Did you mean 'queue-length'?"],
    ['another name', 'x', 'Defined metrics: alarms, queue-length'],
  ])('fails the run under %s', (_, wrong, advice) => {
    class Misspelling extends Counting {
      protected override name = wrong;
    }
    const { violations } = runSeed(scenarioOf('run: { for: 1s, settle: 1s }', counting(Misspelling)), 1).result;
    expect(violations.map(({ message }) => message).join()).toContain(
      `n1 reported a value for '${wrong}', but 'metrics' defines no metric with that name. ${advice}`,
    );
  });
});

describe('a common metric', () => {
  const count = { unit: 'count', about } as const;
  const pair = defineMetrics({ bells: count, chimes: count }, () => ({ samples: () => ({ bells: [1], chimes: [2] }) }));
  const own = (name: string, samples: Samples) =>
    clockWith(defineMetrics({ [name]: { unit: 'ms', about } }, () => ({ samples: () => ({ [name]: samples }) })));

  beforeAll(() => {
    (commonMetrics as MetricsDefinition[]).push(pair, alarms);
  });

  it('appears in reports, bounds and lists once it is defined', () => {
    const { result, text } = reportOn(clockWith(), 'alarms: { atLeast: 5 }');
    expect(result.expectations).toMatchObject([{ name: 'alarms', verdict: 'pass', detail: '20' }]);
    expect(text).toMatch(/^ {2}alarms +2 +20/m);
    expect(catalogue(protocolsWith(null)).filter(({ name }) => name === 'alarms')).toMatchObject([
      { about, protocols: [] },
    ]);
    expect(metricsOf({}).at(-1)).toMatchObject({ name: 'alarms', unit: 'count' });
  });

  it.each(['alarms', 'bells'])('named %s refuses a metric of that name in a protocol', (name) => {
    expect(() => reportOn(own(name, [7000]))).toThrow(`a metric named '${name}' already exists`);
  });
});
