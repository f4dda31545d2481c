import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sampled, sized } from '../size.ts';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

const read = (...path: string[]) => readFileSync(join(root, ...path), 'utf8');
const EXAMPLES = ['shop', 'packages', 'aedes', 'redlock', 'liferaft', 'automerge', 'pouchdb', 'postgres'];
const SHOP = ['db.js', 'payments.js', 'orders.js', 'customer.js', 'shop.yaml'];
/** The libraries that end their process after a reset connection. */
const ENDING_PROCESSES = sampled<[name: string, seeds: number, verdicts: object, control: string]>(
  [
    ['pouchdb', 2, { default: 'fail', 'rejections-ignored': 'pass' }, 'ignored'],
    ['automerge', 1, { 'long-partition': 'fail', 'short-partition': 'pass' }, 'control'],
  ],
  2,
);

describe('a project with the tarball and the pinned packages of examples/', () => {
  let folder: Folder;

  beforeAll(() => {
    folder = new Folder();
    for (const name of ['package.json', 'package-lock.json', ...EXAMPLES])
      cpSync(join(root, 'examples', name), join(folder.path, name), { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder.path, stdio: 'pipe' });
    folder.run('npm install splitbrain');
    for (const name of ['vitest', 'acorn', 'acorn-walk', 'eslint-scope', 'koffi'])
      symlinkSync(join(root, 'node_modules', name), join(folder.path, 'node_modules', name), 'junction');
    // This caches the large bundles. Otherwise, each command and its worker would both build them.
    const ending = ENDING_PROCESSES.map(([name]) => name).join(' ');
    folder.run(`npx splitbrain validate packages aedes ${ending} redlock/tied-vote.yaml`);
  }, 900_000);

  afterAll(() => folder.remove());

  function node(...args: readonly string[]) {
    const { NODE_TEST_CONTEXT: _context, VITEST: _vitest, ...env } = process.env;
    const options = { cwd: folder.path, encoding: 'utf8', env: { ...env, NO_COLOR: '1' } } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
    return { code: status, output: `${stdout}${stderr}` };
  }
  const run = (...args: readonly string[]) =>
    node('node_modules/splitbrain/bin/splitbrain.js', 'run', ...args, '--jobs', '1');

  /** The verdict of each variant. A CSV report has no counterexample, which would take several more runs. */
  function verdictsOf(...args: readonly string[]): Record<string, string> {
    const { output } = run(...args, '--reporter', 'csv');
    const rows = output.matchAll(/^[\w-]+,([\w-]+),,[^,]+,(\w+),/gm);
    return Object.fromEntries([...rows].map(([, variant, verdict]) => [variant, verdict]));
  }

  it('follows docs/real-software/async.md, which shows the files of examples/shop', () => {
    const page = read('docs/real-software/async.md');
    for (const name of SHOP) expect(page).toContain(read('examples/shop', name));
    // The page shows the run before the programs.
    for (const name of SHOP) folder.write(name, read('examples/shop', name));
    expect(follow(page, folder)).toBe(page);
  });

  it('runs widely used servers and clients', () => {
    const { code, output } = run('packages', '--seeds', String(sized(1, 10)));
    expect(code, output).toBe(0);
  });

  it('shows the bug of aedes, as plain Node does, and its control passes', () => {
    const verdicts = verdictsOf('aedes', '--seeds', String(sized(2, 10)));
    expect(verdicts).toEqual({ 'persistent-session': 'fail', 'clean-session': 'pass' });
    if (sized(false, true)) expect(node('aedes/in-node.js', 'clean').code).toBe(0);
    expect(node('aedes/in-node.js').output).toContain('AssertionError [ERR_ASSERTION]: the subscriber received');
  });

  it('shows the bugs of redlock and liferaft, and their controls pass', () => {
    // At the small size, only the next test shows a bug of liferaft.
    for (const args of sized([['redlock/tied-vote.yaml', '--seeds', '8']], [['redlock'], ['liferaft']])) {
      const { code, output } = run(...args);
      expect(code, output).toBe(0);
    }
  });

  it('finds a bug and measures a failover with the commands of the guide to Raft libraries', () => {
    const command = /npx splitbrain (hunt cluster.*)/.exec(read('docs/real-software/raft.md'))![1]!;
    const args = command.replace('cluster.yaml', 'liferaft/cluster.yaml').split(' ');
    const { code, output } = node('node_modules/splitbrain/bin/splitbrain.js', ...args, '--jobs', '1');
    expect([code, output]).toEqual([1, expect.stringContaining('violates state-machine-safety')]);
    const failover = run('liferaft/failover.yaml', ...sized(['--seeds', '1'], []));
    expect(failover).toMatchObject({ code: 0, output: expect.stringMatching(/failure noticed.*new leader elected/s) });
  });

  it.each(ENDING_PROCESSES)(
    'shows that %s ends its process, as it does in plain Node, and the control passes',
    (name, seeds, verdicts, control) => {
      expect(verdictsOf(name, ...sized(['--seeds', `${seeds}`], []))).toEqual(verdicts);
      expect(node(`${name}/in-node.js`)).toMatchObject({ code: 1, output: expect.stringContaining('ECONNRESET') });
      if (sized(false, true)) expect(node(`${name}/in-node.js`, control).code).toBe(0);
    },
  );

  const hasPostgres = process.arch === 'x64' && (Boolean(process.env.CI) || existsSync('/usr/lib/postgresql'));

  it.runIf(hasPostgres)('leaves a transaction of two real servers in doubt, unless the coordinator recovers it', () => {
    const verdicts = verdictsOf('postgres/two-phase-commit.yaml', ...sized(['--seed', '1'], []));
    expect(verdicts).toEqual({ recovers: 'pass', forgets: 'fail' });
  });

  it.runIf(hasPostgres)('runs the real PostgreSQL as a host of `simulation`', () => {
    const { code, output } = node('--test', 'postgres/accounts.test.js');
    expect(code, output).toBe(0);
  });

  it('runs the test of docs/real-software/async.md with node:test', () => {
    expect(read('docs/real-software/async.md')).toContain(read('examples/shop/shop.test.js'));
    const { code, output } = node('--test', 'shop/shop.test.js');
    expect(code, output).toBe(0);
  });

  it('drives faults from a Vitest file, and reports a failed `expect` with its seed', () => {
    cpSync(join(root, 'test/docs/simulation-example.js'), join(folder.path, 'faults.test.js'));
    const { output } = node('node_modules/vitest/vitest.mjs', 'run', 'faults.test.js', '--reporter=verbose');
    expect(output).toMatch(/Tests {2}3 failed \| 2 passed/);
    expect(output).toMatch(/process\.exit\(0\)\s+was\s+called\s+before/);
    expect(output).toMatch(/first in seed 1.*expected ''\s+to be 'x'.*faults\.test\.js:\d+/s);
    expect(output).not.toContain('warning: ');
    expect(output).toContain("Reproduce: add 'seed: 1'");
    expect(output).toMatch(/did\s+not\s+finish\s+within\s+50\s+ms/);
  });

  it('gives the results of PostgreSQL, or none, where connections would share a session', () => {
    const cases = {
      text: ['PASS', "await a.query('select $1::text', ['paid; copy it'])"],
      'rolled-back': [
        'PASS',
        `await a.query("begin; set timezone = 'Asia/Tokyo'; rollback"); await b.query("set timezone = 'Europe/Rome'");
        assert.equal(await zone(a), 'UTC'); assert.equal(await zone(b), 'Europe/Rome')`,
      ],
      'hidden-listen': ['INCONCLUSIVE', "await a.query('do $$ begin listen jobs; end $$'); await b.query('select 1')"],
      'backend-id': ['INCONCLUSIVE', "await a.query('select pg_backend_pid()')"],
      'copy-in': ['INCONCLUSIVE', "await a.query('copy charges from stdin')"],
      'blind-writes': ['PASS', `await both("insert into charges values ('a')")`],
      race: ['INCONCLUSIVE', `await both("insert into charges select 'a' where not exists (select from charges)")`],
      'function-race': ['INCONCLUSIVE', `await define('void', ONCE); await both('select f()')`],
      'blind-function': ['PASS', `await define('void', "insert into charges values ('a')"); await both('select f()')`],
      'do-block': ['INCONCLUSIVE', "await both('do $$ begin ' + ONCE + '; end $$')"],
      'stable-function': [
        'PASS',
        `await define('bigint stable', 'return (select count(*) from charges)');
        await Promise.all([a.query("insert into charges values ('a')"), b.query('select f()')])`,
      ],
      'volatile-function': [
        'INCONCLUSIVE',
        `await define('bigint', 'return (select count(*) from charges)');
        await Promise.all([a.query("insert into charges values ('a')"), b.query('select f()')])`,
      ],
      'update-or-insert': ['INCONCLUSIVE', `await define('void', UPSERT); await both('select f()')`],
      'cte-upsert': [
        'INCONCLUSIVE',
        `await both("with u as (update charges set key = null returning 1) insert into charges select 'a' where not exists (select from u)")`,
      ],
      merge: [
        'INCONCLUSIVE',
        `await both("merge into charges using (select 'a' as id) s on order_id = s.id when not matched then insert values ('a') when matched then delete")`,
      ],
      'on-conflict': [
        'PASS',
        `await both("insert into charges values ('a', 'k') on conflict (key) do update set order_id = excluded.order_id || charges.order_id")`,
      ],
      'foreign-key': [
        'PASS',
        `await a.query("insert into charges values ('a', 'k'); create table refunds (key text references charges (key))");
        await both("insert into refunds values ('k')"); await both("update charges set order_id = order_id || 'b'")`,
      ],
      'trigger-race': [
        'INCONCLUSIVE',
        `await trigger('perform from charges'); await both("insert into charges values ('a')")`,
      ],
      'blind-trigger': ['PASS', `await trigger('null'); await both("insert into charges values ('a')")`],
      'other-database': ['INCONCLUSIVE', "await new pg.Client({ host: 'db', database: 'other' }).connect()"],
    };
    const client = `import assert from 'node:assert';
      import pg from 'pg';
      const [a, b] = [1, 2].map(() => new pg.Client({ host: 'db' }).on('notice', () => assert.fail('a notice')));
      if (process.env.CASE !== 'other-database') await Promise.all([a.connect(), b.connect()]);
      const ONCE = "if not exists (select from charges) then insert into charges values ('a'); end if";
      const UPSERT = "update charges set key = null; if not found then insert into charges values ('a'); end if";
      const define = (type, body) => a.query('create function f() returns ' + type + ' language plpgsql as $$ begin ' + body + '; end $$');
      const trigger = (body) => define('trigger', body + '; return new')
        .then(() => a.query('create trigger t before insert on charges for each row execute function f()'));
      const zone = async (client) => (await client.query('show timezone')).rows[0].TimeZone;
      const both = (sql) => Promise.all([a.query(sql), b.query(sql)]);
      ${Object.entries(cases)
        .map(([name, [, code]]) => `if (process.env.CASE === '${name}') { ${code} }`)
        .join('\n')}`;
    writeFileSync(join(folder.path, 'sessions.js'), client);
    const scenario = {
      scenario: 'sessions',
      protocol: { main: { db: './shop/db.js', client: './sessions.js' }, env: { PGDATABASE: 'shop' } },
      network: { latency: '1ms' },
      run: { for: '1s', settle: 0, seeds: '1..1' },
      variants: Object.fromEntries(Object.keys(cases).map((name) => [name, { 'protocol.env.CASE': name }])),
    };
    writeFileSync(join(folder.path, 'sessions.yaml'), JSON.stringify(scenario));
    const { output } = run('sessions.yaml');
    const verdicts = output
      .match(/^verdict .*/gm)!
      .join()
      .match(/[A-Z]+/g);
    expect(verdicts).toEqual(Object.values(cases).map(([verdict]) => verdict));
    expect(output.replace(/\s+/g, ' ')).toContain("'db: { system: postgres }' runs the real PostgreSQL");
    expect(output).not.toContain('[node,');
  });

  it('does not let a slow commit of PostgreSQL hide a race between a check and an insert', () => {
    const client = `import pg from 'pg';
      const [first, retry] = [1, 2].map(() => new pg.Client({ host: 'db' }));
      await Promise.all([first.connect(), retry.connect()]);
      const insert = first.query("insert into charges values ('a')");
      await new Promise((done) => setTimeout(done, 200));
      await Promise.all([insert, retry.query('select from charges')]);`;
    writeFileSync(join(folder.path, 'slow-commit.js'), client);
    const scenario = {
      scenario: 'slow-commit',
      protocol: { main: { db: './shop/db.js', client: './slow-commit.js' } },
      run: { seeds: '1..1' },
      variants: { fast: {}, slow: { 'disk.sync': '1s' } },
    };
    writeFileSync(join(folder.path, 'slow-commit.yaml'), JSON.stringify(scenario));
    const { output } = run('slow-commit.yaml');
    expect(output).toMatch(/fast +slow\nverdict +✔ PASS +. INCONCLUSIVE/);
    expect(output.replace(/\s+/g, ' ')).toContain('A real PostgreSQL answers at once');
  });

  it('keeps committed data through a crash of PostgreSQL, and refuses to hide a race', () => {
    const client = `import assert from 'node:assert';
      import pg from 'pg';
      const pool = new pg.Pool({ host: 'db' }).on('error', () => {});
      const retry = (action) => action().catch(() => new Promise((done) => setTimeout(done, 100)).then(() => retry(action)));
      const count = { name: 'count', text: 'select count(*)::int as n from charges' };
      await Promise.all([1, 2].map(async () => {
        const session = await pool.connect();
        for (const sql of ['begin', count, "insert into charges values ('a')", 'commit']) await session.query(sql);
        session.release();
      }));
      const open = await pool.connect();
      await open.on('error', () => {}).query("begin; insert into charges values ('b')");
      await new Promise((done) => setTimeout(done, 1500));
      assert.deepEqual((await retry(() => pool.query(count))).rows, [{ n: 2 }]);`;
    writeFileSync(join(folder.path, 'transactions.js'), client);
    const scenario = {
      scenario: 'transactions',
      protocol: { main: { db: './shop/db.js', client: './transactions.js' } },
      faults: [{ at: '1s', crash: 'db', for: '100ms' }],
      run: { for: '3s', settle: 0, seeds: '1..1' },
      variants: { usual: {}, serial: { 'protocol.transactions': 'serial' } },
    };
    writeFileSync(join(folder.path, 'transactions.yaml'), JSON.stringify(scenario));
    const { output } = run('transactions.yaml');
    expect(output).toMatch(/usual +serial\nverdict +. INCONCLUSIVE +✔ PASS/);
    expect(output.replace(/\s+/g, ' ')).toContain('READ COMMITTED');
  });
});
