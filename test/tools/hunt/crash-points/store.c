// The log of search.programs.test.ts as an embedded store:
//   store <mistakes> <bytes per record> <records per compaction> <records per start>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

static const char *mistakes;
static int bytes, count, numbers[1000];
static char text[1 << 20];

static int is(const char *mistake) { return strstr(mistakes, mistake) != NULL; }

static void require(int holds, const char *what) {
  if (holds) return;
  fprintf(stderr, "Error: %s\n", what);
  exit(1);
}

static void save(const char *path, int flags, int first, int syncs) {
  int file = open(path, O_WRONLY | O_CREAT | flags, 0644);
  int length = 0;
  require(file >= 0, "cannot open");
  for (int at = first; at < count; at++) length += sprintf(text + length, "%0*d\n", bytes, numbers[at]);
  require(write(file, text, length) == length || is("ignores-ENOSPC"), "cannot write");
  if (syncs) require(fsync(file) == 0 || is("ignores-EIO"), "cannot sync");
  close(file);
}

static void compact(void) {
  save("new", O_TRUNC, 0, !is("renames-early"));
  if (is("removes-first")) unlink("log");
  require(rename("new", "log") == 0, "cannot rename");
  if (is("renames-early")) save("log", O_APPEND, count, 1);
  if (!is("no-directory-sync")) fsync(open(".", O_RDONLY));
}

static void recover(void) {
  FILE *log = fopen("log", "r");
  while (log && fgets(text, sizeof text, log)) {
    if (strlen(text) == bytes + 1 && text[bytes] == '\n') numbers[count++] = atoi(text);
    else require(!is("strict-parser"), "torn record");
  }
  if (count > 0 && is("recovers-in-place")) save("log", O_TRUNC, 0, 1);
  else if (count == 0 || !is("keeps-torn-tail")) compact();
}

static void report(int events, const char *type, const char *f, const char *value) {
  dprintf(events, "{\"process\":0,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n", type, f, value);
}

int main(int argc, char **argv) {
  int events = open(getenv("SPLITBRAIN_EVENTS"), O_WRONLY | O_APPEND);
  mistakes = argv[1];
  bytes = atoi(argv[2]);
  recover();
  for (int added = 0; added < atoi(argv[4]); added++) {
    struct timeval now;
    gettimeofday(&now, NULL);
    numbers[count++] = now.tv_sec % 1000 * 1000000 + now.tv_usec;
    sprintf(text, "%d", numbers[count - 1]);
    report(events, "invoke", "add", text);
    save("log", O_APPEND, count - 1, 1);
    report(events, "ok", "add", "null");
    if (count % atoi(argv[3]) == 0) compact();
    usleep(5000);
  }
  char *end = text;
  for (int at = 0; at < count; at++) end += sprintf(end, "%c%d", at == 0 ? '[' : ',', numbers[at]);
  strcpy(end, "]");
  for (;;) {
    report(events, "invoke", "read", "null");
    report(events, "ok", "read", text);
    usleep(100000);
  }
}
