/* Counts a script's steps, so that it ends at the same place wherever it runs.
 *
 * One instruction can compare or join whole strings, and Lua does not say which it has. So each
 * counts for more when long strings or large tables exist. */
#include "server/lua/script_machine.h"
#include "server/lua/script_timer.h"

#include <time.h>

enum { STRING_BYTES_PER_STEP = 1024, HEAP_BYTES_PER_STEP = 256 << 10 };
/* Instructions between two looks: fewer when they are dear. */
enum { LOOK_EVERY = 100, LOOK_OFTEN = 10, DEAR_STEPS = 64 };
/* A step takes some 4 ns, and is allowed 50. A short script never reads the clock. */
enum { STEPS_PER_READING = 1000, USUAL_NANOSECONDS = 4, ALLOWED_NANOSECONDS = 50 };
enum { SPARE_NANOSECONDS = 100 * 1000 * 1000, NOTICED_NANOSECONDS = 2 * 1000 * 1000 };

struct script_machine script_machine;

static struct {
    bool is_enabled;
    uint64_t next_reading; /* in steps; 0: it does not run */
    uint64_t began;        /* at the first reading; 0 until then */
} timer;

void script_stop(enum script_end end) {
    script_machine.end = end;
    longjmp(script_machine.exit, 1);
}

uint64_t script_instruction_steps(void) {
    return 1 + script_heap_longest_string() / STRING_BYTES_PER_STEP +
           script_heap_used() / HEAP_BYTES_PER_STEP;
}

void script_timer_enable(void) {
    timer.is_enabled = true;
}

/* Of this thread alone, so that neither a pause nor a busy machine stops a script. */
static uint64_t processor_nanoseconds(void) {
    struct timespec time = {0};
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return (uint64_t)time.tv_sec * 1000 * 1000 * 1000 + (uint64_t)time.tv_nsec;
}

static void read_timer(struct script_run *run) {
    uint64_t now = processor_nanoseconds();
    timer.began = timer.began == 0 ? now : timer.began;
    timer.next_reading = run->steps + STEPS_PER_READING;
    uint64_t took = now - timer.began;
    bool is_slow = took > NOTICED_NANOSECONDS + run->steps * ALLOWED_NANOSECONDS;
    run->uncounted_steps = is_slow ? took / USUAL_NANOSECONDS - run->steps : 0;
    if (took > SPARE_NANOSECONDS + run->steps_max * ALLOWED_NANOSECONDS)
        script_stop(SCRIPT_OUT_OF_STEPS);
}

/* The timer is read here, so it also sees the time in commands and in functions of C. */
void script_charge(uint64_t steps) {
    struct script_run *run = script_machine.run;
    run->steps += steps < UINT32_MAX ? steps : UINT32_MAX;
    if (run->steps > run->steps_max)
        script_stop(SCRIPT_OUT_OF_STEPS);
    if (timer.next_reading != 0 && run->steps >= timer.next_reading)
        read_timer(run);
}

static void look(lua_State *lua, lua_Debug *where) {
    (void)where;
    uint64_t each = script_instruction_steps();
    script_charge((uint64_t)lua_gethookcount(lua) * each);
    if (each >= DEAR_STEPS)
        (void)lua_sethook(lua, look, LUA_MASKCOUNT, LOOK_OFTEN);
}

void script_meter_start(lua_State *lua) {
    timer.began = 0;
    timer.next_reading = timer.is_enabled ? script_machine.run->steps + STEPS_PER_READING : 0;
    (void)lua_sethook(lua, look, LUA_MASKCOUNT, LOOK_EVERY);
}

void script_meter_end(void) {
    timer.next_reading = 0;
}
