// Executes sequences of system calls and prints their results: sequences FILE [server|client]
//
// Each line of FILE is "KIND COUNT", followed by COUNT steps of the form "CALL SLOT A B". A slot holds a descriptor.
// With a role, two simulated nodes share the work. They take turns by the clock, and each owns some of the slots.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#define IS(name) (strcmp(call, name) == 0)
#define PICK(index, ...) ((int[]){__VA_ARGS__})[(index) % (sizeof (int[]){__VA_ARGS__} / sizeof(int))]
enum { LISTENER, ACCEPTED, CLIENT, SLOTS };
enum { PAGE = 4096, UNIT = 1500, FIRST_PORT = 10000, PORTS = 20000 };

static const char *role;
static int fds[SLOTS], domain, type;
static struct { char *start; long size; } maps[SLOTS];
static union { struct sockaddr any; struct sockaddr_in in; struct sockaddr_un un; } server;
static socklen_t serverLength;
static in_addr_t serverIp;
static char data[8 * UNIT];
static sigjmp_buf fault;

static void onFault(int signal) { siglongjmp(fault, signal); }
static int owns(int slot) { return role == NULL || (strcmp(role, "client") == 0) == (slot == CLIENT); }

// Waits for the next second, by which the network has delivered everything.
static void awaitTurn(void) {
  if (role) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &(struct timespec){time(NULL) + 1}, NULL);
}

// Combines the length and the contents of what has been read.
static long digest(long length) {
  unsigned sum = 0;
  for (long at = 0; at < length; at++) sum = 31 * sum + data[at];
  return length < 0 ? length : 1000 * length + sum % 997;
}

static long replace(int slot, int fd) {
  if (fd < 0) return fd;
  close(fds[slot]);
  fds[slot] = fd;
  return 0;
}

// Nagle's algorithm would make Linux's results depend on time.
static int newSocket(void) {
  int fd = socket(domain, type, 0);
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  return fd;
}

