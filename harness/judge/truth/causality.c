/* The questions of history.h about what superseded what. */
#include "harness/judge/history.h"

#include "engine/base/min_max.h"
#include "engine/data/object/causal.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/uptime.h"

#include <stdlib.h>

/* A search that takes more steps than this gives up and answers "may cover", so that it never costs
 * more than the run itself. */
enum { SEARCH_STEPS_MAX = 20000 };

static bool give_up(struct history *history) {
    history->figures[FIGURE_SEARCHES_GIVEN_UP]++;
    return true;
}

uint64_t history_effective_end(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    return write->completed < write->visible ? write->completed : write->visible;
}

/* A node that loses power may give earlier timestamps than before: when its clock had been set
 * back, and no other node is left that knows the later ones. */
static bool forgot_its_clock(const struct history *history, const struct write_record *earlier,
                             const struct write_record *later) {
    return truth_had_loss(history, later->node, (struct span){earlier->begun, later->begun});
}

/* In which the write can have got its timestamp. */
static struct span span_of(const struct write_record *write) {
    return (struct span){write->begun, write->adrift ? UINT64_MAX : write->ended};
}

static bool is_always_strict(const struct history *history, const struct write_record *write) {
    struct buffer key = {0};
    history_full_key(history, write->key, &key);
    bool is_strict = scenario_least_keyspace(history->scenario, buffer_bytes(&key)).strict;
    buffer_deinit(&key);
    return is_strict;
}

/* A strict write takes its timestamp from R or W replicas, whichever are fewer. */
static uint32_t replicas_heard(const struct history *history, const struct write_record *write) {
    const struct scenario *scenario = history->scenario;
    struct buffer key = {0};
    uint32_t heard = write->copies;
    history_full_key(history, write->key, &key);
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i == 0 ? &scenario->cluster : scenario->faults[i - 1].cluster;
        const struct keyspace_config *keyspace =
            cluster == NULL ? NULL : scenario_keyspace_of(cluster, buffer_bytes(&key));
        if (keyspace != NULL && keyspace->strict && keyspace->r + keyspace->w > keyspace->n &&
            keyspace->r < heard)
            heard = keyspace->r;
    }
    buffer_deinit(&key);
    return heard;
}

/* Whether the later write hears from a replica that has kept the earlier one. The keyspace's own R
 * always meets its own W, so it matters only if the earlier write has fewer copies than that. Only
 * a replica that is in sync answers a strict write's query, but any takes a write. */
static bool must_meet(const struct history *history, uint32_t earlier_id,
                      const struct write_record *later) {
    uint32_t copies = history->writes[earlier_id].copies;
    bool has_lost = truth_has_lost_copy(history, earlier_id);
    uint32_t heard =
        copies < later->copies || has_lost ? replicas_heard(history, later) : later->copies;
    uint32_t unasked = later->owners > heard ? later->owners - heard : 0;
    if (copies <= unasked || !has_lost)
        return copies > unasked;
    return is_always_strict(history, later)
               ? !truth_may_miss(history, earlier_id, unasked, span_of(later))
               : !truth_may_pass_over(history, earlier_id, unasked, span_of(later));
}

uint64_t history_ballot_lead(const struct history *history) {
    enum { CEILING_MILLISECONDS = 2000, RESTART_MILLISECONDS = 250, RESTARTS_MAX = 8 };
    uint64_t restarts = min_u64(history->figures[FIGURE_RESTARTS], RESTARTS_MAX);
    if (history->truth.consensus == NULL || !truth_has_ballots(&history->truth) || restarts == 0)
        return 0;
    return duration_of_milliseconds(CEILING_MILLISECONDS + restarts * RESTART_MILLISECONDS)
        .nanoseconds;
}

/* A conditional write is dated at its ballot, and so is a DEL that ends with one. The key's next
 * writes follow. Real nodes show no timestamps. */
static uint64_t dated_ahead(const struct history *history, const struct write_record *write) {
    enum { MILLION = 1000000 };
    uint64_t most = history_ballot_lead(history), dated = write->dated >> TIMESTAMP_LOGICAL_BITS;
    uint64_t ended = history->scenario->world.epoch.milliseconds + write->ended / MILLION;
    return history->truth.is_real
               ? most
               : min_u64(dated - min_u64(dated, ended), most / MILLION) * MILLION;
}

