// Confines itself and then executes a program: launcher <supervisor's pid> <shared pages> <program> <argv...>
// It has no C library, so the compiled file is small enough to keep in the source tree.
#include <asm/unistd.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/personality.h>
#include <linux/prctl.h>
#include <linux/seccomp.h>

// The pages that the supervisor shares with every program (see tracing/shared-pages.ts).
#define SHARED 0x6fff00000000
// The address after the instruction through which the supervisor makes real calls in a program.
#define INJECTED (SHARED + 0x1ff4)

static inline long call(long number, long a, long b, long c, long d, long e) {
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e;
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8) : "rcx", "r11", "memory");
  return number;
}

// The exit code tells the supervisor which step Linux refused.
#define STEP(code, ...) if (call(__VA_ARGS__) < 0) call(__NR_exit_group, code, 0, 0, 0, 0)
#define LOAD(offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define ARGUMENT(index) LOAD(16 + 8 * (index))
#define UNLESS(value, skipped) BPF_JUMP(BPF_JMP | BPF_JEQ, value, 0, skipped)
#define ALLOW BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)
#define TRAP BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)
// A container's own filter overrides SECCOMP_RET_TRACE with its error, but cannot override SECCOMP_RET_TRAP.
#define SIGNAL BPF_STMT(BPF_RET, SECCOMP_RET_TRAP)
#define COMMON(name) UNLESS(__NR_##name, 1), TRAP
#define PASS(name) UNLESS(__NR_##name, 1), ALLOW

// Only calls that affect nothing but the process's own memory and signal stack reach Linux directly.
// Those that can fail for lack of real memory go through tracing/memory-calls.ts.
static struct sock_filter filter[] = {
    LOAD(4), BPF_JUMP(BPF_JMP | BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0), BPF_STMT(BPF_RET, SECCOMP_RET_KILL_PROCESS),
    LOAD(12), UNLESS(INJECTED >> 32, 3), LOAD(8), UNLESS(INJECTED & 0xffffffff, 1), ALLOW,
    LOAD(0), PASS(rt_sigreturn), PASS(sigaltstack), PASS(arch_prctl),
    // Advice from 100 on includes taking real memory offline.
    UNLESS(__NR_madvise, 4), ARGUMENT(2), BPF_JUMP(BPF_JMP | BPF_JGE, 100, 0, 1), TRAP, ALLOW,
    // A signal costs more, so it is not used for frequent calls that every container allows.
    BPF_JUMP(BPF_JMP | BPF_JGE, __NR_socket, 1, 0), TRAP,
    COMMON(futex), COMMON(epoll_wait), COMMON(epoll_pwait), COMMON(epoll_ctl), COMMON(openat), COMMON(newfstatat),
    COMMON(sendto), COMMON(recvfrom), COMMON(execveat), COMMON(exit_group),
    SIGNAL,
};

__attribute__((used)) static void launch(long *stack) {
  char **argv = (char **)(stack + 1);
  long none[4] = {0}, stackLimit[2] = {8 << 20, 8 << 20}, supervisor = 0;
  // Until the supervisor has set PTRACE_O_EXITKILL, PR_SET_PDEATHSIG ends this process with it.
  call(__NR_prctl, PR_SET_PDEATHSIG, 9, 0, 0, 0);
  for (char *digit = argv[1]; *digit; digit++) supervisor = 10 * supervisor + *digit - '0';
  if (call(__NR_getppid, 0, 0, 0, 0, 0) != supervisor) call(__NR_exit_group, 100, 0, 0, 0, 0);
  call(__NR_rt_sigprocmask, 2, (long)none, 0, 8, 0);
  // The terminal's signals must not reach the program. A new session would also be a new scheduling group, which is slower.
  call(__NR_setpgid, 0, 0, 0, 0, 0);
  call(__NR_setrlimit, 3, (long)stackLimit, 0, 0, 0);
  call(__NR_setrlimit, 4, (long)none, 0, 0, 0);
  // Descriptor 0 is the shared pages, and it is the only real descriptor that a program keeps.
  STEP(101, __NR_dup2, call(__NR_open, (long)argv[2], 2, 0, 0, 0), 0, 0, 0, 0);
  STEP(106, __NR_close_range, 1, -1, 0, 0, 0);
  // If this is refused, the supervisor chooses the addresses (see tracing/layout.ts).
  call(__NR_personality, ADDR_NO_RANDOMIZE, 0, 0, 0, 0);
  STEP(103, __NR_ptrace, 0, 0, 0, 0, 0);
  call(__NR_kill, call(__NR_getpid, 0, 0, 0, 0, 0), 19, 0, 0, 0);
  STEP(104, __NR_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0);
  STEP(105, __NR_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  // Outside a container, no call needs the signal.
  if (call(__NR_prctl, PR_GET_SECCOMP, 0, 0, 0, 0) == 0) filter[sizeof filter / sizeof *filter - 1].k = SECCOMP_RET_TRACE;
  // Executing a descriptor keeps the program's real path off its stack, where its length would move every address.
  long result = call(__NR_open, (long)argv[3], 02000000, 0, 0, 0);
  call(__NR_chdir, (long)"/", 0, 0, 0, 0);
  struct sock_fprog program = {sizeof filter / sizeof *filter, (struct sock_filter *)filter};
  STEP(105, __NR_seccomp, SECCOMP_SET_MODE_FILTER, 0, (long)&program, 0, 0);
  if (result >= 0) result = call(__NR_execveat, result, (long)"", (long)(argv + 4), (long)(argv + stack[0] + 1), 0x1000);
  call(__NR_exit_group, -result, 0, 0, 0, 0);
}

__asm__(".globl _start\n_start: mov %rsp, %rdi\ncall launch");
