import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from './binary.ts';

/** Each server answers from its own state, so only a single server is correct. */
const protocolWith = (model: string) => `
import { applyCommand, defineProtocol, earlierResult, emptyState, Node } from 'splitbrain';

const model = {
  name: 'own',
  about: 'Numbers.',
  perKey: false,
  operations: { draw: { about: 'returns what was drawn', readOnly: false } },
  ${model}
};
const draw = (f) => ({ f, key: '', value: null });

class Server extends Node {
  state = emptyState();

  onRequest(from, request) {
    const result = earlierResult(this.state, request) ?? applyCommand(model, this.state, request);
    this.send(from, { type: 'Reply', session: request.session, sequence: request.sequence, result });
  }
}

export default defineProtocol({
  name: 'unreplicated',
  about: 'Servers that share nothing.',
  nodes: 3,
  node: Server,
  receives: { Request: true },
  timers: {},
  workloads: [{ name: 'own', about: 'Draws.', model, mix: { draw: 1 }, properties: ['linearizable'], draw }],
});`;

const OBSERVED = 'observed: (_, value) => value,';
const ofSet = (result: string) => `
  initial: new Set(),
  apply: (state) => ({ state: new Set(state).add(state.size), ok: true, value: ${result} }),`;

function check(command: string, model: string, nodes: number, ...flags: readonly string[]) {
  const scenario = `scenario: own
protocol: ./own.mjs
nodes: ${nodes}
clients: { count: 3, rate: 20/s }
run: { for: 500ms, settle: 500ms, seeds: 1..3 }
explore: { crashes: 0, retries: 0, commands: [[{ draw: null }], [{ draw: null }]] }`;
  const directory = directoryWith({ 'own.mjs': protocolWith(model), 'own.yaml': scenario });
  const { code, stdout, stderr } = splitbrain([command, 'own.yaml', ...flags], { directory });
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

describe("the model of a user's workload", () => {
  it.each([
    ['run', 'state'],
    ['explore', 'state'],
  ])('may keep a Set in %s, and return `%s`', (command, result) => {
    expect(check(command, ofSet(result) + OBSERVED, 1)).toMatchObject({ code: 0 });
    expect(check(command, ofSet(result) + OBSERVED, 3)).toMatchObject({
      code: 1,
      text: expect.stringContaining('draw returned'),
    });
  });

  it.each(['run', 'explore'])('has its results compared by %s, even without `observed`', (command) => {
    expect(check(command, ofSet('state.size'), 3)).toMatchObject({
      code: 1,
      text: expect.stringContaining('linearizable'),
    });
    expect(check(command, ofSet('state.size'), 1).code).toBe(0);
  });

  it('does not pass if it modifies its state', () => {
    const model = `initial: [], apply: (state) => ({ state, ok: true, value: state.push(1) }), ${OBSERVED}`;
    const { code, text } = check('run', model, 3);
    expect(text).toContain('modifies its initial state');
    expect(code).not.toBe(0);
  });
});

it.each([
  ['state', '{"a":1}', true],
  ['state.a', '1', false],
])('check suggests --initial only if it would accept the value (a read of `%s`)', (result, value, isSuggested) => {
  const directory = directoryWith({
    'own.jsonl': `{"client":0,"op":"get","value":${value},"start":1,"end":2}`,
    'own.mjs': `export default {
      name: 'own',
      about: 'A map.',
      initial: { a: 0 },
      perKey: false,
      operations: { get: { about: 'reads', readOnly: true } },
      apply: (state) => ({ state, ok: true, value: ${result} }),
    };`,
  });
  const checkWith = (...flags: string[]) =>
    splitbrain(['check', 'own.jsonl', '--model', './own.mjs', ...flags], { directory });
  expect(checkWith().stdout.includes('--initial')).toBe(isSuggested);
  expect(checkWith('--initial', value).code).toBe(isSuggested ? 0 : 2);
});

describe("explore, with a Set in a user's property,", () => {
  const forbidding = (order: string, nodes: number) => {
    const protocol = `
import { defineProtocol, Node } from 'splitbrain';

class Member extends Node {
  onStart() {
    if (this.id === 0) for (const peer of this.peers) this.send(peer, { type: 'Go' });
  }
  onGo() {
    this.observe({ kind: 'own:arrived' });
  }
}

class Order {
  arrived = new Set();
  constructor(context) {
    this.context = context;
  }
  onOwnArrived(node) {
    this.arrived.add(node);
    if ([...this.arrived].join() === '${order}') this.context.violate([node], 'The order is forbidden.');
  }
}

export default defineProtocol({
  name: 'arrivals',
  about: 'Nodes arrive in any order.',
  nodes: ${nodes},
  node: Member,
  receives: { Go: true },
  timers: {},
  properties: [{ name: 'order', about: 'One order never occurs.', source: 'test', create: (context) => new Order(context) }],
});`;
    const scenario = 'scenario: own\nprotocol: ./own.mjs\nexplore: { crashes: 0 }';
    const directory = directoryWith({ 'own.mjs': protocol, 'own.yaml': scenario });
    return splitbrain(['explore', 'own.yaml', '--time-budget', '10m'], { directory });
  };

  it('distinguishes its orders', () => {
    // With fewer nodes, the replay of every path would find the order anyway.
    expect(forbidding('3,1,2,5,4,7,6', 8).code).toBe(1);
    expect(forbidding('0,1,3', 8)).toMatchObject({ code: 0, stdout: expect.stringContaining('every state was tried') });
  });

  it('finishes, and names its assumption, if there are too many orders', () => {
    const { code, stdout } = forbidding('0,1,3', 12);
    expect(stdout).toContain('Assumed: order does not depend on the order of a Map or a Set.');
    expect(code).toBe(0);
  });
});
