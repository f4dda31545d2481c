// Runs commands on a newcomer's file, and checks the laws that hold for the output of any command.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';
import { sized } from '../size.ts';

export const EXIT = { pass: 0, fail: 1, usage: 2, inconclusive: 3 } as const;

export interface Outcome {
  readonly command: string;
  readonly code: number | null;
  readonly output: string;
}

/** What no output and no report may contain, by the law that forbids it. */
const FORBIDDEN: Readonly<Record<string, RegExp>> = {
  'no command shows an internal error or a stack trace': /internal error|^ +at .{1,200}:\d+:\d+/m,
  'no command shows a raw value': /\bundefined\b|\bNaN\b|Infinity|\[object/,
  'no Markdown table is empty': /^\|.*\|\n\|[-:| ]+\|\n(?!\|)/m,
};
const CODE_OF_A_PAGE = /<script(?![^>]*json)[\s\S]*?<\/script>|<style[\s\S]*?<\/style>/g;
const MARKED_LINE = /✖|error|warning|INCONCLUSIVE|does not fail|No /;
const PRINTED_COMMAND =
  /(?<=^|[\s`])splitbrain ((?:run|replay|view|shrink|hunt|explore|explain|list|validate) [^`\n]*)/g;
/** A placeholder, or a word of a sentence such as "splitbrain run to see which seeds fail". */
const NOT_AN_ARGUMENT = /^([A-Z]+|to)$/;
/** The flags that keep a printed command short. No law depends on how far a search gets. */
const LIMITS: Readonly<Record<string, readonly string[]>> = {
  run: ['--jobs', '1', '--time-budget', sized('300ms', '1s')],
  hunt: ['--jobs', '1', '--seeds', '2', '--time-budget', '10s'],
  shrink: ['--max-runs', '3'],
  explore: ['--time-budget', '200ms'],
};

/** A directory with one scenario file. A broken law fails the test, but the remaining commands still run. */
export class Session {
  readonly file: string;
  private readonly text: string;
  private readonly directory: string;
  /** One printed command of each shape. The key is the command without its numbers. */
  private readonly printed = new Map<string, readonly string[]>();

  constructor(name: string, text: string) {
    this.file = `${name}.yaml`;
    this.text = text;
    this.directory = directoryWith({ [this.file]: text });
  }

  /** @param reports the files that the command may write */
  run(args: readonly string[], reports: readonly string[] = []): Outcome {
    const { code, stdout, stderr } = splitbrain(args, { directory: this.directory });
    const outcome = { command: args.join(' '), code, output: stdout + stderr };
    const isDocumented = Object.values(EXIT).some((each) => each === code);
    this.check('every command ends with a verdict or a usage error', isDocumented, outcome);
    this.check(
      'an exit code other than 0 has a marked line',
      code === EXIT.pass || MARKED_LINE.test(outcome.output),
      outcome,
    );
    this.checkText(outcome.output, outcome);
    for (const path of reports.map((report) => join(this.directory, report)).filter(existsSync))
      this.checkText(readFileSync(path, 'utf8').replace(CODE_OF_A_PAGE, ''), outcome);
    for (const command of commandsIn(outcome.output)) this.printed.set(command.join(' ').replace(/\d+/g, ''), command);
    return outcome;
  }

  /** Runs the commands that the earlier ones have printed. */
  followAdvice(): void {
    for (const args of [...this.printed.values()]) {
      const outcome = this.run([...args, ...(LIMITS[args[0]!] ?? [])]);
      this.check('every printed command is accepted', outcome.code !== EXIT.usage, outcome);
    }
  }

  check(law: string, holds: boolean, { command, code, output }: Outcome): void {
    if (!holds)
      expect.soft(holds, `${law}\n${this.text}$ splitbrain ${command}\n${output}exit code ${code}`).toBe(true);
  }

  private checkText(text: string, outcome: Outcome): void {
    for (const [law, pattern] of Object.entries(FORBIDDEN)) {
      const index = text.search(pattern);
      const excerpt = text.slice(Math.max(0, index - 200), index + 200);
      this.check(law, index < 0, { ...outcome, output: `${excerpt}\n` });
    }
  }
}

function commandsIn(output: string): readonly (readonly string[])[] {
  const joined = output.replace(/ \\\n\s*/g, ' ');
  return [...joined.matchAll(PRINTED_COMMAND)]
    .map(([, line]) => argumentsOf(line!))
    .filter((args) => !args.some((word) => NOT_AN_ARGUMENT.test(word)));
}

/** A command ends at a wide gap, or at the punctuation of its sentence. A test must not open a browser. */
function argumentsOf(line: string): readonly string[] {
  const [command] = line.split(/ {2,}|[.,;]$|[.,;] /);
  const words = command!.match(/(?:'[^']*'|\S)+/g)!;
  return words.map((word) => word.replaceAll("'", '')).filter((word) => word !== '--open');
}
