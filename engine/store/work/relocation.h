/* relocation: the entries of a compaction that wait for values which are to move to a new table.
 *
 *     FILLING --enough entries, or the last--> READING --all reads are back--> DRAINING --> FILLING
 *
 * The values of neighbouring keys lie in different files. To wait for each in turn would take a
 * round trip to the disk for each, so the entries queue up, and their reads go out together, past
 * the cache. Values that lie close together in one file share a read.
 *
 *     relocation_add(&relocation, &entry, moves);       // until it is no longer filling
 *     relocation_pump(&relocation, store, version, effects);
 *     while (relocation_next(&relocation, codec, &entry)) ...  // later, with the values in place
 */
#ifndef DUNLIN_STORE_RELOCATION_H
#define DUNLIN_STORE_RELOCATION_H

#include "engine/store/live/live.h"

/* This leaves half of a daemon's readers to requests. */
enum { RELOCATION_READS_AT_ONCE = 32 };

enum relocation_phase { RELOCATION_FILLING, RELOCATION_READING, RELOCATION_DRAINING };

struct relocation_read {
    struct disk_wait wait; /* first */
    struct value_reference reference;
    struct table_file *file; /* borrowed from the compaction's version; null: the value is lost */
    enum disk_status status;
    bool was_repeated;
    bool is_shared;               /* The read of an earlier value covers this one. */
    struct relocation_read *next; /* that the same read covers */
    struct buffer raw;
};

struct relocation {
    enum relocation_phase phase;
    struct buffer queue;
    size_t taken;   /* bytes of the queue */
    uint64_t bytes; /* of the queue and its values */
    uint64_t bytes_max;
    struct relocation_read *reads;
    uint32_t read_count, reads_max, reads_asked, reads_taken, reads_under_way;
    struct buffer contents;
    /* The value that cannot be read, and its key; null while there is none. */
    const struct relocation_read *failed;
    struct bytes failed_key;
};

/* `files` is the number of files in which the values lie. */
struct relocation *relocation_create(uint32_t files, uint64_t memtable_bytes);
/* Null is allowed. */
void relocation_destroy(struct relocation *relocation);

/* Copies the entry. `moves`: it is a reference whose value is to be read. */
void relocation_add(struct relocation *relocation, const struct table_entry *entry, bool moves);
/* No more entries come. True when none waits. */
bool relocation_end(struct relocation *relocation);
/* Emits the reads, once the queue is full. */
void relocation_pump(struct relocation *relocation, struct store *store, struct version *version,
                     struct effects *effects);
/* While the relocation drains, gives the key of the next entry. False when the queue is empty. */
bool relocation_next_key(const struct relocation *relocation, struct bytes *key);
/* Call this while the relocation drains. The entry is borrowed until the next call; one whose value
 * was lost before comes as removed. False when the queue is empty, or with `failed`. */
bool relocation_next(struct relocation *relocation, struct block_codec *codec,
                     struct table_entry *entry);
/* The value that has failed is in quarantine now. Its entry comes again, as a removed one. */
void relocation_give_up_value(struct relocation *relocation);

#endif
