import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { addScenarioOptions, collect, examples } from './help.ts';

export function addReplay(program: Command, answer: Answer): void {
  const command = program
    .command('replay')
    .description('Run one seed and print its timeline.')
    .argument('<scenario>', 'a scenario file, the artifact of a failing seed (.json), or a trace (.ndjson)')
    .option('--seed <n>', 'seed or name to replay (not needed for an artifact or a one-seed scenario)');
  addScenarioOptions(command)
    .option('--from <duration>', 'start printing at this virtual time, for example 2s')
    .option('--until <duration>', 'stop printing at this virtual time, for example 3s')
    .option(
      '--around <moment>',
      'show only events near this virtual time, or near the first violation (--around violation)',
    )
    .option('--node <name>', "show only this node's events (repeatable)", collect)
    .option('--grep <text>', 'show only lines that contain this text')
    .option('--verbose', 'also show every message, timer and write')
    .option('--summary', 'show only the key moments and the logs; with --trace, draw them as SVG slides')
    .option('--stacks', 'show where the programs wait at --until, or else at the first violation or the end')
    .option('--export <dir>', "write each node's files and log at that time, and its files around its last crash")
    .option('--core <dir>', 'write a core file of each native process at that time, and print the gdb commands')
    .option('--trace <file>', 'write the selected events to a file, such as election.svg, instead of printing them')
    .option('--trace-format <name>', 'ndjson, shiviz, perfetto, svg or mermaid (default: inferred from the file name)')
    .option('--time-budget <duration>', 'wall-clock limit for running the seed')
    .addHelpText(
      'after',
      examples(
        ['splitbrain replay scenarios/raft/leader-crash.yaml --seed 17', 'print the whole timeline'],
        [
          'splitbrain replay splitbrain-failures/lock-17.json --around violation',
          'print the events around a stored violation',
        ],
        ['splitbrain replay lock.yaml --seed 17 --until 3s --node n1', 'print the first three seconds of node n1'],
        ['splitbrain replay lock.yaml --seed 17 --verbose --grep RequestVote', 'print every vote request'],
        ['splitbrain replay lock.yaml --seed 17 --from 2s --until 2.2s --trace a.svg', 'draw a sequence diagram'],
        ['splitbrain replay examples/figure-8 --summary --trace a.svg', 'draw figures for slides'],
        ['splitbrain replay db.yaml --seed 17 --until 3s --export out', "write the servers' files at 3 s"],
      ),
    )
    .action(async (scenario: string, _options, self: Command) => {
      const { replayCommand } = await import('../commands/replay/command.ts');
      answer(await replayCommand(scenario, self.optsWithGlobals()));
    });
}

export function addView(program: Command, answer: Answer): void {
  const command = program
    .command('view')
    .description('Write a self-contained HTML page that replays one seed in a browser.')
    .argument('<scenario>', 'a scenario file, a saved seed or schedule (.json), or a trace (.ndjson)')
    .option('--seed <n>', 'seed or name to show (default: the first seed of the scenario)');
  addScenarioOptions(command)
    .option('-o, --output <file>', 'output file, or - for standard output (default: NAME-SEED.html)')
    .option('--around <moment>', 'start at this virtual time, or at the first violation (--around violation)')
    .option('--open', 'open the page in the browser')
    .addHelpText(
      'after',
      examples(
        ['splitbrain view scenarios/raft/leader-crash.yaml --seed 17 --open', 'watch one seed'],
        ['splitbrain view splitbrain-failures/lock-17.json -o lock.html', 'save a failure to send to a colleague'],
      ),
    )
    .action(async (scenario: string, _options, self: Command) => {
      const { viewCommand } = await import('../commands/view.ts');
      answer(await viewCommand(scenario, self.optsWithGlobals()));
    });
}

export function addShrink(program: Command, answer: Answer): void {
  const command = program
    .command('shrink')
    .description('Reduce a failing seed to a small scenario that fails in the same way.')
    .argument('<scenario>', 'a scenario file, or the artifact of a failing seed (.json)')
    .option('--seed <n>', 'the failing seed (not needed for an artifact or a one-seed scenario)');
  addScenarioOptions(command)
    .option('-o, --output <file>', 'write the scenario to this file (default: standard output)')
    .option('--max-runs <n>', 'the number of runs to try (default: 3000, or 200 for external programs)')
    .option('--time-budget <duration>', 'wall-clock limit for shrinking (default: none)')
    .addHelpText(
      'after',
      examples(
        [
          'splitbrain shrink lock.yaml --seed 17 -o lock-17.yaml',
          'write a small scenario for debugging or as a regression test',
        ],
        [
          'splitbrain shrink splitbrain-failures/lock-17.json -o small.yaml',
          'shrink the failure stored in an artifact',
        ],
      ),
    )
    .action(async (scenario: string, _options, self: Command) => {
      const { shrinkCommand } = await import('../commands/shrink.ts');
      answer(await shrinkCommand(scenario, self.optsWithGlobals()));
    });
}
