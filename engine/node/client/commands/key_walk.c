#include "engine/node/client/commands/key_walk.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/data/merkle.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/listing/key_page.h"
#include "engine/redis/glob.h"

/* An operation on a key has the index 1 + its offset in `pending`. */
enum { INDEX_OF_PAGE = 0 };
/* Replicas mostly differ by writes that are under way, which the next count finds done. */
enum { COUNT_ROUNDS_MAX = 4 };
/* A SCAN looks at so many keys of other databases before it answers with too few of its own. */
enum { SCAN_SKIPPED_MAX = 4096 };

struct key_walk {
    enum walk_purpose purpose;
    uint64_t sequence;
    struct buffer pattern;
    uint32_t databases, count;
    uint8_t hidden_types;
    struct partition_set *only; /* null: all partitions */

    uint32_t first_position, position; /* with `key`: where the next page begins */
    struct buffer key;
    bool has_page, is_at_end;
    uint32_t counts_left; /* how often the replicas may yet be asked for counts before pages */

    struct buffer pending; /* of the page: (r, key) of what is to be read */
    size_t submitted;      /* so many of these bytes */
    uint32_t under_way;
    bool is_submitting; /* a result that arrives meanwhile must not submit more */

    struct buffer found; /* bulk strings */
    uint64_t found_counts[DATABASES_MAX], found_count;
    uint32_t skipped;              /* keys of other databases */
    uint32_t seen;                 /* keys of its own */
    enum operation_status failure; /* of the first operation that failed */
    struct buffer reason;
};

void key_walk_destroy(struct key_walk *walk) {
    if (walk == NULL)
        return;
    buffer_deinit(&walk->pattern);
    buffer_deinit(&walk->key);
    buffer_deinit(&walk->pending);
    buffer_deinit(&walk->found);
    buffer_deinit(&walk->reason);
    memory_release(walk->only);
    memory_release(walk);
}

bool key_walk_is_for(const struct session *session, uint64_t sequence) {
    return session->walk != NULL && session->walk->sequence == sequence;
}

bool key_walk_is_partial(const struct session *session) {
    return session->walk->only != NULL;
}

uint64_t key_walk_found_bytes(const struct session *session) {
    return session->walk == NULL ? 0 : session->walk->found.size;
}

/* --- which keyspaces -------------------------------------------------------------------------- */

/* Of those that have keys which begin with both. */
static uint32_t keyspaces_of_prefixes(const struct session *session, uint32_t databases,
                                      struct bytes one, struct bytes other) {
    struct bytes prefix = one.size > other.size ? one : other;
    if (!bytes_start_with(prefix, one) || !bytes_start_with(prefix, other))
        return 0;
    uint32_t keyspaces = 0;
    for (uint8_t database = 0; databases >> database != 0; database++) {
        if (!databases_have(databases, database))
            continue;
        struct key_scope keys = key_scope_of((struct key_name){prefix, database});
        for (uint32_t i = 0; i < session->config->keyspace_count; i++) {
            const struct keyspace_config *candidate = &session->config->keyspaces[i];
            keys.prefix = bytes_start_with(candidate->prefix, prefix) ? candidate->prefix : prefix;
            if (key_scope_covers(keyspace_scope(candidate), keys) &&
                keyspace_compare(node_keyspace_at(session->node, keys), candidate) == 0)
                keyspaces |= 1u << i;
        }
    }
    return keyspaces;
}

uint32_t key_walk_keyspaces(const struct session *session, const struct walk_plan *plan) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < session->user->pattern_count; i++)
        keyspaces |= keyspaces_of_prefixes(session, plan->databases, glob_prefix(plan->pattern),
                                           glob_prefix(session->user->patterns[i]));
    for (uint32_t i = 0; plan->purpose == WALK_FLUSH && i < session->config->keyspace_count; i++)
        keyspaces &= ~((uint32_t)session->config->keyspaces[i].survives_flush << i);
    return keyspaces;
}

/* --- results ---------------------------------------------------------------------------------- */

static void fail(struct key_walk *walk, enum operation_status status, const char *reason) {
    if (walk->failure != OPERATION_OK)
        return;
    walk->failure = status;
    text_append(&walk->reason, reason != NULL ? reason : "");
}

/* A reply must be whole before it is sent, so it is limited as that of MGET is. */
static void show(struct session *session, struct key_walk *walk, struct key_name key) {
    walk->found_count++;
    walk->found_counts[key.database]++;
    if (walk->purpose == WALK_COUNT)
        return;
    uint64_t most = budget_replies_share(node_budget(session->node));
    if (most > session->config->client_output_bytes_max)
        most = session->config->client_output_bytes_max;
    if (walk->found.size > most && walk->found.size > KEY_WALK_ROOM) {
        fail(walk, OPERATION_REFUSED,
             "the keys together are more than this node keeps for a client: use SCAN");
        return;
    }
    size_t before = walk->found.size;
    resp_put_bulk(&walk->found, key.name);
    session->gathered += walk->found.size - before;
}

static bool shows_type(const struct key_walk *walk, enum value_type type) {
    return (walk->hidden_types >> type & 1) == 0;
}

