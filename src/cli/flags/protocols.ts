import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { collect, examples } from './help.ts';

export function addNew(program: Command, answer: Answer): void {
  program
    .command('new')
    .description('Create a short starter scenario. Existing files are never overwritten.')
    .argument('<name>', 'scenario name, in kebab-case')
    .option('--protocol <name>', 'a name from `list protocols`, or a protocol file', 'raft')
    .option('--system <name>', 'run a real product from `list systems` instead')
    .option('--language <name>', 'create a node program in typescript, python, javascript, go, rust or java instead')
    .option(
      '-o, --output <file>',
      'output file, or - for standard output (default: NAME.yaml, or the directory NAME with --language)',
    )
    .addHelpText(
      'after',
      examples(
        ['splitbrain new my-first --protocol raft', 'writes my-first.yaml'],
        ['splitbrain new my-first --protocol raft -o -', 'prints the scenario'],
        ['splitbrain new my-first --protocol ./lock.js', 'uses your own protocol'],
        ['splitbrain new failover --system etcd', 'runs the etcd in your PATH'],
        ['splitbrain new my-raft --language python', 'writes my-raft/: a program, its library, and a scenario'],
      ),
    )
    .action(async (name: string, _options, self: Command) => {
      const { newCommand } = await import('../commands/new.ts');
      answer(await newCommand(name, self.optsWithGlobals()));
    });
}

export function addNode(program: Command, answer: Answer): void {
  program
    .command('node')
    .description('Run one node of a protocol for Maelstrom, in real time, over standard input and output.')
    .requiredOption('--protocol <name>', 'a protocol without roles, such as raft')
    .option('--workload <name>', 'the Maelstrom workload', 'lin-kv')
    .option('--set <option=value>', 'set a protocol option (repeatable)', collect)
    .addHelpText(
      'after',
      examples(
        ['splitbrain node --protocol raft', "serve Maelstrom's lin-kv workload"],
        ['splitbrain node --protocol raft --workload txn-list-append', 'serve a different workload'],
        ['splitbrain node --protocol raft --set heartbeat=50ms', 'set a protocol option'],
      ),
    )
    .action(async (_options, self: Command) => {
      const { nodeCommand } = await import('../commands/node.ts');
      answer(await nodeCommand(self.optsWithGlobals()));
    });
}
