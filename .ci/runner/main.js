// @ts-check
// The order of the stages of `.ci/run`. It starts before `npm ci`, so these modules import only Node's own.
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { reportCosts } from './costs.js';
import { digestOfRun, Journal } from './journal.js';
import { inGroups, planOf } from './plan.js';
import { Stages } from './stages.js';

const INSTALL_EMULATORS =
  '.ci/platforms/arm64-node --version && .ci/platforms/windows node --version && .ci/platforms/windows --stop';

const root = process.cwd();
const args = process.argv.slice(2);
const plan = planOrExit();
const stages = new Stages();
/** The files of the group `programs` wait while this file exists. */
const installing = join(stages.scratch, 'installing');

/** @param {string} part */
const wants = (part) => plan.parts.includes(part);

function planOrExit() {
  try {
    return planOf(root, args);
  } catch (error) {
    console.error(/** @type {Error} */ (error).message);
    process.exit(2);
  }
}

/** The two installers take turns, because both use apt. */
async function installOtherPrograms() {
  writeFileSync(installing, '');
  if (wants('programs')) await stages.run('install: other programs', ['.ci/install-programs']);
  rmSync(installing);
  if (wants('platforms')) await stages.run('install: emulators', ['sh', '-c', INSTALL_EMULATORS]);
}

async function installAndBuild() {
  const modifiedMs = (/** @type {string} */ file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  // npm writes this file at the end of an installation, which builds all but the declarations.
  const isInstalled = modifiedMs('node_modules/.package-lock.json') > modifiedMs('package-lock.json');
  if (!isInstalled) await stages.run('install: npm ci', ['npm', 'ci']);
  await stages.run('build', ['npm', 'run', 'build']);
}

async function checkCode() {
  if (!wants('quick')) return;
  await stages.run('check: lint', ['npm', 'run', 'lint']);
  await stages.run('check: types', ['npm', 'run', 'typecheck']);
}

/**
 * @param {Journal} journal
 * @param {readonly string[]} files
 */
function unfinished(journal, files) {
  return files.filter((file) => !journal.resumed.has(file));
}

/** @param {Journal} journal */
async function testUnits(journal) {
  const all = inGroups(plan.files, ['unit']);
  const files = unfinished(journal, all);
  if (files.length === 0) return;
  const filters = files.length === all.length ? [] : ['--', ...files];
  await stages.run('test: npm test', ['npm', 'test', ...filters], { CI_JOURNAL: journal.path });
}

/** @param {Journal} journal */
async function testOtherGroups(journal) {
  const groups = ['quick', 'long', 'programs'].filter(wants);
  const files = unfinished(journal, inGroups(plan.files, groups));
  if (files.length === 0) return;
  const projects = groups.map((group) => `--project=${group}*`);
  const variables = { CI_JOURNAL: journal.path, CI_INSTALLING: installing };
  // Many of these tests wait for a browser or a server, so one more worker than cores keeps the cores busy.
  const options = [...projects, `--maxWorkers=${availableParallelism() + 1}`];
  await stages.run(`test: ${groups.join(', ')}`, ['node_modules/.bin/vitest', 'run', ...options, ...files], variables);
}

/** @param {Promise<void>} installation */
async function testPlatforms(installation) {
  await installation;
  if (wants('platforms')) await stages.run('test: platforms', ['.ci/platforms/same-runs']);
}

for (const note of plan.notes) console.log(note);
const installation = installOtherPrograms();
await installAndBuild();

const journal = new Journal(root, digestOfRun(root, args, process.env));
const resumedNote = `${journal.resumed.size} of ${plan.files.length} test files were taken from an interrupted run.`;
if (journal.resumed.size > 0) console.log(resumedNote);
await Promise.all([testUnits(journal), checkCode()]);
await Promise.all([testOtherGroups(journal), testPlatforms(installation)]);

const results = journal.results();
journal.remove();
reportCosts(results);
if (journal.resumed.size > 0) console.log(resumedNote);
const missing = plan.files.filter((file) => !results.some((result) => result.file === file));
if (missing.length > 0) stages.fail(`test files without a result: ${missing.length}, such as ${missing[0]}`);
if (plan.caveat !== null) console.log(plan.caveat);
const passed = results.reduce((sum, result) => sum + result.passed, stages.passed);
const failed = results.reduce((sum, result) => sum + result.failed, stages.failed);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
