/** What a native program finds after a kill or a crash, and what it learns about its disk and its sockets. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { binary, splitbrain } from '../../cli/binary.ts';
import { compiled, find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const program = (body: string, fields = {}) => compiled(`int main() { ${body} }`, fields);
const restartedBy = (verb: string) => ({ faults: [{ at: '1s', [verb]: 'n1', for: '1s' }] });
const oneLine = (text: string) => text.replace(/\s+/g, ' ');

describe.runIf(isSupported && find('gcc'))('a native program', () => {
  const mapped = (size: number, protection = 'PROT_READ | PROT_WRITE') =>
    `char *map = mmap(0, ${size}, ${protection}, MAP_SHARED, fd, 0);`;
  const stores = 'map[0] = map[4096] = 1;';
  const record = 'pwrite(fd, "\\1", 1, 4096);';

  // An outcome has one digit for each page of the file.
  it.each([
    ['msync of the first page', `${mapped(8192)} ${stores} msync(map, 1, MS_SYNC);`, ['10', '11']],
    ['msync after munmap', `${mapped(8192)} ${stores} munmap(map, 4096); msync(map, 8192, MS_SYNC);`, ['01', '11']],
    [
      'msync after mremap',
      `${mapped(4096)} map = mremap(map, 4096, 1 << 20, MREMAP_MAYMOVE); ${stores} msync(map, 8192, MS_SYNC);`,
      ['11'],
    ],
    [
      'msync after mprotect',
      `${mapped(8192, 'PROT_READ')} mprotect(map, 8192, PROT_WRITE); ${stores} msync(map, 8192, MS_SYNC);`,
      ['11'],
    ],
    ['O_DSYNC', `${record} write(open("a", O_WRONLY | O_DSYNC), "\\1", 1);`, ['10', '11']],
    ['syncfs of a tmpfs', `${record} syncfs(open("/dev/shm", O_RDONLY));`, ['00', '01']],
  ])('keeps in a crash only what is covered by %s', async (_, body, outcomes) => {
    const file = program(
      `char bytes[8192]; int fd = open("a", O_RDWR | O_CREAT, 0600);
      if (read(fd, bytes, 8192) > 0) dprintf(1, "%d%d\\n", bytes[0], bytes[4096]);
      else { ftruncate(fd, 8192); sync(); ${body} }
      pause();`,
      restartedBy('crash'),
    );
    const seen = new Set<string>();
    for (let seed = 1; seed <= 8 || (seed <= 60 && seen.size < outcomes.length); seed += 1)
      seen.add((await replay(file, seed)).log.join());
    expect([...seen].sort()).toEqual(outcomes);
  });

  it.each([
    ['kill', true],
    ['crash', false],
  ])('after a %s has the same boot, segments and tmpfs: %s', async (verb, isKept) => {
    const body = `char *count = shmat(shmget(7, 1, IPC_CREAT | 0600), 0, 0);
      dprintf(1, "%d %d\\n", ++*count, mkdir("/dev/shm/a", 0700));
      system("cat /proc/sys/kernel/random/boot_id"); pause();`;
    const [, firstBoot, state, secondBoot] = (await replay(program(body, restartedBy(verb)))).log;
    expect([state, firstBoot === secondBoot]).toEqual([isKept ? '2 -1' : '1 0', isKept]);
  });

  it.each([
    ['kill', '1002 2'],
    ['crash', '1000 2'],
  ])('after a %s reads the uptime and the seconds of the date %s', async (verb, clocks) => {
    const body = `struct timespec up; usleep(100000); clock_gettime(CLOCK_MONOTONIC, &up);
      dprintf(1, "%ld %ld\\n", up.tv_sec, time(0) % 60); pause();`;
    expect((await replay(program(body, restartedBy(verb)))).log).toEqual(['1000 0', clocks]);
  });

  it.runIf(existsSync('/usr/bin/python3'))("gets Linux's results from blocked calls, locks and watches", async () => {
    const files = { 'cases.py': readFileSync(join(import.meta.dirname, 'edge-cases.py'), 'utf8') };
    const file = scenario(
      { test: ['/usr/bin/python3', './cases.py'] },
      { files, run: { for: '60s', tests: ['test'] } },
    );
    expect(await replay(file)).toMatchObject({ verdict: 'pass', log: [] });
  });

  it('sees each mount as a file system of its own', async () => {
    const script =
      'stat -c %d / /run /dev/shm /proc /sys | sort -u | wc -l; stat -f -c %T /dev/shm; : > /run/a; ! ln /run/a /dev/shm';
    expect((await replay(scenario(shell(script)))).log).toEqual([
      '5',
      'tmpfs',
      expect.stringContaining('cross-device'),
    ]);
  });

  it('lists a directory in neither the order of creation nor that of names', async () => {
    const { log } = await replay(scenario(shell('cd /tmp; for n in 1 2 3 4 5 6 7 8; do : > $n; done; ls -U')));
    expect(log.toSorted().join('')).toBe('12345678');
    expect(log).not.toEqual(log.toSorted());
  });

  it('fills a disk of the given size, and gets the space back when a deleted file is closed', async () => {
    const script = `free() { stat -f -c '%a of %b' .; }; exec 3> a; cat /dev/zero >&3; rm a; free; exec 3>&-; free`;
    const { log } = await replay(scenario(shell(script), { disk: { size: '4096KB' } }));
    expect(log).toEqual([expect.stringContaining('No space left'), '0 of 1000', '1000 of 1000']);
  });

  it('binds freely, and finds its listener in TCP_INFO and /proc/net/tcp', async () => {
    const body = `int fd = socket(AF_INET, SOCK_STREAM, 0); struct tcp_info info;
      setsockopt(fd, SOL_IP, IP_FREEBIND, &(int){1}, 4);
      bind(fd, &(struct sockaddr_in){AF_INET, htons(80), {htonl(0x0a000063)}}, 16); listen(fd, 9);
      getsockopt(fd, SOL_TCP, TCP_INFO, &info, &(int){sizeof info});
      dprintf(1, "%d %d\\n", info.tcpi_state == TCP_LISTEN, info.tcpi_sacked); system("tail -1 /proc/net/tcp");`;
    expect((await replay(program(body))).log).toEqual([
      '1 9',
      expect.stringContaining('6300000A:0050 00000000:0000 0A'),
    ]);
  });

  it.runIf(find('ss'))('lists its listener with ss, which does not complain', async () => {
    const body = 'listen(socket(AF_INET, SOCK_STREAM, 0), 1); system("ss -Hltn");';
    expect((await replay(program(body))).log).toEqual([expect.stringMatching(/^LISTEN/)]);
  });

  it('keeps a line of its log whole across stalls', async () => {
    const file = program('for (int i = 0; i < 500; i++) write(1, "abcd\\n" + i % 5, 1);');
    for (const seed of [1, 2, 3]) expect(new Set((await replay(file, seed)).log)).toEqual(new Set(['abcd']));
  });

  it('that logs for ever is inconclusive, with its place', async () => {
    const { inconclusive } = await replay(program('for (;;) write(2, "", 0);', { protocol: { stalls: false } }));
    expect(inconclusive[0]!.why).toMatch(/log .* without waiting, in main \(program\)/);
  });

  it('that polls the clock finishes, with a warning that names the loop', async () => {
    const { log, warnings } = await replay(program('for (long end = time(0) + 3; time(0) < end;); puts("done");'));
    expect([log, warnings]).toEqual([
      ['done'],
      [expect.stringMatching(/reads the clock in a loop.*: main \(program\)/)],
    ]);
  });

  it('that computes is stopped by a time budget, before it reaches its own limit', () => {
    const file = program('for (volatile long i = 0;; i++);');
    const { stdout, stderr } = splitbrain(['run', file, '--seed', '1', '--jobs', '1', '--time-budget', '2s']);
    expect(oneLine(stdout + stderr)).toMatch(/budget/);
    expect(oneLine(stdout + stderr)).not.toContain('computed for');
  });

  const reserved = (protection: string) => `mmap(0, 256L << 30, ${protection}, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)`;

  it.each([
    ['mmap', reserved('PROT_WRITE')],
    ['mprotect', `mprotect(${reserved('PROT_NONE')}, 256L << 30, PROT_WRITE)`],
    ['brk', 'sbrk(256L << 30)'],
  ])("is not blamed if %s meets the real machine's limit on memory", async (_, call) => {
    const file = program(`return (long)${call} == -1;`);
    expect((await replay(file)).verdict).not.toBe('fail');
    const args = ['-c', 'ulimit -d 8000000; exec "$@"', 'sh', process.execPath, binary, 'run', file, '--seed', '1'];
    const { status, stdout } = spawnSync('sh', args, { cwd: dirname(file), encoding: 'utf8' });
    expect([status, oneLine(stdout)]).toEqual([3, expect.stringContaining('which this machine refused')]);
  });

  it('gets ENOMEM where every machine would give it', async () => {
    const body = `char *end = sbrk(0); mmap(end + 8192, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
      dprintf(1, "%d %d\\n", brk(end + 8192), mprotect(end, 1 << 20, PROT_WRITE));`;
    expect(await replay(program(body))).toMatchObject({ verdict: 'pass', log: ['-1 -1'] });
  });

  it('is replayed with the PATH of its artifact', () => {
    const file = scenario(shell('echo "$PATH"; exit 1'));
    const start = (PATH: string, ...args: string[]) =>
      spawnSync(process.execPath, [binary, ...args], {
        cwd: dirname(file),
        env: { ...process.env, PATH },
        encoding: 'utf8',
      });
    start('/usr/sbin:/usr/bin:/bin', 'run', file, '--seed', '1');
    const { stdout, stderr } = start('/bin', 'replay', 'splitbrain-failures/native-1.json');
    expect([stdout, stderr]).toEqual([expect.stringContaining('/usr/sbin:/usr/bin:/bin'), '']);
  });
});
