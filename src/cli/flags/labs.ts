import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { collect, examples } from './help.ts';

export function addLab(program: Command, answer: Answer): void {
  program
    .command('lab')
    .description('Create a folder with the handout, skeleton and scenarios of a programming lab.')
    .argument('<lab>', 'raft, paxos, primary-backup, two-phase-commit, or the path of a lab folder')
    .option('--language <name>', 'javascript (default) or typescript; for raft also python or go')
    .option('-o, --output <directory>', 'the folder to create (default: NAME-lab)')
    .addHelpText('after', examples(['splitbrain lab raft --language typescript', 'writes raft-lab/']))
    .action(async (name: string, _options, self: Command) => {
      const { labCommand } = await import('../commands/labs/lab.ts');
      answer(labCommand(name, self.optsWithGlobals()));
    });
}

export function addGrade(program: Command, answer: Answer): void {
  program
    .command('grade')
    .description('Grade solutions of a lab, and print the points per stage.')
    .argument('<folders...>', 'one folder per submission')
    .option('--lab <lab>', 'a bundled lab or a lab folder (default: the bundled lab that the submissions name)')
    .option('--stage <name>', 'grade only this stage')
    .option('--seeds <range>', 'seeds to run in every scenario: A..B, N, or N@TEXT for N seeds derived from a string')
    .option(
      '--timeout <duration>',
      "CPU time limit for loading a submission and for each seed (default: the lab's limit, or 30s)",
    )
    .option('--jobs <n>', 'number of submissions to grade in parallel (default: the number of cores)')
    .option('--reporter <name[=file]>', 'default, csv, gradescope, json or junit (repeatable)', collect)
    .option('--output-dir <directory>', 'where to write pages that replay failures (default: splitbrain-failures)')
    .addHelpText(
      'after',
      examples(
        ['splitbrain grade . --stage election', 'grade one stage of your own solution'],
        [
          'splitbrain grade class/* --lab raft --seeds 50@secret --reporter csv=class.csv',
          'grade a class with private seeds',
        ],
      ),
    )
    .addHelpText('after', "\nSubmissions are code, and run with your user's permissions. Grade them in a sandbox.")
    .action(async (folders: readonly string[], _options, self: Command) => {
      const { gradeCommand } = await import('../commands/labs/grade.ts');
      answer(await gradeCommand(folders, self.optsWithGlobals()));
    });
}
