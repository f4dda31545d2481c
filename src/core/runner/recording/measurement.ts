import { rethrowIfInternal } from '../../base/assert.ts';
import {
  type MeasuredRun,
  type Meter,
  type MetricsContext,
  type MetricsDefinition,
  measuredLengthOf,
  type Sample,
  type Samples,
} from '../../metrics/metric.ts';
import { commonMetrics, definitionsOf } from '../../metrics/registry.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import { checkListenerMethods } from '../checks/user-listener.ts';
import { stackWithinRun } from '../stack.ts';

interface NamedSamples {
  readonly name: string;
  readonly samples: readonly Sample[];
}

/** Measures one run with all metrics that apply to its protocol. */
export class Measurement {
  readonly context: MetricsContext;
  private readonly meters: readonly (readonly [MetricsDefinition, Meter])[];
  private readonly fail: (message: string) => void;

  /** @param fail receives errors from metrics that a protocol defines */
  constructor(context: MetricsContext, fail: (message: string) => void, withoutMetrics = false) {
    const { protocol } = context;
    this.fail = fail;
    this.context = context;
    this.meters = (withoutMetrics ? [] : definitionsOf(protocol))
      .filter(({ metrics }) => Object.values(metrics).some(({ appliesTo }) => appliesTo?.(protocol) !== false))
      .flatMap((definition) => {
        const meter = this.attempt(definition, 'could not begin', () => begin(definition, this.context));
        return meter === null ? [] : [[definition, meter] as const];
      });
  }

  /** The meters' listeners, which must be called after the shared listeners. */
  get listeners(): readonly Listener[] {
    return this.meters.map(([, meter]) => meter as Listener);
  }

  /** Returns the samples by metric, omitting metrics that have none. */
  samples(run: MeasuredRun): Record<string, readonly Sample[]> {
    const measured: Record<string, readonly Sample[]> = {};
    for (const [definition, meter] of this.meters) {
      const given = this.attempt(definition, 'could not be measured', () => samplesOf(definition, meter, run));
      for (const { name, samples } of given ?? []) {
        const applies = definition.metrics[name]!.appliesTo?.(this.context.protocol) !== false;
        if (applies && samples.length > 0) measured[name] = samples;
      }
    }
    return measured;
  }

  private attempt<Result>({ metrics }: MetricsDefinition, what: string, action: () => Result): Result | null {
    try {
      return action();
    } catch (error) {
      rethrowIfInternal(error);
      this.fail(`the metrics ${Object.keys(metrics).join(', ')} ${what}: ${stackWithinRun(error)}`);
      return null;
    }
  }
}

/** An error in a metric definition. The stack trace is omitted, because it would point only to this file. */
class DefinitionError extends Error {
  constructor(message: string) {
    super(message);
    this.stack = message;
  }
}

function begin(definition: MetricsDefinition, context: MetricsContext): Meter {
  const meter: unknown = definition.create(context);
  if (typeof (meter as Partial<Meter> | null)?.samples !== 'function') {
    throw new DefinitionError('its create function returns an object without a samples() method');
  }
  checkListenerMethods(meter as object);
  return meter as Meter;
}

/** Whether a protocol, which may be a user's, has defined these metrics. */
function isOwn(definition: MetricsDefinition): boolean {
  return !commonMetrics.includes(definition);
}

/** In JavaScript, a wrong name would give undefined, so that a metric could count nothing and meet its bound. */
const UNKNOWN_MEMBERS = new Proxy(
  {},
  {
    get(usual, name, run: MeasuredRun) {
      if (typeof name === 'symbol' || name in usual || name === 'toJSON') return Reflect.get(usual, name);
      throw new TypeError(`the run has no member '${name}'. Expected one of: ${Object.keys(run).join(', ')}`);
    },
  },
);

function samplesOf(definition: MetricsDefinition, meter: Meter, run: MeasuredRun): readonly NamedSamples[] {
  const { metrics } = definition;
  const seen: MeasuredRun = isOwn(definition) ? Object.setPrototypeOf({ ...run }, UNKNOWN_MEMBERS) : run;
  const given = meter.samples(seen) as Readonly<Record<string, Samples>>;
  return Object.keys(given).map((name) => {
    const samples = given[name];
    const metric = Object.hasOwn(metrics, name) ? metrics[name]! : null;
    if (metric === null)
      throw new DefinitionError(`samples() returns '${name}', but the definition has no metric with that name`);
    if (!Array.isArray(samples))
      throw new DefinitionError(`samples() returns ${String(samples)} for '${name}', not a list`);
    return { name, samples: samples.map((sample) => asSample(sample, name, metric.unit)) };
  });
}

function asSample(given: Samples[number], name: string, unit: string): Sample {
  const sample = typeof given === 'object' && given !== null ? given : { value: given, fault: null };
  const { value, fault } = sample;
  if (value === null || (unit === 'ms' ? Number.isSafeInteger(value) : Number.isFinite(value))) {
    // A JavaScript metric may omit `fault`.
    return (fault as number | null | undefined) === undefined ? { value, fault: null } : withValidPeriod(sample);
  }
  const expected = unit === 'ms' ? 'whole microseconds' : 'a number';
  throw new DefinitionError(`samples() returns ${String(value)} for '${name}': expected ${expected}, or null`);
}

/** A metric may have a field `period` of its own, which is dropped unless it gives the sample's value. */
function withValidPeriod(sample: Sample): Sample {
  const { period } = sample;
  if (period === undefined) return sample;
  if (period !== null && measuredLengthOf(period) === (sample.value ?? sample.observedUs)) return sample;
  const { period: _invalid, ...rest } = sample;
  return rest;
}
