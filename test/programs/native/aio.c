// Without arguments, prints what Linux guarantees about direct asynchronous I/O, for a comparison.
// With an argument, makes that wrong assumption, and exits with 1 if it does not hold.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#define PAGE 4096
#define COUNT 8
#define ROUNDS 40
#define SHOW(call) dprintf(1, "%s = %ld\n", #call, (long)(call))

static aio_context_t context;
static struct io_event events[COUNT];
static char pages[COUNT][PAGE] __attribute__((aligned(PAGE)));
static int file;

static long submit(int opcode, char *buffer, long page, int flags) {
  struct iocb request = {.aio_data = page, .aio_lio_opcode = opcode, .aio_fildes = file, .aio_buf = (long)buffer,
                         .aio_nbytes = buffer ? PAGE : 0, .aio_offset = page * PAGE, .aio_rw_flags = flags};
  struct iocb *list[] = {&request};
  return syscall(SYS_io_submit, context, 1L, list) < 0 ? -errno : 1;
}

static long put(char *buffer, long page, int flags) { return submit(IOCB_CMD_PWRITE, buffer, page, flags); }
static long get(char *buffer, long page) { return submit(IOCB_CMD_PREAD, buffer, page, 0); }
static long collect(long count) { return syscall(SYS_io_getevents, context, count, count, events, NULL), events[0].res; }
static long set_up(long count, aio_context_t *created) { return *created = 0, syscall(SYS_io_setup, count, created) ? -errno : 0; }

/** Linux reports some errors in the call and others in the event, depending on its version. */
static long result(long submitted) { return submitted < 0 ? submitted : collect(1); }

static char stored(long page) {
  static char copy[PAGE] __attribute__((aligned(PAGE)));
  return pread(file, copy, PAGE, page * PAGE) == PAGE ? copy[0] : 0;
}

static long setting(const char *path) {
  long value = -1;
  FILE *text = fopen(path, "r");
  if (text) fscanf(text, "%ld", &value), fclose(text);
  return value;
}

static void *submitter(void *unused) { return get(pages[1], 0), NULL; }

static long size(void) { return lseek(file, 0, SEEK_END); }
static void refill(void) { memset(pages, 'a', sizeof pages), pwrite(file, pages, sizeof pages, 0), fsync(file); }

/** Counts the rounds in which an outcome holds, after a change to the file that follows a request in flight. */
#define SHOW_ROUNDS(request, change, outcome) do { \
    int held = 0; \
    for (int round = 0; round < 4; round++) refill(), request, change, collect(1), held += (outcome); \
    dprintf(1, "%s, %s: %s in %d rounds\n", #request, #change, #outcome, held); \
  } while (0)

static void changes_in_flight(void) {
  char *buffer = pages[0];
  SHOW_ROUNDS(put(buffer, 4, 0), ftruncate(file, 0), size() == 0);
  SHOW_ROUNDS(put(buffer, 4, 0), truncate("data", PAGE), size() == PAGE);
  SHOW_ROUNDS(put(buffer, 4, 0), close(open("data", O_WRONLY | O_TRUNC)), size() == 0);
  SHOW_ROUNDS(put(buffer, 4, 0), fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 4 * PAGE, PAGE), !stored(4));
  SHOW_ROUNDS(put(buffer, 4, 0), fallocate(file, FALLOC_FL_ZERO_RANGE, 4 * PAGE, PAGE), !stored(4));
  SHOW_ROUNDS((buffer[0] = 'b', put(buffer, 4, 0)), (fallocate(file, 0, 0, PAGE), buffer[0] = 'z'), stored(4) == 'b');
  SHOW_ROUNDS((buffer[0] = 0, get(buffer, 4)), ftruncate(file, 0), events[0].res == PAGE && buffer[0] == 'a');
  SHOW_ROUNDS((buffer[0] = 'c', put(buffer, 4, 0)), (close(file), file = open("data", O_RDWR | O_DIRECT)), stored(4) == 'c');
}

static int ever_writes_without_waiting(long page) {
  for (int round = 0; round < ROUNDS; round++)
    if (result(put(pages[0], page, RWF_NOWAIT)) != -EAGAIN) return 1;
  return 0;
}

