/* What faults have done to each disk, and when its node was faulty for it.
 *
 * A node that runs on a disk that has silently gone back, or by an older map than it had saved, is
 * outside the fault model (docs/guarantees.md). It is *faulty* until it has caught up, whatever it
 * has noticed: for a copy until it holds that again, for the map until it has saved that again, and
 * for the write floor until a node with a sound one has told it. An old disk with a witness
 * (truth_witnesses.h) is not silent, and counts like an empty one.
 */
#include "harness/judge/truth/truth_notes.h"

#include "engine/base/list.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_meetings.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/truth_witnesses.h"
#include "harness/judge/truth/uptime.h"

enum { MILLION = 1000000 };
/* A sync, or a write to the log, takes no longer than this. */
static const uint64_t DISK_TIME = (uint64_t)1000 * MILLION;
/* A receipt is synced so long after the log (docs/formats/log.md). */
static const uint64_t RECEIPT_DELAY = (uint64_t)1000 * MILLION;

struct pause {
    struct span span;
    bool is_of_disk;
};

struct faulty_start {
    uint64_t at;
    uint64_t map;         /* that the node went by; UINT64_MAX: it had lost none */
    uint64_t map_back_at; /* UINT64_MAX: not yet */
    bool has_gone_back;
};

struct disk {
    struct disk_fate fate;
    LIST_OF(uint64_t) losses; /* of data, synced or not */
    LIST_OF(struct pause) pauses;
    LIST_OF(uint32_t) hidden_keys; /* once for each value that it has lost behind its trees */
    uint64_t data_lost_at, replaced_at, power_lost_at;
    uint64_t slow_sync, slow_until; /* how long a fault lets syncs take, and when the last ends */
    bool does_harm, fails_writes;   /* by its settings */
    bool is_harmed, was_ever_harmed;
    /* Until its node serves, only the receipt shows that, which a loss of power may set back. */
    bool has_spoilt_log;
    bool may_have_bad_receipt; /* It has had damage outside its tables, or is an old copy. */
    bool is_old_copy;
    /* Of an old copy: the node has run on another directory since; members could note that. */
    bool is_volume, is_noted;

    bool was_empty;      /* after the cluster's birth */
    bool has_gone_back;  /* silently; or its node has taken the floor of such a disk */
    bool starts_unaware; /* The disk has gone back since its node last started. */
    bool has_sound_floor;
    bool lacks_floor; /* It was emptied, and its node has since met only nodes with such disks. */
    /* It was emptied, has no founding mark, and its node has met only nodes with such disks. */
    bool lacks_past;
    bool is_warned; /* a member has named a newer map, and the node knows of its loss */
    bool has_served_astray;
    uint64_t started_at, saved_map, lost_map;
    LIST_OF(struct faulty_start) faulty;
};

struct truth_disks {
    uint64_t last_loss, floor_lost_at, replacements;
    bool may_begin_anew;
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
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        disks->of[i].was_empty = i >= cluster->founder_count;
        disks->of[i].has_sound_floor = i < cluster->founder_count;
    }
    return disks;
}

