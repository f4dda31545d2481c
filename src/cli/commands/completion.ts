import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { UsageError } from '../../core/options/usage-error.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { print } from '../output/terminal.ts';

/**
 * The completion script for each shell. The scripts request candidates from splitbrain, so they never become outdated.
 * The shell itself completes file names.
 */
const SCRIPTS: Readonly<Record<string, string>> = {
  bash: `_splitbrain() {
  local IFS=$'\\n' word="\${COMP_WORDS[COMP_CWORD]}"
  COMPREPLY=($("\${COMP_WORDS[0]}" completion --suggest -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
  if [[ \${#COMPREPLY[@]} -gt 0 && "\${COMPREPLY[0]}" == :files ]]; then
    COMPREPLY=("\${COMPREPLY[@]:1}")
    [[ \${#COMPREPLY[@]} -gt 0 ]] && COMPREPLY+=($(compgen -f -- "$word"))
  fi
  return 0
}
complete -o default -F _splitbrain splitbrain`,
  zsh: `_splitbrain() {
  local -a found
  found=(\${(f)"$("\${words[1]}" completion --suggest -- "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  compadd -- \${found:#:files}
  [[ "\${found[1]}" == :files ]] && _files
  return 0
}
compdef _splitbrain splitbrain`,
  fish: `function __splitbrain_complete
  set -l words (commandline -opc)
  set -l word (commandline -ct)
  for found in ($words[1] completion --suggest -- $words[2..] "$word" 2>/dev/null)
    if test "$found" = :files; __fish_complete_path "$word"; else; echo $found; end
  end
end
complete -c splitbrain -f -a '(__splitbrain_complete)'`,
};

/** If this is the first completion candidate, the shell also offers file names. */
const FILES = ':files';

/** `splitbrain completion SHELL`, and the hidden `completion --suggest -- WORDS` that the scripts call. */
export async function completionCommand(
  program: Command,
  words: readonly string[],
  { suggest }: { suggest?: true },
): Promise<ExitCode> {
  const [shell = ''] = words;
  if (suggest) print((await suggestions(program, words)).join('\n'));
  else if (Object.hasOwn(SCRIPTS, shell)) print(SCRIPTS[shell]!);
  else
    throw new UsageError(
      `Expected a shell: ${Object.keys(SCRIPTS).join(', ')}.`,
      'For example: source <(splitbrain completion bash)',
    );
  return exitCode.pass;
}

/** @param words the command line after `splitbrain`, up to and including the word being completed */
async function suggestions(program: Command, words: readonly string[]): Promise<readonly string[]> {
  const [last = '', second = '', third = ''] = words.toReversed();
  // Bash splits `--flag=value` into three words. The other shells pass it as one word, and the completion replaces that
  // whole word.
  const [, flag, value = ''] = /^(--[\w-]+)=(.*)$/.exec(last) ?? [];
  if (flag !== undefined) {
    const values = await suggestions(program, [...words.slice(0, -1), flag, value]);
    return values.flatMap((each) => (each === FILES ? [] : `${flag}=${each}`));
  }
  const [word, previous] = last === '=' ? ['', second] : [last, second === '=' ? third : second];
  const named = (parent: Command | undefined, index: number) =>
    words.length > index + 1 ? parent?.commands.find((each) => each.name() === words[index]) : undefined;
  const command = named(named(program, 0), 1) ?? named(program, 0);
  const option = command?.options.find(({ long, short, required }) => required && [long, short].includes(previous));
  let candidates: readonly string[];
  if (option !== undefined) candidates = await valuesOf(option.name(), option.flags, words[0]!);
  else if (word.startsWith('-')) candidates = [...flagsOf(command ?? program), ...flagsOf(program)];
  else if (command === undefined) candidates = program.commands.map((each) => each.name());
  else if (command.name() === 'maelstrom') candidates = ['test', 'challenge'];
  else candidates = await argumentsOf(command.name(), word);
  return [...new Set(candidates)].filter((each) => each === FILES || each.startsWith(word));
}

function flagsOf(command: Command): readonly string[] {
  return command
    .createHelp()
    .visibleOptions(command)
    .flatMap(({ long }) => long ?? []);
}

async function namesOf(kind: string | null): Promise<readonly string[]> {
  const { catalogue } = await import('./explain/catalogue.ts');
  return catalogue().flatMap((entry) => (kind === null || entry.kind === kind ? [entry.name] : []));
}

async function valuesOf(option: string, flags: string, command: string): Promise<readonly string[]> {
  if (command === 'maelstrom' && option === 'workload')
    return Object.keys((await import('../../core/workloads/maelstrom/generators.ts')).generators);
  if (command === 'grade' && option === 'reporter')
    return Object.keys((await import('../../tools/labs/report/formats.ts')).gradeFormats);
  if (['bug', 'reporter', 'protocol', 'workload'].includes(option)) return namesOf(`${option}s`);
  if (option === 'trend') return namesOf('metrics');
  return /file|directory|report/i.test(flags) ? [FILES] : [];
}

async function argumentsOf(command: string, word: string): Promise<readonly string[]> {
  if (command === 'completion') return Object.keys(SCRIPTS);
  if (command === 'explain') return namesOf(null);
  if (command === 'list') return [...(await import('./explain/catalogue.ts')).kinds, 'scenarios'];
  // Bundled scenarios are suggested only after the user has typed a prefix, because hundreds of them would hide the
  // user's own files.
  if (!['run', 'replay', 'view', 'shrink', 'explore', 'validate', 'hunt'].includes(command) || word.length < 2)
    return [FILES];
  const { bundledNames, bundledPaths } = await import('../../io/bundled-paths.ts');
  const paths = word.startsWith('scenarios/') && !existsSync('scenarios') ? bundledPaths() : [];
  return [FILES, ...(command === 'hunt' ? await namesOf('protocols') : []), ...bundledNames().keys(), ...paths];
}
