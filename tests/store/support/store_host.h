/* store_host: a store on a manual_disk, and a model of what it must hold.
 *
 * The model is the history of all writes of this life and the lives before it. The write of a key
 * that has a tally also changes that. The digest of a tally is the XOR over its live entries, and
 * its count is their number, so the model can compute tallies from entries.
 *
 *     store_host_start(&host);                          // until it serves or has failed
 *     store_host_write(&host, 17, 100);                 // key 17, a value of 100 bytes
 *     store_host_settle(&host);                         // until nothing is under way
 *     store_host_crash(&host, CRASH_TEARS);             // and start again
 *     store_host_check(&host);                          // everything, against the model
 */
#ifndef DUNLIN_TESTS_STORE_HOST_H
#define DUNLIN_TESTS_STORE_HOST_H

#include "engine/store/store_rows.h"
#include "tests/support/manual_disk.h"

enum { STORE_HOST_KEYS = 700, STORE_HOST_TALLIES = 1024, STORE_HOST_NO_TALLY = STORE_HOST_TALLIES };

struct store_host_write {
    uint32_t key;
    uint32_t size; /* of the value */
    bool removed;
    bool is_noise;    /* no part of the value can be compressed */
    uint64_t expires; /* 0: never. Else the key must have no tally */
    /* Not 0: removes all keys that begin with so many bytes of this one. If that has a tally, they
     * must be the keys of its page. */
    uint32_t prefix;
};

struct store_host {
    struct store_config config;
    uint64_t inline_bytes; /* for store_separate_values(), from the next start on */
    uint32_t row_percent;  /* likewise, for store_cache_rows() */
    struct manual_disk *disk;
    struct store *store;
    uint32_t keys; /* the checks look at keys below this number */
    void (*name_of)(uint32_t key, struct buffer *to); /* store_host_key() */
    uint32_t (*tally_of)(uint32_t key);
    struct effects effects;
    struct instant now;
    uint64_t wall; /* the latest time of day that the store was told in this life */
    struct store_host_write *history; /* [sequence] */
    uint64_t history_capacity;
    uint64_t last; /* sequence of the last write */
    uint64_t acknowledged_durable, acknowledged_written;
    uint32_t *held; /* by key: sequence of its last write; 0: none */
    uint64_t next_waiter;
    struct store_figures figures; /* kept by the test: of the last life */
    bool was_closed;              /* kept by the test: the last life ended with a clean close */
};

/* So small a configuration that a flush or a compaction is always under way. */
struct store_config store_host_small_config(void);
/* Even smaller: within a few hundred disk operations there are flushes, compactions and segments
 * that are used again. */
struct store_config store_host_crowded_config(enum store_sync sync);
void store_host_init(struct store_host *host, struct manual_disk *disk,
                     const struct store_config *config);
void store_host_deinit(struct store_host *host);
/* Starts a store on the disk as it is. False when that failed; the store can still be asked why. */
bool store_host_start(struct store_host *host);
/* Performs one disk operation, or lets time pass when only that helps; false when all is quiet. */
bool store_host_step(struct store_host *host);
void store_host_settle(struct store_host *host);
/* The same, and lets time pass for the surveys of dead bytes and the work that they find. */
void store_host_await_surveys(struct store_host *host);
/* STORE_OK, STORE_BUSY or STORE_FAILED. */
enum store_status store_host_apply(struct store_host *host, struct store_host_write write);
enum store_status store_host_write(struct store_host *host, uint32_t key, uint32_t size);
enum store_status store_host_remove(struct store_host *host, uint32_t key);
/* Writes none to three entries, some of them removals, sometimes asks for durability, and pumps. */
void store_host_write_some(struct store_host *host, struct prng *prng);
/* Pumps, as the end of a node's step does. */
void store_host_pump(struct store_host *host);
/* Ends the store without closing it. The host remembers what the store had acknowledged. */
void store_host_kill(struct store_host *host);
void store_host_crash(struct store_host *host, enum crash_outcome outcome);
/* After a restart: fails the test when a write below the watermark was lost, or anything else is
 * there. */
void store_host_check_recovered(struct store_host *host, enum crash_outcome outcome);
/* Every key, a scan of all, and every tally, against the model. */
void store_host_check(struct store_host *host);
/* Every key, in the store or in a snapshot of it, against what was held at that time. */
void store_host_check_gets(struct store_host *host, struct store_snapshot *snapshot,
                           const uint32_t *held, uint64_t wall);
/* Whether the write of this sequence has left a value that is there at this time of day. */
bool store_host_is_live(const struct store_host *host, uint32_t sequence, uint64_t wall);
bool store_host_is_value(const struct store_host *host, uint32_t sequence, struct bytes value);
/* These three wait for blocks. */
enum store_status store_host_next(struct store_host *host, struct store_cursor *cursor,
                                  struct store_entry *entry);
enum store_status store_host_get(struct store_host *host, uint32_t key, struct bytes *value);
enum store_status store_host_scan(struct store_host *host, struct bytes prefix, struct bytes from,
                                  bool after, struct store_entry *entry);
void store_host_key(uint32_t key, struct buffer *to);
/* From now on this host's store, on another disk, must hold what `from` holds. */
void store_host_copy_model(struct store_host *host, const struct store_host *from);
bool store_host_close(struct store_host *host);

#endif
