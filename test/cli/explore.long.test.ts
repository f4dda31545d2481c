import { spawn } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { page, writeFiles } from '../docs/excerpts.ts';
import { binary, root, splitbrain, temporaryDirectory } from './binary.ts';

let directory: string;
const run = (...args: readonly string[]) => splitbrain(args, { directory });

beforeEach(() => {
  directory = temporaryDirectory();
  writeFileSync(join(directory, 'raft.yaml'), 'scenario: orders\nprotocol: raft\nnodes: 3\n');
});

/**
 * Two nodes that send nothing. The timer of n1 takes 5 ms and that of n2 takes 200 ms. n2 violates the property if
 * `wrong` holds.
 */
const twoTimers = (wrong: string) => `
import { defineProtocol, Node } from 'splitbrain';
class Sleeper extends Node {
  onStart() { this.setTimer('Go', this.id === 0 ? 5000 : 200000); }
  onGoTimeout() { this.observe({ kind: 'two:went' }); }
}
class FirstFirst {
  seen = false;
  constructor(context) { this.context = context; }
  onTwoWent(node) {
    if (node === 0) this.seen = true;
    else if (${wrong}) this.context.violate([node], 'n2 went first.');
  }
}
export default defineProtocol({
  name: 'two', about: 'Two timers.', nodes: 2, node: Sleeper, receives: {}, timers: { Go: true }, options: {},
  properties: [{ name: 'n1-first', about: 'n1 goes first.', source: 'two.js', create: (context) => new FirstFirst(context) }],
});
`;

/** A register on one server, which may execute a refused request again. */
const store = (forgetsRefusals: boolean) => `
import { applyCommand, defineProtocol, earlierResult, emptyState, Node } from 'splitbrain';
class Server extends Node {
  state = emptyState();
  onRequest(client, request) {
    const result = earlierResult(this.state, request) ?? applyCommand(this.options.model, this.state, request);
    if (${forgetsRefusals} && result.outcome === 'fail') this.state.sessions.delete(request.session);
    this.send(client, { type: 'Reply', session: request.session, sequence: request.sequence, result });
  }
}
export default defineProtocol({
  name: 'store', about: 'A register.', nodes: 1, node: Server, receives: { Request: true }, timers: {},
  workloads: ['register'], promises: () => ['linearizable'],
});
`;

