/* What disks have lost, and what follows from it for a write: which of its copies may be gone, and
 * who may not know so.
 *
 *     n1  -- write -- power lost ----->   may lack the write, and answers all the same
 *     n2  -- write -- emptied -------->   knows it: answers for nothing before it has compared
 *     n3  -- write ------------------->   shows it
 */
#include "harness/judge/history.h"

enum { MILLION = 1000000 };
/* What a node has held for so long is in its log, however slow the disk is. */
static const uint64_t WRITTEN_AFTER = 1000u * MILLION;

void history_note_loss(struct history *history, uint32_t host, enum loss_kind kind,
                       struct instant now) {
    CHECK(host < SCENARIO_NODES_MAX);
    history->last_loss = now.nanoseconds;
    history->data_was_lost |= kind != LOSS_UNSYNCED;
    if (history->loss_count < HISTORY_LOSSES_MAX)
        history->losses[history->loss_count++] =
            (struct loss_record){.at = now.nanoseconds,
                                 .host = host,
                                 .kind = kind,
                                 .machines = history->serving_machines};
}

void history_note_restore(struct history *history, uint32_t host, uint64_t covers,
                          struct instant now) {
    uint32_t place = history->loss_count;
    history_note_loss(history, host, LOSS_KNOWN, now);
    if (place < history->loss_count)
        history->losses[place].spares = covers;
}

void history_note_unaware(struct history *history, uint32_t host) {
    for (uint32_t i = history->loss_count; i-- > 0;) {
        if (history->losses[i].host == host && history->losses[i].kind != LOSS_UNSYNCED) {
            history->losses[i].kind = LOSS_TOTAL;
            return;
        }
    }
}

bool history_may_lack_floor(const struct history *history, uint32_t host) {
    bool has_lost = false, is_unnoticed = false;
    for (uint32_t i = 0; i < history->loss_count; i++) {
        const struct loss_record *loss = &history->losses[i];
        has_lost |= loss->host == host && loss->kind != LOSS_UNSYNCED;
        is_unnoticed |= loss->kind == LOSS_TOTAL;
    }
    return has_lost && is_unnoticed;
}

void history_note_below_floor(struct history *history, uint32_t id) {
    history->writes[id].is_below_floor = true;
    history->keys[history->writes[id].key].has_write_below_floor = true;
}

/* Null: the host has no such pause that still lasts. */
static struct pause_record *open_pause(struct history *history, uint32_t host, bool is_of_disk) {
    for (uint32_t i = history->pause_count; i-- > 0;) {
        struct pause_record *pause = &history->pauses[i];
        if (pause->host == host && pause->is_of_disk == is_of_disk)
            return pause->to == UINT64_MAX ? pause : NULL;
    }
    return NULL;
}

static void note_pause(struct history *history, uint32_t host, bool is_of_disk, bool lasts,
                       struct instant at) {
    struct pause_record *open = open_pause(history, host, is_of_disk);
    if (open != NULL && !lasts)
        open->to = at.nanoseconds;
    if (open == NULL && lasts && history->pause_count < HISTORY_PAUSES_MAX)
        history->pauses[history->pause_count++] = (struct pause_record){
            .from = at.nanoseconds, .to = UINT64_MAX, .host = host, .is_of_disk = is_of_disk};
}

void history_note_pause(struct history *history, uint32_t host, bool stands, struct instant now) {
    note_pause(history, host, false, stands, now);
}

void history_note_refusals(struct history *history, uint32_t host, bool refuses,
                           struct instant at) {
    note_pause(history, host, true, refuses, at);
}

/* How long the host could not sync between two moments. */
static uint64_t stood_still(const struct history *history, uint32_t host, uint64_t from,
                            uint64_t to) {
    uint64_t total = 0;
    for (uint32_t i = 0; i < history->pause_count; i++) {
        const struct pause_record *pause = &history->pauses[i];
        uint64_t begun = pause->from > from ? pause->from : from;
        uint64_t ended = pause->to < to ? pause->to : to;
        if (pause->host != host || ended <= begun)
            continue;
        total += ended - begun;
        from = ended;
    }
    return total;
}

/* How long after its acknowledgement a write may still wait for the disk, of the time that its
 * replica runs: the sync begins when the interval is over, and takes its time. */
static uint64_t unsynced_for(const struct history *history) {
    const struct store_config *store = &history->scenario->cluster.node.store;
    switch (store->sync) {
    case STORE_SYNC_ALWAYS:
        return 0;
    case STORE_SYNC_INTERVAL:
        return store->sync_interval.nanoseconds + 1000u * MILLION;
    case STORE_SYNC_NEVER:
        return UINT64_MAX;
    }
    CHECK_UNREACHABLE("a store has a known sync policy");
}

bool history_is_on_disk(const struct history *history, uint32_t host, uint64_t since, uint64_t at) {
    uint64_t unsynced = unsynced_for(history);
    if (at - since < (unsynced > WRITTEN_AFTER ? unsynced : WRITTEN_AFTER))
        return false;
    if (history->refused_until[host] > since)
        return false;
    for (uint32_t i = 0; i < history->loss_count; i++) {
        const struct loss_record *loss = &history->losses[i];
        if (loss->host == host && loss->kind != LOSS_UNSYNCED && loss->at >= since)
            return false;
    }
    return history->loss_count < HISTORY_LOSSES_MAX;
}

/* Whether the write may still have been unsynced when the power went. */
static bool was_unsynced(const struct history *history, const struct write_record *write,
                         const struct loss_record *loss, uint64_t unsynced) {
    if (unsynced == 0 || loss->at <= write->completed)
        return unsynced != 0;
    uint64_t age = loss->at - write->completed;
    return age - stood_still(history, loss->host, write->completed, loss->at) <= unsynced;
}

