// A valid file works with every command. To try other files, set NEWCOMER_SEED to any word.
import { expect, it } from 'vitest';
import { withoutPause } from '../../src/core/runner/turns.ts';
import { losesMessages } from '../../src/core/scenario/loses-messages.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { parseChanges } from '../../src/operations/load/changes.ts';
import { selectScenarios } from '../../src/operations/load/select.ts';
import { reporters } from '../../src/report/reporters/registry.ts';
import { BaseScenario } from '../../src/tools/hunt/generate/base-scenario.ts';
import { survives } from '../../src/tools/hunt/generate/one-off-scenario.ts';
import { probe } from '../../src/tools/hunt/generate/probe.ts';
import { SEEDS_PER_SCENARIO } from '../../src/tools/hunt/generate/result.ts';
import { ScenarioGenerator } from '../../src/tools/hunt/generate/scenario-generator.ts';
import { withoutNamedNemesis } from '../../src/tools/hunt/node/configurations.ts';
import { sized } from '../size.ts';
import { type NewcomerFile, newcomerFile } from './files.ts';
import { EXIT, type Outcome, Session } from './session.ts';

const SEED = process.env.NEWCOMER_SEED ?? '1';
/** Every third file goes through every command, and the others through `run` and a longer hunt. */
const FILES = sized(4, 150);
const EVERY_COMMAND_PERIOD = 3;
/** At the small size, the longer hunt reaches the first seed of its second scenario. */
const HUNT_SEEDS = { short: sized('2', '4'), long: String(sized(SEEDS_PER_SCENARIO + 1, 40)) } as const;
const GENERATED_SCENARIOS = 12;

const files = Array.from({ length: FILES }, (_, index) => newcomerFile(SEED, index + 1));

for (const [index, file] of files.entries()) {
  const triesEverything = index % EVERY_COMMAND_PERIOD === 0;
  it(`${file.name} works with ${triesEverything ? 'every command' : 'run and hunt'}`, async () => {
    if (file.invalidText !== null) tryInvalid(new Session(file.name, file.invalidText));
    const session = new Session(file.name, file.text);
    const run = trySweep(session, file);
    if (triesEverything) {
      tryGate(session, file, run);
      tryOneSeed(session, file, run);
    }
    const seeds = triesEverything ? HUNT_SEEDS.short : HUNT_SEEDS.long;
    const limits = ['--jobs', '1', '--seeds', seeds, '--bail', '--name', file.name];
    checkHunt(session, file, session.run(['hunt', session.file, ...variantOf(file), ...limits]));
    if (run.code === EXIT.fail) tryShrinking(session, file);
    session.followAdvice();
    await checkGenerated(file);
  });
}

function sweepOf({ file }: Session): readonly string[] {
  return ['run', file, '--jobs', '1', '--seeds', '2'];
}

function variantOf({ scenario: { variant } }: NewcomerFile): readonly string[] {
  return variant === null ? [] : ['--variant', variant];
}

function tryInvalid(session: Session): void {
  const refused = session.run(['validate', session.file]);
  session.check('validate refuses an invalid file', refused.code === EXIT.usage, refused);
  session.followAdvice();
}

function trySweep(session: Session, file: NewcomerFile): Outcome {
  const validated = session.run(['validate', session.file]);
  session.check('validate accepts a valid file', validated.code === EXIT.pass, validated);
  const [usual, ...others] = reporters.map(({ name }) => name);
  const flags = [usual!, ...others.map((name) => `${name}=report.${name}`)].flatMap((each) => ['--reporter', each]);
  const reports = others.map((name) => `report.${name}`);
  const run = session.run([...sweepOf(session), ...flags], reports);
  session.check('run accepts a valid file', run.code !== EXIT.usage, run);
  checkSafety(session, file, run);
  return run;
}

