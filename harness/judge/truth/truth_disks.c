/* What faults have done to each disk, and what its node can know of that.
 *
 * Nothing on a disk shows that it was put back to an old copy. Only a *witness* can tell: a peer
 * whose process has met a later life of the node. The handshakes that the network delivers decide
 * who is one, and when the node was told (docs/guarantees.md, "Traps for operators").
 *
 *     n2   snapshot --- meets n3 --- rollback --- meets n1 ========== meets n3 ---------->
 *                                                          unaware             must know
 */
#include "harness/judge/truth/truth_notes.h"

#include "engine/base/list.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/uptime.h"

enum { MILLION = 1000000 };
/* A sync, or a write to the log, takes no longer than this. */
static const uint64_t DISK_TIME = (uint64_t)1000 * MILLION;

struct spans {
    struct span *items; /* in the order of their beginnings */
    uint32_t count, capacity;
};

struct pause {
    struct span span;
    bool is_of_disk;
};

struct time_astray {
    struct span span;
    uint64_t map;       /* that the node went by */
    uint64_t warned_at; /* see `is_warned` */
};

enum floor { FLOOR_SOUND, FLOOR_UNKNOWN, FLOOR_OLD };

/* What a node's store would tell a process that starts from it. */
struct knowledge {
    bool hides_rollback;
    enum floor floor;
};

struct disk {
    struct disk_fate fate;
    LIST_OF(uint64_t) losses; /* of data, synced or not */
    LIST_OF(struct pause) pauses;
    uint64_t data_lost_at, replaced_at;
    uint64_t slow_sync, slow_until; /* how long a fault lets syncs take, and when the last ends */
    bool does_harm, fails_writes;   /* by its settings */
    bool is_harmed, was_ever_harmed;
    bool is_old_copy;
    bool may_have_gone_back; /* silently, since the node last started */

    uint64_t started_at;
    struct knowledge knows, knew;  /* now, and at the start */
    uint64_t learnt_by;            /* the store's write that has the difference */
    struct node_set acquaintances; /* whose processes have met it since its snapshot */
    struct node_set witnesses;
    bool has_started; /* since its rollback */
    struct spans unaware;

    uint64_t saved_map, lost_map;
    bool is_warned; /* a member has named a newer map, and the node knows of its loss */
    LIST_OF(struct time_astray) astray;
};

struct truth_disks {
    uint64_t last_loss;
    uint32_t count;
    struct disk of[];
};

static struct disk *disk_of(const struct history *history, uint32_t node) {
    CHECK(node < history->truth.disks->count);
    return &history->truth.disks->of[node];
}

struct truth_disks *truth_disks_create(const struct scenario_cluster *cluster) {
    struct truth_disks *disks =
        memory_allocate_zeroed(1, sizeof *disks + cluster->node_count * sizeof *disks->of);
    disks->count = cluster->node_count;
    for (uint32_t i = cluster->founder_count; i < cluster->node_count; i++)
        disks->of[i].knows.floor = disks->of[i].knew.floor = FLOOR_UNKNOWN;
    return disks;
}

void truth_disks_destroy(struct truth_disks *disks) {
    for (struct disk *disk = disks->of; disk < disks->of + disks->count; disk++) {
        LIST_DEINIT(&disk->losses);
        LIST_DEINIT(&disk->pauses);
        LIST_DEINIT(&disk->unaware);
        LIST_DEINIT(&disk->astray);
    }
    memory_release(disks);
}

/* --- faults ----------------------------------------------------------------------------------- */

static void note_loss(struct history *history, struct disk *disk, uint64_t now) {
    history->truth.disks->last_loss = now == 0 ? 1 : now;
    *LIST_ADD(&disk->losses) = now;
}

static void note_data_lost(struct history *history, struct disk *disk, uint64_t now) {
    note_loss(history, disk, now);
    disk->data_lost_at = history->truth.disks->last_loss;
}

