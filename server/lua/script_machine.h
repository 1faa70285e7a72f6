/* script_machine: what the files that run a script share (engine/redis/script_host.h).
 *
 *     script_heap.c      Lua's memory, and images of it
 *     script_meter.c     counts a script's steps, and ends it at a limit
 *     script_library.c   those of Lua's functions that a script gets
 *     script_redis.c     the table `redis`
 *     script_values.c    Lua's values as replies, and the reverse
 *     script_run.c       one run
 *
 * All of Lua's state lies in one heap, at a fixed place. Each run begins by copying an image into
 * it. So no run sees what another has left, and none has to build a state or to compile.
 *
 * A run that reaches a limit is not unwound: it jumps out of Lua, past any pcall(), and the heap is
 * forgotten. The collector never runs. There is one machine in a process, for the engine's thread.
 */
#ifndef DUNLIN_SERVER_SCRIPT_MACHINE_H
#define DUNLIN_SERVER_SCRIPT_MACHINE_H

#include "engine/redis/script_host.h"

#include <lauxlib.h>
#include <lua.h>
#include <setjmp.h>

static_assert(LUA_VERSION_NUM == 501,
              "Redis's dialect, and the one whose order of pairs() is fixed");

struct script_machine {
    lua_State *lua; /* in the heap */
    struct script_run *run;
    jmp_buf exit;
    enum script_end end;        /* why the run jumped to `exit` */
    enum resp_version protocol; /* as redis.setresp() has chosen */
};

extern struct script_machine script_machine;

static inline struct bytes script_string_at(lua_State *lua, int index) {
    size_t size = 0;
    const char *text = lua_tolstring(lua, index, &size);
    return bytes_of(text, size);
}

static inline void script_push_string(lua_State *lua, struct bytes string) {
    lua_pushlstring(lua, string.size > 0 ? (const char *)string.data : "", string.size);
}

/* --- script_heap.c ---------------------------------------------------------------------------- */

/* Makes room for `bytes` bytes. If the heap must move for that, all images are discarded. */
MUST_USE bool script_heap_reserve(uint64_t bytes);
void *script_heap_allocate(void *unused, void *old, size_t old_size, size_t size);
size_t script_heap_used(void);
/* Length of the longest string made since the heap was loaded. Short strings count as 0. */
size_t script_heap_longest_string(void);
/* The offset of an address in the heap, which scripts see in place of the address. */
size_t script_heap_offset(const void *address);

/* Load or save the image in which `source` is compiled; for null, the image without a script. If
 * there is no such image, loading returns false and leaves the heap empty. */
MUST_USE bool script_heap_load(const struct bytes *source);
void script_heap_save(const struct bytes *source);
/* After a run: returns to the system the memory that only a large run needs. */
void script_heap_trim(void);

/* --- script_meter.c --------------------------------------------------------------------------- */

[[noreturn]] void script_stop(enum script_end end);
void script_charge(uint64_t steps);
/* The steps that one instruction costs, given the longest string and the heap's present size. */
uint64_t script_instruction_steps(void);
void script_meter_start(lua_State *lua);
void script_meter_end(void);

/* --- the others ------------------------------------------------------------------------------- */

/* Replaces the global variables with those that a script gets. */
void script_open_library(lua_State *lua);
/* Pushes the table `redis`. */
void script_open_redis(lua_State *lua);
/* As tostring() without metamethods. */
void script_push_text_of(lua_State *lua, int index);

/* Pushes a table that has only this field. */
void script_push_wrapped(lua_State *lua, const char *field, struct bytes text);
/* Pushes the table's field and returns true, if it has this type. Metamethods do not count. */
MUST_USE bool script_push_field(lua_State *lua, int table, const char *field, int type);
/* The reply is the engine's, and so is well formed. */
void script_push_reply(lua_State *lua, struct bytes reply);
/* Appends the value on top of the stack to the run's reply. */
void script_put_reply(lua_State *lua);
/* Replaces line ends with spaces, because they would end a status or an error reply. */
void script_append_line(struct buffer *to, struct bytes text);

#endif
