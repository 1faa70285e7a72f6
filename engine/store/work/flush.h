/* flush: all frozen memtables that wait become tables at level 0, in one merge, a slice at a time.
 * Removed entries go along to hide what older tables have; where there is none they end here.
 *
 *     IDLE --a memtable is frozen--> BUILDING --tables synced, directory synced--> INSTALLING
 *       ^                                                                             |
 *       \----------- memtables dropped, log segments removed <---- manifest edit durable
 */
#ifndef DUNLIN_STORE_FLUSH_H
#define DUNLIN_STORE_FLUSH_H

#include "engine/store/work/merge_output.h"

enum flush_phase { FLUSH_IDLE, FLUSH_BUILDING, FLUSH_INSTALLING };

struct store;

struct flush {
    enum flush_phase phase;
    uint32_t count;     /* of the oldest frozen memtables that go */
    bool hides_nothing; /* there is nothing older: what is removed need not be kept */
    uint64_t entries_merged; /* when the last slice ended */
    uint64_t entries_passed; /* so far: this and what follows are the job's while it is out */
    struct merge merge;
    enum merge_result step;
    struct merge_output output;
    struct merge_job job;
};

/* Does a slice of so many bytes; with 0, only what comes before and after the slices. True when
 * another such call would make progress without I/O. */
bool flush_pump(struct store *store, uint64_t slice, struct effects *effects);
/* True when the next slice need not wait for a file operation. */
bool flush_slice_is_left(const struct flush *flush);
void flush_deinit(struct flush *flush);

#endif
