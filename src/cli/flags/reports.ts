import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { examples, options } from './help.ts';

export function addMerge(program: Command, answer: Answer): void {
  program
    .command('merge')
    .description('Combine the JSON reports of all shards of a sweep or hunt, and give the verdict.')
    .argument(
      '<reports...>',
      'files or patterns: the JSON reports of `run --shard` or `hunt --shard`, or one unsharded report of `run` to convert',
    )
    .option('--run-id <text>', 'reject shard reports that do not have this id, such as reports from an earlier run')
    .option(...options.hunt)
    .option(...options.huntSeeds)
    .option(...options.baseline)
    .option(...options.tolerance)
    .option(...options.reporter)
    .option(...options.outputDir)
    .option(
      '--keep <directory>',
      'run the regression scenarios in this directory, and save a shrunk scenario there for each new failure',
    )
    .option(
      '--trend <metric>',
      'instead of merging, show how a metric changes across complete reports, such as one report per commit',
    )
    .option('--deny-warnings', 'fail a scenario that has warnings')
    .option('--quiet', 'print only verdicts, warnings and failures')
    .addHelpText(
      'after',
      examples(
        ['splitbrain merge shard-*.json', 'print the report of the whole sweep'],
        ['splitbrain merge shard-*.json --reporter junit=junit.xml', 'also write JUnit XML for CI'],
        ['splitbrain merge report.json --reporter html=report.html', 'convert the report of an unsharded run'],
        ['splitbrain merge --trend recovery-time reports/*.json', 'show whether recovery has become slower'],
      ),
    )
    .action(async (reports: readonly string[], _options, self: Command) => {
      const { mergeCommand } = await import('../commands/merge.ts');
      answer(await mergeCommand(reports, self.optsWithGlobals()));
    });
}

export function addCompare(program: Command, answer: Answer): void {
  program
    .command('compare')
    .description('Compare two JSON reports, and fail on a new failure or a significantly worse metric.')
    .argument('<baseline>', 'the earlier report, from `run` or `merge` with --reporter json=FILE')
    .argument('<report>', 'the report to check')
    .option('--deny-warnings', 'fail a comparison that has warnings')
    .option(...options.tolerance)
    .option(...options.reporter)
    .addHelpText(
      'after',
      `
Exits with 1 for a new failure, or for a metric that is significantly worse by more than the tolerance. Exits with 3 if
a scenario, check or metric is missing from the new report, if a scenario is inconclusive, or if its runs have changed
and it has fewer than 10 seeds.`,
    )
    .addHelpText(
      'after',
      examples(
        ['splitbrain compare main.json new.json', 'check for regressions'],
        ['splitbrain compare main.json new.json --tolerance failover-time=5%', 'set a tighter limit for one metric'],
        [
          'splitbrain compare main.json new.json --reporter html=compare.html',
          'plot the distributions of both reports',
        ],
      ),
    )
    .action(async (baseline: string, report: string, _options, self: Command) => {
      const { compareCommand } = await import('../commands/compare/command.ts');
      answer(await compareCommand(baseline, report, self.optsWithGlobals()));
    });
}
