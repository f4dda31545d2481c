// Functions that load their host when they are first called, because most commands need no host.

/** Returns `withPlugins` and `withOwnPlugin`, for a caller that seldom needs them. */
export const loadPlugins = () => import('../index.ts');

/** Returns the hosts of a scenario's external programs and servers. */
export const programsOf = onDemand(async () => (await import('../../external/node/programs.ts')).programsOf);

/** Returns the reason why a file or directory cannot run as a node, or null. A Go package is built. */
export const problemWithPath = onDemand(async () => (await import('../../external/node/programs.ts')).problemWithPath);

/** Gives external programs their full response timeout again. */
export const resetResponseTimeout = onDemand(
  async () => (await import('../../external/node/launcher.ts')).resetResponseTimeout,
);

/** Defines and bundles the async programs of a scenario that has `protocol: { main }`. */
export const loadWithoutDefinition = onDemand(
  async () => (await import('../../async/node/load.ts')).loadWithoutDefinition,
);

/** Bundles the async programs of a definition, so that its nodes can start. */
export const linkPrograms = onDemand(async () => (await import('../../async/node/load.ts')).linkPrograms);

/** Returns the modules that a page needs to run async programs. */
export const carriedPrograms = onDemand(async () => (await import('../../async/node/load.ts')).carriedPrograms);

/** Returns what the runs of a protocol's programs depend on, or null if that is unknown. */
export const probeInputsOf = onDemand(async () => (await import('../../servers/node/probe-inputs.ts')).probeInputsOf);

/** Describes the system calls that a native program can make. */
export const systemCallReference = onDemand(
  async () => (await import('../../native/calls/reference.ts')).systemCallReference,
);

/** Returns an async function that loads another function, and then calls it. */
function onDemand<Arguments extends readonly unknown[], Result>(
  load: () => Promise<(...given: Arguments) => Result | Promise<Result>>,
): (...given: Arguments) => Promise<Result> {
  return async (...given) => (await load())(...given);
}
