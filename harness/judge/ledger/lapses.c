/* When a deadline that has passed counts no more.
 *
 * A value counts as deleted once some clock has reached a deadline that it has had, because a copy
 * may still show that one. When every copy has a later deadline or none, the value is alive again,
 * as soon as no request can be under way that has read the old one.
 *
 *     SET EX 2 --- PERSIST everywhere --- 2 s: counts as deleted --- timeouts are over: must stay
 */
#include "harness/judge/ledger/updates.h"

enum { LOOK_EVERY = 100 * 1000 * 1000 };

/* UINT64_MAX: no copy has one. */
static uint64_t least_deadline(const struct ledger *ledger, const struct version *version,
                               bool *is_shown) {
    const struct ledger_key *key = &ledger->keys[version->key];
    uint64_t least = UINT64_MAX;
    *is_shown = false;
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        const struct holding *holding = generation_held_by(version->generation, copy);
        *is_shown |= holding != NULL;
        if (holding != NULL && holding->dating.deadline != 0 && holding->dating.deadline < least)
            least = holding->dating.deadline;
    }
    return least;
}

static void set_expired(struct history *history, struct generation *generation, bool has_expired) {
    generation->has_expired = has_expired;
    if (generation->write != 0)
        history->writes[generation->write].has_expired = has_expired;
}

void lapses_note_store(struct history *history, const struct ledger *ledger, uint32_t key,
                       uint64_t now) {
    struct updates *updates = history->updates;
    for (uint32_t i = 0; i < ledger->keys[key].open.count; i++) {
        struct version *version = ledger->keys[key].open.items[i];
        struct generation *generation = version->generation;
        if (generation == NULL || !generation->has_had_deadline || generation->tips.count == 0)
            continue;
        bool is_shown;
        uint64_t least = least_deadline(ledger, version, &is_shown);
        if (version->least_deadline != least)
            version->redated_at = now;
        version->least_deadline = least;
        if (version->has_lapsed && least <= updates->clocks.highest_of_all)
            set_expired(history, generation, true);
    }
}

static uint64_t longest_timeout(const struct scenario *scenario) {
    uint64_t longest = scenario->cluster.node.request_timeout.nanoseconds;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (scenario->groups[i].timeout.nanoseconds > longest)
            longest = scenario->groups[i].timeout.nanoseconds;
    }
    return longest;
}

/* True when only the timeouts are not over yet. All else changes only when the key is stirred. */
static bool look_at(struct history *history, struct version *version, uint64_t now) {
    const struct updates *updates = history->updates;
    struct generation *generation = version->generation;
    bool is_shown;
    if (!generation->has_expired || history->writes[generation->write].is_repeated ||
        version->is_excused || !node_set_is_empty(version_nodes(version, COPY_DISCARDED)) ||
        least_deadline(history->ledger, version, &is_shown) <= updates->clocks.highest_of_all ||
        !is_shown)
        return false;
    if (now - version->redated_at <= longest_timeout(history->scenario))
        return true;
    set_expired(history, generation, false);
    version->has_lapsed = true;
    history->keys[version->key].revived_at = history->writes[generation->write].hidden.until = now;
    return false;
}

/* True when it needs another look. Only versions that an update may have extended are followed. */
static bool look_at_key(struct history *history, uint32_t key, uint64_t now) {
    const struct ledger *ledger = history->ledger;
    bool waits = false;
    for (uint32_t i = 0; i < ledger->keys[key].open.count; i++) {
        struct version *version = ledger->keys[key].open.items[i];
        if (version->least_deadline != 0 && ledger_is_current(ledger, version))
            waits |= look_at(history, version, now);
    }
    return waits;
}

void lapses_note_time(struct history *history, uint64_t now) {
    struct generations *generations = &history->updates->generations;
    if (now < history->updates->next_look)
        return;
    history->updates->next_look = now + LOOK_EVERY;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < generations->stirred.count; i++) {
        uint32_t key = generations->stirred.items[i];
        generations->keys[key].is_stirred = look_at_key(history, key, now);
        if (generations->keys[key].is_stirred)
            generations->stirred.items[kept++] = key;
    }
    generations->stirred.count = kept;
}
