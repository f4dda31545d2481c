import { nearest } from '../../core/base/text/nearest.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { workloads } from '../../core/workloads/registry.ts';
import type { WorkloadDefinition } from '../../core/workloads/workload.ts';
import { loadSource } from '../../operations/load/load.ts';
import { parseOverride } from '../../operations/load/parse-override.ts';
import { unstartedPrograms } from '../../programs/index.ts';
import { StdioNode } from '../../programs/node.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { warn } from '../output/terminal.ts';

interface NodeOptions {
  readonly protocol: string;
  readonly workload: string;
  readonly set?: readonly string[];
}

/** `splitbrain node`: runs a built-in protocol as a node for Maelstrom or a compatible harness. */
export async function nodeCommand({ protocol, workload, set = [] }: NodeOptions): Promise<ExitCode> {
  const text = `scenario: node\nprotocol: { use: ${JSON.stringify(protocol)} }\n`;
  const overrides = set.map(parseOverride).map(({ path, value }) => ({ path: `protocol.${path}`, value }));
  const { scenarios, problems } = await loadSource({ file: 'node', text }, { overrides, bug: null, variant: null });
  const [scenario] = scenarios;
  if (scenario === undefined) {
    for (const problem of problems) warn(`${problem}\n`, true);
    return exitCode.usage;
  }
  const { protocol: definition, options } = scenario;
  if (typeof definition.node !== 'function') {
    throw new UsageError(
      `The nodes of ${protocol} have separate roles, which Maelstrom cannot assign.`,
      'Choose a protocol whose nodes are identical, such as raft.',
    );
  }
  const { model } = servedWorkload(workload, definition);
  await new StdioNode(definition, { ...options, model }).run();
  return exitCode.pass;
}

/** Returns the Maelstrom workload with this name, if the protocol supports its data model. */
function servedWorkload(name: string, protocol: ProtocolDefinition): WorkloadDefinition {
  const known = workloads.filter((each) => unstartedPrograms().workloads.includes(each.name));
  const models = workloads.filter((each) => protocol.workloads.includes(each.name)).map(({ model }) => model.name);
  const served = known.filter(({ model }) => models.includes(model.name));
  const chosen = served.find((each) => each.name === name);
  if (chosen !== undefined) return chosen;
  const names = served.map((each) => each.name);
  const serves =
    names.length === 0 ? 'Choose a protocol that serves clients, such as raft.' : `It supports ${names.join(', ')}.`;
  if (known.some((each) => each.name === name)) {
    throw new UsageError(`${protocol.name} does not support the data model of ${name}.`, serves);
  }
  const meant = nearest(name, names);
  throw new UsageError(`Maelstrom has no workload '${name}'.`, meant === null ? serves : `Did you mean '${meant}'?`);
}
