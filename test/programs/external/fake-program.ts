import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios, type Override } from '../../../src/core/scenario/load.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import type { Child, Launch } from '../../../src/programs/external/child.ts';
import { programs } from '../../../src/programs/external/index.ts';

/** What a fake program can do. */
export interface Io {
  readonly name: string;
  now(): number;
  send(dest: string, body: object): void;
  print(line: string): void;
  after(delayUs: number, action: () => void): void;
}

/** A message as the program receives it. `reply` sends the matching `_ok` response. */
export interface Received {
  readonly src: string;
  // biome-ignore lint/suspicious/noExplicitAny: the fields depend on the workload
  readonly body: any;
  readonly text: string;
  reply(fields?: object): void;
}

/** A Maelstrom node that runs in the test's process. The outer function is called once per start. */
export type FakeProgram = (io: Io) => (message: Received) => void;

function childOf(name: string, program: FakeProgram): Child {
  const output: string[] = [];
  let timers: { atUs: number; action: () => void }[] = [];
  let now = 0;
  const send = (dest: string, body: object) => output.push(JSON.stringify({ src: name, dest, body }));
  const handle = program({
    name,
    send,
    now: () => now,
    print: (line) => output.push(line),
    after: (delayUs, action) => timers.push({ atUs: now + delayUs, action }),
  });
  const exchange = (text: string | null) => {
    const { src, body, now: time = 0 } = JSON.parse(text ?? '{}');
    now = time;
    const reply = (fields = {}) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
    if (body !== undefined) handle({ src, body, text: text!, reply });
    const due = timers.filter(({ atUs }) => atUs <= now);
    timers = timers.filter(({ atUs }) => atUs > now);
    for (const { action } of due) action();
    const idle = timers.length === 0 ? null : Math.min(...timers.map(({ atUs }) => atUs));
    return [...output.splice(0), JSON.stringify({ idle })];
  };
  return { exchange, say() {}, heard: () => [], pause() {}, resume() {}, kill() {} };
}

/** Loads a scenario whose nodes run a fake program, whatever its `run` field says. */
export function loadWith(program: FakeProgram, text: string, overrides: readonly Override[] = []): Scenario {
  const launch: Launch = (name) => childOf(name, program);
  const registry = defaultRegistry(undefined, { protocol: programs(launch), problemWith: () => null });
  const { scenarios, problems } = loadScenarios({ file: 'test.yaml', text, registry, overrides });
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
  return scenarios[0]!;
}

/** Runs one seed. `fields` are the scenario's fields other than its name and protocol. */
export function runWith(program: FakeProgram, fields: string, options = '') {
  const text = `scenario: test\nprotocol: { run: [./node], speaks: maelstrom, ${options} }\n${fields}`;
  return runSeed(loadWith(program, text), 1).result;
}