/* How far the timestamps of two writes may be apart against the order in which they were made. One
 * node gives them in order, if its clock follows all that it meets: up to a day ahead. Several do
 * when the later write hears of the earlier one: some owner has acknowledged both, and has lost
 * neither. An update has its timestamp from an owner. */
static uint64_t disorder(const struct history *history, uint32_t earlier_id, uint32_t later_id) {
    const struct write_record *earlier = &history->writes[earlier_id];
    const struct write_record *later = &history->writes[later_id];
    bool owners_overlap =
        earlier->owners != 0 && later->owners != 0 && must_meet(history, earlier_id, later);
    bool is_told = earlier->outcome == WRITE_ACKNOWLEDGED && later->outcome == WRITE_ACKNOWLEDGED &&
                   later->blind && owners_overlap;
    uint64_t day = duration_of_seconds((uint64_t)24 * 60 * 60).nanoseconds;
    uint64_t lead = truth_clock_lead(history, earlier->ended,
                                     later->is_update ? ANY_NODE : later->node, span_of(later));
    bool is_one_clock = earlier->node == later->node && lead <= day && !earlier->is_update &&
                        !later->is_update && !forgot_its_clock(history, earlier, later);
    return is_one_clock || is_told ? 0 : lead + dated_ahead(history, earlier);
}

/* Under a fault a flush may miss a member's clock, or date its deletes late. An update may build on
 * a value from before the flush. */
static bool is_spared_by(const struct history *history, const struct write_record *flush,
                         const struct write_record *write) {
    return flush->spares_from != 0 && write->begun > flush->spares_from && !write->deletes &&
           !write->is_update && history->truth.uptime->fault_at == 0 &&
           truth_clock_skew(history, WHOLE_RUN) < duration_of_seconds(10).nanoseconds;
}

uint64_t history_dated_by(const struct history *history, const struct write_record *write) {
    if (write->rewritten_at <= write->ended || history->keys[write->key].has_ballots)
        return write->ended;
    return promises_least_keyspace(history, write->key).strict ? write->rewritten_at : write->ended;
}

bool history_came_before(const struct history *history, uint32_t earlier, uint32_t later) {
    const struct write_record *first = &history->writes[earlier];
    const struct write_record *second = &history->writes[later];
    if (is_spared_by(history, first, second))
        return true;
    return history_dated_by(history, first) < second->begun && !first->adrift &&
           (second->begun > history_reach(history, earlier) ||
            second->begun - first->ended > disorder(history, earlier, later));
}

uint64_t history_reach(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    uint64_t skew = truth_clock_skew(history, WHOLE_RUN) + dated_ahead(history, write);
    return !write->adrift && write->ended < UINT64_MAX - skew ? write->ended + skew : UINT64_MAX;
}

static void push(struct history *history, uint32_t *depth, uint32_t id) {
    struct write_record *write = &history->writes[id];
    if (write->mark == history->mark)
        return;
    write->mark = history->mark;
    if (*depth == history->stack_capacity) {
        history->stack_capacity *= 2;
        history->stack = realloc(history->stack, history->stack_capacity * sizeof *history->stack);
        CHECK(history->stack != NULL);
    }
    history->stack[(*depth)++] = id;
}

bool history_saw(struct history *history, uint32_t later, uint32_t earlier) {
    uint32_t depth = 0;
    history->mark++;
    push(history, &depth, later);
    while (depth > 0) {
        const struct write_record *write = &history->writes[history->stack[--depth]];
        for (uint32_t i = 0; i < write->seen_count; i++) {
            uint32_t seen = history->seen[write->seen_from + i];
            if (seen == earlier)
                return true;
            /* Ids grow with time: what is older than `earlier` cannot have seen it. */
            if (seen > earlier)
                push(history, &depth, seen);
        }
    }
    return false;
}

/* A round stores a value again under a dot that no earlier context has. The times of rounds are
 * known only in simulated runs with updates. */
static bool may_miss_round(const struct history *history, const struct write_record *write) {
    if (write->blind || !truth_consensus_has_begun(history, write->key))
        return false;
    if (history->updates == NULL || history->truth.is_real)
        return true;
    uint64_t round = truth_consensus_last_round(history, write->key);
    uint64_t timeout = history->scenario->cluster.node.request_timeout.nanoseconds;
    return round != 0 && write->context_at <= round + timeout;
}

