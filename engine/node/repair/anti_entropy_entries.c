/* The entries that differ: this node's go to the peer, and what comes from there is merged. */
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/anti_entropy.h"
#include "engine/node/repair/tree_payload.h"
#include "engine/node/replica/replica.h"

void exchange_count_entry(struct node *node, uint32_t member, struct bytes key,
                          struct bytes object) {
    struct exchange *exchange = exchange_at(node, member);
    exchange->synced++;
    exchange->has_moved_much |= exchange->is_whole || exchange->synced >= EXCHANGE_BATCH_KEYS ||
                                object.size >= EXCHANGE_LARGE_BYTES;
    node->figures.tree_keys_synced++;
    node->figures.tree_data_bytes += key.size + object.size;
    if (narrates(node, NOTE_DETAIL))
        narrate_about_key(node, NOTE_DETAIL, "syncs with", member, key);
}

/* --- the end of a set ------------------------------------------------------------------------- */

void exchange_end_set(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    /* The peer lacks something that only a push can give, or could not tell all that it has. */
    bool again = exchange->is_cut || (exchange->is_richer && !exchange->pushes);
    if (!exchange->is_whole && exchange_terms_stores(&exchange->terms) && again) {
        MARK(node, SESSION_PUSHES);
        exchange->pushes = true;
        exchange_next_set(node, member);
        return;
    }
    if (exchange->returned > exchange->pushed / 2)
        exchange->pushes = false;
    exchange->leaf_next += exchange->set_count;
    exchange->leaves_at_once *= 2;
    if (exchange->leaves_at_once > exchange->leaves_most)
        exchange->leaves_at_once = exchange->leaves_most;
    exchange_next_set(node, member);
}

/* --- merging what came ------------------------------------------------------------------------ */

bool exchange_merge(struct node *node, uint32_t member, struct bytes key, struct bytes object) {
    struct exchange *exchange = exchange_at(node, member);
    if (!exchange_terms_stores(&exchange->terms))
        return true;
    struct replica_write write = {
        .key = key,
        .object = object,
        .origin = {.kind = ORIGIN_EXCHANGE, .number = exchange_waiter(node, member)},
    };
    exchange->merging++;
    struct replica_answer answer = replica_write(node, &write);
    exchange->terms.was_full |= answer.status == PEER_NO_SPACE;
    return answer.origin.kind == ORIGIN_NONE;
}

void exchange_on_merged(struct node *node, const struct replica_answer *answer) {
    uint32_t member = number_member(answer->origin.number);
    if (!is_member(node, member) || answer->origin.number != exchange_waiter(node, member))
        return;
    struct exchange *exchange = exchange_at(node, member);
    exchange->terms.was_full = answer->status == PEER_NO_SPACE;
    if (answer->status != PEER_OK) {
        exchange_fail(node, member);
        return;
    }
    CHECK(exchange->merging > 0);
    exchange->merging--;
    exchange->is_richer |= answer->origin.is_richer;
    exchange_touch(node, member);
    if (exchange->merging == 0 || exchange->merging == EXCHANGE_MERGES_MAX / 2)
        exchange_pause(node, member);
}

void exchange_look_at_space(struct node *node) {
    if (trust_count_to_sync(replica_trust(node)) == 0 || replica_lacks_space(node))
        return;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && exchange_at(node, member)->terms.was_full &&
            peer_is_usable(node, member))
            exchange_kick(node, member);
    }
}

/* --- pushing ---------------------------------------------------------------------------------- */

static bool send_batch(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    uint32_t place = 0;
    while (exchange->batches[place].in_use)
        place++;
    CHECK(place < EXCHANGE_WINDOW);
    struct exchange_batch sent = *exchange->next_batch;
    *exchange->next_batch = exchange->batches[place];
    sent.in_use = true;
    sent.size = sent.entries.size;
    sent.sent_at = node->now;
    exchange->batches[place] = sent;
    exchange->in_flight++;
    exchange->bytes_in_flight += sent.size;
    scheduler_note_piece(&node->scheduler, sent.size);
    exchange->next_batch->count = 0;
    exchange->next_batch->known = 0;
    buffer_clear(&exchange->next_batch->entries);
    struct peer_message question = {.kind = PEER_TREE_SYNC, .payload = buffer_bytes(&sent.entries)};
    return exchange_ask(node, member, &question, place);
}

