/* Counts a script's steps. No clock is asked, so a script ends at the same place wherever it runs.
 *
 * One instruction can compare or join whole strings, and Lua does not say which it has. So each
 * counts for more when long strings or large tables exist. */
#include "server/lua/script_machine.h"

enum { STRING_BYTES_PER_STEP = 1024, HEAP_BYTES_PER_STEP = 256 << 10 };
/* Instructions between two looks: fewer when they are dear. */
enum { LOOK_EVERY = 100, LOOK_OFTEN = 10, DEAR_STEPS = 64 };

struct script_machine script_machine;

void script_stop(enum script_end end) {
    script_machine.end = end;
    longjmp(script_machine.exit, 1);
}

void script_charge(uint64_t steps) {
    struct script_run *run = script_machine.run;
    run->steps += steps < UINT32_MAX ? steps : UINT32_MAX;
    if (run->steps > run->steps_max)
        script_stop(SCRIPT_OUT_OF_STEPS);
}

uint64_t script_instruction_steps(void) {
    return 1 + script_heap_longest_string() / STRING_BYTES_PER_STEP +
           script_heap_used() / HEAP_BYTES_PER_STEP;
}

static void look(lua_State *lua, lua_Debug *where) {
    (void)where;
    uint64_t each = script_instruction_steps();
    script_charge((uint64_t)lua_gethookcount(lua) * each);
    if (each >= DEAR_STEPS)
        (void)lua_sethook(lua, look, LUA_MASKCOUNT, LOOK_OFTEN);
}

void script_meter_start(lua_State *lua) {
    (void)lua_sethook(lua, look, LUA_MASKCOUNT, LOOK_EVERY);
}
