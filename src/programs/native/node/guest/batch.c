// Runs in the supervisor, and makes several system calls for the price of one foreign call (see tracing/batch.ts).
#include <asm/errno.h>

struct call { long number, args[6]; };
struct batch { long count; struct call calls[]; };

// Stops at the first call that fails. Returns the last result.
long run(const struct batch *batch) {
  long result = 0;
  for (const struct call *call = batch->calls; call < batch->calls + batch->count && result >= 0; call++) {
    do {
      register long r10 __asm__("r10") = call->args[3], r8 __asm__("r8") = call->args[4], r9 __asm__("r9") = call->args[5];
      __asm__ volatile("syscall"
                       : "=a"(result)
                       : "a"(call->number), "D"(call->args[0]), "S"(call->args[1]), "d"(call->args[2]), "r"(r10), "r"(r8), "r"(r9)
                       : "rcx", "r11", "memory");
    } while (result == -EINTR);
  }
  return result;
}