/* One that has yet to begin never does. */
static void end_unawareness(struct disk *disk, uint64_t now) {
    while (disk->unaware.count > 0 && disk->unaware.items[disk->unaware.count - 1].from > now)
        disk->unaware.count--;
    for (uint32_t i = 0; i < disk->unaware.count; i++) {
        if (disk->unaware.items[i].until == UINT64_MAX)
            disk->unaware.items[i].until = now;
    }
}

static void replace(struct history *history, uint32_t node, struct knowledge knows, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    note_data_lost(history, disk, now);
    end_unawareness(disk, now);
    disk->fate.is_replaced = true;
    disk->fate.spares = 0;
    disk->is_old_copy = knows.hides_rollback;
    disk->replaced_at = now;
    disk->knows = disk->knew = knows;
    disk->lost_map = disk->saved_map > disk->lost_map ? disk->saved_map : disk->lost_map;
}

void truth_note_power_loss(struct history *history, uint32_t node, bool was_shut_down,
                           uint64_t now) {
    struct disk *disk = disk_of(history, node);
    disk->fate.was_shut_down =
        was_shut_down && (!disk->fate.has_lost_power || disk->fate.was_shut_down);
    disk->fate.has_lost_power = true;
    if (!was_shut_down && history->scenario->cluster.node.store.sync != STORE_SYNC_ALWAYS)
        note_loss(history, disk, now);
    /* Its note of what is in sync may wait for a sync as long as its writes do. */
    if (!was_shut_down && history->scenario->cluster.node.store.sync == STORE_SYNC_NEVER) {
        history->truth.uptime->nodes[node].whole_since = UINT64_MAX;
        history->truth.uptime->nodes[node].has_settled = false;
    }
}

void truth_note_wipe(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    replace(history, node, (struct knowledge){.floor = FLOOR_UNKNOWN}, now);
    disk->is_harmed = disk->does_harm;
    disk->fate.may_lose_silently = disk->may_have_gone_back = false;
}

void truth_note_restore(struct history *history, uint32_t node, uint64_t covers, uint64_t now) {
    truth_note_wipe(history, node, now);
    disk_of(history, node)->fate.spares = covers;
}

void truth_note_snapshot(struct history *history, uint32_t node) {
    disk_of(history, node)->acquaintances = (struct node_set){0};
}

void truth_note_rollback(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    replace(history, node, (struct knowledge){.hides_rollback = true, .floor = FLOOR_OLD}, now);
    disk->witnesses = disk->acquaintances;
    disk->has_started = false;
    /* The copy may have damage that the disk was rid of since. */
    disk->is_harmed |= disk->was_ever_harmed;
}

/* DISK_TIME has room for the sync that is under way, and for the next one. */
static void note_sync_time(struct disk *disk, uint64_t time, uint64_t now) {
    if (time > DISK_TIME / 2) {
        disk->slow_sync = time > disk->slow_sync ? time : disk->slow_sync;
        disk->slow_until = UINT64_MAX;
    } else if (disk->slow_until == UINT64_MAX) {
        disk->slow_until = now + disk->slow_sync;
    }
}

/* A failed write or sync takes nothing from a node that acknowledges only what was synced. */
void truth_note_disk_settings(struct history *history, uint32_t node,
                              const struct disk_settings *settings, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    struct disk_settings judged = *settings;
    note_sync_time(disk, obstacles_sync_time(settings), now);
    if (history->scenario->cluster.node.store.sync == STORE_SYNC_ALWAYS)
        judged.write_error_per_million = judged.sync_error_per_million = 0;
    if (disk->does_harm || disk_settings_harm(&judged))
        note_data_lost(history, disk, now);
    disk->does_harm = disk_settings_harm(&judged);
    disk->fails_writes = judged.write_error_per_million > 0 || judged.sync_error_per_million > 0;
    disk->fate.may_drop_unsynced |= disk->fails_writes;
    disk->is_harmed |= disk->does_harm;
    disk->was_ever_harmed |= disk->does_harm;
}

