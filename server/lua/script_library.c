/* Those of Lua's functions that a script gets: only what a row below names. No hook runs within a
 * function of C, so any that may take long is charged for. */
#include "server/lua/script_machine.h"

#include <lualib.h>
#include <math.h>
#include <stdio.h>

enum { STEPS_OF_CALL = 4, BYTES_PER_STEP = 4, COMPARED_PER_STEP = 32, UNPACKED_MAX = 8000 };

struct library_row {
    const char *name;
    lua_CFunction own;                /* null: Lua's */
    uint64_t (*cost)(lua_State *lua); /* of Lua's, from its arguments. Null: it is quick */
};

/* --- what Lua's functions cost ---------------------------------------------------------------- */

static uint64_t bytes_between(lua_State *lua, int first, int last) {
    uint64_t bytes = 0;
    for (int i = first; i <= last; i++)
        bytes += lua_type(lua, i) == LUA_TSTRING ? lua_objlen(lua, i) : BYTES_PER_STEP;
    return bytes;
}

/* As Lua's functions read it, cut to an int. */
static int64_t int_at(lua_State *lua, int index) {
    return (int)lua_tointeger(lua, index);
}

static uint64_t distance(int64_t from, int64_t to) {
    return to > from ? (uint64_t)(to - from) : 0;
}

static int64_t length_of_table(lua_State *lua) {
    return lua_istable(lua, 1) ? (int64_t)lua_objlen(lua, 1) : 0;
}

static uint64_t cost_of_results(lua_State *lua) {
    (void)lua;
    return 0;
}

static uint64_t cost_of_arguments(lua_State *lua) {
    return bytes_between(lua, 1, lua_gettop(lua)) / BYTES_PER_STEP;
}

static uint64_t cost_of_rep(lua_State *lua) {
    return distance(0, int_at(lua, 2));
}

static int refuse_patterns(lua_State *lua) {
    return luaL_error(lua, "patterns are not offered, because no limit could stop one: use "
                           "string.find(text, part, 1, true) and string.sub()");
}

static uint64_t cost_of_concat(lua_State *lua) {
    return 2 * distance(int_at(lua, 3),
                        lua_isnoneornil(lua, 4) ? length_of_table(lua) : int_at(lua, 4));
}

static uint64_t cost_of_insert(lua_State *lua) {
    return lua_gettop(lua) == 3 ? 2 * distance(int_at(lua, 2), length_of_table(lua)) : 0;
}

static uint64_t cost_of_remove(lua_State *lua) {
    return lua_isnoneornil(lua, 2) ? 0 : 2 * distance(int_at(lua, 2), length_of_table(lua));
}

static uint64_t cost_of_maxn(lua_State *lua) {
    (void)lua;
    return script_heap_used() / sizeof(lua_Number);
}

/* Its upvalue is the script's comparison, or nil. Lua compares strings in pieces, from one zero
 * byte to the next. */
static int compare_charged(lua_State *lua) {
    enum { STEPS_OF_COMPARISON = 3 };
    struct bytes left =
        lua_type(lua, 1) == LUA_TSTRING ? script_string_at(lua, 1) : bytes_of_text("");
    bool has_pieces = memchr(left.data, 0, left.size) != NULL;
    script_charge(STEPS_OF_COMPARISON + (has_pieces ? left.size : left.size / COMPARED_PER_STEP));
    if (lua_isnil(lua, lua_upvalueindex(1))) {
        lua_pushboolean(lua, lua_lessthan(lua, 1, 2));
    } else {
        lua_pushvalue(lua, lua_upvalueindex(1));
        lua_insert(lua, 1);
        lua_call(lua, 2, 1);
    }
    return 1;
}

/* Nobody can tell how many comparisons a quicksort will make, so each pays for itself. */
static uint64_t cost_of_sort(lua_State *lua) {
    luaL_checktype(lua, 1, LUA_TTABLE);
    lua_settop(lua, 2);
    if (lua_isnil(lua, 2) || lua_iscfunction(lua, 2))
        lua_pushcclosure(lua, compare_charged, 1);
    return 0;
}

/* Its upvalues are the row and Lua's function, which has none of its own. */
static int call_charged(lua_State *lua) {
    const struct library_row *row = lua_touserdata(lua, lua_upvalueindex(1));
    script_charge(STEPS_OF_CALL + row->cost(lua));
    int results = lua_tocfunction(lua, lua_upvalueindex(2))(lua);
    script_charge(bytes_between(lua, -results, -1) / BYTES_PER_STEP);
    return results;
}

/* --- functions in place of Lua's -------------------------------------------------------------- */

