import { describe, expect, it } from 'vitest';
import { defineProtocol, loadScenarios, Node, runSeed, Sweep, uniform } from '../../../src/api/index.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';

/** A token travels around a ring. */
class Ring extends Node<never, { readonly hold: number }> {
  protected readonly log = this.disk.log('log');

  override onStart(): void {
    if (this.id === 0) this.onToken();
  }

  onToken(): void {
    this.becomes('holder', { epoch: this.now() + 1 });
    this.log.append(this.now());
    this.setTimer('Hold', 1000);
  }

  onHoldTimeout(): void {
    this.becomes('waiting', { epoch: 0 });
    this.send(this.nodes[(this.id + 1) % this.nodes.length]!, { type: 'Token' } as never);
  }

  onRequest(): void {}
}

const property = (name: string) => ({ name, about: 'It holds.', source: 'here', create: () => ({}) });
const monitor = {
  about: 'It comes true.',
  create: () => ({ begin: () => {}, end: () => ({ kind: 'met', tookUs: 1 }) }),
};
const bug = (more: object) => ({
  ...{ name: 'b', about: 'B.', source: 'here', caughtBy: 'one', node: Ring },
  ...more,
});
const ring = {
  ...{ name: 'ring', about: 'A ring.', nodes: 3, node: Ring, heldRoles: ['waiting', 'holder'], disk: ['log'] },
  ...{ receives: { Token: true }, timers: { Hold: true }, properties: [property('one')], monitors: { awake: monitor } },
};

function load(definition: object, { settle = '20ms' } = {}) {
  const text = `scenario: a\nprotocol: ./ring.js\nrun: { for: 20ms, settle: ${settle}, seeds: 1 }\n`;
  const custom = defineProtocol({ ...ring, ...definition } as never);
  const registry = registryWith([], custom, { scenarios: ['calm', 'stormy'] });
  return loadScenarios({ file: 'a.yaml', text, registry });
}

const told = (problems: readonly { readonly message: string }[]) => problems.map(({ message }) => message);

