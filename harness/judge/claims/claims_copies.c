/* Keeps the ledger up to date, and checks that a node starts with all that it had called safe. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/node_record.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_meetings.h"

/* --- entries ---------------------------------------------------------------------------------- */

/* What goes without a successor, and what a pruned vector no longer names, the node goes on knowing
 * by its GC watermark. `next` is null when the entry is removed. */
static void note_collected(struct claims *claims, uint32_t key, const struct copy *copy,
                           const struct object *next) {
    if (copy == NULL || copy->is_doubtful)
        return;
    claims_check_collected(claims, key, copy, next);
    bool is_pruned = next != NULL && next->vector.count < copy->vector.count;
    if (copy->target != AS_DATA || !(is_pruned || claims_only_shrinks(claims, key, copy, next)))
        return;
    /* A key that the node has handed over is gone, as after the drop of a partition. */
    struct replicas replicas = truth_replicas(claims->ledger->history, key);
    if (next == NULL && !node_set_has(node_set_union(replicas.was, replicas.will), copy->node))
        return;
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct held_sibling *sibling = &copy->siblings.items[i];
        if (is_pruned || next == NULL || object_sibling(next, sibling->version->dot) == NULL)
            ledger_note_collected(claims->ledger, key, copy->node, sibling->at, claims_now(claims));
    }
}

static void give_away(struct claims *claims, uint32_t key, const struct copy *copy) {
    if (copy == NULL)
        return;
    claims_check_given_away(claims, key, copy);
    ledger_remove(claims->ledger, key, copy->node, copy->target);
    ledger_review(claims->ledger, key, claims_now(claims));
}

static void remove_copy(struct claims *claims, const struct stored *stored) {
    const struct copy *copy =
        ledger_copy(claims->ledger, stored->key, stored->node, stored->target);
    note_collected(claims, stored->key, copy, NULL);
    give_away(claims, stored->key, copy);
}

static void store_updates(struct claims *claims, const struct stored *stored, struct instant now) {
    struct history *history = claims->history;
    const struct key_generations *of_key = &history->updates->generations.keys[stored->key];
    uint32_t effects = of_key->effects.count;
    generations_store(history, claims->ledger, stored, &claims->object, now);
    lapses_note_store(history, claims->ledger, stored->key, now.nanoseconds);
    const struct copy *copy =
        ledger_copy(claims->ledger, stored->key, stored->node, stored->target);
    for (uint32_t i = 0; effects < of_key->effects.count && i < copy->siblings.count; i++) {
        struct version *version = copy->siblings.items[i].version;
        if (version->generation == of_key->effects.items[effects].steps->generation)
            ledger_note_change(claims->ledger, version, &of_key->effects.items[effects++]);
    }
}

/* A node that has lost a map takes writes for partitions that have moved, and drops them when the
 * map comes (docs/guarantees.md, "Traps for operators"). */
static void note_astray(struct claims *claims, const struct stored *stored, uint32_t first_change) {
    struct ledger_key *key = &claims->ledger->keys[stored->key];
    struct replicas replicas = truth_replicas(claims->history, stored->key);
    struct roles roles;
    if (!claims_roles(claims, stored->node, stored->key, &roles) ||
        (replicas.since <= roles.standing.placed_by && node_set_equal(replicas.was, roles.was)))
        return;
    for (uint32_t i = first_change; i < key->changes.count; i++) {
        const struct change *change = &key->changes.items[i];
        if (change->write != 0) {
            claims->history->writes[change->write].is_astray = true;
            key->astray_at = claims_now(claims);
        }
        change->version->is_excused |= change->steps == NULL;
    }
}

/* Ballots run ahead of the clocks. Replicas that have lost their promises can therefore choose a
 * ballot that is no greater than that of a value which another disk brings back. That lasts until
 * their clocks have passed it, also if they agree among themselves before. */
