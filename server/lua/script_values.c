/* Replies as Lua's values, and the reverse, as Redis 7.0 converts them. */
#include "server/lua/script_machine.h"

#include <math.h>
#include <stdio.h>

enum { DEPTH_MAX = 100, STACK_OF_LEVEL = 10, STEPS_OF_VALUE = 4, STEPS_OF_TABLE = 50 };

void script_push_wrapped(lua_State *lua, const char *field, struct bytes text) {
    lua_createtable(lua, 0, 1);
    script_push_string(lua, text);
    lua_setfield(lua, -2, field);
}

bool script_push_field(lua_State *lua, int table, const char *field, int type) {
    lua_pushstring(lua, field);
    lua_rawget(lua, table);
    if (lua_type(lua, -1) == type)
        return true;
    lua_pop(lua, 1);
    return false;
}

void script_append_line(struct buffer *to, struct bytes text) {
    for (size_t i = 0; i < text.size && text.data[i] != 0; i++)
        buffer_put_u8(to, text.data[i] == '\r' || text.data[i] == '\n' ? ' ' : text.data[i]);
}

/* --- from a reply ----------------------------------------------------------------------------- */

static struct bytes take_line(struct reader *reply) {
    const uint8_t *end = memchr(reply->data, '\r', reply->left);
    CHECK(end != NULL);
    struct bytes line = reader_take(reply, (size_t)(end - reply->data));
    (void)reader_take(reply, 2);
    return line;
}

static void push_next(lua_State *lua, struct reader *reply);

static void push_double(lua_State *lua, struct bytes digits) {
    script_charge(STEPS_OF_TABLE);
    lua_createtable(lua, 0, 1);
    script_push_string(lua, digits);
    lua_pushnumber(lua, lua_tonumber(lua, -1));
    lua_setfield(lua, -3, "double");
    lua_pop(lua, 1);
}

static void push_array(lua_State *lua, struct reader *reply, int count) {
    lua_createtable(lua, count, 0);
    for (int i = 1; i <= count; i++) {
        push_next(lua, reply);
        lua_rawseti(lua, -2, i);
    }
}

static void push_map_or_set(lua_State *lua, struct reader *reply, int count, bool is_map) {
    lua_createtable(lua, 0, 1);
    lua_createtable(lua, 0, count);
    for (int i = 0; i < count; i++) {
        push_next(lua, reply);
        if (is_map)
            push_next(lua, reply);
        else
            lua_pushboolean(lua, true);
        lua_rawset(lua, -3);
    }
    lua_setfield(lua, -2, is_map ? "map" : "set");
}

static void push_next(lua_State *lua, struct reader *reply) {
    uint8_t mark = reader_u8(reply);
    struct bytes line = take_line(reply);
    int64_t number = 0;
    script_charge(STEPS_OF_VALUE);
    CHECK(mark == '+' || mark == '-' || mark == '_' || mark == ',' ||
          text_parse_i64(line, &number));
    if (mark == '+' || mark == '-') {
        script_push_wrapped(lua, mark == '+' ? "ok" : "err", line);
    } else if (mark == '_') {
        lua_pushnil(lua);
    } else if (mark == ',') {
        push_double(lua, line);
    } else if (mark == ':') {
        lua_pushnumber(lua, (lua_Number)number);
    } else if (number < 0) {
        lua_pushboolean(lua, false);
    } else if (mark == '$') {
        script_push_string(lua, reader_take(reply, (size_t)number));
        (void)reader_take(reply, 2);
    } else if (mark == '*') {
        push_array(lua, reply, (int)number);
    } else {
        push_map_or_set(lua, reply, (int)number, mark == '%');
    }
}

/* No reply nests more than three deep, so the stack that every function of C has is enough. */
void script_push_reply(lua_State *lua, struct bytes reply) {
    struct reader reader = reader_of(reply);
    push_next(lua, &reader);
    CHECK(reader_finished(&reader));
}

/* --- to a reply ------------------------------------------------------------------------------- */

static void put_value(lua_State *lua, uint32_t depth);

static void put_line(const char *mark, struct bytes text) {
    struct buffer *out = script_machine.run->out;
    text_append(out, mark);
    script_append_line(out, text);
    text_append(out, "\r\n");
}

/* A type that only RESP3 has. */
static void put_line_or_bulk(const char *mark, struct bytes text) {
    if (script_machine.run->protocol == RESP_3)
        put_line(mark, text);
    else
        resp_put_bulk(script_machine.run->out, text);
}

static void put_double(lua_Number number) {
    char digits[32];
    (void)snprintf(digits, sizeof digits, "%.17g", number);
    put_line_or_bulk(",", bytes_of_text(isnan(number) ? "nan" : digits));
}

