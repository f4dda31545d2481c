import { progress } from '../../core/checkers/liveness/progress.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { ValuesOfShapes } from '../../core/scenario/fields/shape.ts';
import { findWorkload } from '../../core/scenario/registry.ts';
import type { ProtocolChoice, Reading } from '../../core/scenario/sections/topology.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { asMap, readGiven } from '../../core/scenario/text/section.ts';
import { dataOf, described, type MapTree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { PROCESS_OPTION, type ProcessOptions } from '../shared/process-options.ts';
import { readFaultModel, readVariables } from './commands.ts';
import { ASYNC_FIELDS } from './fields.ts';
import { readProgramFiles } from './named-programs.ts';

/** Reads the field `protocol` of a scenario whose programs the caller has bundled as `registry.custom`. */
export function readAsyncPrograms(tree: MapTree, root: MapTree, reading: Reading): ProtocolChoice | null {
  const { problems, registry } = reading;
  const given = readGiven(tree, ASYNC_FIELDS, 'protocol', problems);
  const files = readProgramFiles(tree, problems);
  if (files === null) return null;
  const loaded = registry.custom?.asyncPrograms;
  if (loaded === undefined) {
    problems.error(
      tree.span,
      "only the splitbrain command or splitbrain/node can load async programs, and 'main' must be set outside variants",
    );
    return null;
  }
  if (JSON.stringify([files.main, files.replace]) !== JSON.stringify([loaded.main, loaded.replace])) {
    problems.error(tree.span, "a variant cannot change 'main' or 'replace'", {
      suggestion: "Vary 'protocol.env' or 'protocol.options' instead.",
    });
    return null;
  }
  const options = asMap(valueAt(tree, 'options'), 'options', problems);
  const name = Object.values(typeof files.main === 'string' ? [files.main] : files.main)[0]!.replace(/^.*\//, '');
  return {
    protocol: {
      ...registry.custom!,
      name,
      survivesToo: () => (given.survives == null ? registry.faults.map(({ verb }) => verb) : []),
      ...readFaultModel(given.survives ?? null, reading),
      ...clientsOf(root, registry.custom!, reading),
    },
    options: { ...(options && (dataOf(options) as ProtocolChoice['options'])), ...processOptionsOf(given, problems) },
  };
}

/** Reads `env`, `fileSystem` and `transactions`. */
function processOptionsOf(
  given: Partial<ValuesOfShapes<typeof ASYNC_FIELDS>>,
  problems: Problems,
): Readonly<Record<string, ProcessOptions>> {
  const { fileSystem, transactions = null } = given;
  const env = readVariables(given.env ?? null, problems);
  if (transactions !== null && textOf(transactions) !== 'serial')
    problems.error(transactions.span, `${described(transactions)} is not a value of 'transactions'`, {
      expected: 'serial',
    });
  if (Object.keys(env).length === 0 && transactions === null && fileSystem === undefined) return {};
  return {
    [PROCESS_OPTION]: { env, ...(fileSystem && { fileSystem }), ...(transactions && { transactions: 'serial' }) },
  };
}

/**
 * An async program does not declare which workload it serves, so its protocol definition is restricted to the
 * scenario's workload. As a result, a program has no clients by default, and `hunt` does not generate other workloads
 * or operations.
 */
export function clientsOf(
  root: MapTree,
  protocol: ProtocolDefinition,
  { registry }: Reading,
): Partial<ProtocolDefinition> {
  const clients = valueAt(root, 'clients');
  if (clients?.kind !== 'map') return { workloads: [], liveness: [], unsupportedOperations: [] };
  const all = registry.workloads.map(({ name }) => name);
  const usual = valueAt(clients, 'from') === null ? all[0]! : '';
  const workload = findWorkload(registry, textOf(valueAt(clients, 'workload')) ?? usual);
  const own = protocol.properties.map(({ name }) => name);
  const mix = valueAt(clients, 'mix');
  const operations = mix?.kind === 'map' ? Object.keys(workload?.model.operations ?? {}) : [];
  return {
    workloads: workload === null ? all : [workload.name],
    liveness: [progress.name],
    // Programs do not report the commands that they apply, so only the clients' history can be checked.
    promises: () => [...own, ...(workload?.properties ?? []).filter((name) => name !== 'exactly-once')],
    unsupportedOperations: operations.filter((name) => valueAt(mix as MapTree, name) === null),
  };
}
