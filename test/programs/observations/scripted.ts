import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { project, scenarioOf, simulate } from '../async/simulate.ts';
import { scenario } from '../native/scenarios.ts';

/** Without a time, the first step is at 1 s, the second at 2 s, and so on. */
export type Step = readonly [node: string, observe: string, fields: object, atSeconds?: number];

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const protocol = { speaks: 'sockets', run: ['sh', '{name}'], events: true };

/** Returns a shell script for each node, which writes its steps to the events file. */
function scriptsOf(steps: readonly Step[]) {
  const timed = steps.map(([node, observe, rest, at], index) => ({
    node,
    record: { observe, ...rest },
    at: at ?? index + 1,
  }));
  const scriptOf = (name: string) => {
    const own = timed.filter(({ node }) => node === name);
    const lines = own.map(({ record, at }, position) => {
      return `sleep ${at - (own[position - 1]?.at ?? 0)}; echo '${JSON.stringify(record)}' >> $SPLITBRAIN_EVENTS`;
    });
    return [...lines, 'exec sleep 100000'].join('\n');
  };
  return Object.fromEntries(NODES.map((name) => [name, scriptOf(name)]));
}

/** Runs servers that report these steps. */
export async function reporting(steps: readonly Step[], fields: object = {}) {
  const run = { for: `${steps.length + 1}s`, settle: '1s', tests: [] };
  return simulate(await scenarioOf(project(scriptsOf(steps)), { protocol, nodes: 3, run, ...fields })).result;
}

/** Writes a scenario with such servers, which does not say that they are servers. */
export function reportingFile(steps: readonly Step[], fields: object = {}) {
  const run = { for: `${steps.length + 1}s`, settle: '1s', seeds: 1 };
  return scenario(protocol.run, { protocol, files: scriptsOf(steps), nodes: 3, run, ...fields } as object as Record<
    string,
    object
  >);
}

export const violated = ({ violations }: RunResult) => violations.map(({ property }) => property).sort();
