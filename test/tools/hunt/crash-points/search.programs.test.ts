import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { library, written } from '../../../api/built.ts';
import { sharedWorker } from '../../../api/shared-worker.ts';
import { sharedDirectoryWith, temporaryDirectory } from '../../../cli/binary.ts';
import { compiled, isSupported } from '../../../programs/native/scenarios.ts';
import { sampled, sized } from '../../../size.ts';

const pool = sharedWorker();

/** Clients keep writing while a run settles, and a search makes hundreds of runs. */
const RUN = { for: '100ms', settle: sized('60ms', '200ms'), seed: 1 };

/** A log with a record per line. It is rewritten at each start and after every third record. */
const STORE = `import fs from 'node:fs';
export default (node) => {
  const is = (mistake) => node.options.mistake.split(' ').includes(mistake);
  const lineOf = (number) => JSON.stringify([number, 'x'.repeat(1500)]) + '\\n';
  const parse = (line) => { try { return [JSON.parse(line)[0]]; } catch (error) {
    if (is('strict-parser') && /x$/.test(line)) throw error;
    return [];
  } };
  const ignoring = (code, action) => { try { action(); } catch (error) { if (!is('ignores-' + code)) throw error; } };
  function write(path, flags, values, syncs = true) {
    const file = fs.openSync(path, flags);
    ignoring('ENOSPC', () => fs.writeFileSync(file, values.map(lineOf).join('')));
    if (syncs) ignoring('EIO', () => fs.fsyncSync(file));
    fs.closeSync(file);
  }
  function compact() {
    write('new', 'w', numbers, !is('renames-early'));
    if (is('removes-first')) fs.rmSync('log', { force: true });
    fs.renameSync('new', 'log');
    if (is('renames-early')) write('log', 'a', []);
    if (!is('no-directory-sync')) fs.fsyncSync(fs.openSync('.', 'r'));
  }
  const numbers = fs.existsSync('log') ? fs.readFileSync('log', 'utf8').split('\\n').flatMap(parse) : [];
  if (numbers.length > 0 && is('recovers-in-place')) write('log', 'w', numbers);
  else if (numbers.length === 0 || !is('keeps-torn-tail')) compact();
  node.serve(({ f, value }) => {
    if (f === 'read') return { outcome: 'ok', value: [...numbers] };
    write('log', 'a', [value]);
    numbers.push(value);
    if (numbers.length % 3 === 0) compact();
    return { outcome: 'ok', value: null };
  });
};`;

const directoryOfStore = sharedDirectoryWith({ 'store.mjs': STORE });

function store(mistake = 'none', fields = {}, program = STORE) {
  const scenario = {
    scenario: 'store',
    protocol: { main: './store.mjs', options: { mistake } },
    nodes: 1,
    clients: { count: 1, workload: 'g-set', mix: { add: 1 }, rate: '50/s', timeout: '30ms' },
    disk: { sync: '1ms' },
    run: RUN,
    expect: { always: ['nothing-lost'] },
    ...fields,
  };
  if (program !== STORE) return written({ 'store.yaml': JSON.stringify(scenario), 'store.mjs': program });
  const file = join(directoryOfStore, `${randomUUID()}.yaml`);
  writeFileSync(file, JSON.stringify(scenario));
  return file;
}

const hunt = (file: string, options = {}) => library.hunt(file, { crashPoints: true, pool, ...options });

/** Returns the entries for `expect.known` that a report prints. */
const entriesIn = (text: string): string[] => parse(text.split("'expect.known':\n")[1] ?? '[]');

it('passes a correct store at every point, including those of its recovery', async () => {
  const { verdict, text, crashPoints, evidence } = await hunt(store());
  expect(text).toMatch(/NOTHING FOUND {2}store {2}(\d+) of \1 points, \d+ kinds/);
  expect(text).toContain('sequences of several faults');
  expect(verdict).toBe('pass');
  expect(Object.keys(crashPoints!)).toContainEqual(expect.stringMatching(/^rename .*new.*after a restart$/));
  expect(Object.keys(evidence!.faults).sort()).toEqual(['crash', 'disk', 'kill']);
});

