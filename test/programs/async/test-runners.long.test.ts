import { symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import * as vitest from 'vitest';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.ts';
import { oneOf, PLAIN_PASS, registerWith, type Settings, sweepCase } from './register.ts';
import { scenarioOf, simulate } from './simulate.ts';

const ASSERTION = "assert(await keepsWrite(), 'the write was lost');";
const BODY = `async () => { ${ASSERTION} }`;

const TESTS = {
  'a test of node:test': `test('keeps a write', ${BODY});`,
  'a test with the default export of node:test': `defaultTest('keeps a write', ${BODY});`,
  'a suite of Vitest': `describe('the register', () => it('keeps a write', ${BODY}));`,
  'a test with fixtures': `it.extend({ n: 1 })('keeps a write', ${BODY});`,
  'a test for each row': `it.for([1])('keeps a write', ${BODY});`,
  'a test in a suite for each row': `describe.for([1])('the register', () => it('keeps a write', ${BODY}));`,
  'a simulation': `simulation('keeps a write', { hosts: {} }, ${BODY});`,
};

const directory = registerWith(`
  import defaultTest, { after, test } from 'node:test';
  import { simulation } from 'splitbrain/node-test';
  import { describe, it, vi } from 'vitest';
  ${oneOf({ ...TESTS, hook: `after(() => {}); ${ASSERTION}`, mock: 'vi.fn();' })}`);
symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'), 'junction');
const sweep = (name: string, settings?: Settings) => sweepCase(directory, name, settings);

describe("a scenario's program", () => {
  it.each(Object.keys(TESTS))('is inconclusive if it defines %s', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject({
      verdict: 'inconclusive',
      remarks: expect.stringMatching(/cannot run the tests of node:test or Vitest.*run that file with the test runner/),
    });
  });

  it('is inconclusive if it uses a mock', async () => {
    expect((await sweep('mock')).remarks).toContain('vi.fn is not simulated');
  });

  it('is judged by its top-level assertions if it only adds a hook', async () => {
    expect(await sweep('hook', { forgets: true })).toMatchObject({
      verdict: 'fail',
      failure: expect.stringContaining('the write was lost'),
    });
    expect(await sweep('hook')).toEqual(PLAIN_PASS);
  });
});

const nodeTest = createRequire(import.meta.url)('node:test');

/** The arguments of the modifiers that are called before the test or the suite is named. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  each: '([1])',
  for: '([1])',
  skipIf: '(false)',
  runIf: '(true)',
  extend: "('n', () => 1)",
  override: '({ n: 1 })',
  scoped: '({ n: 1 })',
};

/** The members that define neither a test, nor a suite, nor a hook. */
const OTHER_MEMBERS = ['length', 'name', 'prototype', 'fn', 'run', 'mock', 'snapshot', 'assert', 'getTestContext'];

/** Returns code that calls each member of an installed runner's function, and asserts that only suites are entered. */
function callsOf(name: string, real: object): string {
  const members = Object.getOwnPropertyNames(real).filter((member) => !OTHER_MEMBERS.includes(member));
  const calls = members.map(
    (member) => `${name}.${member}${ARGUMENTS[member] ?? ''}('a', () => entered.push('${member}'));`,
  );
  const suites = name.endsWith('describe') ? members : [];
  return `const entered = []; ${calls.join('\n')} define(() => { assert.deepEqual(entered, ${JSON.stringify(suites)}); console.log('ran'); });`;
}

