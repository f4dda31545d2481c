/** The commands that each case of the law runs. A case fails if it omits one of its commands. */
export const COMMANDS = {
  programs: ['run', 'replay', 'view', 'shrink', 'validate', 'hunt', 'explore', 'merge', 'compare'],
  lab: ['grade'],
  protocolFile: ['learn', 'learn check', 'new', 'list', 'explain'],
  history: ['check'],
  maelstrom: ['maelstrom test', 'maelstrom challenge'],
} as const;

const UNSUPPORTED = 'It prints only a fixed error.';

/** Why each of the other commands needs no case. */
export const WITHOUT_SECRETS = {
  lab: "It runs no code, and its output is an exact copy of a lab's files.",
  maelstrom: 'It prints only the help of its subcommands.',
  'maelstrom demo': UNSUPPORTED,
  'maelstrom doc': UNSUPPORTED,
  'maelstrom serve': UNSUPPORTED,
  node: 'It is itself a node of a real system, so its output is the messages that its peers must receive unchanged.',
  completion: 'It prints only a fixed script and the names of commands, flags and built-in items.',
} as const;
