// Small cases whose output must be the same on Linux and in the simulator. Each runs in its own process and directory.
// No case depends on timing, on the user, or on the numbers of processes and ports.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <setjmp.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

// Prints a result, or the name of the error.
static long show(long result) { return result < 0 ? dprintf(1, " %s", strerrorname_np(errno)) : dprintf(1, " %ld", result), result; }
#define S(call) show((long)(call))
#define CHILD(...) ({ pid_t child = fork(); if (child == 0) { __VA_ARGS__; _exit(0); } child; })
#define CASE(name, ...) dprintf(1, "%s:", name); reap(CHILD(enter(), ({ __VA_ARGS__; }))); dprintf(1, "\n"); count++;
#define RW (PROT_READ | PROT_WRITE)

static int count, p[2], f, g, e, status;
static volatile int calls, flag;
static char buffer[70000], *m;
static struct stat st;
static sigjmp_buf jump;
static pthread_t thread;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static struct timespec brief = {0, 1000000};
static struct sockaddr_in address;
static struct sockaddr_un path = {AF_UNIX, "socket"};

static void enter(void) { sprintf(buffer, "%d", count), mkdir(buffer, 0700), chdir(buffer), umask(022), close_range(3, -1, 0); }
static void reap(pid_t id) { waitpid(id, &status, 0), dprintf(1, " [%x]", status & ~0x80); }
static int file(const char *text) { f = open("a", O_RDWR | O_CREAT, 0666), write(f, text, strlen(text)), lseek(f, 0, 0); return f; }
static void got(int fd) { long n = S(read(fd, buffer, 32)); if (n > 0) dprintf(1, " '%.*s'", (int)n, buffer); }
static void polled(int fd) { struct pollfd it = {fd, POLLIN | POLLOUT | POLLRDHUP}; poll(&it, 1, 0), S(it.revents); }
static void await(int fd, int events) { poll(&(struct pollfd){fd, events}, 1, -1); }
static int watch(int fd, int events) { e = e ?: epoll_create1(0); return epoll_ctl(e, EPOLL_CTL_ADD, fd, &(struct epoll_event){events}); }
static void ready(void) { struct epoll_event it; if (S(epoll_wait(e, &it, 1, 0)) > 0) S(it.events); }
static void counts(int signal) { calls++; }
static void feeds(int signal) { write(p[1], "h", 1); }
static void leaves(int signal) { siglongjmp(jump, signal); }
static void informs(int signal, siginfo_t *info, void *context) { S(info->si_code + 10), S(info->si_pid == getpid()), S(info->si_value.sival_int); }
static void on(int signal, void *handler, int flags) { sigaction(signal, &(struct sigaction){.sa_handler = handler, .sa_flags = flags}, 0); }
static sigset_t *only(int signal) { static sigset_t set; sigemptyset(&set), sigaddset(&set, signal); return &set; }
static void block(int signal) { sigprocmask(SIG_BLOCK, only(signal), 0); }
static void ticks(void) { setitimer(ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, 0); }
static long futex(volatile void *at, int operation, int value, void *timeout) { return syscall(SYS_futex, at, operation, value, timeout, 0, -1); }
static void *adds(void *_) { for (int i = 0; i < 50; i++) { pthread_mutex_lock(&mutex); int n = calls; sched_yield(); calls = n + 1; pthread_mutex_unlock(&mutex); } return 0; }
static void *sets(void *_) { usleep(1000), pthread_mutex_lock(&mutex), flag = 1, pthread_cond_broadcast(&condition), pthread_mutex_unlock(&mutex); futex(&flag, FUTEX_WAKE, 1, 0); return (void *)7; }
static void *holds(void *_) { return pthread_mutex_lock(&mutex), NULL; }
static void *sleeps(void *_) { for (;;) pause(); }
static void *execs(void *_) { return execl("/bin/sh", "sh", "-c", "exit 6", NULL), NULL; }
static void start(void *(*run)(void *)) { pthread_create(&thread, 0, run, 0); }
static void mutexWith(int (*set)(pthread_mutexattr_t *, int), int value) { pthread_mutexattr_t it; pthread_mutexattr_init(&it), set(&it, value), pthread_mutex_init(&mutex, &it); }
static int lock(int fd, int command, int type, int from, int length) { return fcntl(fd, command, &(struct flock){type, 0, from, length}); }
static void *shared(void) { return mmap(0, 4096, RW, MAP_SHARED | MAP_ANONYMOUS, -1, 0); }
static int bound(int type) {
  int fd = socket(AF_INET, type, 0); socklen_t length = sizeof address;
  address = (struct sockaddr_in){AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  bind(fd, (void *)&address, length), getsockname(fd, (void *)&address, &length), listen(fd, 8);
  return fd;
}
static int dial(int type) { g = socket(AF_INET, type, 0); return connect(g, (void *)&address, sizeof address); }
static void tcp(void) { f = bound(SOCK_STREAM), dial(SOCK_STREAM), f = accept(f, 0, 0); }
static int tcpWith(int option) { int fd = socket(AF_INET, SOCK_STREAM, 0); if (option) setsockopt(fd, SOL_SOCKET, option, &(int){1}, 4); return fd; }
static void rebind(int option) { int fd = tcpWith(option); S(bind(fd, (void *)&address, sizeof address)), close(fd); }
static void rebinds(void) { usleep(20000), rebind(0), rebind(SO_REUSEADDR), rebind(SO_REUSEPORT); }
// Leaves the accepted end of a connection in f and the other end in g, and closes the listening socket.
static void served(int option) { close(bound(SOCK_STREAM)), e = tcpWith(option), bind(e, (void *)&address, sizeof address), listen(e, 8), dial(SOCK_STREAM), f = accept(e, 0, 0), close(e); }
static void dials(void) { dial(SOCK_STREAM | SOCK_NONBLOCK), S(poll(&(struct pollfd){g, POLLOUT}, 1, 200)); }
static int setTcp(int fd, int name, int value) { return setsockopt(fd, IPPROTO_TCP, name, &value, 4); }
static void option(int fd, int level, int name) { int value; getsockopt(fd, level, name, &value, &(socklen_t){4}), S(value); }
static void fill(int fd) { do while (send(fd, buffer, sizeof buffer, MSG_DONTWAIT) > 0); while (poll(&(struct pollfd){fd, POLLOUT}, 1, 50)); }
static void unsent(int fd) { int bytes; ioctl(fd, TIOCOUTQ, &bytes), S(bytes > 0); }
// Shows whether closing took the whole second that SO_LINGER allows.
static void lingers(int fd) {
  struct timespec from, to;
  setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 1}, 8), clock_gettime(CLOCK_MONOTONIC, &from), S(close(fd)), clock_gettime(CLOCK_MONOTONIC, &to);
  S(to.tv_sec - from.tv_sec + (to.tv_nsec - from.tv_nsec) / 1e9 > 0.95);
}
static int named(int type) { f = socket(AF_UNIX, type, 0); int result = bind(f, (void *)&path, sizeof path); listen(f, 8); return result; }
static int dialNamed(int type) { g = socket(AF_UNIX, type, 0); return connect(g, (void *)&path, sizeof path); }
static int passed(int fd) {
  struct { struct cmsghdr head; int fd; } control = {{CMSG_LEN(4), SOL_SOCKET, SCM_RIGHTS}, fd};
  struct msghdr message = {0, 0, &(struct iovec){buffer, 1}, 1, &control, sizeof control};
  sendmsg(p[0], &message, 0), close(fd), control.fd = -1, recvmsg(p[1], &message, 0);
  return control.fd;
}
static char *byDescriptor(int fd) { static char name[32]; return sprintf(name, "/proc/self/fd/%d", fd), name; }
static int publish(int fd) { return linkat(AT_FDCWD, byDescriptor(fd), AT_FDCWD, "a", AT_SYMLINK_FOLLOW); }
static void script(const char *text) { close(file(text)), chmod("a", 0755); }

