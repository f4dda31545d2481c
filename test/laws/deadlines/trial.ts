// Runs a case twice through the public library: unchecked and for longer, to give the oracle a trace, and as it is written.
import { defaultRegistry, loadScenarios, runSeed, Sweep } from '../../../src/api/index.ts';
import { type Case, drawCase, drawsOf, LONG_SETTLE_MS, scenarioOf, withCloseLimit } from './cases.ts';
import { deadlinesOf } from './oracle.ts';
import { type Event, type RecordedRun, recordedRunOf } from './recorded-run.ts';

const registry = defaultRegistry();

function load(fields: object) {
  const text = JSON.stringify(fields);
  const { scenarios, problems } = loadScenarios({ file: 'deadlines.yaml', text, registry, isUneditable: true });
  if (problems.length > 0) throw new Error(`${problems[0]!.message}, in ${text}`);
  return scenarios[0]!;
}

export function record(subject: Case): readonly RecordedRun[] {
  const scenario = load({
    ...scenarioOf({ ...subject, settleMs: LONG_SETTLE_MS }),
    expect: { always: [], eventually: [] },
  });
  const traces = subject.seeds.map((seed) => runSeed(scenario, seed, { record: true }).record!.trace);
  return traces.map((trace) => recordedRunOf(trace as unknown as readonly Event[]));
}

export function trialOf(subject: Case, recorded: readonly RecordedRun[]) {
  const fields = scenarioOf(subject);
  const scenario = load(fields);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  const seeds = subject.seeds.map((seed, index) => {
    const { result } = runSeed(scenario, seed);
    sweep.add(result);
    const isLate = result.violations.some(({ message }) => message.startsWith('not within'));
    return { isLate, deadlines: deadlinesOf(recorded[index]!, subject) };
  });
  const { expectations } = sweep.finish();
  const check = expectations.find(({ kind }) => kind === 'eventually')!;
  return {
    subject,
    seeds,
    deadlines: seeds.flatMap(({ deadlines }) => deadlines),
    endUs: scenario.run.forUs + scenario.run.settleUs,
    check,
    description: `${check.verdict} (${check.detail}): ${JSON.stringify(fields)}`,
  };
}

export type Trial = ReturnType<typeof trialOf>;

export function drawTrial(protocol: string, number: number): Trial {
  const draws = drawsOf(`${protocol} ${number}`);
  const drawn = drawCase(draws, protocol);
  const recorded = record(drawn);
  return trialOf(withCloseLimit(draws, drawn, recorded[0]!), recorded);
}
