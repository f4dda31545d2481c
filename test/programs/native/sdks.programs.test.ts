import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { find, isSupported, replayIn, scenario } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const PYTHON = `import sys
from antithesis.assertions import always, reachable, sometimes, unreachable
from antithesis.lifecycle import send_event, setup_complete
setup_complete({})
send_event("started", {})
sometimes(True, "retried", {})
sometimes(False, "timed out", {})
reachable("recovered", {})
always(sys.argv[1] != "always", "the balance is kept", {"balance": -1})
if sys.argv[1] == "unreachable": unreachable("the log is damaged", {})
`;

const GO = `package main
import ("os"; "github.com/antithesishq/antithesis-sdk-go/assert"; "github.com/antithesishq/antithesis-sdk-go/lifecycle")
func main() {
  lifecycle.SetupComplete(nil)
  lifecycle.SendEvent("started", nil)
  assert.SometimesGreaterThan(2, 1, "retried", nil)
  assert.Sometimes(false, "timed out", nil)
  assert.Reachable("recovered", nil)
  assert.Always(os.Args[1] != "always", "the balance is kept", map[string]any{"balance": -1})
  if os.Args[1] == "unreachable" { assert.Unreachable("the log is damaged", nil) }
}
`;

/** Each function installs an SDK, and returns the command and the fields with which its program runs. */
const INSTALLERS = {
  python3(directory: string) {
    writeFileSync(join(directory, 'main.py'), PYTHON);
    execFileSync('python3', ['-m', 'pip', 'install', '--target', directory, 'antithesis==0.4.0'], { stdio: 'pipe' });
    return { command: ['python3', `${directory}/main.py`], fields: { mounts: [directory] } };
  },
  go(directory: string) {
    writeFileSync(join(directory, 'main.go'), GO);
    writeFileSync(join(directory, 'go.mod'), 'module example.com/sdk\n\ngo 1.25\n');
    execFileSync('go', ['get', 'github.com/antithesishq/antithesis-sdk-go@v0.9.0'], { cwd: directory, stdio: 'pipe' });
    return { command: [directory], fields: {} };
  },
};

for (const [language, install] of Object.entries(INSTALLERS)) {
  describe.runIf(isSupported && find(language))(`the Antithesis SDK for ${language}`, () => {
    let program: ReturnType<typeof install>;
    beforeAll(() => {
      const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
      program = install(directory);
      return () => rmSync(directory, { recursive: true });
    });
    const run = (broken: string, protocol: object = { ready: 'setup_complete' }) =>
      replay(scenario([...program.command, broken], { protocol: { ...program.fields, ...protocol } }));

    it('reports readiness and marks', async () => {
      const { verdict, marks } = await run('nothing');
      expect(verdict).toBe('pass');
      expect(marks).toEqual(expect.arrayContaining(['ready', 'retried', 'recovered']));
      expect(marks).not.toContain('timed out');
    });

    it.each([
      ['always', /^n1 violated 'the balance is kept' at .*main\.\w+:9 with \{"balance":-1\}/],
      ['unreachable', /^n1 violated 'the log is damaged' at .*main\.\w+:10/],
    ])('names a violated %s, with its place and details', async (broken, message) => {
      expect((await run(broken)).violations).toMatchObject([
        { property: 'assertions', message: expect.stringMatching(message) },
      ]);
    });

    it('checks the assertions of a program whose scenario does not mention events', async () => {
      expect((await run('always', {})).violations).toMatchObject([{ property: 'assertions' }]);
      expect((await run('nothing', {})).verdict).toBe('pass');
    });

    it('ignores the assertions that the scenario discards', async () => {
      expect((await run('always', { env: { ANTITHESIS_SDK_LOCAL_OUTPUT: '/dev/null' } })).verdict).toBe('pass');
    });

    it('is inconclusive if nothing reads its assertions', async () => {
      const { inconclusive } = await run('always', { env: { ANTITHESIS_SDK_LOCAL_OUTPUT: 'records.jsonl' } });
      expect(inconclusive[0]?.why).toContain("Remove ANTITHESIS_SDK_LOCAL_OUTPUT from 'env'");
    });

    it.runIf(language === 'python3')('is also read from standard output', async () => {
      const { violations } = await run('always', { env: { ANTITHESIS_SDK_LOCAL_OUTPUT: '/dev/stdout' } });
      expect(violations).toMatchObject([{ property: 'assertions' }]);
    });
  });
}
