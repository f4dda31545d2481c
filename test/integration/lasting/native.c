// The store of store.mjs over UDP. With an argument, this is a client with two threads.
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PORT = 7000, LATE_US = 700000, PAUSE_US = 200000 };

struct reply {
  struct sockaddr_in to;
  char text[64];
  int is_late;
};

static int server;
static const char *mistake;

static int has(const char *name) { return strcmp(mistake, name) == 0; }

static void *answer(void *argument) {
  struct reply *reply = argument;
  if (reply->is_late) usleep(LATE_US);
  sendto(server, reply->text, strlen(reply->text), 0, (struct sockaddr *)&reply->to, sizeof reply->to);
  return NULL;
}

static void serve(void) {
  if (access("data", F_OK) != 0) mistake = "none";
  int data = open("data", O_RDWR | O_CREAT | O_SYNC, 0600);
  fsync(open(".", O_RDONLY));
  fsync(data);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(PORT)};
  server = socket(AF_INET, SOCK_DGRAM, 0);
  bind(server, (struct sockaddr *)&address, sizeof address);
  dprintf(1, "Listening\n");
  for (;;) {
    struct reply *reply = calloc(1, sizeof *reply);
    socklen_t size = sizeof reply->to;
    char request[64] = "", f[8];
    int id, key, value;
    recvfrom(server, request, sizeof request - 1, 0, (struct sockaddr *)&reply->to, &size);
    sscanf(request, "%d %7s x%d %d", &id, f, &key, &value);
    int is_write = strcmp(f, "write") == 0;
    if (has("everything") || (has("key") && key == 1) || (has("type") && is_write)) continue;
    if (!is_write) pread(data, &value, sizeof value, key * sizeof value);
    else if (!has("acknowledgement")) pwrite(data, &value, sizeof value, key * sizeof value);
    sprintf(reply->text, "%d %d", id, is_write ? 0 : value);
    reply->is_late = is_write && (has("late") || has("acknowledgement"));
    pthread_t thread;
    if (!reply->is_late) answer(reply);
    else if (pthread_create(&thread, NULL, answer, reply) == 0) pthread_detach(thread);
  }
}

static void *ask(void *argument) {
  const char *name = argument;
  const char *record = "{\"process\":\"%s\",\"type\":\"%s\",\"f\":\"ping\"}\n";
  int events = open(getenv("SPLITBRAIN_EVENTS"), O_WRONLY | O_APPEND);
  int client = socket(AF_INET, SOCK_DGRAM, 0);
  // This is the first node's address in the simulated network.
  struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(PORT), .sin_addr = {inet_addr("10.0.0.1")}};
  struct timeval timeout = {.tv_usec = PAUSE_US};
  int waits_for_ever = has("thread") && strcmp(name, "first") == 0;
  if (!waits_for_ever) setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  for (;;) {
    char text[64] = "0 read x1 0";
    dprintf(events, record, name, "invoke");
    sendto(client, text, strlen(text), 0, (struct sockaddr *)&to, sizeof to);
    dprintf(events, record, name, recv(client, text, sizeof text, 0) > 0 ? "ok" : "info");
    usleep(PAUSE_US);
  }
}

int main(int count, char **arguments) {
  mistake = getenv("MISTAKE");
  if (count == 1) serve();
  pthread_t thread;
  pthread_create(&thread, NULL, ask, "first");
  ask("second");
}