void truth_note_accident(struct history *history, uint32_t node, bool is_in_table, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    note_data_lost(history, disk, now);
    disk->is_harmed = disk->was_ever_harmed = true;
    disk->fate.may_lose_silently |= !is_in_table;
}

const struct disk_fate *truth_fate_of(const struct history *history, uint32_t node) {
    return &disk_of(history, node)->fate;
}

/* The page cache may hide damage until the power is lost. A node need not save a floor that it has
 * only heard of. A map counts as lost to damage until the disk shows it again. */
void truth_note_disk_read(struct history *history, uint32_t node, uint64_t safe) {
    struct disk *disk = disk_of(history, node);
    struct disk_fate *fate = &disk->fate;
    if (disk->learnt_by > safe || fate->may_lose_silently)
        disk->knows = disk->knew;
    if (disk->knew.floor == FLOOR_OLD || fate->may_lose_silently)
        disk->knows.floor = FLOOR_OLD;
    if ((fate->may_lose_silently || disk->is_harmed) && disk->saved_map > disk->lost_map)
        disk->lost_map = disk->saved_map;
    disk->knew = disk->knows;
    disk->learnt_by = disk->saved_map = 0;
    disk->may_have_gone_back |= fate->may_lose_silently;
    *fate =
        (struct disk_fate){.may_drop_unsynced = disk->fails_writes,
                           .may_lose_silently = fate->may_lose_silently && !fate->has_lost_power};
}

uint64_t truth_data_lost_at(const struct history *history, uint32_t node) {
    const struct disk *disk = disk_of(history, node);
    return disk->does_harm ? UINT64_MAX : disk->data_lost_at;
}

uint64_t truth_last_loss(const struct history *history) {
    return history->truth.disks->last_loss;
}

bool truth_had_loss(const struct history *history, uint32_t node, struct span span) {
    const struct disk *disk = disk_of(history, node);
    uint32_t left = disk->losses.count;
    while (left > 0 && disk->losses.items[left - 1] > span.until)
        left--;
    return left > 0 && disk->losses.items[left - 1] >= span.from;
}

uint64_t truth_known_loss_at(const struct history *history, uint32_t node) {
    const struct disk *disk = disk_of(history, node);
    bool was_unaware = truth_was_unaware(history, node, disk->replaced_at, WHOLE_RUN);
    return was_unaware || disk->knows.hides_rollback ? 0 : disk->replaced_at;
}

bool truth_disk_is_harmed(const struct history *history, uint32_t node) {
    return disk_of(history, node)->is_harmed;
}

bool truth_disk_was_harmed(const struct history *history, uint32_t node) {
    return disk_of(history, node)->was_ever_harmed;
}

/* --- syncs ------------------------------------------------------------------------------------ */

static void note_pause(struct disk *disk, bool is_of_disk, bool lasts, uint64_t at) {
    uint32_t left = disk->pauses.count;
    while (left > 0 && disk->pauses.items[left - 1].is_of_disk != is_of_disk)
        left--;
    bool is_open = left > 0 && disk->pauses.items[left - 1].span.until == UINT64_MAX;
    if (is_open && !lasts)
        disk->pauses.items[left - 1].span.until = at;
    if (!is_open && lasts)
        *LIST_ADD(&disk->pauses) = (struct pause){{at, UINT64_MAX}, is_of_disk};
}

void history_note_pause(struct history *history, uint32_t node, bool stands, struct instant now) {
    note_pause(disk_of(history, node), false, stands, now.nanoseconds);
}

void history_note_refusals(struct history *history, uint32_t node, bool refuses,
                           struct instant at) {
    note_pause(disk_of(history, node), true, refuses, at.nanoseconds);
}

