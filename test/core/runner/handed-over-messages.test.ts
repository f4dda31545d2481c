import { expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import { LiveRun } from '../../../src/core/runner/live-run.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Message } from '../../../src/core/sim/message.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';

type Note = { type: 'Note'; items: number[] };

class Consumer extends Node<Note> {
  override onStart() {
    const note: Note = { type: 'Note', items: [1] };
    for (let count = 0; count < 20; count += 1) this.broadcast(note);
    note.items.pop();
  }
  onNote(_from: NodeId, { items }: Note) {
    if (items.pop() !== 1) throw new Error('the message is shared');
  }
}

function scenarioWith(checks: object) {
  const protocol = defineProtocol<Note, never>({
    name: 'consumer',
    about: 'Modifies the messages that it sends and receives.',
    node: Consumer,
    nodes: 3,
    receives: { Note: true },
    timers: {},
    ...checks,
  });
  const faults = [
    { when: { send: 'Note', nth: 1 }, message: 'duplicate' },
    { when: { deliver: 'Note', nth: 2 }, message: 'duplicate' },
  ];
  const document = { scenario: 'notes', protocol: 'consumer', network: { duplicate: '30%' }, faults };
  const source = { file: 'notes.yaml', text: JSON.stringify(document), registry: registryWith([protocol]) };
  const { scenarios, problems } = loadScenarios(source);
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

it('copies a message only once if the checks that listen to messages are common to all protocols', () => {
  const scenario = scenarioWith({ properties: ['refused-commands'], liveness: ['converged'], convergesOn: () => 1 });
  expect(new LiveRun(scenario, 1, {}).simulation.transport.handsOver).toBe(true);
  expect(runSeed(scenario, 1).result.violations).toEqual([]);
});

it.each(['properties', 'liveness'])("keeps a message intact for a listener in a protocol's own %s", (field) => {
  const kept: Note[] = [];
  const listener = {
    onDeliver: (_from: NodeId, _to: NodeId, message: Message) => void kept.push(message as Note),
    begin() {},
    end: () => ({ kind: 'met', tookUs: 0 }),
  };
  const property = { name: 'keeps', about: 'Keeps messages.', source: 'none', create: () => listener };
  runSeed(scenarioWith({ [field]: [property] }), 1);
  expect(new Set(kept.map(({ items }) => items.length))).toEqual(new Set([1]));
});
