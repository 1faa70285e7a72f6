#include "engine/node/client/session/transaction.h"

#include "engine/base/hash.h"
#include "engine/node/client/session/session.h"

struct transaction *transaction_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct transaction));
}

void transaction_destroy(struct transaction *transaction) {
    if (transaction == NULL)
        return;
    for (uint32_t i = 0; i < transaction->key_count; i++)
        key_plan_deinit(&transaction->keys[i].plan);
    memory_release(transaction->keys);
    buffer_deinit(&transaction->watch.key);
    id_map_deinit(&transaction->keys_by_hash);
    LIST_DEINIT(&transaction->words);
    buffer_deinit(&transaction->queued);
    buffer_deinit(&transaction->first_key);
    memory_release(transaction);
}

void transaction_abort(struct transaction *transaction) {
    CHECK(transaction->keys == NULL && transaction->words.capacity == 0);
    buffer_deinit(&transaction->queued);
    buffer_deinit(&transaction->first_key);
    *transaction = (struct transaction){.is_aborted = true};
}

static void add_hash(struct footprint *footprint, uint64_t hash) {
    for (uint32_t i = 0; i < footprint->count; i++) {
        if (footprint->hashes[i] == hash)
            return;
    }
    if (footprint->count == REPLY_KEYS_MAX)
        footprint->every_key = true;
    else
        footprint->hashes[footprint->count++] = hash;
}

void transaction_queue(struct transaction *transaction, const struct call *call,
                       const struct footprint *footprint) {
    transaction->table = call->command - call->command->place;
    buffer_put_varint(&transaction->queued, call->command->place);
    buffer_put_varint(&transaction->queued, call->count);
    for (uint32_t i = 0; i < call->count; i++)
        buffer_put_bytes(&transaction->queued, call->words[i]);
    transaction->command_count++;
    transaction->word_count += call->count;
    if (transaction->key_words == 0 && command_key_count(call) > 0)
        buffer_append(&transaction->first_key, call->words[call->command->first_key]);
    if (command_key_count(call) > 0)
        transaction->has_other_keys |=
            command_key_count(call) > 1 || !bytes_equal(buffer_bytes(&transaction->first_key),
                                                        call->words[call->command->first_key]);
    transaction->key_words += command_key_count(call);
    transaction->footprint.writes |= footprint->writes;
    transaction->footprint.every_key |= footprint->every_key;
    for (uint32_t i = 0; i < footprint->count; i++)
        add_hash(&transaction->footprint, footprint->hashes[i]);
}

/* Its words, their copy in the plans, and the small answers of the operations under way. */
uint64_t transaction_room(const struct transaction *transaction) {
    uint64_t keys = transaction->key_words;
    uint64_t distinct = transaction->footprint.every_key ? keys : transaction->footprint.count;
    uint64_t under_way = distinct < GATHER_UNDER_WAY_MAX ? distinct : GATHER_UNDER_WAY_MAX;
    return transaction->queued.capacity + transaction->queued.size +
           keys * sizeof(struct transaction_key) + under_way * OPERATION_ROOM_SMALL;
}

struct transaction_walk transaction_walk(struct transaction *transaction) {
    return (struct transaction_walk){transaction, reader_of(buffer_bytes(&transaction->queued))};
}

bool transaction_next(struct transaction_walk *walk, struct call *call) {
    struct transaction *transaction = walk->transaction;
    if (walk->reader.left == 0)
        return false;
    *call = (struct call){.command = &transaction->table[reader_varint(&walk->reader)]};
    call->count = (uint32_t)reader_varint(&walk->reader);
    transaction->words.count = 0;
    for (uint32_t i = 0; i < call->count; i++)
        *LIST_ADD(&transaction->words) = reader_bytes(&walk->reader);
    CHECK(!walk->reader.failed);
    call->words = transaction->words.items;
    call->has_marked_keys = true;
    return true;
}

struct transaction_key *transaction_key(struct transaction *transaction, struct bytes key) {
    uint64_t hash = hash64(key);
    struct transaction_key *found = id_map_get(&transaction->keys_by_hash, hash);
    /* Of two keys with one hash, the second has the next free number. */
    while (found != NULL && !bytes_equal(found->plan.key, key))
        found = id_map_get(&transaction->keys_by_hash, ++hash);
    if (found != NULL)
        return found;
    CHECK(transaction->key_count < transaction->key_words);
    if (transaction->keys == NULL)
        transaction->keys = memory_allocate(transaction->key_words * sizeof *transaction->keys);
    found = &transaction->keys[transaction->key_count++];
    *found = (struct transaction_key){.plan = key_plan_of(key, transaction->now)};
    id_map_put(&transaction->keys_by_hash, hash, found);
    return found;
}

bool transaction_key_advance(struct transaction_key *key) {
    if (!key->plan.has_calls || key_state_decode(reader_bytes(&key->answers), &key->run.state))
        return true;
    key->run.state = (struct key_state){0};
    return false;
}
