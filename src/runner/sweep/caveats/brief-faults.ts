import { describeFault } from '../../../faults/describe-fault.js';
import { MISTAKES } from '../../../metrics/protocol/detectors.js';
import { span } from '../../../text/quantities.js';
import type { ScenarioResult } from '../../result.js';
import type { Fact } from '../../verdict/facts.js';

const REMEDY =
  `To ignore short faults and detect long ones, write two variants: one with the short faults and a bound on ${MISTAKES}, ` +
  'and one with the long faults and the bound on detection (see docs/protocols/heartbeat.md)';

/** A detector that is tuned to ignore a short pause never detects it, and so misses every bound on detection. */
export function briefFaults({
  scenario,
  expectations,
  evidence,
}: Pick<ScenarioResult, 'scenario' | 'expectations' | 'evidence'>): readonly Fact[] {
  const results = expectations.filter(({ kind }) => kind === 'metric');
  const index = results.findIndex(({ verdict }, each) => verdict === 'fail' && evidence.briefMisses(each).size > 0);
  if (index < 0) return [];
  const misses = evidence.briefMisses(index);
  const faults = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])]
    .filter(({ path }) => misses.has(path))
    .map((entry) => `${entry.path} (${describeFault(entry)})`);
  const { name, position } = scenario.expect.metrics[index]!;
  const message =
    `${faults.join(', ')} ended undetected after at most ${span(Math.max(...misses.values()))}, which is shorter ` +
    `than the bound on ${name}. An undetected fault exceeds that bound, however short it is`;
  return [{ kind: 'beside-failure', message, remedy: REMEDY, line: position?.line }];
}
