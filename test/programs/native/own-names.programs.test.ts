import { describe, expect, it } from 'vitest';
import { problemWithNativePrograms } from '../../../src/programs/shared/node/platforms.ts';
import { directoryWith, splitbrain } from '../../cli/binary.ts';

const NAMES = ['after', 'bin', 'events', 'restart', 'restartDelay', 'find', 'mayStop', 'observe', 'repeatEvery'];
const each = (value: string) => NAMES.map((name) => `${name}: ${value}`).join(', ');
const system = `about: Prints its settings.
programs: { env: { version: --version, install: Install coreutils. } }
config: [{ path: /home/a.conf, format: words, settings: { ${each('{ default: other, about: A setting. }')} } }]
roles:
  queue:
    nodes: 1
    run: [env, sh, -c, 'echo up with $(grep -c always a.conf); exec sleep 999']
    ready: up with
    logs: [{ match: up with ${NAMES.length}, mark: configured }]
workloads: []
recovery: 1s
guarantees: [{ checks: [], about: Nothing., source: None }]
`;

describe.runIf(problemWithNativePrograms() === null)("a system's setting with the name of a later field", () => {
  it.each([
    ['beside the system', `protocol: { system: ./queue, ${each('always')} }`],
    ['in a role', `protocol: { run: { queue: { system: ./queue, ${each('always')} } } }`],
    ['for one node', `protocol: { system: ./queue }\noptions: { queue: { ${each('always')} } }`],
  ])('reaches the product %s', (_, fields) => {
    const scenario = `scenario: a\n${fields}\nrun: { for: 1s, settle: 1s, seed: 1 }\nexpect: { sometimes: [configured] }`;
    const directory = directoryWith({ 'queue/system.yaml': system, 'a.yaml': scenario });
    const { code, stdout, stderr } = splitbrain(['run', 'a.yaml'], { directory });
    expect(code, stdout + stderr).toBe(0);
  });
});

it.runIf(problemWithNativePrograms() === null)("leaves a program's own observations to the program", () => {
  const program = `export default (node) => {
    for (const kind of ['paxos:vote', 'paxos:learn', 'transaction:decided']) node.observe({ kind, mine: node.name });
    node.observe({ kind: 'paxos:vote', ballot: 1, value: node.name });
  }`;
  const scenario =
    'scenario: a\nprotocol: { speaks: sockets, run: { a: ./a.js, b: sleep 0 } }\nnodes: 3\nrun: { for: 1s, seed: 1 }';
  const directory = directoryWith({ 'a.js': program, 'a.yaml': scenario });
  expect(splitbrain(['run', 'a.yaml'], { directory })).toMatchObject({ code: 0 });
});
