/** The fields of `protocol` in scenarios whose nodes are programs. */
import { CONFIG_FIELD, PRESET_FIELDS } from '../../core/scenario/fields/preset.ts';
import type { Shapes } from '../../core/scenario/fields/shape.ts';

const env = {
  kind: 'special',
  special: 'variables',
  about: "environment variables; `{name}` in a value stands for the node's name, and a missing value is empty",
  default: 'none',
} as const;

const fileSystem = {
  kind: 'choice',
  about: 'the rules for what a crash leaves of unsynced files',
  of: ['posix', 'ext4'],
  default: 'posix',
} as const;

const options = {
  kind: 'special',
  special: 'data',
  about: 'the value of `node.options` in async programs and drivers',
  default: 'none',
} as const;

const speaks = {
  kind: 'special',
  special: 'wire-protocol',
  about:
    "how the programs in `run` communicate: over TCP and UDP, or with Maelstrom's messages on standard input and output",
  default: null,
} as const;

const survives = {
  kind: 'special',
  special: 'verbs',
  about: 'the fault types that the programs tolerate, which named nemeses and `hunt` choose from',
  default: 'common process and network faults',
} as const;

export const LOG_PATTERN_FIELDS = {
  match: {
    kind: 'special',
    special: 'pattern',
    about:
      'the lines to which the rule applies; groups named `role` and `epoch` capture a state, such as leader, and its epoch',
    default: null,
    required: true,
  },
  role: { kind: 'text', about: 'the role that the node holds until another line changes it', default: null },
  mark: { kind: 'text', about: 'the mark that the line reaches', default: null },
  observe: {
    kind: 'text',
    about: 'the kind of observation that the line reports; the named groups are its fields',
    default: null,
  },
  with: { ...options, about: 'further fields of that observation, such as `{ outcome: commit }`' },
} as const satisfies Shapes;

/** The fields that do not apply to a role that is an async program. */
export const EXECUTABLE_FIELDS = {
  events: {
    kind: 'flag',
    about: 'gives programs the events file, in `SPLITBRAIN_EVENTS`; true by default if `clients.from` is set',
    default: false,
  },
  restart: {
    kind: 'choice',
    about:
      'whether a program that exits by itself is started again. An exit that leads to a restart does not fail the seed',
    of: ['no', 'on-failure', 'always'],
    default: 'no',
  },
  restartDelay: { kind: 'duration', about: 'the time from an exit to the restart', default: '100ms', positive: true },
} as const satisfies Shapes;

/** The fields that can be given for all nodes with `speaks: sockets`, and also for one role. */
export const NODE_FIELDS = {
  run: {
    kind: 'special',
    special: 'command',
    about: 'an executable, a script with `#!`, a Go package or an async program, and its arguments',
    default: null,
  },
  prepare: {
    kind: 'special',
    special: 'command',
    about: "a command that creates a node's files before the run, such as `initdb`",
    default: 'none',
  },
  ready: {
    kind: 'special',
    special: 'pattern',
    about:
      "the log line that shows that the server is ready; or `mark` if its driver calls `node.mark('ready')`; or `setup_complete` if it uses an Antithesis SDK. Time 0 is the moment when all roles with this field are ready",
    default: 'none',
  },
  driver: {
    kind: 'special',
    special: 'path',
    about: 'an async program that runs beside each server and sends it the operations of `clients`',
    default: 'none',
  },
  ...EXECUTABLE_FIELDS,
  env,
  files: {
    kind: 'special',
    special: 'files',
    about: "the files on each node's disk, by path: text, or a copy of a file or directory next to the scenario",
    default: 'none',
  },
  logs: {
    kind: 'list',
    about: 'rules that derive states, marks and other observations from standard output and error',
    default: 'none',
    fields: LOG_PATTERN_FIELDS,
  },
  exitCodes: {
    kind: 'special',
    special: 'exit-codes',
    about: 'the exit codes besides 0 that do not fail the seed',
    default: 'none',
  },
  fileSystem,
  options,
} as const satisfies Shapes;

