/* call_table: the system calls at which a traced thread stops. All others run at full speed.
 *
 *     call_filter_install();                                  // in the program, before exec
 *     const struct call_row *row = call_table_find(&call);    // in the tracer, at a stop
 */
#ifndef DUNLIN_HARNESS_CALL_TABLE_H
#define DUNLIN_HARNESS_CALL_TABLE_H

#include "harness/programs/tracer/tracee.h"

enum call_kind {
    /* These may block. The kind says what can end the wait, besides a signal or the timeout. */
    CALL_SLEEPS,        /* nothing */
    CALL_AWAITS_SIGNAL, /* nothing, but the signal may have come already */
    CALL_AWAITS_FUTEX,  /* a change of its word */
    CALL_AWAITS_INPUT,  /* the descriptor in its first argument */
    CALL_POLLS,         /* an array of struct pollfd */
    CALL_SELECTS,       /* three fd_sets */
    CALL_LOCKS,         /* the holder of a file's lock, who may not be traced */
    CALL_BLOCKS,        /* anything that another thread does */
    CALL_CONNECTS,
    CALL_COPIES, /* between descriptors; it does no work while an interrupt is pending */
    /* These never block. */
    CALL_LISTENS,
    CALL_SETS_TCP_OPTION,
    CALL_READS_CLOCK,
    CALL_DRAWS,
    CALL_STATS,
    CALL_TOUCHES_PATH,
    CALL_USES_TIMER,
    CALL_CREATES_TIMERFD,
    CALL_SIGNALS,
    CALL_YIELDS,
    CALL_ENDS_THREAD,
    CALL_IS_HIDDEN,  /* programs do without it, as on an older kernel */
    CALL_SETS_CLOCK, /* denied: root would set the machine's clock to the virtual date */
    CALL_IS_REFUSED,
};

struct call_row {
    const char *name;
    int number;
    enum call_kind kind;
    struct call_timeout {
        enum timeout_form {
            TIMEOUT_NONE,
            TIMEOUT_MILLISECONDS,
            TIMEOUT_TIMEVAL,
            TIMEOUT_TIMESPEC,
            TIMEOUT_ABSOLUTE,
            TIMEOUT_OF_SOCKET,
        } form;
        int place;     /* the argument, or the socket's option */
        int result;    /* of a call that has timed out */
        int remainder; /* the argument that receives the time left; 0: none */
    } timeout;
    int file_argument; /* The argument that has the path to touch, or gets the status. */
    /* The row applies if these bits of this argument have this value. */
    struct {
        uint32_t argument, mask, value;
    } only;
};

/* Null if a filter of the program's own has stopped the call. */
const struct call_row *call_table_find(const struct system_call *call);
/* Both filters apply to this process and its descendants. */
bool call_filter_install(void);
/* Stops only connect(), and needs no tracer. Returns a descriptor of seccomp_unotify(2), or -1. */
int call_filter_watch_connects(void);

#endif