const USES = {
  'every member of test in Vitest': callsOf('test', vitest.test),
  'every member of describe in Vitest': callsOf('describe', vitest.describe),
  'every member of node:test': callsOf('nodeTest', nodeTest),
  'every member of describe in node:test': callsOf('node_describe', nodeTest.describe),
  'the promise of a test': "await nodeTest('a test', () => {}).then(define);",
  'a test that an async function returns': "(await (async () => test.extend({}))())('a test', () => {}); define();",
  'spread rows': "describe.each([[1, 2]])('a suite', (a, b) => b === 2 && define());",
  'whole rows': "describe.for([[1, 2]])('a suite', {}, ([a, b]) => b === 2 && define());",
  'mixed rows': "describe.each([[1, 2], 3])('a suite', (row) => row.length === 2 && define());",
  'a template': `describe.each\`
    a     | b
    \${1} | \${2}
    \${3} | \${4}\`('a suite', ({ a, b }) => a === 3 && b === 4 && define());`,
  'suites of test': "test.describe('a', () => assert.fail()); nodeTest.suite('b', () => assert.fail()); define();",
  'a suite around it that only the nodes skip':
    "test.describe('a', () => assert.fail()); node_describe('b', { skip: !process.env.SLOW }, () => define());",
  'a constant that is declared below its suite': "describe('a', () => BELOW === 1 && define()); const BELOW = 1;",
  'the order of suites in Vitest': `let order = '';
    describe('a', () => { describe('b', () => { order += 'b'; }); order += 'a'; });
    describe('c', () => order === 'fab' && define());
    order += 'f';`,
  'values that its async suite sets later': `let order = '';
    describe('a', async () => {
      define(() => order === 'ab' && console.log('ran'));
      describe('b', () => { order += 'b'; });
      await new Promise((resolve) => setTimeout(resolve, 5));
      vi.fn();
      order += 'a';
    });`,
  'other suites that never end': `describe('a', () => new Promise(() => {}));
    describe('b', async () => { await 0; describe('c', () => define()); });
    describe('d', () => new Promise(() => {}));`,
  'no hosts': "simulation('inside', {}, () => console.log('ran'));",
  'the order of suites in node:test':
    "let isLate = false; node_describe('a', () => isLate || define()); isLate = true;",
  'a mock function in a suite': "describe('a', () => { vi.fn().mockReturnValue(1); define(); });",
  'a function as a name': 'describe(assert.fail, () => define());',
  'the argument of a suite': "describe('a suite', (test) => { test('a test', () => {}); define(); });",
  'nested async suites':
    "describe('a', async () => { await 0; describe('b', async () => { await new Promise(setImmediate); define(); }); });",
  'assertions of types': 'expectTypeOf(1).not.toBeString(); assertType(1); define();',
  'settings of snapshots':
    'expect.addSnapshotSerializer({}); nodeTest.snapshot.setResolveSnapshotPath(String); define();',
  'a custom assertion': "nodeTest.assert.register('isEven', () => {}); define();",
  'mock functions': 'vi.fn().mockReturnValue(1); node_mock.fn(); vitest.setConfig({}); define();',
  'a matcher that Vitest adds with extend': 'expect([1]).toEqual([expect.toBeOneOf([1, 2])]); define();',
  'a hoisted value': 'if (vi.hoisted(() => 1) === 1) define();',
};
const REPLACEMENTS = {
  'vi.mock': "vi.mock('./server.mjs'); define();",
  'mock.timers.enable': 'node_mock.timers.enable(); define();',
};
const UNSUPPORTED = {
  'creates a mock': 'define(() => vi.fn());',
  'uses test.mock': "define(() => nodeTest.mock.method(Math, 'abs'));",
  'calls a mock': 'define(vi.fn());',
  'calls a mock of its suite': "describe('a', () => define(vi.fn()));",
  'reads a mock': 'const { calls } = vi.fn().mock; define(() => assert.equal(calls.length, 0));',
  'asserts on a mock': 'const spy = vi.fn(); define(() => expect(spy).not.toHaveBeenCalled());',
  'leaves assertions to the runner': 'define(() => onTestFinished(() => assert.fail()));',
  'compares a snapshot': "define(() => expect(1).toMatchInlineSnapshot('1'));",
  'is defined inside a test': "nodeTest('a test', () => define());",
  'is defined inside test.describe': "nodeTest.describe('a suite', () => define());",
};
const later = (value: string) => `sim.sleep(5).then(() => ${value})`;
/** Each is true if EXPECTED is 1. */
const ASYNC_ASSERTIONS = {
  resolves: `expect(${later('1')}).resolves.toBe(+process.env.EXPECTED)`,
  'resolves.not': `expect(${later('2')}).resolves.not.toBe(+process.env.EXPECTED)`,
  rejects: `expect(${later('Promise.reject(1)')}).rejects.toBe(+process.env.EXPECTED)`,
};
const STARTS = Object.fromEntries(
  Object.entries(ASYNC_ASSERTIONS).flatMap(([name, code]) => [
    [`unawaited ${name}`, `define((sim) => void ${code});`],
    [`awaited ${name}`, `define(async (sim) => { const early = ${code}; await sim.sleep(1); await early; });`],
    [`returned ${name}`, `define((sim) => ${code});`],
    [`late ${name}`, `define((sim) => void setTimeout(() => ${code}, 5));`],
  ]),
);
const DUPLICATES = {
  'a suite of Vitest': "define(); describe('a', () => define());",
  'a suite that only the nodes skip': "define(); node_describe('a', { skip: !process.env.SLOW }, () => define());",
  'a suite of the required node:test': "define(); require('node:test').describe('a', () => define());",
};

