#include "harness/programs/tracer/virtual_clock.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "harness/programs/tracer/simulator_line.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>

enum { LEAD_NANOSECONDS_MAX = 1000000, PROCESSOR_READ_NANOSECONDS = 100000, DRAWN_WORDS = 1024 };

/* New streams for each moment keep one more draw from shifting all later ones. */
static void move_to(struct virtual_clock *clock, struct time_answer answer) {
    CHECK(answer.now >= clock->world);
    clock->world = answer.now;
    clock->program->now = max_u64(clock->program->now, answer.now);
    clock->program->epoch = answer.epoch;
    prng_init(&clock->bytes, hash_mix(answer.seed, answer.now), 0);
    prng_init(&clock->schedule, prng_u64(&clock->bytes), 1);
}

void virtual_clock_init(struct virtual_clock *clock, const char *path) {
    int file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    void *page = mmap(NULL, sizeof *clock->program, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    simulator_require(page != MAP_FAILED && posix_fallocate(file, 0, sizeof *clock->program) == 0,
                      "its clock's file");
    *clock = (struct virtual_clock){.program = page};
    move_to(clock, simulator_wait(0));
}

void virtual_clock_wait(struct virtual_clock *clock, uint64_t until) {
    CHECK(until > clock->world);
    struct time_answer answer = simulator_wait(until);
    if (answer.now != clock->world)
        move_to(clock, answer);
}

bool virtual_clock_is_ahead(const struct virtual_clock *clock) {
    return clock->program->now > clock->world + LEAD_NANOSECONDS_MAX;
}

/* The size of an absolute time tells its clock: no run lasts for decades. */
uint64_t virtual_clock_deadline(const struct virtual_clock *clock, uint64_t time,
                                bool is_absolute) {
    const struct shared_clock *program = clock->program;
    if (time == NO_DEADLINE)
        return NO_DEADLINE;
    if (!is_absolute)
        return program->now + time;
    return time - min_u64(time, time > program->epoch / 2 ? program->epoch : CLOCK_UPTIME);
}

uint64_t virtual_clock_left(const struct virtual_clock *clock, uint64_t deadline) {
    return deadline - min_u64(deadline, clock->program->now);
}

bool tracee_read_time(const struct tracee *tracee, uint64_t from, enum time_unit unit,
                      uint64_t *time) {
    int64_t fields[2];
    if (!tracee_read(tracee, from, fields, sizeof fields) || fields[0] < 0 || fields[1] < 0 ||
        (unit == IN_TIMESPEC && (uint64_t)fields[1] >= CLOCK_SECOND))
        return false;
    *time = fields[0] > UINT32_MAX
                ? NO_DEADLINE
                : (uint64_t)fields[0] * CLOCK_SECOND + (uint64_t)fields[1] * unit;
    return true;
}

bool tracee_write_time(const struct tracee *tracee, uint64_t to, enum time_unit unit,
                       uint64_t time) {
    uint64_t fields[] = {time / CLOCK_SECOND, time % CLOCK_SECOND / unit};
    return tracee_write(tracee, to, fields, sizeof fields);
}

long virtual_clock_answer(struct virtual_clock *clock, const struct tracee *tracee) {
    const uint64_t *arguments = tracee->call.arguments;
    clockid_t id =
        tracee->call.number == SYS_clock_gettime ? (clockid_t)arguments[0] : CLOCK_REALTIME;
    if (id > CLOCK_TAI)
        return -EINVAL;
    if (!shared_clock_serves(id))
        clock->processor += PROCESSOR_READ_NANOSECONDS;
    uint64_t time =
        shared_clock_serves(id) ? shared_clock_read(clock->program, id) : clock->processor;
    if (tracee->call.number == SYS_clock_gettime)
        return tracee_write_time(tracee, arguments[1], IN_TIMESPEC, time) ? 0 : -EFAULT;
    if (tracee->call.number == SYS_gettimeofday) {
        tracee_write_time(tracee, arguments[0], IN_TIMEVAL, time);
        tracee_write(tracee, arguments[1], &(struct timezone){0}, sizeof(struct timezone));
        return 0;
    }
    long seconds = (long)(time / CLOCK_SECOND);
    tracee_write(tracee, arguments[0], &seconds, sizeof seconds);
    return seconds;
}

long virtual_clock_draw(struct virtual_clock *clock, const struct tracee *tracee, uint64_t to,
                        uint64_t size) {
    uint32_t words[DRAWN_WORDS];
    for (uint64_t done = 0; done < size; done += sizeof words) {
        size_t part = min_u64(size - done, sizeof words);
        for (size_t i = 0; i * sizeof *words < part; i++)
            words[i] = prng_u32(&clock->bytes);
        if (!tracee_write(tracee, to + done, words, part))
            return -EFAULT;
    }
    return (long)size;
}

/* The new stack has argc, two lists of pointers that end with null, and the auxiliary vector. */
void virtual_clock_prepare_image(struct virtual_clock *clock, const struct tracee *tracee) {
    enum { AT_RANDOM_BYTES = 16 };
    uint64_t word, place = tracee->stack + sizeof word;
    Elf64_auxv_t entry;
    for (int lists = 0; lists < 2 && tracee_read(tracee, place, &word, sizeof word);
         place += sizeof word)
        lists += word == 0;
    for (; tracee_read(tracee, place, &entry, sizeof entry) && entry.a_type != AT_NULL;
         place += sizeof entry) {
        if (entry.a_type == AT_SYSINFO_EHDR)
            tracee_write(tracee, place, &(Elf64_auxv_t){.a_type = AT_IGNORE}, sizeof entry);
        if (entry.a_type == AT_RANDOM)
            virtual_clock_draw(clock, tracee, entry.a_un.a_val, AT_RANDOM_BYTES);
    }
}
