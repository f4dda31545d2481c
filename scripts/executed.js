// Counts the code executed per event: `node scripts/executed.js raft/leader-crash.yaml`. The count is the sum over all
// blocks of their length in characters times their execution count from V8's coverage. It does not depend on the
// machine or its load, and needs no other tools. It excludes work inside V8, such as garbage collection and array and
// map operations. Without arguments, it counts the scenarios of bench/budget.json and fails if one exceeds its budget.
import { existsSync, readFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { root } from './root.js';

// Optimised code does not count all its calls.
setFlagsFromString('--no-opt');
setFlagsFromString('--no-maglev');
const { defaultRegistry, loadScenarios, runSeed } = await import('../dist/index.js');

const SEEDS = 3;
const budget = JSON.parse(readFileSync(join(root, 'bench/budget.json'), 'utf8'));
const given = process.argv.slice(2);

const session = new Session();
session.connect();
await session.post('Profiler.enable');
// Each reading resets the counters.
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
for (const file of given.length > 0 ? given : Object.keys(budget.scenarios)) {
  const path = join(root, 'scenarios', file);
  if (!existsSync(path)) {
    console.error(`There is no scenarios/${file}.`);
    process.exit(2);
  }
  const text = readFileSync(path, 'utf8');
  const [scenario] = loadScenarios({ file, text, registry: defaultRegistry() }).scenarios;
  // Loading is not part of the count.
  await session.post('Profiler.takePreciseCoverage');
  let events = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) events += runSeed(scenario, seed).result.events;
  const { result } = await session.post('Profiler.takePreciseCoverage');
  const functions = result.filter(({ url }) => url.includes('/dist/')).flatMap((script) => script.functions);
  const calls = functions.reduce((sum, { ranges }) => sum + ranges[0].count, 0);
  const executed = functions.reduce((sum, { ranges }) => sum + lengthOf(ranges), 0);
  const [characters, called] = [executed / events, calls / events].map((count) => count.toFixed(1));
  console.log(`${file}: ${characters} characters of code and ${called} calls per event`);
  if (given.length === 0 && executed / events > budget.scenarios[file]) {
    console.error(
      `${file} exceeds its budget of ${budget.scenarios[file]}. Reduce the cost, or raise the budget in bench/budget.json`,
    );
    console.error('in a separate commit that gives the reason.');
    process.exitCode = 1;
  }
}
session.disconnect();

/** A function's ranges are ordered from outermost to innermost. A nested range overrides the count of its parent. */
function lengthOf(ranges) {
  const around = [];
  let sum = 0;
  for (const range of ranges) {
    while (around.length > 0 && around.at(-1).endOffset <= range.startOffset) around.pop();
    const length = range.endOffset - range.startOffset;
    sum += length * (range.count - (around.at(-1)?.count ?? 0));
    around.push(range);
  }
  return sum;
}