static bool batch_is_full(const struct exchange *exchange) {
    const struct exchange_batch *batch = exchange->next_batch;
    return batch->count >=
               (exchange_terms_probes_peer(&exchange->terms) ? 1 : EXCHANGE_BATCH_KEYS) ||
           batch->entries.size >= EXCHANGE_BATCH_BYTES;
}

/* What differs, and is better pushed than fetched: null otherwise. */
static struct difference_entry *to_push(struct exchange *exchange, const struct leaf_entry *entry) {
    uint32_t id = tree_entry_id(exchange->salt, entry->leaf, entry->key);
    struct difference_entry *found = difference_entry_at(&exchange->found, id);
    bool is_only_here = found != NULL && difference_digest(found->digest ^ entry->digest) == 0;
    return is_only_here || exchange->pushes || !exchange_terms_stores(&exchange->terms) ? found
                                                                                        : NULL;
}

static void add_to_batch(struct node *node, uint32_t member, const struct leaf_entry *entry,
                         struct difference_entry *found) {
    struct exchange *exchange = exchange_at(node, member);
    struct exchange_batch *batch = exchange->next_batch;
    uint64_t theirs = difference_digest(found->digest ^ entry->digest);
    exchange->pushed += theirs != 0;
    found->digest |= EXCHANGE_IS_PUSHED;
    batch->ids[batch->count++] = found->id;
    batch->known ^= theirs;
    full_key_put(&batch->entries, entry->key);
    buffer_put_bytes(&batch->entries, entry->object);
    exchange_count_entry(node, member, entry->key, entry->object);
}

enum push { PUSH_ON, PUSH_WAITS, PUSH_ENDED, PUSH_FAILED };

static enum push push_one(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    uint64_t waiter = exchange_waiter(node, member);
    if (batch_is_full(exchange)) {
        if (exchange->in_flight >=
                (exchange_terms_probes_peer(&exchange->terms) ? 1 : EXCHANGE_WINDOW) ||
            !pace_has_room(&exchange->pace, exchange->bytes_in_flight))
            return PUSH_WAITS;
        if (exchange_awaits_rate(node, member))
            return PUSH_WAITS;
        if (!send_batch(node, member))
            return PUSH_FAILED;
    }
    struct leaf_entry entry;
    enum store_status status = leaf_walk_entry(node, &exchange->walk, waiter, &entry);
    struct difference_entry *found = status == STORE_OK ? to_push(exchange, &entry) : NULL;
    if (found != NULL)
        status = leaf_walk_load(node, &exchange->walk, waiter, &entry);
    if (status != STORE_OK)
        return status == STORE_ABSENT       ? PUSH_ENDED
               : status == STORE_NEED_BLOCK ? PUSH_WAITS
                                            : PUSH_FAILED;
    if (found != NULL && entry.object.size > 0) {
        if (replica_is_unwritten(node, (uint8_t)exchange->set[entry.leaf], waiter))
            return PUSH_WAITS;
        add_to_batch(node, member, &entry, found);
    }
    leaf_walk_pass(&exchange->walk, &entry);
    return PUSH_ON;
}

/* Everything that was pushed must be answered before the rest is fetched: an answer may show that
 * more is to be fetched. */
static void end_pushing(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    exchange->walk_has_ended = true;
    if (scheduler_is_overdrawn(&node->scheduler) && exchange_awaits_rate(node, member))
        return;
    if (exchange->next_batch->count > 0 && exchange->in_flight < EXCHANGE_WINDOW &&
        !send_batch(node, member))
        exchange_fail(node, member);
    else if (exchange->next_batch->count == 0 && exchange->in_flight == 0 && exchange->merging == 0)
        exchange_begin_fetching(node, member);
}

void exchange_push(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    do {
        switch (exchange->walk_has_ended ? PUSH_ENDED : push_one(node, member)) {
        case PUSH_ON:
            break;
        case PUSH_WAITS:
            return;
        case PUSH_ENDED:
            end_pushing(node, member);
            return;
        case PUSH_FAILED:
            exchange_fail(node, member);
            return;
        }
    } while (scheduler_goes_on(&node->scheduler));
    exchange_touch(node, member);
    exchange_pause(node, member);
}

