import type { Command, Option } from 'commander';
import { createProgram } from '../../src/cli/program.ts';
import { reporters } from '../../src/report/index.ts';
import { type Blocks, code, sentence, table } from './generated-blocks.ts';

/** The commands whose options are those of another tool. The page only names them, and `--help` describes them. */
const BORROWED_OPTIONS = ['maelstrom test'];

/** The generated parts of `docs/reference/cli.md`. */
export function cliBlocks(): Blocks {
  const program = createProgram(() => {});
  const help = program.createHelp();
  const withSubcommands = (command: Command): Command[] =>
    help
      .visibleCommands(command)
      .filter((each) => each.name() !== 'help')
      .flatMap((each) => [each, ...withSubcommands(each)]);
  const nameOf = (command: Command) =>
    `${command.parent === program ? '' : `${command.parent!.name()} `}${command.name()}`;
  const describe = (option: Option) => help.optionDescription(option);

  /** The first command that has each option, so that a shared option is described only once. */
  const owners = new Map<string, Command>();
  const sections = withSubcommands(program).map((command) => {
    const options = help.visibleOptions(command).filter(({ long }) => long !== '--help');
    const shared = new Map<Command, Option[]>([[command, []]]);
    for (const option of options) {
      const key = `${option.flags} ${describe(option)}`;
      const owner = owners.get(key) ?? command;
      owners.set(key, owner);
      shared.set(owner, [...(shared.get(owner) ?? []), option]);
    }
    const describeOwn = (group: readonly Option[]) =>
      BORROWED_OPTIONS.includes(nameOf(command))
        ? [[group.map(({ long }) => code(long!)).join(', '), 'see `--help`']]
        : group.map((option) => [code(option.flags), describe(option)]);
    const rows = [
      ...help.visibleArguments(command).map((each) => [code(each.name()), help.argumentDescription(each)]),
      ...[...shared].flatMap(([owner, group]) =>
        owner === command
          ? describeOwn(group)
          : [[group.map(({ long }) => code(long!)).join(', '), `as for ${code(nameOf(owner))}`]],
      ),
    ];
    return [
      `### ${nameOf(command)}`,
      `    ${help.commandUsage(command)}`,
      sentence(command.description()),
      ...(rows.length === 0 ? [] : [table(['Argument or option', 'Description'], rows)]),
    ].join('\n\n');
  });
  const global = help.visibleOptions(program).map((option) => [code(option.flags), describe(option)]);
  return {
    commands: [...sections, `### Global options\n\n${table(['Option', 'Description'], global)}`].join('\n\n'),
    reporters: table(
      ['Reporter', 'Output'],
      reporters.map(({ name, about }) => [code(name), sentence(about)]),
    ),
  };
}
