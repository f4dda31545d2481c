// Measures how quickly a hunt finds each planted bug:
//   npm run hunt-bugs -- [protocol …] [--bug NAME …] [--all-properties] [--cap SECONDS] [--bail]
// Only end-to-end properties are checked, unless `--all-properties` is given. Each hunt lasts `--cap` CPU seconds
// (default: 10), and gives the failing seeds per CPU second with a 95% interval. With `--bail`, it ends at the first
// failure and gives only its time. `--none 600` instead fuzzes the correct protocols with all
// properties for 600 CPU seconds each, which should find nothing.
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { withoutPause } from '../src/core/runner/turns.ts';
import { defaultRegistry } from '../src/operations/default-registry.ts';
import { protocols } from '../src/protocols/registry.ts';
import { BaseScenario } from '../src/tools/hunt/generate/base-scenario.ts';
import { endsScenario, runGenerated, versionOf } from '../src/tools/hunt/generate/hunt-job.ts';
import { probe } from '../src/tools/hunt/generate/probe.ts';
import { SEEDS_PER_SCENARIO } from '../src/tools/hunt/generate/result.ts';
import { ScenarioGenerator } from '../src/tools/hunt/generate/scenario-generator.ts';
import { isVacuous } from '../src/tools/hunt/generate/tally.ts';
import { endToEndProperties, invisibleBugs } from './end-to-end.js';
import { chosenProtocols } from './run-report.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    cap: { type: 'string', default: '10' },
    none: { type: 'string' },
    bug: { type: 'string', multiple: true, default: [] },
    name: { type: 'string', default: 'hunt' },
    bail: { type: 'boolean', default: false },
    'all-properties': { type: 'boolean', default: false },
    help: { type: 'boolean' },
  },
});
if (values.help) {
  console.log(/^(\/\/.*\n)+/.exec(readFileSync(import.meta.filename, 'utf8'))[0].replace(/^\/\/ /gm, ''));
  process.exit();
}
const isEndToEnd = !values['all-properties'] && values.none === undefined;

const cpuSeconds = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};

/** Removes the properties that inspect the state of servers. */
function checked(scenario) {
  if (!isEndToEnd || scenario === undefined) return scenario;
  const visible = endToEndProperties(scenario.protocol);
  const only = (expectations) => expectations.filter(({ property }) => visible.includes(property));
  const { expect } = scenario;
  return { ...scenario, expect: { ...expect, always: only(expect.always), eventually: only(expect.eventually) } };
}

/** Returns the result of interruptible work, or null if the CPU time reaches `limit` first. */
function resultBy(limit, work) {
  for (let turn = work.next(); cpuSeconds() <= limit; turn = work.next()) {
    if (turn.done) return turn.value.result;
  }
  return null;
}

/** Yields runs until the CPU time limit is reached. The time includes the probe. */
function* runs(protocol, bug, name, cap) {
  const start = cpuSeconds();
  const fixed = { scenario: 'hunt', protocol: { use: protocol.name }, ...(bug === null ? {} : { bug }) };
  const base = new BaseScenario(fixed, 'hunt.yaml', defaultRegistry());
  const profile = withoutPause(probe(base));
  const generator = new ScenarioGenerator(base, { name, profile });
  for (let seed = 1; ; seed += 1) {
    const generated = generator.of(seed);
    const reduced = {
      screening: checked(generated.screening),
      confirmation: generated.confirmation && (() => ({ scenario: checked(generated.confirmation().scenario) })),
      get scenario() {
        return checked(generated.scenario);
      },
    };
    // A planted bug can cause a flood of messages, so that one seed would take much longer than the limit.
    const result = resultBy(start + cap, runGenerated(reduced, seed, { strict: false }));
    if (result === null) return;
    const seconds = cpuSeconds() - start;
    if (isVacuous(result)) continue;
    yield { seconds, seed, result, generated };
    // As in a real hunt, a seed that a checker cannot decide ends its scenario.
    if (endsScenario(result)) seed = Math.ceil(seed / SEEDS_PER_SCENARIO) * SEEDS_PER_SCENARIO;
  }
}

