/* key_scope: the keys that begin with a prefix, in one database or in all. A keyspace has those of
 * its scope that no narrower one has: one with a longer prefix, or with the same and one database.
 *
 *     if (key_scope_covers(keyspace_scope(keyspace), key_scope_of(full_key_split(key)))) ...
 */
#ifndef DUNLIN_DATA_KEY_SCOPE_H
#define DUNLIN_DATA_KEY_SCOPE_H

#include "engine/data/object/full_key.h"

/* All databases, or SCOPE_DATABASE_0 plus the number of one. */
enum scope_database {
    SCOPE_ALL_DATABASES,
    SCOPE_DATABASE_0,
    SCOPE_DATABASES_END = SCOPE_DATABASE_0 + DATABASES_MAX
};
#define SCOPE_DATABASE_WORDS "all, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15"

struct key_scope {
    struct bytes prefix;
    enum scope_database database;
};

static inline struct key_scope key_scope_of(struct key_name key) {
    /* NOLINTNEXTLINE(*.EnumCastOutOfRange): only the first database has an enumerator. */
    return (struct key_scope){key.name, (enum scope_database)(SCOPE_DATABASE_0 + key.database)};
}

static inline bool key_scope_covers(struct key_scope outer, struct key_scope inner) {
    return (outer.database == SCOPE_ALL_DATABASES || outer.database == inner.database) &&
           bytes_start_with(inner.prefix, outer.prefix);
}

/* Of the scopes that cover a key, the one with the greatest rank has it. All keys have rank 0. */
static inline size_t key_scope_rank(struct key_scope scope) {
    return 2 * scope.prefix.size + (scope.database != SCOPE_ALL_DATABASES);
}

/* By prefix, then by database. */
int key_scope_compare(struct key_scope left, struct key_scope right);

/* The prefix with its length. In one database, a zero byte and its number come before the prefix,
 * which is a text and therefore has no zero byte. */
void key_scope_put(struct buffer *to, struct key_scope scope);
struct key_scope key_scope_take(struct reader *from);

#endif
