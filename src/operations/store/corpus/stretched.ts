// Saved faults have absolute times. If a change lengthens the protocol's timeouts, the faults end before anything
// notices them, and every seed passes although the bug remains. A slower sender hides a race in the network in the same way.

import { asDuration } from '../../../core/base/text/written-durations.ts';
import { isRecord } from '../../../core/models/json.ts';
import type { RunViolation } from '../../../core/runner/run-result.ts';
import { LINK_FIELDS } from '../../../core/scenario/fields/table.ts';
import { type Document, loadScenarios } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { durationOf } from '../../jobs/shrink/times.ts';
import { GENERATED, type Subject, subjectOf } from '../../jobs/subject.ts';

/** The fields that say when a fault strikes and how long it lasts, as opposed to how severe it is. */
const TIMES = ['at', 'for', 'every', 'between', 'cooldown', 'down'];
/** The fields that hold up a message or a write. Their effect outlasts the fault, and could break a correct system's deadline. */
const DELAYS = ['delay', 'jitter', 'sync'];
/** The fields of `network` that say how long a message takes. */
const LATENCIES = ['latency', 'between'];

/** Returns a scenario whose fault phase takes `factor` times as long, or null if that scenario is invalid. */
export function stretched(subject: Subject, factor: number): Subject | null {
  const names = subject.scenario.expect.eventually.length === 0 ? [...TIMES, ...DELAYS] : TIMES;
  const { run, faults, nemesis } = subject.document;
  return withFields(subject, withTimes({ run, faults, nemesis }, names, factor));
}

/** Returns a scenario whose messages take `factor` times as long, or null if that could break a correct system's deadline. */
export function withSlowerNetwork(subject: Subject, factor: number): Subject | null {
  if (subject.scenario.expect.eventually.length > 0) return null;
  const network = { latency: LINK_FIELDS.latency.default, ...(subject.document.network as Document) };
  return withFields(subject, withTimes({ network }, LATENCIES, factor));
}

function withFields({ document, source, registry, isUserCode }: Subject, fields: Document): Subject | null {
  const { file } = source;
  const text = JSON.stringify({ ...document, ...fields });
  const [scenario] = loadScenarios({ file, text, registry, ...GENERATED }).scenarios;
  if (scenario === undefined) return null;
  return subjectOf(scenario, { source: { file, text }, changes: GENERATED, index: 0 }, isUserCode);
}

/**
 * Whether a violation under longer faults may be the saved failure. A shrunk scenario keeps only the checks that its
 * failure needs. A deadline that runs during the faults is no evidence, because a correct system can miss it too.
 * Neither is a mark that is forbidden only under the saved faults.
 */
export function mayRepeat({ kind, property }: Pick<RunViolation, 'kind' | 'property'>, { expect }: Scenario): boolean {
  const deadlines = expect.eventually.filter((entry) => entry.property === property);
  if (kind === 'liveness') return deadlines.length > 0 && deadlines.every(({ after }) => after.kind === 'settle');
  const marks = expect.never.filter(({ scope }) => scope !== 'this-scenario');
  const checked = [...expect.always.map((each) => each.property), ...marks.map(({ mark }) => `never ${mark}`)];
  return kind === 'error' || checked.includes(property);
}

function withTimes(fields: Document, names: readonly string[], factor: number): Document {
  const inside = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(inside);
    return isRecord(value) ? withTimes(value, names, factor) : value;
  };
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, names.includes(name) ? scaled(value, factor) : inside(value)]),
  );
}

/** Scales a duration, a range such as `1..5ms`, or those in a list or a distribution. */
function scaled(value: unknown, factor: number): unknown {
  if (Array.isArray(value)) return value.map((each) => scaled(each, factor));
  if (isRecord(value)) return withTimes(value, Object.keys(value), factor);
  if (typeof value !== 'string') return value;
  const unit = /[a-z]*$/.exec(value)![0];
  const ends = value.split('..').map((end) => durationOf(end) ?? durationOf(end + unit));
  return ends.includes(null) ? value : ends.map((endUs) => asDuration(endUs! * factor)).join('..');
}
