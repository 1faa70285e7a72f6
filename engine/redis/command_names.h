/* command_names: from a command's name to its place in the tables that are made of its rows.
 *
 *     if (command_place(bytes_of_text("get")) == PLACE_OF_GET) ...
 */
#ifndef DUNLIN_REDIS_COMMAND_NAMES_H
#define DUNLIN_REDIS_COMMAND_NAMES_H

#include "engine/base/bytes.h"
#include "engine/redis/commands.h"
#include "engine/redis/refused_commands.h"

enum {
    COMMAND_READS = 1,         /* asks the coordinator, changes nothing */
    COMMAND_WRITES = 2,        /* The command may change its keys. */
    COMMAND_WAITS = 4,         /* runs only when every earlier command of its session is done */
    COMMAND_BEFORE_AUTH = 8,   /* needs no password */
    COMMAND_SECRET = 16,       /* The command's arguments may hold a password. */
    COMMAND_NEVER_QUEUED = 32, /* runs at once between MULTI and EXEC too */
    COMMAND_COLLECTION = 64,   /* needs ballots for its key */
    COMMAND_SCRIPT = 128,      /* needs the setting `scripts` */
    COMMAND_ONE_KEY = 256,     /* The command takes one key here, and several in Redis. */
};

/* The refused commands follow those that are offered. */
#define COMMAND_PLACE(NAME, ...) PLACE_OF_##NAME,
enum {
    COMMANDS(COMMAND_PLACE, COMMAND_PLACE, COMMAND_PLACE, COMMAND_PLACE, COMMAND_PLACE)
        COMMAND_COUNT
};
enum { LAST_OFFERED = COMMAND_COUNT - 1, REFUSED_COMMANDS(COMMAND_PLACE) COMMAND_PLACES };

/* Ignores case. COMMAND_PLACES when there is no such command. */
uint32_t command_place(struct bytes name);
/* "?" for COMMAND_PLACES. */
const char *command_name_at(uint32_t place);

#endif
