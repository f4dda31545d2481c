import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DEFAULT_WITHIN_MS, type SimulationSetup, TEST_ROLE } from '../../programs/index.ts';
import { check, ScenarioError } from './check.ts';
import { leaveToRemarks, printRemarks } from './remarks.ts';

export const TIMEOUT_MS = 120_000;
const SEEDS = 20;

/** Returns the file that called this function. */
export function callerOf(called: (...args: never[]) => unknown): string {
  const { prepareStackTrace } = Error;
  try {
    Error.prepareStackTrace = (_, sites) => sites[0]!.getFileName();
    const holder: { stack?: string } = {};
    Error.captureStackTrace(holder, called);
    return holder.stack!.startsWith('file:') ? fileURLToPath(holder.stack!) : holder.stack!;
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}

/**
 * Runs a simulation as a scenario whose nodes all have the test file as their program.
 *
 * @throws ScenarioError unless every seed passes
 */
export async function runSimulation(name: string, setup: SimulationSetup, file: string, signal: AbortSignal) {
  const {
    hosts = {},
    env,
    transactions,
    replace,
    seeds = SEEDS,
    seed,
    within = DEFAULT_WITHIN_MS,
    jobs,
    timeout: _,
    ...fields
  } = setup;
  const invalid = Object.entries(hosts).find(([host, main]) => host === TEST_ROLE || !(main instanceof Object))?.[0];
  if (invalid !== undefined) {
    const expected = `a function such as () => import('./server.js') or an object such as { system: 'postgres' }, under a name other than '${TEST_ROLE}'`;
    throw new ScenarioError(`The host '${invalid}' must be ${expected}.`, 2);
  }
  const main = Object.fromEntries([...Object.keys(hosts), TEST_ROLE].map((role) => [role, `./${basename(file)}`]));
  const servers = Object.fromEntries(Object.entries(hosts).filter(([, host]) => typeof host !== 'function'));
  const hasServers = Object.keys(servers).length > 0;
  if (hasServers && (replace ?? transactions) !== undefined)
    throw new ScenarioError("'replace' and 'transactions' cannot be combined with a host that is a real program.", 2);
  const programs = hasServers ? { speaks: 'sockets', run: { ...main, ...servers } } : { main, transactions, replace };
  const scenario = {
    scenario:
      name
        .toLowerCase()
        .match(/[a-z\d]+/g)
        ?.join('-') ?? 'simulation',
    protocol: { ...programs, env, options: { simulation: name } },
    // The extra millisecond lets the test report that it has run out of time.
    run: { for: `${within + 1}ms`, settle: 0, tests: [TEST_ROLE] },
    ...fields,
  };
  const source = { text: JSON.stringify(scenario, null, 2), file: `${relative('.', file)}.yaml` };
  // The scenario has no file that a command could name.
  const reproduce = (failed: number) => `add 'seed: ${failed}' to the test's setup`;
  const which = seed === undefined ? { seeds } : { seed };
  const results = await check(source, { ...which, jobs, signal, reproduce, onWarning: leaveToRemarks });
  // The lines are those of the generated scenario, which the user never sees.
  const remarks = results.flatMap(({ diagnostics }) => diagnostics).map((each) => ({ ...each, line: null }));
  printRemarks(name, remarks);
}