/** Continues after a failure, so that one long hunt reports all of them. Each printed document is a valid scenario. */
function huntCorrect(protocol, cap) {
  const counts = { pass: 0, fail: 0, inconclusive: 0 };
  for (const { seed, result, generated } of runs(protocol, null, values.name, cap)) {
    counts[result.verdict] += 1;
    if (result.verdict === 'pass') continue;
    process.exitCode = 1;
    const [{ property, message, why }] = [...result.violations, ...result.inconclusive];
    const { kind } = generated;
    const { document } = versionOf(generated, result.version);
    console.log(`${protocol.name}, seed ${seed} (${kind}), ${result.verdict}: ${property}: ${message ?? why}`);
    console.log(JSON.stringify({ ...document, run: { ...document.run, seeds: [seed] } }));
  }
  const { pass, fail, inconclusive } = counts;
  console.log(`${protocol.name}: ${pass} passed, ${fail} failed, ${inconclusive} inconclusive in ${cap} CPU seconds`);
}

function measure(protocol, { name }, cap) {
  const failures = [];
  for (const run of runs(protocol, name, `${values.name} 1`, cap)) {
    if (run.result.verdict === 'fail') failures.push(run);
    if (values.bail && failures.length > 0) break;
  }
  const countBy = (keyOf) => {
    const counts = new Map();
    for (const run of failures) counts.set(keyOf(run), (counts.get(keyOf(run)) ?? 0) + 1);
    return counts;
  };
  return {
    seconds: failures[0]?.seconds ?? Number.POSITIVE_INFINITY,
    rate: values.bail ? '–' : rateOf([...countBy((run) => run.generated).values()], cap),
    finds: [...countBy((run) => run.generated.kind)].map(([kind, count]) => `${kind} ${count}`),
  };
}

/**
 * Formats a rate with its 95% interval. Seeds of one scenario tend to fail together, so the variance is that of a
 * compound Poisson process over scenarios. Without a failure, the upper bound is three events in the whole time.
 */
function rateOf(failuresByScenario, seconds) {
  const total = failuresByScenario.reduce((sum, count) => sum + count, 0);
  const shown = (count) => Number((count / seconds).toPrecision(2));
  if (total === 0) return `0 (0–${shown(3)})`;
  const factor = Math.exp((1.96 * Math.hypot(...failuresByScenario)) / total);
  return `${shown(total)} (${shown(total / factor)}–${shown(total * factor)})`;
}

const cap = Number(values.cap);
const counts = { found: 0, measured: 0, invisible: 0 };
for (const protocol of chosenProtocols(protocols, positionals)) {
  if (values.none !== undefined) {
    huntCorrect(protocol, Number(values.none));
    continue;
  }
  const bugs = protocol.bugs.filter(({ name }) => values.bug.length === 0 || values.bug.includes(name));
  if (bugs.length === 0) continue;
  console.log(
    `\n### ${protocol.name}\n\n| bug | first failure (CPU s) | failing seeds per CPU s | failing seeds by kind of scenario |\n|---|---|---|---|`,
  );
  for (const bug of bugs) {
    const reason = isEndToEnd && !values.bug.includes(bug.name) ? invisibleBugs[protocol.name]?.[bug.name] : undefined;
    if (reason !== undefined) {
      counts.invisible += 1;
      console.log(`| \`${bug.name}\` | not measured | – | ${reason} |`);
      continue;
    }
    const { seconds, rate, finds } = measure(protocol, bug, cap);
    counts.measured += 1;
    if (seconds <= cap) counts.found += 1;
    const time = seconds <= cap ? seconds.toFixed(2) : `> ${cap}`;
    console.log(`| \`${bug.name}\` | ${time} | ${rate} | ${[...finds].join(', ') || '–'} |`);
  }
}
if (counts.measured > 0) console.log(`\nFound ${counts.found} of ${counts.measured} within ${cap} CPU seconds each.`);
if (counts.invisible > 0) console.log(`${counts.invisible} more cannot give a client a wrong result or stall it.`);