void truth_disks_destroy(struct truth_disks *disks) {
    for (struct disk *disk = disks->of; disk < disks->of + disks->count; disk++) {
        LIST_DEINIT(&disk->losses);
        LIST_DEINIT(&disk->pauses);
        LIST_DEINIT(&disk->hidden_keys);
        LIST_DEINIT(&disk->faulty);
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

static void replace(struct history *history, uint32_t node, bool is_old_copy, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    note_data_lost(history, disk, now);
    truth_witnesses_note_loss(history, node);
    truth_meetings_note_replacement(history, node, is_old_copy);
    history->truth.disks->replacements++;
    disk->fate.is_replaced = true;
    disk->fate.spares = 0;
    disk->is_old_copy = is_old_copy;
    disk->may_have_bad_receipt |= is_old_copy;
    disk->has_gone_back = disk->starts_unaware = false;
    disk->was_empty |= !is_old_copy;
    disk->has_sound_floor = false;
    disk->lacks_floor = disk->lacks_past = !is_old_copy;
    disk->replaced_at = now;
    disk->lost_map = disk->saved_map > disk->lost_map ? disk->saved_map : disk->lost_map;
}

void truth_note_power_loss(struct history *history, uint32_t node, bool was_shut_down,
                           uint64_t now) {
    struct disk *disk = disk_of(history, node);
    disk->fate.was_shut_down =
        was_shut_down && (!disk->fate.has_lost_power || disk->fate.was_shut_down);
    disk->fate.has_lost_power = true;
    disk->power_lost_at = now;
    truth_note_unsettled(history, node, now);
    disk->fate.may_lose_silently |= disk->has_spoilt_log;
    disk->has_spoilt_log = false;
    if (!was_shut_down && history->scenario->cluster.node.store.sync != STORE_SYNC_ALWAYS)
        note_loss(history, disk, now);
    /* Its note of what is in sync may wait for a sync as long as its writes do. */
    if (!was_shut_down && history->scenario->cluster.node.store.sync == STORE_SYNC_NEVER) {
        history->truth.uptime->nodes[node].whole_since = UINT64_MAX;
        history->truth.uptime->nodes[node].has_settled = false;
    }
}

/* Members that have all lost their floor together begin anew, each with a floor of its own. */
static void note_if_floor_is_lost(struct history *history, uint64_t now) {
    struct node_set members = node_set_minus(history->nodes_opened, history->nodes_removed);
    for (uint32_t node = 0; node_set_next(members, &node); node++) {
        if (!disk_of(history, node)->lacks_floor)
            return;
    }
    for (uint32_t node = 0; node_set_next(members, &node); node++)
        disk_of(history, node)->lacks_floor = false;
    history->truth.disks->floor_lost_at = now;
}

void truth_note_wipe(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    replace(history, node, false, now);
    note_if_floor_is_lost(history, now);
    disk->is_harmed = disk->does_harm;
    disk->fate.may_lose_silently = false;
    truth_note_emptied(history, node);
    truth_consensus_note_loss(history, node, now);
}

void truth_note_restore(struct history *history, uint32_t node, uint64_t covers, uint64_t now) {
    truth_note_wipe(history, node, now);
    disk_of(history, node)->fate.spares = covers;
    truth_note_mark(history, node);
    if (!truth_witnesses_begin(history, node, OLD_BACKUP))
        truth_note_acceptance(history, node, now);
}

void truth_note_mark(struct history *history, uint32_t node) {
    history->truth.disks->may_begin_anew |= disk_of(history, node)->replaced_at != 0;
    disk_of(history, node)->lacks_past = false;
}

bool truth_may_have_begun_anew(const struct history *history) {
    return history->truth.disks->may_begin_anew;
}

/* A node cannot tell what damage has taken. */
bool truth_lacks_past(const struct history *history, uint32_t node) {
    return disk_of(history, node)->lacks_past && !disk_of(history, node)->is_harmed;
}

static void go_back_silently(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    disk->has_gone_back = true;
    disk->starts_unaware = !disk->is_noted;
    if (disk->is_noted) {
        truth_consensus_note_return(history, node, now);
        return;
    }
    truth_note_acceptance(history, node, now);
    truth_consensus_note_silent_loss(history, node, now);
}

void truth_note_rollback(struct history *history, uint32_t node, bool is_volume, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    disk->is_volume = is_volume;
    disk->is_noted = truth_note_older_disk(history, node, is_volume, now);
    replace(history, node, true, now);
    /* The copy may have damage that the disk was rid of since. */
    disk->is_harmed |= disk->was_ever_harmed;
    if (disk->is_harmed || !truth_witnesses_begin(history, node, OLD_SNAPSHOT)) {
        go_back_silently(history, node, now);
        return;
    }
    disk->was_empty = true;
    if (!is_volume)
        truth_note_blank(history, node);
    truth_consensus_note_loss(history, node, now);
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

/* A failed read takes nothing. Nor does a failed write or sync, from a node that acknowledges only
 * what was synced. */
void truth_note_disk_settings(struct history *history, uint32_t node,
                              const struct disk_settings *settings, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    struct disk_settings judged = *settings;
    judged.read_error_per_million = 0;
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
    disk->may_have_bad_receipt |= !is_in_table;
    /* Nobody sees when a real node next reads its log. */
    if (!is_in_table && history->truth.is_real)
        truth_consensus_note_silent_loss(history, node, now);
    truth_consensus_note_loss(history, node, now);
}

void truth_note_hidden_value(struct history *history, uint32_t node, uint32_t key) {
    *LIST_ADD(&disk_of(history, node)->hidden_keys) = key;
}

struct hidden_values truth_hidden_values(const struct history *history, uint32_t key) {
    struct hidden_values hidden = {0};
    for (uint32_t node = 0; node < history->truth.disks->count; node++) {
        const struct disk *disk = disk_of(history, node);
        uint32_t count = 0;
        for (uint32_t i = 0; i < disk->hidden_keys.count; i++)
            count += disk->hidden_keys.items[i] == key;
        hidden.nodes += count > 0;
        hidden.most = count > hidden.most ? count : hidden.most;
    }
    return hidden;
}

void truth_note_spoilt_log(struct history *history, uint32_t node, bool has_receipt, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    truth_note_accident(history, node, has_receipt, now);
    disk->fate.may_drop_unsynced = disk->has_spoilt_log = true;
}

const struct disk_fate *truth_fate_of(const struct history *history, uint32_t node) {
    return &disk_of(history, node)->fate;
}

/* The page cache may hide damage until the power is lost. A map counts as lost to damage until the
 * disk shows it again. */
void truth_note_disk_read(struct history *history, uint32_t node) {
    struct disk *disk = disk_of(history, node);
    struct disk_fate *fate = &disk->fate;
    if ((fate->may_lose_silently || disk->is_harmed) && disk->saved_map > disk->lost_map)
        disk->lost_map = disk->saved_map;
    disk->saved_map = 0;
    truth_meetings_note_doubt(history, node);
    disk->has_gone_back |= fate->may_lose_silently;
    disk->starts_unaware |= fate->may_lose_silently;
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
    bool is_untold =
        disk->is_volume || disk->has_gone_back || truth_witnesses_are_awaited(history, node);
    return was_unaware || (disk->is_old_copy && is_untold) ? 0 : disk->replaced_at;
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

/* Damage may take the whole receipt, and a loss of power only what was not yet synced. The receipt
 * waits for the sync of the log, for its delay, and for its own sync. */
bool truth_may_lack_receipt(const struct history *history, uint32_t node, uint64_t since) {
    const struct disk *disk = disk_of(history, node);
    struct span span = {since, disk->power_lost_at};
    if (disk->may_have_bad_receipt || history->refused_until[node] != 0 || span.until <= since)
        return true;
    uint64_t running = span.until - since - stood_still(disk, span);
    uint64_t delay = RECEIPT_DELAY + (disk->slow_until <= since ? 0 : 2 * disk->slow_sync);
    return running <= delay || running - delay <= unsynced_for(history, node, since);
}

bool history_is_on_disk(const struct history *history, uint32_t node, uint64_t since, uint64_t at) {
    return at - since >= unsynced_for(history, node, since) &&
           history->refused_until[node] <= since && truth_data_lost_at(history, node) < since;
}

/* --- faulty nodes ----------------------------------------------------------------------------- */

static bool lacks_map(const struct disk *disk) {
    return disk->lost_map > 1 && disk->saved_map < disk->lost_map;
}

bool truth_have_lost_map(const struct history *history, struct node_set nodes, uint64_t version) {
    bool was_taken = false;
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        const struct disk *disk = disk_of(history, node);
        if (disk->saved_map >= version || disk->data_lost_at == 0)
            return false;
        was_taken |= disk->lost_map >= version;
    }
    return was_taken;
}

static void note_if_faulty(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    if (disk->has_gone_back || lacks_map(disk))
        *LIST_ADD(&disk->faulty) =
            (struct faulty_start){disk->started_at, lacks_map(disk) ? disk->saved_map : UINT64_MAX,
                                  UINT64_MAX, disk->has_gone_back};
    if (disk->starts_unaware)
        truth_consensus_note_silent_loss(history, node, now);
    disk->starts_unaware = false;
}

/* A node need not save a floor that it has only heard of. */
void truth_note_start(struct history *history, uint32_t node, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    disk->started_at = now;
    truth_witnesses_note_start(history, node, now);
    note_if_faulty(history, node, now);
    disk->has_sound_floor = !disk->has_gone_back && !disk->was_empty;
    disk->is_warned = false;
    truth_review_old_disk(history, node, now);
}

/* The operator who restores a backup that nobody can tell from the present has accepted its age. */
void truth_review_old_disk(struct history *history, uint32_t node, uint64_t now) {
    if (!truth_witnesses_fail(history, node, now))
        return;
    if (!disk_of(history, node)->is_old_copy) {
        truth_note_acceptance(history, node, now);
        return;
    }
    go_back_silently(history, node, now);
    note_if_faulty(history, node, now);
}

/* A start may give up a log that still showed the map when the node was started. */
void truth_note_saved_map(struct history *history, uint32_t node, uint64_t version, uint64_t now) {
    struct disk *disk = disk_of(history, node);
    bool goes_back = disk->is_harmed && version < disk->saved_map;
    if (goes_back)
        disk->lost_map = larger_of(disk->lost_map, disk->saved_map);
    disk->saved_map = version;
    if (goes_back && lacks_map(disk))
        *LIST_ADD(&disk->faulty) = (struct faulty_start){now, version, UINT64_MAX, false};
    if (lacks_map(disk))
        return;
    disk->lost_map = 0;
    for (uint32_t i = 0; i < disk->faulty.count; i++) {
        if (disk->faulty.items[i].map_back_at == UINT64_MAX)
            disk->faulty.items[i].map_back_at = now;
    }
}

void truth_note_floor(struct history *history, const struct floor_seen *seen) {
    truth_witnesses_note_floor(history, seen->to, seen->from, seen->at);
    struct disk *disk = disk_of(history, seen->to);
    const struct disk *teller = disk_of(history, seen->from);
    disk->is_warned |= !disk->has_gone_back && seen->map > disk->saved_map && seen->map > 1;
    disk->has_sound_floor |= teller->has_sound_floor && teller->started_at <= seen->opened_at;
    disk->lacks_floor &= teller->lacks_floor || teller->started_at > seen->opened_at;
    disk->lacks_past &=
        truth_lacks_past(history, seen->from) && teller->replaced_at < seen->opened_at;
    disk->has_gone_back |= !disk->has_sound_floor && truth_has_old_floor(history, seen->from);
}

bool truth_was_unaware(const struct history *history, uint32_t node, uint64_t lost_at,
                       struct span span) {
    const struct disk *disk = disk_of(history, node);
    for (uint32_t i = 0; i < disk->faulty.count; i++) {
        const struct faulty_start *start = &disk->faulty.items[i];
        if (start->has_gone_back && lost_at <= start->at && start->at <= span.until)
            return true;
    }
    return false;
}

bool truth_had_old_map(const struct history *history, struct node_set founders, uint64_t version,
                       struct span span) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    struct node_set behind = {0};
    for (uint32_t node = 0; node < cluster->node_count; node++) {
        const struct disk *disk = disk_of(history, node);
        for (uint32_t i = 0; i < disk->faulty.count; i++) {
            const struct faulty_start *start = &disk->faulty.items[i];
            if (start->map >= version ||
                !spans_overlap((struct span){start->at, start->map_back_at}, span))
                continue;
            if (start->has_gone_back)
                return true;
            node_set_add(&behind, node);
        }
    }
    return node_set_includes(behind, founders);
}

bool truth_is_astray(const struct history *history, uint32_t node) {
    const struct disk *disk = disk_of(history, node);
    return lacks_map(disk) && !disk->is_warned;
}

void truth_note_serving(struct history *history, uint32_t node, uint64_t map) {
    struct disk *disk = disk_of(history, node);
    disk->has_spoilt_log = false;
    disk->has_served_astray |= map < disk->lost_map && (disk->is_old_copy || !disk->lacks_past);
}

bool truth_has_served_astray(const struct history *history, uint32_t node) {
    return disk_of(history, node)->has_served_astray;
}

bool truth_was_rolled_back(const struct history *history, uint32_t node) {
    return disk_of(history, node)->is_old_copy;
}

uint64_t truth_replacements(const struct history *history) {
    return history->truth.disks->replacements;
}

bool truth_has_former_volume(const struct history *history, uint32_t node) {
    return disk_of(history, node)->is_old_copy && disk_of(history, node)->is_volume;
}

uint64_t truth_floor_lost_at(const struct history *history) {
    return history->truth.disks->floor_lost_at;
}

bool truth_has_old_floor(const struct history *history, uint32_t node) {
    return disk_of(history, node)->has_gone_back && !disk_of(history, node)->has_sound_floor;
}
