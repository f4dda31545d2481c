import { type Command, Option } from 'commander';
import type { Answer } from '../exit-code.ts';
import { addScenarioOptions, examples, options } from './help.ts';

export function addRun(program: Command, answer: Answer): void {
  const command = program
    .command('run')
    .description('Run scenarios from files, directories or glob patterns.')
    .argument('[scenarios...]', 'files, directories, patterns or bundled scenarios (default: those in splitbrain.yaml)')
    .option('--watch', 'keep running, and rerun a scenario when it or a file that it depends on changes')
    .option('--seed <n>', 'run only this seed, a number or a name')
    .option(...options.seeds)
    .option(...options.grep)
    .option(...options.tag)
    .option(...options.shard)
    .option(...options.deferVerdict)
    .option(...options.runId);
  addScenarioOptions(command)
    .option('--bail', 'stop at the first failing seed')
    .option('--max-failures <n>', 'stop after this many failing seeds')
    .option('--time-budget <duration>', 'wall-clock limit; the report says which seeds did not run')
    .option(...options.jobs)
    .option(...options.reporter)
    .option(...options.outputDir)
    .option(...options.hunt)
    .option(...options.huntSeeds)
    .option(...options.baseline)
    .option(...options.tolerance)
    .addOption(new Option(...options.coverage).conflicts('watch'))
    .option('--history <file>', 'write the client history, one JSON object per line (one seed)')
    .option('--trace <file>', 'write every event, one JSON object per line (one seed)')
    .option('--trace-format <name>', 'ndjson, shiviz, perfetto, svg or mermaid (default: inferred from the file name)')
    .option('--check-determinism', 'run each seed twice and compare every event')
    .option(
      '--keep <directory>',
      'first run the regression scenarios in this directory, and save a shrunk scenario there for each new failure',
    )
    .option('--deny-warnings', 'fail a scenario that has warnings')
    .option('--quiet', 'print only verdicts, warnings and failures')
    .addHelpText(
      'after',
      examples(
        ['splitbrain run scenarios/raft/leader-crash.yaml', 'run all seeds of one file'],
        ['splitbrain run scenarios/raft --seeds 1..20', 'run a directory with fewer seeds'],
        ['splitbrain run --watch --tag smoke', "rerun the project's smoke tests after each edit"],
        ['splitbrain run lock.yaml --seed 7 --trace out.ndjson', 'write the trace of one seed to a file'],
        ['splitbrain run lock.yaml --set network.loss=5% --set nodes=7', 'override the loss rate and cluster size'],
        ['splitbrain run lock.yaml --bug vote-not-persisted --bail', 'check that a planted bug is caught'],
      ),
    )
    .action(async (scenarios: readonly string[], _options, self: Command) => {
      const { runInMode } = await import('../commands/run/modes.ts');
      answer(await runInMode(scenarios, self.optsWithGlobals()));
    });
}

export function addValidate(program: Command, answer: Answer): void {
  program
    .command('validate')
    .description('Check scenario files without running them.')
    .argument('[scenarios...]', 'files, directories, patterns or bundled scenarios (default: those in splitbrain.yaml)')
    .option(...options.set)
    .option('--fix', 'apply the suggestions that keep the meaning of each file, and show the changes')
    .option('--deny-warnings', 'exit with 1 if a scenario has warnings')
    .option('--quiet', 'print only problems')
    .option(...options.reporter)
    .addHelpText(
      'after',
      examples(
        ['splitbrain validate scenarios', 'validate every scenario in a directory'],
        ['splitbrain validate lock.yaml --set nodes=7', 'validate an override'],
      ),
    )
    .action(async (scenarios: readonly string[], _options, self: Command) => {
      const { validateCommand } = await import('../commands/validate.ts');
      answer(await validateCommand(scenarios, self.optsWithGlobals()));
    });
}
