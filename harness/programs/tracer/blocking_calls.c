#include "harness/programs/tracer/blocking_calls.h"

#include "engine/base/min_max.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { POLLED_MAX = 8, MILLISECOND = 1000000 };

uint64_t blocking_deadline(const struct call_row *row, const struct tracee *tracee,
                           const struct virtual_clock *clock) {
    enum timeout_form form = row->timeout.form;
    if (form == TIMEOUT_NONE || form == TIMEOUT_OF_SOCKET)
        return NO_DEADLINE;
    uint64_t argument = tracee->call.arguments[row->timeout.place], time;
    if (form == TIMEOUT_MILLISECONDS)
        time = (int)argument < 0 ? NO_DEADLINE : (uint64_t)(int)argument * MILLISECOND;
    else if (argument == 0)
        time = NO_DEADLINE;
    else if (!tracee_read_time(tracee, argument, form == TIMEOUT_TIMEVAL ? IN_TIMEVAL : IN_TIMESPEC,
                               &time))
        time = 0;
    return time == 0 ? 0
                     : max_u64(virtual_clock_deadline(clock, time, form == TIMEOUT_ABSOLUTE), 1);
}

uint64_t blocking_socket_deadline(const struct call_row *row, const struct tracee *tracee,
                                  const struct virtual_clock *clock) {
    struct timeval set = {0};
    int socket = tracee_borrow(tracee);
    getsockopt(socket, SOL_SOCKET, row->timeout.place, &set, &(socklen_t){sizeof set});
    close(socket);
    uint64_t time = min_u64((uint64_t)set.tv_sec, UINT32_MAX) * CLOCK_SECOND +
                    (uint64_t)set.tv_usec * IN_TIMEVAL;
    return time == 0 ? NO_DEADLINE : virtual_clock_deadline(clock, time, false);
}

static bool may_be_ready(const struct tracee *tracee, struct pollfd polled) {
    polled.fd = tracee_try_borrow(tracee, polled.fd);
    if (polled.fd < 0)
        return true;
    bool is_ready = TEMP_FAILURE_RETRY(poll(&polled, 1, 0)) != 0;
    close(polled.fd);
    return is_ready;
}

bool blocking_may_proceed(const struct call_row *row, const struct tracee *tracee) {
    const uint64_t *arguments = tracee->call.arguments;
    struct pollfd polled[POLLED_MAX];
    uint32_t word;
    /* Wake-ups need no model: a waiter is like a thread that has not reached its call yet. */
    if (row->kind == CALL_AWAITS_FUTEX)
        return !tracee_read(tracee, arguments[0], &word, sizeof word) ||
               word != (uint32_t)arguments[2];
    if (row->kind == CALL_AWAITS_INPUT)
        return may_be_ready(tracee, (struct pollfd){.fd = (int)arguments[0], .events = POLLIN});
    if (row->kind != CALL_POLLS)
        return row->kind != CALL_SLEEPS && row->kind != CALL_AWAITS_SIGNAL;
    bool may = arguments[1] > POLLED_MAX ||
               !tracee_read(tracee, arguments[0], polled, arguments[1] * sizeof *polled);
    for (uint64_t i = 0; !may && i < arguments[1]; i++)
        may = may_be_ready(tracee, polled[i]);
    return may;
}

/* Puts the rest of the piece in which byte `done` lies into the call's buffer and size. */
static bool find_piece(const struct tracee *tracee, uint64_t vector, uint64_t count, uint64_t done,
                       struct system_call *next) {
    struct iovec pieces[IOV_MAX];
    if (count > IOV_MAX || !tracee_read(tracee, vector, pieces, count * sizeof *pieces))
        return false;
    for (uint64_t i = 0; i < count; done -= pieces[i++].iov_len) {
        if (done < pieces[i].iov_len) {
            next->arguments[1] = (uint64_t)pieces[i].iov_base + done;
            next->arguments[2] = pieces[i].iov_len - done;
            return true;
        }
    }
    return false;
}

static bool waits_for_all(const struct tracee *tracee) {
    return tracee->call.number == SYS_recvfrom &&
           (tracee->call.arguments[3] & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL &&
           socket_is_stream(tracee->id, (int)tracee->call.arguments[0]);
}

bool blocking_next_part(const struct tracee *tracee, uint64_t done, struct system_call *next) {
    const uint64_t *arguments = tracee->call.arguments;
    struct msghdr message;
    *next = tracee->call;
    if (next->number == SYS_writev) {
        next->number = SYS_write;
        return find_piece(tracee, arguments[1], arguments[2], done, next);
    }
    if (next->number == SYS_sendmsg) {
        *next = (struct system_call){SYS_sendto, {arguments[0], 0, 0, arguments[2]}};
        return tracee_read(tracee, arguments[1], &message, sizeof message) &&
               find_piece(tracee, (uint64_t)message.msg_iov, message.msg_iovlen, done, next);
    }
    next->arguments[1] += done;
    next->arguments[2] -= done;
    return done < arguments[2] &&
           (next->number == SYS_write || next->number == SYS_sendto || waits_for_all(tracee));
}

void blocking_clear_sets(const struct tracee *tracee) {
    const uint64_t *arguments = tracee->call.arguments, none = 0;
    for (int set = 1; set <= 3; set++) {
        for (uint64_t at = 0; arguments[set] != 0 && at * CHAR_BIT < (uint32_t)arguments[0];
             at += sizeof none)
            tracee_write(tracee, arguments[set] + at, &none, sizeof none);
    }
}
