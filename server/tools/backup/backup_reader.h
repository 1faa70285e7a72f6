/* backup_reader: the keys of a backup, each once, with the values that a read of all its replicas
 * would give. Deleted keys are left out, and so are those that have expired. A counter is its value
 * in digits.
 *
 * Data and hints of every checkpoint are sorted alike, so one pass merges them. Memory grows with
 * the number of members, and with the tables' indexes.
 *
 *     struct backup_reader *reader = backup_reader_open(&index, now, NULL, 0);
 *     while (backup_reader_next(reader, &key) == BACKUP_KEY)
 *         use(key.key, key.values, key.value_count);
 *     backup_reader_close(reader);
 */
#ifndef DUNLIN_SERVER_BACKUP_READER_H
#define DUNLIN_SERVER_BACKUP_READER_H

#include "engine/data/object/object.h"
#include "server/tools/backup/backup_files.h"

struct backup_reader;

/* Borrowed until the next call. */
struct backup_key {
    struct bytes key;
    const struct bytes *values; /* siblings, oldest first: GET shows the last */
    const uint64_t *deadlines;  /* one for each value; 0: none */
    uint32_t value_count;
    enum value_type type; /* a hash or a set is one value, which collection_decode() reads */
};

enum backup_step { BACKUP_KEY, BACKUP_END, BACKUP_FAILED /* after a message */ };

/* Verifies every file and block first, and names what is damaged: other replicas make up for that.
 * The checkpoints of the members named in `without` are not used. Null after a message. */
struct backup_reader *backup_reader_open(const struct backup_index *index, struct wall_time now,
                                         const char *const *without, uint32_t without_count);
MUST_USE enum backup_step backup_reader_next(struct backup_reader *reader, struct backup_key *key);
/* The next key is the first one again. */
void backup_reader_rewind(struct backup_reader *reader);
/* False when some keys have no sound copy. backup_reader_open() has printed where. */
bool backup_reader_has_all_keys(const struct backup_reader *reader);
/* Whether all files that are used fit the index. */
bool backup_reader_is_unchanged(const struct backup_reader *reader);
void backup_reader_close(struct backup_reader *reader);

struct backup_values {
    struct bytes values[OBJECT_SIBLINGS_MAX];
    uint64_t deadlines[OBJECT_SIBLINGS_MAX];
};

/* Gives the key the values of the object that are alive now, and uses the object up. */
void backup_key_take_values(struct backup_key *key, struct object *object, struct wall_time now,
                            struct arena *bodies, struct backup_values *room);

#endif
