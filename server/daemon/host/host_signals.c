/* What the process does at each signal.
 *
 *     SIGTERM SIGINT SIGQUIT    stops gracefully, in bounded time; a second one changes nothing
 *     SIGHUP                    reloads (host_reload.c)
 *     SIGUSR1 SIGUSR2           says that there is nothing to do, and goes on
 *     SIGPIPE SIGXFSZ           ignored (main.c): the call that failed says so
 *
 * The handler stays until the process ends. Closing one of libuv's signal handles would restore the
 * default action, and a signal could then end the node before it has closed its files.
 */
#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"

#include "engine/base/text.h"

#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>

static const int SIGNALS[] = {SIGHUP, SIGUSR1, SIGUSR2, SIGTERM, SIGINT, SIGQUIT};
enum { SIGNAL_COUNT = sizeof SIGNALS / sizeof SIGNALS[0] };

static atomic_uint pending;        /* a bit for each signal's number */
static _Atomic(uv_async_t *) bell; /* null: the host is gone */
static atomic_uint handlers_running;

/* Runs in any thread. libuv allows uv_async_send() in a signal handler. */
static void on_signal(int number) {
    int error = errno;
    handlers_running++;
    uv_async_t *async = bell;
    pending |= 1U << number;
    if (async != NULL)
        (void)uv_async_send(async);
    handlers_running--;
    errno = error;
}

static void take_signal(struct host *host, int number) {
    if (number == SIGTERM || number == SIGINT || number == SIGQUIT) {
        host_step(host, &(struct event){.kind = EVENT_STOP});
        return;
    }
    if (number == SIGHUP) {
        host_reload(host);
        return;
    }
    struct buffer sentence = {0};
    text_append(&sentence, number == SIGUSR1 ? "signal USR1" : "signal USR2");
    text_append(&sentence, " changes nothing: HUP reloads, and there is no log file to open again");
    note_print(NOTE_WARNING, buffer_bytes(&sentence));
    buffer_deinit(&sentence);
}

void host_hold_reloads(bool holds) {
    sigset_t hang_up;
    sigemptyset(&hang_up);
    sigaddset(&hang_up, SIGHUP);
    pthread_sigmask(holds ? SIG_BLOCK : SIG_UNBLOCK, &hang_up, NULL);
}

static void on_bell(uv_async_t *async) {
    unsigned numbers = atomic_exchange(&pending, 0);
    for (unsigned i = 0; i < SIGNAL_COUNT; i++) {
        if ((numbers >> SIGNALS[i] & 1) != 0)
            take_signal(async->data, SIGNALS[i]);
    }
}

void host_take_signals(struct host *host) {
    CHECK(uv_async_init(&host->loop, &host->signals, on_bell) == 0);
    host->signals.data = host;
    bell = &host->signals;
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    sigfillset(&action.sa_mask);
    for (unsigned i = 0; i < SIGNAL_COUNT; i++)
        CHECK(sigaction(SIGNALS[i], &action, NULL) == 0);
    host_hold_reloads(false);
}

void host_ignore_signals(void) {
    bell = NULL;
    while (handlers_running > 0)
        sched_yield();
}
