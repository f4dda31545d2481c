// Runs a command as Docker's default seccomp profile would on x86-64: contained COMMAND...
// It imitates no namespace, cgroup or AppArmor rule.
#define _GNU_SOURCE
#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LOAD(offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define ALLOW BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)
#define FAIL(error) BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | (error))
#define IF(value, length) BPF_JUMP(BPF_JMP | BPF_JEQ, value, 0, length)
#define NO(name) IF(SYS_##name, 1), FAIL(EPERM)
#define NONE_OF(first, last) BPF_JUMP(BPF_JMP | BPF_JGE, first, 0, 2), BPF_JUMP(BPF_JMP | BPF_JGT, last, 1, 0), FAIL(EPERM)

static struct sock_filter filter[] = {
    LOAD(4), BPF_JUMP(BPF_JMP | BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0), FAIL(EPERM), LOAD(0),
    // runc answers ENOSYS for every number above the highest one that the profile names.
    BPF_JUMP(BPF_JMP | BPF_JGT, 466, 0, 1), FAIL(ENOSYS),
    IF(SYS_clone3, 1), FAIL(ENOSYS),
    IF(SYS_personality, 12), LOAD(16), IF(0, 1), ALLOW, IF(8, 1), ALLOW, IF(0x20000, 1), ALLOW, IF(0x20008, 1), ALLOW,
    IF(0xffffffff, 1), ALLOW, FAIL(EPERM),
    // New namespaces.
    IF(SYS_clone, 4), LOAD(16), BPF_JUMP(BPF_JMP | BPF_JSET, 0x7e020000, 0, 1), FAIL(EPERM), ALLOW,
    // AF_ALG and AF_VSOCK. Recent profiles also refuse some obsolete families.
    IF(SYS_socket, 6), LOAD(16), IF(38, 1), FAIL(EPERM), IF(40, 1), FAIL(EPERM), ALLOW,
    NO(syslog), NO(uselib), NO(ustat), NO(sysfs), NO(vhangup), NO(pivot_root), NO(_sysctl), NO(chroot),
    NONE_OF(SYS_acct, SYS_security), NO(lookup_dcookie), NO(clock_settime), NONE_OF(SYS_vserver, SYS_get_mempolicy),
    NO(kexec_load), NONE_OF(SYS_add_key, SYS_keyctl), NO(migrate_pages), NO(unshare), NO(move_pages),
    NO(perf_event_open), NO(fanotify_init), NO(open_by_handle_at), NO(setns), NO(kcmp), NO(finit_module),
    NO(kexec_file_load), NO(bpf), NO(userfaultfd), NONE_OF(336, 423), NONE_OF(SYS_io_uring_setup, SYS_fspick),
    NO(pidfd_getfd), NO(process_madvise), NONE_OF(442, 443), NONE_OF(450, 450), NONE_OF(459, 461),
    ALLOW,
};

int main(int count, char **words) {
  if (count < 2) return fputs("usage: contained COMMAND...\n", stderr), 125;
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program)) return perror("seccomp"), 125;
  execvp(words[1], words + 1);
  return perror(words[1]), 127;
}