int main(void) {
  CASE("lowest descriptor", file(""), dup(f), close(f), S(dup(1)));
  CASE("dup shares the offset", file("abc"), g = dup(f), read(f, buffer, 1), got(g));
  CASE("open has its own offset", file("abc"), read(f, buffer, 1), got(open("a", O_RDONLY)));
  CASE("dup2", file("abc"), S(dup2(f, 9)), S(dup2(9, 9)), S(dup2(8, 9)), got(9));
  CASE("dup3", S(dup3(1, 1, 0)), dup3(1, 5, O_CLOEXEC), S(fcntl(5, F_GETFD)));
  CASE("F_DUPFD", S(fcntl(1, F_DUPFD, 20)), S(fcntl(1, F_DUPFD_CLOEXEC, 20)), S(fcntl(21, F_GETFD)));
  CASE("status flags", file(""), fcntl(f, F_SETFL, O_APPEND | O_NONBLOCK), S(fcntl(dup(f), F_GETFL)));
  CASE("closing twice", file(""), S(close(f)), S(close(f)));
  CASE("close_range", dup(1), dup(1), close_range(3, 3, 0), S(fcntl(3, F_GETFD)), S(fcntl(4, F_GETFD)));
  CASE("file size limit", file(""), on(SIGXFSZ, counts, 0), setrlimit(RLIMIT_FSIZE, &(struct rlimit){3, 3}), S(write(f, "abcd", 4)), S(calls), S(write(f, "e", 1)), S(write(f, "", 0)), S(pwrite(f, "ab", 2, 2)), S(ftruncate(f, 4)), S(fallocate(f, 0, 0, 4)), S(ftruncate(f, 3)), S(calls));
  CASE("file size limit ends a process", file("abc"), setrlimit(RLIMIT_FSIZE, &(struct rlimit){2, 2}), S(write(open("a", O_WRONLY | O_APPEND), "d", 1)));
  CASE("unnamed file", f = open(".", O_TMPFILE | O_RDWR, 0666), write(f, "ab", 2), fstat(f, &st), S(st.st_nlink), S(st.st_mode), got(open(byDescriptor(f), 0)), S(publish(f)), got(open("a", 0)), S(publish(f)), unlink("a"), S(publish(f)));
  CASE("unnamed file errors", S(publish(open(".", O_TMPFILE | O_RDWR | O_EXCL, 0666))), S(open(".", O_TMPFILE, 0666)), S(open("a", O_TMPFILE | O_RDWR, 0666)), file(""), S(open("a", O_TMPFILE | O_RDWR, 0666)));
  CASE("deleted file in /proc", file("abc"), unlink("a"), got(open(byDescriptor(f), 0)), S(publish(f)));
  CASE("descriptor limit", setrlimit(RLIMIT_NOFILE, &(struct rlimit){4, 4}), S(dup(1)), S(dup(1)));
  CASE("access mode", file("a"), S(write(open("a", O_RDONLY), "x", 1)), got(open("a", O_WRONLY)));
  CASE("bad address", file("abc"), S(syscall(SYS_read, f, 8, 1)), S(syscall(SYS_open, 8, 0)));
  CASE("exclusive creation", file(""), S(open("a", O_CREAT | O_EXCL, 0600)));
  CASE("append", file("ab"), g = open("a", O_WRONLY | O_APPEND), write(g, "c", 1), pwrite(g, "d", 1, 0), got(f));
  CASE("truncation on open", file("ab"), open("a", O_WRONLY | O_TRUNC), got(f));
  CASE("hole", file(""), pwrite(f, "x", 1, 9000), S(pread(f, buffer, 9999, 0)), S(buffer[0]));
  CASE("seek", file("abc"), S(lseek(f, -1, SEEK_END)), S(lseek(f, -5, SEEK_CUR)), S(lseek(f, 9, SEEK_SET)), got(f));
  CASE("ftruncate", file("abc"), ftruncate(f, 1), ftruncate(f, 3), pread(f, buffer, 3, 0), S(buffer[1]), S(ftruncate(f, -1)));
  CASE("truncate", file("abc"), S(truncate("a", 2)), got(f), S(truncate(".", 0)));
  CASE("large sparse file", file(""), S(ftruncate(f, 1L << 31)), fstat(f, &st), S(st.st_size));
  CASE("fallocate", file("a"), S(posix_fallocate(f, 0, 5000)), fstat(f, &st), S(st.st_size));
  CASE("vectors", file(""), S(writev(f, (struct iovec[]){{"ab", 2}, {"c", 1}}, 2)), S(preadv(f, (struct iovec[]){{buffer, 1}, {buffer + 5, 9}}, 2, 0)), S(buffer[6]));
  CASE("reading after unlink", file("abc"), unlink("a"), got(f), fstat(f, &st), S(st.st_nlink));
  CASE("rename replaces", file("old"), write(creat("b", 0600), "new", 3), S(rename("b", "a")), got(f), got(open("a", 0)));
  CASE("rename without replacing", file(""), creat("b", 0600), S(renameat2(AT_FDCWD, "a", AT_FDCWD, "b", RENAME_NOREPLACE)));
  CASE("rename onto a directory", file(""), mkdir("d", 0700), S(rename("a", "d")), S(rename("d", "a")), S(rename("d", "d/e")));
  CASE("hard link", file("abc"), S(link("a", "b")), S(link("a", "b")), stat("b", &st), S(st.st_nlink));
  CASE("symbolic link", file("abc"), symlink("a", "b"), got(open("b", 0)), S(readlink("b", buffer, 9)), lstat("b", &st), S(st.st_mode));
  CASE("dangling link", symlink("a", "b"), S(open("b", 0)), S(open("b", O_CREAT, 0600)), S(access("a", 0)));
  CASE("link loop", symlink("a", "a"), S(open("a", 0)), S(readlink(".", buffer, 9)));
  CASE("O_NOFOLLOW", file(""), symlink("a", "b"), S(open("b", O_NOFOLLOW)));
  CASE("parent through a link", mkdir("d", 0700), mkdir("d/e", 0700), symlink("d/e", "l"), creat("l/../x", 0600), S(access("d/x", 0)));
  CASE("not a directory", file(""), S(open("a/b", 0)), S(open("a/", 0)), S(open("a", O_DIRECTORY)), S(chdir("a")));
  CASE("a directory", S(open(".", O_RDWR)), got(open(".", 0)), S(mkdir(".", 0700)));
  CASE("rmdir", mkdir("d", 0700), creat("d/a", 0600), S(rmdir("d")), S(unlink("d")), unlink("d/a"), S(rmdir("d")));
  CASE("missing paths", S(open("", 0)), S(mkdir("x/y", 0700)), S(unlink("x")), S(rename("x", "y")));
  CASE("long name", memset(buffer, 'a', 300), S(open(buffer, O_CREAT, 0600)));
  CASE("listing", file(""), mkdir("d", 0700); DIR *d = opendir("."); for (struct dirent *it; (it = readdir(d));) g += it->d_type; S(g));
  CASE("relative to a descriptor", mkdir("d", 0700), g = open("d", 0), rename("d", "e"), openat(g, "a", O_CREAT, 0600), S(access("e/a", 0)));
  CASE("getcwd", mkdir("d", 0700), chdir("d"), dprintf(1, " %s", strrchr(getcwd(buffer, 999), '/')), S(syscall(SYS_getcwd, buffer, 2)));
  CASE("umask and chmod", umask(027), file(""), fstat(f, &st), S(st.st_mode), fchmod(f, 0604), fstat(f, &st), S(st.st_mode), S(access("a", X_OK)));
  CASE("file times", file(""), futimens(f, (struct timespec[]){{5, 0}, {7, 1000}}), fstat(f, &st), S(st.st_atime), S(st.st_mtim.tv_nsec));
  CASE("statx", struct statx it; file("abc"), statx(AT_FDCWD, "a", 0, STATX_BASIC_STATS, &it), S(it.stx_size), S(it.stx_mode));
  CASE("sync", file("a"), pipe(p), S(fsync(f)), S(fdatasync(f)), S(fsync(open(".", 0))), S(fsync(p[0])));
  CASE("O_SYNC", S(write(open("a", O_CREAT | O_WRONLY | O_SYNC, 0600), "ab", 2)));
  CASE("sendfile", file("abc"), pipe(p), S(sendfile(p[1], f, 0, 2)), got(p[0]), got(f));
  CASE("copy_file_range", file("abc"), S(copy_file_range(f, 0, creat("b", 0600), 0, 9, 0)), got(open("b", 0)));
  CASE("devices", got(open("/dev/null", 0)), S(read(open("/dev/urandom", 0), buffer, 9)), S(write(open("/dev/full", 1), "a", 1)));
  CASE("flock", file(""), g = open("a", 0), flock(f, LOCK_EX), S(flock(g, LOCK_SH | LOCK_NB)), close(f), S(flock(g, LOCK_EX)));
  CASE("record locks", file(""), lock(f, F_SETLK, F_WRLCK, 0, 5), reap(CHILD(S(lock(f, F_SETLK, F_RDLCK, 4, 1)), S(lock(f, F_SETLK, F_WRLCK, 5, 1)))));
  CASE("unlocking a part", file(""), lock(f, F_SETLK, F_WRLCK, 0, 9), lock(f, F_SETLK, F_UNLCK, 3, 2), reap(CHILD(S(lock(f, F_SETLK, F_WRLCK, 3, 2)), S(lock(f, F_SETLK, F_WRLCK, 5, 1)))));
  CASE("any close unlocks", file(""), lock(f, F_SETLK, F_WRLCK, 0, 0), close(open("a", 0)), reap(CHILD(S(lock(f, F_SETLK, F_WRLCK, 0, 0)))));
  CASE("locks of descriptions", file(""), lock(f, F_OFD_SETLK, F_WRLCK, 0, 0), S(lock(open("a", 2), F_OFD_SETLK, F_RDLCK, 0, 1)));
  CASE("inotify", g = inotify_init(), inotify_add_watch(g, ".", IN_CREATE | IN_DELETE), close(file("")), unlink("a"), S(read(g, buffer, 999)), S(((int *)buffer)[9]));
  CASE("/proc/self/fd", file("abc"), got(open("/proc/self/fd/3", 0)));
  CASE("/proc/PID/stat", sprintf(buffer, "/proc/%d/stat", getppid()), read(open(buffer, 0), buffer, 99), S(atoi(buffer) == getppid()));

  CASE("pipe", pipe(p), write(p[1], "ab", 2), write(p[1], "c", 1), got(p[0]), close(p[1]), got(p[0]));
  CASE("empty pipe", pipe2(p, O_NONBLOCK), got(p[0]), got(p[1]), S(lseek(p[0], 0, 0)));
  CASE("full pipe", pipe2(p, O_NONBLOCK), S(write(p[1], buffer, 70000)), S(write(p[1], buffer, 1)), polled(p[1]));
  CASE("blocking write", pipe(p), g = CHILD(close(p[1]); while (read(p[0], buffer, 999) > 0);), S(write(p[1], buffer, 70000)), close(p[1]), reap(g));
  CASE("SIGPIPE", pipe(p), close(p[0]), write(p[1], "a", 1));
  CASE("EPIPE", signal(SIGPIPE, SIG_IGN), pipe(p), close(p[0]), S(write(p[1], "a", 1)), polled(p[1]));
  CASE("pipe hangs up", pipe(p), polled(p[0]), write(p[1], "a", 1), close(p[1]), polled(p[0]), got(p[0]), polled(p[0]));
  CASE("FIONREAD", pipe(p), write(p[1], "abc", 3), ioctl(p[0], FIONREAD, &g), S(g), S(isatty(p[0])));
  CASE("FIFO", mkfifo("a", 0600), S(open("a", O_WRONLY | O_NONBLOCK)), g = CHILD(write(open("a", 1), "x", 1)), got(open("a", 0)), reap(g));
  CASE("eventfd", f = eventfd(2, EFD_NONBLOCK), eventfd_write(f, 3), read(f, buffer, 8), S(buffer[0]), S(read(f, buffer, 8)), S(read(f, buffer, 4)));
  CASE("eventfd semaphore", f = eventfd(2, EFD_SEMAPHORE), read(f, buffer, 8), S(buffer[0]), polled(f));
  CASE("timerfd", f = timerfd_create(CLOCK_MONOTONIC, 0), polled(f), timerfd_settime(f, 0, &(struct itimerspec){{0}, brief}, 0), read(f, buffer, 8), S(buffer[0]));
  CASE("polling a closed descriptor", polled(9), polled(-1), polled(file("")));
  CASE("select", fd_set set = {0}; pipe(p), FD_SET(p[0], &set), FD_SET(p[1], &set), S(select(9, 0, &set, 0, 0)), S(FD_ISSET(p[0], &set)));
  CASE("select times out", fd_set set = {0}; struct timeval t = {0, 999}; pipe(p), FD_SET(p[0], &set), S(select(9, &set, 0, 0, &t)), S(t.tv_usec));
  CASE("epoll levels", pipe(p), watch(p[0], EPOLLIN), ready(), write(p[1], "a", 1), ready(), ready());
  CASE("epoll edges", pipe(p), watch(p[0], EPOLLIN | EPOLLET), write(p[1], "a", 1), ready(), ready(), write(p[1], "a", 1), ready());
  CASE("epoll edge for room", pipe2(p, O_NONBLOCK), watch(p[1], EPOLLOUT | EPOLLET), ready(), write(p[1], buffer, 70000), read(p[0], buffer, 70000), ready());
  CASE("epoll edges of eventfd", f = eventfd(0, 0), watch(f, EPOLLIN | EPOLLET), eventfd_write(f, 1), ready(), ready(), eventfd_write(f, 1), ready());
  CASE("epoll once", f = eventfd(1, 0), watch(f, EPOLLIN | EPOLLONESHOT), ready(), ready(), epoll_ctl(e, EPOLL_CTL_MOD, f, &(struct epoll_event){EPOLLIN}), ready());
  CASE("epoll errors", pipe(p), watch(p[0], 1), S(watch(p[0], 1)), S(watch(file(""), 1)), S(watch(e, 1)), S(epoll_ctl(e, EPOLL_CTL_DEL, p[1], 0)));
  CASE("epoll after close", f = eventfd(1, 0), watch(f, EPOLLIN), g = dup(f), close(f), ready(), close(g), ready());
  CASE("epoll hangs up", pipe(p), watch(p[0], 0), close(p[1]), ready());
  CASE("nested epoll", watch(eventfd(1, 0), EPOLLIN), polled(e));
  CASE("epoll is fair", watch(eventfd(1, 0), EPOLLIN), watch(eventfd(0, 0), EPOLLOUT), ready(), ready(), ready());

  CASE("socket pair", socketpair(AF_UNIX, SOCK_STREAM, 0, p), write(p[0], "ab", 2), S(recv(p[1], buffer, 1, MSG_PEEK)), got(p[1]), close(p[0]), polled(p[1]));
  CASE("half-closed pair", socketpair(AF_UNIX, SOCK_STREAM, 0, p), shutdown(p[0], SHUT_WR), got(p[1]), polled(p[1]), S(send(p[0], "a", 1, MSG_NOSIGNAL)));
  CASE("closing with unread data", socketpair(AF_UNIX, SOCK_STREAM, 0, p), write(p[0], "a", 1), close(p[1]), got(p[0]), got(p[0]));
  CASE("datagram pair", socketpair(AF_UNIX, SOCK_DGRAM, 0, p), write(p[0], "abc", 3), write(p[0], "d", 1), S(recv(p[1], buffer, 1, MSG_TRUNC)), got(p[1]));
  CASE("packet pair", socketpair(AF_UNIX, SOCK_SEQPACKET, 0, p), write(p[0], "a", 1), write(p[0], "b", 1), close(p[0]), got(p[1]), got(p[1]), got(p[1]));
  CASE("passing a file", socketpair(AF_UNIX, SOCK_STREAM, 0, p), got(passed(file("abc"))));
  CASE("named socket", named(SOCK_STREAM), S(dialNamed(SOCK_STREAM)), write(g, "a", 1), got(accept(f, 0, 0)), stat("socket", &st), S(st.st_mode));
  CASE("stale socket", S(dialNamed(SOCK_STREAM)), named(SOCK_STREAM), close(f), S(dialNamed(SOCK_STREAM)), S(named(SOCK_STREAM)));
  CASE("named datagrams", named(SOCK_DGRAM), S(dialNamed(SOCK_STREAM)), dialNamed(SOCK_DGRAM), write(g, "a", 1), got(f));
  CASE("peer credentials", struct ucred it; socketpair(AF_UNIX, SOCK_STREAM, 0, p), getsockopt(p[0], SOL_SOCKET, SO_PEERCRED, &it, &(socklen_t){12}), S(it.pid == getpid()));
  CASE("TCP timeouts", f = bound(SOCK_STREAM), option(f, IPPROTO_TCP, TCP_USER_TIMEOUT), S(setTcp(f, TCP_USER_TIMEOUT, -1)), S(setTcp(f, TCP_SYNCNT, 0)), S(setTcp(f, TCP_USER_TIMEOUT, 7000)), dial(SOCK_STREAM), option(accept(f, 0, 0), IPPROTO_TCP, TCP_USER_TIMEOUT));
  CASE("user timeout at a closed window", tcp(), setTcp(g, TCP_USER_TIMEOUT, 100), fill(g), got(g));
  CASE("unsent bytes", tcp(), unsent(g), fill(g), unsent(g), socketpair(AF_UNIX, SOCK_STREAM, 0, p), write(p[0], "a", 1), unsent(p[0]), got(p[1]), unsent(p[0]));
  CASE("lingering", tcp(), write(g, "a", 1), lingers(g), got(f), tcp(), fill(g), e = dup(g), lingers(g), lingers(e));
  CASE("signal while lingering", tcp(), fill(g), on(SIGALRM, counts, SA_RESTART), ticks(), lingers(g));
  CASE("receive timeout", socketpair(AF_UNIX, SOCK_STREAM, 0, p), setsockopt(p[0], SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 999}, 16), got(p[0]));
  CASE("TCP", tcp(), write(g, "ab", 2), got(f), close(g), got(f));
  CASE("TCP refused", close(bound(SOCK_STREAM)), S(dial(SOCK_STREAM)));
  CASE("TCP port in use", bound(SOCK_STREAM), S(bind(socket(AF_INET, SOCK_STREAM, 0), (void *)&address, sizeof address)));
  CASE("TCP port of an open connection", served(0), rebinds());
  CASE("TCP port in FIN_WAIT", served(0), close(f), rebinds());
  CASE("TCP port in TIME_WAIT", served(0), close(f), got(g), close(g), rebinds());
  CASE("TCP port in TIME_WAIT with SO_REUSEADDR", served(SO_REUSEADDR), close(f), got(g), close(g), rebinds());
  CASE("TCP port in TIME_WAIT with SO_REUSEPORT", served(SO_REUSEPORT), close(f), got(g), close(g), rebinds());
  CASE("TCP port in TIME_WAIT at other addresses", served(0), close(f), got(g), close(g), address.sin_addr.s_addr = 0, rebinds(), address.sin_addr.s_addr = htonl(0x7f000002), rebinds());
  CASE("TCP port after the client has closed first", served(0), close(g), got(f), close(f), rebinds());
  CASE("TCP port after a reset", served(0), write(g, "a", 1), await(f, POLLIN), close(f), rebinds());
  CASE("TCP port after data for a closed socket", served(0), close(f), got(g), write(g, "a", 1), rebinds());
  CASE("TCP port of a killed process", served(0), e = CHILD(pause()), close(f), kill(e, SIGKILL), reap(e), got(g), close(g), rebinds());
  CASE("TCP backlog", listen(f = bound(SOCK_STREAM), 1), dials(), dials(), dials(), accept(f, 0, 0), await(g, POLLOUT), polled(g));
  CASE("Unix backlog", named(SOCK_STREAM), listen(f, 0), S(dialNamed(SOCK_STREAM)), S(dialNamed(SOCK_STREAM | SOCK_NONBLOCK)), CHILD(usleep(9999), accept(f, 0, 0)), S(dialNamed(SOCK_STREAM)));
  CASE("TCP not connected", f = socket(AF_INET, SOCK_STREAM, 0), got(f), polled(f), S(accept(f, 0, 0)), S(listen(1, 1)));
  CASE("TCP without waiting", bound(SOCK_STREAM), S(dial(SOCK_STREAM | SOCK_NONBLOCK)), await(g, POLLOUT), got(g), S(connect(g, (void *)&address, 16)), S(connect(g, (void *)&address, 16)));
  CASE("TCP half-closed", tcp(), shutdown(g, SHUT_WR), got(f), polled(f), write(f, "a", 1), got(g));
  CASE("TCP reset", tcp(), write(g, "a", 1), await(f, POLLIN), close(f), got(g), S(send(g, "a", 1, MSG_NOSIGNAL)));
  CASE("TCP waits for all", tcp(), CHILD(write(g, "a", 1), usleep(999), write(g, "b", 1)), S(recv(f, buffer, 2, MSG_WAITALL)));
  CASE("TCP peer is killed", tcp(), e = CHILD(pause()), close(g), kill(e, SIGKILL), got(f));
  CASE("TCP while stopped", f = bound(SOCK_STREAM), e = CHILD(got(accept(f, 0, 0))), kill(e, SIGSTOP), waitpid(e, 0, WUNTRACED), S(dial(SOCK_STREAM)), write(g, "a", 1), kill(e, SIGCONT), reap(e));
  CASE("UDP", f = bound(SOCK_DGRAM), dial(SOCK_DGRAM), write(g, "abc", 3), write(g, "d", 1), S(read(f, buffer, 1)), got(f));
  CASE("UDP refused", close(bound(SOCK_DGRAM)), dial(SOCK_DGRAM), write(g, "a", 1), got(g));

  CASE("handler", on(SIGUSR1, counts, 0), raise(SIGUSR1), kill(getpid(), SIGUSR1), S(calls));
  CASE("default action", raise(SIGCHLD), raise(SIGURG), raise(SIGTERM));
  CASE("abort", abort());
  CASE("blocked signals merge", on(SIGUSR1, counts, 0), block(SIGUSR1), raise(SIGUSR1), raise(SIGUSR1), S(calls), sigprocmask(SIG_UNBLOCK, only(SIGUSR1), 0), S(calls));
  CASE("real-time signals queue", on(40, counts, 0), block(40), raise(40), raise(40), sigprocmask(SIG_UNBLOCK, only(40), 0), getppid(), S(calls));
  CASE("ignoring discards", sigset_t set; block(SIGUSR1), raise(SIGUSR1), sigpending(&set), S(sigismember(&set, SIGUSR1)), signal(SIGUSR1, SIG_IGN), sigpending(&set), S(sigismember(&set, SIGUSR1)));
  CASE("SA_RESETHAND", on(SIGUSR1, counts, SA_RESETHAND), raise(SIGUSR1), S(calls), raise(SIGUSR1));
  CASE("SA_SIGINFO", on(SIGUSR1, informs, SA_SIGINFO), sigqueue(getpid(), SIGUSR1, (union sigval){5}));
  CASE("previous action", on(SIGUSR1, counts, 0), S(signal(SIGUSR1, SIG_DFL) == counts), S(sigaction(SIGKILL, &(struct sigaction){0}, 0)), S(kill(getpid(), 99)));
  CASE("interrupted read", pipe(p), on(SIGALRM, counts, 0), ticks(), got(p[0]));
  CASE("restarted read", pipe(p), on(SIGALRM, feeds, SA_RESTART), ticks(), S(read(p[0], buffer, 1)));
  CASE("interrupted sleep", struct timespec rest; on(SIGALRM, counts, SA_RESTART), ticks(), S(nanosleep(&(struct timespec){999}, &rest)), S(rest.tv_sec > 0));
  CASE("interrupted epoll", on(SIGALRM, counts, SA_RESTART), ticks(), S(epoll_wait(epoll_create1(0), (void *)buffer, 1, -1)));
  CASE("sigsuspend", on(SIGUSR1, counts, 0), block(SIGUSR1), raise(SIGUSR1), S(sigsuspend(only(SIGHUP))), S(calls), raise(SIGUSR1), S(calls));
  CASE("ppoll", on(SIGUSR1, counts, 0), block(SIGUSR1), raise(SIGUSR1), S(ppoll(0, 0, 0, only(SIGHUP))), S(calls));
  CASE("sigtimedwait", block(SIGUSR1), S(sigtimedwait(only(SIGUSR1), 0, &brief)), raise(SIGUSR1), S(sigtimedwait(only(SIGUSR1), 0, &brief)));
  CASE("signalfd", block(SIGUSR1), f = signalfd(-1, only(SIGUSR1), 0), polled(f), raise(SIGUSR1), polled(f), S(read(f, buffer, 999)), S(buffer[0]));
  CASE("alarm", alarm(999), S(alarm(0) > 0), ticks(), pause());
  CASE("POSIX timer", timer_t it; timer_create(CLOCK_MONOTONIC, 0, &it), timer_settime(it, 0, &(struct itimerspec){{0}, brief}, 0), pause());
  CASE("segmentation fault", *(volatile int *)8 = 1);
  CASE("caught fault", on(SIGSEGV, leaves, 0); if (!S(sigsetjmp(jump, 1))) *(volatile int *)8 = 1);
  CASE("signal ends a busy loop", on(SIGALRM, counts, 0), ticks(); while (!calls););
  CASE("stop and continue", g = CHILD(pause()), kill(g, SIGSTOP), waitpid(g, &status, WUNTRACED), S(status), kill(g, SIGCONT), waitpid(g, &status, WCONTINUED), S(status), kill(g, SIGKILL), reap(g));
  CASE("signal to a group", g = CHILD(pause()), setpgid(g, 0), S(kill(-g, SIGTERM)), reap(g), S(kill(g, 0)));

  CASE("exit code", _exit(259));
  CASE("fork copies memory", reap(CHILD(flag = 1)), S(flag));
  CASE("fork shares offsets", file("abc"), reap(CHILD(read(f, buffer, 2))), got(f));
  CASE("no children", S(wait(0)), g = CHILD(pause()), S(waitpid(g, 0, WNOHANG)), kill(g, SIGKILL), reap(g));
  CASE("waitid", siginfo_t it; g = CHILD(_exit(4)), waitid(P_PID, g, &it, WEXITED | WNOWAIT), S(it.si_code), S(it.si_status), S(kill(g, 0)), reap(g));
  CASE("SIGCHLD", block(SIGCHLD), CHILD(), S(sigwaitinfo(only(SIGCHLD), 0)));
  CASE("ignored SIGCHLD", signal(SIGCHLD, SIG_IGN), CHILD(), S(wait(0)));
  CASE("pidfd", g = CHILD(), await(syscall(SYS_pidfd_open, g, 0), POLLIN), reap(g));
  CASE("vfork", if ((g = vfork()) == 0) flag = 1, _exit(2); S(flag), reap(g));
  CASE("sessions", S(setsid() == getpid()), S(setsid()), S(getpgrp() == getsid(0)));
  CASE("signal at the parent's death", pipe(p), reap(CHILD(CHILD(prctl(PR_SET_PDEATHSIG, SIGKILL), write(p[1], "a", 1), pause()), got(p[0]))), close(p[1]), got(p[0]));
  CASE("exec", execle("/bin/sh", "sh", "-c", "printf ' %s' $0 $A; exit 3", "x", NULL, (char *[]){"A=b", NULL}));
  CASE("exec fails", S(execl("x", "x", NULL)), close(file("text")), S(execl("a", "a", NULL)), chmod("a", 0755), S(execl("a", "a", NULL)));
  CASE("exec of a script", script("#!/bin/sh -e\nprintf ' %s' $0 $1"), execl("./a", "other", "x", NULL));
  CASE("missing interpreter", script("#!/missing\n"), S(execl("./a", "a", NULL)));
  CASE("exec of a copy", system("cp /bin/false a"), execl("./a", "false", NULL));
  CASE("exec closes", dup2(1, 5), dup3(1, 6, O_CLOEXEC), close(2), execl("/bin/sh", "sh", "-c", "printf ' a' >&5; printf ' b' >&6 || exit 9", NULL));
  CASE("exec keeps ignoring", signal(SIGUSR1, SIG_IGN), on(SIGUSR2, counts, 0), execl("/bin/sh", "sh", "-c", "kill -USR1 $$; kill -USR2 $$", NULL));
  CASE("exec from a thread", start(execs), pause());
  CASE("posix_spawn", S(posix_spawn(&g, "/missing", 0, 0, (char *[]){"a", NULL}, 0)), S(system("exit 5")));

  CASE("futex value differs", S(futex(&flag, FUTEX_WAIT, 1, 0)), S(futex(&flag, FUTEX_WAKE, 1, 0)), S(futex((char *)&flag + 1, FUTEX_WAKE, 1, 0)));
  CASE("futex times out", S(futex(&flag, FUTEX_WAIT, 0, &brief)), S(futex(&flag, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0, &brief)));
  CASE("futex wakes", start(sets); while (!flag) futex(&flag, FUTEX_WAIT, 0, 0));
  CASE("join", start(sets), pthread_join(thread, (void **)&m), S(m));
  CASE("mutex", start(adds), adds(0), pthread_join(thread, 0), S(calls));
  CASE("priority inheritance", mutexWith(pthread_mutexattr_setprotocol, PTHREAD_PRIO_INHERIT), start(adds), adds(0), pthread_join(thread, 0), S(calls));
  CASE("robust mutex", mutexWith(pthread_mutexattr_setrobust, PTHREAD_MUTEX_ROBUST), start(holds), pthread_join(thread, 0), S(pthread_mutex_lock(&mutex)));
  CASE("condition", pthread_mutex_lock(&mutex), start(sets); while (!flag) pthread_cond_wait(&condition, &mutex));
  CASE("semaphore between processes", sem_t *it = shared(); sem_init(it, 1, 0), CHILD(usleep(999), sem_post(it)), S(sem_wait(it)));
  CASE("cancellation", start(sleeps), pthread_cancel(thread), pthread_join(thread, (void **)&m), S(m == PTHREAD_CANCELED));
  CASE("main thread exits first", start(sets), pthread_exit(0));
  CASE("exit ends all threads", start(sleeps), exit(2));
  CASE("busy loop", start(sets); while (!flag););

  CASE("shared memory", m = shared(), reap(CHILD(*m = 5)), S(*m));
  CASE("mapping shows writes", m = mmap(0, 9, PROT_READ, MAP_SHARED, file("abc"), 0), write(f, "x", 1), S(*m), S(m[8]));
  CASE("reads show stores", m = mmap(0, 9, RW, MAP_SHARED, file("abc"), 0), *m = 'x', got(f), S(msync(m, 9, MS_SYNC)));
  CASE("stores and writes mix", m = mmap(0, 9, RW, MAP_SHARED, file("abc"), 0), m[2] = 'x', write(f, "y", 1), got(open("a", 0)));
  CASE("private mapping", m = mmap(0, 9, RW, MAP_PRIVATE, file("abc"), 0), *m = 'x', got(f));
  CASE("stores survive a kill", file("abc"), reap(CHILD(*(char *)mmap(0, 3, RW, MAP_SHARED, f, 0) = 'x', raise(SIGKILL))), got(f));
  CASE("mapping outlives its descriptor", m = mmap(0, 3, RW, MAP_SHARED, file("abc"), 0), close(f), *m = 'x', munmap(m, 3), got(open("a", 0)));
  CASE("mapped file grows", m = mmap(0, 9000, RW, MAP_SHARED, file("a"), 0), ftruncate(f, 9000), m[8999] = 7, pread(f, buffer, 1, 8999), S(*buffer));
  CASE("beyond the end", m = mmap(0, 9000, RW, MAP_SHARED, file("a"), 0), S(m[8999]));
  CASE("mapping errors", file("a"), pipe(p), S(mmap(0, 1, RW, MAP_SHARED, open("a", 0), 0)), S(mmap(0, 1, 1, MAP_SHARED, p[0], 0)), S(mmap(0, 1, 1, MAP_SHARED, f, 1)));
  CASE("memfd", f = memfd_create("a", 0), ftruncate(f, 2), memcpy(mmap(0, 2, RW, MAP_SHARED, f, 0), "ab", 2), got(f));
  CASE("System V memory", struct shmid_ds it; g = shmget(IPC_PRIVATE, 99, 0600), m = shmat(g, 0, 0), shmctl(g, IPC_STAT, &it), shmctl(g, IPC_RMID, 0), reap(CHILD(*m = 3)), S(*m), S(it.shm_nattch));
  return 0;
}