static void holes(void) {
  ftruncate(file, 4 * COUNT * PAGE), fsync(file);
  SHOW(ever_writes_without_waiting(2 * COUNT));
  SHOW(ever_writes_without_waiting(0));
}

static void guarantees(void) {
  for (int page = 0; page < COUNT; page++) pages[page][0] = 'A' + page, put(pages[page], page, 0);
  SHOW((collect(COUNT), stored(0) + stored(COUNT - 1)));
  SHOW((result(get(pages[0], 2)), pages[0][0]));
  SHOW(result(get(pages[0], COUNT)));
  SHOW(result(put(pages[0] + 1, 0, 0)));
  SHOW(result(put((char *)PAGE, 0, 0)));
  SHOW(result(put(pages[0], COUNT, RWF_NOWAIT)));
  SHOW((put(pages[3], 0, RWF_APPEND), put(pages[4], 0, RWF_APPEND), collect(2), 256 * stored(COUNT) + stored(COUNT + 1)));

  pthread_t thread;
  pthread_create(&thread, NULL, submitter, NULL);
  pthread_join(thread, NULL);
  SHOW((collect(1), pages[1][0]));

  char *mapped = mmap(NULL, PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  mapped[0] = 'm';
  SHOW((put(mapped, 1, 0), munmap(mapped, PAGE), collect(1), stored(1)));

  pages[0][0] = 'x';
  if (fork() == 0) set_up(1, &context), put(pages[0], 2, 0), _exit(0);
  SHOW((wait(NULL), stored(2)));
  SHOW((put(pages[0], 3, 0), syscall(SYS_io_destroy, context), stored(3)));

  aio_context_t second;
  set_up(COUNT, &context);
  SHOW(setting("/proc/sys/fs/aio-nr") >= COUNT);
  SHOW(set_up(setting("/proc/sys/fs/aio-max-nr"), &second));
  file = open("data", O_RDWR);
  SHOW((pages[0][0] = 0, get(pages[0], 2), pages[0][0]));

  collect(1);
  file = open("data", O_RDWR | O_DIRECT);
  changes_in_flight();
  holes();
  SHOW((pages[0][0] = 'u', put(pages[0], 4, 0), unlink("data"), collect(1), stored(4)));
}

static int holds(const char *assumption) {
  char *buffer = pages[0];
  if (strcmp(assumption, "completions-are-ordered") == 0)
    return put(buffer, 0, 0), put(buffer, 1, 0), collect(2), events[0].data == 0;
  if (strcmp(assumption, "writes-are-ordered") == 0)
    return pages[1][0] = 'z', put(buffer, 0, 0), put(pages[1], 0, 0), collect(2), stored(0) == 'z';
  if (strcmp(assumption, "sync-completes-first") == 0)
    return submit(IOCB_CMD_FDSYNC, NULL, 0, 0), get(buffer, 1), collect(2), events[0].data == 0;
  if (strcmp(assumption, "buffer-is-copied-at-once") == 0)
    return buffer[0] = 'a', put(buffer, 0, 0), buffer[0] = 'z', collect(1), stored(0) == 'a';
  if (strcmp(assumption, "buffer-is-copied-later") == 0)
    return buffer[0] = 'a', put(buffer, 0, 0), buffer[0] = 'z', collect(1), stored(0) == 'z';
  if (strcmp(assumption, "write-never-waits") == 0) return result(put(buffer, 0, RWF_NOWAIT)) == PAGE;
  buffer[0] = 0;
  get(buffer, 0);
  char early = buffer[0];
  return collect(1), early == 'a';
}

int main(int count, char **args) {
  file = open("data", O_RDWR | O_CREAT | O_DIRECT, 0600);
  memset(pages, 'a', sizeof pages);
  if (set_up(COUNT, &context) || write(file, pages, sizeof pages) < 0 || fsync(file)) return 2;
  if (count == 1) return guarantees(), 0;
  for (int round = 0; round < ROUNDS; round++)
    if (!holds(args[1])) return dprintf(1, "does not hold\n"), 1;
}
