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

/* NOLINTBEGIN(bugprone-sizeof-expression): the items of the list are pointers. */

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
        if (version->least_deadline == 0)
            *LIST_ADD(&updates->redated) = version;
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

static void look_at(struct history *history, struct version *version, uint64_t now) {
    const struct updates *updates = history->updates;
    struct generation *generation = version->generation;
    bool is_shown;
    if (!generation->has_expired || history->writes[generation->write].is_repeated ||
        version->is_excused || !node_set_is_empty(version_nodes(version, COPY_DISCARDED)) ||
        now - version->redated_at <= longest_timeout(history->scenario) ||
        least_deadline(updates->ledger, version, &is_shown) <= updates->clocks.highest_of_all ||
        !is_shown)
        return;
    set_expired(history, generation, false);
    version->has_lapsed = true;
    history->keys[version->key].revived_at = history->writes[generation->write].hidden.until = now;
}

void lapses_note_time(struct history *history, uint64_t now) {
    struct updates *updates = history->updates;
    if (now < updates->next_look)
        return;
    updates->next_look = now + LOOK_EVERY;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < updates->redated.count; i++) {
        struct version *version = updates->redated.items[i];
        if (!ledger_is_current(updates->ledger, version))
            continue;
        updates->redated.items[kept++] = version;
        look_at(history, version, now);
    }
    updates->redated.count = kept;
}

/* NOLINTEND(bugprone-sizeof-expression) */