static bool put_verbatim(lua_State *lua, int table) {
    enum { FORMAT_BYTES = 3 };
    struct script_run *run = script_machine.run;
    if (!script_push_field(lua, table, "format", LUA_TSTRING) ||
        !script_push_field(lua, table, "string", LUA_TSTRING))
        return false;
    struct bytes format = script_string_at(lua, -2), text = script_string_at(lua, -1);
    resp_put_verbatim(run->out, run->protocol, text);
    if (run->protocol == RESP_2)
        return true;
    uint8_t *place = run->out->data + run->out->size - strlen("txt:\r\n") - text.size;
    for (size_t i = 0; i < FORMAT_BYTES; i++)
        place[i] = i < format.size ? format.data[i] : ' ';
    return true;
}

static void put_map_or_set(lua_State *lua, int table, bool is_map, uint32_t depth) {
    struct script_run *run = script_machine.run;
    uint64_t count = 0;
    script_charge(script_instruction_steps() * STEPS_OF_TABLE);
    for (lua_pushnil(lua); lua_next(lua, table) != 0; lua_pop(lua, 1))
        count++;
    if (is_map)
        resp_put_map(run->out, run->protocol, count);
    else
        resp_put_set(run->out, run->protocol, count);
    for (lua_pushnil(lua); lua_next(lua, table) != 0; lua_pop(lua, 1)) {
        lua_pushvalue(lua, -2);
        put_value(lua, depth);
        lua_pop(lua, 1);
        if (is_map)
            put_value(lua, depth);
    }
}

/* It ends at the first nil. */
static void put_array(lua_State *lua, int table, uint32_t depth) {
    int count = 0;
    for (lua_rawgeti(lua, table, 1); !lua_isnil(lua, -1); lua_rawgeti(lua, table, count + 1)) {
        lua_pop(lua, 1);
        count++;
    }
    resp_put_array(script_machine.run->out, (uint64_t)count);
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(lua, table, i);
        put_value(lua, depth);
        lua_pop(lua, 1);
    }
}

/* May leave values on the stack. */
static void put_table(lua_State *lua, int table, uint32_t depth) {
    script_charge(STEPS_OF_TABLE);
    if (script_push_field(lua, table, "err", LUA_TSTRING))
        put_line("-", script_string_at(lua, -1));
    else if (script_push_field(lua, table, "ok", LUA_TSTRING))
        put_line("+", script_string_at(lua, -1));
    else if (script_push_field(lua, table, "double", LUA_TNUMBER))
        put_double(lua_tonumber(lua, -1));
    else if (script_push_field(lua, table, "big_number", LUA_TSTRING))
        put_line_or_bulk("(", script_string_at(lua, -1));
    else if (script_push_field(lua, table, "verbatim_string", LUA_TTABLE) &&
             put_verbatim(lua, table + 1))
        return;
    else if (script_push_field(lua, table, "map", LUA_TTABLE))
        put_map_or_set(lua, lua_gettop(lua), true, depth);
    else if (script_push_field(lua, table, "set", LUA_TTABLE))
        put_map_or_set(lua, lua_gettop(lua), false, depth);
    else
        put_array(lua, table, depth);
}

static void put_boolean(bool value) {
    struct script_run *run = script_machine.run;
    if (script_machine.protocol == RESP_3 && run->protocol == RESP_3)
        text_append(run->out, value ? "#t\r\n" : "#f\r\n");
    else if (script_machine.protocol == RESP_3 || value)
        resp_put_integer(run->out, value);
    else
        resp_put_null(run->out, run->protocol);
}

/* What does not fit becomes the least, as it does in Redis on x86-64. */
static int64_t whole_part(lua_Number number) {
    return fabs(number) < -(lua_Number)INT64_MIN ? (int64_t)number : INT64_MIN;
}

static void put_value(lua_State *lua, uint32_t depth) {
    struct script_run *run = script_machine.run;
    int top = lua_gettop(lua), type = lua_type(lua, top);
    script_charge(STEPS_OF_VALUE);
    if (type == LUA_TSTRING)
        resp_put_bulk(run->out, script_string_at(lua, top));
    else if (type == LUA_TNUMBER)
        resp_put_integer(run->out, whole_part(lua_tonumber(lua, top)));
    else if (type == LUA_TBOOLEAN)
        put_boolean(lua_toboolean(lua, top));
    else if (type != LUA_TTABLE)
        resp_put_null(run->out, run->protocol);
    else if (depth == DEPTH_MAX || !lua_checkstack(lua, STACK_OF_LEVEL))
        resp_put_error(run->out, "ERR reached lua stack limit");
    else
        put_table(lua, top, depth + 1);
    lua_settop(lua, top);
    if (run->out->size > run->reply_bytes_max)
        script_stop(SCRIPT_REPLY_TOO_LARGE);
}

void script_put_reply(lua_State *lua) {
    put_value(lua, 0);
}