bool history_supersedes(struct history *history, uint32_t later, uint32_t earlier) {
    const struct write_record *write = &history->writes[earlier];
    bool may_miss = write->is_rewritten || may_miss_round(history, &history->writes[later]);
    return !may_miss && history_saw(history, later, earlier) &&
           !history_excuses(history, EXCUSE_REPEATED_WRITE, write->is_repeated);
}

bool history_removes(struct history *history, uint32_t deletion, uint32_t value) {
    return history_supersedes(history, deletion, value) ||
           (history->writes[deletion].blind && history_came_before(history, value, deletion));
}

bool history_hid_from(const struct history *history, uint32_t later, uint32_t earlier) {
    const struct write_record *write = &history->writes[later], *value = &history->writes[earlier];
    return write->context_at != 0 && write->key == value->key &&
           spans_overlap(value->hidden, (struct span){write->context_at, write->context_at});
}

bool history_may_cover(struct history *history, uint32_t later, uint32_t earlier) {
    const struct write_record *target = &history->writes[earlier];
    uint32_t depth = 0, steps = 0;
    uint64_t skew = truth_clock_skew(history, WHOLE_RUN);
    history->mark++;
    push(history, &depth, later);
    while (depth > 0) {
        uint32_t id = history->stack[--depth];
        const struct write_record *write = &history->writes[id];
        if (++steps > SEARCH_STEPS_MAX)
            return give_up(history);
        if (write_replaces_earlier(history, write) && write->key == target->key && id != earlier &&
            !history_came_before(history, id, earlier))
            return true;
        if (id != earlier && history_hid_from(history, id, earlier))
            return true;
        if (id < earlier && write->begun + skew < target->begun)
            continue;
        for (uint32_t i = 0; i < write->seen_count; i++) {
            uint32_t seen = history->seen[write->seen_from + i];
            if (seen == earlier)
                return true;
            push(history, &depth, seen);
        }
    }
    return false;
}

/* A delete leaves no value that names it. So every delete that may have taken effect may have taken
 * the write away, and so may its own expiry. */
static bool delete_may_cover(struct history *history, uint32_t id, struct instant now) {
    uint32_t other = history->keys[history->writes[id].key].last_delete;
    for (uint32_t steps = 0; other != 0; steps++) {
        const struct write_record *write = &history->writes[other];
        if (steps > SEARCH_STEPS_MAX)
            return give_up(history);
        if (write->outcome != WRITE_NOT_WRITTEN && write->begun <= now.nanoseconds &&
            (truth_may_have_deleted(history, other) || write->has_expired) &&
            (other == id ? write->has_expired : history_may_cover(history, other, id)))
            return true;
        other = write->previous_delete;
    }
    return false;
}

/* A write that replicas discard as deleted leaves no value that names it either. */
static bool discard_may_cover(struct history *history, uint32_t id) {
    const struct key_record *key = &history->keys[history->writes[id].key];
    uint32_t other = key->below_floor_at != 0 ? key->last_write : 0;
    for (; other != 0; other = history->writes[other].previous) {
        if (history->writes[other].is_below_floor &&
            (other == id || history_may_cover(history, other, id)))
            return true;
    }
    return false;
}

bool history_is_covered(struct history *history, uint32_t id, const struct id_set *ids,
                        struct instant now) {
    for (uint32_t i = 0; i < ids->count; i++) {
        if (ids->ids[i] == id)
            return true;
    }
    for (uint32_t i = 0; i < ids->count; i++) {
        if (history_may_cover(history, ids->ids[i], id))
            return true;
    }
    return delete_may_cover(history, id, now) || discard_may_cover(history, id);
}

uint32_t history_guess_delete(const struct history *history, uint32_t key, uint32_t host) {
    uint32_t found = 0, candidates = 0, found_here = 0;
    for (uint32_t id = history->keys[key].last_open_delete; id != 0;
         id = history->writes[id].previous_open_delete) {
        const struct write_record *write = &history->writes[id];
        if (!write_is_open(write))
            continue;
        found = id;
        candidates++;
        if (write->node == host)
            found_here = id;
    }
    return candidates == 1 ? found : found_here;
}