void exchange_begin_pushing(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    if (exchange->batches == NULL) {
        exchange->batches = memory_allocate_zeroed(EXCHANGE_WINDOW + 1, sizeof *exchange->batches);
        exchange->next_batch = &exchange->batches[EXCHANGE_WINDOW];
    }
    exchange->phase = EXCHANGE_PUSHING;
    exchange->is_richer = exchange->is_cut = false;
    exchange->pushed = exchange->returned = 0;
    exchange->walk_has_ended = exchange->found.count == 0;
    exchange->next_batch->count = 0;
    exchange->next_batch->known = 0;
    buffer_clear(&exchange->next_batch->entries);
    leaf_walk_repeat(&exchange->walk, exchange->found.count);
    exchange_push(node, member);
}

/* --- answers to what was pushed --------------------------------------------------------------- */

static struct bytes key_in_batch(const struct exchange_batch *batch, uint64_t index,
                                 struct buffer *spare) {
    struct reader reader = reader_of(buffer_bytes(&batch->entries));
    struct bytes key = full_key_take(&reader, spare);
    for (uint64_t i = 0; i < index; i++) {
        (void)reader_bytes(&reader);
        key = full_key_take(&reader, spare);
    }
    return key;
}

/* The peer had something else than its sums had told: another entry has the same id, or a write
 * came in between. So these entries are fetched, too. */
static void fetch_after_all(struct exchange *exchange, const struct exchange_batch *batch) {
    for (uint32_t i = 0; i < batch->count; i++)
        difference_entry_at(&exchange->found, batch->ids[i])->digest &= ~EXCHANGE_IS_PUSHED;
}

static bool take_returned(struct node *node, uint32_t member, struct exchange_batch *batch,
                          struct bytes payload) {
    struct exchange *exchange = exchange_at(node, member);
    struct reader reader = reader_of(payload);
    if (difference_digest(reader_u64(&reader)) != batch->known)
        fetch_after_all(exchange, batch);
    while (!reader.failed && reader.left > 0) {
        uint64_t index = reader_varint(&reader);
        struct bytes object = reader_bytes(&reader);
        if (reader.failed || index >= batch->count || object.size == 0)
            return false;
        exchange->returned++;
        node->figures.tree_data_bytes += object.size;
        struct buffer spare = {0};
        bool is_taken = exchange_merge(node, member, key_in_batch(batch, index, &spare), object);
        buffer_deinit(&spare);
        if (!is_taken)
            return false;
    }
    return !reader.failed;
}

void exchange_on_sync_reply(struct node *node, uint32_t member,
                            const struct peer_message *message) {
    struct exchange *exchange = exchange_at(node, member);
    uint32_t place = number_place(message->request);
    bool is_current =
        exchange->phase == EXCHANGE_PUSHING && place < EXCHANGE_WINDOW &&
        message->request == (exchange_waiter(node, member) & ~(uint64_t)0xffff) + place;
    if (!is_current || !exchange->batches[place].in_use)
        return;
    struct exchange_batch *batch = &exchange->batches[place];
    trust_session_answered(replica_trust_to_change(node), member, message->incarnation);
    exchange->terms.peer_is_full = message->status == PEER_NO_SPACE;
    bool is_outlasted = exchange_terms_outlasts_refusal(&exchange->terms);
    MARK_IF(node, is_outlasted, SESSION_OUTLASTS_FULL_PEER, .member = member);
    if (is_outlasted)
        trust_note_refused(replica_trust_to_change(node));
    if (message->status != PEER_OK)
        exchange_terms_note_refusal(&exchange->terms);
    if ((message->status != PEER_OK && !is_outlasted) ||
        !take_returned(node, member, batch, message->payload)) {
        exchange_fail(node, member);
        return;
    }
    scheduler_note_excess(&node->scheduler, message->payload.size);
    exchange->is_cut |= (message->flags & PEER_FLAG_MORE) != 0;
    pace_answered(&exchange->pace, batch->size, batch->sent_at, node->now);
    batch->in_use = false;
    exchange->in_flight--;
    exchange->bytes_in_flight -= batch->size;
    exchange_touch(node, member);
    exchange_push(node, member);
}
