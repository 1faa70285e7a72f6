/* One run of a script: engine/redis/script_host.h. */
#include "server/lua/script_machine.h"

/* Where these lie on the stack of an image. */
enum { HANDLER = 1, FUNCTION = 2 };

/* An error that nothing catches passes here, while its place is still known. */
static int note_line(lua_State *lua) {
    lua_Debug place;
    for (int level = 1; level <= 2 && lua_getstack(lua, level, &place) != 0; level++) {
        if (lua_getinfo(lua, "l", &place) != 0 && place.currentline > 0) {
            script_machine.run->line = (uint32_t)place.currentline;
            break;
        }
    }
    return 1;
}

static void load_empty_image(void) {
    if (script_heap_load(NULL))
        return;
    lua_State *lua = script_machine.lua = lua_newstate(script_heap_allocate, NULL);
    (void)lua_gc(lua, LUA_GCSTOP, 0);
    script_open_library(lua);
    lua_pushcfunction(lua, note_line);
    script_heap_save(NULL);
}

/* Lua would take what begins with its signature for bytecode, which can do anything. */
static bool load_image(struct script_run *run) {
    struct bytes source = run->source;
    if (script_heap_load(&source))
        return true;
    if (source.size > 0 && source.data[0] == LUA_SIGNATURE[0]) {
        text_append(run->out, "user_script:1: unexpected symbol near 'char(27)'");
        return false;
    }
    load_empty_image();
    lua_State *lua = script_machine.lua;
    if (luaL_loadbuffer(lua, (const char *)source.data, source.size, "@user_script") != 0) {
        script_append_line(run->out, script_string_at(lua, -1));
        return false;
    }
    script_heap_save(&source);
    return true;
}

static void set_words(lua_State *lua, const char *name, struct words words) {
    lua_pushstring(lua, name);
    lua_createtable(lua, (int)words.count, 0);
    for (uint32_t i = 0; i < words.count; i++) {
        script_charge(1);
        script_push_string(lua, words.items[i]);
        lua_rawseti(lua, -2, (int)i + 1);
    }
    lua_rawset(lua, LUA_GLOBALSINDEX);
}

static void describe_error(lua_State *lua, struct buffer *out) {
    if (!lua_istable(lua, FUNCTION)) {
        text_append(out, "ERR ");
        script_push_text_of(lua, FUNCTION);
    } else if (!script_push_field(lua, FUNCTION, "err", LUA_TSTRING)) {
        lua_pushliteral(lua, "ERR unknown error");
    }
    script_append_line(out, script_string_at(lua, -1));
}

/* A script's steps must not depend on whether it had to be compiled. So the compiler's are not
 * counted, and every run pays for the length of its source. */
static enum script_end run_script(struct script_run *run, uint64_t steps_max) {
    enum { SOURCE_BYTES_PER_STEP = 4 };
    run->steps_max = UINT64_MAX;
    bool is_loaded = load_image(run);
    run->steps_max = steps_max;
    run->steps = run->source.size / SOURCE_BYTES_PER_STEP;
    if (!is_loaded || run->only_compiles)
        return is_loaded ? SCRIPT_RETURNED : SCRIPT_INVALID;
    lua_State *lua = script_machine.lua;
    script_meter_start(lua);
    set_words(lua, "KEYS", run->keys);
    set_words(lua, "ARGV", run->arguments);
    if (lua_pcall(lua, 0, 1, HANDLER) != 0) {
        describe_error(lua, run->out);
        return SCRIPT_RAISED;
    }
    script_put_reply(lua);
    return SCRIPT_RETURNED;
}

enum script_end host_script_run(struct script_run *run) {
    const uint64_t steps_max = run->steps_max;
    CHECK(script_machine.run == NULL && run->out->size == 0);
    if (!script_heap_reserve(run->memory_bytes_max))
        return SCRIPT_NO_HEAP;
    script_machine.run = run;
    script_machine.protocol = RESP_2;
    if (setjmp(script_machine.exit) == 0)
        script_machine.end = run_script(run, steps_max);
    run->steps_max = steps_max;
    script_meter_end();
    script_machine.run = NULL;
    script_heap_trim();
    return script_machine.end;
}
