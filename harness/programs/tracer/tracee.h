/* tracee: the registers, memory and descriptors of a thread that ptrace has stopped.
 *
 * SIGKILL can end a thread at any moment (ptrace(2), "Death under ptrace"). These functions then do
 * nothing, and the tracer learns of the death from waitpid().
 *
 *     if (tracee_load_call(&tracee) && tracee.call.number == SYS_time)
 *         tracee_return(&tracee, seconds);
 */
#ifndef DUNLIN_HARNESS_TRACEE_H
#define DUNLIN_HARNESS_TRACEE_H

#include <signal.h>
#include <stdint.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Kinds of stops, as waitpid() has them in `status >> 8`. */
enum { STOP_AT_CALL = SIGTRAP | 0x80, STOP_BY_FILTER = SIGTRAP | PTRACE_EVENT_SECCOMP << 8 };

struct system_call {
    long number;
    uint64_t arguments[6];
};

struct registers {
    uint64_t words[34]; /* arm64 has the most */
    size_t size;
};

struct tracee {
    pid_t id, process;
    int pidfd; /* of its process; -1 if the system has none */
    /* The values at the entry of the thread's latest call. */
    struct registers registers;
    struct system_call call;
    uint64_t stack;
};

/* tracee_registers.c, the part that depends on the processor. */
bool tracee_load_call(struct tracee *tracee);
/* At an entry: the kernel performs this call instead. */
void tracee_replace_call(const struct tracee *tracee, const struct system_call *call);
/* At an exit: the thread goes back by one instruction, and makes this call. */
void tracee_rewind(const struct tracee *tracee, const struct system_call *call);
long tracee_result(const struct tracee *tracee);
/* Ends the call with this result. At an entry, the kernel skips the call. */
void tracee_return(const struct tracee *tracee, long result);
/* At an exit: sets one of the results by which the kernel restarts the thread's own call. */
void tracee_restart(const struct tracee *tracee, long result);
/* At a SIGSEGV: if the thread has read the processor's cycle counter, gives it this value. */
bool tracee_answer_counter(const struct tracee *tracee, uint64_t ticks);

/* Both are false for an address that is null or not mapped. */
bool tracee_read(const struct tracee *tracee, uint64_t from, void *to, size_t size);
bool tracee_write(const struct tracee *tracee, uint64_t to, const void *from, size_t size);
bool tracee_stat(const struct tracee *tracee, int descriptor, struct stat *to);
/* Opens /proc/ID/mem of any thread, through which even constants can be changed. */
int process_open_memory(pid_t thread);
/* Whether a descriptor of any thread, traced or not, is a stream socket. */
bool socket_is_stream(pid_t thread, int descriptor);
/* Copies a descriptor at any stop; -1 if the system denies that, as Docker does. */
int tracee_try_borrow(const struct tracee *tracee, int descriptor);
/* At an entry: copies the descriptor in the call's first argument; -1 if it is not open. */
int tracee_borrow(const struct tracee *tracee);
/* Lets the thread run to its next stop, at the latest a call's entry or exit. Returns what
 * waitpid() has in `status >> 8`, or -1 if the thread is dying. */
int tracee_step(const struct tracee *tracee);

/* The rest of the line after `label` in a file of /proc/ID. Valid until the next call. */
const char *tracee_describe(const struct tracee *tracee, const char *file, const char *label);
/* The letter of proc(5), such as R, S or Z; 0 if the thread is gone. */
char tracee_kernel_state(const struct tracee *tracee);
/* Whether a set in /proc/ID/status, such as "SigCgt:", has this signal. */
bool tracee_has_signal(const struct tracee *tracee, const char *set, int number);

#endif
