import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { library, written } from '../../api/built.ts';
import { binary, root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { compiled, find, firstFailure, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const EXT4_MAGIC = 0xef53;

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

describe.runIf(isSupported)('a native program', () => {
  it.runIf(find('gcc'))('gets the same results from system calls as on Linux', async () => {
    const file = compiled(
      readFileSync(join(import.meta.dirname, 'cases.c'), 'utf8'),
      { run: { for: '20s', settle: '1s' } },
      shell('./program | sort'),
    );
    const options = { cwd: temporaryDirectory(), encoding: 'utf8' } as const;
    const expected = execFileSync('sh', ['-c', '"$0" | LC_ALL=C sort', join(dirname(file), 'program')], options)
      .trimEnd()
      .split('\n');
    expect(expected.length).toBeGreaterThan(150);
    for (let seed = 1; seed <= sized(1, 10); seed += 1) {
      const { log, verdict } = await replay(file, seed);
      expect(log).toEqual(expected);
      expect(verdict).toBe('pass');
    }
  });

  // Other file systems differ in their rules for direct I/O and in the events of removed files.
  const needingExt4 = isSupported && statfsSync(tmpdir()).type === EXT4_MAGIC ? ['aio.c', 'inotify.c'] : [];

  it.runIf(find('gcc')).each(['asynchronous.c', ...needingExt4])('prints the same as on Linux: %s', async (name) => {
    const file = compiled(readFileSync(join(import.meta.dirname, name), 'utf8'));
    const expected = execFileSync(join(dirname(file), 'program'), { cwd: temporaryDirectory(), encoding: 'utf8' });
    for (let seed = 1; seed <= sized(1, 10); seed += 1)
      expect(await replay(file, seed)).toMatchObject({ log: expected.trimEnd().split('\n'), verdict: 'pass' });
  });

  it
    .runIf(find('gcc'))
    .each([
      'completions-are-ordered',
      'writes-are-ordered',
      'sync-completes-first',
      'buffer-is-copied-at-once',
      'buffer-is-copied-later',
      'read-is-immediate',
      'write-never-waits',
    ])('fails if its asynchronous I/O assumes that %s', async (assumption) => {
    const file = compiled(readFileSync(join(import.meta.dirname, 'aio.c'), 'utf8'), {}, ['./program', assumption]);
    expect((await firstFailure((seed) => replay(file, seed))).log).toEqual(['does not hold']);
  });

  describe.runIf(find('gcc'))('with asynchronous calls', () => {
    const source = readFileSync(join(import.meta.dirname, 'asynchronous.c'), 'utf8');

    it.each([
      ['dsync', 'new'],
      ['sync-after', 'new'],
      ['sync-beside', 'old'],
      ['plain', 'old'],
    ])('finds, after a %s write and a power failure, the %s data', async (way, data) => {
      const fields = {
        protocol: { logs: [{ match: 'stored', mark: 'stored' }] },
        disk: { sync: '20ms' },
        faults: [{ when: { mark: 'stored', delay: '1ms' }, crash: 'n1', unsynced: 'lost', for: '10ms' }],
      };
      expect((await replay(compiled(source, fields, ['./program', way]))).log).toEqual(['stored', data]);
    });
  });

  describe.runIf(find('gcc'))('that restarts with an open connection', () => {
    const source = `int main(int count, char **args) {
        int fd = socket(AF_INET, SOCK_STREAM, 0), reuses = atoi(args[1]);
        struct sockaddr_in at = {AF_INET, htons(7000), {htonl(0x7f000001)}};
        setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &reuses, 4);
        if (bind(fd, &at, sizeof at) < 0) dprintf(1, "in use\\n");
        else listen(fd, 8), connect(socket(AF_INET, SOCK_STREAM, 0), &at, sizeof at), accept(fd, 0, 0), dprintf(1, "bound\\n");
        pause();
      }`;

    it.each([
      [{ kill: 'n1', for: '59s' }, 0, 'in use'],
      [{ stop: 'n1', for: '1s' }, 0, 'in use'],
      [{ kill: 'n1', for: '61s' }, 0, 'bound'],
      [{ crash: 'n1', for: '1s' }, 0, 'bound'],
      [{ kill: 'n1', for: '1s' }, 1, 'bound'],
    ])('after %j, with SO_REUSEADDR = %i, finds its port %s', async (fault, reuses, outcome) => {
      const fields = { faults: [{ at: '1s', ...fault }], run: { for: '70s', settle: '1s' } };
      expect((await replay(compiled(source, fields, ['./program', `${reuses}`]))).log).toEqual(['bound', outcome]);
    });
  });

  it.runIf(find('gcc'))('retransmits to a full backlog during `prepare`', async () => {
    const source = `int main() {
        int fd = socket(AF_INET, SOCK_STREAM, 0);
        struct sockaddr_in at = {AF_INET, htons(7000)};
        bind(fd, &at, sizeof at), listen(fd, 0);
        if (fork() == 0) return usleep(9999), accept(fd, 0, 0) < 0;
        for (int i = 0; i < 2; i++) if (connect(socket(AF_INET, SOCK_STREAM, 0), &at, sizeof at) < 0) return 1;
      }`;
    const file = compiled(source, { protocol: { prepare: ['./program'] } }, ['true']);
    expect(await replay(file)).toMatchObject({ verdict: 'pass', inconclusive: [] });
  });

  // The expected times follow from tcp(7), and from a first retransmission after 1 s for a SYN and 200 ms for data.
  it.runIf(find('gcc'))('gives up on an unreachable peer when its TCP options say so', async () => {
    const source = `#define CASE(name, ...) if (fork() == 0) { fd = socket(AF_INET, SOCK_STREAM, 0); __VA_ARGS__; \\
        return dprintf(1, "%s %ld\\n", name, errno == ETIMEDOUT ? time(0) - start : -1), 0; }
      #define SET(name, value) setsockopt(fd, IPPROTO_TCP, name, &(int){value}, 4)
      int fd; struct sockaddr_in at = {AF_INET};
      int dial() { return connect(fd, &at, sizeof at); }
      int main(int count, char **args) {
        long start = time(0); at.sin_port = htons(80);
        if (count == 1) return fd = socket(AF_INET, SOCK_STREAM, 0), bind(fd, &at, sizeof at), listen(fd, 9), pause();
        at.sin_addr.s_addr = htonl(0x0a000001), usleep(100000);
        CASE("data", dial(), SET(TCP_USER_TIMEOUT, 2000), sleep(2), write(fd, "a", 1), read(fd, &count, 1));
        CASE("patient", dial(), SET(TCP_USER_TIMEOUT, 1200000), sleep(2), write(fd, "a", 1), read(fd, &count, 1));
        CASE("keep-alive", SET(TCP_USER_TIMEOUT, 6000), SET(TCP_KEEPIDLE, 2), SET(TCP_KEEPINTVL, 1), SET(TCP_KEEPCNT, 1),
          setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &(int){1}, 4), dial(), read(fd, &count, 1));
        CASE("connect", SET(TCP_USER_TIMEOUT, 4000), sleep(2), dial());
        CASE("retries", SET(TCP_SYNCNT, 2), sleep(2), dial());
      }`;
    const fields = {
      faults: [{ at: '1s', partition: [['a1'], ['b1']], for: 'forever' }],
      run: { for: '1210s', settle: '1s' },
    };
    const { log } = await replay(compiled(source, fields, { a: ['./program'], b: ['./program', 'client'] }));
    expect(log).toEqual(['data 4', 'connect 6', 'keep-alive 6', 'retries 9', 'patient 1202']);
  });

  // A test cannot set the real clock, so the expected results come from clock_settime(2) and timerfd_create(2).
  it.runIf(find('gcc')).each([
    ['-60s', 65],
    ['2s', 3],
    ['100s', 2],
  ])('follows a jump of %s with its absolute deadlines on the wall clock, and no others', async (jump, seconds) => {
    const source = `#define CASE(name, ...) if (fork() == 0) { __VA_ARGS__; clock_gettime(CLOCK_MONOTONIC, &end); \\
        return dprintf(1, "%s %ld\\n", name, end.tv_sec - start.tv_sec), 0; }
      struct timespec start, end; struct itimerspec wall, five = {{0}, {5}}, last = {{0}, {1L << 62}};
      long count; sem_t semaphore; timer_t timer; pthread_mutex_t mutex; pthread_mutexattr_t kind; pthread_t thread;
      void *holds(void *unused) { pthread_mutex_lock(&mutex), pause(); }
      int expires(int flags, void *at) { int fd = timerfd_create(0, 0); timerfd_settime(fd, flags, at, 0); return read(fd, &count, 8); }
      int main() {
        clock_gettime(CLOCK_MONOTONIC, &start), clock_gettime(CLOCK_REALTIME, &wall.it_value), wall.it_value.tv_sec += 5;
        CASE("futex", sem_init(&semaphore, 0, 0), sem_timedwait(&semaphore, &wall.it_value));
        CASE("lock", pthread_mutexattr_setprotocol(&kind, PTHREAD_PRIO_INHERIT), pthread_mutex_init(&mutex, &kind),
          pthread_create(&thread, 0, holds, 0), sleep(1), pthread_mutex_timedlock(&mutex, &wall.it_value));
        CASE("sleep", clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &wall.it_value, 0));
        CASE("timer", signal(SIGALRM, (void *)getpid), timer_create(0, 0, &timer), timer_settime(timer, TIMER_ABSTIME, &wall, 0), pause());
        CASE("timerfd", expires(TFD_TIMER_ABSTIME, &wall));
        CASE(strerrorname_np(errno), expires(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &last));
        CASE("relative sleep", clock_nanosleep(CLOCK_REALTIME, 0, &five.it_value, 0));
        CASE("relative timerfd", expires(0, &five));
        CASE("monotonic", end = start, end.tv_sec += 5, clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, 0));
      }`;
    const fields = { faults: [{ at: '2s', clock: 'n1', jump }], run: { for: '70s', settle: '1s' } };
    const moved = ['futex', 'lock', 'sleep', 'timer', 'timerfd'].map((name) => `${name} ${seconds}`);
    expect((await replay(compiled(source, fields))).log.toSorted()).toEqual(
      [...moved, 'ECANCELED 2', 'relative sleep 5', 'relative timerfd 5', 'monotonic 5'].toSorted(),
    );
  });

  it('repeats its random numbers, dates and process IDs, which depend on the seed', async () => {
    const file = scenario(shell('echo $$ $(date +%s.%N) $(od -An -N8 -tx8 /dev/urandom)'));
    const [first, again, other] = [await replay(file), await replay(file), await replay(file, 2)];
    expect(again.log).toEqual(first.log);
    expect(other.log).not.toEqual(first.log);
    expect(first.log[0]).toMatch(/^\d+ 1767225600\.\d+ \w{16}$/);
  });

  it.runIf(find('g++'))('repeats std::random_device, also if CPUID is not intercepted', async () => {
    // The call is arch_prctl(ARCH_SET_CPUID, 1).
    const source = `#include <cstdio>
      #include <random>
      #include <unistd.h>
      int main() { syscall(158, 0x1012, 1); std::random_device device; printf("%u %u\\n", device(), device()); }`;
    const file = scenario(['./a.out'], { files: { 'a.cc': source } });
    execFileSync('g++', ['a.cc'], { cwd: dirname(file) });
    const [first, again, other] = [await replay(file), await replay(file), await replay(file, 2)];
    expect(again.log).toEqual(first.log);
    expect(new Set([first, other].flatMap(({ log }) => log[0]!.split(' '))).size).toBe(4);
  });

  it.runIf(find('gcc'))('makes a sweep inconclusive if it executes RDRAND', () => {
    const source = 'int main() { unsigned n; asm volatile("rdrand %0" : "=r"(n)); usleep(n % 999999); }';
    const { code, stdout, stderr } = splitbrain(['run', compiled(source), '--seeds', '10', '--jobs', '1']);
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ')).toMatch(/not deterministic: .* may have executed RDRAND/);
    expect(code).toBe(3);
  });

  it('reads its project and its mounts, and nothing else', async () => {
    const outside = written({ 'secret.txt': 'outside\n' });
    const files = { 'own.txt': 'own\n' };
    expect(
      (await replay(scenario(shell(`cat own.txt ${outside}`), { files, protocol: { mounts: [outside] } }))).log,
    ).toEqual(['own', 'outside']);
    const { verdict, inconclusive } = await replay(scenario(shell(`cat ${outside}`)));
    expect(verdict).toBe('inconclusive');
    expect(inconclusive[0]!.why).toContain(`${outside}, which is not in 'mounts'`);
  });

  it('writes no real file and signals no real process', async () => {
    const outside = temporaryDirectory();
    const file = scenario(
      shell(
        `mkdir -p ${outside}; echo a > ${outside}/a; echo b > b; cat ${outside}/a; kill -0 ${process.pid} 2>/dev/null || echo alone`,
      ),
    );
    expect((await replay(file)).log).toEqual(['a', 'alone']);
    expect([readdirSync(outside), readdirSync(dirname(file))]).toEqual([[], ['native.yaml']]);
  });

  it('starts with a directory from `files`, and sees the number of processors in `cpus`', async () => {
    const protocol = { cpus: 3, files: { data: { from: dirname(written({ a: 'one\n' })) } } };
    expect((await replay(scenario(shell('echo two >> data/a; cat data/a; nproc'), { protocol }))).log).toEqual([
      'one',
      'two',
      '3',
    ]);
  });

  it('starts every seed with the files that `prepare` has left', async () => {
    const prepare = shell('sleep 30; od -An -N8 -tx8 /dev/urandom > {name}; echo once >> {name}; sync');
    const file = scenario(shell('cat n1; echo changed > n1'), { protocol: { prepare } });
    const [first, second] = [await replay(file), await replay(file, 2)];
    expect(first.log).toEqual([expect.stringMatching(/\w{16}/), 'once']);
    expect(second.log).toEqual(first.log);
    const failed = await replay(scenario(shell('true'), { protocol: { prepare: shell('exit 3') } }));
    expect(failed.violations[0]!.message).toContain('prepare exited with code 3');
  });

  it('keeps its node alive as a daemon, and gets SIGTERM from a stop', async () => {
    const daemon = shell('(trap "echo stopping; exit" TERM; while :; do sleep 1; done) &');
    expect((await replay(scenario(daemon, { faults: [{ at: '2s', stop: 'n1', for: 'forever' }] }))).log).toEqual([
      'stopping',
    ]);
  });

  it.each([
    [{ pause: 'n1', for: '2s' }, ['before', 'after 02']],
    [{ stop: 'n1', for: 'forever' }, ['before']],
    [{ kill: 'n1', for: 'forever' }, ['before']],
    [{ kill: 'n1', process: 'bash' }, ['before']],
  ])('makes no further system call before %j, if a change to a file triggers it', async (fault, log) => {
    const script = "echo before; : > a; printf 'after %(%S)T\\n' -1; sleep 9";
    const faults = [{ when: { create: 'a' }, ...fault }];
    const file = scenario(['bash', '-c', script], { faults, protocol: { stalls: false } });
    expect((await replay(file)).log).toEqual(log);
  });

  describe('with a kill that names a process', () => {
    const killing = (process: string, script: string, ...others: object[]) =>
      scenario(shell(script), { faults: [{ at: '1s', kill: 'n1', process }, ...others] });
    const supervisor = 'sleep 9 & a=$!; sleep 9; b=$?; wait $a; echo $? $b $(date +%S); sleep 9';
    const pause = { at: '500ms', pause: 'n1', for: '2s' };

    it.each([
      ['loses every process with that name, and no other', 'sleep', supervisor, [], ['137 137 01']],
      ['loses them when it resumes, if it is paused', 'sleep', supervisor, [pause], ['137 137 02']],
      ['outlives its first process', 'sh', 'sleep 2 | wc -l; echo dead', [], ['0']],
      ['is not blamed for the end of its last process', 'sleep', 'sleep 9; exit $?', [], []],
    ])('%s', async (_, process, script, others, log) => {
      const file = killing(process, `exec 2> /dev/null; ${script}`, ...others);
      const result = await replay(file);
      expect(result).toMatchObject({ verdict: 'pass', log });
      expect(result.faults.filter(({ noEffect }) => noEffect)).toEqual([]);
    });

    it('fails if a process that outlives the first one crashes', async () => {
      const { violations } = await replay(killing('sh', "bash -c 'sleep 2; kill -ABRT $$'; echo dead"));
      expect(violations).toMatchObject([{ property: 'exception', message: expect.stringContaining('signal 6') }]);
    });

    it('names the process if the failure depends on the kill', () => {
      const { stdout } = splitbrain([
        'run',
        killing('sleep', 'sleep 2 || exit 1; sleep 99'),
        '--seed',
        '1',
        '--jobs',
        '1',
      ]);
      expect(stdout).toContain('the failure needs the kill of sleep on n1 at 1.000 s');
    });

    it('is inconclusive if no process has that name', () => {
      const { code, stdout } = splitbrain(['run', killing('slee', supervisor), '--seeds', '2', '--jobs', '1']);
      expect(stdout.replace(/\s+/g, ' ')).toMatch(/kill of slee on n1\) had no effect .* had the name 'slee'/);
      expect(code).toBe(3);
    });

    it.each([
      ['raft', "Remove 'process' to kill the whole node"],
      ['{ speaks: sockets, run: [sleep, 9] }', "does not accept 'for'"],
    ])('is refused for the protocol %s', (protocol, message) => {
      const text = `scenario: a\nprotocol: ${protocol}\nfaults: [{ at: 1s, kill: n1, process: sleep, for: 1s }]`;
      const { code, stdout, stderr } = splitbrain(['validate', written({ 'a.yaml': text })]);
      expect((stdout + stderr).replace(/\s+/g, ' ')).toContain(message);
      expect(code).toBe(2);
    });
  });

  it.runIf(find('gcc'))('is not blamed for a call that is not simulated, but is for its own failure', async () => {
    const refused = await replay(compiled('int main() { return msgget(0, 0600) < 0; }'));
    expect(refused.verdict).toBe('inconclusive');
    expect(refused.inconclusive[0]!.why).toContain('the system call msgget');
    const own = await replay(scenario([process.execPath, '-e', 'throw new Error("planted")']));
    expect(own.verdict).toBe('fail');
    expect(own.violations[0]!.message).toContain('Error: planted');
  });

  it.runIf(find('gcc'))('keeps its stores to a mapped file after a kill', async () => {
    const source = `int main() { int fd = open("a", 0102, 0600); ftruncate(fd, 1L); char *m = mmap(0, 1, 3, 1, fd, 0); dprintf(1, "%d\\n", ++*m); pause(); }`;
    expect((await replay(compiled(source, { faults: [{ at: '1s', kill: 'n1', for: '1s' }] }))).log).toEqual(['1', '2']);
  });

  it.runIf(existsSync('/usr/bin/python3'))('in Python serves one in Node.js, which finds it by its role', async () => {
    const client = `const get = () => require('http').get('http://api:8000/page.txt', (r) => r.pipe(process.stdout)).on('error', () => setTimeout(get, 500)); get()`;
    const run = { api: ['/usr/bin/python3', '-m', 'http.server'], test: [process.execPath, './client.cjs'] };
    const { log, verdict } = await replay(
      scenario(run, { files: { 'client.cjs': client, 'page.txt': 'hello\n' }, run: { for: '20s', settle: '1s' } }),
    );
    expect(log).toContain('hello');
    expect(verdict).toBe('pass');
  });

  it.runIf(find('go'))('can be a static Go binary', async () => {
    const main =
      'package main\nimport "time"\nfunc main() { <-time.After(3 * time.Second); println(time.Now().Unix()) }';
    const file = scenario(['./main'], { files: { 'main.go': main }, protocol: { cpus: 2 } });
    execFileSync('go', ['build', 'main.go'], { cwd: dirname(file), env: { ...process.env, CGO_ENABLED: '0' } });
    expect((await replay(file)).log).toEqual(['1767225603']);
  });

  it('does not survive a worker that is killed', async () => {
    const mark = `mark-${process.pid}`;
    const file = scenario(shell(`while :; do sleep 1; done # ${mark}`), { run: { for: '100000s' } });
    const running = () =>
      readdirSync('/proc')
        .filter((id) => /^\d+$/.test(id))
        .filter((id) => {
          try {
            return readFileSync(`/proc/${id}/cmdline`, 'utf8').includes(mark);
          } catch {
            return false;
          }
        });
    const command = spawn(process.execPath, [binary, 'run', file, '--seed', '1', '--jobs', '1'], {
      cwd: dirname(file),
      stdio: 'ignore',
    });
    const closed = once(command, 'close');
    try {
      const tracer = await vi.waitFor(
        () => /TracerPid:\s*([1-9]\d*)/.exec(readFileSync(`/proc/${running()[0]}/status`, 'utf8'))![1],
        120_000,
      );
      process.kill(Number(tracer), 'SIGKILL');
      await vi.waitFor(() => expect(running()).toEqual([]), 120_000);
    } finally {
      command.kill('SIGKILL');
      await closed;
    }
  });

  it.each([
    [['./script'], '#!/bin/sh\n', 0o644, 'it is not executable. Run chmod +x ./script'],
    [['./script'], '#!/bin/sh\r\n', 0o755, './script has Windows line endings'],
    [['./script'], '\uFEFF#!/bin/sh\n', 0o755, './script has a byte order mark'],
    [['no-such-program'], '', 0o755, 'there is no no-such-program next to the scenario or in PATH'],
  ])('is checked before any seed runs: %j with %j', async (run, script, mode, message) => {
    const file = scenario(run, { files: { script } });
    chmodSync(join(dirname(file), 'script'), mode);
    const { stdout, stderr } = await splitbrain(['validate', file]);
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ')).toContain(message);
  });

  it.runIf(find('gcc'))('is started by a launcher that its source reproduces', ({ skip }) => {
    const guest = join(root, 'src/programs/native/node/guest');
    const [built, stored] = [
      // Debian's compiler built the stored images.
      execFileSync(join(guest, 'build.sh'), { encoding: 'utf8', env: { PATH: '/usr/bin:/bin' } }),
      readFileSync(join(guest, 'images.ts'), 'utf8'),
    ];
    skip(built.split('\n')[0] !== stored.split('\n')[0], 'another compiler gives other bytes');
    expect(built).toBe(stored);
  });
});

describe.runIf(isSupported)('a real server', () => {
  it.runIf(find('redis-server'))('Redis loses acknowledged writes in a crash, unless it always syncs', async () => {
    const file = join(root, 'examples/redis/durability.yaml');
    const { seed } = await firstFailure((seed) => replay(file, seed, { variant: 'everysec' }));
    expect((await replay(file, seed, { variant: 'always' })).verdict).toBe('pass');
  });

  it.runIf(existsSync('/usr/lib/postgresql'))('PostgreSQL serves two sessions at once', async () => {
    const { log, verdict } = await replay(join(root, 'examples/postgres/race.yaml'), 1, { variant: 'unique' });
    expect(log).toContain('20 charges for 20 orders');
    expect(verdict).toBe('pass');
  });
});