static void note_low_ballot(struct claims *claims, const struct version *minted,
                            uint32_t first_change) {
    const struct ledger_key *key = &claims->ledger->keys[minted->key];
    uint64_t now = claims_now(claims);
    struct span since_value = {key->reach_of == NULL ? now : key->reach_of->minted_at, now};
    bool is_low = timestamp_is_later(key->reach, minted->at) || key->reach_of == NULL;
    if (!claims->history->keys[minted->key].has_ballots || !is_low ||
        truth_consensus_holds_in(claims->history, minted->key, since_value))
        return;
    for (uint32_t i = first_change; i < key->changes.count; i++) {
        if (key->changes.items[i].write != 0)
            claims->history->writes[key->changes.items[i].write].is_below_floor = true;
    }
}

static void store_copy(struct claims *claims, const struct stored *stored) {
    struct ledger *ledger = claims->ledger;
    struct instant now = {claims_now(claims)};
    uint32_t changes = ledger->keys[stored->key].changes.count;
    bool is_found = stored->sequence == 0;
    if (!is_found)
        note_collected(claims, stored->key,
                       ledger_copy(ledger, stored->key, stored->node, stored->target),
                       &claims->object);
    struct version *minted = ledger_store(ledger, stored, &claims->object, now);
    if (claims->history->updates != NULL)
        store_updates(claims, stored, now);
    if (is_found)
        return;
    if (stored->target == AS_DATA)
        ledger_note_repairs(ledger, stored->key, stored->node, now.nanoseconds);
    claims_check_shed(claims, stored->key, stored->node);
    if (changes < ledger->keys[stored->key].changes.count &&
        truth_is_astray(claims->history, stored->node))
        note_astray(claims, stored, changes);
    if (minted != NULL) {
        note_low_ballot(claims, minted, changes);
        claims_check_minted(claims, minted);
    }
    if (node_set_has(ledger->given_up, stored->node))
        ledger_write_off(ledger, stored->key, now.nanoseconds);
}

/* Sets key and target. False when the entry is no copy of a key that clients use. */
static bool find_copy(const struct claims *claims, const struct entry_key *entry,
                      struct stored *stored) {
    stored->target = entry->space == ENTRY_HINT ? claims_node_of(claims, entry->target) : AS_DATA;
    return (entry->space == ENTRY_DATA || stored->target != AS_DATA) &&
           ledger_find_key(claims->ledger, entry->key, &stored->key);
}

void claims_entry(struct claims *claims, uint32_t node, struct bytes name, struct bytes value,
                  uint64_t sequence) {
    struct entry_key entry;
    struct stored stored = {
        .node = node, .target = AS_DATA, .sequence = sequence, .size = name.size + value.size};
    if (!entry_key_decode(name, &entry))
        return;
    if (entry.space == ENTRY_META) {
        if (bytes_equal(entry.key, bytes_of_text(node_record_name(NODE_RECORD_MAP))))
            claims_note_map_record(claims, node, value, sequence);
        if (bytes_equal(entry.key, bytes_of_text(node_record_name(NODE_RECORD_HORIZON))))
            evidence_note_promise_record(claims, node, value, sequence);
        if (bytes_equal(entry.key, bytes_of_text(node_record_name(NODE_RECORD_DIRECTORIES))))
            truth_meetings_note_record(claims->history, node, value);
        return;
    }
    if (!find_copy(claims, &entry, &stored))
        return;
    stored.digest = hash64(value);
    claims->ledger->keys[stored.key].was_transferred |= stored.target == node;
    if (stored.target == AS_DATA &&
        copy_is_doubtful(ledger_copy(claims->ledger, stored.key, node, AS_DATA)))
        ledger_end_hiding(claims->ledger, stored.key, node, claims_now(claims));
    if (value.size == 0)
        remove_copy(claims, &stored);
    else if (object_decode(value, &claims->object))
        store_copy(claims, &stored);
}

void claims_partition_dropped(struct claims *claims, uint32_t node, uint32_t partition) {
    struct ledger *ledger = claims->ledger;
    for (uint32_t key = ledger->first_keys[partition]; key != 0; key = ledger->keys[key - 1].next)
        give_away(claims, key - 1, ledger_copy(ledger, key - 1, node, AS_DATA));
}

