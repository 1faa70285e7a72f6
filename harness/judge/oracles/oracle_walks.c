#include "harness/judge/oracles/oracle_walks.h"

#include "harness/judge/ledger/updates.h"
#include "harness/judge/oracles/lone_clocks.h"
#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

#include <stdlib.h>

static const struct id_set NOTHING = {0};

static bool must_be_met(const struct history *history, const struct walk_record *walk,
                        uint32_t id) {
    uint32_t unasked;
    return id != 0 && promises_listing(history, id, walk->begun, &unasked) &&
           !truth_may_miss(history, id, unasked, (struct span){walk->begun, UINT64_MAX});
}

void walk_begin(struct history *history, struct walk_record *walk, struct instant now) {
    if (walk->keys == NULL)
        walk->keys = calloc(history->key_count + 1, sizeof *walk->keys);
    CHECK(walk->keys != NULL);
    walk->begun = now.nanoseconds;
    history->walked_databases |= 1U << walk->database;
    for (uint32_t key = 0; key < history->key_count; key++) {
        const struct key_record *record = &history->keys[key];
        struct walked_key *walked = &walk->keys[key];
        *walked = (struct walked_key){0};
        if (history_key_database(history, key) != walk->database)
            continue;
        for (uint32_t i = 0; i < record->frontier_count; i++) {
            uint32_t id = record->frontier[i];
            if (history->writes[id].outcome != WRITE_ACKNOWLEDGED)
                continue;
            if (history->writes[id].deletes) {
                walked->deletion = id;
                continue;
            }
            walked->latest = id;
            if (!history_is_covered(history, id, &NOTHING, now))
                walked->value = id;
        }
    }
}

/* The command reaches its node, waits for its turn, and gathers and raises the clocks. */
uint64_t walk_spares_from(const struct history *history, const struct walk_record *walk,
                          uint32_t node) {
    if (history->truth.is_real || scenario_has_old_program(history->scenario) ||
        history->truth.uptime->fault_at != 0 ||
        !cluster_was_undisturbed(history, node, walk->begun))
        return 0;
    return walk->begun + history->scenario->cluster.node.request_timeout.nanoseconds +
           2 * (uint64_t)LATENCY_USUAL + history->slack;
}

void walk_deinit(struct walk_record *walk) {
    free(walk->keys);
    walk->keys = NULL;
}

static bool replaces(struct history *history, uint32_t later, uint32_t id) {
    return later != 0 && later != id &&
           (history_supersedes(history, later, id) ||
            (history->writes[later].blind && history_came_before(history, id, later)));
}

/* Whether some write may have given the key a value that `deletion` (0: none) has not removed. */
static bool may_have_value(struct history *history, uint32_t key, uint32_t deletion) {
    if (history->keys[key].last_update != 0)
        return true;
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        if (history->writes[id].deletes || history->writes[id].outcome == WRITE_NOT_WRITTEN)
            continue;
        if (!replaces(history, deletion, id))
            return true;
    }
    return false;
}

void walk_show(struct history *history, struct walk_record *walk, struct bytes text,
               struct instant now) {
    struct named found = history_find_name(history, (struct key_name){text, walk->database});
    uint32_t key = found.id;
    int size = (int)text.size;
    const char *name = (const char *)text.data;
    if (!found.is_named || !may_have_value(history, key, 0)) {
        history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now),
                     "%s showed %.*s, which nobody has written", walk->command, size, name);
        return;
    }
    struct walked_key *walked = &walk->keys[key];
    if (walked->is_shown && !walk->may_repeat)
        history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .key = named(key)),
                     "%s showed %.*s twice", walk->command, size, name);
    walked->is_shown = true;
    if (must_be_met(history, walk, walked->deletion) &&
        !may_have_value(history, key, walked->deletion))
        history_fail(history, VIOLATION(ORACLE_REGULAR_READS, now, .writes = {walked->deletion}),
                     "a %s that began at %.6f s showed %.*s, which #%u had deleted before",
                     walk->command, (double)walk->begun / 1e9, size, name, walked->deletion);
}

void walk_end(struct history *history, const struct walk_record *walk, struct instant now) {
    for (uint32_t key = 0; key < history->key_count; key++) {
        const struct walked_key *walked = &walk->keys[key];
        uint32_t last = walked->value != 0 ? walked->value : walked->deletion;
        bool is_judged = must_be_met(history, walk, last);
        history->figures[FIGURE_KEYS_SCANNED] += last != 0;
        history->figures[FIGURE_KEYS_SCANNED_JUDGED] += is_judged;
        if (walked->is_shown || walked->value == 0 || !is_judged ||
            history_is_covered(history, walked->value, &NOTHING, now))
            continue;
        struct buffer text = {0};
        history_key_text(history, key, &text);
        history_fail(history, VIOLATION(ORACLE_REGULAR_READS, now, .writes = {walked->value}),
                     "a %s that began at %.6f s skipped %.*s, which #%u had written before and "
                     "nobody has deleted",
                     walk->command, (double)walk->begun / 1e9, (int)text.size,
                     (const char *)text.data, walked->value);
        buffer_deinit(&text);
    }
}

