import { dirname } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { splitbrain } from '../../cli/binary.ts';
import { compiled, find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const run = { for: '2s', settle: '2s', seed: 1 };
/** The shell expands the variables in the record. */
const record = (json: string) => `echo ${JSON.stringify(json)} >> $SPLITBRAIN_EVENTS`;
const call = (f: string, value: string) =>
  ['invoke', 'ok'].map((type) => record(`{"process":0,"type":"${type}","f":"${f}","value":${value}}`)).join('\n');

describe.runIf(isSupported)('may-exit', () => {
  const afterError = (ending: string) => {
    const script = `while ${call('write', '1')}; sleep 0.3; do echo x > data$((i += 1)) || { ${ending}; }; done`;
    const faults = [{ at: '1s', disk: 'n1', error: 'ENOSPC', once: true, 'may-exit': true, for: '1s' }];
    return replay(
      scenario(shell(script), { protocol: { survives: ['disk'] }, clients: { from: 'node' }, faults, run }),
    );
  };

  it('excuses an exit, and quotes it', async () => {
    const { verdict, facts } = await afterError('echo giving up; exit 1');
    expect(verdict).toBe('pass');
    expect(facts).toMatchObject([{ kind: 'excused-exit', message: expect.stringContaining('giving up') }]);
  });

  it('excuses an exit after a later read', async () => {
    expect((await afterError(`${call('read', '1')}; exit 1`)).verdict).toBe('pass');
  });

  it.each([
    ['a signal', 'kill -SEGV $$'],
    ['a signal that a shell passes on', "sh -c 'kill -SEGV $$'; exit $?"],
    ['an exit after a later update', `${call('write', '2')}; exit 1`],
  ])('does not excuse %s', async (_, ending) => {
    expect((await afterError(ending)).violations).toMatchObject([{ property: 'exception' }]);
  });
});

describe.runIf(isSupported && find('gcc') && find('bash'))('may-exit, with a client program and two servers', () => {
  /** Responds to each byte of one connection, and exits soon after a failed write. */
  const source = `
    int main(void) {
      struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
      int listener = socket(AF_INET, SOCK_STREAM, 0), data = creat("data", 0600), left = -1;
      bind(listener, (struct sockaddr *)&address, sizeof address);
      listen(listener, 1);
      int peer = accept(listener, 0, 0);
      for (char byte, block[4096]; left-- != 0; usleep(50000)) {
        if (write(data, block, sizeof block) < 0) left = 10;
        if (recv(peer, &byte, 1, MSG_DONTWAIT) == 1 && byte == '?') write(peer, "\\n", 1);
      }
      return 1;
    }`;
  const ask = (server: number) => `printf '?' >&${server + 2}; read <&${server + 2}`;

  it.each([
    ['ends if the failing server responds', ask(1), ['exception']],
    ['holds if only the other one responds', `printf . >&3; ${ask(2)}`, []],
    ['is in doubt if both respond', `${ask(1)}; ${ask(2)}`, ['may-exit']],
  ])('%s', async (_, requests, wanted) => {
    const update = call('write', '1').replace('\n', () => `; ${requests}; `);
    const connect = 'sleep 0.5; exec 3<>/dev/tcp/10.0.0.1/7000 4<>/dev/tcp/10.0.0.2/7000; sleep 0.6';
    const roles = { server: ['./program'], load: ['bash', '-c', `${connect}; ${update}; sleep 1000`] };
    const faults = [{ at: '1s', disk: 'server1', error: 'ENOSPC', once: true, 'may-exit': true, for: '1s' }];
    const fields = { protocol: { survives: ['disk'] }, nodes: { server: 2, load: 1 }, clients: { from: 'load' } };
    const { violations, facts = [] } = await replay(compiled(source, { ...fields, faults, run }, roles));
    const doubts = facts.filter(({ property }) => property === 'may-exit');
    expect([...violations, ...doubts].map(({ property }) => property)).toEqual(wanted);
    expect(facts.some(({ kind }) => kind === 'excused-exit')).toBe(violations.length === 0);
  });
});

describe.runIf(isSupported)('unfinished work', () => {
  it.each([
    ['sleep 0.7; exit 1', 'inconclusive'],
    ['sleep 3; exit 1', 'inconclusive'],
    ['[ -e failed ] && sleep 1000; : > failed; sleep 3.95; exit 1', 'pass'],
  ])('a restarted program "%s" gives the verdict %s', async (script, verdict) => {
    const file = scenario(shell(script), { protocol: { restart: 'on-failure' }, run });
    expect((await replay(file)).verdict).toBe(verdict);
  });

  const deployed = (code: string, duration: string) => {
    const faults = [{ at: '1s', deploy: 'all', set: { env: { CODE: code } }, for: duration }];
    return replay(scenario(shell('trap "" TERM; eval "$CODE"; sleep 1000'), { faults, run }));
  };

  it('a release is tested even if the old process outlasts the run', async () => {
    expect((await deployed('exit 1', 'forever')).verdict).toBe('fail');
    expect(await deployed('true', 'forever')).toMatchObject({ verdict: 'pass', facts: [{ kind: 'needed-more-time' }] });
  });

  it('a release that is rolled back before it starts has no effect', async () => {
    expect((await deployed('exit 1', '500ms')).faults).toMatchObject([{ noEffect: true }]);
  });
});

describe.runIf(isSupported)('nothing-lost, if the client never stops writing', () => {
  const add = call('add', '$i');
  const read = call('read', '[$seen]');
  it.each([
    ['passes reads that are followed by an addition', `${read}; ${add}`, 0, 'pass'],
    ['passes stale reads', `${add}; ${read}`, 0, 'pass'],
    ['tells a loss from stale reads', `${add}; ${read}`, 3, 'fail'],
    ['finds a loss', `${read}; ${add}`, 3, 'fail'],
  ])('%s', async (_, operations, lost, verdict) => {
    const loop = `while i=$((i + 1)); do ${operations}; [ $i = ${lost} ] || seen=$seen,$i; sleep 0.3; done`;
    const script = `i=0; ${add}; seen=0; ${loop}`;
    const file = scenario(shell(script), { clients: { from: 'node', workload: 'g-set' }, run });
    const value = Number(lost > 0);
    expect(await replay(file)).toMatchObject({ verdict, metrics: { 'lost-writes': [{ value }] } });
  });
});

describe.runIf(isSupported)('a read that succeeds only in the extra time', () => {
  it.each([
    ['[1]', 'pass'],
    ['[]', 'fail'],
  ])('is a final read (%s)', async (value, verdict) => {
    const slowRead = call('read', value).replace('\n', '; sleep 1.2; ');
    const script = `${call('add', '1')}; ${call('read', '[1]')}; sleep 3; ${slowRead}; sleep 1000`;
    const faults = [{ at: '1s', pause: 'n1', for: '10ms' }];
    const file = scenario(shell(script), { clients: { from: 'node', workload: 'g-set' }, faults, run });
    expect((await replay(file)).verdict).toBe(verdict);
  });
});

describe.runIf(isSupported)('assertions', () => {
  const falseAssertion = (message: string) =>
    record(JSON.stringify({ antithesis_assert: { message, assert_type: 'always', hit: true, condition: false } }));
  const protocol = { events: true };

  it.each([
    [['rule 1'], 1],
    [['rule 1', 'rule 2'], 0],
    [['assertions'], 0],
  ])('are separate findings, with %j as known', (known, status) => {
    const script = ['rule 1', 'rule 2', 'rule 1'].map(falseAssertion).join('\n');
    const file = scenario(shell(script), { protocol, expect: { known }, run });
    const result = splitbrain(['run', file], { directory: dirname(file) });
    expect(result).toMatchObject({ code: status, stdout: expect.stringContaining('rule 2') });
  });

  it('are compared by their messages', () => {
    const file = scenario(shell(falseAssertion('$RULE')), {
      protocol,
      run: { ...run, seed: undefined, seeds: '1..10' },
    });
    const directory = dirname(file);
    for (const rule of ['a', 'b'])
      splitbrain(
        ['run', file, '--jobs', '1', '--set', `protocol.env.RULE=${rule}`, '--reporter', `json=${rule}.json`],
        { directory },
      );
    expect(splitbrain(['compare', 'a.json', 'a.json'], { directory }).stdout).not.toContain('new failure');
    expect(splitbrain(['compare', 'a.json', 'b.json'], { directory }).stdout).toContain("new failure: assertion 'b'");
  });

  it.each([
    [{}, 'pass', 'silent-sdk'],
    [{ env: { ANTITHESIS_SDK_LOCAL_OUTPUT: 'records.jsonl' } }, 'inconclusive', undefined],
    [{ env: { ANTITHESIS_SDK_LOCAL_OUTPUT: '/dev/null' } }, 'pass', undefined],
    [protocol, 'pass', 'silent-sdk'],
  ])('of an SDK that writes nothing, with %j', async (protocol, verdict, fact) => {
    const result = await replay(scenario(shell('[ -e /usr/lib/libvoidstar.so ]; sleep 1000'), { protocol, run }));
    expect([result.verdict, result.facts?.[0]?.kind]).toEqual([verdict, fact]);
  });
});

describe.runIf(isSupported)('the results that a program reports', () => {
  const NOTE =
    "the clients' results are checked only if they fit a built-in model, because 'clients.workload' is not set";

  /** Runs a command on a program that writes 1, and then reads this value. */
  function reading(value: string, clients: object, command: readonly string[] = ['run']) {
    const script = `echo 1 > data; while ${call('write', '1')}; ${call('read', value)}; do sleep 0.3; done`;
    const file = scenario(shell(script), {
      protocol: { fileSystem: 'ext4', survives: ['crash'] },
      clients: { from: 'node', ...clients },
      run: { for: '500ms', settle: '1s', seed: 1 },
    });
    const { code, stdout } = splitbrain([...command, file], { directory: dirname(file) });
    return { code, text: stdout.replace(/\s+/g, ' ') };
  }

  it.each(['run', 'hunt --crash-points'])('are checked by %s against the model that they fit', (command) => {
    const words = command.split(' ');
    expect(reading('null', {}, words)).toEqual({ code: 3, text: expect.stringContaining('not linearizable') });
    expect(reading('1', {}, words)).toEqual({ code: 0, text: expect.stringContaining(NOTE) });
  });

  it('are checked if there is a workload', () => {
    const clients = { workload: 'register' };
    expect(reading('null', clients)).toEqual({ code: 1, text: expect.stringContaining('linearizable') });
    expect(reading('1', clients)).toEqual({ code: 0, text: expect.not.stringContaining(NOTE) });
  });
});
