// A tick means that the check could have failed.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';

const SHORT = 'run: { for: 1500ms, settle: 2s, seeds: 1..2 }';
const CLIENTS = 'clients: { count: 2, rate: 10/s }';
const raft = (target: string) => ['protocol: raft', CLIENTS, `faults: [{ at: 1s, crash: ${target}, for: 400ms }]`];
const lost = (target: string) => `faults: [{ at: 500..600ms, crash: ${target}, for: forever }]`;

function projectOf(lines: readonly string[], others: Readonly<Record<string, string>> = {}) {
  const directory = directoryWith({ 'a.yaml': ['scenario: a', SHORT, ...lines].join('\n'), ...others });
  const command = (...words: string[]) => {
    const { code, stdout } = splitbrain(words, { directory });
    return { code, text: stdout.replace(/\s+/g, ' ') };
  };
  const run = (...flags: string[]) => command('run', 'a.yaml', ...flags);
  const report = (reporter: string, ...flags: string[]) => {
    run('--reporter', `${reporter}=report`, ...flags);
    return readFileSync(join(directory, 'report'), 'utf8');
  };
  const reasonFor = (check: string) =>
    JSON.parse(report('json')).scenarios[0].unchecked.find(({ name }: { name: string }) => name === check)?.reason;
  return { directory, command, run, report, reasonFor };
}

it.each([
  [
    'follower',
    9,
    '– leader-completeness could not have failed',
    /leader-completeness" file="a.yaml" time="0">\s+<skipped/,
  ],
  ['leader', 10, '✔ leader-completeness', /leader-completeness" file="a.yaml" time="0"\/>/],
])('after a crash of the %s, every report shows %i safety properties as held', (target, count, verbose, junit) => {
  const { run, report } = projectOf(raft(target));
  expect(run('--deny-warnings')).toEqual({ code: 0, text: expect.stringContaining(`safety ✔ ${count} properties`) });
  expect(run('--reporter', 'verbose').text).toContain(verbose);
  expect(report('junit')).toMatch(junit);
  expect(report('junit').match(/: always [\w-]+" file="a.yaml" time="0"\/>/g)).toHaveLength(count);
  expect(report('markdown')).toContain(`Held: ${count} safety properties`);
});

it('a gate says what held, and mentions a baseline only if it has one', () => {
  const { run, report } = projectOf(raft('leader'));
  const gate = ['--hunt', '--hunt-seeds', '1'];
  run('--reporter', 'baseline=b.json');
  expect(run(...gate).text).toContain('2 liveness properties (progress, converged). ✔ PASS');
  expect(run(...gate, '--baseline', 'b.json').text).toContain('converged). Compared 1 scenario with the baseline.');
  expect(report('markdown', '--baseline', 'b.json')).toContain('Compared 1 scenario with the baseline.');
});

describe('progress', () => {
  it.each([
    ['every participant is lost', ['protocol: two-phase-commit', CLIENTS, lost('all')]],
    ['everything may stop', [...raft('leader'), 'expect: { mayStop: [all] }']],
    ['reads and updates may stop', [...raft('leader'), 'expect: { mayStop: [reads, updates] }']],
  ])('is in the account, and has no tick, if %s', (_, lines) => {
    const { run, reasonFor } = projectOf(lines);
    expect(reasonFor('progress')).toBeDefined();
    expect(run()).toEqual({ code: 0, text: expect.not.stringContaining('✔ progress') });
  });

  it('keeps its tick if some operations must work', () => {
    const { run, reasonFor } = projectOf([...raft('leader'), 'expect: { mayStop: [updates] }']);
    expect(reasonFor('progress')).toBeUndefined();
    expect(run().text).toContain('liveness ✔ progress');
  });
});

it.each([
  ['eventual-strong-accuracy', /^fewer than two nodes were up$/, ['nodes: 2', lost('n1')]],
  ['strong-completeness', /^no node was up/, [lost('all')]],
  ['strong-completeness', /^no node was down/, ['expect: { eventually: [eventual-strong-accuracy] }']],
  [
    'strong-completeness',
    /replaces the defaults$/,
    ['expect: { eventually: [eventual-strong-accuracy], implied: [] }', lost('n1')],
  ],
])('the entry of %s gives the one reason that applies: %s', (check, reason, lines) => {
  expect(projectOf(['protocol: heartbeat', ...lines]).reasonFor(check)).toMatch(reason);
});

it("the list that replaces an inconclusive 'all' passes", () => {
  const { run } = projectOf([
    'protocol: two-phase-commit',
    'clients: { mix: { transfer: 1 } }',
    'expect: { always: all }',
  ]);
  const { code, text } = run();
  const [, list] = /always: (\[ac1-agreement.*?\])/.exec(text)!;
  expect([code, run('--set', `expect.always=${list}`, '--deny-warnings').code]).toEqual([3, 0]);
});

describe('a property that is added to primary-backup', () => {
  const protocolWith = (added: string) => `import { protocols } from 'splitbrain';
const base = protocols.find(({ name }) => name === 'primary-backup');
const create = ({ violate }) => ({ onRole: (node) => violate([node], 'a node has a role.') });
const mine = { name: 'no-roles', about: 'No node has a role.', source: 'this test', create };
export default { ...base, name: 'mine', properties: [...base.properties, ${added}] };`;

  it('gets no warning if it is known to fail', () => {
    const { run } = projectOf(['protocol: ./mine.mjs', CLIENTS], { 'mine.mjs': protocolWith('mine') });
    expect([run().code, run('--set', 'expect.known=[no-roles]', '--deny-warnings').code]).toEqual([1, 0]);
  });

  it('is not claimed by a shard that ran without it', () => {
    const { run, command, directory } = projectOf(['protocol: ./mine.mjs', CLIENTS], { 'mine.mjs': protocolWith('') });
    run('--shard', '1/1', '--reporter', 'json=1.json');
    writeFileSync(join(directory, 'mine.mjs'), protocolWith('mine'));
    const { code, text } = command('merge', '1.json', '--reporter', 'json');
    expect(code).toBe(3);
    expect(JSON.parse(text).scenarios[0].unchecked).toMatchObject([{ name: 'no-roles' }]);
  });
});
