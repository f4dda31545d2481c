// Shrinks a failing run of every planted bug: `node scripts/shrink-bugs.js [protocol …] [--bug NAME] [--seeds N]`. The runs come
// from the gallery, or from random faults where no scenario shows the bug within N seeds (30 where nothing is said).
// Prints the size of each result. Exits with 1 unless each result is minimal, meaning that
// removing any one fault makes the run pass.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runSeed } from '../src/core/runner/run.ts';
import { documentOf, loadScenarios } from '../src/core/scenario/index.ts';
import { defaultRegistry } from '../src/operations/default-registry.ts';
import { ShrinkSearch } from '../src/operations/jobs/shrink/shrink.ts';
import { protocols } from '../src/protocols/registry.ts';
import { diagnose } from '../src/report/index.ts';
import { root } from './root.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { bug: { type: 'string' }, seeds: { type: 'string', default: '30' } },
});
const seeds = Number(values.seeds);
const MAX_RUNS = 30_000;

/** Returns the scenarios that may expose a protocol's bugs, bundled ones first. */
function candidatesOf({ name }) {
  const folder = join(root, 'scenarios', name);
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.yaml')) : [];
  const random = `scenario: random-faults\nprotocol: ${name}\nrun: { for: 6s, settle: 2s }\nnemesis: default\n`;
  return [
    ...files.map((file) => ({ file: `scenarios/${name}/${file}`, text: readFileSync(join(folder, file), 'utf8') })),
    { file: 'random faults', text: random },
  ];
}

/**
 * Returns a file's base variant with the bug enabled, checked against the property that must catch it. Returns null if
 * that property cannot be checked.
 */
function withBug(candidate, bug) {
  const registry = defaultRegistry();
  const named = loadScenarios({ ...candidate, registry, bug: bug.name, overrides: [], variant: null }).scenarios;
  const base = named.find(({ expect }) => expect.violated.length === 0);
  if (base === undefined) return null;
  const document = documentOf({ ...candidate, registry, bug: bug.name, overrides: [], variant: base.variant });
  const asked = [
    { always: [bug.caughtBy], eventually: [] },
    { always: [] },
    { always: [], eventually: [bug.caughtBy] },
  ];
  for (const expect of asked) {
    const { matrix: _matrix, variants: _variants, ...rest } = document ?? {};
    const judged = {
      ...rest,
      expect: expect.eventually ? expect : { ...expect, eventually: document?.expect?.eventually },
    };
    const [scenario] = loadScenarios({ file: candidate.file, text: JSON.stringify(judged), registry }).scenarios;
    const isAsked = (each) => each === bug.caughtBy || each?.property === bug.caughtBy;
    if (scenario === undefined) continue;
    if (judged.expect.always.some(isAsked) || scenario.expect.eventually.some(isAsked))
      return { document: judged, scenario };
  }
  return null;
}

/** Returns the first failing run, trying every file with one seed before moving to the next seed. */
function findFailing(protocol, bug) {
  const subjects = candidatesOf(protocol).flatMap((candidate) => {
    const found = withBug(candidate, bug);
    return found === null ? [] : [{ ...found, file: candidate.file }];
  });
  for (let seed = 1; seed <= seeds; seed += 1) {
    for (const subject of subjects) {
      const { violations } = runSeed(subject.scenario, seed).result;
      if (violations.some(({ property }) => property === bug.caughtBy)) return { ...subject, seed };
    }
  }
  return null;
}

function shrinkOne(protocol, bug) {
  const failing = findFailing(protocol, bug);
  if (failing === null) return null;
  const registry = defaultRegistry();
  const search = new ShrinkSearch({ ...failing, strict: false, registry, maxRuns: MAX_RUNS });
  search.run();
  const { before, after, end } = search.found;
  const run = (document) => {
    const [scenario] = loadScenarios({
      file: 'shrunk.yaml',
      text: JSON.stringify(document),
      registry,
    }).scenarios;
    return { scenario, ...runSeed(scenario, after.seed, { record: true }) };
  };
  const { scenario, result, record } = run(after.document);
  const violation = result.violations.find(({ property }) => property === after.violation.property);
  const faults = after.document.faults ?? [];
  const needed = faults.filter((_, index) => {
    const { result: without } = run({ ...after.document, faults: faults.toSpliced(index, 1) });
    return without.violations.length === 0;
  });
  const rows = diagnose(record.trace, violation, result.faults, scenario.protocol.leaderRole).timeline.length;
  return { failing, before, after, faults: faults.length, needed: needed.length, rows, isMinimal: end === 'minimal' };
}

function rowOf(bug, { failing, before, after, faults, needed, rows, isMinimal }) {
  const events = `${before.result.events} → ${after.result.events}`;
  const where = `${failing.file.replace(/^scenarios\//, '').replace(/\.yaml$/, '')}, ${failing.seed}`;
  const story = isMinimal ? `${rows}` : `${rows} (timed out)`;
  const all = needed === faults ? 'yes' : `${needed} of ${faults}`;
  return `| \`${bug.name}\` | ${after.violation.property} | ${where} | ${before.result.faults.length} → ${faults} | ${events} | ${story} | ${all} |`;
}

function median(numbers) {
  const sorted = numbers.toSorted((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)];
}

const done = [];
const silent = [];
for (const protocol of protocols) {
  if (positionals.length > 0 && !positionals.includes(protocol.name)) continue;
  const bugs = (protocol.bugs ?? []).filter(({ name }) => values.bug === undefined || name === values.bug);
  if (bugs.length === 0) continue;
  console.log(`\n### ${protocol.name}\n`);
  console.log('| bug | violated | from scenario, seed | faults | events | counterexample rows | each fault needed |');
  console.log('|---|---|---|---|---|---|---|');
  for (const bug of bugs) {
    const shrunk = shrinkOne(protocol, bug);
    if (shrunk === null) silent.push(`${bug.name} (${protocol.name})`);
    else done.push(shrunk);
    console.log(shrunk === null ? `| \`${bug.name}\` | – | not shown in ${seeds} seeds | | | | |` : rowOf(bug, shrunk));
  }
}
const shown = (name) => done.map((each) => each[name]);
console.log(`\n${done.length} bugs: median ${median(shown('faults'))} faults and ${median(shown('rows'))} rows.`);
if (silent.length > 0) console.log(`Not shown: ${silent.join(', ')}.`);
if (done.some(({ faults, needed }) => faults !== needed)) process.exitCode = 1;