export const ROLE_FIELDS = {
  ...NODE_FIELDS,
  after: {
    kind: 'special',
    special: 'roles',
    about:
      'the roles that must be ready or have finished before this role starts; `settle` makes the role a final check',
    default: 'none',
  },
} as const satisfies Shapes;

export const SERVER_FIELDS = {
  speaks,
  ...NODE_FIELDS,
  run: { ...NODE_FIELDS.run, special: 'command-or-roles' },
  prepare: { ...NODE_FIELDS.prepare, special: 'command-by-role' },
  survives,
  target: {
    kind: 'choice',
    about:
      'the platform for which Go packages are built. If this is not set, a package that does not compile to WebAssembly runs natively',
    of: ['wasm', 'native'],
    default: 'wasm',
  },
  mounts: {
    kind: 'special',
    special: 'paths',
    about: 'further real files and directories that native programs may read',
    default: 'none',
  },
  cpus: {
    kind: 'count',
    about: 'the number of processors that a native program sees',
    default: 1,
    atLeast: 1,
    atMost: 64,
  },
  stalls: {
    kind: 'flag',
    about:
      'whether the threads of native programs are sometimes delayed at system calls; turn this off to measure times',
    default: true,
  },
} as const satisfies Shapes;

export const ASYNC_FIELDS = {
  main: {
    kind: 'special',
    special: 'path-by-role',
    about: 'the async program that the nodes run, in TypeScript or JavaScript',
    default: null,
    required: true,
  },
  replace: {
    kind: 'special',
    special: 'replacements',
    about: 'substitutes for the modules that the programs import',
    default: 'none',
  },
  options,
  survives,
  env,
  fileSystem,
  transactions: {
    kind: 'special',
    special: 'serial',
    about: 'accepts that `postgres()` runs one transaction at a time, which can hide races',
    default: 'none',
  },
} as const satisfies Shapes;

/** The plugin of external programs adds its own options to these fields. */
export const MAELSTROM_PROGRAM_FIELDS = {
  speaks,
  run: { ...NODE_FIELDS.run, about: 'an executable or a Go package that speaks Maelstrom, and its arguments' },
  survives,
  goRuntime: {
    kind: 'choice',
    about: 'whether a Go package is built with a runtime that varies the order of goroutines and the process ID',
    of: ['patched', 'unmodified'],
    default: 'patched',
  },
  fileSystem: { ...fileSystem, default: 'ext4' },
  maxStoredBytes: {
    kind: 'count',
    about: 'maximum size of the JSON that a node stores at the end of a run, checked by bounded-storage',
    default: null,
    atLeast: 1,
  },
} as const satisfies Shapes;

/** Every other key beside these is a field of servers, or an input or a setting of the product. */
export const SYSTEM_FIELDS = {
  system: {
    kind: 'special',
    special: 'product',
    about: 'an installed product to run: the name of a bundled system, or a folder with a system.yaml',
    default: null,
    required: true,
  },
  config: CONFIG_FIELD,
  bin: {
    kind: 'special',
    special: 'path',
    about: "the directory that contains the product's programs, to select one of several installed versions",
    default: 'the programs in `PATH`',
  },
} as const satisfies Shapes;

/** The fields of all kinds of program, by name. */
export const PROGRAM_FIELDS: Shapes = {
  ...PRESET_FIELDS,
  ...SYSTEM_FIELDS,
  ...MAELSTROM_PROGRAM_FIELDS,
  ...ASYNC_FIELDS,
  ...SERVER_FIELDS,
};

const FILE_NAMING_VALUES = ['command-or-roles', 'command-by-role', 'path', 'files', 'config'];

/** The fields whose values can name the files of executables. `init` is the usual input of a system. */
export const FILE_NAMING_FIELDS: readonly string[] = Object.entries(PROGRAM_FIELDS)
  .flatMap(([name, shape]) => (shape.kind === 'special' && FILE_NAMING_VALUES.includes(shape.special) ? name : []))
  .concat('init');

export const WIRE_PROTOCOLS: readonly string[] = ['maelstrom', 'sockets'];
