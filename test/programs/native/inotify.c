// Prints the inotify events of each case, for a comparison with Linux. Every case has its own directory and queue.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define CHANGES (IN_ALL_EVENTS & ~(IN_ACCESS | IN_OPEN | IN_CLOSE_NOWRITE))
/** Each case starts with watches on its directory (1), the files a (2) and b (3), and the directory d (4). */
#define CASE(name, ...) (begin(name), __VA_ARGS__, end())
#define LONGEST_QUEUE 16384
#define SHOWN_EVENTS 16

static int queue, home, fd, other;
static void *mapped;
static char bytes[1 << 20];

static int watch(const char *path, int flags) { return inotify_add_watch(queue, path, CHANGES | flags); }

/** Prints the number of unread events, and the last of them. */
static void show(void) {
  static struct inotify_event *events[2 * LONGEST_QUEUE];
  int length = read(queue, bytes, sizeof bytes), count = 0;
  for (int at = 0; at < length; at += sizeof **events + events[count++]->len) events[count] = (void *)(bytes + at);
  printf(" [%d]", count);
  for (int index = count > SHOWN_EVENTS ? count - 4 : 0; index < count; index++)
    printf(" %d:%x:%s", events[index]->wd, events[index]->mask, events[index]->len ? events[index]->name : "");
}

static void begin(const char *name) {
  fchdir(home), mkdir(name, 0700), chdir(name);
  close(creat("a", 0600)), close(creat("b", 0600)), mkdir("d", 0700);
  queue = inotify_init1(IN_NONBLOCK);
  watch(".", 0), watch("a", 0), watch("b", 0), watch("d", 0);
  printf("%s:", name);
}

static void end(void) { show(), puts(""), close(queue); }

/** Causes two events for each write. They differ, so none is merged. */
static void flood(int writes) {
  for (int index = 0; index < writes; index++) pwrite(fd, "x", 1, 0);
}

static void set_times(long access, long modification) {
  utimensat(AT_FDCWD, "a", (struct timespec[]){{0, access}, {0, modification}}, 0);
}

static void bind_socket(void) {
  struct sockaddr_un address = {AF_UNIX, "socket"};
  bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&address, sizeof address);
}

int main(void) {
  home = open(".", O_RDONLY);
  CASE("unlink", unlink("a"));
  CASE("unlink while open", fd = open("a", O_WRONLY), unlink("a"), show(), write(fd, "x", 1), show(), close(fd));
  CASE("unlink while open twice", fd = open("a", O_RDONLY), other = open("a", O_RDONLY), unlink("a"), close(fd), show(), close(other));
  CASE("unlink while open as a path", fd = open("a", O_PATH), unlink("a"), show(), close(fd));
  CASE("unlink while mapped", fd = open("a", O_RDWR), write(fd, "x", 1), mapped = mmap(0, 1, PROT_READ, MAP_SHARED, fd, 0), close(fd), unlink("a"), show(), munmap(mapped, 1));
  CASE("unlink with IN_EXCL_UNLINK", watch(".", IN_EXCL_UNLINK), fd = open("a", O_WRONLY), unlink("a"), write(fd, "x", 1), show(), ftruncate(fd, 0), close(fd));
  CASE("unlink with IN_ONESHOT", inotify_add_watch(queue, "a", IN_DELETE_SELF | IN_ONESHOT), unlink("a"));
  CASE("unlink one of two names", link("a", "c"), show(), unlink("a"), show(), unlink("c"));
  CASE("rmdir", rmdir("d"));
  CASE("rmdir while open", fd = open("d", O_RDONLY), rmdir("d"), show(), close(fd));
  CASE("rmdir of the working directory", fd = open(".", O_RDONLY), chdir("d"), unlinkat(fd, "d", AT_REMOVEDIR), show(), fchdir(fd));
  CASE("rmdir while a removed file is open", fd = creat("d/e", 0600), unlink("d/e"), rmdir("d"), show(), close(fd));
  CASE("rename", rename("a", "c"));
  CASE("rename into a directory", rename("a", "d/c"));
  CASE("rename over a file", rename("a", "b"));
  CASE("rename over an open file", fd = open("b", O_WRONLY), rename("a", "b"), show(), write(fd, "x", 1), close(fd));
  CASE("rename a directory", rename("d", "e"));
  CASE("rename over a directory", mkdir("e", 0700), rename("e", "d"));
  CASE("truncate", truncate("a", 0));
  CASE("ftruncate", fd = open("a", O_WRONLY), ftruncate(fd, 5), close(fd));
  CASE("open with O_TRUNC", close(open("a", O_WRONLY | O_TRUNC)));
  CASE("fallocate", fd = open("a", O_WRONLY), fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, 9), show(), fallocate(fd, 0, 0, 9));
  CASE("empty write", write(open("a", O_WRONLY), "", 0));
  CASE("link", link("a", "d/c"));
  CASE("symlink", symlink("a", "c"));
  CASE("bind", bind_socket());
  CASE("chmod", chmod("a", 0644));
  CASE("chmod a directory", chmod("d", 0755), show(), chmod("d/.", 0700));
  CASE("chmod through each name", link("a", "d/c"), show(), chmod("a", 0644), show(), chmod("d/c", 0600));
  CASE("fchmod a removed file", fd = open("a", O_RDONLY), unlink("a"), show(), fchmod(fd, 0644));
  CASE("chown", chown("a", getuid(), -1), show(), chown("a", -1, -1));
  CASE("times", set_times(UTIME_NOW, UTIME_NOW), show(), set_times(UTIME_OMIT, UTIME_NOW), show(), set_times(UTIME_OMIT, UTIME_OMIT));
  CASE("invalid masks", printf(" %d %d", inotify_add_watch(queue, "a", 0), watch("c", IN_MASK_ADD | IN_MASK_CREATE) < 0 && errno == EINVAL));
  CASE("full queue", fd = open("a", O_WRONLY), flood(LONGEST_QUEUE / 2), show(),
       flood(LONGEST_QUEUE / 2 + 2), read(queue, bytes, 96), chmod("b", 0644), show(), flood(1));
}