describe('splitbrain explore', () => {
  it('finds with --walks a bug that lies beyond the search, and the schedule replays', () => {
    const explore = (...flags: string[]) => run('explore', 'raft.yaml', '--steps', '1', ...flags);
    expect(explore('--bug', 'grants-any-log').code).toBe(0);
    expect(explore('--walks', '1000')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^tried +\d{1,2},\d{3} steps of random walks/m),
    });
    expect(explore('--bug', 'grants-any-log', '--walks', '60000')).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/FAIL {2}after \d+ steps of a random walk/),
    });
    expect(run('replay', 'splitbrain-failures/orders-explored.json').stdout).toContain('This run matches the artifact');
  });

  it("finds with --walks a bug in a user's protocol that sends a timestamp, and refuses its correct twin", () => {
    const lock = readFileSync(join(root, 'examples/protocols/lock.js'), 'utf8');
    writeFileSync(join(directory, 'lock.js'), lock.replace("type: 'Acquire',", '$& sentAt: this.now(),'));
    const budgets = 'explore: { crashes: 0, timers: { GiveUp: 2 } }';
    writeFileSync(join(directory, 'lock.yaml'), `scenario: lock\nprotocol: { use: ./lock.js }\n${budgets}`);
    const walk = (...flags: string[]) => run('explore', 'lock.yaml', '--walks', '2000', ...flags);
    expect(walk('--bug', 'stale-grant')).toMatchObject({ code: 1, stdout: expect.stringContaining('one-holder') });
    expect(walk()).toMatchObject({ code: 2, stderr: expect.stringContaining('sends a timestamp in Acquire') });
  });

  it('does not fail a correct lease in a walk that needs a late timer', () => {
    writeFiles(page('protocols/your-own-protocol.md'), directory);
    const { code, stderr } = run('explore', 'lock.yaml', '--walks', '3000');
    expect([code, stderr]).toEqual([2, expect.stringContaining('sends a timestamp')]);
    expect(run('run', 'lock.yaml').code).toBe(0);
  });

  it('advises smaller budgets only if the search has begun', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('false'));
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\n');
    expect(run('explore', 'two.yaml', '--max-deviations', '0').stdout).toContain('To search deeper');
    const endless = run('explore', 'two.yaml', '--walks', '1000000000000', '--time-budget', '1s');
    expect(endless.code).toBe(3);
    expect(endless.stdout).not.toContain('To search deeper');
  });

  it('does not excuse the failure of a walk with accurate clocks', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('this.seen'));
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\nexplore: { crashes: 0 }\n');
    const words = run('explore', 'two.yaml', '--walks', '300').stdout.replace(/\s+/g, ' ');
    expect(words).toMatch(/of a random walk .* possible with accurate clocks/);
    expect(words).not.toContain('although it is correct');
  });

  it('finds a planted bug and writes a schedule that replays', () => {
    const { code, stdout } = run('explore', 'raft.yaml', '--bug', 'vote-not-persisted');
    expect(code).toBe(1);
    expect(stdout).toContain('✖ FAIL  after 5 steps without deviations');
    expect(stdout).toContain('Reproduce: npx splitbrain replay splitbrain-failures/orders-explored.json');
    const replayed = run('replay', 'splitbrain-failures/orders-explored.json');
    expect(replayed.code).toBe(1);
    expect(replayed.stdout).toContain('✖ vote-durability: ');
    expect(replayed.stdout).toContain('This run matches the artifact');
  });

  it('states its coverage', () => {
    const { code, stdout } = run('explore', 'raft.yaml', '--steps', '5');
    expect(code).toBe(0);
    expect(stdout).toContain('✔ PASS  no violation in runs of up to 5 steps');
    expect(stdout).toMatch(/^never +pauses/m);
  });

  it('is inconclusive if the time budget ends before the bound', () => {
    const { code, stdout } = run('explore', 'raft.yaml', '--max-deviations', '9', '--time-budget', '300ms');
    expect(code).toBe(3);
    expect(stdout).toMatch(/ended by\s+--time-budget/);
  });

  it.skipIf(process.platform === 'win32')('stops on Ctrl-C while the scenario is loading', async () => {
    // The module never finishes loading by itself, so the signal cannot come too late.
    const slow = `import { existsSync } from 'node:fs';
console.error('reading');
while (!existsSync('signalled')) await new Promise((resolve) => setTimeout(resolve, 10));`;
    writeFileSync(join(directory, 'two.js'), `${slow}${twoTimers('false')}`);
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\n');
    const child = spawn(process.execPath, [binary, 'explore', 'two.yaml'], { cwd: directory, stdio: 'pipe' });
    let said = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      said += text;
    });
    child.stderr.once('data', () => {
      child.kill('SIGINT');
      writeFileSync(join(directory, 'signalled'), '');
    });
    const code = await new Promise((resolve) => {
      child.once('close', resolve);
    });
    expect([code, said]).toEqual([130, expect.stringMatching(/ended by\s+Ctrl-C/)]);
  });

  it('reports and saves a run that reaches a goal', () => {
    const onlyElections = ['disk.sync=0', 'explore={ crashes: 0, commands: [], timers: { Election: 2 } }'];
    const settings = onlyElections.flatMap((each) => ['--set', each]);
    const { code, stdout } = run('explore', 'raft.yaml', '--reach', 'two-leaders', ...settings);
    expect(code).toBe(0);
    expect(stdout).toContain('two-leaders is reached after ');
    expect(stdout).toContain('replay splitbrain-failures/orders-reached-two-leaders.json');
  });

  it('checks the responses of zab against the order in which servers applied commands', () => {
    writeFileSync(
      join(directory, 'zab.yaml'),
      'scenario: zab\nprotocol: zab\nnodes: 2\nexplore: { crashes: 0, timers: 1 }\n',
    );
    const { code, stdout } = run('explore', 'zab.yaml', '--max-deviations', '0', '--time-budget', '1h');
    // A search in which no operation succeeds is inconclusive, so this pass has checked responses.
    expect([code, stdout]).toEqual([0, expect.stringContaining('no violation in runs without deviations')]);
  });

  it('lists the possible leaders of Figure 7, each with a schedule that replays', () => {
    const { code, stdout } = run('explore', 'examples/figure-7', '--outcomes', '--reporter', 'json');
    const { outcomes, impossible } = JSON.parse(stdout);
    expect([code, impossible]).toEqual([0, ['n1', 'n3', 'n6', 'n7']]);
    expect(outcomes).toMatchObject([{ outcome: 'n2' }, { outcome: 'n4' }, { outcome: 'n5' }]);
    expect(run('replay', outcomes[1].artifact).stdout).toMatch(/n4 .*leader of term 9/);
  });

  it('lists the outcomes of a built-in protocol with one changed rule', () => {
    const source = `import { defineProtocol, protocols } from 'splitbrain';
const raft = protocols.find(({ name }) => name === 'raft');
class Longest extends raft.node { isUpToDate(index) { return index >= this.log.length; } }
export default defineProtocol({ ...raft, name: 'longest', node: Longest, bugs: [] });`;
    writeFileSync(join(directory, 'longest.js'), source);
    const { code, stdout } = run(
      'explore',
      'raft.yaml',
      '--outcomes',
      '--set',
      'protocol.use=./longest.js',
      '--set',
      'given={ n1: { log: [1, 1], down: true }, n2: { log: [2] }, n3: { term: 3, log: [1, 1] } }',
    );
    expect([code, stdout]).toEqual([0, expect.stringContaining('n1, n2 cannot be the next leader')]);
  });

  it('says in the headline that the run of an outcome violates a property', () => {
    const accepted = (ballot: number, value: string) => ({ accepted: { ballot, value } });
    const given = { n1: { proposes: 'Z', ...accepted(1, 'X') }, n2: accepted(2, 'Y'), n3: accepted(2, 'Y') };
    const scenario = { scenario: 'adopt', protocol: 'paxos', bug: 'first-reported-value', nodes: 3, given };
    writeFileSync(join(directory, 'adopt.yaml'), JSON.stringify(scenario));
    expect(run('explore', 'adopt.yaml', '--outcomes').stdout).toContain('The run for X violates');
  });

  it('rules out no outcome after an incomplete search', () => {
    const { code, stdout } = run('explore', 'raft.yaml', '--outcomes', '--steps', '2');
    expect([code, stdout]).toEqual([3, expect.stringContaining('Not found, but not ruled out: n1, n2, n3.')]);
  });

  it('takes a state to reach from the command line', () => {
    expect(run('explore', 'raft.yaml', '--reach', 'n1.log=[1]').stdout).toContain('The state is reached');
  });

  it('fails a run with a late timer only if pauses are allowed, and names the timer', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('!this.seen'));
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\nexplore: { crashes: 0 }\n');
    expect(run('explore', 'two.yaml').code).toBe(3);
    const { code, stdout } = run('explore', 'two.yaml', '--set', 'explore.pauses=1');
    expect(code).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toContain('needs a late timer: Go of n1 was due at 0.005 s');
    expect(stdout).not.toContain('accurate clocks');
  });

  it('fires an overdue timer that the violation does not depend on', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('true'));
    const budgets = 'explore: { crashes: 0, timers: 1 }';
    writeFileSync(join(directory, 'two.yaml'), `scenario: two\nprotocol: { use: ./two.js }\n${budgets}`);
    expect(run('explore', 'two.yaml')).toMatchObject({ code: 1, stdout: expect.stringContaining('accurate clocks') });
    expect(run('replay', 'splitbrain-failures/two-explored.json').stdout).toContain('This run matches the artifact');
  });

  it('fails a server whose second response contradicts its first', () => {
    const explore = (forgetsRefusals: boolean) => {
      writeFileSync(join(directory, 'store.js'), store(forgetsRefusals));
      const budgets = 'explore: { crashes: 0, commands: [[{ cas: [1, 2] }], [{ write: 1 }]] }';
      writeFileSync(join(directory, 'store.yaml'), `scenario: store\nprotocol: ./store.js\n${budgets}`);
      return run('explore', 'store.yaml');
    };
    expect(explore(true)).toMatchObject({ code: 1, stdout: expect.stringContaining('two contradicting responses') });
    expect(explore(false).code).toBe(0);
  });

  it('is inconclusive about a property that depends on time', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('this.context.world.now() < 1'));
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\n');
    const { code, stdout } = run('explore', 'two.yaml');
    expect(code).toBe(3);
    expect(stdout).toContain('n1-first: it depends on world.now()');
  });

  it('is inconclusive if a module variable changes, even if every replay agrees', () => {
    const latch = twoTimers('false').replace('class Sleeper', 'let hasFired = false;\nclass Sleeper');
    writeFileSync(join(directory, 'two.js'), latch.replace('onGoTimeout() {', 'onGoTimeout() { hasFired = true;'));
    writeFileSync(join(directory, 'two.yaml'), 'scenario: two\nprotocol: { use: ./two.js }\nexplore: { crashes: 0 }\n');
    const { code, stdout } = run('explore', 'two.yaml');
    expect([code, stdout]).toEqual([3, expect.stringContaining('Not checked: module variables (hasFired)')]);
  });

  it('explains how to write a scenario if it is given a protocol file', () => {
    writeFileSync(join(directory, 'two.js'), twoTimers('true'));
    const { code, stderr } = run('explore', 'two.js');
    expect(code).toBe(2);
    expect(stderr).toContain('protocol: { use: ./two.js }');
    expect(stderr).not.toContain('YAML');
  });

  it.each([
    [['--reach', 'splitvote'], "Did you mean 'split-vote'?"],
    [['--memory', 'lots'], 'a size such as 4GB'],
    [['--set', 'protocol.reads=lease'], 'leases rely on bounded clock drift'],
    [['--set', 'protocol=primary-backup'], 'sends a timestamp in'],
    [['--set', 'protocol=heartbeat'], 'splitbrain run, or splitbrain hunt'],
    [['--set', 'network.fifo=true'], '--set network.fifo=false'],
    [['--set', 'explore.commands=[[{ wriet: 1 }]]'], "Did you mean 'write'?"],
  ])('refuses %j with advice', (options, advice) => {
    const { code, stderr } = run('explore', 'raft.yaml', ...options);
    expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
  });

  it('reports a stored schedule that is no longer possible', () => {
    run('explore', 'raft.yaml', '--bug', 'vote-not-persisted');
    const kept = join(directory, 'splitbrain-failures', 'orders-explored.json');
    const artifact = JSON.parse(readFileSync(kept, 'utf8'));
    artifact.schedule.steps.splice(1, 1);
    writeFileSync(join(directory, 'changed.json'), JSON.stringify(artifact));
    copyFileSync(kept, join(directory, 'kept.json'));
    expect(run('replay', 'changed.json').stderr).toContain('This run is no longer possible');
    expect(run('shrink', 'kept.json').stderr).toContain('contains a schedule instead of a seed');
  });
});
