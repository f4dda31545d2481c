import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { addScenarioOptions, examples, options } from './help.ts';

export function addExplore(program: Command, answer: Answer): void {
  program
    .command('explore')
    .description('Model-check a scenario: search all event orderings within the budgets in its `explore` section.')
    .argument('<scenario>', 'a scenario file')
    .option(
      '--max-deviations <n>',
      'search runs with up to n deviations, such as a lost or reordered message, an early timer or a crash',
    )
    .option('--steps <n>', 'search all runs of up to n steps instead, shortest first')
    .option('--walks <steps>', 'first spend this many steps on random walks, which reach deeper but prove nothing')
    .option(
      '--reach <mark>',
      'instead of a violation, search for a run that reaches this coverage mark, two-leaders, or a state such as n1.log=[3]',
    )
    .option('--outcomes', 'list the possible next leaders, chosen values or transaction outcomes')
    .option(...options.set)
    .option(...options.variant)
    .option(...options.bug)
    .option('--time-budget <duration>', 'wall-clock limit; the report says how much of the search was completed', '1m')
    .option(...options.reporter)
    .option(...options.outputDir)
    .option('--memory <size>', 'memory limit (default: 4GB, or half of the available memory)')
    .addHelpText(
      'after',
      examples(
        ['splitbrain explore lock.yaml', 'find the violation with the fewest deviations'],
        ['splitbrain explore lock.yaml --steps 20', 'search every run of up to 20 steps'],
        ['splitbrain explore raft.yaml --reach split-vote', 'find a run that reaches a split vote'],
      ),
    )
    .action(async (scenario: string, _options, self: Command) => {
      const { exploreCommand } = await import('../commands/explore/command.ts');
      answer(await exploreCommand(scenario, self.optsWithGlobals()));
    });
}

export function addHunt(program: Command, answer: Answer): void {
  const command = program
    .command('hunt')
    .description('Fuzz a protocol with generated scenarios, and shrink each failure to a small scenario.')
    .argument(
      '[targets...]',
      'a protocol name or file, one scenario whose fields stay fixed, or several scenarios (default: those in splitbrain.yaml)',
    )
    .option(...options.grep)
    .option(...options.tag);
  addScenarioOptions(command)
    .option(
      '--time-budget <duration>',
      'wall-clock limit (default: 1m for one protocol or scenario, unless --seeds is given)',
    )
    .option(
      '--crash-points',
      "inject faults at each file operation of a scenario's programs, without a default time limit",
    )
    .option('--seeds <n>', 'number of seeds for each configuration, across all shards')
    .option(...options.shard)
    .option(...options.deferVerdict)
    .option(...options.runId)
    .option('--name <text>', 'string from which the seeds are derived, such as a commit ID', '1')
    .option(...options.outputDir)
    .option('--corpus <directory>', 'store findings in this directory, and resume from the previous hunt')
    .option('--bail', 'stop at the first failing seed')
    .option('--max-failures <n>', 'stop after this many failing seeds (default: 20)')
    .option(...options.coverage)
    .option(...options.jobs)
    .option(...options.reporter)
    .addHelpText(
      'after',
      examples(
        ['splitbrain hunt raft', 'fuzz Raft for one minute'],
        ['splitbrain hunt store.yaml --crash-points', 'test a storage engine'],
        ['splitbrain hunt ./lock.js --time-budget 10m', 'fuzz your own protocol'],
        ['splitbrain hunt lock.yaml --corpus hunts', "keep the scenario's fields fixed, and resume next time"],
        ['splitbrain hunt scenarios --seeds 500', 'fuzz each distinct configuration in a directory'],
        ['splitbrain hunt raft --bug grants-any-log', 'check that a planted bug is found'],
      ),
    )
    .action(async (targets: readonly string[], _options, self: Command) => {
      const { huntCommand } = await import('../commands/hunt/command.ts');
      const flags = self.optsWithGlobals();
      if (!flags.coverage) return answer(await huntCommand(targets, flags));
      const { withCoverage } = await import('../commands/run/coverage.ts');
      answer(await withCoverage(flags, (pool) => huntCommand(targets, { ...flags, pool })));
    });
}
