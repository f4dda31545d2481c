/** Thrown if a command is malformed or impossible in the current state. The state is then unchanged. */
export class CommandError extends Error {}

/** The syntax of each command. */
export const COMMANDS = {
  deliver: 'FROM TO TYPE [N]',
  drop: '[FROM TO TYPE [N]]',
  duplicate: 'FROM TO TYPE [N]',
  flush: '[NODE...] [except TYPE...]',
  fire: 'NODE TIMER [KEY]',
  crash: 'NODE',
  restart: 'NODE',
  forget: 'NODE FILE... [from INDEX]',
  cut: 'NODE [NODE...]',
  heal: '[NODE NODE]',
  end: 'FAULT',
  request: 'CLIENT SERVER OPERATION [KEY] [VALUE...]',
  next: '',
  wait: 'DURATION',
  play: 'DURATION',
  disks: 'manual|auto',
  sync: 'NODE',
  handle: 'NODE EVENT [N]',
} as const;

export type Verb = keyof typeof COMMANDS;

/** The events that `handle` can take. */
export const ENGINE_EVENT_NAMES = ['job', 'disconnect', 'reset', 'shutdown', 'exit'] as const;

export interface Command {
  readonly verb: Verb;
  readonly words: readonly string[];
}

export function isVerb(word: string): word is Verb {
  return Object.hasOwn(COMMANDS, word);
}

/** Splits a command into its words, and checks those that mean the same in every scenario. @throws CommandError */
export function parseCommand(command: string): Command {
  const [verb = '', ...words] = command.trim().split(/\s+/);
  if (!isVerb(verb)) return unknown('command', verb, Object.keys(COMMANDS));
  const syntax = COMMANDS[verb];
  const required = syntax.replace(/\[.*/, '').split(' ').filter(Boolean).length;
  const allowed = /\.\.\.|KEY/.test(syntax) ? words.length : syntax.split(' ').filter(Boolean).length;
  if (words.length > allowed) throw usage(verb, words[allowed]);
  if (words.length < required || (verb === 'drop' && words.length > 0 && words.length < 3)) throw usage(verb);
  if (verb === 'wait' || verb === 'play') microsecondsOf(words[0]!);
  if (verb === 'disks' && words[0] !== 'manual' && words[0] !== 'auto') throw usage(verb, words[0]);
  if (verb === 'end' && !/^\d+$/.test(words[0]!)) throw usage(verb, words[0]);
  return { verb, words };
}

/** Reads the words of `flush`: the nodes, and the types of the messages that stay in flight. @throws CommandError */
export function flushedBy(words: readonly string[]): {
  readonly nodes: readonly string[];
  readonly held: readonly string[];
} {
  if (words.at(-1) === 'except') throw usage('flush');
  const split = words.includes('except') ? words.indexOf('except') : words.length;
  return { nodes: words.slice(0, split), held: words.slice(split + 1) };
}

/** Reads the words of `forget`. @throws CommandError */
export function forgottenBy([node, ...words]: readonly string[]): {
  readonly node: string;
  readonly files: readonly string[];
  readonly from?: number;
} {
  if (!words.includes('from')) {
    const number = words.find((word) => /^\d+$/.test(word));
    if (number !== undefined) throw usage('forget', number);
    return { node: node!, files: words };
  }
  const [file, from, index = '', extra] = words;
  if (from !== 'from' || !/^[1-9]\d*$/.test(index) || extra !== undefined)
    throw new CommandError("Expected one log before 'from' and an index after it, as in: forget n1 log from 3");
  return { node: node!, files: [file!], from: Number(index) };
}

/** Returns the file that a word of `forget` means. `given` calls Raft's `currentTerm` by the name `term`. */
export function fileMeantBy(word: string, files: readonly string[]): string {
  return word === 'term' && !files.includes(word) && files.includes('currentTerm') ? 'currentTerm' : word;
}

/** Whether a command lets events happen by their times, instead of naming them. */
export function passesTime(command: string): boolean {
  return ['wait', 'play', 'next'].includes(parseCommand(command).verb);
}

export function microsecondsOf(duration: string): number {
  const [, amount, unit] = /^(\d{1,6}(?:\.\d+)?)(ms|s)$/.exec(duration) ?? [];
  if (amount === undefined) throw new CommandError(`Invalid duration '${duration}'. For example: wait 50ms`);
  return Math.round(Number(amount) * (unit === 's' ? 1e6 : 1e3));
}

function usage(verb: Verb, stray?: string): CommandError {
  const unexpected = stray === undefined ? '' : `Unexpected word '${stray}'. `;
  return new CommandError(`${unexpected}Expected: ${verb} ${COMMANDS[verb]}`.trim());
}

export function unknown(what: string, name: string, known: readonly (string | { readonly name: string })[]): never {
  const names = known.map((each) => (typeof each === 'string' ? each : each.name));
  throw new CommandError(
    `Unknown ${what} '${name}'. ${names.length === 0 ? 'There are none' : `Expected one of: ${names.join(', ')}`}.`,
  );
}