/* How long the node could not sync in the span. Pauses may overlap. */
static uint64_t stood_still(const struct disk *disk, struct span span) {
    uint64_t total = 0;
    for (uint32_t i = 0; i < disk->pauses.count; i++) {
        struct span pause = disk->pauses.items[i].span;
        uint64_t begun = pause.from > span.from ? pause.from : span.from;
        uint64_t ended = pause.until < span.until ? pause.until : span.until;
        if (ended <= begun)
            continue;
        total += ended - begun;
        span.from = ended;
    }
    return total;
}

/* How long a write may wait for the disk, of the time that its node runs: the sync begins when the
 * interval is over, and takes its time. */
static uint64_t unsynced_for(const struct history *history, uint32_t node, uint64_t since) {
    const struct store_config *store = &history->scenario->cluster.node.store;
    const struct disk *disk = disk_of(history, node);
    uint64_t syncs = since < disk->slow_until ? 2 * disk->slow_sync : DISK_TIME;
    switch (store->sync) {
    case STORE_SYNC_ALWAYS:
        return syncs;
    case STORE_SYNC_INTERVAL:
        return store->sync_interval.nanoseconds + syncs;
    case STORE_SYNC_NEVER:
        return UINT64_MAX;
    }
    CHECK_UNREACHABLE("a store has a known sync policy");
}

bool truth_may_be_unsynced(const struct history *history, uint32_t node, uint64_t since,
                           uint64_t at) {
    return at <= since ||
           at - since - stood_still(disk_of(history, node), (struct span){since, at}) <=
               unsynced_for(history, node, since);
}

bool history_is_on_disk(const struct history *history, uint32_t node, uint64_t since, uint64_t at) {
    return at - since >= unsynced_for(history, node, since) &&
           history->refused_until[node] <= since && truth_data_lost_at(history, node) < since;
}

/* --- what a node can know --------------------------------------------------------------------- */

static bool lacks_map(const struct disk *disk) {
    return disk->lost_map > 1 && disk->saved_map < disk->lost_map;
}

/* A peer that starts has forgotten the lost life. After a second start, the old disk has a later
 * life than any peer remembers. A node that has witnesses waits a while to meet its peers. */
void truth_note_start(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++) {
        node_set_remove(&disk_of(history, i)->acquaintances, node);
        node_set_remove(&disk_of(history, i)->witnesses, node);
    }
    if (disk->has_started)
        disk->witnesses = (struct node_set){0};
    /* A lost map may have been the only one that names those who joined. */
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    uint32_t known = lacks_map(disk) ? cluster->founder_count : cluster->node_count;
    bool waits =
        node_set_meets(disk->witnesses, node_set_first(known)) && !disk->may_have_gone_back;
    uint64_t patience = cluster->node.request_timeout.nanoseconds / 4;
    if (disk->knows.hides_rollback || disk->may_have_gone_back)
        *LIST_ADD(&disk->unaware) = (struct span){waits ? now + patience : now, UINT64_MAX};
    if (lacks_map(disk))
        *LIST_ADD(&disk->astray) =
            (struct time_astray){{now, UINT64_MAX}, disk->saved_map, UINT64_MAX};
    disk->has_started = true;
    disk->may_have_gone_back = disk->is_warned = false;
    disk->started_at = now;
}

void truth_note_saved_map(struct history *history, uint32_t node, uint64_t version, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    if (disk->is_harmed && version < disk->saved_map && disk->saved_map > disk->lost_map)
        disk->lost_map = disk->saved_map;
    disk->saved_map = version;
    if (lacks_map(disk))
        return;
    disk->lost_map = 0;
    for (uint32_t i = 0; i < disk->astray.count; i++) {
        if (disk->astray.items[i].span.until == UINT64_MAX)
            disk->astray.items[i].span.until = now;
    }
}

/* It does not wait for a witness any longer. */
void truth_note_turned_away(struct history *history, uint32_t node, uint64_t now) {
    struct spans *unaware = &disk_of(history, node)->unaware;
    if (unaware->count > 0 && unaware->items[unaware->count - 1].from > now)
        unaware->items[unaware->count - 1].from = now;
}

