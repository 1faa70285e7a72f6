/* Keeps the ledger up to date, and checks that a node starts with all that it had called safe. */
#include "harness/judge/claims_internal.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"

/* --- entries ---------------------------------------------------------------------------------- */

static uint64_t name_of_copy(uint32_t key, uint32_t target) {
    return (uint64_t)key << 32 | target;
}

static void remove_copy(struct claims *claims, const struct stored *stored) {
    const struct copy *copy =
        ledger_copy(&claims->ledger, stored->key, stored->node, stored->target);
    if (copy == NULL)
        return;
    claims_check_collected(claims, stored->key, copy, NULL);
    claims_check_given_away(claims, stored->key, copy);
    ledger_remove(&claims->ledger, stored->key, stored->node, stored->target);
}

static void store_copy(struct claims *claims, const struct stored *stored) {
    struct ledger *ledger = &claims->ledger;
    const struct copy *copy = ledger_copy(ledger, stored->key, stored->node, stored->target);
    bool is_found = stored->sequence == 0;
    if (is_found)
        id_map_put(&claims->found, name_of_copy(stored->key, stored->target), claims);
    else if (copy != NULL)
        claims_check_collected(claims, stored->key, copy, &claims->object);
    struct version *minted =
        ledger_store(ledger, stored, &claims->object, (struct instant){claims_now(claims)});
    if (claims->history->updates != NULL)
        generations_store(claims->history, ledger, stored, &claims->object,
                          (struct instant){claims_now(claims)});
    if (minted != NULL && !is_found)
        claims_check_minted(claims, minted);
}

void claims_entry(struct claims *claims, uint32_t node, struct bytes name, struct bytes value,
                  uint64_t sequence) {
    struct entry_key entry;
    struct stored stored = {.node = node, .target = AS_DATA, .sequence = sequence};
    if (sequence == 0 && claims->nodes[node].has_lost_disk)
        claims->old_disks |= node_bit(node);
    if (!entry_key_decode(name, &entry) || entry.space == ENTRY_GRAVE ||
        entry.space == ENTRY_DEADLINE)
        return;
    if (entry.space == ENTRY_META) {
        if (bytes_equal(entry.key, bytes_of_text(node_record_name(NODE_RECORD_MAP))))
            claims_note_map_record(claims, node, value, sequence);
        return;
    }
    if (entry.space == ENTRY_HINT)
        stored.target = claims_node_of(claims, entry.target);
    if ((entry.space == ENTRY_HINT && stored.target == AS_DATA) ||
        !ledger_find_key(&claims->ledger, entry.key, &stored.key))
        return;
    if (value.size == 0)
        remove_copy(claims, &stored);
    else if (object_decode(value, &claims->object))
        store_copy(claims, &stored);
}

void claims_partition_dropped(struct claims *claims, uint32_t node, uint32_t partition) {
    struct ledger *ledger = &claims->ledger;
    for (uint32_t key = ledger->first_keys[partition]; key != 0; key = ledger->keys[key - 1].next) {
        const struct copy *copy = ledger_copy(ledger, key - 1, node, AS_DATA);
        if (copy != NULL)
            claims_check_given_away(claims, key - 1, copy);
        ledger_remove(ledger, key - 1, node, AS_DATA);
    }
}

void claims_advance(struct claims *claims, uint32_t node, uint64_t written, uint64_t durable) {
    ledger_advance(&claims->ledger, node, written, durable);
}

/* --- faults ----------------------------------------------------------------------------------- */

void claims_distrust(struct claims *claims, uint64_t nodes) {
    claims->ledger.untrusted |= nodes;
}

void claims_disk_lost(struct claims *claims, uint32_t node) {
    ledger_erase(&claims->ledger, node);
    claims->nodes[node].has_lost_disk = true;
    claims->nodes[node].promised = (struct timestamp){0};
}

/* --- a start ---------------------------------------------------------------------------------- */

static void note_left(struct claims *claims, const struct copy *copy, uint64_t safe) {
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct held_sibling *sibling = &copy->siblings.items[i];
        *LIST_ADD(&claims->left) = (struct left_sibling){
            .sibling = *sibling, .target = copy->target, .is_safe = sibling->sequence <= safe};
    }
}

void claims_start(struct claims *claims, uint32_t node, bool syncs_always) {
    struct ledger *ledger = &claims->ledger;
    struct claimant *claimant = &claims->nodes[node];
    uint64_t power_lost_at = claims->history->power_lost_at[node];
    bool lost_power = power_lost_at >= claimant->started_at;
    uint64_t safe = lost_power ? ledger->nodes[node].durable : ledger->nodes[node].written;
    claims->left.count = 0;
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            if (ledger->keys[key].copies.items[i].node == node)
                note_left(claims, &ledger->keys[key].copies.items[i], safe);
        }
    }
    ledger->nodes[node].syncs_always = syncs_always;
    claimant->started_at = claims_now(claims);
    claimant->adoptions.count = claimant->map_records.count = 0;
}

static void report_lost(struct claims *claims, uint32_t node, const struct left_sibling *left) {
    struct falsehood *falsehood =
        claims_refute(claims, ORACLE_ACKNOWLEDGEMENTS, node, left->sibling.version);
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim, left->target == AS_DATA ? "took " : "took its hint with ");
    claims_append_version(claims, left->sibling.version, &falsehood->claim);
    text_append(&falsehood->claim, " for safe on its disk");
    text_append(&falsehood->truth, "it starts without it");
    claims_fail(claims, ORACLE_ACKNOWLEDGEMENTS);
}

void claims_started(struct claims *claims, uint32_t node) {
    struct ledger *ledger = &claims->ledger;
    for (uint32_t i = 0; i < claims->left.count; i++) {
        const struct left_sibling *left = &claims->left.items[i];
        struct version *version = left->sibling.version;
        if (id_map_get(&claims->found, name_of_copy(version->key, left->target)) == NULL)
            ledger_remove(ledger, version->key, node, left->target);
        if (copy_sibling(ledger_copy(ledger, version->key, node, left->target), version) != NULL)
            continue;
        if (left->is_safe && claims_trust(claims, node))
            report_lost(claims, node, left);
        ledger_note_lost(ledger, version, node);
    }
    id_map_deinit(&claims->found);
    /* A write may have reached the disk without the last process hearing of it. */
    ledger_advance(ledger, node, UINT64_MAX, UINT64_MAX);
    ledger_advance(ledger, node, 0, 0);
    claims->nodes[node].has_lost_disk = false;
}

void claims_serving(struct claims *claims, uint32_t node) {
    for (uint32_t key = 0; key < claims->history->key_count; key++)
        claims_check_known(claims, node, key);
}

void claims_map_adopted(struct claims *claims, uint32_t node, uint64_t version) {
    *LIST_ADD(&claims->nodes[node].adoptions) = (struct adoption){version, claims_now(claims)};
    if (version <= claims->newest_map)
        return;
    claims->newest_map = version;
    for (uint32_t key = 0; key < claims->history->key_count; key++)
        claims_check_handover(claims, node, key);
}
