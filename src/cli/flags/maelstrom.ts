import { type Command, Option } from 'commander';
import { UsageError } from '../../core/options/usage-error.ts';
import { logFlags, testFlags, unsupportedCommands, unsupportedFlags } from '../../tools/maelstrom/flags.ts';
import type { Answer } from '../exit-code.ts';
import { collect, examples, options } from './help.ts';

export function addMaelstrom(program: Command, answer: Answer): void {
  const maelstrom = program.command('maelstrom').description("Test a program with Maelstrom's command line.");
  const test = maelstrom.command('test').description('Run a program as `maelstrom test` does.');
  for (const [syntax, about, preset] of testFlags) test.option(syntax, about, preset);
  test.option('-n, --node <name>', 'one node name (repeatable)', collect);
  for (const [syntax, remedy] of Object.entries(unsupportedFlags)) {
    const option = new Option(syntax).hideHelp();
    test.addOption(option).on(`option:${option.name()}`, () => {
      throw new UsageError(`Maelstrom's flag ${option.long} is not supported.`, remedy);
    });
  }
  addShared(test)
    .addHelpText(
      'after',
      examples([
        'splitbrain maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition',
        'test under partitions',
      ]),
    )
    .action(async (args: readonly string[], _options, self: Command) => {
      answer(await (await import('../commands/maelstrom.ts')).testCommand(args, self.optsWithGlobals()));
    });
  const challenge = maelstrom
    .command('challenge')
    .description('Run a Gossip Glomers challenge, and check its performance targets.')
    .argument('<challenge>', '1, 2, 3a to 3e, 4, 5a to 5c, or 6a to 6c');
  addShared(challenge)
    .addHelpText('after', examples(['splitbrain maelstrom challenge 3d --bin ./node --seeds 10', 'run ten seeds']))
    .action(async (name: string, args: readonly string[], _options, self: Command) => {
      answer(await (await import('../commands/maelstrom.ts')).challengeCommand(name, args, self.optsWithGlobals()));
    });
  for (const [name, remedy] of Object.entries(unsupportedCommands)) {
    const command = maelstrom.command(name, { hidden: true }).allowUnknownOption().allowExcessArguments();
    command.action(() => {
      throw new UsageError(`Maelstrom's command ${name} is not supported.`, remedy);
    });
  }
}

function addShared(command: Command): Command {
  command
    .showHelpAfterError(`See splitbrain maelstrom ${command.name()} --help.`)
    .argument('[arguments...]', 'arguments for the program; put -- before them if one starts with a dash')
    .requiredOption(
      '--bin <file>',
      'an executable (real time), or a .wasm file or Go package directory (virtual time)',
    );
  for (const [flag, about] of logFlags) command.option(flag, about);
  return command
    .option('--print-scenario', 'print the equivalent scenario instead of running it')
    .option('--seed <n>', 'run only this seed')
    .option(...options.seeds)
    .option(...options.set)
    .option(...options.jobs)
    .option(...options.reporter)
    .option(...options.outputDir)
    .option('--history <file>', 'write the client history, one JSON object per line (one seed)')
    .option('--trace <file>', 'write every event, one JSON object per line (one seed)')
    .option('--quiet', 'print only verdicts, warnings and failures');
}
