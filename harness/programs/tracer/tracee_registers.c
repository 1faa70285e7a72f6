/* The calling conventions are in syscall(2). On other processors, call_filter_install() fails, so
 * nothing is traced. */
#include "harness/programs/tracer/tracee.h"

#include "harness/programs/tracer/simulator_line.h"

#include <elf.h>
#include <errno.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

/* Places in struct user_regs_struct, which consists of 64-bit words. */
#ifdef __x86_64__
#include <sys/reg.h>
enum { NUMBER = ORIG_RAX, NEXT_NUMBER = RAX, RESULT = RAX, STACK = RSP, PC = RIP, CALL_BYTES = 2 };
static const int ARGUMENTS[] = {RDI, RSI, RDX, R10, R8, R9};
#else
enum { NUMBER = 8, NEXT_NUMBER = 8, RESULT = 0, STACK = 31, PC = 32, CALL_BYTES = 4 };
static const int ARGUMENTS[] = {0, 1, 2, 3, 4, 5};
#endif
enum { NO_CALL = -1, ARGUMENT_COUNT = sizeof ARGUMENTS / sizeof ARGUMENTS[0] };

static bool load(pid_t id, struct registers *to) {
    struct iovec place = {to->words, sizeof to->words};
    bool is_alive = ptrace(PTRACE_GETREGSET, id, (long)NT_PRSTATUS, &place) == 0;
    to->size = place.iov_len;
    return is_alive;
}

/* `current` is the call that the kernel takes the thread to be in. */
static void store(pid_t id, struct registers *from, long current) {
#ifdef __x86_64__
    from->words[ORIG_RAX] = (uint64_t)current;
#else
    ptrace(PTRACE_SETREGSET, id, (long)NT_ARM_SYSTEM_CALL,
           &(struct iovec){&(int){(int)current}, sizeof(int)});
#endif
    ptrace(PTRACE_SETREGSET, id, (long)NT_PRSTATUS, &(struct iovec){from->words, from->size});
}

bool tracee_load_call(struct tracee *tracee) {
    const uint64_t *words = tracee->registers.words;
    if (!load(tracee->id, &tracee->registers))
        return false;
    if (tracee->registers.size <= STACK * sizeof *words)
        simulator_refuse("starts the 32-bit program %s. " USE_WALL_TIME,
                         tracee_describe(tracee, "comm", ""));
    tracee->call.number = (long)words[NUMBER];
    tracee->stack = words[STACK];
    for (int i = 0; i < ARGUMENT_COUNT; i++)
        tracee->call.arguments[i] = words[ARGUMENTS[i]];
    return true;
}

static struct registers with_arguments(const struct tracee *tracee,
                                       const struct system_call *call) {
    struct registers registers = tracee->registers;
    for (int i = 0; i < ARGUMENT_COUNT; i++)
        registers.words[ARGUMENTS[i]] = call->arguments[i];
    return registers;
}

void tracee_replace_call(const struct tracee *tracee, const struct system_call *call) {
    struct registers registers = with_arguments(tracee, call);
    store(tracee->id, &registers, call->number);
}

void tracee_rewind(const struct tracee *tracee, const struct system_call *call) {
    struct registers registers = with_arguments(tracee, call);
    registers.words[PC] -= CALL_BYTES;
    registers.words[NEXT_NUMBER] = (uint64_t)call->number;
    store(tracee->id, &registers, NO_CALL);
}

long tracee_result(const struct tracee *tracee) {
    struct registers registers;
    return load(tracee->id, &registers) ? (long)registers.words[RESULT] : -ESRCH;
}

static void set_result(const struct tracee *tracee, long result, long current) {
    struct registers registers = tracee->registers;
    registers.words[RESULT] = (uint64_t)result;
    store(tracee->id, &registers, current);
}

void tracee_return(const struct tracee *tracee, long result) {
    set_result(tracee, result, NO_CALL);
}

void tracee_restart(const struct tracee *tracee, long result) {
    set_result(tracee, result, tracee->call.number);
}

bool tracee_answer_counter(const struct tracee *tracee, uint64_t ticks) {
#ifdef __x86_64__
    static const uint8_t RDTSC[] = {0x0f, 0x31}, RDTSCP[] = {0x0f, 0x01, 0xf9};
    struct registers registers;
    uint8_t code[sizeof RDTSCP];
    if (!load(tracee->id, &registers) ||
        !tracee_read(tracee, registers.words[PC], code, sizeof code))
        return false;
    bool names_core = memcmp(code, RDTSCP, sizeof RDTSCP) == 0;
    if (!names_core && memcmp(code, RDTSC, sizeof RDTSC) != 0)
        return false;
    registers.words[RAX] = (uint32_t)ticks;
    registers.words[RDX] = ticks >> 32;
    if (names_core)
        registers.words[RCX] = 0;
    registers.words[PC] += names_core ? sizeof RDTSCP : sizeof RDTSC;
    store(tracee->id, &registers, NO_CALL);
    return true;
#else
    (void)tracee;
    (void)ticks;
    return false;
#endif
}
