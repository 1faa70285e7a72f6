/* user_config: who may log in, and what each user may do. */
#ifndef DUNLIN_NODE_USER_CONFIG_H
#define DUNLIN_NODE_USER_CONFIG_H

#include "engine/node/core/secret.h"

enum { USERS_MAX = 1024, USER_NAME_MAX = 64, USER_PATTERNS_MAX = 64, USER_PATTERN_BYTES_MAX = 256 };

/* The user of the setting `password`, and of a client that logs in without a name. */
#define USER_DEFAULT "default"

/* The classes of commands. */
enum user_right {
    RIGHT_READ = 1,
    RIGHT_WRITE = 2,
    RIGHT_ADMIN = 4,
    RIGHT_SCRIPTING = 8,
    RIGHTS_ALL = 15
};
#define USER_RIGHT_NAMES {"read", "write", "admin", "scripting"}
enum { USER_RIGHT_COUNT = 4 }; /* name i is that of the right 1 << i */

struct user_config {
    struct bytes name;
    struct secrets passwords;
    const struct bytes *patterns; /* globs: the keys that it may read or write */
    uint32_t pattern_count;
    uint32_t rights;           /* enum user_right */
    uint32_t denied_databases; /* a bit for each */
};

struct node_config;

/* Checks the users and secrets. On false, appends a sentence that names the setting. */
MUST_USE bool user_configs_are_valid(const struct node_config *config, struct buffer *problem);

#endif
