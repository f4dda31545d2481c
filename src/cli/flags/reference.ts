import type { Command } from 'commander';
import type { Answer } from '../exit-code.ts';
import { examples } from './help.ts';

export function addList(program: Command, answer: Answer): void {
  program
    .command('list')
    .description(
      'List protocols, faults, properties and other built-in items. On a terminal, the default is to list the categories.',
    )
    .argument(
      '[kind]',
      'protocols, systems, faults, properties, metrics, workloads, bugs, reporters, words (the glossary) or scenarios',
    )
    .option('--protocol <name>', 'show only items that apply to this protocol (a name or a file)')
    .option('--json', 'print JSON')
    .addHelpText(
      'after',
      examples(
        ['splitbrain list', 'list the categories, or everything if the output is piped'],
        ['splitbrain list bugs', 'list one category'],
        ['splitbrain list metrics --protocol ./lock.js', 'list the metrics of your own protocol'],
        ['splitbrain list properties --json', 'print machine-readable output'],
      ),
    )
    .action(async (kind: string | undefined, _options, self: Command) => {
      const { listCommand } = await import('../commands/list.ts');
      answer(await listCommand(kind ?? null, self.optsWithGlobals()));
    });
}

export function addExplain(program: Command, answer: Answer): void {
  program
    .command('explain')
    .description(
      'Describe a protocol, property, metric, fault, workload, bug, reporter, scenario field, glossary term, diagnostic or symbol.',
    )
    .argument('<name>', 'a name from `list`, a coverage mark, a scenario field, or words from a report')
    .option('--protocol <name>', 'also look up names in this protocol file, and adapt the examples to this protocol')
    .addHelpText(
      'after',
      examples(
        ['splitbrain explain election-safety', 'describe a property'],
        ['splitbrain explain "never fired"', 'look up words from a report'],
        ['splitbrain explain symbols', 'list the symbols of reports and diagrams'],
        ['splitbrain explain recovery-time', 'describe a metric'],
        ['splitbrain explain raft', 'describe a protocol, with its options, properties and bugs'],
      ),
    )
    .action(async (name: string, _options, self: Command) => {
      const { explainCommand } = await import('../commands/explain/command.ts');
      answer(await explainCommand(name, self.optsWithGlobals()));
    });
}

export function addLearn(program: Command, answer: Answer): void {
  const command = program
    .command('learn')
    .description('Take interactive lessons on how distributed systems fail.')
    .argument('[lessons...]', 'lesson names from `learn`, Markdown files or folders; with --site, also scenarios')
    .option('--html', 'write the lessons as a self-contained HTML file')
    .option('--site <directory>', 'write a static site with the lessons, the playground and the manual')
    .option('--title <text>', 'the title of the course, for a site or a page of several lessons')
    .option('-o, --output <file>', 'output file, or - for standard output (default: LESSON.html or lessons.html)')
    .option('--open', 'write the page and open it in the browser')
    .addHelpText(
      'after',
      examples(
        ['splitbrain learn', 'list the lessons'],
        ['splitbrain learn who-leads', 'take a lesson in the terminal'],
        ['splitbrain learn --open', 'open all lessons in the browser'],
        ['splitbrain learn --site public my-course', 'publish your own lessons and scenarios'],
        ['splitbrain learn check my-lesson.md', 'verify your own lesson against its runs'],
      ),
    )
    .action(async (lessons: readonly string[], _options, self: Command) => {
      const { learnCommand } = await import('../commands/lessons/command.ts');
      answer(await learnCommand(lessons, self.optsWithGlobals()));
    });
  command
    .command('check')
    .description(
      'Verify a lesson: check its events and figures against its runs, and test the solution to its exercise.',
    )
    .argument('[lessons...]', 'lesson names or Markdown files (default: all bundled lessons)')
    .action(async (lessons: readonly string[], _options, self: Command) => {
      const { checkCommand } = await import('../commands/lessons/command.ts');
      answer(await checkCommand(lessons, self.optsWithGlobals()));
    });
}
