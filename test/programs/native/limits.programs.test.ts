import { execFileSync, spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { LIMITS } from '../../../src/programs/native/limits.ts';
import { library, written } from '../../api/built.ts';
import { binary, root } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { scenarioOf, simulate } from '../async/simulate.ts';
import { compiled, find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const program = (body: string, fields = {}) =>
  compiled(
    `void *idle(void *unused) { pause(); }
    int main() { ${body} }`,
    { protocol: { stalls: false }, ...fields },
  );

async function whyInconclusive(file: string): Promise<string> {
  const { verdict, violations, inconclusive } = await replay(file);
  expect([verdict, violations]).toEqual(['inconclusive', []]);
  return inconclusive.map(({ why }) => why).join();
}

describe.runIf(isSupported && find('gcc'))('a native program', () => {
  const threads = (count: number) =>
    `pthread_t id; pthread_attr_t small; pthread_attr_init(&small); pthread_attr_setstacksize(&small, 65536);
    for (int i = 1; i < ${count}; i++) if (pthread_create(&id, &small, idle, 0)) return 1;`;
  const processes = (count: number) => `for (int i = 1; i < ${count}; i++) if (fork() == 0) pause();`;

  const mapped = (size: number) => `int file = open("f", O_RDWR | O_CREAT, 0600); ftruncate(file, ${size});
    char *bytes = mmap(0, ${size}, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    memset(bytes, 1, ${size}); fsync(file);`;

  it.each([
    ['SIGBUS', mapped(2 ** 21)],
    ['sparse file', 'fallocate(open("f", O_RDWR | O_CREAT, 0600), 0, 1 << 26, 4096);'],
  ])('is not blamed if its disk has a size and %s is not simulated', async (gap, body) => {
    expect(await whyInconclusive(program(`${body} return 1;`, { disk: { size: '1MB' } }))).toContain(gap);
  });

  it('reads zeros from a file after MADV_REMOVE', async () => {
    const body = `${mapped(8192)} madvise(bytes, 4096, MADV_REMOVE);
      char two[2]; pread(file, two, 2, 4095); return two[0] != 0 || two[1] != 1;`;
    expect((await replay(program(body))).verdict).toBe('pass');
  });

  it.each([
    ['512 processes', processes(512), processes(513)],
    ['2048 threads', threads(2048), threads(2049)],
  ])('may have %s, and no more', async (limit, within, beyond) => {
    expect((await replay(program(within))).verdict).toBe('pass');
    expect(await whyInconclusive(program(beyond))).toContain(limit);
  });

  it('is stopped at 4 GB of memory', async () => {
    // Linux counts every mapping of the same 16 MB, so the test needs little real memory.
    const body = `int fd = memfd_create("a", 0); ftruncate(fd, 1 << 24);
      for (int i = 0; i < 300; i++) mmap(0, 1 << 24, PROT_READ, MAP_SHARED | MAP_POPULATE, fd, 0);
      for (volatile long i = 0;; i++);`;
    expect(await whyInconclusive(program(body))).toContain('used more than 4 GB of memory');
  });

  it('is stopped, with its place, after computing for 20 seconds', async () => {
    const { computeSeconds } = LIMITS;
    expect(computeSeconds).toBe(20);
    // The program runs in this process, so the small size can lower the limit.
    const seconds = sized(1, computeSeconds);
    Object.assign(LIMITS, { computeSeconds: seconds });
    onTestFinished(() => void Object.assign(LIMITS, { computeSeconds }));
    // Nearly all of this loop's time passes in the C library, which the report leaves out.
    const body = 'char *bytes = malloc(1 << 20); for (volatile int i = 0;; i++) memset(bytes, i, 1 << 20);';
    const protocol = { speaks: 'sockets', run: ['./program'], stalls: false };
    const { result } = simulate(await scenarioOf(dirname(program(body)), { protocol }));
    expect([result.verdict, result.violations]).toEqual(['inconclusive', []]);
    const reasons = result.inconclusive.map(({ why }) => why).join();
    expect(reasons).toContain(`computed for ${seconds} s without a system call, in main (program)`);
  });

  it('yields in a loop that waits for another thread', async () => {
    const source = `volatile int done; void *set(void *unused) { usleep(1000); done = 1; }
      int main() { long id; pthread_create(&id, 0, set, 0); while (!done); puts("done"); }`;
    const file = compiled(source);
    const [first, again] = [await replay(file), await replay(file)];
    expect([first.log, again.hash]).toEqual([['done'], first.hash]);
  });

  const multicast = `struct ip_mreq group = {{htonl(0xe00000fb)}};
    return setsockopt(socket(AF_INET, SOCK_DGRAM, 0), IPPROTO_IP, IP_ADD_MEMBERSHIP, &group, sizeof group) < 0;`;
  const udp = 'int fd = socket(AF_INET, SOCK_DGRAM, 0);';
  const serves = `struct sockaddr_in at = {AF_INET, htons(80)}; int server = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    bind(server, &at, sizeof at); listen(server, 1); connect(client, &at, sizeof at); write(client, "a", 1);`;
  const ipv6 = `struct sockaddr_in6 to = {AF_INET6, htons(80), 0, {{{0xfd, 1}}}};
    return connect(socket(AF_INET6, SOCK_STREAM, 0), &to, sizeof to) < 0;`;

  it.each([
    [/io_uring/, 'char settings[120] = {0}; return syscall(425, 8, settings) < 0;'],
    [/unshare/, 'return unshare(0x10000000) < 0;'],
    [/\/dev\/ptmx/, 'return posix_openpt(O_RDWR) < 0;'],
    [/user|uid/, 'return setuid(1) < 0;'],
    [/multicast|option/, multicast],
    [/RLIMIT_AS/, 'setrlimit(RLIMIT_AS, &(struct rlimit){1 << 26, 1 << 26}); return malloc(1 << 27) != 0;'],
    [/RLIMIT_STACK/, 'setrlimit(RLIMIT_STACK, &(struct rlimit){-1, -1}); return ((char *)alloca(1 << 26))[0];'],
    [/open descriptors/, 'return setrlimit(RLIMIT_NOFILE, &(struct rlimit){100000, 100000}) < 0;'],
    [/another user/, 'return chown(".", 1, 1) < 0;'],
    [/devices/, 'return mknod("a", S_IFCHR | 0600, 0x103) < 0;'],
    [/ioctl 0x80086601/, 'long flags; return ioctl(open(".", 0), 0x80086601, &flags) < 0;'],
    [/SO_RCVLOWAT/, `${udp} setsockopt(fd, SOL_SOCKET, SO_RCVLOWAT, &(int){9}, 4); ${serves} return 1;`],
    [/option 99 of level 6/, `${udp} setsockopt(fd, 6, 99, &(int){1}, 4); return 1;`],
    [/pipe2 with O_DIRECT/, 'int ends[2]; return pipe2(ends, O_DIRECT) < 0;'],
    [/prctl with the option 9999/, 'return prctl(9999, 0) < 0;'],
    [/timers on CPU time/, 'setitimer(2, &(struct itimerval){.it_value.tv_sec = 1}, 0); return 1;'],
    [/broadcast/, `${udp} return sendto(fd, "a", 1, 0, &(struct sockaddr_in){AF_INET, 9, {-1}}, 16) < 0;`],
    [/semget/, 'return semget(0, 1, 0600) < 0;'],
    [/IPv6/, ipv6],
    [/socket/, 'return socket(AF_PACKET, SOCK_RAW, 0) < 0;'],
  ])('that fails without %s is inconclusive', async (feature, body) => {
    expect(await whyInconclusive(program(body))).toMatch(feature);
  });

  it('is blamed for its failure after it has set harmless socket options, or left others at their defaults', async () => {
    const body = `int fd = socket(AF_INET, SOCK_STREAM, 0);
      int options[][3] = {{1, SO_SNDBUF, 9999}, {1, SO_BROADCAST, 1}, {6, 1, 1}, {0, IP_TOS, 16}, {1, SO_RCVLOWAT, 1}, {1, SO_TIMESTAMP, 0}};
      for (int i = 0; i < 6; i++) setsockopt(fd, options[i][0], options[i][1], &options[i][2], 4);
      return 1;`;
    expect((await replay(program(body))).verdict).toBe('fail');
  });

  it('that never finishes after a refusal has the refusal in its report', async () => {
    const fields = { run: { for: '5s', settle: '1s', tests: ['node'] } };
    expect(await whyInconclusive(program('semget(0, 1, 0600); pause();', fields))).toContain('semget');
  });

  it('that never serves after a refusal is inconclusive, but fails without the refusal', async () => {
    const fields = {
      protocol: { driver: join(root, 'systems/redis/driver.ts') },
      clients: { count: 1, workload: 'lin-kv', rate: '2/s', timeout: '500ms' },
      run: { for: '2s', settle: '6s' },
      expect: { eventually: [{ progress: true, within: '5s', after: 'settle' }] },
    };
    expect(await whyInconclusive(program('semget(0, 1, 0600); pause();', fields))).toContain('semget');
    expect((await replay(program('pause();', fields))).verdict).toBe('fail');
  });

  describe('that exits after a restart', () => {
    const restarted = (first: string, later: string, verb = 'kill') =>
      program(
        `int isLater = access("started", F_OK) == 0; creat("started", 0600); sync();
        open("/proc/kallsyms", O_RDONLY);
        if (isLater) { ${later} return 1; }
        ${first} pause();`,
        { faults: [{ at: '1s', [verb]: 'n1', for: '1s' }] },
      );
    const listens = `struct sockaddr_in any = {AF_INET, htons(80)}; int fd = socket(AF_INET, SOCK_STREAM, 0);
      bind(fd, &any, sizeof any); listen(fd, 1);`;

    it.each(['kill', 'crash'])('fails if it served in spite of the same refusal before a %s', async (verb) => {
      expect((await replay(restarted(listens, '', verb))).verdict).toBe('fail');
    });

    it.each([
      ['it has never served', '', '', 'kallsyms'],
      ['it meets another refusal', listens, 'open("/proc/kcore", O_RDONLY);', 'kcore'],
      ['it meets the refusal once more', listens, 'open("/proc/kallsyms", O_RDONLY);', 'kallsyms'],
    ])('is inconclusive if %s', async (_, first, later, file) => {
      expect(await whyInconclusive(restarted(first, later))).toContain(`not simulated: the file /proc/${file}`);
    });
  });

  it('is blamed for its failure after it has probed the usual files of /proc and /sys', async () => {
    const present = '/proc/sys/kernel/cap_last_cap /proc/sys/kernel/threads-max';
    const optional = '/proc/pressure/cpu /sys/firmware/dmi';
    const { verdict, log } = await replay(scenario(shell(`cat ${present} ${optional} 2>/dev/null`)));
    expect([verdict, log]).toEqual(['fail', ['40', '2048']]);
  });

  it('gets a warning for a refusal that it survives, unless the call is a common probe', async () => {
    expect((await replay(program('semget(0, 1, 0600);'))).warnings).toEqual([expect.stringContaining('semget')]);
    expect((await replay(program('char settings[120] = {0}; syscall(425, 8, settings);'))).warnings).toBeUndefined();
  });

  it.each([['ptrace', 101]])('is refused before any seed runs on a machine that does not allow %s', (name, number) => {
    // This wrapper gives one call the error EPERM, as a container's seccomp profile would.
    const source = `#include <linux/filter.h>
      #include <linux/seccomp.h>
      #include <sys/prctl.h>
      #include <unistd.h>
      int main(int count, char **args) {
        struct sock_filter filter[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ, ${number}, 0, 1),
          BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | 1), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
        struct sock_fprog all = {4, filter};
        return prctl(38, 1L, 0L, 0L, 0L) || prctl(22, 2L, &all) || execv(args[1], args + 1);
      }`;
    const directory = dirname(written({ 'without.c': source }));
    execFileSync('gcc', ['-w', 'without.c', '-o', 'without'], { cwd: directory });
    const args = [process.execPath, binary, 'run', scenario(shell('true'))];
    const { status, stderr } = spawnSync(join(directory, 'without'), args, { cwd: directory, encoding: 'utf8' });
    expect(stderr.replace(/\s+/g, ' ')).toMatch(
      new RegExp(`sh cannot run, because this system refuses ${name}.*seccomp`),
    );
    expect(status).toBe(2);
  });
});
