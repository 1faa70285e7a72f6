#include "harness/judge/oracle_copies.h"

/* A node that knows of its loss asks at once. Others wait for their turn in anti-entropy. */
enum { REFILL_SECONDS = 10, SESSIONS = 10, SESSIONS_PER_NODE = 4 };
/* A node that serves requests may repair at this fraction of limits.repair_rate. */
enum { THROTTLED_BY = 16 };

void oracle_note_disks_before(struct history *history, const struct census *census) {
    for (uint32_t id = 1; id < history->write_count; id++) {
        struct write_record *write = &history->writes[id];
        write->seen_on |= census->of[id].stored;
        if (census->untrusted == 0 && write->outcome == WRITE_ACKNOWLEDGED &&
            write->fate != FATE_DESTROYED && write->fate != FATE_LOST &&
            (census->of[id].stored | census->of[id].hinted) == 0)
            write->fate = FATE_VANISHED;
    }
}

/* An old disk may bring a lost write back. A replica that has gone on without it cannot tell it
 * from a deleted one, so it survives for sure only if every replica has it again. */
static bool stays_lost(const struct history *history, const struct write_record *write,
                       uint64_t stored) {
    uint64_t owners = history_owners_of(history, write->key);
    return write->fate == FATE_LOST && (owners == 0 || (stored & owners) != owners);
}

void oracle_note_disks_after(struct history *history, const struct census *census) {
    for (uint32_t id = 1; id < history->write_count; id++) {
        struct write_record *write = &history->writes[id];
        write->seen_on |= census->of[id].stored;
        if (write->fate == FATE_VANISHED || stays_lost(history, write, census->of[id].stored))
            continue;
        write->kept_by = census->of[id].stored & ~census->untrusted;
        /* A hint whose replica has had the write may be delivered already, and about to go. */
        write->hinted_for = census->of[id].hinted_for & ~write->seen_on;
        write->fate = (write->kept_by | write->hinted_for) != 0 ? FATE_KEPT : FATE_DESTROYED;
        if (write->outcome == WRITE_ACKNOWLEDGED && write->fate == FATE_DESTROYED &&
            (census->of[id].stored | census->of[id].hinted) == 0)
            write->fate = FATE_LOST;
    }
}

/* Such a write may rightly be missing from a disk. Its successor is judged in its place. */
static bool may_be_superseded(struct history *history, uint32_t id) {
    uint32_t other = history->keys[history->writes[id].key].last_write;
    if (history->writes[id].has_expired || history->writes[id].is_below_floor)
        return true;
    for (; other != 0; other = history->writes[other].previous) {
        if (other != id && history->writes[other].outcome != WRITE_NOT_WRITTEN &&
            history_may_cover(history, other, id))
            return true;
    }
    return false;
}

/* A copy on a node that owns the key no more may be a leftover, which it rightly drops. */
static bool was_kept_by_an_owner(const struct history *history, const struct write_record *write) {
    return write->fate == FATE_KEPT &&
           ((write->kept_by | write->hinted_for) & history_owners_of(history, write->key)) != 0;
}

const char *oracle_refutes_excuse(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    bool has_vanished = write->fate == FATE_VANISHED;
    if ((!has_vanished && !was_kept_by_an_owner(history, write)) || may_be_superseded(history, id))
        return NULL;
    return has_vanished ? "no fault took it: it had left every disk before"
                        : "a copy outlived the last fault that destroyed data";
}

/* --- repair ----------------------------------------------------------------------------------- */

static uint64_t time_for_sessions(const struct history *history) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    return (SESSIONS + SESSIONS_PER_NODE * (uint64_t)cluster->node_count) *
           cluster->node.anti_entropy_interval.nanoseconds;
}

uint64_t oracle_repair_time_min(const struct history *history) {
    return duration_of_seconds(REFILL_SECONDS).nanoseconds +
           (history->data_was_lost ? 0 : time_for_sessions(history));
}

/* Bits: the nodes that know that the last destructive fault took their data. */
static uint64_t refilling_nodes(const struct history *history) {
    uint64_t nodes = 0;
    for (uint32_t i = 0; i < history->loss_count; i++) {
        const struct loss_record *loss = &history->losses[i];
        if (loss->at == history->last_loss && loss->kind == LOSS_KNOWN)
            nodes |= (uint64_t)1 << loss->host;
    }
    return nodes;
}

static void report_missing(struct history *history, uint32_t id, uint64_t missing, uint64_t stored,
                           uint64_t quiet_for, struct instant now) {
    struct buffer key = {0};
    history_key_text(history, history->writes[id].key, &key);
    const struct scenario_node *nodes = history->scenario->cluster.nodes;
    history_fail(history, VIOLATION(ORACLE_REPAIR, now, .writes = {id}),
                 "%s still lacks write #%u to %.*s, which %s has, although nothing has been "
                 "wrong for %.3f s",
                 nodes[__builtin_ctzll(missing)].name, id, (int)key.size, (const char *)key.data,
                 nodes[__builtin_ctzll(stored)].name, (double)quiet_for / 1e9);
    buffer_deinit(&key);
}

void oracle_check_repair(struct history *history, const struct census *census, uint64_t quiet_since,
                         struct instant now) {
    uint64_t rate = history->scenario->cluster.node.repair_rate;
    uint64_t seconds = REFILL_SECONDS + (rate == 0 ? 0 : census->bytes * THROTTLED_BY / rate);
    uint64_t refill = duration_of_seconds(seconds).nanoseconds + SESSIONS * history->slack;
    uint64_t refilling = refilling_nodes(history);
    for (uint32_t id = 1; id < history->write_count && !history->verdict.failed; id++) {
        const struct write_record *write = &history->writes[id];
        uint64_t since = write->completed > quiet_since ? write->completed : quiet_since;
        if (write->outcome != WRITE_ACKNOWLEDGED || now.nanoseconds - since < refill)
            continue;
        uint64_t replicas = history_replicas_of(history, write->key) & ~census->untrusted;
        uint64_t stored = census->of[id].stored & replicas, missing = replicas & ~stored;
        /* A refill brings only what the other owners had when it began. */
        if (now.nanoseconds - since - refill < time_for_sessions(history))
            missing &= (write->kept_by & stored) != 0 ? refilling : 0;
        if (stored != 0 && missing != 0 && !may_be_superseded(history, id))
            report_missing(history, id, missing, stored, now.nanoseconds - since, now);
    }
}