type Planted = [mistake: string, fault: RegExp, count: number];

/** These need two faults, so their searches are long. A shorter one below also interrupts a recovery. */
const FURTHER_MISTAKES: Planted[] = [
  ['recovers-in-place', /truncate: \S*log/, 2],
  ['ignores-EIO', /error: EIO/, 2],
];

it.each<Planted>([
  ['removes-first', /remove: \S*log/, 1],
  ['renames-early', /unsynced: latest/, 1],
  ['no-directory-sync', /unsynced: lost/, 1],
  ['strict-parser', /unsynced: partial|ENOSPC/, 1],
  ['keeps-torn-tail', /unsynced: partial|ENOSPC/, 2],
  ['ignores-ENOSPC', /error: ENOSPC/, 2],
  ...sized([], FURTHER_MISTAKES),
])('finds the mistake %s, and gives a scenario with the fewest faults', async (mistake, fault, count) => {
  const file = store(mistake);
  const { text } = (await hunt(file, { bail: true })).findings[0]!;
  expect(text).toMatch(fault);
  expect(text.match(/- \{ (at|when):/g)).toHaveLength(count);
  // `run` would explain the failure in a new process.
  expect((await library.replay({ file, text }, { pool, seed: 1 })).result!.verdict).toBe('fail');
});

const MISTAKES = [
  'none',
  'removes-first',
  'renames-early',
  'no-directory-sync',
  'strict-parser',
  'keeps-torn-tail',
  'recovers-in-place',
  'ignores-EIO',
  'ignores-ENOSPC',
];
const generatedStores = fc.record({
  mistakes: fc.subarray(MISTAKES, { minLength: 1, maxLength: 2 }),
  bytes: fc.constantFrom(20, 700, 5000),
  // An early compaction allows a short run, which has fewer crash points.
  period: fc.integer({ min: 2, max: 4 }).map((period) => sized(2, period)),
  fileSystem: fc.constantFrom('posix', 'ext4'),
  survives: fc.constantFrom(['kill'], ['crash'], ['crash'], ['crash', 'disk']),
  seed: fc.integer({ min: 1, max: 1000 }),
});

async function expectSameCauses(file: string) {
  const usual = await hunt(file);
  const exhaustive = await hunt(file, { isExhaustive: true });
  const causesOf = ({ failures, causes }: typeof usual) => Object.keys({ ...failures, ...causes }).sort();
  expect([usual.verdict, causesOf(usual)]).toEqual([exhaustive.verdict, causesOf(exhaustive)]);
  expect(usual.seeds.run).toBeLessThan(exhaustive.seeds.run);
}

it.each(await fc.sample(generatedStores, { seed: 1, numRuns: sized(1, 24) }))(
  'finds the same causes as an exhaustive search in %j',
  async ({ mistakes, bytes, period, seed, ...model }) => {
    const protocol = { main: './store.mjs', options: { mistake: mistakes.join(' ') }, ...model };
    const program = STORE.replace('1500', String(bytes)).replace('% 3', `% ${period}`);
    const file = store('', { protocol, run: { ...RUN, for: sized('50ms', RUN.for), seed } }, program);
    await expectSameCauses(file);
  },
);

it.runIf(isSupported).each(await fc.sample(generatedStores, { seed: 2, numRuns: sized(1, 24) }))(
  'finds the same causes as an exhaustive search in the native store %j',
  async ({ mistakes, bytes, period, seed, ...protocol }) => {
    const source = readFileSync(new URL('store.c', import.meta.url), 'utf8');
    const fields = {
      protocol,
      clients: { from: 'node', workload: 'g-set' },
      disk: { sync: '1ms' },
      run: { ...sized({ for: '50ms', settle: '200ms' }, { for: '200ms', settle: '500ms' }), seed },
    };
    // Even the small size appends a record after a compaction.
    const records = sized(period + 1, 5);
    const command = ['./program', mistakes.join(), `${bytes}`, `${period}`, `${records}`];
    // A static program starts faster, and a search starts it hundreds of times.
    await expectSameCauses(compiled(source, fields, command, sized(['-static'], [])));
  },
);

it('goes on after a frequent failure, and passes if every cause is known', async () => {
  const program = `import fs from 'node:fs';
    if (fs.existsSync('rare')) throw new Error('rare');
    if (fs.existsSync('lock')) throw new Error('frequent');
    fs.mkdirSync('lock');
    for (const name of 'ghijklmn') { fs.mkdirSync(name); fs.renameSync(name, 'z'); fs.rmdirSync('z'); }
    fs.mkdirSync('rare'); fs.rmdirSync('rare'); fs.rmdirSync('lock');`;
  const protocol = { main: './store.mjs', survives: ['kill'] };
  const knowing = (...known: string[]) =>
    hunt(store('none', { protocol, clients: undefined, expect: { known } }, program));
  const { causes, seeds, text } = await knowing();
  expect(Object.keys(causes!)).toHaveLength(2);
  expect(seeds.failed).toBeGreaterThan(20);
  expect(text).toMatch(/\d+ of \d+ attempts/);
  expect((await knowing('frequent', 'rare')).verdict).toBe('pass');
});

it('names every place of one symptom, even if it is known', async () => {
  const program = `import fs from 'node:fs';
    const names = ['users', 'orders'];
    for (const name of names) if (fs.existsSync(name)) throw new Error('left over');
    for (const name of names) { fs.mkdirSync(name); fs.rmdirSync(name); }`;
  const protocol = { main: './store.mjs', survives: ['kill'] };
  const knowing = (known: string[], options = {}) =>
    hunt(store('none', { protocol, clients: undefined, expect: { known } }, program), options);
  const [orders, users] = entriesIn((await knowing([])).text).sort();
  expect(orders).toMatch(/left over.* after a kill at the creation of \S*orders/);
  // Only a saved finding gets a counterexample, which needs a new worker.
  const rest = await knowing([orders!], { corpus: temporaryDirectory() });
  expect(entriesIn(rest.text)).toEqual([users]);
  expect(rest.findings[0]!.counterexample).not.toContain('no seed met');
  expect((await knowing([orders!, users!])).verdict).toBe('pass');
  const { text } = await knowing(['left over']);
  expect(text.replace(/\s+/g, ' ')).toMatch(/mkdir \S*orders \(kill\), mkdir \S*users \(kill\)/);
});

it('asks for kills, and warns of a flag without effect', async () => {
  await expect(hunt(store('none', { protocol: { main: './store.mjs', survives: ['disk'] } }))).rejects.toThrow(
    'neither kill nor crash',
  );
  const warnings: string[] = [];
  await hunt(store(), { seeds: 1, name: 'other', onWarning: (text: string) => warnings.push(text) });
  expect(warnings).toEqual([expect.stringContaining('--name has no effect')]);
});

it('is inconclusive if a budget leaves out a kind, and does not depend on the number of workers', async () => {
  const file = store();
  const seeds = sized(12, 30);
  const alone = await hunt(file, { seeds });
  const together = await hunt(file, { seeds, pool: undefined, jobs: 2 });
  expect(alone).toMatchObject({ verdict: 'inconclusive', seeds: { run: seeds } });
  expect(alone.text).toContain('the search did not finish');
  expect(together).toEqual(alone);
});

it('divides the points between shards', async () => {
  const file = store();
  const reports = [];
  for (const index of [1, 2]) {
    const report = join(dirname(file), `${index}.json`);
    spawnSync(process.execPath, [
      'bin/splitbrain.js',
      'hunt',
      file,
      '--crash-points',
      '--seeds=8',
      `--shard=${index}/2`,
      '--jobs=1',
      `--reporter=json=${report}`,
    ]);
    reports.push(report);
  }
  const merged = await library.mergeHunts(reports);
  const whole = Object.entries((await hunt(file, { seeds: 1 })).crashPoints!);
  expect(whole.length).toBeGreaterThan(5);
  for (const [kind, { points }] of whole) expect(merged.crashPoints![kind]!.points).toBe(points);
  expect(merged.seeds.run).toBe(8);
});

it('restarts a test that has an embedded store', async () => {
  const program = `import fs from 'node:fs';
    if (fs.existsSync('state')) JSON.parse(fs.readFileSync('state', 'utf8'));
    fs.writeFileSync('state', '{}', { flush: true });`;
  const { findings } = await hunt(store('none', { clients: undefined, expect: undefined }, program), { bail: true });
  expect(findings[0]!.message).toContain('JSON');
});

it('interrupts a recovery after each kind of point', async () => {
  // Two files must be equal. The recovery removes the journal before it has applied it.
  const program = `import fs from 'node:fs';
    const read = (name) => (fs.existsSync(name) ? fs.readFileSync(name, 'utf8') : '');
    const apply = (value) => ['a', 'b'].forEach((name) => fs.writeFileSync(name, value));
    const journal = read('journal');
    if (journal !== '') { fs.unlinkSync('journal'); if (read('a') !== read('b')) apply(journal); }
    if (read('a') !== read('b')) throw new Error('the files differ');
    for (const value of '12') { fs.writeFileSync('journal', value); apply(value); fs.unlinkSync('journal'); }`;
  const fields = { clients: undefined, expect: undefined, protocol: { main: './store.mjs', survives: ['kill'] } };
  const { findings } = await hunt(store('none', fields, program), { bail: true });
  expect(findings[0]!.message).toContain('the files differ');
});

it('lets a program exit after a short write, and after an error that follows a kill', async () => {
  const program = `import fs from 'node:fs';
    const file = fs.openSync('log', 'w');
    for (const size of [3000, 3000]) if (fs.writeSync(file, 'x'.repeat(size)) < size) throw new Error('short');`;
  const { verdict } = await hunt(store('none', { clients: undefined, expect: undefined }, program));
  expect(verdict).toBe('pass');
});

it('keeps the length of a run in which a node may start late', async () => {
  const run = { for: '1s', settle: '200ms', seed: 1, start: '0..1s' };
  expect((await hunt(store('none', { run }), { seeds: 4 })).seeds).toMatchObject({ passed: 4, lost: 0 });
});

it('says that clients who only read cannot show a loss', async () => {
  const clients = { count: 1, workload: 'g-set', mix: { read: 1 } };
  expect((await hunt(store('none', { clients }), { seeds: 1 })).text).toContain('the clients only read');
});

it('is inconclusive if no program changes a file', async () => {
  const { verdict, text } = await hunt(store('none', { clients: undefined, expect: undefined }, 'console.log(1);'));
  expect(verdict).toBe('inconclusive');
  expect(text).toContain('no program changed a simulated file');
});

it('refuses a protocol without files', async () => {
  await expect(hunt('raft')).rejects.toThrow('needs programs with simulated files');
});

it.each([
  ['unsynced: kept', 'applies only to the files of programs'],
  ['torn: true, subset: 1', 'cannot be used in one entry'],
])('refuses a crash of a node class with %s', async (modifiers, message) => {
  const text = `scenario: a\nprotocol: raft\nfaults: [{ at: 1s, crash: n1, ${modifiers} }]`;
  await expect(library.run({ file: 'a.yaml', text })).rejects.toThrow(message);
});

/** Adds numbers to two files in turn. Each file is saved in the way that the option names. */
const TWO_FILES = `import fs from 'node:fs';
const files = ['users', 'orders'];
const load = (file) => fs.readFileSync(file, 'utf8').match(/\\d+(?=;)/g)?.map(Number) ?? [];
const syncDirectory = () => fs.fsyncSync(fs.openSync('.', 'r'));
function save(file, text, mistake) {
  fs.writeFileSync(file + '.new', text, { flush: mistake !== 'unsynced' });
  if (mistake === 'removes') fs.rmSync(file);
  fs.renameSync(file + '.new', file);
  if (mistake !== 'unsynced-name') syncDirectory();
}
export default (node) => {
  for (const file of files) fs.appendFileSync(file, '');
  syncDirectory();
  node.serve(({ f, value }) => {
    if (f === 'read') return { outcome: 'ok', value: files.flatMap(load) };
    const turn = files.flatMap(load).length % 2;
    save(files[turn], [...load(files[turn]), value, ''].join(';'), node.options.mistake.split(' ')[turn]);
    return { outcome: 'ok', value: null };
  });
};`;

const PAIRS_OF_MISTAKES: [mistake: string, windows: RegExp[]][] = [
  ['unsynced unsynced', [/losing a write to \S*orders.new/, /losing a write to \S*users.new/]],
  ['removes unsynced-name', [/a kill at the removal of \S*users/, /losing the rename to \S*orders/]],
];

it.each(sampled(PAIRS_OF_MISTAKES, 2))(
  'gives the mistakes "%s" one finding each, and lets a scenario accept either',
  async (mistake, windows) => {
    const protocol = { main: './store.mjs', options: { mistake }, survives: ['crash'] };
    const knowing = (known: string[], program = TWO_FILES) =>
      store('', { protocol, expect: { always: ['nothing-lost'], known } }, program);
    const budget = sized({ seeds: 12 }, {});
    const file = knowing([]);
    const { findings, text } = await hunt(file, { ...budget, corpus: join(dirname(file), 'kept') });
    const entries = entriesIn(text).sort();
    expect(entries).toEqual(windows.map((window) => expect.stringMatching(window)));
    const names = findings.map((finding) => parse(readFileSync(finding.file!, 'utf8')).scenario);
    expect([names.length, new Set(names).size]).toEqual([2, 2]);
    for (const entry of sampled(entries, 2)) {
      const rest = await hunt(knowing([entry]), { bail: true });
      expect([rest.verdict, entriesIn(rest.text)]).toEqual(['fail', entries.filter((other) => other !== entry)]);
    }
    const moved = await hunt(knowing(entries, `\n${TWO_FILES}`), budget);
    expect([moved.seeds.failed, moved.verdict]).toEqual([0, sized('inconclusive', 'pass')]);
    expect(moved.text).toMatch(/known finding in \d+ runs?: nothing-lost after/);
  },
);

it('gives one finding for a leftover file, whichever fault leaves it', async () => {
  const program = `import fs from 'node:fs';
    fs.writeFileSync('new', 'a', { flag: 'wx', flush: true });
    fs.renameSync('new', 'data');`;
  const { findings, seeds } = await hunt(store('none', { clients: undefined, expect: undefined }, program));
  expect(seeds.failed).toBeGreaterThan(3);
  expect(findings.map(({ window }) => window)).toEqual([expect.stringMatching(/^a kill at the creation of \S*new/)]);
});

it.runIf(isSupported)("spares the files of a role in 'clients.from'", async () => {
  const records = ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, f: 'write', value: 1 }));
  const reports = records.map((record) => `echo '${record}' >> "$SPLITBRAIN_EVENTS"`);
  const scenario = {
    scenario: 'load',
    protocol: { speaks: 'sockets', survives: ['kill'], run: { db: 'sh db.sh', load: 'sh load.sh' } },
    clients: { from: 'load', workload: 'lin-kv' },
    run: { for: '100ms', settle: '100ms', seed: 1 },
    expect: { eventually: [] },
  };
  const { text } = await hunt(
    written({
      'load.yaml': JSON.stringify(scenario),
      'db.sh': 'echo a > /home/data\nexec sleep 1000',
      'load.sh': ['echo a > /home/load.log', ...reports, 'exec sleep 1000'].join('\n'),
    }),
  );
  expect(text.replace(/\s+/g, ' ')).toContain('the files of tests and clients got no faults');
});