void script_push_text_of(lua_State *lua, int index) {
    char text[64];
    if (lua_isstring(lua, index))
        script_push_string(lua, script_string_at(lua, index));
    else if (lua_isboolean(lua, index))
        lua_pushstring(lua, lua_toboolean(lua, index) ? "true" : "false");
    else if (lua_isnil(lua, index))
        lua_pushstring(lua, "nil");
    else if (snprintf(text, sizeof text, "%s: 0x%08zx", luaL_typename(lua, index),
                      script_heap_offset(lua_topointer(lua, index))) > 0)
        lua_pushstring(lua, text);
}

/* Lua's shows addresses, which differ between processes. */
static int own_tostring(lua_State *lua) {
    luaL_checkany(lua, 1);
    if (!luaL_callmeta(lua, 1, "__tostring"))
        script_push_text_of(lua, 1);
    return 1;
}

/* Lua's takes the product of both lengths at worst, and memmem() their sum. */
static int own_find(lua_State *lua) {
    size_t size, part_size;
    const char *text = luaL_checklstring(lua, 1, &size),
               *part = luaL_checklstring(lua, 2, &part_size);
    lua_Integer first = luaL_optinteger(lua, 3, 1);
    if (!lua_toboolean(lua, 4) && strpbrk(part, "^$*+?.([%-") != NULL)
        return refuse_patterns(lua);
    size_t from = distance(1, first < 0 ? first + (lua_Integer)size + 1 : first);
    from = from < size ? from : size;
    const char *found = memmem(text + from, size - from, part, part_size);
    size_t at = found != NULL ? (size_t)(found - text) : size;
    script_charge(STEPS_OF_CALL + (at - from + part_size) / BYTES_PER_STEP);
    if (found == NULL) {
        lua_pushnil(lua);
        return 1;
    }
    lua_pushinteger(lua, (lua_Integer)at + 1);
    lua_pushinteger(lua, (lua_Integer)(at + part_size));
    return 2;
}

/* Lua's overflows an int in counting its results. */
static int own_unpack(lua_State *lua) {
    luaL_checktype(lua, 1, LUA_TTABLE);
    int64_t first = luaL_optint(lua, 2, 1), last = luaL_optint(lua, 3, (int)length_of_table(lua));
    uint64_t count = distance(first, last + 1);
    if (count >= UNPACKED_MAX || !lua_checkstack(lua, (int)count))
        return luaL_error(lua, "too many results to unpack");
    script_charge(count);
    for (int64_t i = first; i <= last; i++)
        lua_rawgeti(lua, 1, (int)i);
    return (int)count;
}

/* As in Redis, the error of a redis.call() is caught as its text. */
static int own_pcall(lua_State *lua) {
    enum { STEPS_OF_CATCH = 50 };
    luaL_checkany(lua, 1);
    script_charge(STEPS_OF_CATCH);
    bool is_good = lua_pcall(lua, lua_gettop(lua) - 1, LUA_MULTRET, 0) == 0;
    luaL_checkstack(lua, 2, "too many results");
    if (!is_good && lua_istable(lua, 1) && script_push_field(lua, 1, "err", LUA_TSTRING))
        lua_replace(lua, 1);
    lua_pushboolean(lua, is_good);
    lua_insert(lua, 1);
    return lua_gettop(lua);
}

/* Lua's would share the C library's generator, which no replay could repeat. */
static int own_random(lua_State *lua) {
    enum { STEPS_OF_DRAW = 10 };
    struct prng *prng = script_machine.run->prng;
    int count = lua_gettop(lua);
    script_charge(STEPS_OF_DRAW);
    if (count == 0) {
        lua_pushnumber(lua, (lua_Number)(prng_u64(prng) >> 11) * 0x1p-53);
        return 1;
    }
    if (count > 2)
        return luaL_error(lua, "wrong number of arguments");
    lua_Number low = count == 1 ? 1 : luaL_checknumber(lua, 1), high = luaL_checknumber(lua, count);
    luaL_argcheck(lua, low <= high, count, "interval is empty");
    luaL_argcheck(lua, low >= -0x1p53 && high <= 0x1p53, count, "interval is too large");
    uint64_t drawn = prng_between(prng, 0, (uint64_t)((int64_t)high - (int64_t)low));
    lua_pushnumber(lua, (lua_Number)((int64_t)low + (int64_t)drawn));
    return 1;
}

/* The seed holds for this run only. The bits of NaN would differ between processors. */
static int own_randomseed(lua_State *lua) {
    struct script_run *run = script_machine.run;
    lua_Number seed = luaL_checknumber(lua, 1);
    prng_init(&run->seeded, isnan(seed) ? 0 : load_u64((const uint8_t *)&seed), 0);
    run->prng = &run->seeded;
    return 0;
}

static int refuse_reading(lua_State *lua) {
    script_push_text_of(lua, 2);
    return luaL_error(lua, "Script attempted to access nonexistent global variable '%s'",
                      lua_tostring(lua, -1));
}

static int refuse_writing(lua_State *lua) {
    return luaL_error(lua, "Attempt to modify a readonly table");
}

