/* What the process does at each signal.
 *
 *     SIGTERM SIGINT SIGQUIT    stops gracefully, in bounded time; a second one changes nothing
 *     SIGHUP                    reloads (host_reload.c)
 *     SIGUSR1 SIGUSR2           says that there is nothing to do, and goes on
 *     SIGPIPE SIGXFSZ           ignored (main.c): the call that failed says so
 */
#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"

#include "engine/base/text.h"

#include <signal.h>

static const int STOPPING[] = {SIGTERM, SIGINT, SIGQUIT};
static const int OTHERS[] = {SIGHUP, SIGUSR1, SIGUSR2};
enum { STOPPING_COUNT = sizeof STOPPING / sizeof STOPPING[0] };
_Static_assert(STOPPING_COUNT + sizeof OTHERS / sizeof OTHERS[0] == HOST_SIGNALS,
               "each signal has its handle");

static void on_stop(uv_signal_t *signal, int number) {
    (void)number;
    struct event event = {.kind = EVENT_STOP};
    host_stop_listening(signal->data);
    host_step(signal->data, &event);
}

static void on_other(uv_signal_t *signal, int number) {
    if (number == SIGHUP) {
        host_reload(signal->data);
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

void host_take_signals(struct host *host) {
    for (unsigned i = 0; i < HOST_SIGNALS; i++) {
        bool stops = i < STOPPING_COUNT;
        uv_signal_init(&host->loop, &host->signals[i]);
        host->signals[i].data = host;
        uv_signal_start(&host->signals[i], stops ? on_stop : on_other,
                        stops ? STOPPING[i] : OTHERS[i - STOPPING_COUNT]);
    }
    host_hold_reloads(false);
}
