import { loadScenarios } from '../../../src/core/scenario/load.ts';
import type { Child, Launch } from '../../../src/programs/external/child.ts';
import { programs } from '../../../src/programs/external/index.ts';
import { withPlugins } from '../../../src/programs/plugins/index.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';

/** A line of input, as a program in virtual time receives it. */
export interface Input {
  readonly now: number;
  readonly disk?: Readonly<Record<string, unknown>>;
  readonly src?: string;
  readonly body?: { readonly type: string; readonly [field: string]: unknown };
}

/** Starts a program, and returns the function that maps each line of input to the lines that the program prints. */
export type Program = (node: string, command: readonly string[]) => (input: Input) => readonly object[];

/** Loads a scenario whose programs run in this process. They answer `init` automatically and set no timers. */
export function loadWith(program: Program, scenario: object) {
  const launch: Launch = (node, command): Child => {
    const handle = program(node, command);
    const exchange = (line: string | null) => {
      const input: Input | null = line === null ? null : JSON.parse(line);
      const initOk = { src: node, dest: input?.src, body: { type: 'init_ok', in_reply_to: 1 } };
      const printed = [...(input?.body?.type === 'init' ? [initOk] : []), ...(input === null ? [] : handle(input))];
      return [...printed, { idle: null }].map((each) => JSON.stringify(each));
    };
    return { exchange, say() {}, heard: () => [], pause() {}, resume() {}, kill() {} };
  };
  const problemWith = ([file]: readonly string[]) => (file === './missing' ? 'there is no program ./missing' : null);
  const registry = withPlugins(registryWith([], undefined, undefined, { protocol: programs(launch), problemWith }));
  const defaults = {
    scenario: 'a',
    protocol: { run: ['./v1'], speaks: 'maelstrom' },
    clients: { count: 0 },
    run: { for: '2s', settle: '0s' },
    expect: { eventually: [] },
  };
  return loadScenarios({ file: 'a.yaml', text: JSON.stringify({ ...defaults, ...scenario }), registry });
}
