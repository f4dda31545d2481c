import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { binary, temporaryDirectory } from '../../cli/binary.js';
import { written } from '../built.js';
import { compiled, find, isSupported } from './scenarios.js';

const ADDRESSES = `#define _GNU_SOURCE
  #include <signal.h>
  #include <stdio.h>
  #include <stdlib.h>
  #include <sys/mman.h>
  #include <sys/syscall.h>
  void *map(long size, int flags) { return mmap(0, size, PROT_READ | PROT_WRITE, MAP_ANONYMOUS | flags, -1, 0); }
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

  it.runIf(find('redis-server'))('a server has the same run as outside', () => {
    const file = written({ 'a.yaml': 'scenario: a\nprotocol: { system: redis }\nrun: { for: 1s }\n' });
    expect(traceOf(contained, file)).toBe(traceOf('env', file));
  });
});
