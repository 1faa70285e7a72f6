#include "harness/judge/truth/truth_witnesses.h"

#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

enum {
    LINK_MILLISECONDS = 50,    /* A sound link takes no longer, apart from the run's slack. */
    SAVING_MILLISECONDS = 200, /* for every eight members, and apart from the next heartbeat */
    SETTLING_MILLISECONDS = 500,
    MEMBERS_PER_SAVING = 8,
};

/* When a member first heard of the node's writes, for each kind of old disk; 0: it need not know of
 * them. The last one is for the old disk that the node has now. */
enum { PRESENT_DISK = OLD_DISKS };
struct memory {
    uint64_t heard_at[OLD_DISKS + 1];
};

struct witnessed {
    /* The first write of this process that such an old disk lacks; 0: there is none yet. */
    struct {
        uint64_t sequence, synced_at;
    } first[OLD_DISKS];
    uint64_t started_at;
    uint64_t told_at; /* A witness has reached this process then; 0: none has. */
    enum old_disk kind;
    /* The disk has synced a write at a cluster version with positions; so had its snapshot. */
    bool has_positions, has_snapshot;
    bool is_old; /* The disk has yet to keep what a witness tells. */
    bool has_started;
};

struct truth_witnesses {
    struct memory *memories; /* by node, and then by member */
    uint32_t count;
    struct witnessed of[];
};

struct truth_witnesses *truth_witnesses_create(uint32_t node_count) {
    struct truth_witnesses *witnesses =
        memory_allocate_zeroed(1, sizeof *witnesses + node_count * sizeof *witnesses->of);
    witnesses->memories =
        memory_allocate_zeroed((size_t)node_count * node_count, sizeof *witnesses->memories);
    witnesses->count = node_count;
    return witnesses;
}

void truth_witnesses_destroy(struct truth_witnesses *witnesses) {
    memory_release(witnesses->memories);
    memory_release(witnesses);
}

static struct witnessed *witnessed_of(const struct history *history, uint32_t node) {
    CHECK(node < history->truth.witnesses->count);
    return &history->truth.witnesses->of[node];
}

static uint64_t *heard_at(const struct history *history, uint32_t node, uint32_t member) {
    const struct truth_witnesses *witnesses = history->truth.witnesses;
    return witnesses->memories[(size_t)node * witnesses->count + member].heard_at;
}

static uint64_t with_slack(const struct history *history, uint64_t milliseconds) {
    return duration_of_milliseconds(milliseconds).nanoseconds + history->slack;
}

/* Since when both nodes and their link have been well; UINT64_MAX: they are not. */
static uint64_t well_since(const struct history *history, uint32_t node, uint32_t other) {
    const struct uptime *uptime = history->truth.uptime;
    const struct spell spells[] = {uptime->nodes[node].spell, uptime->nodes[other].spell,
                                   uptime_link(uptime, node, other)->spell};
    uint64_t since = 0;
    for (size_t i = 0; i < sizeof spells / sizeof *spells; i++)
        since =
            spells[i].condition == CONDITION_WELL ? larger_of(since, spells[i].since) : UINT64_MAX;
    return since;
}

/* --- what members learn, and forget ----------------------------------------------------------- */

void truth_witnesses_note_snapshot(struct history *history, uint32_t node) {
    struct witnessed *witnessed = witnessed_of(history, node);
    witnessed->has_snapshot = witnessed->has_positions && !witnessed->is_old;
    witnessed->first[OLD_SNAPSHOT].sequence = witnessed->first[OLD_SNAPSHOT].synced_at = 0;
    for (uint32_t member = 0; member < history->truth.witnesses->count; member++)
        heard_at(history, node, member)[OLD_SNAPSHOT] = 0;
}

static bool awaits_write(const struct witnessed *witnessed, enum old_disk kind) {
    return witnessed->first[kind].sequence == 0 && (kind == OLD_BACKUP || witnessed->has_snapshot);
}

