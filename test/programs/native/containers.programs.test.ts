import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { PT_LOAD } from '../../../src/programs/native/abi/constants.ts';
import { ElfHeader, ElfSegment } from '../../../src/programs/native/abi/structs.ts';
import { written } from '../../api/built.ts';
import { binary, temporaryDirectory } from '../../cli/binary.ts';
import { compiled, find, isSupported, shell } from './scenarios.ts';

const ADDRESSES = `void *map(long size, int flags) { return mmap(0, size, PROT_READ | PROT_WRITE, MAP_ANONYMOUS | flags, -1, 0); }
  void handle(int signal) { puts("handled"); }
  int main() {
    sigset_t all;
    printf("%p %p %p %p\\n", main, puts, &all, malloc(1));
    for (long size = 4096; size <= 1 << 24; size *= 16) {
      printf("%p %p\\n", map(size, MAP_PRIVATE), map(size, MAP_PRIVATE | MAP_32BIT));
      printf("%p\\n", mremap(map(size, MAP_PRIVATE), size, 4 * size, MREMAP_MAYMOVE));
      printf("%p\\n", mremap(map(size, MAP_SHARED), size, 4 * size, MREMAP_MAYMOVE));
      printf("%p\\n", syscall(SYS_mremap, map(size, MAP_PRIVATE), size, size, MREMAP_MAYMOVE | MREMAP_DONTUNMAP, 0L));
    }
    printf("%ld %m\\n", syscall(SYS_io_uring_setup, 0, 0));
    signal(SIGSYS, handle);
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, 0);
    raise(SIGSYS);
    printf("blocked, then ");
    return sigprocmask(SIG_UNBLOCK, &all, 0);
  }`;

/** Replaces the last program header by a segment that spans half of the usual range of random addresses. */
function enlarge(executable: string): void {
  const bytes = readFileSync(executable);
  const last = ElfHeader.size + (ElfHeader.decode(bytes).e_phnum - 1) * ElfSegment.size;
  const start = 2n ** 20n;
  const size = 2n ** 39n;
  // The type, the offset, the two addresses, the two sizes and the alignment.
  const header = BigInt64Array.of(BigInt(PT_LOAD), start, start, 0n, size, size, 4096n);
  bytes.set(new Uint8Array(header.buffer), last);
  writeFileSync(executable, bytes);
}

describe.runIf(isSupported && find('gcc'))("under a container's seccomp profile", () => {
  let contained: string;
  beforeEach(() => {
    contained = join(temporaryDirectory(), 'contained');
    execFileSync('gcc', [join(import.meta.dirname, 'contained.c'), '-o', contained]);
  });

  function traceOf(wrapper: string, file: string): string {
    const args = [process.execPath, binary, 'run', file, '--seed', '1', '--jobs', '1', '--trace', 'trace.ndjson'];
    const { status, stdout, stderr } = spawnSync(wrapper, args, { cwd: dirname(file), encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
    return readFileSync(join(dirname(file), 'trace.ndjson'), 'utf8');
  }

  it('a program gets the same addresses, refusals and signals as outside', () => {
    const file = compiled(ADDRESSES);
    const outside = traceOf('env', file);
    expect(outside).toContain('blocked, then handled');
    expect(traceOf(contained, file)).toBe(outside);
  });

  it('a program is started again if its random addresses overlap the fixed ones', () => {
    const file = compiled(
      'int main() { printf("main at %p\\n", main); }',
      {},
      shell('for n in $(seq 40); do ./program; done'),
    );
    enlarge(join(dirname(file), 'program'));
    const outside = traceOf('env', file);
    expect(outside).toContain('main at 0x5555');
    expect(traceOf(contained, file)).toBe(outside);
  });

  it.runIf(find('redis-server'))('a server has the same run as outside', () => {
    const file = written({ 'a.yaml': 'scenario: a\nprotocol: { system: redis }\nrun: { for: 1s }\n' });
    expect(traceOf(contained, file)).toBe(traceOf('env', file));
  });
});
