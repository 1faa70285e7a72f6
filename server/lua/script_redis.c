/* The table `redis`. The errors are those of Redis 7.0. */
#include "server/lua/script_machine.h"

#include "engine/redis/script_source.h"

#include <stdio.h>

enum { WORDS_ON_STACK = 16, NUMBER_BYTES = 32, HASHED_BYTES_PER_STEP = 2, STEPS_OF_HASH = 50 };

static int return_error(lua_State *lua, const char *text) {
    script_push_wrapped(lua, "err", bytes_of_text(text));
    return 1;
}

static int raise_error(lua_State *lua, const char *text) {
    (void)return_error(lua, text);
    return lua_error(lua);
}

/* Lua's own text of a number has only 14 digits. */
static void replace_with_digits(lua_State *lua, int index) {
    char digits[NUMBER_BYTES];
    (void)snprintf(digits, sizeof digits, "%.17g", lua_tonumber(lua, index));
    lua_pushstring(lua, digits);
    lua_replace(lua, index);
}

/* Pushes the reply. False if that is an error. */
static bool push_outcome(lua_State *lua) {
    struct script_run *run = script_machine.run;
    struct bytes few[WORDS_ON_STACK];
    int count = lua_gettop(lua);
    if (count == 0)
        return !return_error(lua,
                             "ERR Please specify at least one argument for this redis lib call");
    struct bytes *words =
        count <= WORDS_ON_STACK ? few : lua_newuserdata(lua, (size_t)count * sizeof *words);
    for (int i = 1; i <= count; i++) {
        if (lua_type(lua, i) == LUA_TNUMBER)
            replace_with_digits(lua, i);
        if (lua_type(lua, i) != LUA_TSTRING)
            return !return_error(lua,
                                 "ERR Lua redis lib command arguments must be strings or integers");
        words[i - 1] = script_string_at(lua, i);
    }
    struct bytes reply =
        run->serve(run, (struct words){words, (uint32_t)count}, script_machine.protocol);
    if (run->is_refused)
        script_stop(SCRIPT_REFUSED);
    script_charge(0);
    script_push_reply(lua, reply);
    return reply.data[0] != '-';
}

static int redis_call(lua_State *lua) {
    return push_outcome(lua) ? 1 : lua_error(lua);
}

static int redis_pcall(lua_State *lua) {
    (void)push_outcome(lua);
    return 1;
}

static bool has_one_string(lua_State *lua) {
    return lua_gettop(lua) == 1 && lua_type(lua, 1) == LUA_TSTRING;
}

static const char WRONG_ARGUMENTS[] = "ERR wrong number or type of arguments";

static int redis_status_reply(lua_State *lua) {
    if (!has_one_string(lua))
        return return_error(lua, WRONG_ARGUMENTS);
    script_push_wrapped(lua, "ok", script_string_at(lua, 1));
    return 1;
}

/* The first of several words is the error's code. */
static int redis_error_reply(lua_State *lua) {
    if (!has_one_string(lua))
        return return_error(lua, WRONG_ARGUMENTS);
    const char *text = lua_tostring(lua, 1);
    text += text[0] == '-';
    (void)lua_pushfstring(lua, strchr(text, ' ') == NULL ? "ERR %s" : "%s", text);
    struct bytes error = script_string_at(lua, -1);
    while (error.data[error.size - 1] == '\r' || error.data[error.size - 1] == '\n')
        error.size--;
    script_push_wrapped(lua, "err", error);
    return 1;
}

static int redis_sha1hex(lua_State *lua) {
    if (lua_gettop(lua) != 1)
        return raise_error(lua, "ERR wrong number of arguments");
    struct bytes text = script_string_at(lua, 1);
    script_charge(STEPS_OF_HASH + text.size / HASHED_BYTES_PER_STEP);
    struct script_digest digest = script_digest_of(text);
    script_push_string(lua, script_digest_bytes(&digest));
    return 1;
}

static int redis_setresp(lua_State *lua) {
    if (lua_gettop(lua) != 1)
        return raise_error(lua, "ERR redis.setresp() requires one argument.");
    lua_Integer version = lua_tointeger(lua, 1);
    if (version != RESP_2 && version != RESP_3)
        return raise_error(lua, "ERR RESP version must be 2 or 3.");
    script_machine.protocol = (enum resp_version)version;
    return 0;
}

/* Only a script's effect is ever replicated. */
static int redis_replicate_commands(lua_State *lua) {
    lua_pushboolean(lua, true);
    return 1;
}

/* A script may run more than once before it takes effect, and must not fill the node's log. */
static int redis_log(lua_State *lua) {
    return lua_gettop(lua) < 2 ? raise_error(lua, "ERR redis.log() requires two arguments or more.")
                               : 0;
}

void script_open_redis(lua_State *lua) {
    static const char *const LEVELS[] = {"LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"};
    static const luaL_Reg FUNCTIONS[] = {{"call", redis_call},
                                         {"error_reply", redis_error_reply},
                                         {"log", redis_log},
                                         {"pcall", redis_pcall},
                                         {"replicate_commands", redis_replicate_commands},
                                         {"setresp", redis_setresp},
                                         {"sha1hex", redis_sha1hex},
                                         {"status_reply", redis_status_reply},
                                         {NULL, NULL}};
    lua_newtable(lua);
    luaL_register(lua, NULL, FUNCTIONS);
    for (size_t level = 0; level < sizeof LEVELS / sizeof LEVELS[0]; level++) {
        lua_pushinteger(lua, (lua_Integer)level);
        lua_setfield(lua, -2, LEVELS[level]);
    }
}
