/* transfer: what backup, restore, import and export tell the operator on standard error: errors,
 * progress, and the keys that they leave out.
 *
 *     struct transfer transfer = transfer_begin("copied", TRANSFER_BYTES, total);
 *     transfer_advance(&transfer, size);              // "copied 1.5 GiB of 3.0 GiB, 210 MiB/s"
 *     transfer_name_key(&transfer, NAMED_TOO_LARGE, key, "2 MiB");
 *     transfer_end(&transfer);
 *     return transfer_exit_code(&transfer, is_done);
 */
#ifndef DUNLIN_SERVER_TRANSFER_H
#define DUNLIN_SERVER_TRANSFER_H

#include "engine/data/object/collection.h"
#include "server/client/socket_driver.h"
#include "server/procedures/backup/member_links.h"
#include "server/procedures/backup/retry.h"

#define NAMED_KINDS(X)                                                                             \
    X(OTHER_TYPE, "skipped, type not supported for this key")                                      \
    X(EXPIRES, "skipped, has an expiry")                                                           \
    X(TOO_LARGE, "skipped, too large")                                                             \
    X(OTHER_DATABASE, "skipped, in another database")                                              \
    X(OTHER_COMMAND, "skipped, not a plain SET")                                                   \
    X(REFUSED, "skipped, refused by the cluster")                                                  \
    X(SIBLINGS, "has siblings, one value exported")                                                \
    X(ONE_LOADED, "has siblings, one value loaded")                                                \
    X(EXPIRY_DROPPED, "imported without its expiry")
#define NAMED_AS_ENUMERATOR(name, text) NAMED_##name,
enum named_kind { NAMED_KINDS(NAMED_AS_ENUMERATOR) NAMED_KIND_COUNT };

enum transfer_unit { TRANSFER_BYTES, TRANSFER_KEYS };

struct transfer {
    const char *verb;
    enum transfer_unit unit;
    uint64_t done, total;  /* total 0: not known */
    uint64_t began, shown; /* milliseconds */
    uint8_t database;      /* of the keys that are named now */
    bool is_on_terminal, line_is_open;
    uint64_t named[NAMED_KIND_COUNT];
    bool lacks_keys; /* some keys are missing that cannot be read, and so cannot be named */
};

/* Prints "dunlin: ..." on a line of its own. Returns false, for `return transfer_say(...)`. */
bool transfer_say(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Like transfer_say(), with the member's name and the problem of its link. */
bool member_link_complain(const struct member_link *link);
/* Like transfer_say(), with "PATH: " and the text of errno. */
bool transfer_say_errno(const char *path);
/* Whether transfer_say_errno() has reported a full disk or quota since the last call. */
bool transfer_has_run_out_of_space(void);

struct transfer transfer_begin(const char *verb, enum transfer_unit unit, uint64_t total);
void transfer_advance(struct transfer *transfer, uint64_t amount);
void transfer_name_key(struct transfer *transfer, enum named_kind kind, struct bytes key,
                       const char *detail);
/* Ends the progress line, and says how many keys of each kind were named. */
void transfer_end(struct transfer *transfer);
double transfer_seconds(const struct transfer *transfer);
int transfer_exit_code(const struct transfer *transfer, bool is_done);

/* Appends two words of a command: PXAT and the deadline. */
void transfer_put_deadline(struct buffer *to, uint64_t deadline);
/* Appends the commands that replace a key with this collection: DEL, HSET, SADD or ZADD, and
 * PEXPIREAT unless the deadline is 0. Returns the number of commands. */
uint32_t transfer_put_collection(struct buffer *to, struct bytes key,
                                 const struct collection *collection, uint64_t deadline);

/* Appends one script that stores the collection unless the key exists. Then its reply is nil. */
void transfer_put_new_collection(struct buffer *to, struct bytes key,
                                 const struct collection *collection, uint64_t deadline);

#endif
