/* backup_target: what a backup has pinned, and where it goes. The command's target is a directory,
 * and the simulator's is memory. backup_run.h calls it in this order:
 *
 *     open  ( begin  add_pin ...  take_risk  begin_copy  FILES ...  end_copy  take_risk  finish
 *             end ) ...
 *
 *     FILES, for each pin:  ( reuse | create  write ...  close ) ...  verify ...  seal
 *
 * After a failure, only the closing calls follow: close, seal, end_copy and end. A function that
 * fails has said why. The pins of different members are copied at once, perhaps in threads.
 */
#ifndef DUNLIN_SERVER_BACKUP_TARGET_H
#define DUNLIN_SERVER_BACKUP_TARGET_H

#include "engine/base/event.h"
#include "engine/cluster/backup_risk.h"
#include "server/procedures/backup/backup_members.h"

/* One checkpoint, which a member keeps for as long as the link lasts. */
struct backup_pin {
    struct member_link link;
    uint32_t member;   /* its place in the map */
    bool is_early;     /* The member keeps hints, and is pinned again after the others. */
    redisReply *reply; /* to DBACKUP BEGIN: engine/data/backup_protocol.h */
    LIST_OF(struct file_entry) files;
    bool has_gaps; /* The target sets it: the copy lacks keys, so the member vouches for nothing. */
};

struct backup_attempt {
    const struct member_links *links;
    LIST_OF(struct backup_pin) pins;
    uint64_t pinned;          /* when the leases of the pins began, on the tool's clock */
    uint64_t lost;            /* partitions in which the cluster reports a loss */
    LIST_OF(uint32_t) absent; /* the places of members that have no pin */
    struct backup_risk risk;  /* all zero if none is absent */
};

/* Where the job of one member is. */
struct backup_reading {
    struct backup_attempt *attempt;
    uint32_t pin, file;
    uint64_t checksum; /* of the file, once it has been read */
    uint64_t limit;    /* bytes a second; 0: none */
    uint64_t due;      /* when the limit allows the next read, in microseconds */
    uint64_t renewed;  /* when the member's leases were last renewed */
};

enum reuse { REUSE_NONE, REUSE_DONE, REUSE_FAILED };
enum table_finding { TABLE_IS_SOUND, TABLE_LACKS_BLOCKS, TABLE_IS_LOST, TABLES_ARE_VERIFIED };

/* What follows an attempt. */
struct backup_sequel {
    enum { BACKUP_ENDS, BACKUP_REGROUPS, BACKUP_REPEATS } next;
    struct backup_break broken; /* as far as the target knows */
};

struct backup_target {
    void *context;
    bool (*open)(void *context);
    bool (*begin)(void *context, struct backup_attempt *attempt);
    bool (*add_pin)(void *context, const struct backup_pin *pin);
    /* False if the backup is not to be made with the attempt's risk. */
    bool (*take_risk)(void *context);
    void (*begin_copy)(void *context);
    enum reuse (*reuse)(void *context, struct backup_reading *reading);
    bool (*create)(void *context, const struct backup_reading *reading);
    bool (*write)(void *context, const struct backup_reading *reading, uint64_t offset,
                  struct bytes chunk);
    bool (*close)(void *context, const struct backup_reading *reading, bool is_copied);
    /* Of the pin's next table, whose name it writes. */
    enum table_finding (*verify)(void *context, const struct backup_reading *reading,
                                 char name[FILE_NAME_SIZE]);
    bool (*seal)(void *context, const struct backup_reading *reading, bool is_copied);
    /* False if the copies do not suffice. */
    bool (*end_copy)(void *context);
    int (*finish)(void *context); /* Returns the exit code. */
    struct backup_sequel (*end)(void *context, int code);
};

static inline struct backup_pin *backup_reading_pin(const struct backup_reading *reading) {
    CHECK(reading->attempt->pins.items != NULL);
    return &reading->attempt->pins.items[reading->pin];
}

#endif