void claims_set_aside(struct claims *claims, struct bytes name) {
    uint32_t key;
    if (ledger_find_key(claims->ledger, name, &key))
        claims->ledger->keys[key].was_set_aside = true;
}

void claims_advance(struct claims *claims, uint32_t node, uint64_t written, uint64_t durable) {
    ledger_advance(claims->ledger, node, written, durable);
    evidence_note_sync(claims, node, durable);
}

void claims_stored(struct claims *claims, uint32_t node, uint64_t sequence) {
    claims->nodes[node].evidence.process.stored = sequence;
}

/* --- faults ----------------------------------------------------------------------------------- */

void claims_append_entry_name(const struct claims *claims, uint32_t key, uint32_t target,
                              struct buffer *to) {
    const struct ledger_key *record = ledger_named_key(claims->ledger, key);
    entry_key_encode(
        &(struct entry_key){.space = target == AS_DATA ? ENTRY_DATA : ENTRY_HINT,
                            .target = target == AS_DATA ? 0 : truth_id_of(claims->history, target),
                            .partition = (uint16_t)record->partition,
                            .leaf = merkle_leaf_of_key(record->name),
                            .key = record->name},
        to);
}

bool claims_is_in_range(const struct claims *claims, uint32_t key, uint32_t target,
                        struct bytes from, struct bytes to) {
    struct buffer name = {0};
    claims_append_entry_name(claims, key, target, &name);
    bool is_inside = bytes_compare(from, buffer_bytes(&name)) <= 0 &&
                     (to.size == 0 || bytes_compare(buffer_bytes(&name), to) <= 0);
    buffer_deinit(&name);
    return is_inside;
}

/* What a reading has just found on the disk is there, whatever the store says of its range. */
static void doubt(struct claims *claims, uint32_t key, uint32_t node, uint32_t target) {
    const struct copy *copy = ledger_copy(claims->ledger, key, node, target);
    bool was_found = claims->is_reading && copy != NULL && !copy->is_unread;
    ledger_doubt(claims->ledger, key, node, target);
    if (was_found)
        ledger_note_intact(claims->ledger, key, node, target);
}

void claims_begin_damage(struct claims *claims, uint32_t node) {
    ledger_remember(claims->ledger, node);
}

void claims_doubt_range(struct claims *claims, uint32_t node, struct bytes from, struct bytes to,
                        bool is_silent) {
    struct ledger *ledger = claims->ledger;
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        const struct ledger_key *record = &ledger->keys[key];
        if (record->newest != NULL && claims_is_in_range(claims, key, AS_DATA, from, to)) {
            doubt(claims, key, node, AS_DATA);
            if (!is_silent)
                ledger_end_hiding(ledger, key, node, 0);
            if (!is_silent && !claims->is_reading)
                evidence_note_damage(claims, node, record->partition);
        }
        for (uint32_t i = 0; i < record->copies.count; i++) {
            const struct copy *copy = &record->copies.items[i];
            if (copy->node == node && copy->target != AS_DATA &&
                claims_is_in_range(claims, key, copy->target, from, to))
                doubt(claims, key, node, copy->target);
        }
    }
    claims->nodes[node].promised = (struct timestamp){0};
}

void claims_survived(struct claims *claims, uint32_t node, struct bytes name, struct bytes value) {
    struct entry_key entry;
    struct stored stored;
    if (!entry_key_decode(name, &entry) || !find_copy(claims, &entry, &stored))
        return;
    const struct copy *copy = ledger_copy(claims->ledger, stored.key, node, stored.target);
    if (copy_is_doubtful(copy) && copy->digest == hash64(value))
        ledger_note_intact(claims->ledger, stored.key, node, stored.target);
}

void claims_end_damage(struct claims *claims, uint32_t node, bool is_silent) {
    (void)ledger_find_losses(claims->ledger, node,
                             &(struct loss_cause){.doubts_silently = is_silent},
                             claims_now(claims));
}

