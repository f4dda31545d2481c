import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library, written } from '../../../api/built.ts';
import { splitbrain, temporaryDirectory } from '../../../cli/binary.ts';
import { isSupported } from '../../../programs/native/scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

function scenario(program: string, protocol = {}, fields = {}): string {
  const document = {
    scenario: 'store',
    protocol: {
      speaks: 'sockets',
      run: '/usr/bin/python3 -SB store.py',
      fileSystem: 'ext4',
      survives: ['crash'],
      ...protocol,
    },
    nodes: 1,
    run: { for: '200ms', settle: '200ms', seed: 1 },
    ...fields,
  };
  return written({ 'store.yaml': JSON.stringify(document), 'store.py': `import mmap, os, time\n${program}` });
}

const hunt = (file: string, options = {}) => library.hunt(file, { crashPoints: true, bail: true, pool, ...options });

const MAPPED = `
fd = os.open("counter", os.O_RDWR | os.O_CREAT)
os.ftruncate(fd, 1)
os.fsync(fd)
memory = mmap.mmap(fd, 1)
assert memory[0] != 255, "transient"
memory[0] = 255
os.getppid()
memory[0] = 1
time.sleep(0.15)`;

const HEADER = `
if not os.path.exists("header"):
    os.write(os.open("header", os.O_WRONLY | os.O_CREAT), b"1")
assert open("header").read() == "1", "unknown format"
print("ready", flush=True)
time.sleep(0.01)
open("data", "w")`;

describe.runIf(isSupported)('crash points of native programs', () => {
  it('finds a window between two stores to a mapping, and names what remains uncovered', async () => {
    const { findings, text } = await hunt(scenario(MAPPED));
    expect(findings[0]!.cause).toContain('transient');
    expect(text).toContain('two stores to the mapping of /home/counter');
  });

  it('tells a store from a write, and says that msync has left out its page', () => {
    const program = `fd = os.open("data", os.O_RDWR | os.O_CREAT)
assert os.pread(fd, 1, 4096) != bytes(1)
os.ftruncate(fd, 8192)
os.fsync(fd)
memory = mmap.mmap(fd, 8192)
memory[4096] = 1
memory.flush(0, 4096)
time.sleep(0.15)`;
    const faults = [{ at: '100ms', crash: 'n1', unsynced: 'lost', for: '20ms' }];
    const text = splitbrain(['run', scenario(program, {}, { faults })]).stdout.replace(/\s+/g, ' ');
    expect(text).toContain('not synced; a later sync covered only other pages');
    expect(text).toContain('storing to the mapped page at offset 4096 of /home/data');
  });

  it('tells the states of a mapped file apart if only some recoveries read it', async () => {
    const program = `
fd = os.open("shared", os.O_RDWR | os.O_CREAT)
assert not os.path.exists("busy") or os.read(fd, 1) != b"3", "rare value"
os.ftruncate(fd, 0)
os.ftruncate(fd, 1)
memory = mmap.mmap(fd, 1)
open("busy", "w")
for value in b"1234":
    memory[0] = value
    os.getppid()
os.remove("busy")
events = open(os.environ["SPLITBRAIN_EVENTS"], "a", 1)
for number in range(12):
    events.write('{"process":0,"type":"invoke","f":"add","value":1}\\n')
    os.fsync(fd)
    events.write('{"process":0,"type":"ok","f":"add"}\\n')`;
    const fields = { clients: { from: 'node', workload: 'g-set' }, expect: { always: [], eventually: [] } };
    const { findings } = await hunt(scenario(program, { survives: ['kill'] }, fields));
    expect(findings[0]!.cause).toContain('rare value');
  });

  it('does not end a run before every key has been read', async () => {
    const program = `
events = open(os.environ["SPLITBRAIN_EVENTS"], "a", 1)
def report(f, key, given, returned):
    for kind, value in ("invoke", given), ("ok", returned):
        events.write('{"process":0,"type":"%s","f":"%s","key":"%s","value":%s}\\n' % (kind, f, key, value))
if not os.path.exists("old"):
    open("old", "w").close()
    report("write", "rare", 1, 1)
    for name in "x1", "x2", "x3", "x4":
        os.mkdir(name)
        os.rmdir(name)
for count in range(1000):
    report("write", "usual", 1, 1)
    report("read", "usual", "null", 1)
    if count == 90 and os.path.exists("x4"):
        report("read", "rare", "null", "null")
    time.sleep(0.01)`;
    const fields = { clients: { from: 'node', workload: 'kv' }, run: { for: '200ms', settle: '1s', seed: 1 } };
    const { findings } = await hunt(scenario(program, { survives: ['kill'] }, fields));
    expect(findings[0]!.property).toBe('linearizable');
  });

  it('knows the reads of every workload', async () => {
    const program = `open("file", "w")
for kind in "invoke", "ok":
    open(os.environ["SPLITBRAIN_EVENTS"], "a").write('{"process":0,"type":"%s","f":"get","key":"k","value":null}\\n' % kind)`;
    const { text } = await hunt(scenario(program, {}, { clients: { from: 'node', workload: 'kv' } }), { seeds: 1 });
    expect(text).toContain('the clients only read');
  });

  it('lets an overwritten store survive a power failure, or says that it cannot', async () => {
    const faults = [{ at: '100ms', crash: 'n1', torn: true, for: '20ms' }];
    const watched = scenario(MAPPED, {}, { faults, disk: { watchMappings: true } });
    expect((await library.run(watched, { pool, seeds: '1..40', bail: true })).verdict).toBe('fail');
    expect(splitbrain(['run', scenario(MAPPED, {}, { faults })]).stdout).toContain('short-lived values');
  });

  it('searches the creation of a store, and saves a finding that runs from any directory', () => {
    const home = dirname(scenario(HEADER, { ready: 'ready', survives: ['kill'] }));
    const flags = ['--crash-points', '--bail', '--jobs=1', '--corpus=kept', '--output-dir=out/failures'];
    expect(splitbrain(['hunt', 'store.yaml', ...flags], { directory: home }).code).toBe(1);
    const directory = temporaryDirectory();
    for (const folder of ['kept', 'out/failures']) {
      const file = join(home, folder, readdirSync(join(home, folder))[0]!);
      const { stdout, stderr } = splitbrain(['replay', file], { directory });
      expect(stdout).toContain('AssertionError: unknown format');
      expect(stdout + stderr).not.toMatch(/warning|the hash is|Wake timer expires/);
    }
  });

  it('refuses a directory that does not exist', async () => {
    await expect(library.run(scenario('', {}, { directory: 'missing' }), { pool })).rejects.toThrow(
      'missing is not a directory',
    );
  });

  it('says that sync_file_range is no sync', () => {
    const program = `import ctypes
assert not os.path.exists("log") or os.path.getsize("log") > 0
fd = os.open("log", os.O_WRONLY | os.O_CREAT)
os.fsync(fd)
os.write(fd, b"1")
ctypes.CDLL(None).sync_file_range(fd, ctypes.c_long(0), ctypes.c_long(0), 7)
time.sleep(0.15)`;
    const faults = [{ at: '100ms', crash: 'n1', unsynced: 'lost', for: '20ms' }];
    const { stdout } = splitbrain(['run', scenario(program, {}, { faults })]);
    expect(stdout.replace(/\s+/g, ' ')).toContain('not synced; sync_file_range makes nothing durable');
  });
});