bool truth_witnesses_await_write(const struct history *history, uint32_t node) {
    const struct witnessed *witnessed = witnessed_of(history, node);
    return awaits_write(witnessed, OLD_SNAPSHOT) || awaits_write(witnessed, OLD_BACKUP);
}

void truth_witnesses_note_write(struct history *history, uint32_t node, uint64_t sequence) {
    struct witnessed *witnessed = witnessed_of(history, node);
    for (enum old_disk kind = 0; kind < OLD_DISKS; kind++) {
        if (awaits_write(witnessed, kind))
            witnessed->first[kind].sequence = sequence;
    }
}

void truth_witnesses_note_sync(struct history *history, uint32_t node, uint64_t durable,
                               uint64_t now) {
    struct witnessed *witnessed = witnessed_of(history, node);
    for (enum old_disk kind = 0; kind < OLD_DISKS; kind++) {
        if (witnessed->first[kind].sequence != 0 && witnessed->first[kind].sequence <= durable &&
            witnessed->first[kind].synced_at == 0) {
            witnessed->first[kind].synced_at = now;
            witnessed->has_positions = true;
        }
    }
}

/* The message must have been sent after the sync. A node may note its sync with its next beat. */
static bool was_sent_after(const struct history *history, uint32_t node, uint32_t member,
                           uint64_t synced_at, uint64_t now) {
    struct node_set both = node_set_union(node_set_of(node), node_set_of(member));
    uint64_t since = larger_of(synced_at, well_since(history, node, member));
    uint64_t beat = history->truth.uptime->nodes[node].config->gossip_interval.nanoseconds;
    return since < now && now - since >= beat + with_slack(history, LINK_MILLISECONDS) &&
           !uptime_may_be_slow(history->truth.uptime, both, since + 1);
}

void truth_witnesses_note_message(struct history *history, uint32_t node, uint32_t member,
                                  uint64_t now) {
    const struct witnessed *witnessed = witnessed_of(history, node);
    uint64_t *heard = heard_at(history, node, member);
    for (enum old_disk kind = 0; kind < OLD_DISKS; kind++) {
        uint64_t synced_at = witnessed->first[kind].synced_at;
        if (heard[kind] == 0 && synced_at != 0 &&
            was_sent_after(history, node, member, synced_at, now))
            heard[kind] = now;
    }
}

void truth_witnesses_note_start(struct history *history, uint32_t node, uint64_t now) {
    struct witnessed *witnessed = witnessed_of(history, node);
    memset(witnessed->first, 0, sizeof witnessed->first);
    witnessed->started_at = now;
    witnessed->has_started = true;
    witnessed->told_at = 0;
}

/* What an earlier process has heard was written before that one ended. */
static bool may_be_unsaved(const struct history *history, uint32_t member, uint64_t heard,
                           bool loses_power, uint64_t now) {
    const struct node_uptime *record = &history->truth.uptime->nodes[member];
    uint64_t savings = 1 + history->truth.witnesses->count / MEMBERS_PER_SAVING;
    uint64_t delay = record->config->gossip_interval.nanoseconds +
                     with_slack(history, savings * SAVING_MILLISECONDS);
    bool is_in_memory = heard >= witnessed_of(history, member)->started_at &&
                        record->spell.condition != CONDITION_ABSENT &&
                        (record->spell.condition != CONDITION_WELL || record->slow_until > heard ||
                         larger_of(heard, record->spell.since) + delay > now);
    return is_in_memory ||
           (loses_power && truth_may_be_unsynced(history, member, heard + delay, now));
}

void truth_witnesses_note_crash(struct history *history, uint32_t node, bool loses_power,
                                uint64_t now) {
    for (uint32_t other = 0; other < history->truth.witnesses->count; other++) {
        uint64_t *heard = heard_at(history, other, node);
        for (uint32_t i = 0; i <= PRESENT_DISK; i++) {
            if (heard[i] != 0 && may_be_unsaved(history, node, heard[i], loses_power, now))
                heard[i] = 0;
        }
    }
}