/* --- the rows --------------------------------------------------------------------------------- */

/* clang-format off */
static const struct library_row BASE[] = {
    {.name = "_VERSION"}, {.name = "assert"}, {.name = "error"}, {.name = "getmetatable"},
    {.name = "ipairs"}, {.name = "next"}, {.name = "pairs"}, {"pcall", .own = own_pcall},
    {.name = "rawequal"}, {.name = "rawget"}, {.name = "rawset"}, {.name = "select"},
    {.name = "setmetatable"}, {"tonumber", .cost = cost_of_arguments},
    {"tostring", .own = own_tostring}, {.name = "type"}, {"unpack", .own = own_unpack},
    {.name = "xpcall"}, {0}};
static const struct library_row STRING[] = {
    {"byte", .cost = cost_of_results}, {"char", .cost = cost_of_results},
    {"find", .own = own_find}, {"format", .cost = cost_of_arguments},
    {"gmatch", .own = refuse_patterns}, {"gsub", .own = refuse_patterns}, {.name = "len"},
    {"lower", .cost = cost_of_results}, {"match", .own = refuse_patterns},
    {"rep", .cost = cost_of_rep}, {"reverse", .cost = cost_of_results},
    {"sub", .cost = cost_of_results}, {"upper", .cost = cost_of_results}, {0}};
static const struct library_row TABLE[] = {
    {"concat", .cost = cost_of_concat}, {.name = "getn"}, {"insert", .cost = cost_of_insert},
    {"maxn", .cost = cost_of_maxn}, {"remove", .cost = cost_of_remove},
    {"sort", .cost = cost_of_sort}, {0}};
static const struct library_row MATH[] = {
    {.name = "abs"}, {.name = "acos"}, {.name = "asin"}, {.name = "atan"}, {.name = "atan2"},
    {.name = "ceil"}, {.name = "cos"}, {.name = "cosh"}, {.name = "deg"}, {.name = "exp"},
    {.name = "floor"}, {.name = "fmod"}, {.name = "frexp"}, {.name = "huge"}, {.name = "ldexp"},
    {.name = "log"}, {.name = "log10"}, {.name = "max"}, {.name = "min"}, {.name = "mod"},
    {.name = "modf"}, {.name = "pi"}, {.name = "pow"}, {.name = "rad"}, {.name = "sin"},
    {.name = "sinh"}, {.name = "sqrt"}, {.name = "tan"}, {.name = "tanh"},
    {"random", .own = own_random}, {"randomseed", .own = own_randomseed}, {0}};
/* clang-format on */

/* Pushes a new table with what the rows take from the library that this function opens. */
static void push_allowed(lua_State *lua, lua_CFunction open, const struct library_row *rows) {
    enum { FIELDS = 32 };
    lua_createtable(lua, 0, FIELDS);
    lua_pushcfunction(lua, open);
    lua_call(lua, 0, 1);
    for (const struct library_row *row = rows; row->name != NULL; row++) {
        if (row->cost != NULL)
            lua_pushlightuserdata(lua, (void *)row);
        if (row->own != NULL)
            lua_pushcfunction(lua, row->own);
        else
            lua_getfield(lua, row->cost != NULL ? -2 : -1, row->name);
        if (row->cost != NULL)
            lua_pushcclosure(lua, call_charged, 2);
        lua_setfield(lua, -3, row->name);
    }
    lua_pop(lua, 1);
}

/* The metatable of strings leads to Lua's own library. */
static void open_string(lua_State *lua) {
    push_allowed(lua, luaopen_string, STRING);
    lua_pushliteral(lua, "");
    (void)lua_getmetatable(lua, -1);
    lua_pushvalue(lua, -3);
    lua_setfield(lua, -2, "__index");
    lua_pop(lua, 2);
    lua_setfield(lua, -2, "string");
}

/* As in Redis, a global variable is taken for a mistake. */
static void guard_globals(lua_State *lua) {
    lua_createtable(lua, 0, 2);
    lua_pushcfunction(lua, refuse_reading);
    lua_setfield(lua, -2, "__index");
    lua_pushcfunction(lua, refuse_writing);
    lua_setfield(lua, -2, "__newindex");
    (void)lua_setmetatable(lua, -2);
}

void script_open_library(lua_State *lua) {
    push_allowed(lua, luaopen_base, BASE);
    open_string(lua);
    push_allowed(lua, luaopen_table, TABLE);
    lua_setfield(lua, -2, "table");
    push_allowed(lua, luaopen_math, MATH);
    lua_setfield(lua, -2, "math");
    script_open_redis(lua);
    lua_pushvalue(lua, -1);
    lua_setfield(lua, -3, "server");
    lua_setfield(lua, -2, "redis");
    lua_pushvalue(lua, -1);
    lua_setfield(lua, -2, "_G");
    guard_globals(lua);
    lua_replace(lua, LUA_GLOBALSINDEX);
}