writeFileSync(
  join(directory, 'simulation.mjs'),
  `import assert from 'node:assert';
  import nodeTest, { ${Object.keys(nodeTest).map((name) => `${name} as node_${name}`)} } from 'node:test';
  import { simulation } from 'splitbrain/vitest';
  import { ${Object.keys(vitest).filter((name) => name !== 'assert')} } from 'vitest';
  const define = (body = () => console.log('ran')) => simulation('inside', { hosts: {} }, body);
  if (process.env.CASE === 'exports') {
    for (const each of [${Object.keys(vitest)}, ${Object.keys(nodeTest).map((name) => `node_${name}`)}]) assert(each);
    define();
  } else ${oneOf({ ...USES, ...REPLACEMENTS, ...UNSUPPORTED, ...STARTS, ...DUPLICATES })}`,
);

/** Runs one seed of the scenario that `simulation` generates, without starting a test runner. */
async function outcomeOf(name: string, env: object = {}) {
  const scenario = await scenarioOf(directory, {
    protocol: { main: { test: './simulation.mjs' }, env: { CASE: name, ...env }, options: { simulation: 'inside' } },
    run: { for: '1s', settle: 0, tests: ['test'] },
  });
  const { result, output } = simulate(scenario);
  const failure = result.violations[0]?.message;
  return { verdict: result.verdict, failure, output, warnings: result.warnings ?? [] };
}

describe('a simulation', () => {
  const RAN = { verdict: 'pass', output: ['ran'], warnings: [] };

  it('runs if its file imports every export of both runners', async () => {
    expect(await outcomeOf('exports')).toEqual(RAN);
  });

  it.each(Object.keys(USES))('runs if its file uses %s', async (name) => {
    expect(await outcomeOf(name)).toEqual(RAN);
  });

  it.each(Object.keys(REPLACEMENTS))('warns that %s does not apply to it', async (name) => {
    expect(await outcomeOf(name)).toEqual({ ...RAN, warnings: [expect.stringContaining(`${name} does not apply`)] });
  });

  it.each(Object.keys(UNSUPPORTED))('is inconclusive if it %s', async (name) => {
    expect((await outcomeOf(name)).verdict).toBe('inconclusive');
  });

  it.each(Object.keys(ASYNC_ASSERTIONS))('fails if it does not await %s, even if that is true', async (name) => {
    expect((await outcomeOf(`unawaited ${name}`, { EXPECTED: 1 })).failure).toContain('was not awaited');
    expect((await outcomeOf(`unawaited ${name}`, { EXPECTED: 2 })).failure).toContain('AssertionError');
  });

  it.each(Object.keys(STARTS).filter((name) => !name.startsWith('unawaited')))(
    'fails only if its %s is false',
    async (name) => {
      expect((await outcomeOf(name, { EXPECTED: 2 })).verdict).toBe('fail');
      expect((await outcomeOf(name, { EXPECTED: 1 })).verdict).toBe('pass');
    },
  );

  it.each(Object.keys(DUPLICATES))('fails if %s repeats its name', async (name) => {
    expect((await outcomeOf(name)).verdict).toBe('fail');
  });
});
