import { dirname } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { splitbrain } from '../../cli/binary.ts';
import { find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const append = (line: string) => `echo '${line}' >> $SPLITBRAIN_EVENTS`;
const record = (type: string, fields = {}) => append(JSON.stringify({ process: 0, type, ...fields }));
const call = (f: string, value: unknown, type = 'ok', fields = {}) =>
  [record('invoke', { f, value: f === 'read' ? null : value }), record(type, { value, ...fields })].join('\n');

function client(lines: readonly string[], workload = 'lin-kv', fields = {}) {
  return scenario({ load: shell(lines.join('\n')) }, { clients: { from: 'load', workload }, ...fields });
}

describe.runIf(isSupported)('operations in the events file', () => {
  it.each([
    ['a read of the last write', 'pass', [call('put', 1), call('read', 1)]],
    ['a stale read', 'fail', [call('write', 1), call('write', 2), call('read', 1)]],
    [
      'an unknown write that takes effect late',
      'pass',
      [call('write', 1, 'info'), call('read', null), call('read', 1)],
    ],
    ['a failed write that takes effect', 'fail', [call('write', 1, 'fail'), call('read', 1)]],
    ['a cas that did not reach the store', 'pass', [call('write', 1), call('cas', [1, 2], 'fail'), call('read', 1)]],
    [
      'a cas that the store wrongly refused',
      'fail',
      [call('write', 1), call('cas', [1, 2], 'fail', { refused: true })],
    ],
  ])('with %s give the verdict %s', async (_, verdict, lines) => {
    const { violations } = await replay(client(lines));
    expect(violations.map(({ property }) => property)).toEqual(verdict === 'fail' ? ['linearizable'] : []);
  });

  it.each([
    ['pass', [call('add', 1), call('read', [1])]],
    ['fail', [call('add', 1), call('read', [])]],
    ['inconclusive', [call('read', []), call('add', 1)]],
  ])('on a set give the verdict %s, according to the final read', async (verdict, lines) => {
    expect((await replay(client(lines, 'g-set'))).verdict).toBe(verdict);
  });

  it('have an unknown outcome if a crash interrupts them, and no disk fault affects them', async () => {
    const faults = [
      { at: '0s', disk: 'load', error: 'ENOSPC' },
      { at: '1s', crash: 'load', for: '1s' },
    ];
    const lines = [record('invoke', { f: 'write', value: 1 }), 'sleep 2', record('ok')];
    const { trace } = await library.replay(client(lines, 'lin-kv', { faults, expect: { always: 'all' } }), {
      pool,
      seed: 1,
    });
    const rows = trace.filter((row) => 'process' in row).map(({ kind, process }) => `${kind} ${process}`);
    expect(rows).toEqual(['invoke 0', 'info 0', 'invoke 1', 'ok 1']);
  });

  it.each([
    ['expected one JSON object', append('{"process":0,')],
    ['expected one JSON object', 'printf { >> $SPLITBRAIN_EVENTS'],
    ["expected 'type'", record('done')],
    ["'process' is missing", append('{"type":"invoke","f":"read"}')],
    ['has no operation in flight', record('ok', { process: 1 })],
    ["still has a 'read' in flight", record('invoke', { f: 'read' })],
    ["the ok record of 'read' has no 'value'", record('ok', { result: 1 })],
    ['differs from', record('ok', { f: 'write' })],
    ['one of read, write, cas', record('invoke', { process: 1, f: 'delete' })],
    ['cas takes a pair', record('invoke', { process: 1, f: 'cas', value: 1 })],
    ['longer than 1 MB', 'head -c 2000000 /dev/zero >> $SPLITBRAIN_EVENTS'],
  ])('are refused with the node and the line: %s', async (problem, line) => {
    const { violations } = await replay(client([record('invoke', { f: 'read' }), line]));
    expect(violations[0]?.message).toContain('line 2 of the events file of load1');
    expect(violations[0]?.message).toContain(problem);
  });

  it('are refused if the program has buffered them', async () => {
    const { violations } = await replay(
      client([append('{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok"}')]),
    );
    expect(violations[0]?.message).toContain('Flush the file');
  });

  it.each([
    ['the role reader reported no operation', 'true'],
    ['incomplete in .* line 1 of the events file of reader1 was not read', 'printf {} >> $SPLITBRAIN_EVENTS'],
  ])('that never arrive are inconclusive: %s', (message, script) => {
    const file = scenario(
      { writer: shell(call('write', 1)), reader: shell(`${script}; exec sleep 999`) },
      { clients: { from: ['writer', 'reader'], workload: 'lin-kv' } },
    );
    const { code, stdout } = splitbrain(['run', file, '--seeds', '1'], { directory: dirname(file) });
    expect(code, stdout).toBe(3);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(new RegExp(message));
  });

  it('are refused from a role that is not a client', async () => {
    const { violations } = await replay(scenario(shell(call('read', 1)), { protocol: { events: true } }));
    expect(violations[0]?.message).toContain("'clients.from'");
  });

  it.each([
    ['ok', 3],
    ['info', 1],
  ])('that end in %s after the last logged leader is gone give a failover bound the exit code %i', (type, expected) => {
    const db = { run: 'echo {name}; exec sleep 999', logs: [{ match: 'db1', role: 'leader' }] };
    const load = shell(`${call('write', 1)}; while sleep 1.1; do ${call('write', 1, type)}; done`);
    const file = scenario(
      { db, load },
      {
        nodes: { db: 3 },
        clients: { from: 'load' },
        faults: [{ at: '1s', kill: 'leader', for: 'forever' }],
        expect: { eventually: [], metrics: { 'failover-time.max': { atMost: '2s' } } },
      },
    );
    const { code, stdout } = splitbrain(['run', file, '--seeds', '1'], { directory: dirname(file) });
    expect(code, stdout).toBe(expected);
    expect(/no\s+log\s+pattern/.test(stdout), stdout).toBe(type === 'ok');
  });

  function withHungLeader(script: string) {
    const run = 'echo {name}; while sleep 0.3; do echo entry >> log; sync log; done';
    const load = shell(script);
    return scenario(
      { db: { run, logs: [{ match: 'db1', role: 'leader' }] }, load },
      {
        nodes: { db: 3 },
        clients: { from: 'load' },
        faults: [{ at: '1s', disk: 'leader', stall: true, for: 'forever' }],
        run: { for: '6s', settle: 0 },
        expect: { eventually: [] },
      },
    );
  }

  it("that succeed while the leader's disk hangs do not show whether it stayed", async () => {
    const { metrics, faults } = await replay(withHungLeader(`while sleep 0.4; do ${call('write', 1)}; done`));
    expect(faults[0]!.noEffect).toBeUndefined();
    expect(metrics['leader-changes'] ?? []).toEqual([]);
  });

  it('count the time in which their program is down as an outage', async () => {
    const fields = { faults: [{ at: '1s', crash: 'load', for: '2s' }], run: { for: '3s', settle: '1s' } };
    const { metrics } = await replay(client([`while sleep 0.1; do ${call('write', 1)}; done`], 'lin-kv', fields));
    expect(metrics.unavailability![0]!.value).toBeGreaterThanOrEqual(2_000_000);
    expect(metrics['available-time']![0]!.value).toBeLessThan(0.5);
  });

  it.each([
    [{ crash: 'load', for: '600ms' }, [true]],
    [{ deploy: 'load', down: '600ms', for: 'forever' }, [true]],
    [{ exec: 'load', run: 'sleep 0.2; : > down; sleep 0.5; rm down' }, [true]],
    [{ exec: 'load', run: 'true' }, [false]],
  ])('give a long recovery time for %j only if it interrupts them', async (fault, expected) => {
    const request = `if [ -e down ]; then ${call('write', 1, 'fail')}; else ${call('write', 1)}; fi`;
    const fields = { faults: [{ at: '1s', ...fault }], run: { for: '2s', settle: '1s' } };
    const { metrics } = await replay(client([`while sleep 0.1; do ${request}; done`], 'lin-kv', fields));
    expect((metrics['recovery-time'] ?? []).map(({ value }) => value! >= 600_000)).toEqual(expected);
  });

  it('can trigger a fault, and let a hunt find the missing sync of an embedded store', async () => {
    const reportValue = (fields: string) =>
      `printf '{"process":0,${fields},"value":%s}\\n' $value >> $SPLITBRAIN_EVENTS`;
    const lines = [
      'while sleep 0.2; do',
      record('invoke', { f: 'read' }),
      'read value < stored || value=null',
      reportValue('"type":"ok"'),
      'value=$$',
      reportValue('"type":"invoke","f":"write"'),
      'echo $value > stored',
      record('ok'),
      'done',
    ];
    const triggered = { faults: [{ when: { observe: 'ok', nth: 2 }, crash: 'sender', for: '1s' }] };
    expect((await replay(client(lines, 'lin-kv', triggered))).faults).toHaveLength(1);

    const file = client(lines, 'lin-kv', { run: { for: '2s', settle: '1s' } });
    const { code, stdout } = splitbrain(['hunt', file, '--seeds', '20', '--bail', '--jobs', '1'], {
      directory: dirname(file),
    });
    expect(code, stdout).toBe(1);
    expect(stdout).toContain("linearizable: load1's read");
    expect(stdout).not.toContain('load2');
  });

  it('are not expected of other scenarios', async () => {
    expect((await replay(scenario(['env']))).log.join()).not.toMatch(/SPLITBRAIN_EVENTS/);
  });
});

const REDIS_CLIENT = `import itertools, json, os, socket, time
events = open(os.environ["SPLITBRAIN_EVENTS"], "a", 1)
def report(**record): events.write(json.dumps({"process": 0, **record}) + "\\n")
for number in itertools.count():
    start, key = time.time(), f"k{number // 2 % 8}"
    f, request = ("write", f"SET {key} {number}") if number % 2 else ("read", f"GET {key}")
    report(type="invoke", f=f, key=key, value=number if number % 2 else None)
    try:
        with socket.create_connection(("db", 6379), 0.05) as redis:
            redis.sendall(request.encode() + b"\\n")
            last = redis.recv(99).split()[-1]
        report(type="ok", value=None if last in (b"+OK", b"$-1") else int(last))
    except (OSError, ValueError, IndexError):
        report(type="info")
    time.sleep(max(0, start + 0.1 - time.time()))
`;

describe.runIf(isSupported && find('redis-server'))('Redis, through its driver and through the events file', () => {
  const INTERVAL_US = 100_000;
  const common = { faults: [{ at: '2050ms', crash: 'db', for: '1500ms' }], run: { for: '6s', settle: '1s' } };

  function runBoth(appendonly: string, mix: object, script: string) {
    const db = { system: 'redis', appendonly, appendfsync: 'always' };
    const generated = { workload: 'lin-kv', count: 1, rate: '10/s', timeout: '50ms', keys: 8, mix };
    return Promise.all([
      replay(scenario({ db }, { ...common, clients: generated })),
      replay(
        scenario({ db, load: ['python3', '-c', script] }, { ...common, clients: { workload: 'lin-kv', from: 'load' } }),
      ),
    ]);
  }

  it.each([
    ['yes', []],
    ['no', ['linearizable']],
  ])('with appendonly %s violates %j', async (appendonly, expected) => {
    for (const { violations } of await runBoth(appendonly, { read: 1, write: 1 }, REDIS_CLIENT))
      expect(violations.map(({ property }) => property)).toEqual(expected);
  });

  it('has recovery times within one request interval', async () => {
    const results = await runBoth('yes', { write: 1 }, REDIS_CLIENT.replace('count()', 'count(1, 2)'));
    const [driven, reported] = results.map(({ metrics }) => metrics['recovery-time']![0]!.value!);
    expect(driven).toBeGreaterThan(1_500_000 - INTERVAL_US);
    expect(Math.abs(driven! - reported!)).toBeLessThanOrEqual(INTERVAL_US);
  });
});