/* A page has no types, and only ballots make anything but strings. */
static bool needs_type(const struct session *session, const struct key_walk *walk,
                       struct key_name key) {
    return walk->hidden_types != 0 &&
           (cluster_has_ballots(session->node) ||
            node_keyspace_at(session->node, key_scope_of(key))->linearizable);
}

static bool is_shown(const struct session *session, const struct key_walk *walk,
                     const struct operation_result *result) {
    bool exists = result->object == NULL ? result->existed : object_winner(result->object) != NULL;
    return exists && (walk->hidden_types == 0 ||
                      shows_type(walk, key_plan_state(session, result, false).type));
}

static bool is_wanted(const struct session *session, const struct key_walk *walk,
                      struct key_name key) {
    if (!databases_have(walk->databases, key.database))
        return false;
    if (walk->only != NULL &&
        !partition_set_has(walk->only, partition_of_slot(slot_of_name(key.name),
                                                         session->config->partition_count)))
        return false;
    return glob_matches(buffer_bytes(&walk->pattern), key.name, false) &&
           user_has_key(session->user, key);
}

static void add_pending(struct session *session, struct key_walk *walk,
                        const struct paged_key *paged) {
    buffer_clear(&session->scratch);
    full_key_append(paged->key, &session->scratch);
    buffer_put_u8(&walk->pending, paged->r);
    buffer_put_bytes(&walk->pending, buffer_bytes(&session->scratch));
}

static void pass_other_partitions(const struct session *session, struct key_walk *walk) {
    if (walk->only == NULL || walk->is_at_end)
        return;
    uint32_t from = walk->position / MERKLE_LEAVES, end = session->config->partition_count;
    uint32_t next = partition_set_next(walk->only, from, end);
    if (next == from)
        return;
    walk->position = next * MERKLE_LEAVES;
    walk->is_at_end = next == end;
    buffer_clear(&walk->key);
}

static void take_page(struct session *session, struct key_walk *walk, const struct key_page *page) {
    buffer_clear(&walk->pending);
    walk->submitted = 0;
    for (uint32_t i = 0; i < page->count; i++) {
        const struct paged_key *paged = &page->keys[i];
        bool is_own = databases_have(walk->databases, paged->key.database);
        walk->seen += is_own;
        walk->skipped += !is_own;
        if (!is_wanted(session, walk, paged->key))
            continue;
        if (paged->state == PAGED_UNSETTLED || needs_type(session, walk, paged->key)) {
            add_pending(session, walk, paged);
        } else if (paged->state == PAGED_LIVE && shows_type(walk, VALUE_STRING)) {
            show(session, walk, paged->key);
        }
    }
    CHECK(walk->pending.size < 1u << SESSION_TAG_BITS);
    walk->has_page = true;
    walk->is_at_end = page->is_last;
    walk->position = page->next_position;
    buffer_clear(&walk->key);
    buffer_append(&walk->key, page->next_key);
    pass_other_partitions(session, walk);
}

static void take_counts(const struct session *session, struct key_walk *walk,
                        const struct key_counts *counts) {
    for (uint32_t i = 0; i < DATABASES_MAX; i++)
        walk->found_counts[i] += databases_have(walk->databases, i) ? counts->of_database[i] : 0;
    *walk->only = counts->left;
    walk->counts_left = counts->counted_count > 0 ? walk->counts_left - 1 : 0;
    walk->has_page = true;
    pass_other_partitions(session, walk);
}

/* The operation on the pending key at this offset; moves the offset behind it. */
static struct operation pending_at(const struct session *session, const struct key_walk *walk,
                                   size_t *offset) {
    struct reader reader =
        reader_of(bytes_slice(buffer_bytes(&walk->pending), *offset, walk->pending.size - *offset));
    uint8_t r = reader_u8(&reader);
    struct operation operation = session_operation(OPERATION_GET, reader_bytes(&reader));
    CHECK(!reader.failed);
    /* A linearizable keyspace takes no smaller R, even with fewer hosts than replicas. */
    if (!node_keyspace_of(session->node, operation.key)->linearizable)
        operation.r = r;
    *offset = walk->pending.size - reader.left;
    return operation;
}

static void take_result(struct session *session, struct key_walk *walk, uint32_t index,
                        const struct operation_result *result) {
    if (result->status != OPERATION_OK) {
        fail(walk, result->status, result->reason);
    } else if (result->counts != NULL) {
        take_counts(session, walk, result->counts);
    } else if (index == INDEX_OF_PAGE) {
        take_page(session, walk, result->page);
    } else if (is_shown(session, walk, result)) {
        size_t offset = index - 1;
        show(session, walk, full_key_split(pending_at(session, walk, &offset).key));
    }
}

/* --- the reply -------------------------------------------------------------------------------- */

void key_walk_put_found(const struct session *session, struct buffer *out) {
    resp_put_array(out, session->walk->found_count);
    buffer_append(out, buffer_bytes(&session->walk->found));
}

uint64_t key_walk_found_count(const struct session *session, uint8_t database) {
    return session->walk->found_counts[database];
}

