#include "harness/judge/truth/truth_meetings.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/min_max.h"
#include "harness/judge/truth/uptime.h"

/* What a member has seen of one node. All is 0 if it has never met it. */
struct meeting {
    uint64_t first_at;
    uint32_t last_disk;
};

/* A value that the member's record has had. A fault may bring it back. */
struct former_record {
    uint64_t digest;
    struct meeting *with;
};

struct member_memory {
    struct meeting *with; /* by node */
    uint64_t digest;      /* of the present record; 0: there is none */
    uint32_t disk;        /* Its own disks are numbered from 1. */
    bool has_met_any;
    LIST_OF(struct former_record) former;
};

struct truth_meetings {
    uint32_t count;
    struct member_memory of[];
};

struct truth_meetings *truth_meetings_create(uint32_t node_count) {
    struct truth_meetings *meetings =
        memory_allocate_zeroed(1, sizeof *meetings + node_count * sizeof *meetings->of);
    meetings->count = node_count;
    for (uint32_t i = 0; i < node_count; i++)
        meetings->of[i] = (struct member_memory){
            .with = memory_allocate_zeroed(node_count, sizeof(struct meeting)), .disk = 1};
    return meetings;
}

void truth_meetings_destroy(struct truth_meetings *meetings) {
    for (uint32_t i = 0; i < meetings->count; i++) {
        struct member_memory *memory = &meetings->of[i];
        for (uint32_t j = 0; j < memory->former.count; j++)
            memory_release(memory->former.items[j].with);
        LIST_DEINIT(&memory->former);
        memory_release(memory->with);
    }
    memory_release(meetings);
}

static struct member_memory *memory_of(const struct history *history, uint32_t member) {
    CHECK(member < history->truth.meetings->count);
    return &history->truth.meetings->of[member];
}

/* --- what members learn ----------------------------------------------------------------------- */

static bool is_news(struct meeting told, struct meeting known) {
    return told.last_disk > known.last_disk ||
           (told.last_disk > 0 && told.first_at < known.first_at);
}

static void learn(struct member_memory *memory, uint32_t node, struct meeting told) {
    struct meeting *known = &memory->with[node];
    if (!is_news(told, *known))
        return;
    if (known->last_disk == 0 || told.first_at < known->first_at)
        known->first_at = told.first_at;
    known->last_disk = max_u32(known->last_disk, told.last_disk);
    memory->has_met_any = true;
}

/* Since when both nodes have served with nothing wrong between them; UINT64_MAX: they do not. A
 * node that waits for the founding mark ignores what others remember. */
static uint64_t linked_since(const struct uptime *uptime, uint32_t node, uint32_t member) {
    uint64_t since =
        larger_of(uptime_well_since(uptime, member, node_set_of(node)),
                  larger_of(uptime->nodes[node].marked_since, uptime->nodes[member].marked_since));
    struct node_set both = node_set_union(node_set_of(node), node_set_of(member));
    return since == UINT64_MAX || uptime_may_be_slow(uptime, both, since + 1) ? UINT64_MAX : since;
}

void truth_meetings_note_message(struct history *history, uint32_t node, uint32_t member,
                                 uint64_t now) {
    struct member_memory *memory = memory_of(history, member);
    const struct member_memory *teller = memory_of(history, node);
    if (memory->with[node].last_disk == teller->disk &&
        !is_news(teller->with[member], memory->with[member]))
        return;
    uint64_t since = linked_since(history->truth.uptime, node, member);
    if (since == UINT64_MAX || !truth_meetings_have_settled(since + history->slack, now))
        return;
    learn(memory, node, (struct meeting){since, teller->disk});
    learn(memory, member, teller->with[member]);
}

void truth_meetings_note_all(struct history *history, uint32_t member, uint64_t now) {
    struct node_set members = node_set_minus(history->nodes_opened, history->nodes_removed);
    for (uint32_t node = 0; node_set_next(members, &node); node++)
        learn(memory_of(history, member), node,
              (struct meeting){now, memory_of(history, node)->disk});
}

/* --- what their disks keep -------------------------------------------------------------------- */

static void end_record(const struct history *history, struct member_memory *memory) {
    if (memory->digest != 0 && memory->has_met_any) {
        uint32_t count = history->truth.meetings->count;
        struct meeting *with = memory_allocate_zeroed(count, sizeof *with);
        memcpy(with, memory->with, count * sizeof *with);
        *LIST_ADD(&memory->former) = (struct former_record){memory->digest, with};
    }
    memory->digest = 0;
}

void truth_meetings_note_record(struct history *history, uint32_t member, struct bytes value) {
    struct member_memory *memory = memory_of(history, member);
    end_record(history, memory);
    memory->digest = hash64(value);
    for (uint32_t i = 0; i < memory->former.count; i++) {
        const struct former_record *former = &memory->former.items[i];
        if (former->digest != memory->digest)
            continue;
        for (uint32_t node = 0; node < history->truth.meetings->count; node++)
            learn(memory, node, former->with[node]);
    }
}

void truth_meetings_note_doubt(struct history *history, uint32_t member) {
    struct member_memory *memory = memory_of(history, member);
    end_record(history, memory);
    memset(memory->with, 0, history->truth.meetings->count * sizeof *memory->with);
    memory->has_met_any = false;
}

static void forget_before(struct meeting *meeting, uint32_t disk) {
    if (meeting->last_disk < disk)
        *meeting = (struct meeting){0};
}

/* Any former disk is news to an empty one. An old disk learns of its loss only from a member that
 * has met the disk which it replaces. */
void truth_meetings_note_replacement(struct history *history, uint32_t node, bool is_old_copy) {
    uint32_t lost = memory_of(history, node)->disk++;
    truth_meetings_note_doubt(history, node);
    for (uint32_t member = 0; is_old_copy && member < history->truth.meetings->count; member++) {
        struct member_memory *memory = memory_of(history, member);
        uint32_t first_kept = member == node ? UINT32_MAX : lost;
        forget_before(&memory->with[node], first_kept);
        for (uint32_t i = 0; i < memory->former.count; i++)
            forget_before(&memory->former.items[i].with[node], first_kept);
    }
}

/* Only the ledger reads the disks, so without it no member is known to have kept its record. */
bool truth_meetings_recall(const struct history *history, uint32_t node, uint64_t by) {
    for (uint32_t member = 0; member < history->truth.meetings->count; member++) {
        if (truth_meetings_have_settled(memory_of(history, member)->with[node].first_at, by) &&
            !node_set_has(history->nodes_removed, member))
            return truth_follows_stores(&history->truth);
    }
    return false;
}
