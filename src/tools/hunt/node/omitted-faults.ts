import type { Fact } from '../../../core/runner/facts/facts.ts';
import type { BaseScenario } from '../generate/base-scenario.ts';

const REMEDY = 'To search further, also hunt the scenario without its faults';

/** Says which faults a hunt has left out because of what the user wrote. */
export function omittedFaultFacts(base: BaseScenario, droppedKinds: ReadonlySet<string>): readonly Fact[] {
  const { limits, scenario } = base;
  const facts: Fact[] = [];
  const add = (message: string) => facts.push({ kind: 'faults-omitted', message, remedy: REMEDY });
  if (droppedKinds.has('one-off'))
    facts.push({
      kind: 'faults-omitted',
      message: 'some seeds ran the scenario as written, because no generated fault fitted it',
    });
  if (limits === null) return facts;
  const strategies = [...droppedKinds].filter((kind) => kind !== 'one-off').sort();
  if (strategies.length > 0)
    add(`some aimed faults did not fit this scenario, and were left out: ${strategies.join(', ')}`);
  if (scenario.nemesis !== null) add("the scenario's nemesis replaced the recurring faults that a hunt aims at bugs");
  if (limits.useTolerance)
    add("the hunt made no node faulty, because the scenario's faults may use up what the protocol tolerates");
  return facts;
}
