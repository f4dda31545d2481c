/** The settings and faults of a disk, as a scenario with a Node.js program uses them. */
import { expect, it } from 'vitest';
import { load, program, project, scenarioOf, simulate } from '../async/simulate.ts';

const scenarioWith = (body: string, fields: object) =>
  scenarioOf(project({ 'main.ts': `import fs from 'node:fs';\n${program(body)}` }), fields);

/** Returns what the restarted program finds in the file `a`, over many seeds. */
async function foundAfterCrash(body: string, fields: object, at = '1s'): Promise<string[]> {
  const main = `if (Date.now() % 86_400_000 > 0) return console.log(fs.existsSync('a') ? fs.readFileSync('a', 'utf8') : 'none');\n${body}`;
  const faults = [{ at, crash: 'n1', for: '10ms' }];
  const scenario = await scenarioWith(main, { faults, run: { for: '50s', settle: '1s' }, ...fields });
  return [...new Set(Array.from({ length: 12 }, (_, seed) => simulate(scenario, seed + 1).output.join()))].sort();
}

it('a synced file needs a sync of its directory, except on ext4', async () => {
  const body = `fs.writeFileSync('a', 'data', { flush: true });`;
  expect(await foundAfterCrash(body, {})).toEqual(['data', 'none']);
  expect(await foundAfterCrash(body, { protocol: { main: './main.ts', fileSystem: 'ext4' } })).toEqual(['data']);
});

it('an old write is durable, unless writeback is off', async () => {
  const body = `fs.writeFileSync('a', 'data');`;
  expect(await foundAfterCrash(body, {}, '40s')).toEqual(['data']);
  expect(await foundAfterCrash(body, { disk: { writeback: false } }, '40s')).toContain('none');
});

it('each synchronous sync advances the clocks, and later timers count from its end', async () => {
  const body = `const start = Date.now();
    const tell = () => console.log(Date.now() - start, performance.now());
    for (const name of ['a', 'b']) { fs.writeFileSync(name, 'x', { flush: true }); tell(); }
    await sleep(100);
    tell();`;
  const { output, trace } = simulate(await scenarioWith(body, { disk: { sync: '500ms' } }));
  expect(output).toEqual(['500 500', '1000 1000', '1100 1100']);
  expect(trace.findLast(({ kind }) => kind === 'console:output')!.timeUs).toBe(1_100_000);
});

it('errors have the form that Node gives them', async () => {
  const body = `const tell = (error) => console.log(error.message, error.errno);
    await sleep(150);
    try { fs.writeFileSync('a', 'x', { flush: true }); } catch (error) { tell(error); }
    await sleep(200);
    await fs.promises.appendFile('a', 'x'.repeat(5000)).catch(tell);
    fs.createWriteStream('a', { flags: 'r+' }).on('error', tell).end('x'.repeat(5000));`;
  const faults = [
    { at: '100ms', disk: 'n1', error: 'EIO', for: '100ms' },
    { at: '300ms', disk: 'n1', error: 'ENOSPC' },
  ];
  const { output, result } = simulate(await scenarioWith(body, { faults, expect: { sometimes: ['io-error'] } }));
  const full = 'ENOSPC: no space left on device, write -28';
  expect(output).toEqual(['EIO: i/o error, fsync -5', full, full]);
  expect(result.marks).toContain('io-error');
});

it('a fault whose pattern matches no file is reported as having no effect', async () => {
  const faults = ['a', 'b'].flatMap((path) => [
    { at: path === 'a' ? '150ms' : '50ms', disk: 'n1', error: 'EIO', path, for: '80ms' },
    { at: '300ms', disk: 'n1', corrupt: 'truncate', path },
  ]);
  const body = `await sleep(200); try { fs.writeFileSync('a', 'x', { flush: true }); } catch {} await sleep(200); console.log(fs.statSync('a').size);`;
  const { output, result } = simulate(await scenarioWith(body, { faults }));
  expect(output).toEqual(['0']);
  expect(result.faults.filter(({ noEffect }) => noEffect).map(({ entry }) => entry)).toEqual([
    'faults[2]',
    'faults[3]',
  ]);
});

it('`path` is refused with a fault that affects the whole disk', async () => {
  const faults = [{ at: '1s', disk: 'n1', stall: true, path: 'a' }];
  const { problems } = await load(project({ 'main.ts': '' }), { faults });
  expect(problems.join()).toContain("'path' applies only to 'corrupt' and 'error'");
});

it.each([
  ['during the sync', '1200ms', '', 'before'],
  ['during the sync, although the program has exited', '1200ms', 'process.exit();', 'before'],
  ['after the sync', '1500ms', '', 'before after'],
  ['after the sync and an exit', '1500ms', 'process.exit();', 'before after'],
])('a kill %s keeps only what was sent outside a synchronous sync', async (_, at, rest, received) => {
  const directory = project({
    'server.ts': `import fs from 'node:fs'; import net from 'node:net';
      net.createServer((socket) => {
        socket.write('before');
        fs.writeFileSync('a', 'x', { flush: true });
        socket.write(' after');
        ${rest}
      }).listen(7000);`,
    'client.ts': `import net from 'node:net'; import { text } from 'node:stream/consumers';
      setTimeout(async () => console.log(await text(net.connect(7000, 'server1'))), 1000);`,
  });
  const protocol = { main: { server: './server.ts', client: './client.ts' } };
  const fields = { protocol, disk: { sync: '300ms' }, faults: [{ at, kill: 'server1' }] };
  expect(simulate(await scenarioOf(directory, fields)).output).toEqual([received]);
});
