import { printable } from '../../core/base/text/display.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';

/** The hash of each WebAssembly binary, driver and installed file that a scenario runs, by its name in the scenario. */
export type Binaries = Readonly<Record<string, string>>;

/** What a run of native programs depends on, besides the scenario. */
export interface NativeRecord {
  readonly processor: string;
  /** The value of PATH that programs see. */
  readonly searchPath: string;
  /** The hash of each executable and library that the run has loaded, by the path at which programs see it. */
  readonly files: Readonly<Record<string, string>>;
}

interface Source {
  readonly binaries: () => Binaries;
  /** Whether splitbrain builds this binary from a Go package. */
  readonly isBuilt: (name: string) => boolean;
  readonly native: ((loaded: readonly string[]) => NativeRecord) | undefined;
}

const FILES_SHOWN = 10;

/** The key is the node class, because scenarios copy the definition that contains it. */
const known = new WeakMap<object, Source>();

export function registerBinaries(
  { node }: ProtocolDefinition,
  binaries: Source['binaries'],
  isBuilt: Source['isBuilt'],
  native?: Source['native'],
): void {
  known.set(node, { binaries, isBuilt, native });
}

/** Returns undefined if the nodes are neither servers nor WebAssembly programs. */
export function binariesOf({ node }: ProtocolDefinition): Binaries | undefined {
  return known.get(node)?.binaries();
}

/** Describes this machine and the given files. Returns undefined for a run without native programs. */
export function nativeRecordOf(
  { node }: ProtocolDefinition,
  loaded: readonly string[] | undefined,
): NativeRecord | undefined {
  return loaded && known.get(node)?.native?.(loaded);
}

/** Returns a warning for each way in which this machine differs from the one on which a run was recorded. */
export function changedMachine(recorded: NativeRecord | undefined, protocol: ProtocolDefinition): readonly string[] {
  const now = nativeRecordOf(protocol, recorded && Object.keys(recorded.files));
  if (recorded === undefined || now === undefined) return [];
  const files = Object.entries(recorded.files)
    .filter(([path, digest]) => now.files[path] !== digest)
    .map(([path]) => (Object.hasOwn(now.files, path) ? path : `${path} (missing)`));
  const more = files.length > FILES_SHOWN ? `, and ${files.length - FILES_SHOWN} more` : '';
  const differences = [
    files.length > 0 &&
      `these executables and libraries have changed since this run was recorded: ${files.slice(0, FILES_SHOWN).join(', ')}${more}`,
    now.processor !== recorded.processor &&
      `this run was recorded on the processor ${recorded.processor}, and this machine has ${now.processor}`,
    now.searchPath !== recorded.searchPath &&
      `this run was recorded with PATH=${recorded.searchPath}, which is now ${now.searchPath}`,
  ];
  return differences.flatMap((text) => (text ? `note: ${printable(text)}. The seed may give a different run.` : []));
}

/** Returns a warning for each binary that differs from the one with which a run was recorded. */
export function changedBinaries(recorded: Binaries | undefined, protocol: ProtocolDefinition): readonly string[] {
  const changed = Object.entries(binariesOf(protocol) ?? {}).filter(
    ([name, digest]) => (recorded?.[name] ?? digest) !== digest,
  );
  return changed.map(
    ([name, digest]) =>
      `note: ${/\.\w+$/.test(name) ? 'the file' : 'the binary of'} '${name}' has changed since this run was recorded (${recorded![name]}, now ${digest}). ` +
      (known.get(protocol.node)!.isBuilt(name)
        ? 'A different program or Go version gives a different run for the same seed.'
        : 'The seed may give a different run.'),
  );
}
