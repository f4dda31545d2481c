import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, onTestFinished } from 'vitest';
import { sized } from '../size.ts';
import { type Answer, WarmProcess } from './warm-process.ts';

export const root = fileURLToPath(new URL('../../', import.meta.url));
export const binary = join(root, 'bin', 'splitbrain.js');

if (!existsSync(join(root, 'dist', 'cli.js')))
  throw new Error('These tests start the built binary: npm run build first.');

export type { Answer };

interface RunConditions {
  readonly directory?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** The commands that neither wait for input nor exist to run a user's code. */
const WARM_COMMANDS = /^(run|replay|view|shrink|validate|hunt|explore|check|merge|compare|list|explain|help)$/;
/** A standard stream or a device. The warm process writes to files instead of pipes, and has no input. */
const STREAM = /(^|=)(-$|\/dev\/|\/proc\/)/;
/** Loading such a file would end the warm process, and the next command would have to warm up another. */
const SOURCE_FILE = /\.([cm]?[jt]s|go|py)$/;
/** The ways in which a scenario, an artifact or a report refers to a source file or a program. */
const USER_CODE = /\.([cm]?[jt]s|go|py)\b|\b(speaks|system)\W{0,2}:/;

let warm: WarmProcess | null = null;
let canStartWarm = process.platform !== 'win32' && sized(true, false);

/**
 * Runs the built command line as a user would, without a terminal. At the small size, a command with built-in protocols
 * runs in a process that earlier commands have warmed up. Any other command gets a process of its own.
 */
export function splitbrain(args: readonly string[], conditions: RunConditions = {}): Answer {
  const shared = mayShareProcess(args, conditions) ? warmProcess() : null;
  return shared?.run(args, resolve(conditions.directory ?? root)) ?? coldSplitbrain(args, conditions);
}

/** Always starts a new process. Use it to test start-up, memory, or that two processes give the same result. */
export function coldSplitbrain(
  args: readonly string[],
  { directory = root, environment = {} }: RunConditions = {},
): Answer {
  const { status, stdout, stderr } = spawnSync(process.execPath, [binary, ...args], {
    cwd: directory,
    env: { ...neutralEnvironment(), ...environment },
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return { code: status, stdout, stderr };
}

/** Terminal and CI environment variables must not affect test results. */
export function neutralEnvironment(): NodeJS.ProcessEnv {
  const { NO_COLOR: _noColour, FORCE_COLOR: _forceColour, CI: _ci, GITHUB_ACTIONS: _github, ...others } = process.env;
  return others;
}

function mayShareProcess(args: readonly string[], { directory = root, environment }: RunConditions): boolean {
  if (environment !== undefined || !WARM_COMMANDS.test(args[0] ?? '')) return false;
  if (args.some((arg) => STREAM.test(arg) || SOURCE_FILE.test(arg))) return false;
  const inputs = args.map((arg) => resolve(directory, arg)).filter(isFile);
  if (inputs.length > 0) return !inputs.some((file) => USER_CODE.test(readFileSync(file, 'utf8')));
  return directory === root || !readdirSync(directory).some((name) => SOURCE_FILE.test(name));
}

/** Unlike `statSync`, `existsSync` accepts an argument that cannot be a path. */
function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

function warmProcess(): WarmProcess | null {
  if (!canStartWarm) return null;
  const environment = neutralEnvironment();
  if (warm?.isOpen && isDeepStrictEqual(warm.environment, environment)) return warm;
  warm?.close();
  try {
    warm = new WarmProcess(environment);
  } catch {
    warm = null;
    canStartWarm = false;
  }
  return warm;
}

/** An empty directory for one test. */
export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** A small scenario that passes. */
export const passing = `scenario: small
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 2s, settle: 2s, seeds: 1..3 }
faults:
  - { at: 1s, crash: leader, for: 500ms }
`;

/** A temporary directory with these files, by relative path. */
export function directoryWith(files: Readonly<Record<string, string>>): string {
  return filled(temporaryDirectory(), files);
}

/**
 * Like `directoryWith`, but for all tests of the enclosing file or suite. Tests of one async program should share it,
 * because the program is bundled again in each directory, which costs more than a run.
 */
export function sharedDirectoryWith(files: Readonly<Record<string, string>>): string {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-')));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));
  return filled(directory, files);
}

function filled(directory: string, files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}