/* Whether this clock is past every deadline of each value that any node has stored under the key,
 * unless one of the two writes has replaced it. The owner of a linearizable key has its own
 * clock. */
static bool has_expired(struct history *history, uint32_t key, uint64_t clock,
                        const uint32_t replacing[2]) {
    if (history->updates == NULL || !truth_follows_stores(&history->truth) ||
        key_is_rewritten(&history->keys[key]))
        return false;
    const struct key_generations *of_key = &history->updates->generations.keys[key];
    for (uint32_t i = 0; i < of_key->all.count; i++) {
        uint32_t id = of_key->all.items[i]->write;
        if (clock <= of_key->all.items[i]->latest_deadline &&
            (id == 0 ||
             !(replaces(history, replacing[0], id) || replaces(history, replacing[1], id))))
            return false;
    }
    return of_key->deadlines.count > 0;
}

/* DBSIZE adds up the counts of the Merkle trees. A value that a node has lost without knowing it
 * stays in them until a scrub, beside the key's next value. If a replica without that loss has to
 * answer, the trees differ, and the keys are walked. */
static uint32_t count_left_in_trees(const struct history *history, const struct walk_record *walk,
                                    uint32_t key) {
    struct hidden_values hidden = truth_hidden_values(history, key);
    uint32_t id = history->keys[key].last_write, unasked;
    if (hidden.nodes > 0 && id != 0 && promises_listing(history, id, walk->begun, &unasked) &&
        hidden.nodes + unasked < node_set_count(history_owners_of(history, key)))
        return 0;
    return hidden.most;
}

void walk_count(struct history *history, const struct walk_record *walk, uint32_t node,
                int64_t count, struct instant now) {
    uint32_t least = 0, most = 0;
    uint64_t clock = history->updates == NULL ? 0
                                              : wall_clocks_range(&history->updates->clocks, node,
                                                                  walk->begun, now.nanoseconds)
                                                    .least;
    for (uint32_t key = 0; key < history->key_count; key++) {
        const struct walked_key *walked = &walk->keys[key];
        if (history_key_database(history, key) != walk->database)
            continue;
        least += must_be_met(history, walk, walked->value) &&
                 !history_is_covered(history, walked->value, &NOTHING, now);
        const uint32_t replacing[] = {
            must_be_met(history, walk, walked->deletion) ? walked->deletion : 0,
            must_be_met(history, walk, walked->latest) ? walked->latest : 0};
        most += may_have_value(history, key, replacing[0]) &&
                !has_expired(history, key, clock, replacing);
        most += count_left_in_trees(history, walk, key);
    }
    if (count < least || count > most)
        history_fail(history, VIOLATION(ORACLE_REGULAR_READS, now),
                     "DBSIZE gave %lld, and since %.6f s there were between %u and %u keys",
                     (long long)count, (double)walk->begun / 1e9, least, most);
}

/* A page may need any replica of any partition. */
void walk_fail(struct history *history, const struct walk_record *walk, uint32_t node,
               struct bytes error, struct instant now) {
    uint64_t timeout = history->scenario->cluster.node.request_timeout.nanoseconds;
    if (now.nanoseconds - walk->begun >= timeout && obstacles_slow_down_pages(history->scenario))
        return;
    if (bytes_start_with(error, bytes_of_text("-UNAVAILABLE")) &&
        !clock_may_stand_alone(history, node, walk->begun) &&
        cluster_was_undisturbed(history, node, walk->begun))
        history_fail(history, VIOLATION(ORACLE_AVAILABILITY, now, .node = named(node)),
                     "a %s that began at %.6f s failed, although all members were linked and in "
                     "sync: %.*s",
                     walk->command, (double)walk->begun / 1e9, (int)error.size,
                     (const char *)error.data);
}

static bool has_write_since(const struct history *history, const struct walk_record *walk,
                            uint32_t last) {
    for (uint32_t id = last; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (!write->deletes && write->outcome != WRITE_NOT_WRITTEN &&
            (write->outcome == WRITE_UNDER_WAY || write->adrift || write->ended >= walk->begun))
            return true;
    }
    return false;
}

/* A flush leaves a key that is written meanwhile, with the value that the write has built on. In a
 * linearizable keyspace, an increment or a new deadline is such a write too. */
static bool may_be_spared(const struct history *history, const struct walk_record *walk,
                          uint32_t key) {
    return has_write_since(history, walk, history->keys[key].last_write) ||
           (truth_consensus_has_begun(history, key) &&
            has_write_since(history, walk, history->keys[key].last_update));
}

/* Another delete or an expiry may have come first, and then the flush has found nothing. */
bool walk_has_flushed(const struct history *history, const struct walk_record *walk, uint32_t id) {
    uint32_t key = history->writes[id].key;
    return history->keys[key].last_delete == id &&
           must_be_met(history, walk, walk->keys[key].value) && !may_be_spared(history, walk, key);
}
