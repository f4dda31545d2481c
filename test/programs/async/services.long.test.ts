import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { timelineRows } from '../../../src/report/counterexample/format-timeline.ts';
import { diagnose } from '../../../src/report/diagnosis/index.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { type Files, program, project, scenarioOf, simulate, simulateBody } from './simulate.ts';

const run = async (files: Files, fields: object) => simulate(await scenarioOf(project(files), fields));

describe('a feature that is not simulated', () => {
  it.each([
    ["require('net').connect({ port: 1, localAddress: '10.0.0.1' })", "option 'localAddress' of net.connect"],
    ["require('http').get({ port: 1, family: 6 })", "option 'family' of net.connect"],
    ["require('https').createServer({ requestCert: true })", "option 'requestCert' of tls.createServer"],
    ["require('http').createServer().maxHeadersCount = 5", 'Setting server.maxHeadersCount'],
    ["require('crypto').createHash('sha1').destroy()", 'Hash.destroy'],
    ["require('readline').createInterface(require('stream').Readable.from([])).prompt()", 'Interface.prompt'],
    ["await import('file:///app/' + node.name)", "Loading 'file:///app/n1'"],
    ["require('module')._nodeModulePaths('/')", 'node:module._nodeModulePaths'],
    ['structuredClone(1, { transfer: [new ArrayBuffer(1)] })', "option 'transfer' of structuredClone"],
    ["require('fs').writeFileSync('/dev/null', '')", 'device /dev/null'],
    ["require('fs').readFileSync('/etc/hosts')", 'system file /etc/hosts'],
    ["require('fs').mkdirSync('/tmp/d', 0o500)", 'directory that its owner cannot'],
  ])('is named: %s', async (code, name) => {
    const { result } = await simulateBody(code);
    expect(result.violations).toEqual([]);
    expect(result.inconclusive[0]!.why).toContain(name);
  });

  it.each([
    [true, 1],
    [false, 0],
  ])('is named if decorators need metadata: %s', async (emitDecoratorMetadata, count) => {
    const files = {
      'base.json': JSON.stringify({ compilerOptions: { experimentalDecorators: true, emitDecoratorMetadata } }),
      'tsconfig.json': '{\n// "emitDecoratorMetadata": false\n"extends": "./base" }',
      'reflect.js': 'Reflect.metadata = () => {};',
      'main.ts': "import './reflect.js';\n@Object\nclass Service {}",
    };
    const { inconclusive } = (await run(files, {})).result;
    expect(inconclusive.filter(({ why }) => why.includes('emitDecoratorMetadata'))).toHaveLength(count);
  });
});

describe('file attributes', () => {
  it('restrict the process, which is not root', async () => {
    const { output } = await simulateBody(`const fs = require('fs');
      const attempt = (action) => { try { action(); } catch ({ code }) { console.log(code); } };
      fs.writeFileSync('/tmp/f', 'a', { mode: 0o400 });
      attempt(() => fs.writeFileSync('/tmp/f', 'b'));
      attempt(() => fs.chownSync('/tmp/f', 0, 0));
      attempt(() => fs.readFileSync('/proc/self/cgroup'));
      fs.mkdirSync('/tmp/d');
      console.log(fs.readFileSync('/tmp/f', 'utf8'), fs.statSync('/tmp').nlink);`);
    expect(output).toEqual(['EACCES', 'EPERM', 'ENOENT', 'a 3']);
  });

  it('survive a crash', async () => {
    const { output } = await simulateBody(
      `const fs = require('fs');
      if (!fs.existsSync('/tmp/f')) {
        await sleep(500);
        fs.writeFileSync('/tmp/f', 'a', { mode: 0o600, flush: true });
        fs.fsyncSync(fs.openSync('/tmp'));
      }
      console.log(fs.statSync('/tmp/f').mode.toString(8), fs.statSync('/tmp/f').mtime);`,
      { faults: [{ at: '1s', crash: 'n1', for: '100ms' }] },
    );
    expect(output).toEqual(Array(2).fill('100600 2025-01-01T00:00:00.500Z'));
  });
});