static bool is_from_running_process(const struct history *history,
                                    const struct greeting_seen *seen) {
    return disk_of(history, seen->from)->started_at <= seen->opened_at;
}

void truth_note_welcome(struct history *history, const struct greeting_seen *seen) {
    struct disk *disk = disk_of(history, seen->to);
    bool is_current = is_from_running_process(history, seen);
    if (is_current && disk->knows.hides_rollback && node_set_has(disk->witnesses, seen->from)) {
        end_unawareness(disk, seen->at);
        disk->knows.hides_rollback = false;
        disk->learnt_by = seen->sequence;
    }
    truth_note_turned_away(history, seen->to, seen->at);
    if (!is_current)
        return;
    node_set_add(&disk->acquaintances, seen->from);
    node_set_add(&disk_of(history, seen->from)->acquaintances, seen->to);
}

static void warn(struct disk *disk, uint64_t now) {
    disk->is_warned = true;
    for (uint32_t i = 0; i < disk->astray.count; i++) {
        if (disk->astray.items[i].warned_at == UINT64_MAX)
            disk->astray.items[i].warned_at = now;
    }
}

void truth_note_floor(struct history *history, const struct greeting_seen *seen) {
    struct disk *disk = disk_of(history, seen->to);
    enum floor told = disk_of(history, seen->from)->knows.floor;
    if (disk->knew.floor != FLOOR_OLD && seen->map > disk->saved_map && seen->map > 1)
        warn(disk, seen->at);
    if (disk->knows.floor == FLOOR_SOUND || told == FLOOR_UNKNOWN ||
        (told == FLOOR_SOUND && !is_from_running_process(history, seen)))
        return;
    disk->knows.floor = told;
    disk->learnt_by = seen->sequence;
}

bool truth_was_unaware(const struct history *history, uint32_t node, uint64_t lost_at,
                       struct span span) {
    const struct spans *unaware = &disk_of(history, node)->unaware;
    for (uint32_t i = 0; i < unaware->count; i++) {
        if (lost_at <= unaware->items[i].from && spans_overlap(unaware->items[i], span))
            return true;
    }
    return false;
}

bool truth_had_old_map(const struct history *history, uint64_t version, bool is_alone,
                       struct span span) {
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++) {
        const struct disk *disk = disk_of(history, node);
        for (uint32_t i = 0; i < disk->astray.count; i++) {
            const struct time_astray *astray = &disk->astray.items[i];
            if (astray->map < version && spans_overlap(astray->span, span) &&
                (truth_was_unaware(history, node, 0, span) || (is_alone && disk->is_old_copy)))
                return true;
        }
    }
    return false;
}

static bool was_astray_unwarned(const struct disk *disk, uint64_t version, struct span span) {
    for (uint32_t i = 0; i < disk->astray.count; i++) {
        const struct time_astray *astray = &disk->astray.items[i];
        if (astray->map < version && spans_overlap(astray->span, span) &&
            span.from < astray->warned_at)
            return true;
    }
    return false;
}

bool truth_founders_began_anew(const struct history *history, uint64_t version, struct span span) {
    for (uint32_t node = 0; node < history->scenario->cluster.founder_count; node++) {
        if (!was_astray_unwarned(disk_of(history, node), version, span))
            return false;
    }
    return true;
}

bool truth_is_astray(const struct history *history, uint32_t node) {
    const struct disk *disk = disk_of(history, node);
    return lacks_map(disk) && !disk->is_warned;
}

bool truth_was_rolled_back(const struct history *history, uint32_t node) {
    return disk_of(history, node)->is_old_copy;
}

bool truth_has_old_floor(const struct history *history, uint32_t node) {
    return disk_of(history, node)->knows.floor == FLOOR_OLD;
}
