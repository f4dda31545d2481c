import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.js';
import { oneOf, PLAIN_PASS, registerWith, type Settings, sweepCase } from './register.js';

const ASSERTION = "assert(await keepsWrite(), 'the write was lost');";
const BODY = `async () => { ${ASSERTION} }`;

const TESTS = {
  'a test of node:test': `test('keeps a write', ${BODY});`,
  'a test with the default export of node:test': `defaultTest('keeps a write', ${BODY});`,
  'a suite of Vitest': `describe('the register', () => it('keeps a write', ${BODY}));`,
  'a simulation': `simulation('keeps a write', { hosts: {} }, ${BODY});`,
};

const directory = registerWith(`
  import defaultTest, { after, test } from 'node:test';
  import { simulation } from 'splitbrain/node-test';
  import { describe, it } from 'vitest';
  ${oneOf({ ...TESTS, hook: `after(() => {}); ${ASSERTION}` })}`);
symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'), 'junction');
const sweep = (name: string, settings?: Settings) => sweepCase(directory, name, settings);

describe("a scenario's program", () => {
  it.each(Object.keys(TESTS))('is inconclusive if it defines %s', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject({
      verdict: 'inconclusive',
      remarks: expect.stringMatching(/cannot run the tests of node:test or Vitest.*run that file with the test runner/),
    });
  });

  it('is judged by its top-level assertions if it only adds a hook', async () => {
    expect(await sweep('hook', { forgets: true })).toMatchObject({
      verdict: 'fail',
      failure: expect.stringContaining('the write was lost'),
    });
    expect(await sweep('hook')).toEqual(PLAIN_PASS);
  });
});