describe('a script', () => {
  it('gets the events with which Node exits', async () => {
    const main = `process.once('beforeExit', () => setTimeout(console.log, 5, 'more'));
      process.on('beforeExit', () => console.log('idle')).on('exit', () => { process.exitCode = 2; });`;
    const { output, result } = await run({ 'main.ts': main }, {});
    expect(output).toEqual(['idle', 'more', 'idle']);
    expect(result.violations[0]!.message).toContain('process.exitCode 2');
  });

  it('resolves the paths of its modules', async () => {
    const files = { 'main.ts': "console.log(require.resolve('./lib'));", 'lib/index.js': '' };
    expect((await run(files, {})).output).toEqual(['/app/lib/index.js']);
  });

  it("sees none of the simulator's frames in a stack", async () => {
    const { output } = await simulateBody("await sleep(1); console.log(new RangeError('x').stack);");
    expect(output[0]).toMatch(/^RangeError: x(\n {4}at .*splitbrain-program:.*)+$/);
  });

  it('is a node, with the environment of the scenario', async () => {
    const files = {
      'api.cjs': `const server = require('node:http').createServer((req, res) => res.end(process.env.GREETING));
        if (require.main === module) server.listen(process.env.PORT);
        module.exports = server;`,
      'web.mjs': "console.log(await (await fetch('http://api1:' + process.env.PORT)).text());",
    };
    const protocol = { main: { api: './api.cjs', web: './web.mjs' }, env: { PORT: 3000, GREETING: 'from {name}' } };
    expect((await run(files, { protocol })).output).toEqual(['from api1']);
  });

  it('runs from a directory behind a symbolic link', async () => {
    const link = join(temporaryDirectory(), 'link');
    symlinkSync(project({ 'main.ts': 'console.log(import.meta.url, __dirname);' }), link);
    expect(simulate(await scenarioOf(link)).output).toEqual(['file:///app/main.ts /app']);
  });

  it('fails with the source lines of CommonJS modules', async () => {
    const files = {
      'main.ts': "require('./a.cjs');\nrequire('./b.cjs')();",
      'a.cjs': '\n\nleaked = 1;',
      'b.cjs': '\nmodule.exports = () => null.a;',
    };
    const { result } = await run(files, {});
    expect(result.violations[0]!.message.match(/\w+\.\w+:\d+/g)!.slice(0, 2)).toEqual(['b.cjs:2', 'main.ts:2']);
  });

  it('can be reached only at localhost if it listens there', async () => {
    const { output } = await simulateBody(
      `if (node.name === 'n1') (await import('node:http')).createServer((_, res) => res.end()).listen(80, 'localhost');
      const get = (url) => fetch(url).then(({ status }) => status, ({ cause }) => cause.code);
      console.log(node.name, await get('http://localhost'), await get('http://n1'));`,
      { nodes: 2 },
    );
    expect(output.toSorted()).toEqual(['n1 200 ECONNREFUSED', 'n2 ECONNREFUSED ECONNREFUSED']);
  });

  it.each(['kill', 'stop'])('keeps the connections that it accepts after a %s and a quick restart', async (verb) => {
    const files = {
      'api.mjs': `import { createServer } from 'node:net';
        createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(80);`,
      'web.mjs': `import { connect } from 'node:net';
        const open = () => connect(80, 'api1').on('error', ({ code }) => console.log(code)).resume();
        const old = open().on('end', () => console.log('the old connection ends'));
        await new Promise((resolve) => setTimeout(resolve, 1005));
        open().end('x').on('data', (data) => console.log(String(data)));`,
    };
    const scenario = await scenarioOf(project(files), {
      protocol: { main: { api: './api.mjs', web: './web.mjs' } },
      network: { latency: '20..40ms' },
      faults: [{ at: '1s', [verb]: 'api', for: '2ms' }],
    });
    for (const seed of [1, 2, 3]) expect(simulate(scenario, seed).output).toEqual(['the old connection ends', 'x']);
  });

  it('reaches other nodes with HTTPS, and resolves their names', async () => {
    const { output } = await simulateBody(
      `const [https, dns] = [await import('node:https'), await import('node:dns/promises')];
      if (node.name === 'n1') return void https.createServer({ cert: '' }, (req, res) => res.end(req.socket.remoteAddress)).listen(443);
      const [address] = await dns.resolve4('n1');
      https.get(\`https://\${address}\`, (res) => res.on('data', async (data) => console.log(address, await dns.reverse(String(data)))));`,
      { nodes: 2 },
    );
    expect(output).toEqual(["10.0.0.1 [ 'n2' ]"]);
  });
});

describe('a report', () => {
  it('shows requests once, repeated steps despite later traffic, and segments only if it is verbose', async () => {
    const body = `if (node.name === 'n1')
        return void (await import('node:http')).createServer((req, res) => res.writeHead(201).end()).listen(80);
      const post = (path) => fetch('http://n1' + path, { method: 'POST', body: 'a' });
      await post('/charges');
      await post('/charges');
      for (let page = 0; page < 15; page++) await post('/other/' + page);
      throw new Error('charged twice');`;
    const fields = { nodes: 2, network: { latency: '1..5ms', duplicate: '50%' } };
    const { trace, result } = await simulateBody(body, fields);
    const texts = (rows: readonly { readonly text: string }[]) => rows.map(({ text }) => text);
    const exchange = ['receives POST /charges a', 'receives POST /charges → 201'];
    for (const rows of [timelineRows(trace, {}), diagnose(trace, result.violations[0]!, []).timeline]) {
      expect(texts(rows).slice(0, 4)).toEqual([...exchange, ...exchange]);
      expect(JSON.stringify(rows.map(({ text, note }) => [text, note]))).not.toContain('Tcp');
    }
    expect(texts(timelineRows(trace, { verbose: true }))).toContain('sends TcpOpen to n1');
    expect(result.inconclusive).toEqual([]);
  });
});

