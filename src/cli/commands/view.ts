import { parse } from 'node:path';
import { printable } from '../../core/base/text/display.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { SeedRun } from '../../core/runner/run.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { countSeeds } from '../../core/scenario/sections/seeds.ts';
import type { Subject } from '../../operations/jobs/subject.ts';
import { parseMoment } from '../../operations/load/duration.ts';
import { chooseRun, type OneRun, type SeedChoice } from '../../operations/load/failing-seed.ts';
import { pageOrder } from '../../operations/load/page-request.ts';
import { playerPage } from '../../operations/load/player.ts';
import { isTraceFile, refuseChangingTrace } from '../../operations/store/formats/trace-file.ts';
import { isEditable, type Order, pageOf } from '../../report/page/opening.ts';
import { scheduledScenario } from '../../tools/explore/explored-scenario.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../flags/common-options.ts';
import { checkWritable, STANDARD_OUTPUT, writeOutput } from '../output/outputs.ts';
import { createPainter } from '../output/painter.ts';
import { elapsed, whileShown } from '../output/progress.ts';
import { print, warn } from '../output/terminal.ts';

interface ViewOptions extends SeedChoice, GlobalFlags {
  readonly output?: string;
  readonly around?: string;
  readonly open?: true;
}

/** `splitbrain view`: writes an HTML page that plays one seed, a schedule or a saved trace. */
export async function viewCommand(file: string, options: ViewOptions): Promise<ExitCode> {
  const around = options.around === undefined ? null : parseMoment(options.around, '--around');
  if (options.open && options.output === STANDARD_OUTPUT) {
    throw new UsageError('--open needs a file to open.', 'Pass -o FILE, or omit -o.');
  }
  const common = { ...options, painter: await createPainter(options.color), onWarning: warn };
  const chosen = isTraceFile(file) ? null : await chooseRun(file, common, 'view');
  if (chosen === null) refuseChangingTrace(options);
  const output = options.output ?? `${pageNameOf(file, chosen)}.html`;
  checkWritable([output]);
  const order = chosen
    ? await orderOfRun(file, chosen, options)
    : (await import('../../operations/store/formats/recording.ts')).orderOfTrace(file);
  const demonstration = chosen && (await demonstrationFor(chosen.subject.scenario, order));
  await writeOutput(output, [pageOf(playerPage(), { order, around, demonstration })]);
  if (output !== STANDARD_OUTPUT) print(`Wrote ${output}. Open it in a browser. The file is self-contained.`);
  const choice = chosen && describeChoice(chosen, options);
  if (choice !== null) (output === STANDARD_OUTPUT ? warn : print)(choice);
  if (options.open) await (await import('../output/open-file.ts')).openFile(output);
  return exitCode.pass;
}

/** The page of a seed is named after its scenario, and that of a schedule or a trace after its file. */
function pageNameOf(file: string, chosen: OneRun | null): string {
  return chosen && !chosen.artifact?.schedule ? `${chosen.subject.scenario.name}-${chosen.seed}` : parse(file).name;
}

async function orderOfRun(file: string, chosen: OneRun, options: ViewOptions): Promise<Order> {
  const schedule = chosen.artifact?.schedule && { ...chosen.artifact.schedule, file };
  // A schedule that is no longer possible is reported here instead of in the page.
  const played = schedule && (await record(chosen, options));
  const subject = subjectAsRun(chosen.subject, schedule);
  return pageOrder(subject, { ...chosen, schedule }, async () => played ?? record(chosen, options));
}

/** Names the seed and the variant that were chosen for the user, if the scenario has others. */
function describeChoice({ subject: { scenario }, seed, artifact }: OneRun, options: ViewOptions): string | null {
  if (artifact !== null) return null;
  const choices = new Map<string, string>();
  if (options.seed === undefined && countSeeds(scenario.run.seeds) > 1) choices.set('--seed', `seed ${seed}`);
  if (scenario.variant !== null && scenario.variant !== options.variant)
    choices.set('--variant', `the variant '${printable(scenario.variant)}'`);
  if (choices.size === 0) return null;
  return `The page opens with ${[...choices.values()].join(' of ')}. To choose another, pass ${[...choices.keys()].join(' or ')}.`;
}

async function record(chosen: OneRun, options: ViewOptions): Promise<SeedRun> {
  const { recordChosen } = await import('../../tools/replay/node/index.ts');
  const work = recordChosen(chosen, { ...(await commonOptions(options)), isForPage: true });
  const { ran, lost } = await whileShown((ms) => `recording · ${elapsed(ms)}`, work);
  if (ran === null) throw new UsageError(`Cannot record seed ${chosen.seed}: ${lost ?? 'interrupted'}.`);
  return ran;
}

async function demonstrationFor(scenario: Scenario, order: Order): Promise<Order | null> {
  if (scenario.bug === null || !isEditable(order) || order.protocol !== null) return null;
  const { demonstrationOf } = await import('../../operations/load/demonstration.ts');
  return demonstrationOf(scenario, order.text);
}

function subjectAsRun(subject: Subject, schedule: Schedule | undefined): Subject {
  return schedule === undefined ? subject : { ...subject, scenario: scheduledScenario(subject.scenario, schedule) };
}
