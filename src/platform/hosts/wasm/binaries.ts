import type { ProtocolDefinition } from '../../../protocols/kit/definition.js';

/** The hash of each WebAssembly binary, driver and installed file that a scenario runs, by its name in the scenario. */
export type Binaries = Readonly<Record<string, string>>;

/** The key is the node class, because scenarios copy the definition that contains it. */
const known = new WeakMap<object, () => Binaries>();

export function registerBinaries({ node }: ProtocolDefinition, binaries: () => Binaries): void {
  known.set(node, binaries);
}

/** Returns undefined if the nodes are not WebAssembly programs. */
export function binariesOf({ node }: ProtocolDefinition): Binaries | undefined {
  return known.get(node)?.();
}

/** Returns a warning for each binary that differs from the one with which a run was recorded. */
export function changedBinaries(recorded: Binaries | undefined, protocol: ProtocolDefinition): readonly string[] {
  const changed = Object.entries(binariesOf(protocol) ?? {}).filter(
    ([name, digest]) => (recorded?.[name] ?? digest) !== digest,
  );
  return changed.map(
    ([name, digest]) =>
      `warning: ${/\.\w+$/.test(name) ? 'the file' : 'the binary of'} '${name}' has changed since this run was recorded (${recorded![name]}, now ${digest}). ` +
      'A different program or Go version gives a different run for the same seed.',
  );
}
