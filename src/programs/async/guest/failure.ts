import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import {
  type AwaitSite,
  type Failure,
  PROGRAM_SCRIPT,
  type ProgramInfo,
  packageOf,
  SHARED_GENERATOR,
} from '../port.ts';
import { inspect } from './console.ts';
import { current, UnsupportedError } from './state.ts';

const MAX_FRAMES = 10;
const FRAME = new RegExp(`^\\s+at (?:(.*) \\()?${PROGRAM_SCRIPT}:(\\d+):(\\d+)\\)?$`);
const NATIVE_HOST = "On x86-64 Linux, 'speaks: sockets' with 'run: [node, FILE]' runs the real Node.js instead.";
const maps = new WeakMap<ProgramInfo, TraceMap>();

/**
 * Formats `error.stack` with only the program's frames. The simulator's frames differ between commands, and a program
 * may log a stack or send it in a response.
 */
export function formatStack(error: Error, sites: readonly NodeJS.CallSite[]): string {
  const own = sites.filter((site) => site.getFileName() === PROGRAM_SCRIPT);
  return [Error.prototype.toString.call(error), ...own].join('\n    at ');
}

/** Describes a fatal error with positions in the program's source files. */
export function failureOf(error: unknown, program: ProgramInfo, prefix = ''): Failure {
  const frames = framesOf(error, program);
  const used = frames[0] ? ` (used at ${frames[0].place})` : '';
  const gap = current.gaps.get(error as object) ?? current.gaps.get(Object(error).cause);
  if (gap !== undefined)
    return refusalOf(`${gap} is not simulated${used}.`, { module: null, isOfNode: true }, frames, program);
  if (!(error instanceof UnsupportedError)) {
    const cause = (error as Error | null)?.cause;
    const head = `${prefix}${describe(error)}${cause === undefined ? '' : ` (cause: ${describe(cause)})`}`;
    return errorWith(head, frames);
  }
  return refusalOf(`${error.message}${frames[0] ? ` (called at ${frames[0].place})` : ''}.`, error, frames, program);
}

/** Adds the import chain and the remedies to the description of a feature that is not simulated. */
function refusalOf(
  text: string,
  { module, isOfNode }: Pick<UnsupportedError, 'module' | 'isOfNode'>,
  frames: readonly Frame[],
  program: ProgramInfo,
): Failure {
  const chain = program.chains[module ?? ''] ?? program.chains[`node_modules/${packageOf(frames[0]?.place ?? '')}`];
  const sentences = [text, ...(chain === undefined ? [] : [`Import chain: ${chain}.`])];
  if (module !== null) {
    sentences.push(
      `Provide a fake for the module or for a package that imports it, as in replace: { '${module}': './fake.ts' }.`,
    );
    if (!module.startsWith('node:')) sentences.push('If the module is optional, replace it with false.');
  }
  if (isOfNode) sentences.push(NATIVE_HOST);
  return { kind: 'unsupported', text: sentences.join(' ') };
}

/** Describes a main function that can never continue. */
export function deadlockAt(sites: readonly AwaitSite[], program: ProgramInfo): Failure {
  const head = 'deadlock: the main function awaits a promise, but no timer, socket or handler is left to settle it';
  return errorWith(head, awaitFrames(sites, program).slice(0, MAX_FRAMES));
}

function errorWith(head: string, frames: readonly Frame[]): Failure {
  return { kind: 'error', text: [head, ...frames.map(({ text }) => `    at ${text}`)].join('\n') };
}

/** Errors from the engine belong to a different realm, so `instanceof` does not recognize them. */
function describe(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  return typeof message === 'string' ? `${name ?? 'Error'}: ${message}` : inspect(error, 1);
}

interface Frame {
  /** The file and line, without the column. */
  readonly line: string;
  readonly place: string;
  readonly text: string;
}

/** Returns the error's stack frames, followed by the callers that awaited it. */
function framesOf(error: unknown, program: ProgramInfo): readonly Frame[] {
  const called = String(Object(error).stack)
    .split('\n')
    .flatMap((text) => {
      const [, name, line, column] = FRAME.exec(text) ?? [];
      const shown = name?.includes(SHARED_GENERATOR) ? undefined : name;
      return line === undefined ? [] : frameAt([Number(line), Number(column) - 1], program, shown);
    });
  const awaiting = awaitFrames(current.awaitSites.get(error as object) ?? [], program);
  const origin = current.origins.get(error as object);
  if (origin !== undefined && called.length + awaiting.length === 0) return framesOf(origin, program);
  // Remove duplicates: if a function throws before its first `await`, its caller is already on the stack.
  return [...called, ...awaiting.filter(({ line }) => !called.some((each) => each.line === line))].slice(0, MAX_FRAMES);
}

/** Returns the program's frames on the current stack, which may lie below many frames of the simulator. */
export function currentFrames(program: ProgramInfo): readonly string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Number.POSITIVE_INFINITY;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return framesOf(error, program).map(({ text }) => text);
}

/** Returns the place of a call that `callerOf` has recorded, unless it is in a package. */
export function ownPlaceOf(caller: unknown, program: ProgramInfo): string | undefined {
  return framesOf(caller, program).find(({ place }) => !place.includes('node_modules/'))?.place;
}

/** Whether the program's own code, and not a package, has made the innermost call of a stack. */
export function isOwnCall(origin: unknown, program: ProgramInfo): boolean {
  return framesOf(origin, program)[0]?.place.includes('node_modules/') === false;
}

/** Returns the source position of an `await`, unless it belongs to the runtime. */
export function placesOf(site: AwaitSite, program: ProgramInfo): readonly string[] {
  return frameAt(site, program, undefined).map(({ place }) => place);
}

function awaitFrames(sites: readonly AwaitSite[], program: ProgramInfo): readonly Frame[] {
  return sites.flatMap((site) => frameAt(site, program, 'await'));
}

/** Maps a position in the bundle to the program or a package. Positions in the runtime and the polyfills have no frame. */
function frameAt([line, column]: AwaitSite, program: ProgramInfo, name: string | undefined): readonly Frame[] {
  if (!maps.has(program)) maps.set(program, new TraceMap(program.map));
  const [start, original] = program.moved.findLast(([first]) => first <= line) ?? [0, 0];
  const bundleLine = line - start + original;
  const found = originalPositionFor(maps.get(program)!, { line: bundleLine, column });
  if (!found.source) return [];
  const place = `${found.source}:${found.line}:${found.column + 1}`;
  const text = name === undefined ? place : `${name} (${place})`;
  return [{ line: `${found.source}:${found.line}`, place, text }];
}