/* Which nodes may have lost what they had taken of a write: bits. */
struct losers {
    uint64_t unsynced; /* a loss of power took it before it was synced */
    uint64_t total;
    uint64_t unknowing; /* of both, those that may not know of their loss */
    uint32_t machines;  /* the fewest that served at one of these losses */
};

uint64_t history_owners_of(const struct history *history, uint32_t key) {
    if (history->owners == NULL)
        return 0;
    const uint8_t *owners = history->owners + (size_t)key * NODE_REPLICAS_MAX;
    uint64_t bits = 0;
    for (uint32_t i = 0; i < NODE_REPLICAS_MAX && owners[i] < SCENARIO_NODES_MAX; i++)
        bits |= (uint64_t)1 << owners[i];
    return bits;
}

uint64_t history_replicas_of(const struct history *history, uint32_t key) {
    uint64_t owners = history_owners_of(history, key);
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++)
        owners &= ~((uint64_t)history->scenario->cluster.nodes[i].only_coordinates << i);
    return owners;
}

/* The nodes whose copies can count towards an acknowledgement. */
static uint64_t holders(const struct history *history, const struct write_record *write) {
    if (history->owners == NULL || !history->keys_stay || write->owners == 0)
        return UINT64_MAX;
    return history_owners_of(history, write->key);
}

static struct losers find_losers(const struct history *history, const struct write_record *write) {
    struct losers losers = {.total = history->harmful_disks,
                            .unknowing = history->deceiving_disks,
                            .machines = SCENARIO_NODES_MAX};
    uint64_t unsynced = unsynced_for(history);
    for (uint32_t i = 0; i < history->loss_count; i++) {
        const struct loss_record *loss = &history->losses[i];
        if (loss->at < write->begun || write->completed < loss->spares)
            continue;
        if (loss->kind == LOSS_UNSYNCED && !was_unsynced(history, write, loss, unsynced))
            continue;
        uint64_t bit = (uint64_t)1 << loss->host;
        losers.unsynced |= loss->kind == LOSS_UNSYNCED ? bit : 0;
        losers.total |= loss->kind != LOSS_UNSYNCED ? bit : 0;
        losers.unknowing |= loss->kind != LOSS_KNOWN ? bit : 0;
        losers.machines = loss->machines < losers.machines ? loss->machines : losers.machines;
    }
    uint64_t all = holders(history, write);
    return (struct losers){losers.unsynced & all, losers.total & all, losers.unknowing & all,
                           losers.machines};
}

/* Members that share a host, are few, or were fewer when disks were lost, hold fewer copies than
 * are asked for. */
static uint32_t copies_there(const struct history *history, uint32_t key, uint32_t copies,
                             const struct losers *losers) {
    copies = copies < losers->machines ? copies : losers->machines;
    if (history->owners == NULL)
        return copies;
    const uint8_t *owners = history->owners + (size_t)key * NODE_REPLICAS_MAX;
    uint32_t count = 0;
    while (count < NODE_REPLICAS_MAX && owners[count] < history->scenario->cluster.node_count)
        count++;
    return copies < count ? copies : count;
}

static uint32_t count_bits(uint64_t bits) {
    return (uint32_t)__builtin_popcountll(bits);
}

uint32_t history_copies_lost(const struct history *history, uint32_t id) {
    struct losers losers = find_losers(history, &history->writes[id]);
    return count_bits(losers.unsynced | losers.total | losers.unknowing);
}

bool history_may_miss(const struct history *history, uint32_t id, uint32_t unasked) {
    const struct write_record *write = &history->writes[id];
    struct losers losers = find_losers(history, write);
    uint32_t forgetful = count_bits(losers.unknowing);
    uint32_t copies = copies_there(history, write->key, write->copies, &losers);
    return history_is_excused(history, id) || (forgetful > 0 && copies <= unasked + forgetful);
}

bool history_is_excused(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct losers losers = find_losers(history, write);
    uint32_t copies = copies_there(history, write->key, write->copies, &losers);
    uint32_t durable_copies = copies_there(history, write->key, write->durable_copies, &losers);
    return write->is_below_floor || (count_bits(losers.total | losers.unsynced) >= copies &&
                                     count_bits(losers.total) >= durable_copies);
}

bool history_was_lost_unsynced(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct losers losers = find_losers(history, write);
    return !write->is_below_floor &&
           count_bits(losers.total) < copies_there(history, write->key, write->copies, &losers);
}

bool history_may_be_lost(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    if (write->outcome == WRITE_ACKNOWLEDGED || write->is_below_floor)
        return history_is_excused(history, id);
    struct losers losers = find_losers(history, write);
    return write->outcome != WRITE_NOT_WRITTEN && (losers.total | losers.unsynced) != 0;
}

bool truth_may_miss(const struct history *history, uint32_t id, uint32_t unasked,
                    struct span read) {
    (void)read;
    return history_may_miss(history, id, unasked);
}

uint64_t truth_data_lost_at(const struct history *history, uint32_t node) {
    if ((history->harmful_disks >> node & 1) != 0)
        return UINT64_MAX;
    for (uint32_t i = history->loss_count; i-- > 0;) {
        if (history->losses[i].host == node && history->losses[i].kind != LOSS_UNSYNCED)
            return history->losses[i].at;
    }
    return 0;
}

bool truth_key_has_lost(const struct history *history, uint32_t key, struct span span) {
    return history_was_written(history, key) &&
           (history->harmful_disks != 0 ||
            (history->loss_count > 0 && history->losses[0].at <= span.until));
}

uint64_t truth_clock_skew(const struct history *history, struct span span) {
    (void)span;
    return history->clock_error;
}
