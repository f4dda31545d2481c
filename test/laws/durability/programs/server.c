// The server of shop.mjs as a native program.

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ORDER_PORT = 7000, CHECK_PORT = 7001, BACKLOG = 8, PAGE_BYTES = 4096, ORDER_BYTES = 2 * PAGE_BYTES };

static char order[ORDER_BYTES];
static int file;

static bool is_set(const char *name, const char *value) {
  return strcmp(getenv(name), value) == 0;
}

static void reply(int peer, const char *text) {
  write(peer, text, strlen(text));
}

static void store(int peer, long offset) {
  if (is_set("REPLIES", "first")) reply(peer, "ok");
  pwrite(file, order, PAGE_BYTES, offset);
  pwrite(file, order, PAGE_BYTES, offset + PAGE_BYTES);
  if (is_set("SYNC", "blocking")) fsync(file);
  if (is_set("REPLIES", "last")) reply(peer, "ok");
}

static void check(int peer, long offset) {
  char found[ORDER_BYTES] = {0};
  pread(file, found, ORDER_BYTES, offset);
  reply(peer, memcmp(found, order, ORDER_BYTES) == 0 ? "yes" : "no");
}

static struct pollfd listen_on(int port) {
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
  bind(listener, (struct sockaddr *)&address, sizeof address);
  listen(listener, BACKLOG);
  return (struct pollfd){.fd = listener, .events = POLLIN};
}

static void serve(int listener, void (*handle)(int peer, long offset)) {
  int peer = accept(listener, NULL, NULL);
  char id[16] = {0};
  read(peer, id, sizeof id - 1);
  handle(peer, atol(id) * ORDER_BYTES);
  close(peer);
}

int main(void) {
  memset(order, 'x', ORDER_BYTES);
  file = open("orders", O_RDWR | O_CREAT, 0644);
  fsync(open(".", O_RDONLY));
  struct pollfd listeners[] = {listen_on(ORDER_PORT), listen_on(CHECK_PORT)};
  while (poll(listeners, 2, -1) > 0) {
    if (listeners[0].revents != 0) serve(listeners[0].fd, store);
    else serve(listeners[1].fd, check);
  }
}