void claims_damaged(struct claims *claims, uint32_t node, struct bytes from, struct bytes to,
                    bool is_silent) {
    claims_begin_damage(claims, node);
    claims_doubt_range(claims, node, from, to, is_silent);
    claims_end_damage(claims, node, is_silent);
}

void claims_replicas_changed(struct claims *claims) {
    ledger_follow_map(claims->ledger, claims_now(claims));
}

/* --- a disk is read --------------------------------------------------------------------------- */

void claims_begin_reading(struct claims *claims, uint32_t node) {
    struct ledger *ledger = claims->ledger;
    claims->is_reading = true;
    claims->fate = *truth_fate_of(claims->history, node);
    truth_note_disk_read(claims->history, node);
    if (claims->fate.is_replaced)
        claims_note_replaced(claims, node);
    ledger_remember(ledger, node);
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        ledger_end_hiding(ledger, key, node, claims_now(claims));
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            struct copy *copy = &ledger->keys[key].copies.items[i];
            copy->is_unread = copy->node == node;
            copy->is_doubtful &= copy->node != node;
        }
    }
    if (claims->fate.is_replaced || claims->fate.may_lose_silently)
        claims->nodes[node].promised = (struct timestamp){0};
    claims->nodes[node].map_records.count = 0;
}

static void report_lost(struct claims *claims, uint32_t node, const struct remembered *lost) {
    const struct version *version =
        claims->ledger->keys[lost->key].changes.items[lost->change].version;
    struct falsehood *falsehood = claims_refute(claims, ORACLE_ACKNOWLEDGEMENTS, node, version);
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim, lost->target == AS_DATA ? "took " : "took its hint with ");
    claims_append_version(claims, version, &falsehood->claim);
    text_append(&falsehood->claim, " for safe on its disk");
    text_append(&falsehood->truth, "it starts without it");
    claims_fail(claims, ORACLE_ACKNOWLEDGEMENTS);
}

static void remove_unread(struct ledger *ledger, uint32_t key) {
    for (uint32_t i = ledger->keys[key].copies.count; i-- > 0;) {
        struct copy copy = ledger->keys[key].copies.items[i];
        if (copy.is_unread)
            ledger_remove(ledger, key, copy.node, copy.target);
        if (copy.is_unread && copy.is_doubtful)
            ledger_doubt(ledger, key, copy.node, copy.target);
    }
}

void claims_end_reading(struct claims *claims, uint32_t node) {
    struct ledger *ledger = claims->ledger;
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        remove_unread(ledger, key);
        /* Only now is it known whether what was found lies in a damaged range. */
        ledger_note_repairs(ledger, key, node, claims_now(claims));
    }
    const struct remembered *lost = ledger_find_losses(
        ledger, node, &(struct loss_cause){.fate = claims->fate}, claims_now(claims));
    if (lost != NULL)
        report_lost(claims, node, lost);
    /* A write may have reached the disk without the last process hearing of it. */
    ledger_advance(ledger, node, UINT64_MAX, UINT64_MAX);
    ledger_advance(ledger, node, 0, 0);
    claims->is_reading = false;
}

/* --- a start ---------------------------------------------------------------------------------- */

void claims_sync_policy(struct claims *claims, uint32_t node, bool syncs_always) {
    claims->ledger->nodes[node].syncs_always = syncs_always;
}

void claims_start(struct claims *claims, uint32_t node) {
    claims->nodes[node].started_at = claims_now(claims);
    claims->nodes[node].adoptions.count = 0;
    evidence_note_start(claims, node);
    claims_forget_suspects(claims, node);
}

void claims_serving(struct claims *claims, uint32_t node) {
    for (uint32_t key = 0; key < claims->history->key_count; key++)
        claims_check_known(claims, node, key);
}

void claims_map_adopted(struct claims *claims, uint32_t node, uint64_t version) {
    *LIST_ADD(&claims->nodes[node].adoptions) = (struct adoption){version, claims_now(claims)};
    claims_forget_suspects(claims, node);
    if (version <= claims->newest_map)
        return;
    claims->newest_map = version;
    for (uint32_t key = 0; key < claims->history->key_count; key++)
        claims_check_handover(claims, node, key);
}