static void put_failure(struct key_walk *walk, struct buffer *out) {
    buffer_put_u8(&walk->reason, 0);
    command_put_failure(out, walk->failure, (const char *)walk->reason.data, false);
}

static void reply(struct session *session, const struct call *call) {
    struct key_walk *walk = session->walk;
    struct reply_slot *slot = reply_queue_slot(&session->queue, walk->sequence);
    struct buffer *out = session_open_reply(session, slot);
    struct operation_result result = {.cursor = walk->is_at_end ? 0 : walk->position};
    if (walk->failure == OPERATION_OK)
        call->command->put(session, call, &result, out);
    else
        put_failure(walk, out);
    session->gathered -= walk->found.size;
    session->walk = NULL;
    key_walk_destroy(walk);
    session_close_reply(session, slot);
}

/* --- submitting ------------------------------------------------------------------------------- */

static bool skips_on(const struct key_walk *walk) {
    return walk->skipped > 0 && walk->skipped < SCAN_SKIPPED_MAX && walk->seen < walk->count;
}

static bool wants_page(const struct key_walk *walk) {
    bool has_cursor = walk->position != walk->first_position && walk->key.size == 0;
    return !walk->is_at_end && !(walk->purpose == WALK_SCAN && has_cursor && !skips_on(walk));
}

static void submit_page(struct session *session, struct key_walk *walk) {
    struct operation page = session_operation(OPERATION_LIST, buffer_bytes(&walk->key));
    page.cursor = walk->position;
    if (walk->counts_left > 0) {
        page.kind = OPERATION_COUNT;
        page.partitions = walk->only;
    }
    /* A SCAN that has stopped within a leaf needs only the rest of it. */
    page.count = walk->purpose == WALK_SCAN && walk->key.size > 0 ? 0 : walk->count;
    if (walk->purpose == WALK_SCAN && skips_on(walk))
        page.count = min_u32(walk->count + walk->skipped, KEY_WALK_PAGE_KEYS);
    page.keyspaces =
        key_walk_keyspaces(session, &(struct walk_plan){.purpose = walk->purpose,
                                                        .pattern = buffer_bytes(&walk->pattern),
                                                        .databases = walk->databases});
    /* A SCAN counts the keys that it passes over. */
    if (walk->purpose == WALK_KEYS && walk->pattern.size <= GLOB_BYTES_MAX)
        page.value = glob_prefix(buffer_bytes(&walk->pattern));
    page.yields = walk->has_page;
    walk->under_way++;
    session_submit(session, walk->sequence, INDEX_OF_PAGE, &page);
}

static void submit_key(struct session *session, struct key_walk *walk) {
    uint32_t index = (uint32_t)walk->submitted + 1;
    struct operation operation = pending_at(session, walk, &walk->submitted);
    walk->under_way++;
    session_submit(session, walk->sequence, index, &operation);
}

/* False when the walk must wait, or is over. */
static bool submit_next(struct session *session, struct key_walk *walk) {
    uint32_t most = KEY_WALK_READS_MAX;
    /* A walk alone must not overload a node that allows few requests. */
    if (most > session->config->requests_max / 2)
        most = session->config->requests_max / 2;
    if (walk->failure != OPERATION_OK || (walk->under_way > 0 && walk->under_way >= most))
        return false;
    if (walk->submitted < walk->pending.size)
        submit_key(session, walk);
    else if (walk->under_way == 0 && wants_page(walk))
        submit_page(session, walk);
    else
        return false;
    return true;
}

static void go_on(struct session *session, const struct call *call) {
    struct key_walk *walk = session->walk;
    if (walk->is_submitting)
        return;
    walk->is_submitting = true;
    /* Ends: a page has only so many keys, and no page but the first completes at once. */
    while (submit_next(session, walk))
        continue;
    walk->is_submitting = false;
    if (walk->under_way == 0)
        reply(session, call);
}

void key_walk_take(struct session *session, const struct call *call,
                   const struct operation_result *result) {
    session->walk->under_way--;
    take_result(session, session->walk, call->ended, result);
    go_on(session, call);
}

void key_walk_begin(struct session *session, const struct call *call,
                    const struct walk_plan *plan) {
    CHECK(session->walk == NULL);
    struct key_walk *walk = memory_allocate_zeroed(1, sizeof *walk);
    *walk = (struct key_walk){.purpose = plan->purpose,
                              .sequence = call->sequence,
                              .databases = plan->databases,
                              .count = plan->count,
                              .hidden_types = plan->hidden_types,
                              .first_position = plan->position,
                              .position = plan->position};
    buffer_append(&walk->pattern, plan->pattern);
    if (plan->purpose == WALK_COUNT && user_has_every_key(session->user) &&
        cluster_allows(session->node, PROTOCOL_DEFAULTS))
        walk->counts_left = COUNT_ROUNDS_MAX;
    if (plan->only != NULL || walk->counts_left > 0) {
        walk->only = memory_allocate(sizeof *walk->only);
        *walk->only = plan->only != NULL ? *plan->only : partition_set_of_all();
        pass_other_partitions(session, walk);
        walk->first_position = walk->position;
    }
    session->walk = walk;
    go_on(session, call);
}
