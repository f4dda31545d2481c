// Without arguments, prints the results of calls whose objects change while they are in use, for a comparison with Linux.
// With an argument, writes a block asynchronously in that way, or prints the block if the file exists.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/inotify.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#define SHOW(call) ({ long result = (long)(call); dprintf(1, "%s = %ld\n", #call, result == -1 ? -errno : result); })

static aio_context_t context;
static struct io_event events[2];
static char block[4096] __attribute__((aligned(4096))) = "new";
static int ends[2];

static long submit(struct iocb *first, struct iocb *second) {
  struct iocb *list[] = {first, second};
  return syscall(SYS_io_submit, context, second ? 2L : 1L, list);
}

static long collect(long count) { return syscall(SYS_io_getevents, context, count, 2L, events, NULL); }

static struct iocb writing(int fd) {
  return (struct iocb){.aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = fd, .aio_buf = (long)block, .aio_nbytes = sizeof block};
}

static void requests(void) {
  struct iocb request = writing(open("data", O_CREAT | O_RDWR, 0600)), invalid = writing(99);
  request.aio_data = 0x7123456789abcdef;
  request.aio_rw_flags = RWF_DSYNC;
  request.aio_flags = IOCB_FLAG_RESFD;
  request.aio_resfd = eventfd(0, 0);
  eventfd_t count;
  SHOW(syscall(SYS_io_setup, 1, &context));
  SHOW(submit(&invalid, &request));
  SHOW(submit(&request, &invalid));
  SHOW((eventfd_read(request.aio_resfd, &count), count));
  SHOW(collect(1));
  SHOW(events[0].data);
  SHOW(events[0].obj == (long)&request);
  request.aio_lio_opcode = IOCB_CMD_PREAD;
  request.aio_offset = 1;
  SHOW((submit(&request, NULL), collect(1), events[0].res));
  SHOW(block[0]);
  SHOW(collect(0));
  SHOW(collect(3));
  SHOW(syscall(SYS_io_destroy, context));
  SHOW(collect(0));
}

static void *closer(void *unused) {
  usleep(500000);
  close(ends[0]);
  return (void *)send(ends[1], "x", 1, MSG_NOSIGNAL);
}

static void closed_during_select(void) {
  pthread_t thread;
  fd_set set = {0};
  void *sent;
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  FD_SET(ends[0], &set);
  pthread_create(&thread, NULL, closer, NULL);
  SHOW(select(ends[0] + 1, &set, NULL, NULL, NULL));
  SHOW((pthread_join(thread, &sent), sent));
  SHOW(select(ends[0] + 1, &set, NULL, NULL, NULL));
}

static void renamed_while_open(void) {
  int file = creat("old", 0600), watcher = inotify_init();
  inotify_add_watch(watcher, ".", IN_MODIFY);
  rename("old", "new");
  write(file, "x", 1);
  read(watcher, block, sizeof block);
  dprintf(1, "modified %s\n", ((struct inotify_event *)block)->name);
}

static void written_while_watched(int flags) {
  struct iocb request = writing(open("watched", O_CREAT | O_WRONLY | flags, 0600));
  int watcher = inotify_init1(IN_NONBLOCK);
  char event[256];
  inotify_add_watch(watcher, "watched", IN_MODIFY);
  SHOW((submit(&request, NULL), collect(1), events[0].res));
  SHOW(read(watcher, event, sizeof event));
}

static void removed_while_attached(void) {
  int id = shmget(IPC_PRIVATE, 4096, 0600);
  char *first = shmat(id, NULL, 0);
  *first = 7;
  shmctl(id, IPC_RMID, NULL);
  char *second = shmat(id, NULL, 0);
  SHOW(*second);
  shmdt(first);
  shmdt(second);
  SHOW(shmat(id, NULL, 0));
}

static void store(const char *way) {
  if (read(open("data", O_RDONLY), block, 3) > 0) {
    dprintf(1, "%s\n", block);
    return;
  }
  write(creat("data", 0600), "old", 3);
  sync();
  struct iocb request = writing(open("data", O_WRONLY | O_DIRECT));
  struct iocb flush = {.aio_lio_opcode = IOCB_CMD_FDSYNC, .aio_fildes = request.aio_fildes};
  int is_batch = strcmp(way, "sync-beside") == 0;
  if (strcmp(way, "dsync") == 0) request.aio_rw_flags = RWF_DSYNC;
  collect(submit(&request, is_batch ? &flush : NULL));
  if (strcmp(way, "sync-after") == 0) collect(submit(&flush, NULL));
  dprintf(1, "stored\n");
  pause();
}

int main(int count, char **args) {
  syscall(SYS_io_setup, 2, &context);
  if (count > 1) return store(args[1]), 0;
  written_while_watched(0);
  written_while_watched(O_DIRECT);
  requests();
  closed_during_select();
  renamed_while_open();
  removed_while_attached();
}
