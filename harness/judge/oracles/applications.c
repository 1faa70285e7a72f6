#include "harness/judge/oracles/applications.h"

#include "engine/base/id_map.h"
#include "harness/base/sparse_array.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/truth/kept_changes.h"

struct holder {
    uint32_t key, client, write;
    uint64_t until;
};

struct key_use {
    uint32_t admitted; /* by its rate limit */
    uint32_t renewal;  /* the acknowledged write that last gave the session its time; 0: none */
};

struct applications {
    struct id_map known; /* from a key and a client to the write that it knows, as a pointer */
    LIST_OF(struct holder) holders;
    struct key_use keys[];
};

struct applications *applications_create(uint32_t key_count) {
    return sparse_array_create(1, sizeof(struct applications) + key_count * sizeof(struct key_use));
}

void applications_destroy(struct applications *applications) {
    id_map_deinit(&applications->known);
    LIST_DEINIT(&applications->holders);
    sparse_array_destroy(applications);
}

static const struct client_group *group_of(const struct history *history, uint32_t client) {
    return &history->scenario->groups[history->client_group[client]];
}

static uint32_t id_of(const struct history *history, const struct write_record *write) {
    return (uint32_t)(write - history->writes);
}

/* By its client's clock. */
static uint64_t lasts_until(const struct write_record *write) {
    return write->ttl == 0 ? UINT64_MAX
                           : write->begun + duration_of_milliseconds(write->ttl).nanoseconds;
}

/* --- updates and carts ------------------------------------------------------------------------ */

static uint64_t pair(uint32_t key, uint32_t client) {
    return (uint64_t)key << 32U | client;
}

static void learn(struct history *history, uint32_t key, uint32_t client, uint32_t id) {
    struct id_map *known = &history->applications->known;
    if (id != 0 && !group_of(history, client)->preloads)
        id_map_put(known, pair(key, client), (void *)(uintptr_t)id); // NOLINT(*-int-to-ptr)
    else if (id_map_get(known, pair(key, client)) != NULL)
        id_map_remove(known, pair(key, client));
}

static void report_discarded(struct history *history, uint32_t id, const struct id_set *live,
                             struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct buffer key = {0};
    figure_witness_count(history, (struct witness){.figure = FIGURE_UPDATES_DISCARDED,
                                                   .client = write->client,
                                                   .write = id,
                                                   .at = now.nanoseconds});
    if (history->verdict.failed || !history_demands(history, ORACLE_LOST_CONCURRENCY))
        return;
    history_key_text(history, write->key, &key);
    history_fail(
        history,
        VIOLATION(ORACLE_LOST_CONCURRENCY, now, .writes = {id, live->count > 0 ? live->ids[0] : 0}),
        "write #%u to %.*s was acknowledged at %.6f s, and last-write-wins discarded it "
        "for a write whose client had not seen it",
        id, (int)key.size, (const char *)key.data, (double)write->completed / 1e9);
    buffer_deinit(&key);
}

void applications_end_key(struct history *history, uint32_t key, const struct id_set *live,
                          struct instant now) {
    kept_changes_mark(history, key, live);
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        const struct client_group *group = group_of(history, write->client);
        if (write->outcome != WRITE_ACKNOWLEDGED || !write_is_change(history, write) ||
            group->preloads || write->is_stored || write->mark == history->mark)
            continue;
        if (group->application == APPLICATION_CART)
            figure_witness_count(history, (struct witness){.figure = FIGURE_CART_ITEMS_MISSING,
                                                           .client = write->client,
                                                           .write = id,
                                                           .at = now.nanoseconds});
        if (history->keys[key].has_blind_write && !write->is_lost)
            report_discarded(history, id, live, now);
    }
}

/* --- rate limits and locks -------------------------------------------------------------------- */

static void count_request(struct history *history, const struct write_record *write,
                          const struct shown *reply) {
    uint32_t limit = group_of(history, write->client)->limit;
    uint32_t *admitted = &history->applications->keys[write->key].admitted;
    if (write->amount <= 0 || !reply->is_number || reply->sum > limit)
        return;
    history_count(history, write->client, FIGURE_RATE_LIMIT_ADMITTED, 1);
    if (++*admitted <= limit)
        return;
    figure_witness_raise(history,
                         (struct witness){.figure = FIGURE_RATE_LIMIT_OVERSHOOT_MAX,
                                          .client = write->client,
                                          .write = id_of(history, write),
                                          .at = write->ended},
                         *admitted - limit);
}

/* Forgets whose lease is over, and the one who lets go by this write. */
static void drop_holders(struct applications *applications, const struct write_record *write,
                         uint64_t now) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < applications->holders.count; i++) {
        struct holder holder = applications->holders.items[i];
        if (holder.until > now && (holder.key != write->key || holder.client != write->client))
            applications->holders.items[kept++] = holder;
    }
    applications->holders.count = kept;
}

