// Replaces the kernel's vDSO, so that reading the virtual clock needs no system call.
// The supervisor maps this image at a fixed address, followed by the clock (see tracing/shared-pages.ts).
struct clock { long ns, wallOffsetUs; int readsLeft; };
#define CLOCK ((volatile struct clock *)0x6fff00002000)
#define NS_PER_READ 100
#define CLOCK_GETTIME 228
// The supervisor's number for a thread that polls the clock, and must let other threads run.
#define POLLS 0x7ffe

static inline long call(long number, long a, long b) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b) : "rcx", "r11", "memory");
  return number;
}

static inline long now(int isWall) {
  if (--CLOCK->readsLeft < 0) call(POLLS, 0, 0);
  return (CLOCK->ns += NS_PER_READ) + (isWall ? 1000 * CLOCK->wallOffsetUs : 0);
}

int __vdso_clock_gettime(int id, long *time) {
  // The clocks for CPU time differ between threads, so only the supervisor knows them.
  if (id < 0 || id == 2 || id == 3 || id > 11) return call(CLOCK_GETTIME, id, (long)time);
  unsigned long ns = now(id == 0 || id == 5 || id == 8 || id == 11);
  time[0] = ns / 1000000000;
  time[1] = ns % 1000000000;
  return 0;
}

int __vdso_gettimeofday(long *time, long *zone) {
  unsigned long us = now(1) / 1000;
  if (time) time[0] = us / 1000000, time[1] = us % 1000000;
  if (zone) *zone = 0;
  return 0;
}

long __vdso_time(long *time) {
  long seconds = now(1) / 1000000000;
  if (time) *time = seconds;
  return seconds;
}

int __vdso_getcpu(unsigned *cpu, unsigned *node) {
  if (cpu) *cpu = 0;
  if (node) *node = 0;
  return 0;
}
