/* unreadable: the blocks whose reads have failed, and the reads that try them again.
 *
 * Each round first reads the start of the manifest, and then each block. A failure counts against a
 * block only if that first read has worked: during an outage of the whole disk no block turns bad.
 * The manifest may have a bad sector itself, so it is written anew if its reads keep failing.
 * engine/store/store_unreadable.h has what the store's owner sees.
 *
 *     if (!unreadable_keep(store, file, &handle, (struct bytes){0}, effects))
 *         quarantine_block(store, file, &handle, effects);
 */
#ifndef DUNLIN_STORE_UNREADABLE_H
#define DUNLIN_STORE_UNREADABLE_H

#include "engine/base/list.h"
#include "engine/store/live/quarantine.h"
#include "engine/store/store_unreadable.h"

struct unreadable_block {
    uint64_t table;
    struct block_handle handle;
    struct damage range;
    bool is_value;    /* The block is of a value table, and holds the one key of its range. */
    uint32_t strikes; /* Number of rounds in which the block has failed while the disk worked. */
};

struct unreadable {
    enum store_patience patience;
    LIST_OF(struct unreadable_block) blocks;
    struct instant round_at;
    uint32_t left;          /* The round goes backwards, and has yet to read so many blocks. */
    uint64_t failed_rounds; /* The manifest could not be read in so many in a row. */
    uint64_t bad_manifest;  /* The number of the manifest that is to be replaced. */
    struct disk_wait wait;
    uint64_t asked_table, asked_offset;
    uint64_t changes, refusals;
};

void unreadable_deinit(struct unreadable *unreadable);
/* The disk has answered a read of the block with DISK_ERROR. `key` is that of a value's block, and
 * else empty. False when the store gives such blocks up at once. */
MUST_USE bool unreadable_keep(struct store *store, const struct table_file *file,
                              const struct block_handle *handle, struct bytes key,
                              struct effects *effects);
void unreadable_pump(struct store *store, struct effects *effects);
struct instant unreadable_deadline(const struct store *store);
void unreadable_check(const struct unreadable *unreadable);

#endif
