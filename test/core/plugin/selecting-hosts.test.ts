import { expect, it } from 'vitest';
import { defaultRegistry, defineAsync, defineProtocol, loadScenarios, Node, runSeed } from '../../../src/api/index.ts';
import { capabilitiesOf } from '../../../src/core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import type { Programs, Registry } from '../../../src/core/scenario/registry.ts';
import { asyncPlugin } from '../../../src/programs/plugins/async.ts';
import { externalPlugin } from '../../../src/programs/plugins/external.ts';
import { serverPlugin } from '../../../src/programs/plugins/server.ts';

const idle = defineProtocol<never, never>({
  name: 'idle',
  about: 'Does nothing.',
  nodes: 1,
  node: class extends Node {},
  receives: {},
  timers: {},
});

/** Loads a scenario with a registry that has only the public fields. */
function load(protocol: string, fields: Pick<Registry, 'custom' | 'programs'>) {
  const { protocols, workloads, metrics, faults, properties } = defaultRegistry();
  const registry = { protocols, workloads, metrics, faults, properties, ...fields };
  return loadScenarios({ file: 'a.yaml', text: `scenario: a\nprotocol: ${protocol}`, registry });
}

function programsWith(protocol: ProtocolDefinition): Programs {
  const servers = { define: () => protocol, problemWithProgram: () => null, problemWithFile: () => null };
  return { protocol, servers, problemWith: () => null };
}

it.each([
  ['runsPrograms', { ...idle, runsPrograms: true }, externalPlugin],
  ['runsPrograms and goBuild', { ...idle, runsPrograms: true, goBuild: 'sockets' } as const, serverPlugin],
  ['defineAsync', defineAsync({ name: 'store', about: 'A store.', main: './store.js' }), asyncPlugin],
])('a definition selects its host with %s, and a copy keeps that host', (_, custom, plugin) => {
  const { protocol } = load('{ use: ./a.js }', { custom }).scenarios[0]!;
  expect(capabilitiesOf({ ...protocol, name: 'copy' })).toBe(plugin);
});

it.each([
  ['maelstrom', externalPlugin],
  ['sockets', serverPlugin],
])("'speaks: %s' selects the host of a definition without goBuild", (speaks, plugin) => {
  const programs = programsWith({ ...idle, runsPrograms: true });
  const { protocol } = load(`{ run: ./server, speaks: ${speaks} }`, { programs }).scenarios[0]!;
  expect(capabilitiesOf(protocol)).toBe(plugin);
});

it.each([
  ['{ run: ./server, speaks: maelstrom }', 'only the splitbrain command can start external programs'],
  ['{ run: ./server, speaks: sockets }', 'only the splitbrain command can start external programs'],
  ['{ run: ./server }', "'speaks' is missing"],
  ['{ system: etcd }', 'only the splitbrain command or splitbrain/node can run a system'],
])('a registry without programs explains why it cannot load %s', (protocol, message) => {
  expect(load(protocol, {}).problems.map((problem) => problem.message)).toEqual([message]);
});

it('runSeed selects the host of a protocol that the caller has replaced', () => {
  const scenario = load('{ use: ./a.js }', { custom: idle }).scenarios[0]!;
  const { result } = runSeed({ ...scenario, protocol: { ...scenario.protocol, runsPrograms: true } }, 1);
  expect(result.work).toBeGreaterThanOrEqual(externalPlugin.work.start);
});