function tryGate(session: Session, file: NewcomerFile, run: Outcome): void {
  const sweep = sweepOf(session);
  for (const shard of [1, 2])
    session.run([...sweep, '--shard', `${shard}/2`, '--reporter', 'default', '--reporter', `json=shard-${shard}.json`]);
  const merged = session.run(['merge', 'shard-1.json', 'shard-2.json']);
  session.check('merge agrees with run', merged.code === run.code, merged);
  // Two seeds are too few to compare metrics, so a pass may become inconclusive.
  const gated = session.run([...sweep, '--baseline', 'report.baseline']);
  const agrees = (gated.code === EXIT.fail) === (run.code === EXIT.fail);
  session.check('a sweep fails against its own baseline only if it fails anyway', agrees, gated);
  const compared = session.run(['compare', 'report.json', 'report.json']);
  session.check('a report does not fail against itself', compared.code !== EXIT.fail, compared);
  checkHunt(session, file, session.run([...sweep, '--hunt', '--hunt-seeds', '2']));
}

function tryOneSeed(session: Session, file: NewcomerFile, run: Outcome): void {
  const scenario = [session.file, ...variantOf(file)];
  const one = [...scenario, '--seed', '1'];
  session.run(['replay', ...one]);
  session.run(['replay', ...one, '--summary']);
  session.run(['replay', ...one, '--around', run.code === EXIT.fail ? 'violation' : '2s']);
  session.run(['view', ...one, '-o', 'page.html'], ['page.html']);
  checkSafety(session, file, session.run(['explore', ...scenario, '--max-deviations', '1', '--time-budget', '300ms']));
}

function tryShrinking(session: Session, file: NewcomerFile): void {
  const one = [session.file, ...variantOf(file), '--seed', '1'];
  const shrunk = session.run(['shrink', ...one, '--max-runs', '15', '-o', 'small.yaml'], ['small.yaml']);
  if (shrunk.code !== EXIT.pass) return;
  const rerun = session.run(['run', 'small.yaml', '--jobs', '1']);
  session.check('a shrunk scenario fails', rerun.code === EXIT.fail, rerun);
}

/** A protocol that assumes reliable links promises nothing on a lossy network. */
function keepsPromises(scenario: Scenario): boolean {
  return scenario.bug === null && (survives(scenario.protocol, 'network') || !losesMessages(scenario));
}

function checkSafety(session: Session, { scenario }: NewcomerFile, outcome: Outcome): void {
  if (!keepsPromises(scenario) || outcome.code !== EXIT.fail) return;
  const isViolated = ({ property }: { readonly property: string }) =>
    new RegExp(`(✖ |^)${property}\\b`, 'm').test(outcome.output);
  session.check('a correct protocol violates no safety property', !scenario.expect.always.some(isViolated), outcome);
}

/** A file may demand too much, such as progress without a majority. Its whole sweep then fails too. */
function checkHunt(session: Session, file: NewcomerFile, hunt: Outcome): void {
  session.check('a hunt accepts a valid file', hunt.code !== EXIT.usage, hunt);
  checkSafety(session, file, hunt);
  if (!keepsPromises(file.scenario) || hunt.code !== EXIT.fail) return;
  const run = session.run(['run', session.file, '--jobs', '1', '--bail']);
  session.check('a correct protocol fails no hunt unless run fails too', run.code === EXIT.fail, hunt);
}

/** A passing seed never loads the long version of its scenario, so a hunt alone would not notice an invalid one. */
async function checkGenerated({ name, text }: NewcomerFile): Promise<void> {
  const { subjects } = await selectScenarios([{ file: `${name}.yaml`, text }], parseChanges({}), {});
  const base = BaseScenario.of(withoutNamedNemesis(subjects.at(-1)!));
  const generator = new ScenarioGenerator(base, { name, profile: withoutPause(probe(base)) });
  for (let index = 0; index < GENERATED_SCENARIOS; index += 1) {
    const { document, kind } = generator.of(1 + index * SEEDS_PER_SCENARIO);
    expect.soft(base.load(document).problems, `every generated scenario loads\n${text}`).toEqual([]);
    expect.soft(kind, `a hunt adds faults to any valid file\n${text}`).not.toBe('as-written');
  }
}
