/* written_keys: the keys that a command writes on a real server without declaring them, and the
 * inspections that follow a write. MONITOR shows what a script calls:
 *
 *     +1700000000.000000 [0 lua] "rpush" "jobs:mail" "welcome"
 *
 *     written_keys_add_call(&written, &call, database);
 *     written_keys_add_monitored(&written, &commands, lines);
 *     written_keys_put_inspection(&written, key, database, false, &unsent);
 */
#ifndef DUNLIN_HARNESS_WRITTEN_KEYS_H
#define DUNLIN_HARNESS_WRITTEN_KEYS_H

#include "harness/programs/server_commands.h"

/* For one command or transaction. The zero value is empty. */
struct written_keys {
    struct buffer keys;   /* For each: a byte with the database, and the name behind its size. */
    struct buffer fields; /* The arguments that may name a field of a large collection. */
    struct id_map seen;
    uint64_t branch; /* A hash of the commands and key patterns that scripts have written with. */
};

/* Takes a write that the program itself has sent. */
void written_keys_add_call(struct written_keys *written, const struct call *call, uint8_t database);
/* Takes whole lines of MONITOR, all about calls of scripts. */
void written_keys_add_monitored(struct written_keys *written,
                                const struct server_commands *commands, struct bytes lines);
/* Appends a call of inspect_key.lua. */
void written_keys_put_inspection(const struct written_keys *written, struct bytes key,
                                 uint8_t database, bool is_loaded, struct buffer *to);
void written_keys_deinit(struct written_keys *written);

#endif
