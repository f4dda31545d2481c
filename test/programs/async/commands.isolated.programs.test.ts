import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { dependenciesOf } from '../../../src/operations/load/project/dependencies.ts';
import { library } from '../../api/built.ts';
import { sharedDirectoryWith, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { missing, visit } from '../../web/browser.ts';
import { program, project } from './simulate.ts';

/** Fails if a node restarts, and sends values that would reveal the machine's time zone and locale. */
const files = {
  'main.ts': program(`if (node.disk.get('started')) throw new Error('restarted');
    await node.disk.set('started', true);
    globalThis.own = node.name;
    const date = new Date(2025, 5, 1, 12);
    console.log(String(date), new Date('2025-06-01T12:00').getHours(), (1234.5).toLocaleString(), new Intl.DateTimeFormat().format());
    node.http(async (request) => new Response(await request.text()));
    const net = await import('node:net');
    net.createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);
    await sleep(Math.random() * 100 + date.getTime() % 97 + (typeof navigator === 'undefined' ? 0 : 50));
    net.connect(7, node.peers[0]).on('error', () => {}).end(own).resume();
    await fetch('http://' + node.peers[0], { method: 'POST', body: own }).catch(() => {});
    await sleep(own === node.name ? 1 : 2);`),
  'test.yaml': `scenario: test
protocol: { main: ./main.ts }
run: { for: 1s, settle: 1s, seeds: 1..4 }
faults: [{ at: 300ms, isolate: n2, for: 100ms }, { at: 500ms, restart: n1 }]`,
};

const restarting = sharedDirectoryWith(files);

it('gives the same runs for any number of workers, time zone and locale', () => {
  const directory = restarting;
  const hashesWith = (jobs: string, environment: Record<string, string>) => {
    const args = ['run', 'test.yaml', '--set', 'faults=[]', '--strict', '--reporter', 'ndjson', '--jobs', jobs];
    return splitbrain(args, { directory, environment }).stdout.match(/"(payloadH|h)ash":"\w+"/g);
  };
  const hashes = hashesWith('1', { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' });
  expect(hashes!.length).toBeGreaterThanOrEqual(4);
  expect(hashesWith('2', { TZ: 'Asia/Kathmandu', LC_ALL: 'de_DE.UTF-8' })).toEqual(hashes);
});

it('replays console output with its node and time', () => {
  const environment = { TZ: 'Asia/Kathmandu', LC_ALL: 'de_DE.UTF-8' };
  const { stdout } = splitbrain(['replay', 'test.yaml', '--seed', '1'], { directory: restarting, environment });
  expect(stdout.replace(/\s+/g, ' ')).toMatch(
    /0\.00\d s n1 › Sun Jun 01 2025 12:00:00 GMT\+0000 \(Coordinated Universal Time\) 12 1,234\.5 1\/1\/2025/,
  );
});

it('shrinks a failure to a scenario that runs from a different directory', async () => {
  const output = join(temporaryDirectory(), 'small.yaml');
  expect(splitbrain(['shrink', 'test.yaml', '--seed', '1', '-o', output], { directory: restarting }).code).not.toBe(2);
  expect(readFileSync(output, 'utf8')).not.toMatch(/^ +- .*isolate/m);
  expect((await library.run(output, { jobs: 1 })).text).toContain('Error: restarted');
});

it('gives a test that a hunt has delayed the time to finish', () => {
  const directory = project({
    'server.js': "import http from 'node:http'; http.createServer((_, response) => response.end()).listen(80);",
    'client.js': `for (let done = 0; done < 4; ) {
      await new Promise((resolve) => setTimeout(resolve, 1000));
      done += await fetch('http://server', { signal: AbortSignal.timeout(200) }).then(() => 1, () => 0);
    }`,
    'slow.yaml': `scenario: slow
protocol: { main: { server: ./server.js, client: ./client.js } }
run: { for: 2s, tests: [client] }`,
  });
  const { code, stdout } = splitbrain(['hunt', 'slow.yaml', '--seeds', '8', '--jobs', '1'], { directory });
  expect([code, stdout]).toEqual([0, expect.stringContaining('NOTHING FOUND')]);
});

it('refuses to explore, with the reason', () => {
  const { code, stderr } = splitbrain(['explore', 'test.yaml'], { directory: restarting });
  expect([code, stderr]).toEqual([2, expect.stringContaining('a suspended function cannot be saved')]);
});

it('passes durations to the programs of a definition in milliseconds', async () => {
  const directory = project({
    'lib/main.ts': program('console.log(node.options.wait, node.options.jitter());'),
    'lib/protocol.js': `import { defineAsync } from 'splitbrain';
      export default defineAsync({ name: 'waits', about: 'Waits.', main: './main.ts', nodes: 1, options: {
        wait: { kind: 'duration', about: 'a wait', default: '1500us' },
        jitter: { kind: 'durations', about: 'a range', default: '2..3s' },
      } });`,
    'test.yaml': '{ scenario: test, protocol: ./lib/protocol.js }',
  });
  expect((await library.replay(join(directory, 'test.yaml'), { seed: 1 })).text).toMatch(/1\.5 2\d{3}/);
});

it('lists programs and their imports as dependencies, for watch mode', async () => {
  const directory = project({
    'main.ts': "import './helper.js';",
    'helper.ts': '',
    'protocol.js': "export default defineAsync({ main: './main.ts' });",
    'direct.yaml': 'protocol: { main: ./main.ts }',
    'defined.yaml': 'protocol: ./protocol.js',
  });
  const found = await dependenciesOf(['direct.yaml', 'defined.yaml'].map((name) => join(directory, name)));
  expect(found.map((each) => each.files.some((file) => file.endsWith('helper.ts')))).toEqual([true, true]);
});

it('writes an example that passes, and that fails without its await', () => {
  const directory = temporaryDirectory();
  expect(splitbrain(['new', 'demo', '--language', 'typescript'], { directory }).code).toBe(0);
  const run = (...args: string[]) => splitbrain(['run', 'demo/demo.yaml', '--jobs', '1', ...args], { directory });
  expect(run('--seeds', sized('1', '1..3'), '--deny-warnings').code).toBe(0);
  expect(run('--set', 'protocol.options.skipAwait=true', '--max-failures', '1').stdout).toMatch(/FAIL.*linearizable/s);
});

it.skipIf(missing !== null)('runs in a browser, with the same trace hash and source line', async () => {
  const directory = restarting;
  expect(splitbrain(['view', 'test.yaml', '--seed', '1', '-o', 'run.html'], { directory }).code).not.toBe(2);
  const { result } = await library.replay(join(directory, 'test.yaml'), { seed: 1 });
  const { page, troubles } = await visit(join(directory, 'run.html'));
  await page.locator('button.verdict').click();
  await page.getByText('Error: restarted').first().waitFor();
  const html = await page.locator('#app').innerHTML();
  expect(html).toContain(result!.hash);
  expect(html).toContain('main.ts:3:');
  expect(troubles).toEqual([]);
});

it.skipIf(missing !== null)("shows a program that reads the project's files in a browser", async () => {
  const main = "import { readFileSync } from 'node:fs';\nthrow new Error(readFileSync('message.txt', 'utf8'));";
  const directory = project({ ...files, 'main.ts': main, 'message.txt': 'from the project' });
  expect(splitbrain(['view', 'test.yaml', '--seed', '1', '-o', 'run.html'], { directory }).code).toBe(0);
  const { page, troubles } = await visit(join(directory, 'run.html'));
  await page.locator('button.verdict').click();
  await page.getByText('Error: from the project').first().waitFor();
  expect(troubles).toEqual([]);
});

const greeter = sharedDirectoryWith({
  'server.mjs': `import net from 'node:net';
      net.createServer((socket) => { if (Math.random() < Number(process.env.RESPONDS)) socket.end('hello'); }).listen(7);`,
  'client.mjs': `import { once } from 'node:events';
      import net from 'node:net';
      await once(net.connect(7, 'server'), 'data');`,
});

it.each([
  ['reaches its end', 1, '', 0, /^(?!.*its end).*PASS/s],
  ['never reaches its end', 0, '', 3, /did not finish in 8 seeds.*waiting at client.mjs:3:.*'run.tests'/],
  ['hangs in some seeds', 0.5, '', 3, /waiting at client.mjs:3:.*INCONCLUSIVE [1-7] of 8 seeds/],
  ['runs forever on purpose', 0, 'expect: { always: [] }', 0, /^(?!.*its end).*PASS/s],
])('judges a client script that %s', (_, responds, expectations, exitCode, output) => {
  const text = `scenario: test
protocol: { main: { server: ./server.mjs, client: ./client.mjs }, env: { RESPONDS: ${responds} } }
run: { for: 1s, settle: 0s, seeds: 1..8 }
${expectations}`;
  writeFileSync(join(greeter, 'test.yaml'), text);
  const { code, stdout, stderr } = splitbrain(['run', 'test.yaml', '--jobs', '1'], { directory: greeter });
  expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(output);
  expect(code).toBe(exitCode);
});

it('shows where the programs wait at a chosen time', () => {
  const directory = project({
    'main.mjs': `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
      async function work() { await sleep(200); }
      await Promise.all([work(), work()]);
      await sleep(200);`,
    'test.yaml': 'scenario: test\nprotocol: { main: ./main.mjs }\nnodes: 1\nrun: { for: 1s, seeds: 1 }',
  });
  const stacksAt = (time: string) => splitbrain(['replay', 'test.yaml', '--stacks', '--until', time], { directory });
  expect(stacksAt('100ms').stdout).toMatch(/2 × await\s+at main.mjs:2:\d+\s+1 × await\s+at main.mjs:3:/);
  expect(stacksAt('300ms').stdout).toMatch(/Stacks at 0.300 s\s+n1\s+1 × await\s+at main.mjs:4:\d+\n\n/);
});

it('crashes a single server under nemesis: default, but never a test, and replays that run', () => {
  const server = program(`const isRestart = node.disk.get('started');
    await node.disk.set('started', true);
    node.http(async () => new Response(isRestart ? node.name : ''));`);
  const test = program(`if (node.disk.get('started')) throw new Error('the test restarted');
    await node.disk.set('started', true);
    await sleep(9000);
    if (await fetch('http://api1').then((response) => response.text(), () => '')) throw new Error('the server restarted');`);
  const yaml = `scenario: test
protocol: { main: { api: ./server.ts, test: ./test.ts } }
run: { for: 8s, settle: 2s, seeds: 1..4 }
nemesis: default`;
  const directory = project({ 'server.ts': server, 'test.ts': test, 'test.yaml': yaml });
  const { stdout } = splitbrain(['run', 'test.yaml', '--jobs', '1'], { directory });
  expect(stdout).toContain('the server restarted');
  expect(stdout).not.toContain('the test restarted');
  const file = join(directory, /splitbrain-failures\/\S+\.json/.exec(stdout)![0]);
  expect(splitbrain(['replay', file], { directory }).stdout).toContain('This run matches the artifact');
});
