import { expect, it } from 'vitest';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';

function load(steps: string, protocol = 'raft') {
  const text = `scenario: a\nprotocol: ${protocol}\nnodes: 3\nsteps: ${steps}\n`;
  return loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
}

it.each([
  '[fire n1 Election, request c1 n1 write x 4, flush]',
  'fire n1 Election, request c1 n1 write x 4, flush',
  'fire n1 Election; request c1 n1 write x 4; flush;',
  'fire n1 Election · request c1 n1 write x 4 ·\n  flush',
  '>\n  fire n1 Election\n  request c1 n1\n  write x 4\n  flush',
  '|\r\n  fire n1 Election # first\r\n  # then\r\n  request c1 n1 write x 4\r\n  flush',
  '\n  - fire n1 Election\n  - request c1 n1 write x 4\n    flush',
])('the steps %j are three commands', (steps) => {
  const { scenarios, problems } = load(steps);
  expect(problems).toEqual([]);
  const commands = scenarios[0]!.steps!.map(({ command }) => command);
  expect(commands).toEqual(['fire n1 Election', 'request c1 n1 write x 4', 'flush']);
});

it.each([
  ['fire S1 Election', "Unknown node 'S1'"],
  ['fire n1 election', "Unknown timer 'election'"],
  ['fire n1 Election flush', "Unexpected word 'flush'"],
  ['deliver n1 n2 Vote', "Unknown message 'Vote'"],
  ['deliver n1 n2 RequestVote twice', "Unexpected word 'twice'"],
  ['deliver n1 to n2 RequestVote', "Unknown node 'to'"],
  ['flush n1 and n2', "Unknown node 'and'"],
  ['flush except Votes', "Unknown message 'Votes'"],
  ['crash n1 n2', "Unexpected word 'n2'"],
  ['crash c1', 'c1 is not a server'],
  ['cut n1 n4', "Unknown node 'n4'"],
  ['handle n1 jobs', "Unknown event 'jobs'"],
  ['disks off', "Unexpected word 'off'"],
  ['forget n1 vote', "Unknown file 'vote'. Expected one of: currentTerm, votedFor"],
  ['forget n1 log 3', "Unexpected word '3'"],
  ['request n1 c1 write', "Unknown client 'n1'"],
  ['request c1 n1 set x 1', "Unknown operation 'set'"],
  ['request c1 n1 write 4', "'4' would be the key"],
  ['request c1 n1 write x := 4', "Invalid value ':='"],
  ['request c1 n1 write x <- 4', "Invalid value '<-'"],
  ['request c1 n1 write x,4', "Invalid key 'x,4'"],
  ['request c1 n1 write x =', "Expected a value after '='"],
  ['request c1 n1 write x to 4', "Unexpected word 'to'"],
  ['request c1 n1 write x 4 flush', "Unexpected word 'flush'"],
  ['request c1 n1 cas x [1 2', "']' is missing"],
  ['request c1 n1 read x 4', "Unexpected word '4'"],
  ['request c1 coordinator1 txn p1 p2', "Unknown participant 'p1'"],
  ['request c1 coordinator1 transfer participant1 p2 5', "Unknown participant 'p2'"],
])('loading `%s` reports: %s', (step, message) => {
  const { problems } = load(`["${step}"]`, step.includes('coordinator') ? 'two-phase-commit' : 'raft');
  expect(problems.map((problem) => `${problem.message} ${problem.suggestion}`).join('\n')).toContain(message);
});

it('a flush that can deliver nothing gets a warning', () => {
  expect(load('[flush n1]').warnings).toMatchObject([{ message: "'flush' with one node delivers no message" }]);
});
