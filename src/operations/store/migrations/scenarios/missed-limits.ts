// Up to 2.0.0, a missed default limit failed a seed. Now only a written one does, so a stored failure gets its limit written.

import { loadScenarios } from '../../../../core/scenario/load.ts';
import { losesAtRandom } from '../../../../core/scenario/loses-messages.ts';
import { afterText, entryValueOf, hasDefaultLimit } from '../../../../core/scenario/sections/eventually.ts';
import { type Document, documentOf } from '../../../../core/scenario/text/document.ts';
import { registryWith } from '../../../../protocols/registry-with.ts';
import { isBefore, isStored } from '../stored.ts';
import { edited, withDefault } from './fields.ts';
import { fixedPhases } from './fixed-phases.ts';
import type { Failure, Origin, ScenarioStep, StoredScenario } from './step.ts';

/** As an entry of `eventually` writes it. */
interface Limit {
  readonly within: string;
  readonly after: string;
}

const LIST = 'expect.eventually';
const ENTRY = /^expect\.eventually(\.\d+)?$/;
const MISSED = /^not within ([\d.]+) (\S+) after (?:(settle|start) |the (start|end) of (\S+) )?/;

export const missedLimits: ScenarioStep = {
  changedIn: '3.0.0',
  apply(scenario, origin) {
    const { failure, protocol } = origin;
    if (failure === undefined) return scenario;
    const limit = missedLimitOf(failure) ?? limitForStop(scenario, failure, origin);
    const document = limit && documentOf({ ...scenario, file: '', registry: registryWith([]) });
    if (!limit || !document || (protocol === null && wasOnlySlow(document, origin))) return scenario;
    const { property } = failure;
    const value = entryValueOf(property, protocol ?? {});
    const entry = `{ ${property}: ${value}, within: ${limit.within}, after: ${limit.after} }`;
    const isListed = isStored(document.expect) && document.expect.eventually != null;
    if (!isListed) return withDefault(scenario, LIST, `[${entry}]`);
    return edited(scenario, ({ path, data }) => {
      if (!ENTRY.test(path)) return undefined;
      if (data === property) return limit.after === 'settle' ? { value: entry } : undefined;
      if (!isStored(data) || !(property in data) || 'within' in data) return undefined;
      const after = String(data.after ?? 'settle').replace(/\.start$/, '');
      return after === limit.after
        ? { add: { within: limit.within, ...(!('after' in data) && { after }) } }
        : undefined;
    });
  },
};

function missedLimitOf({ message }: Failure): Limit | null {
  const [, amount, unit, phase = 'anytime', edge, verb] = MISSED.exec(message) ?? [];
  if (amount === undefined) return null;
  return { within: `${amount}${unit}`, after: edge === undefined ? phase : edge === 'end' ? `${verb}.end` : verb! };
}

/**
 * The extra time was shorter, so a stop that it reported may be only a late recovery. The message has no limit, so the
 * stop gets today's default, unless that would be stricter when it is written.
 */
function limitForStop(stored: StoredScenario, { property }: Failure, { protocol }: Origin): Limit | null {
  if (protocol === null) return null;
  const registry = registryWith([], protocol);
  const [scenario] = loadScenarios({ ...stored, file: '', registry, isStored: true, probedPeriods: {} }).scenarios;
  const entry = scenario?.expect.eventually.find((each) => each.property === property && hasDefaultLimit(each));
  if (!scenario || !entry || losesAtRandom(scenario) || entry.withinUs > scenario.run.settleUs) return null;
  return { within: `${entry.withinUs}us`, after: afterText(entry.after) };
}

/** A built-in protocol without a planted bug is correct. A scenario that keeps its old phases keeps their limit too. */
function wasOnlySlow({ protocol, bug }: Document, { release }: Origin): boolean {
  const isBuiltIn = !isStored(protocol) || 'use' in protocol || 'preset' in protocol;
  return isBuiltIn && bug == null && !isBefore(release, fixedPhases.changedIn);
}