describe('a connection', () => {
  const idle = (setUp: string) => `const net = await import('node:net');
    if (node.name === 'n1') return void net.createServer().listen(80);
    const socket = net.connect(80, 'n1').resume()${setUp};
    for (const event of ['end', 'error']) socket.on(event, (error) => console.log(error?.code ?? event, Math.round(performance.now() / 1000)));`;

  it.each([
    ['ends if its peer is killed', 'kill', '', ['end 1']],
    ['stays open if its peer crashes', 'crash', '', []],
    ['times out with keep-alive if its peer crashes', 'crash', '.setKeepAlive(true, 2000)', ['ETIMEDOUT 12']],
  ])('%s', async (_, verb, setUp, expected) => {
    const faults = [{ at: '1s', [verb]: 'n1', for: 'forever' }];
    expect((await simulateBody(idle(setUp), { nodes: 2, faults, run: { for: '20s', settle: 0 } })).output).toEqual(
      expected,
    );
  });

  it('delivers what a process wrote before it exited, on a lossy network', async () => {
    const body = `const net = await import('node:net');
      if (node.name === 'n1') net.createServer((socket) => socket.end('x'.repeat(9000), () => process.exit())).listen(80);
      else console.log((await (await import('node:stream/consumers')).text(net.connect(80, 'n1'))).length);`;
    const fields = { nodes: 2, network: { latency: '1..20ms', loss: '10%' }, run: { for: '30s', settle: 0 } };
    const scenario = await scenarioOf(project({ 'main.ts': program(body) }), fields);
    for (let seed = 1; seed <= sized(10, 200); seed += 1) expect(simulate(scenario, seed).output).toEqual(['9000']);
  });
});

describe('files', () => {
  /** Returns everything that the file held after the fault, in any seed. */
  async function survivors(write: string, verb: string): Promise<readonly string[]> {
    const body = `const fs = await import('node:fs');
      if (Date.now() % 10_000 > 0) return console.log(fs.existsSync('log') ? fs.readFileSync('log').length : 'absent');
      const fd = fs.openSync('log', 'a');
      const syncDirectory = () => fs.fsyncSync(fs.openSync('.'));
      const append = () => fs.writeSync(fd, 'x'.repeat(1024));
      ${write};
      node.mark('acknowledged');`;
    const faults = [{ when: { mark: 'acknowledged' }, [verb]: 'n1', for: '100ms' }];
    const scenario = await scenarioOf(project({ 'main.ts': program(body) }), { faults, disk: { sync: '5ms' } });
    const seeds = Array.from({ length: 20 }, (_, at) => at + 1);
    return [...new Set(seeds.flatMap((seed) => simulate(scenario, seed).output))].sort();
  }

  it.each([
    [
      'survive a crash once they and their directory are synced',
      'append(); fs.fsyncSync(fd); syncDirectory()',
      'crash',
      ['1024'],
    ],
    [
      'survive after an asynchronous sync',
      'syncDirectory(); append(); await new Promise((done) => fs.fsync(fd, done))',
      'crash',
      ['1024'],
    ],
    ['may be lost or torn without a sync', 'append(); syncDirectory()', 'crash', ['0', '1024', '512']],
    ['may be lost without a sync of their directory', 'append(); fs.fsyncSync(fd)', 'crash', ['1024', 'absent']],
    ['survive a kill without a sync', 'append()', 'kill', ['1024']],
  ])('%s', async (_, write, verb, expected) => {
    expect(await survivors(write, verb)).toEqual(expected);
  });

  it("start as the project's files, and changes stay on the node", async () => {
    const outside = join(project({ secret: '' }), 'secret');
    const body = `const fs = await import('node:fs');
      console.log(fs.readdirSync('data'), fs.readFileSync('data/a', 'utf8'), fs.existsSync(${JSON.stringify(outside)}));
      if (node.name === 'n2' || fs.existsSync('data/b')) return;
      fs.writeFileSync('data/a', 'changed', { flush: true });
      fs.renameSync('data/c', 'data/b');
      fs.fsyncSync(fs.openSync('data'));`;
    const directory = project({ 'main.ts': program(body), 'data/a': 'original', 'data/c': '' });
    const { output } = simulate(
      await scenarioOf(directory, { nodes: 2, faults: [{ at: '1s', crash: 'n1', for: '1ms' }] }),
    );
    const before = "[ 'a', 'c' ] original false";
    expect(output).toEqual([before, before, "[ 'a', 'b' ] changed false"]);
    expect([readFileSync(join(directory, 'data/a'), 'utf8'), existsSync(join(directory, 'data/b'))]).toEqual([
      'original',
      false,
    ]);
  });
});
