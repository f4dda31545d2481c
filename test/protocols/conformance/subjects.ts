import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

/**
 * Builds a scenario with the protocol's default number of nodes or fewer. Clients are added only if the protocol serves
 * them.
 */
export function scenarioFor(
  { name, workloads, nodes, roles }: ProtocolDefinition,
  { clients, run, rest = '' }: { readonly clients: boolean; readonly run: string; readonly rest?: string },
): Scenario {
  const lines = [
    `scenario: conformance`,
    `protocol: ${name}`,
    roles === undefined ? `nodes: ${Math.min(3, nodes)}` : '',
    workloads.length === 0 ? '' : `clients: { count: ${clients ? 2 : 0}, rate: 20/s }`,
    `run: ${run}`,
    rest,
  ];
  return load('conformance.yaml', lines.join('\n'))[0]!;
}

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

/** The names of a protocol's bundled scenarios, without the extension. */
export function bundledNamesOf(protocol: string): readonly string[] {
  const files = readdirSync(new URL(protocol, SCENARIOS)).filter((file) => file.endsWith('.yaml'));
  return files.sort().map((file) => basename(file, '.yaml'));
}

/** Loads the named bundled scenario of a protocol, or else all of them, optionally with a planted bug. */
export function galleryOf(protocol: string, bug: string | null, name?: string): readonly Scenario[] {
  const files = (name === undefined ? bundledNamesOf(protocol) : [name]).map((each) => `${each}.yaml`);
  return files.flatMap((file) => load(file, readFileSync(new URL(`${protocol}/${file}`, SCENARIOS), 'utf8'), bug));
}

export function load(file: string, text: string, bug: string | null = null): readonly Scenario[] {
  const { scenarios, problems } = loadScenarios({ file, text, registry: defaultRegistry(), bug });
  if (problems.length > 0) throw new Error(`${file}: ${problems.map(({ message }) => message).join('; ')}`);
  return scenarios;
}
