import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { written } from '../../api/built.ts';
import { root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';

const isSupported = process.platform === 'linux' && process.arch === 'x64';
const has = (program: string) => spawnSync('sh', ['-c', `command -v ${program}`]).status === 0;

function project(run: readonly string[], files: Readonly<Record<string, string>> = {}, fields = {}) {
  const scenario = { scenario: 's', protocol: { speaks: 'sockets', run }, nodes: 1, run: { for: '3s', seed: 1 } };
  const directory = dirname(written({ 's.yaml': JSON.stringify({ ...scenario, ...fields }), ...files }));
  const replay = (...flags: readonly string[]) => splitbrain(['replay', 's.yaml', ...flags], { directory });
  return { directory, replay };
}

/** Runs the first gdb command that `replay --core` has printed. */
function gdb(stdout: string, cwd: string, command: string): string {
  const line = `${/^ +(gdb .*)$/m.exec(stdout)![1]} -batch -ex '${command}' 2>&1`;
  return execFileSync('sh', ['-c', line], { cwd, encoding: 'utf8', env: { ...process.env, DEBUGINFOD_URLS: '' } });
}

const PROGRAM = `
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
int *answer;
int lookup(int *row);
__attribute__((noinline)) void *take_lock(void *unused) { pthread_mutex_lock(&lock); return 0; }
void report(int number) { signal(number, SIG_DFL); raise(number); _exit(4); }
int main(int count) {
  pthread_t thread;
  *(answer = malloc(4)) = 4711;
  pthread_mutex_lock(&lock);
  for (int i = 0; i < 2; i++) pthread_create(&thread, 0, take_lock, 0);
  sigaction(SIGSEGV, &(struct sigaction){.sa_handler = report, .sa_flags = SA_NODEFER}, 0);
  sleep(2);
  return 3 * lookup((int *)(long)count);
}`;

function compiled(run = ['./server']) {
  const made = project(run, { 'server.c': PROGRAM, 'rows.c': 'int lookup(int *row) { return *row + 1; }' });
  const gcc = (flags: string) => execFileSync('sh', ['-c', `gcc -w -g -O2 ${flags}`], { cwd: made.directory });
  gcc('-shared -fPIC rows.c -o librows.so');
  gcc('-pthread server.c -L. -lrows -Wl,-rpath,/home -o server');
  return made;
}

describe.runIf(isSupported && has('gcc'))('a C program without frame pointers', () => {
  it('shows its threads with their functions, and the frame of a fault below its handler', async () => {
    const { stdout, code } = await compiled().replay('--until', '1s', '--stacks');
    expect(stdout).toMatch(/2 × thread of server in futex\n(.*libc.*\n)+ +at take_lock \(server\)/);
    expect(stdout).toMatch(/1 × thread of server in clock_nanosleep\n(.*libc.*\n)+ +at main \(server\)/);
    expect(stdout).toMatch(/was ended by signal 11\.\n +at lookup \(librows\.so\)\n +at main \(server\)/);
    expect(code).toBe(1);
  });

  it('shows its waits for a lock in the report of a test that times out', async () => {
    const { directory } = compiled();
    const test = "await new Promise((_, reject) => setTimeout(() => reject(new Error('no response')), 1000));";
    const protocol = { speaks: 'sockets', run: { server: './server', test: './test.ts' } };
    writeFileSync(join(directory, 'test.ts'), test);
    writeFileSync(join(directory, 't.yaml'), JSON.stringify({ scenario: 't', protocol, run: { for: '3s', seed: 1 } }));
    const { stdout } = await splitbrain(['run', 't.yaml', '--jobs', '1'], { directory });
    expect(stdout).toMatch(/where the programs wait.*2 × thread of server in futex.*at take_lock/s);
    expect(stdout).toContain('no response');
  });

  it.runIf(has('gdb')).each([
    ['a real file', ['./server']],
    ['a simulated file', ['sh', '-c', 'cp server copy && exec ./copy']],
  ])('leaves a core at its fault, which gdb opens if the executable is %s', async (_, run) => {
    const { replay, directory } = compiled(run);
    const { stdout } = await replay('--core', 'my cores');
    expect(gdb(stdout, directory, 'bt')).toMatch(/signal handler called.*lookup \(row.*0x1\) at rows\.c:1.* main /s);
    expect(gdb(stdout, directory, 'print *answer')).toContain('= 4711');
  });
});

describe.runIf(isSupported)('the stacks of a runtime', () => {
  it.runIf(has('go'))('are the goroutines of a stripped Go executable', async () => {
    const source =
      'package main\nimport "time"\nfunc wait(c chan int) { <-c }\n' +
      'func main() { for i := 0; i < 3; i++ { go wait(make(chan int)) }; time.Sleep(time.Hour) }\n';
    const { replay, directory } = project(['./a'], { 'a.go': source });
    execFileSync('go', ['build', '-ldflags=-s', 'a.go'], { cwd: directory });
    expect((await replay('--stacks')).stdout).toMatch(/3 × goroutine in chan receive\n +at main\.wait \(a\.go:3\)/);
  });
});

describe.runIf(isSupported)('replay --export', () => {
  const script =
    'test -e kept && exec sleep 9; echo out; echo err >&2; echo 1 > kept; ln -s /home/kept link; ' +
    'ln -s ../../../../etc up; sync; echo 2 > lost; sleep 9';
  const crashing = () => project(['sh', '-c', script], {}, { faults: [{ at: '1s', crash: 'n1', for: '1s' }] });
  const read = (...names: readonly string[]) => readFileSync(join(...names), 'utf8');

  it('writes the files, the log, and both sides of a crash, as the trace describes them', async () => {
    const { replay, directory } = crashing();
    const out = join(directory, 'out');
    let seed = 1;
    while (!(await replay('--seed', `${seed}`)).stdout.includes('the creation of /home/lost')) seed += 1;
    const { stdout } = await replay('--seed', `${seed}`, '--until', '1.5s', '--export', 'out');
    expect(stdout).toMatch(/out\/n1\.before-crash\/ +\d+ files, just before the crash at 1\.000 s/);
    expect(read(out, 'n1.before-crash/home/lost')).toBe('2\n');
    expect(readdirSync(join(out, 'n1.after-crash/home'))).toEqual(['kept', 'link', 'up']);
    expect(read(out, 'n1/home/link')).toBe('1\n');
    expect(readlinkSync(join(out, 'n1/home/up'))).toBe('../etc');
    expect(read(out, 'n1.log')).toBe('out\nerr\n');
  });

  it("replaces its own files, and never the user's", async () => {
    const { replay, directory } = crashing();
    const out = join(directory, 'out');
    await replay('--export', 'out');
    writeFileSync(join(out, 'n1/notes'), 'mine');
    expect((await replay('--until', '500ms', '--export', 'out')).stderr).toBe('');
    expect(readdirSync(out).filter((name) => name.startsWith('n1'))).toEqual(['n1', 'n1.log']);
    expect(read(out, 'n1/notes')).toBe('mine');

    writeFileSync(join(out, 'n1/home/kept'), 'repaired');
    const changed = await replay('--export', 'out');
    expect([changed.code, read(out, 'n1/home/kept'), read(out, 'n1/home/lost')]).toEqual([2, 'repaired', '2\n']);
    expect(changed.stderr).toContain('kept has changed since splitbrain wrote it');

    mkdirSync(join(directory, 'other'));
    writeFileSync(join(directory, 'other/n1.log'), 'mine');
    expect((await replay('--export', 'other')).stderr).toContain('n1.log was not written by splitbrain');
    expect(readdirSync(join(directory, 'other'))).toEqual(['n1.log']);
  });

  it('removes nothing outside its directory, whatever the manifest says', async () => {
    const { replay, directory } = crashing();
    const { size, mtimeMs } = statSync(join(directory, 's.yaml'));
    mkdirSync(join(directory, 'out'));
    const manifest = { kind: 'splitbrain-files', files: [['../s.yaml', `${size} ${mtimeMs}`]] };
    writeFileSync(join(directory, 'out/.splitbrain-export.json'), JSON.stringify(manifest));
    expect((await replay('--export', 'out')).code).toBe(2);
    expect(readdirSync(directory)).toContain('s.yaml');
  });
});

it.runIf(isSupported && ['redis-server', 'redis-check-aof', 'gdb'].every(has))(
  'stops Redis in the middle of a run, for gdb and redis-check-aof',
  async () => {
    const directory = temporaryDirectory();
    const flags =
      '--variant always --seed 1 --set run.for=2s --set faults=[] --until 1.5s --core out --export out'.split(' ');
    const { stdout } = await splitbrain(['replay', join(root, 'examples/redis/durability.yaml'), ...flags], {
      directory,
    });
    expect(gdb(stdout, directory, 'bt')).toMatch(/^#\d+ .*aeMain/m);
    const manifest = join(directory, 'out/n1/home/appendonlydir/appendonly.aof.manifest');
    expect(execFileSync('redis-check-aof', [manifest], { encoding: 'utf8' })).toMatch(/INCR AOF .* is valid/);
  },
);