describe('a problem in the definition of a protocol file', () => {
  it('is not reported for a valid definition', () => {
    expect(load({})).toMatchObject({ problems: [], warnings: [], scenarios: [{ name: 'a' }] });
  });

  it.each<[string, object, string]>([
    ['survives', { survives: ['crahs'] }, "survives: unknown fault 'crahs'. Did you mean 'crash'?"],
    ['workloads', { workloads: ['regster'] }, "workloads: unknown workload 'regster'. Did you mean 'register'?"],
    ['liveness', { liveness: ['awaek'] }, "liveness: unknown liveness property 'awaek'. Did you mean 'awake'?"],
    ['liveness of others', { liveness: ['leader'] }, "liveness: 'leader' cannot be checked: ring has no leader"],
    ['caughtBy', { bugs: [bug({ caughtBy: 'oen' })] }, "bug b: unknown property 'oen'. Did you mean 'one'?"],
    ['promises', { promises: () => ['oen'] }, "promises(): unknown property 'oen'. Did you mean 'one'?"],
    [
      'promisesEventually',
      { promisesEventually: () => ['awaek'] },
      "promisesEventually(): unknown liveness property 'awaek'. Did you mean 'awake'?",
    ],
    ['a number', { promises: () => 1 }, "promises() returned 1; expected a list of names, such as ['a-name']"],
    [
      'a function that fails',
      { plays: () => JSON.parse('no') },
      expect.stringMatching(/^\.\/ring\.js: plays\(\) failed: SyntaxError: /) as unknown as string,
    ],
    ['ballots', { ballots: { role: 'holder' } }, "'ballots.messages' is missing; expected a list of names"],
    [
      'roles',
      { node: { a: Ring }, roles: { a: 0 }, countedRole: 'a' },
      "roles: { a: 0 } creates no nodes; expected at least one, such as 'a: 1', or 'nodes: 3' in the scenario",
    ],
  ])('is an error if it prevents checking the scenario: %s', (_, definition, message) => {
    const { problems, scenarios } = load(definition);
    expect(told(problems)).toEqual([
      typeof message === 'string' ? expect.stringContaining(`./ring.js: ${message}`) : message,
    ]);
    expect(problems[0]).toMatchObject({ file: 'a.yaml', line: 2, column: 11 });
    expect(scenarios).toEqual([]);
  });

  it.each<[string, object, string, { settle: string }?]>([
    [
      'two properties',
      { properties: [property('one'), property('one')] },
      "properties: 'one' is listed twice, and only the first is used",
    ],
    ['two bugs', { bugs: [bug({}), bug({})] }, "bugs: 'b' is listed twice"],
    ['two workloads', { workloads: ['kv', 'kv'] }, "workloads: 'kv' is listed twice"],
    ['a built-in monitor', { monitors: { progress: monitor } }, "monitors: 'progress' replaces the built-in"],
    ['a monitor and a property', { monitors: { one: monitor } }, "monitors: 'one' is also listed in 'properties'"],
    [
      'one promise of several',
      { properties: [property('one'), property('two')], promises: () => ['oen', 'two'] },
      "promises(): unknown property 'oen'. Did you mean 'one'?",
    ],
    ['a text for a list', { promises: () => 'one' }, "promises() returned 'one'; expected a list: ['one']"],
    ['a text for roles', { plays: () => 'boss' }, "plays() returned 'boss'; expected a list: ['boss']"],
    [
      'what is not asked for',
      { promisesEventually: () => ['awaek'] },
      "property 'awaek'. Did you mean",
      { settle: '0' },
    ],
    ['an office that is not asked for', { liveness: ['leader'] }, "'leader' cannot be checked", { settle: '0' }],
    ['survivesToo', { survivesToo: () => ['crahs'] }, "survivesToo(): unknown fault 'crahs'. Did you mean 'crash'?"],
    [
      'cooperates',
      { cooperates: ['reconfigre'] },
      "cooperates: unknown fault 'reconfigre'. Did you mean 'reconfigure'",
    ],
    ['shownBy', { bugs: [bug({ shownBy: 'clam' })] }, "bug b, shownBy: unknown scenario 'clam'. Did you mean 'calm'?"],
    ['elections', { elections: { candidate: 'holder' } }, "'elections.announcement' is missing; expected { type:"],
    ['transactions', { transactions: { messages: ['Token'] } }, "'transactions.acknowledgements' is missing"],
    [
      'messages',
      { ballots: { role: 'holder', messages: ['Tokn'] } },
      "ballots.messages: unknown message 'Tokn'. Did you mean 'Token'?",
    ],
  ])('is a warning if the run is still meaningful: %s', (_, definition, message, run = { settle: '20ms' }) => {
    const { problems, warnings, scenarios } = load(definition, run);
    expect(told(problems)).toEqual([]);
    expect(told(warnings)).toEqual([expect.stringContaining(message)]);
    expect(runSeed(scenarios[0]!, 1).result.violations).toEqual([]);
  });

  class Drawing extends Ring {
    override onStart(): void {
      this.draw(uniform(5000, 1));
      super.onStart();
    }
  }

  it.each<[object, readonly string[]]>([
    [{ replicatedLog: 'log' }, []],
    [{ heldRoles: ['waiting', 'hodler'] }, ["heldRoles: no node becomes 'hodler'. Did you mean 'holder'?"]],
    [{ replicatedLog: 'lgo' }, ["replicatedLog: no node wrote to a log 'lgo'. Did you mean 'log'?"]],
    [{ node: Drawing }, ['a node draws from 5000 to 1; the lower bound of uniform() must come first']],
  ])('is a warning of the sweep if only running the nodes shows it: %j', (definition, expected) => {
    const [scenario] = load(definition).scenarios;
    const sweep = new Sweep(scenario!, { seedsArePartial: false });
    sweep.add(runSeed(scenario!, 1).result);
    expect(told(sweep.finish().diagnostics.filter(({ code }) => code === 'protocol'))).toEqual(expected);
  });

  it('does not occur in any built-in protocol', () => {
    for (const { name, ...protocol } of protocols) {
      const text = `scenario: a\nprotocol: ./a.js\n`;
      const registry = registryWith([], { name, ...protocol });
      const { problems, warnings } = loadScenarios({ file: 'a.yaml', text, registry });
      expect([name, ...told([...problems, ...warnings])]).toEqual([name]);
    }
  });
});

describe('the reply quorum', () => {
  it.each([
    [4, 'replyQuorum(3) returned 4; expected a whole number from 1 to 3'],
    [1.5, 'replyQuorum(3) returned 1.5; expected a whole number from 1 to 3'],
    [undefined, 'replyQuorum(3) returned undefined; expected a whole number from 1 to 3'],
  ])('cannot be %s with three servers', (given, message) => {
    expect(told(load({ replyQuorum: () => given }).problems)).toEqual([`./ring.js: ${message}`]);
    expect(told(load({ replyQuorum: () => 2 }).problems)).toEqual([]);
  });
});
