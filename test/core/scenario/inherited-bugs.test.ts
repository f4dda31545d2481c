import { expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { NodeClass, ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

const builtIn = (name: string) => protocols.find((protocol) => protocol.name === name)!;
const subclassOf = (base: unknown) => class extends (base as new () => object) {} as unknown as NodeClass;

function warns(definition: ProtocolDefinition, bug: string): boolean {
  const protocol = defineProtocol({ ...definition, name: 'mine' } as never);
  const { warnings = [] } = scenariosOf(`scenario: a\nprotocol: ./test.js\nbug: ${bug}`, protocol)[0]!;
  return warnings.some(({ message, isNote }) => !isNote && message.includes('replaces your node class'));
}

it("warns that an inherited bug replaces the user's class", () => {
  const paxos = builtIn('paxos');
  const node = subclassOf(paxos.node);
  const [bug] = paxos.bugs;
  expect(warns({ ...paxos, node }, bug!.name)).toBe(true);
  expect(warns(paxos, bug!.name)).toBe(false);
  expect(warns({ ...paxos, node, bugs: [{ ...bug!, node: subclassOf(node) }] }, bug!.name)).toBe(false);
});

it("does not warn of the user's own bug that restores the built-in class", () => {
  const paxos = builtIn('paxos');
  const withoutFix = { ...paxos.bugs[0]!, name: 'without-my-fix', node: paxos.node };
  expect(warns({ ...paxos, node: subclassOf(paxos.node), bugs: [withoutFix] }, withoutFix.name)).toBe(false);
});

it('warns only if the bug is in the role that the user has changed', () => {
  const commit = builtIn('two-phase-commit');
  const classes = commit.node as Readonly<Record<string, NodeClass>>;
  const mine = { ...commit, node: { ...classes, participant: subclassOf(classes.participant) } };
  const bugIn = (role: string) => commit.bugs.find(({ node }) => Object.keys(node).join() === role)!.name;
  expect(warns(mine, bugIn('participant'))).toBe(true);
  expect(warns(mine, bugIn('coordinator'))).toBe(false);
});
