/* trouble: what the disk refuses to do, when to try again, and what people are told meanwhile.
 *
 *     an operation fails --> trouble_note(): a sentence, and a delay that doubles each time
 *     ...the delay is over -> the work that it stopped is tried again, in a new file
 *     it succeeds ---------> trouble_over()
 *
 *     what failed             no space is left                    any other error
 *     the log                 writes are refused: STORE_FULL      tables take all, then a new log
 *     a table of a flush      writes are refused                  the memtable waits
 *     a table of a compaction writes go on until level 0 is full  the tables stay as they are
 *     the manifest            writes are refused                  a whole new one is written
 *     what recovery reads     -                                   tried again (store_unreadable.h)
 *
 * When there is no space, the store waits for as long as it takes, and says so at the first
 * failure, the second, the fourth, and so on. Errors of the log and of the manifest are met
 * TROUBLE_ATTEMPTS_MAX times in a row; then the store has failed. A store that is being closed does
 * not wait longer than that for anything.
 *
 * A refusal (disk_status.h) is never damage. At the start it fails the store at once, with advice.
 *
 *     trouble_note(store, TROUBLE_FLUSH, "write", file, status, effects);
 *     if (trouble_waits(&store->troubles, TROUBLE_FLUSH)) return;
 *     trouble_over(store, TROUBLE_FLUSH, effects);
 */
#ifndef DUNLIN_STORE_TROUBLE_H
#define DUNLIN_STORE_TROUBLE_H

#include "engine/base/effect.h"
#include "engine/base/event.h"

enum trouble_kind {
    TROUBLE_LOG,
    TROUBLE_FLUSH,
    TROUBLE_COMPACTION,
    TROUBLE_MANIFEST,
    TROUBLE_SEGMENT, /* preparing the log's next segment: nothing waits for it */
    /* reading files at the start; recovery decides when to give up */
    TROUBLE_RECOVERY,
    TROUBLE_CHECKPOINT, /* removing one */
    TROUBLE_ASIDE,      /* renaming what is damaged */
    TROUBLE_READ,       /* of a block, for want of a descriptor or of memory */
    TROUBLE_KINDS,
};

enum {
    TROUBLE_ATTEMPTS_MAX = 6,
    TROUBLE_DELAY_MILLISECONDS_MIN = 50,
    TROUBLE_DELAY_MILLISECONDS_MAX = 5000,
    /* space may be there at any moment, and writes are refused until then */
    TROUBLE_FULL_DELAY_MILLISECONDS_MAX = 500,
};

struct trouble {
    uint32_t failures;       /* in a row, all for want of space or none of them; 0: all is well */
    bool full;               /* they were for want of space */
    struct instant retry_at; /* INSTANT_NEVER when nothing waits */
};

/* trouble_init() begins it. */
struct troubles {
    struct trouble of[TROUBLE_KINDS];
    struct buffer sentence;     /* about the last failure */
    uint64_t count;             /* failures ever */
    uint32_t reads_asked_again; /* by recovery, and that have not come back well yet */
};

struct store;

void trouble_init(struct troubles *troubles);
void trouble_deinit(struct troubles *troubles);
/* "cannot write 000012.log: no space is left on the disk" */
void trouble_describe(struct buffer *to, const char *verb, struct file_id file,
                      enum disk_status status);

/* "cannot sync 000012.log: the disk reports an error" is noted, and the time of the next attempt
 * set; or the store fails. */
void trouble_note(struct store *store, enum trouble_kind kind, const char *verb,
                  struct file_id file, enum disk_status status, struct effects *effects);
/* A read that recovery waits for has come back: true when it will be asked for again, after a
 * pause, or when it was refused and the store has failed. `failures` counts its own. */
bool trouble_asks_again(struct store *store, uint32_t *failures, const char *verb,
                        struct file_id file, enum disk_status status, struct effects *effects);
/* Whether the store waits this refusal out, because the system may soon have the resource again. */
bool trouble_may_pass(const struct store *store, enum disk_status status);
/* What had failed has succeeded. */
void trouble_over(struct store *store, enum trouble_kind kind, struct effects *effects);
/* It is not tried any more. */
void trouble_forget(struct store *store, enum trouble_kind kind);
/* The next attempt need not wait: something has changed. */
void trouble_hurry(struct troubles *troubles, enum trouble_kind kind);
/* Delays that are over end. */
void trouble_pass_time(struct troubles *troubles, struct instant now);

/* True while the next attempt is not due. */
static inline bool trouble_waits(const struct troubles *troubles, enum trouble_kind kind) {
    return troubles->of[kind].retry_at.nanoseconds != UINT64_MAX;
}
static inline bool trouble_is_full(const struct troubles *troubles, enum trouble_kind kind) {
    return troubles->of[kind].failures > 0 && troubles->of[kind].full;
}
/* True when a write would dig into space that is not there. */
bool trouble_refuses_writes(const struct troubles *troubles);
bool trouble_is_any(const struct troubles *troubles);
struct instant trouble_deadline(const struct troubles *troubles);

#endif
