import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { collect, examples, options } from './help.ts';

export function addCheck(program: Command, answer: Answer): void {
  program
    .command('check')
    .description('Check client histories in JSON, EDN or CSV, recorded by splitbrain, Jepsen or your own tests.')
    .argument('<path...>', 'files, test directories or glob patterns; - reads standard input')
    .option(
      '--model <name>',
      'data model, if it cannot be inferred from the operations: register, cas-register, kv, counter, log, lock, set, queue, bag, bank, list-append, rw-register, or a model file',
    )
    .option('--condition <name>', 'consistency condition to check (default: linearizable; repeatable)', collect)
    .option('--budget <steps>', 'maximum number of search steps (default: 100 million)')
    .option('--memory <size>', 'memory limit for the search, such as 2GB (default: 160 MB, more for long histories)')
    .option(
      '--independent',
      'check each key independently; if an operation has no key field, its value must have the form [key value]',
    )
    .option(
      '--nil <meaning>',
      'meaning of nil as the result of a successful read: observed or unknown (default: observed)',
    )
    .option(
      '--fail <meaning>',
      'meaning of a failed operation: dropped (it did not happen) or observed (the object rejected it) (default: dropped)',
    )
    .option('--initial <value>', 'initial value of each object, as JSON or EDN (default: set by the model)')
    .option('--total <amount>', 'total balance of all bank accounts (default: taken from the first read)')
    .option('--allow-overdraft', 'allow negative account balances')
    .option('--level <name>', 'isolation level to check, for transactional models (default: strict-serializable)')
    .option('--witness', 'also print a linearization of a valid history')
    .option('--deny-warnings', 'fail a history that has warnings')
    .option(...options.reporter)
    .addHelpText('after', "\nA model file is code, and this command runs it with your user's permissions.")
    .addHelpText(
      'after',
      examples(
        ['splitbrain check history.ndjson', 'check a history from `run --history`'],
        ['splitbrain check store/latest', 'check a Jepsen test directory'],
        ['splitbrain check history.edn --model set --condition set-full', 'check a different consistency condition'],
        ['splitbrain check history.edn --model list-append --level snapshot-isolation', 'transactions'],
        ['splitbrain check history.ndjson --model ./my-model.js --reporter json', 'use a custom model and print JSON'],
      ),
    )
    .action(async (paths: readonly string[], _options, self: Command) => {
      const { checkCommand } = await import('../commands/check/command.ts');
      answer(await checkCommand(paths, self.optsWithGlobals()));
    });
}