static void grant_lock(struct history *history, const struct write_record *write, uint64_t now) {
    struct applications *applications = history->applications;
    uint32_t id = id_of(history, write), rival = 0;
    drop_holders(applications, write, now);
    for (uint32_t i = 0; i < applications->holders.count; i++) {
        if (applications->holders.items[i].key == write->key)
            rival = applications->holders.items[i].write;
    }
    history_count(history, write->client, FIGURE_LOCKS_GRANTED, 1);
    if (rival != 0 && lasts_until(write) > now)
        figure_witness_count(history, (struct witness){.figure = FIGURE_LOCKS_HELD_TWICE,
                                                       .client = write->client,
                                                       .write = id,
                                                       .rival = rival,
                                                       .at = now});
    *LIST_ADD(&applications->holders) =
        (struct holder){write->key, write->client, id, lasts_until(write)};
}

/* A holder that is paused cannot see its lease end, and goes on with its work when it wakes. */
void applications_note_pause(struct history *history, uint32_t client, bool is_paused,
                             struct instant now) {
    for (uint32_t i = 0; i < history->applications->holders.count; i++) {
        struct holder *holder = &history->applications->holders.items[i];
        if (holder->client == client && holder->until > now.nanoseconds)
            holder->until = is_paused ? UINT64_MAX : lasts_until(&history->writes[holder->write]);
    }
}

/* --- sessions --------------------------------------------------------------------------------- */

/* Whether a write in this chain may have come after the renewal, and ended the session by now. No
 * client waits longer than `patience`, so earlier writes had ended before the renewal began. */
static bool may_have_ended(const struct history *history, uint32_t id,
                           const struct write_record *renewal, uint64_t now) {
    uint64_t patience = 0;
    for (uint32_t i = 0; i < history->scenario->group_count; i++) {
        uint64_t timeout = history->scenario->groups[i].timeout.nanoseconds;
        patience = timeout > patience ? timeout : patience;
    }
    for (; id != 0 && history->writes[id].begun + patience >= renewal->begun;
         id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_NOT_WRITTEN && write->ended >= renewal->begun &&
            (write->deletes || lasts_until(write) <= now))
            return true;
    }
    return false;
}

/* A session that has ended counts once, until it is renewed. */
static void check_session(struct history *history, uint32_t key, uint32_t client, uint64_t begun,
                          bool exists, uint64_t now) {
    struct key_use *use = &history->applications->keys[key];
    const struct write_record *renewal = &history->writes[use->renewal];
    if (use->renewal == 0 || renewal->ended >= begun || lasts_until(renewal) <= now ||
        may_have_ended(history, history->keys[key].last_write, renewal, now) ||
        may_have_ended(history, history->keys[key].last_update, renewal, now))
        return;
    history_count(history, client, FIGURE_SESSION_CHECKS, 1);
    if (exists)
        return;
    figure_witness_count(history, (struct witness){.figure = FIGURE_SESSIONS_ENDED_EARLY,
                                                   .client = client,
                                                   .write = use->renewal,
                                                   .at = now});
    use->renewal = 0;
}

static void use_session(struct history *history, uint32_t id, const struct write_answer *answer,
                        uint64_t now) {
    const struct write_record *write = &history->writes[id];
    if (write->action == ACTION_GETEX)
        check_session(history, write->key, write->client, write->begun, answer->shown.exists, now);
    if (write->outcome == WRITE_ACKNOWLEDGED && write->ttl != 0 && !write->leaves_deadline)
        history->applications->keys[write->key].renewal = id;
}

/* --- what the history is told ----------------------------------------------------------------- */

void applications_begin_write(struct history *history, uint32_t id) {
    struct write_record *write = &history->writes[id];
    write->builds_on = (uint32_t)(uintptr_t)id_map_get(&history->applications->known,
                                                       pair(write->key, write->client));
    if (write->deletes)
        drop_holders(history->applications, write, write->begun);
}

void applications_end_write(struct history *history, uint32_t id, const struct write_answer *answer,
                            struct instant now) {
    const struct write_record *write = &history->writes[id];
    enum application application = group_of(history, write->client)->application;
    if (application == APPLICATION_SESSION)
        use_session(history, id, answer, now.nanoseconds);
    if (write->outcome != WRITE_ACKNOWLEDGED)
        return;
    if (action_is(write->action, ACTION_SHOWS))
        history->writes[id].builds_on = answer->shown.write;
    if (action_is(write->action, ACTION_MINTS))
        learn(history, write->key, write->client, write->deletes ? 0 : id);
    history->judged[ORACLE_LOST_CONCURRENCY] += write_is_change(history, write);
    if (application == APPLICATION_CART && write_is_change(history, write))
        history_count(history, write->client, FIGURE_CART_ITEMS_ADDED, 1);
    if (application == APPLICATION_RATE_LIMIT)
        count_request(history, write, &answer->shown);
    if (application == APPLICATION_LOCK && write->action == ACTION_SETNX)
        grant_lock(history, write, now.nanoseconds);
}

void applications_end_read(struct history *history, const struct read_record *read,
                           const struct id_set *ids, struct instant now) {
    uint32_t newest = 0;
    for (uint32_t i = 0; i < ids->count; i++)
        newest = ids->ids[i] > newest ? ids->ids[i] : newest;
    learn(history, read->key, read->client, newest);
    if (group_of(history, read->client)->application == APPLICATION_SESSION)
        check_session(history, read->key, read->client, read->begun,
                      ids->count > 0 || read->shown.exists, now.nanoseconds);
}