// The listener keeps its address for the whole sequence, so the client can reach no other socket.
static void openSockets(const char *kind) {
  static int attempts;
  domain = strcmp(kind, "unix") == 0 ? AF_UNIX : AF_INET;
  type = (strcmp(kind, "udp") == 0 ? SOCK_DGRAM : SOCK_STREAM) | SOCK_NONBLOCK;
  fds[LISTENER] = newSocket();
  fds[CLIENT] = newSocket();
  serverLength = domain == AF_UNIX ? sizeof server.un : sizeof server.in;
  for (;;) {
    if (domain == AF_UNIX) server.un = (struct sockaddr_un){AF_UNIX, "a"};
    else server.in = (struct sockaddr_in){AF_INET, htons(FIRST_PORT + attempts++), {serverIp}};
    if (!owns(LISTENER) || bind(fds[LISTENER], &server.any, serverLength) == 0) break;
    if (domain == AF_UNIX || attempts > PORTS) exit(1);
  }
  setsockopt(fds[LISTENER], SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
}

static long socketStep(const char *call, int slot, int a, int b) {
  int fd = fds[slot], value;
  struct pollfd polled = {fd, POLLIN | POLLOUT | POLLRDHUP};
  if (IS("listen")) return listen(fd, 64);
  if (IS("accept")) return replace(ACCEPTED, accept4(fd, NULL, NULL, SOCK_NONBLOCK));
  if (IS("renew")) return replace(slot, newSocket());
  if (IS("connect")) return connect(fd, &server.any, serverLength);
  if (IS("disconnect")) return connect(fd, &(struct sockaddr){AF_UNSPEC}, sizeof(struct sockaddr));
  if (IS("send")) return send(fd, data, a, MSG_NOSIGNAL);
  if (IS("recv")) return digest(recv(fd, data, 1 + a, PICK(b, 0, 0, MSG_PEEK)));
  if (IS("shutdown")) return shutdown(fd, PICK(a, SHUT_RD, SHUT_WR, SHUT_RDWR));
  if (IS("linger")) return setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
  if (IS("poll")) return poll(&polled, 1, 0) < 0 ? -1 : polled.revents;
  if (IS("error")) return getsockopt(fd, SOL_SOCKET, SO_ERROR, &value, &(socklen_t){sizeof value}) < 0 ? -1 : value;
  if (IS("unread")) return ioctl(fd, FIONREAD, &value) < 0 ? -1 : value;
  if (IS("peer")) return getpeername(fd, (void *)data, &(socklen_t){sizeof server});
  abort();
}

static long remember(int slot, char *start, long size) {
  if (start == MAP_FAILED) return -1;
  maps[slot].start = start;
  maps[slot].size = size;
  return 0;
}

static long unmap(int slot) {
  if (maps[slot].start) munmap(maps[slot].start, maps[slot].size);
  return remember(slot, NULL, 0);
}

static long mappingStep(const char *call, int slot, int a, int b) {
  int protection = PICK(b, PROT_READ | PROT_WRITE, PROT_READ);
  long size = PAGE * (1 + a % 3);
  if (IS("munmap")) return unmap(slot);
  if (IS("mmap")) {
    unmap(slot);
    return remember(slot, mmap(NULL, size, protection, MAP_SHARED, fds[slot], a / 3 * PAGE), size);
  }
  char *start = maps[slot].start;
  if (start == NULL) return 0;
  if (IS("mremap")) return remember(slot, mremap(start, maps[slot].size, size, MREMAP_MAYMOVE), size);
  if (IS("mprotect")) return mprotect(start, maps[slot].size, protection);
  if (IS("msync")) return msync(start, maps[slot].size, PICK(a, MS_SYNC, MS_ASYNC, MS_SYNC | MS_ASYNC));
  // The first byte of a page is either within the file or faults. Stores behind the file's end are unspecified.
  volatile char *byte = start + a * PAGE % maps[slot].size;
  switch (sigsetjmp(fault, 1)) {
    case SIGBUS: return errno = ENXIO, -1;
    case SIGSEGV: return errno = EFAULT, -1;
  }
  if (IS("store")) return *byte = data[0];
  if (IS("load")) return *byte;
  abort();
}

static long fileStep(const char *call, int slot, int a, int b) {
  int fd = fds[slot];
  const char *name = a == 5 ? "b" : "a", *other = a == 5 ? "a" : "b";
  struct stat status;
  struct flock lock = {PICK(a + b, F_RDLCK, F_WRLCK, F_UNLCK), SEEK_SET, a, b - 2};
  if (IS("open")) {
    int how = PICK(b, O_CREAT, 0, O_CREAT | O_EXCL, O_TRUNC, O_APPEND, O_DSYNC);
    return replace(slot, open(name, PICK(a, O_RDWR, O_RDWR, O_RDWR, O_RDONLY, O_WRONLY) | how, 0600));
  }
  if (IS("write")) return write(fd, data, a * UNIT);
  if (IS("pwrite")) return pwrite(fd, data, a * UNIT, b * UNIT);
  if (IS("append")) return pwritev2(fd, &(struct iovec){data, a * UNIT}, 1, b - 1, RWF_APPEND);
  if (IS("read")) return digest(read(fd, data, a * UNIT));
  if (IS("pread")) return digest(pread(fd, data, sizeof data, b * UNIT));
  if (IS("seek")) return lseek(fd, (a - 1) * UNIT, PICK(b, SEEK_CUR, SEEK_SET, SEEK_END));
  if (IS("truncate")) return ftruncate(fd, a * UNIT);
  if (IS("allocate")) {
    int mode = PICK(a + b, 0, FALLOC_FL_KEEP_SIZE, FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE);
    return fallocate(fd, mode, a * UNIT, b * UNIT);
  }
  if (IS("stat")) return fstat(fd, &status) < 0 ? -1 : 10 * status.st_size + status.st_nlink;
  if (IS("rename")) return rename(name, other);
  if (IS("link")) return link(name, other);
  if (IS("unlink")) return unlink(name);
  if (IS("flock")) return flock(fd, PICK(a, LOCK_SH, LOCK_EX, LOCK_UN) | LOCK_NB);
  if (IS("lock")) return fcntl(fd, F_OFD_SETLK, &lock);
  return mappingStep(call, slot, a, b);
}

static long closeSlot(int slot) {
  int fd = fds[slot];
  fds[slot] = -1;
  return close(fd);
}

int main(int count, char **args) {
  FILE *input = fopen(args[1], "r");
  role = args[2];
  // Each real run has a loopback address of its own, so that an earlier run's TIME_WAIT does not occupy its ports.
  serverIp = role ? *(in_addr_t *)gethostbyname("server")->h_addr : htonl(INADDR_LOOPBACK + getpid());
  setlinebuf(stdout);
  signal(SIGBUS, onFault);
  signal(SIGSEGV, onFault);
  char kind[16], call[16];
  for (int sequence = 0, steps; fscanf(input, "%15s %d", kind, &steps) == 2; sequence++) {
    int isFile = strcmp(kind, "file") == 0;
    memset(fds, -1, sizeof fds);
    if (!isFile) openSockets(kind);
    printf("%d", sequence);
    for (int step = 0, slot, a, b; step < steps && fscanf(input, "%15s %d %d %d", call, &slot, &a, &b) == 4; step++) {
      awaitTurn();
      if (!owns(slot)) continue;
      memset(data, 'A' + step, sizeof data);
      long result = IS("close") ? closeSlot(slot) : (isFile ? fileStep : socketStep)(call, slot, a, b);
      if (result < 0) printf(" %d=%s", step, strerrorname_np(errno));
      else printf(" %d=%ld", step, result);
      // Lets the loopback interface deliver.
      if (!isFile && !role) usleep(1);
    }
    puts("");
    awaitTurn();
    for (int slot = 0; slot < SLOTS; slot++) {
      closeSlot(slot);
      unmap(slot);
    }
    unlink("a");
    unlink("b");
  }
}
