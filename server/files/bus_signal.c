#include "server/files/bus_signal.h"

#include <signal.h>
#include <stddef.h>

enum { CALLS_PER_LOOK = 64 };

/* With other models, the C library allocates this at its first use, and aborts without memory. */
static thread_local struct {
    unsigned calls;
    bool is_blocked;
} thread __attribute__((tls_model("initial-exec")));

bool bus_signal_is_blocked(void) {
    if (thread.calls++ % CALLS_PER_LOOK == 0) {
        sigset_t blocked;
        thread.is_blocked =
            pthread_sigmask(SIG_BLOCK, NULL, &blocked) != 0 || sigismember(&blocked, SIGBUS) != 0;
    }
    return thread.is_blocked;
}
