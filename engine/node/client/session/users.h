/* users: the table that logins are checked against. It holds digests, and no password.
 *
 *     `users`    `password`    the user default
 *     not set    not set       needs no login, and may do everything
 *     any        set           has that password, and may do everything
 *     set        not set       does not exist, unless `users` lists it
 *
 *     users_init(&users, &config);
 *     const struct user_config *user = users_log_in(&users, name, password);     // or null
 */
#ifndef DUNLIN_NODE_USERS_H
#define DUNLIN_NODE_USERS_H

#include "engine/base/arena.h"
#include "engine/data/object/full_key.h"
#include "engine/node/core/user_config.h"

struct users {
    struct arena memory;
    struct user_config *all;
    uint32_t count;
};

/* Copies what the table needs from the configuration. */
void users_init(struct users *users, const struct node_config *config);
void users_deinit(struct users *users);
/* Each returns null when there is no such user. */
const struct user_config *users_find(const struct users *users, struct bytes name);
const struct user_config *users_log_in(const struct users *users, struct bytes name,
                                       struct bytes password);
/* The user of a client that has not logged in. */
const struct user_config *users_anonymous(const struct users *users);

static inline bool user_has_database(const struct user_config *user, uint64_t database) {
    return databases_have(~user->denied_databases, database);
}
bool user_has_key(const struct user_config *user, struct key_name key);
/* Whether the user may use every key in every database. */
bool user_has_every_key(const struct user_config *user);

#endif
