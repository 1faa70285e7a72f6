#include "harness/run/wrong_trees.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/run/run_internal.h"
#include "harness/run/watch/run_claims.h"

static bool remove_entry(struct node *node, const struct claims *claims, uint32_t key) {
    struct buffer entry = {0};
    claims_append_entry_name(claims, key, AS_DATA, &entry);
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = buffer_bytes(&entry), .removed = true};
    uint64_t sequence;
    bool is_removed = store_write_undelayed(node->store, &batch, node->now, &sequence) == STORE_OK;
    buffer_deinit(&entry);
    return is_removed;
}

/* The ledger counts the node's copy as silently damaged. The other copies stay as they are. */
static void note_loss(struct claims *claims, uint32_t host, uint32_t key) {
    struct buffer entry = {0};
    claims_append_entry_name(claims, key, AS_DATA, &entry);
    claims_damaged(claims, host, buffer_bytes(&entry), buffer_bytes(&entry), true);
    buffer_deinit(&entry);
}

static const struct copy *copy_of(const struct claims *claims, uint32_t host, uint32_t key) {
    return ledger_copy(claims_ledger(claims), key, host, AS_DATA);
}

static void lose_keys(struct run *run, struct claims *claims, uint32_t host,
                      struct wrong_trees *trees) {
    struct instant now = world_now(run->world);
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        if (trees->key_count == WRONG_TREES_KEYS_MAX || copy_of(claims, host, key) == NULL ||
            !remove_entry(run->nodes[host].node, claims, key))
            continue;
        trees->keys[trees->key_count++] = key;
        const struct copy *copy = copy_of(claims, host, key);
        bool is_tombstone = copy->siblings.count > 0;
        for (uint32_t i = 0; i < copy->siblings.count; i++) {
            copy->siblings.items[i].version->is_hidden = true;
            is_tombstone &= copy->siblings.items[i].version->deletes;
        }
        if (!is_tombstone)
            truth_note_hidden_value(run->history, host, key);
        truth_note_accident(run->history, host, true, now.nanoseconds);
        /* An accepted value stands for its promise, which no acceptor may lose unnoticed. */
        truth_consensus_note_hidden_key(run->history, key, now.nanoseconds);
        replica_samples_forget(run->samples, host, now);
        /* Doubt from an earlier quarantine would keep this loss from being recorded as silent. */
        ledger_end_doubt(claims->ledger, key, host, AS_DATA);
        note_loss(claims, host, key);
    }
}

void wrong_trees_apply(struct run *run, uint32_t host) {
    struct wrong_trees *trees = injector_wrong_trees(run->injector, host);
    if (!trees->loses_keys && trees->key_count == 0)
        return;
    struct claims *claims = run_following_claims(run);
    struct node *node = run->nodes[host].node;
    bool serves = node_phase(node) == NODE_SERVING;
    /* The ledger has just read the disk, which shows no damage. */
    for (uint32_t i = 0; node_phase(node) == NODE_NEW && i < trees->key_count; i++) {
        if (claims != NULL && copy_of(claims, host, trees->keys[i]) == NULL)
            note_loss(claims, host, trees->keys[i]);
    }
    if (serves && trees->loses_keys && claims != NULL)
        lose_keys(run, claims, host, trees);
    if (serves && trees->is_scrubbed && !trees->was_scrub_asked)
        scrub_all(node);
    trees->loses_keys &= !serves;
    trees->was_scrub_asked = serves;
}