void truth_witnesses_note_loss(struct history *history, uint32_t node) {
    struct witnessed *witnessed = witnessed_of(history, node);
    *witnessed = (struct witnessed){.has_snapshot = witnessed->has_snapshot};
    for (uint32_t other = 0; other < history->truth.witnesses->count; other++)
        memset(heard_at(history, other, node), 0, sizeof(struct memory));
}

/* --- an old disk ------------------------------------------------------------------------------ */

/* A disk that refuses writes or damages them may not have kept what its node has heard. */
static bool is_witness(const struct history *history, uint32_t node, uint32_t member) {
    uint64_t heard = heard_at(history, node, member)[PRESENT_DISK];
    return heard != 0 && history->refused_until[member] < heard &&
           history->truth.uptime->nodes[member].full_at == 0 &&
           !truth_disk_is_harmed(history, member) && history->members[member].left == 0 &&
           !node_set_has(history->truth.destroyed, member);
}

static bool has_witness(const struct history *history, uint32_t node) {
    for (uint32_t member = 0; member < history->truth.witnesses->count; member++) {
        if (is_witness(history, node, member))
            return true;
    }
    return false;
}

bool truth_witnesses_begin(struct history *history, uint32_t node, enum old_disk kind) {
    struct witnessed *witnessed = witnessed_of(history, node);
    for (uint32_t member = 0; member < history->truth.witnesses->count; member++)
        heard_at(history, node, member)[PRESENT_DISK] = heard_at(history, node, member)[kind];
    witnessed->kind = kind;
    witnessed->is_old = has_witness(history, node);
    return witnessed->is_old;
}

void truth_witnesses_note_floor(struct history *history, uint32_t node, uint32_t member,
                                uint64_t now) {
    struct witnessed *witnessed = witnessed_of(history, node);
    if (witnessed->is_old && witnessed->told_at == 0 && is_witness(history, node, member))
        witnessed->told_at = now;
}

/* Whether a witness has served, within the node's reach, since before the node's start. */
static bool has_witness_in_reach(const struct history *history, uint32_t node) {
    const struct uptime *uptime = history->truth.uptime;
    uint64_t start = witnessed_of(history, node)->started_at;
    for (uint32_t member = 0; member < history->truth.witnesses->count; member++) {
        struct node_set both = node_set_union(node_set_of(node), node_set_of(member));
        struct spell spell = uptime->nodes[member].spell;
        struct spell link = uptime_link(uptime, node, member)->spell;
        if (is_witness(history, node, member) && spell.condition == CONDITION_WELL &&
            spell.since < start && uptime->nodes[member].informed_since < start &&
            link.condition == CONDITION_WELL && !uptime_may_be_slow(uptime, both, start))
            return true;
    }
    return false;
}

static bool has_kept_news(const struct history *history, uint32_t node, uint64_t now) {
    struct spell spell = history->truth.uptime->nodes[node].spell;
    uint64_t told_at = witnessed_of(history, node)->told_at;
    return told_at != 0 && spell.condition == CONDITION_WELL &&
           larger_of(told_at, spell.since) + with_slack(history, SETTLING_MILLISECONDS) <= now;
}

/* A restored node compares with all replicas before it answers, so its witnesses may come late. */
bool truth_witnesses_fail(struct history *history, uint32_t node, uint64_t now) {
    struct witnessed *witnessed = witnessed_of(history, node);
    if (!witnessed->is_old)
        return false;
    bool must_be_in_reach = witnessed->kind == OLD_SNAPSHOT && witnessed->has_started;
    bool ails = history->truth.uptime->nodes[node].spell.condition == CONDITION_AILING;
    bool fails =
        witnessed->told_at == 0 && (must_be_in_reach ? ails || !has_witness_in_reach(history, node)
                                                     : !has_witness(history, node));
    witnessed->is_old = !fails && !has_kept_news(history, node, now);
    return fails;
}

bool truth_witnesses_are_awaited(const struct history *history, uint32_t node) {
    return witnessed_of(history, node)->is_old && witnessed_of(history, node)->told_at == 0;
}
