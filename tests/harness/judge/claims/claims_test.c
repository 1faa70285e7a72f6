/* Each claim is refuted by the data that makes it false, and passes with the data that makes it
 * true. Four nodes; k0 belongs to the first three, with w = 2. */
#include "harness/judge/claims/claims.h"

#include "engine/base/hash.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/node_record.h"
#include "harness/judge/claims/decisions.h"
#include "harness/judge/record/written_value.h"
#include "harness/judge/truth/truth_notes.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { N1, N2, N3, N4, NODES, ACTOR = 7, AS_KEYSPACE = 0xff };

static const struct bytes KEY = {(const uint8_t *)"k0", 2};

struct bench {
    struct recorded recorded;
    struct claims *claims;
    struct keyspace_config keyspace;
    struct key_standing standing;
    struct object object;
    struct bytes value; /* that store() writes */
    uint64_t now, sequence;
};

static struct bench bench;

static uint64_t id_of(uint32_t node) {
    return hash64(bytes_of_text(bench.recorded.scenario->cluster.nodes[node].name));
}

static bool standing(void *context, uint32_t node, struct bytes key, struct key_standing *to) {
    (void)context, (void)node, (void)key;
    *to = bench.standing;
    return true;
}

static const struct cluster_map *no_map(void *context, uint32_t node) {
    (void)context, (void)node;
    return NULL;
}

static struct instant tick(void *context) {
    (void)context;
    return (struct instant){++bench.now};
}

static void place(enum moving_phase phase, uint32_t was, uint32_t will) {
    bench.standing.phase = phase;
    bench.standing.owner_count = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        if (((was | will) >> i & 1) != 0)
            bench.standing.owners[bench.standing.owner_count++] = (struct key_owner){
                .id = id_of(i), .was = (was >> i & 1) != 0, .will = (will >> i & 1) != 0};
    }
}

static void restart(uint32_t node) {
    claims_begin_reading(bench.claims, node);
    claims_end_reading(bench.claims, node);
    claims_start(bench.claims, node);
}

static int begin(void **state) {
    (void)state;
    bench = (struct bench){.keyspace = {.n = 3, .r = 2, .w = 2, .sloppy = true},
                           .value = bytes_of_text("value")};
    recorded_begin(&bench.recorded, "name: claims\nclients: [{keys: 1}]\n"
                                    "cluster: {nodes: 4, partitions: 1}\n");
    bench.claims =
        claims_create(bench.recorded.history,
                      &(struct beliefs){.standing = standing, .map = no_map, .now = tick});
    bench.standing = (struct key_standing){
        .before = &bench.keyspace, .after = &bench.keyspace, .is_in_sync = true};
    place(MOVING_NOT, 07, 07);
    for (uint32_t i = 0; i < NODES; i++)
        restart(i);
    return 0;
}

static int end(void **state) {
    (void)state;
    claims_destroy(bench.claims);
    recorded_end(&bench.recorded);
    return 0;
}

/* --- data ------------------------------------------------------------------------------------- */

static void give(uint32_t node, const struct entry_key *entry, struct bytes value) {
    struct buffer name = {0};
    entry_key_encode(entry, &name);
    claims_entry(bench.claims, node, buffer_bytes(&name), value, ++bench.sequence);
    buffer_deinit(&name);
}

static struct entry_key entry_for(uint32_t target) {
    return (struct entry_key){.space = target == AS_DATA ? ENTRY_DATA : ENTRY_HINT,
                              .target = target == AS_DATA ? 0 : id_of(target),
                              .key = KEY};
}

/* The write with this counter supersedes those before it, and has ten times it as its timestamp. */
static void store(uint32_t node, uint32_t target, uint64_t counter, bool deletes) {
    struct buffer encoded = {0};
    struct entry_key entry = entry_for(target);
    struct object_write write = {
        .counter = counter, .value = bench.value, .at = {10 * counter}, .tombstone = deletes};
    struct dot dot;
    object_clear(&bench.object);
    assert_int_equal(object_write(&bench.object, ACTOR, NULL, &write, &dot), OBJECT_OK);
    object_encode(&bench.object, &encoded);
    give(node, &entry, buffer_bytes(&encoded));
    buffer_deinit(&encoded);
}

static void erase(uint32_t node, uint32_t target) {
    struct entry_key entry = entry_for(target);
    give(node, &entry, (struct bytes){0});
}

static void write_out(uint32_t node) {
    claims_advance(bench.claims, node, bench.sequence, 0);
}

static void sync_all(uint32_t node) {
    claims_advance(bench.claims, node, bench.sequence, bench.sequence);
}

static void hold(uint32_t node, uint64_t counter) {
    store(node, AS_DATA, counter, false);
    write_out(node);
}

static void acknowledge(uint64_t counter, uint8_t dw) {
    claims_acknowledged(bench.claims, N1, KEY, (struct dot){ACTOR, counter},
                        (struct asked_quorums){.w = AS_KEYSPACE, .dw = dw, .pw = AS_KEYSPACE});
}

static void complete(uint32_t node, uint32_t peer) {
    const uint32_t tree = 0;
    claims_stored(bench.claims, node, bench.sequence);
    claims_session_complete(bench.claims, node, id_of(peer), bytes_of(&tree, sizeof tree));
}

static void compare(uint32_t node, uint32_t peer) {
    claims_session_begun(bench.claims, node, id_of(peer));
    complete(node, peer);
}

static void save_record(uint32_t node, enum node_record_kind kind, struct buffer *body) {
    struct buffer value = {0};
    node_record_encode(kind, buffer_bytes(body), &value);
    give(node,
         &(struct entry_key){.space = ENTRY_META, .key = bytes_of_text(node_record_name(kind))},
         buffer_bytes(&value));
    buffer_deinit(body);
    buffer_deinit(&value);
}

static void store_promise(uint32_t node, uint64_t up_to) {
    struct buffer body = {0};
    buffer_put_u64(&body, up_to);
    save_record(node, NODE_RECORD_HORIZON, &body);
}

static void promise(uint32_t node, uint64_t up_to) {
    store_promise(node, up_to);
    sync_all(node);
    claims_gossip(bench.claims, node, &(struct member_horizon){.promised = {up_to}});
}

static void all_promise(uint64_t up_to) {
    for (uint32_t i = 0; i < NODES; i++)
        promise(i, up_to);
}

static void know_by(enum learning learning, uint32_t node, uint64_t up_to) {
    if (learning != LEARNING_BY_ADOPTION)
        claims_learned(bench.claims, node, learning);
    sync_all(node);
    bench.standing.known.value = up_to;
    claims_known(bench.claims, node, 0, bench.standing.known, learning);
    claims_step_ends(bench.claims, node);
}

static void know(uint32_t node, uint64_t up_to) {
    know_by(LEARNING_BY_GOSSIP, node, up_to);
}

/* n1 gets the evidence for this time. */
static void prove(uint64_t up_to) {
    all_promise(up_to);
    compare(N1, N2);
    compare(N1, N3);
}

static void damage(uint32_t node) {
    claims_damaged(bench.claims, node, (struct bytes){0}, (struct bytes){0}, false);
}

static void holds_so_far(void) {
    assert_oracle_silent(&bench.recorded);
}

static void is_refuted(enum oracle oracle, const char *words) {
    assert_oracle_speaks(&bench.recorded, oracle);
    if (strstr(bench.recorded.history->verdict.sentence, words) == NULL)
        fail_msg("'%s' is not in '%s'", words, bench.recorded.history->verdict.sentence);
}

/* --- claims ----------------------------------------------------------------------------------- */

static void a_session_brings_what_the_peer_had_when_it_began(void **state) {
    (void)state;
    const uint32_t tree = 0;
    claims_session_begun(bench.claims, N1, id_of(N2));
    hold(N2, 1);
    claims_session_complete(bench.claims, N1, id_of(N2), bytes_of(&tree, sizeof tree));
    holds_so_far();
    claims_session_begun(bench.claims, N1, id_of(N2));
    claims_session_complete(bench.claims, N1, id_of(N2), bytes_of(&tree, sizeof tree));
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void a_node_in_sync_has_compared_with_all_since_its_start(void **state) {
    (void)state;
    compare(N1, N2);
    compare(N1, N3);
    claims_in_sync(bench.claims, N1, 0);
    holds_so_far();
    restart(N1);
    compare(N1, N2);
    claims_in_sync(bench.claims, N1, 0);
    is_refuted(ORACLE_IN_SYNC, "n1 is in sync for partition 0, but it has completed no session "
                               "with n3");
}

static void a_session_from_before_damage_repairs_nothing(void **state) {
    (void)state;
    hold(N1, 1);
    claims_session_begun(bench.claims, N1, id_of(N2));
    damage(N1);
    complete(N1, N2);
    compare(N1, N3);
    claims_in_sync(bench.claims, N1, 0);
    is_refuted(ORACLE_IN_SYNC, "no session with n2");
}

static void a_quarantine_ends_only_when_the_repair_is_synced(void **state) {
    (void)state;
    hold(N1, 1);
    damage(N1);
    hold(N1, 1);
    compare(N1, N2);
    compare(N1, N3);
    claims_in_sync(bench.claims, N1, 0);
    claims_healed(bench.claims, N1, bytes_of_text("g"), (struct bytes){0});
    holds_so_far();
    claims_healed(bench.claims, N1, (struct bytes){0}, (struct bytes){0});
    is_refuted(ORACLE_IN_SYNC, "but it has not synced the repair");
}

static void a_quarantine_waits_for_no_comparison_of_keys_that_the_node_has_gained(void **state) {
    (void)state;
    hold(N1, 1);
    damage(N1);
    hold(N1, 1);
    compare(N1, N2);
    compare(N1, N3);
    place(MOVING_NOT, 06, 06);
    claims_in_sync(bench.claims, N1, 0);
    sync_all(N1);
    place(MOVING_NOT, 07, 07);
    store(N1, AS_DATA, 2, false);
    compare(N1, N2);
    compare(N1, N3);
    claims_in_sync(bench.claims, N1, 0);
    claims_healed(bench.claims, N1, (struct bytes){0}, (struct bytes){0});
    holds_so_far();
}

static void damage_excuses_a_copy_only_until_it_is_stored_again(void **state) {
    (void)state;
    hold(N2, 2);
    damage(N1);
    compare(N1, N2);
    holds_so_far();
    hold(N1, 1);
    compare(N1, N2);
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void overwrite_damage_in_a_session(bool is_silent) {
    const uint32_t tree = 0;
    hold(N2, 2);
    claims_damaged(bench.claims, N1, (struct bytes){0}, (struct bytes){0}, is_silent);
    claims_session_begun(bench.claims, N1, id_of(N2));
    hold(N1, 1);
    claims_session_complete(bench.claims, N1, id_of(N2), bytes_of(&tree, sizeof tree));
}

static void a_silent_loss_is_due_in_the_session_after_its_overwrite(void **state) {
    (void)state;
    hold(N1, 2);
    overwrite_damage_in_a_session(true);
    holds_so_far();
    compare(N1, N2);
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void a_silent_loss_excuses_no_version_that_the_node_never_had(void **state) {
    (void)state;
    hold(N1, 1);
    overwrite_damage_in_a_session(true);
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void a_reported_loss_is_due_in_the_session_of_its_overwrite(void **state) {
    (void)state;
    hold(N1, 2);
    overwrite_damage_in_a_session(false);
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void a_copy_that_returns_after_damage_counts_from_then_on(void **state) {
    (void)state;
    const uint32_t tree = 0;
    hold(N2, 1);
    claims_damaged(bench.claims, N2, (struct bytes){0}, (struct bytes){0}, false);
    claims_session_begun(bench.claims, N1, id_of(N2));
    hold(N2, 1);
    claims_session_complete(bench.claims, N1, id_of(N2), bytes_of(&tree, sizeof tree));
    holds_so_far();
    claims_session_begun(bench.claims, N1, id_of(N2));
    hold(N2, 1);
    claims_session_complete(bench.claims, N1, id_of(N2), bytes_of(&tree, sizeof tree));
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void damage_to_other_keys_excuses_nothing(void **state) {
    (void)state;
    hold(N2, 1);
    restart(N1);
    claims_damaged(bench.claims, N1, bytes_of_text("g"), (struct bytes){0}, false);
    compare(N1, N2);
    is_refuted(ORACLE_COMPARED, "n1 has compared partition 0 with n2");
}

static void a_node_knows_no_time_of_which_it_lacks_a_write(void **state) {
    (void)state;
    prove(10);
    hold(N2, 1);
    know(N1, 9);
    holds_so_far();
    know(N1, 10);
    is_refuted(ORACLE_WATERMARK, "but it lacks");
}

static void a_session_proves_only_the_promises_from_before_it_began(void **state) {
    (void)state;
    prove(10);
    claims_session_begun(bench.claims, N1, id_of(N3));
    all_promise(20);
    complete(N1, N3);
    compare(N1, N2);
    know(N1, 10);
    holds_so_far();
    know(N1, 20);
    is_refuted(ORACLE_WATERMARK, "the last complete one with n3");
}

static void a_member_that_is_no_replica_must_promise_too(void **state) {
    (void)state;
    for (uint32_t i = N1; i <= N3; i++)
        promise(i, 10);
    compare(N1, N2);
    compare(N1, N3);
    know(N1, 10);
    is_refuted(ORACLE_WATERMARK, "its sessions prove only");
}

static void meeting_a_restarted_replica_voids_earlier_sessions(void **state) {
    (void)state;
    prove(10);
    restart(N3);
    know(N1, 10);
    holds_so_far();
    prove(20);
    restart(N3);
    compare(N1, N3);
    know(N1, 20);
    is_refuted(ORACLE_WATERMARK, "its sessions prove only");
}

static void a_damaged_partition_is_known_only_after_its_repair(void **state) {
    (void)state;
    hold(N1, 3);
    prove(10);
    damage(N1);
    compare(N1, N2);
    know(N1, 0);
    holds_so_far();
    know(N1, 10);
    is_refuted(ORACLE_WATERMARK, "since it lost data of it");
}

static void a_time_is_known_only_when_the_sessions_are_synced(void **state) {
    (void)state;
    all_promise(10);
    hold(N1, 3);
    compare(N1, N2);
    compare(N1, N3);
    claims_learned(bench.claims, N1, LEARNING_BY_GOSSIP);
    claims_known(bench.claims, N1, 0, (struct timestamp){10}, LEARNING_BY_GOSSIP);
    is_refuted(ORACLE_WATERMARK, "has not synced what its sessions brought");
}

static void a_node_adopts_no_more_than_its_peer_has_proved(void **state) {
    (void)state;
    prove(10);
    know(N1, 10);
    compare(N2, N1);
    know_by(LEARNING_BY_ADOPTION, N2, 10);
    holds_so_far();
    know_by(LEARNING_BY_ADOPTION, N2, 11);
    is_refuted(ORACLE_WATERMARK, "n2 knows all writes of partition 0");
}

static void a_round_needs_only_the_replicas_but_all_of_them_cleared(void **state) {
    (void)state;
    for (uint32_t i = N1; i <= N3; i++) {
        promise(i, 10);
        claims_cleared(bench.claims, i, node_set_first(NODES));
    }
    compare(N1, N2);
    compare(N1, N3);
    know_by(LEARNING_BY_ROUND, N1, 10);
    holds_so_far();
    restart(N3);
    prove(20);
    know_by(LEARNING_BY_ROUND, N1, 20);
    is_refuted(ORACLE_WATERMARK, "its sessions prove only");
}

static void a_clearance_needs_the_word_of_each_member(void **state) {
    (void)state;
    claims_cleared(bench.claims, N1, node_set_first(N4));
    is_refuted(ORACLE_WATERMARK, "n4 has not told it which it keeps");
}

static void a_clearance_leaves_no_hint_from_before_the_start(void **state) {
    (void)state;
    store(N4, N2, 1, false);
    claims_cleared(bench.claims, N1, node_set_first(NODES));
    holds_so_far();
    restart(N1);
    claims_cleared(bench.claims, N1, node_set_first(NODES));
    is_refuted(ORACLE_WATERMARK, "n4 keeps one from before its start");
}

static void a_promise_is_synced_before_it_is_told(void **state) {
    (void)state;
    promise(N1, 10);
    store_promise(N1, 20);
    write_out(N1);
    holds_so_far();
    claims_gossip(bench.claims, N1, &(struct member_horizon){.promised = {20}});
    is_refuted(ORACLE_WATERMARK, "n1 tells that it has promised");
}

static void a_node_tells_no_time_that_it_has_not_proved(void **state) {
    (void)state;
    claims_gossip(bench.claims, N4, &(struct member_horizon){.known = {10}});
    claims_step_ends(bench.claims, N4);
    holds_so_far();
    claims_gossip(bench.claims, N3, &(struct member_horizon){.known = {10}});
    claims_step_ends(bench.claims, N3);
    is_refuted(ORACLE_WATERMARK, "n3 knows all writes of partition 0");
}

static void the_watermark_needs_the_word_of_each_member(void **state) {
    (void)state;
    prove(10);
    know(N1, 10);
    claims_gossip(bench.claims, N1, &(struct member_horizon){.known = {10}});
    holds_so_far();
    claims_watermark(bench.claims, N1, (struct timestamp){10});
    is_refuted(ORACLE_WATERMARK, "but n2 knows only");
}

static void the_watermark_of_a_partition_needs_the_proof_of_each_replica(void **state) {
    (void)state;
    prove(10);
    know(N1, 10);
    claims_partition_watermark(bench.claims, N1, 0, (struct timestamp){10});
    is_refuted(ORACLE_WATERMARK, "but n2 knows only");
}

static void nothing_is_collected_beyond_the_watermark(void **state) {
    (void)state;
    prove(10);
    know(N1, 10);
    claims_removal(bench.claims, N1, KEY, (struct timestamp){10}, 0);
    is_refuted(ORACLE_WATERMARK, "no watermark is beyond");
}

static void shares_are_folded_only_up_to_a_proved_time(void **state) {
    (void)state;
    prove(10);
    know(N1, 10);
    claims_folded(bench.claims, N1, KEY, (struct timestamp){10});
    holds_so_far();
    claims_folded(bench.claims, N1, KEY, (struct timestamp){11});
    is_refuted(ORACLE_WATERMARK, "its sessions prove only");
}

static void a_next_replica_compares_after_it_has_the_map(void **state) {
    (void)state;
    compare(N4, N1);
    place(MOVING_FILLING, 07, 016);
    bench.standing.placed_by = 2;
    claims_map_adopted(bench.claims, N4, 2);
    compare(N4, N2);
    compare(N4, N3);
    claims_in_sync(bench.claims, N4, 0);
    is_refuted(ORACLE_IN_SYNC, "no session with n1");
}

static void only_a_superseded_value_is_discarded(void **state) {
    (void)state;
    hold(N2, 1);
    hold(N2, 2);
    claims_discarded(bench.claims, N1, KEY, (struct dot){ACTOR, 1});
    holds_so_far();
    claims_discarded(bench.claims, N1, KEY, (struct dot){ACTOR, 2});
    is_refuted(ORACLE_WATERMARK, "as already deleted");
}

static void no_write_is_minted_below_a_promise(void **state) {
    (void)state;
    claims_promise(bench.claims, N1, (struct timestamp){20});
    hold(N2, 1);
    holds_so_far();
    hold(N1, 2);
    is_refuted(ORACLE_WATERMARK, "but it mints");
}

static void no_promise_passes_a_hint(void **state) {
    (void)state;
    store(N4, N3, 1, false);
    claims_promise(bench.claims, N4, (struct timestamp){9});
    holds_so_far();
    claims_promise(bench.claims, N4, (struct timestamp){10});
    is_refuted(ORACLE_WATERMARK, "but it keeps a hint");
}

static void a_tombstone_stays_while_an_owner_has_its_value(void **state) {
    (void)state;
    hold(N2, 1);
    store(N1, AS_DATA, 2, true);
    holds_so_far();
    erase(N1, AS_DATA);
    is_refuted(ORACLE_WATERMARK, "n2 has not heard of it");
}

static void a_claim_to_know_excuses_no_tombstone_whose_value_is_left(void **state) {
    (void)state;
    const uint32_t tree = 0;
    prove(20);
    hold(N2, 1);
    store(N1, AS_DATA, 2, true);
    know(N1, 20);
    claims_session_begun(bench.claims, N2, id_of(N1));
    holds_so_far();
    claims_session_complete(bench.claims, N2, id_of(N1), bytes_of(&tree, sizeof tree));
    is_refuted(ORACLE_COMPARED, "n2 has compared partition 0 with n1");
}

static void a_founder_cannot_name_other_replicas_than_its_settings_do(void **state) {
    (void)state;
    static const uint16_t OWNERS[NODE_REPLICAS_MAX + 1] = {N1, N2, N3, NO_OWNER};
    bench.recorded.history->owners = OWNERS;
    truth_note_founding(bench.recorded.history);
    place(MOVING_NOT, 013, 013);
    hold(N1, 1);
    hold(N4, 1);
    acknowledge(1, AS_KEYSPACE);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "w = 2 of n1 n2 n3, but it is written only on n1");
}

/* The checkpoint has the object that was stored last. */
static void make_checkpoint(uint64_t asked, struct buffer *entries) {
    struct buffer name = {0}, value = {0};
    struct entry_key entry = entry_for(AS_DATA);
    entry.leaf = merkle_leaf_of_key(KEY);
    entry_key_encode(&entry, &name);
    object_encode(&bench.object, &value);
    buffer_put_bytes(entries, buffer_bytes(&name));
    buffer_put_bytes(entries, buffer_bytes(&value));
    claims_checkpoint(bench.claims, N1, asked, buffer_bytes(entries));
    buffer_deinit(&name);
    buffer_deinit(&value);
}

static void a_checkpoint_has_what_the_node_held_when_it_was_asked(void **state) {
    (void)state;
    struct buffer entries = {0};
    hold(N1, 1);
    make_checkpoint(bench.now + 1, &entries);
    uint64_t asked = bench.now;
    hold(N1, 2);
    claims_checkpoint(bench.claims, N1, asked, buffer_bytes(&entries));
    holds_so_far();
    claims_checkpoint(bench.claims, N1, bench.now + 1, buffer_bytes(&entries));
    buffer_deinit(&entries);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "n1 has made the checkpoint");
}

static void a_copy_counts_for_w_once_it_is_written(void **state) {
    (void)state;
    hold(N1, 1);
    store(N4, N2, 1, false);
    write_out(N4);
    acknowledge(1, AS_KEYSPACE);
    holds_so_far();
    hold(N1, 2);
    store(N2, AS_DATA, 2, false);
    acknowledge(2, AS_KEYSPACE);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "w = 2 of n1 n2 n3, but it is written only on n1");
}

static void a_copy_counts_for_dw_once_it_is_synced(void **state) {
    (void)state;
    hold(N1, 1);
    hold(N2, 1);
    sync_all(N2);
    acknowledge(1, 2);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "dw = 2 of n1 n2 n3, but it is synced only on n2");
}

static void a_write_in_a_move_needs_both_placements(void **state) {
    (void)state;
    place(MOVING_FILLING, 07, 016);
    hold(N1, 1);
    hold(N2, 1);
    acknowledge(1, AS_KEYSPACE);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "w = 2 of n2 n3 n4");
}

static void a_start_finds_what_was_synced(void **state) {
    (void)state;
    hold(N1, 1);
    hold(N2, 1);
    sync_all(N2);
    truth_note_power_loss(bench.recorded.history, N1, false, bench.now);
    truth_note_power_loss(bench.recorded.history, N2, false, bench.now);
    restart(N1);
    holds_so_far();
    restart(N2);
    is_refuted(ORACLE_ACKNOWLEDGEMENTS, "it starts without it");
}

static void a_hint_stays_until_its_owner_has_synced_it(void **state) {
    (void)state;
    store(N4, N2, 1, false);
    store(N4, N3, 1, false);
    hold(N2, 1);
    hold(N3, 1);
    sync_all(N2);
    erase(N4, N2);
    holds_so_far();
    erase(N4, N3);
    is_refuted(ORACLE_HANDOVER, "n4 deletes its hint for n3");
}

static void a_move_hands_over_a_quorum_of_each_write(void **state) {
    (void)state;
    hold(N1, 1);
    hold(N2, 1);
    acknowledge(1, AS_KEYSPACE);
    place(MOVING_FILLING, 07, 016);
    claims_map_adopted(bench.claims, N1, 2);
    holds_so_far();
    place(MOVING_JOINT, 07, 016);
    claims_map_adopted(bench.claims, N1, 3);
    is_refuted(ORACLE_HANDOVER, "2 of them must have");
}

static void the_last_copies_are_not_dropped(void **state) {
    (void)state;
    hold(N1, 1);
    hold(N2, 1);
    acknowledge(1, AS_KEYSPACE);
    place(MOVING_NOT, 016, 016);
    claims_partition_dropped(bench.claims, N1, 0);
    holds_so_far();
    place(MOVING_NOT, 014, 014);
    claims_partition_dropped(bench.claims, N2, 0);
    is_refuted(ORACLE_HANDOVER, "n2 drops its copy of partition 0");
}

static struct cluster_map *founders_map(void) {
    struct map_member members[NODES];
    for (uint32_t i = 0; i < NODES; i++) {
        struct bytes name = bytes_of_text(bench.recorded.scenario->cluster.nodes[i].name);
        members[i] =
            (struct map_member){.name = name, .address = name, .client_address = name, .weight = 1};
    }
    struct keyspace_config keyspace = {.name = bytes_of_text("default"), .n = 3, .r = 2, .w = 2};
    struct map_contents founding = {.protocol = 1,
                                    .members = members,
                                    .member_count = NODES,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 1};
    return cluster_map_found(&founding, &(struct buffer){0});
}

static struct cluster_map *adopt(struct cluster_map *before, struct cluster_map *next) {
    assert_non_null(next);
    cluster_map_destroy(before);
    truth_note_map(bench.recorded.history, next, true, ++bench.now);
    claims_replicas_changed(bench.claims);
    return next;
}

/* Returns the client's write. */
static uint32_t hold_written(uint32_t node, uint64_t counter) {
    struct buffer value = {0};
    uint32_t id = recorded_write(&bench.recorded, (struct write_request){.copies = 2}, NULL, 0,
                                 counter, counter, WRITE_ACKNOWLEDGED);
    written_value_encode(id, 0, WRITTEN_VALUE_MIN, &value);
    bench.value = buffer_bytes(&value);
    hold(node, counter);
    buffer_deinit(&value);
    return id;
}

static void copies_on_a_node_are_lost_from_the_map_that_gives_it_up(void **state) {
    (void)state;
    struct history *history = bench.recorded.history;
    struct buffer problem = {0};
    struct map_change give_up = {.kind = MAP_GIVE_UP, .name = bytes_of_text("n3")};
    struct cluster_map *map = founders_map();
    node_set_add(&history->truth.destroyed, N3);
    uint32_t before = hold_written(N3, 1);
    map = adopt(map, cluster_map_stage(map, &give_up, &problem));
    assert_false(truth_has_lost_copy(history, before));
    map = adopt(map, cluster_map_commit(map, &problem));
    assert_true(truth_has_lost_copy(history, before));
    assert_false(history_is_excused(history, before)); /* it was acknowledged with two */
    assert_true(truth_has_lost_copy(history, hold_written(N3, 2)));
    assert_false(truth_has_lost_copy(history, hold_written(N1, 3)));
    cluster_map_destroy(map);
    buffer_deinit(&problem);
}

static void only_a_replica_goes_on_knowing_a_key_that_it_has_removed(void **state) {
    (void)state;
    const struct history *history = bench.recorded.history;
    struct cluster_map *map = adopt(NULL, founders_map());
    struct node_set replicas = truth_replicas(history, 0).was;
    for (uint32_t node = 0; node < NODES; node++)
        store(node, AS_DATA, 1, true);
    bench.recorded.scenario->expect.modes[ORACLE_WATERMARK] = ORACLE_OFF;
    for (uint32_t node = 0; node < NODES; node++)
        erase(node, AS_DATA);
    const struct ledger_key *key = &history->ledger->keys[0];
    assert_int_equal(key->collected.count, node_set_count(replicas));
    for (uint32_t i = 0; i < key->collected.count; i++)
        assert_true(node_set_has(replicas, key->collected.items[i].node));
    cluster_map_destroy(map);
}

/* The object that results if the node applies this client's write to bench.object. */
static void apply(uint32_t node, const struct version_vector *context, struct object_write write) {
    struct buffer encoded = {0};
    struct entry_key entry = entry_for(AS_DATA);
    write.at.value = 10 * write.counter;
    assert_int_equal(object_write(&bench.object, ACTOR, context, &write, &(struct dot){0}),
                     OBJECT_OK);
    object_encode(&bench.object, &encoded);
    give(node, &entry, buffer_bytes(&encoded));
    buffer_deinit(&encoded);
}

static void a_copy_with_the_dot_of_a_delete_but_its_value_has_lost_the_delete(void **state) {
    (void)state;
    struct history *history = bench.recorded.history;
    struct buffer value = {0};
    uint32_t first = hold_written(N1, 1);
    struct version_vector seen = bench.object.vector;
    uint32_t delete =
        recorded_write(&bench.recorded, (struct write_request){.copies = 2, .deletes = true},
                       &first, 1, 2, 2, WRITE_IN_DOUBT);
    apply(N1, &seen, (struct object_write){.counter = 2, .tombstone = true});

    /* After a loss of power, the node has the value again, beside a write with a later dot. */
    truth_note_power_loss(history, N1, false, ++bench.now);
    claims_begin_reading(bench.claims, N1);
    written_value_encode(first, 0, WRITTEN_VALUE_MIN, &value);
    object_clear(&bench.object);
    apply(N1, NULL, (struct object_write){.counter = 1, .value = buffer_bytes(&value)});
    apply(N1, &(struct version_vector){0},
          (struct object_write){.counter = 3, .value = bytes_of_text("value")});
    claims_end_reading(bench.claims, N1);
    assert_true(truth_has_lost_copy(history, delete));
    buffer_deinit(&value);
}

static void a_former_disk_outranks_what_members_that_began_anew_have_dated_earlier(void **state) {
    (void)state;
    struct history *history = bench.recorded.history;
    hold(N1, 2);
    history->nodes_opened = node_set_first(NODES);
    for (uint32_t node = 0; node < NODES; node++)
        truth_note_wipe(history, node, bench.now + 1);
    truth_note_mark(history, N1);
    restart(N1);
    uint32_t earlier = hold_written(N1, 1);
    assert_false(history->writes[earlier].is_below_floor);
    truth_note_rollback(history, N2, true, ++bench.now);
    restart(N2);
    assert_true(history->writes[earlier].is_below_floor);
}

static void save_promise(uint32_t node, struct ballot promised) {
    struct buffer body = {0};
    buffer_put_u8(&body, 1);
    buffer_put_u64(&body, 0);
    buffer_put_varint(&body, 0);
    ballot_encode(promised, &body);
    ballot_encode((struct ballot){0}, &body);
    buffer_put_bytes(&body, (struct bytes){0});
    save_record(node, NODE_RECORD_MAP, &body);
}

static void a_vote_is_synced_before_it_is_sent(void **state) {
    (void)state;
    struct agreement_message vote = {.version = 1, .ballot = {3, 1, 0}, .promised = {3, 1, 0}};
    save_promise(N1, vote.ballot);
    save_promise(N2, vote.ballot);
    sync_all(N1);
    write_out(N2);
    claims_vote(bench.claims, N1, false, &vote);
    holds_so_far();
    claims_vote(bench.claims, N2, false, &vote);
    is_refuted(ORACLE_DURABLE_MAP, "n2 promises round 3");
}

static void a_map_is_synced_before_it_is_told(void **state) {
    (void)state;
    claims_map_is_durable(bench.claims, N1, 1);
    holds_so_far();
    claims_map_is_durable(bench.claims, N1, 2);
    is_refuted(ORACLE_DURABLE_MAP, "n1 tells that it has map 2");
}

#define CLAIM(test) cmocka_unit_test_setup_teardown(test, begin, end)

static void a_version_that_the_cluster_uses_may_be_proposed_without_links(void **state) {
    (void)state;
    struct decider deciders[NODES] = {0};
    struct decisions decisions = {.history = bench.recorded.history,
                                  .claims = bench.claims,
                                  .version = PROTOCOL_DIRECTORIES,
                                  .nodes = deciders};
    struct cluster_map *map = founders_map();
    struct cluster_map *raised =
        cluster_map_upgrade(map, PROTOCOL_DIRECTORIES, NULL, 0, &(struct buffer){0});
    decisions_check_proposal(&decisions, N1, cluster_map_bytes(map), cluster_map_bytes(raised), 0);
    holds_so_far();
    decisions.version--;
    decisions_check_proposal(&decisions, N1, cluster_map_bytes(map), cluster_map_bytes(raised), 0);
    is_refuted(ORACLE_MAP_CHANGES, "is not linked with it");
    cluster_map_destroy(deciders[N1].present);
    cluster_map_destroy(deciders[N1].proposed);
    cluster_map_destroy(raised);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        CLAIM(a_session_brings_what_the_peer_had_when_it_began),
        CLAIM(a_node_in_sync_has_compared_with_all_since_its_start),
        CLAIM(a_session_from_before_damage_repairs_nothing),
        CLAIM(a_quarantine_ends_only_when_the_repair_is_synced),
        CLAIM(damage_excuses_a_copy_only_until_it_is_stored_again),
        CLAIM(a_silent_loss_is_due_in_the_session_after_its_overwrite),
        CLAIM(a_silent_loss_excuses_no_version_that_the_node_never_had),
        CLAIM(a_reported_loss_is_due_in_the_session_of_its_overwrite),
        CLAIM(a_copy_that_returns_after_damage_counts_from_then_on),
        CLAIM(damage_to_other_keys_excuses_nothing),
        CLAIM(a_node_knows_no_time_of_which_it_lacks_a_write),
        CLAIM(a_session_proves_only_the_promises_from_before_it_began),
        CLAIM(a_member_that_is_no_replica_must_promise_too),
        CLAIM(meeting_a_restarted_replica_voids_earlier_sessions),
        CLAIM(a_damaged_partition_is_known_only_after_its_repair),
        CLAIM(a_time_is_known_only_when_the_sessions_are_synced),
        CLAIM(a_node_adopts_no_more_than_its_peer_has_proved),
        CLAIM(a_round_needs_only_the_replicas_but_all_of_them_cleared),
        CLAIM(a_clearance_needs_the_word_of_each_member),
        CLAIM(a_clearance_leaves_no_hint_from_before_the_start),
        CLAIM(a_promise_is_synced_before_it_is_told),
        CLAIM(a_node_tells_no_time_that_it_has_not_proved),
        CLAIM(the_watermark_needs_the_word_of_each_member),
        CLAIM(the_watermark_of_a_partition_needs_the_proof_of_each_replica),
        CLAIM(nothing_is_collected_beyond_the_watermark),
        CLAIM(shares_are_folded_only_up_to_a_proved_time),
        CLAIM(a_next_replica_compares_after_it_has_the_map),
        CLAIM(only_a_superseded_value_is_discarded),
        CLAIM(no_write_is_minted_below_a_promise),
        CLAIM(no_promise_passes_a_hint),
        CLAIM(a_tombstone_stays_while_an_owner_has_its_value),
        CLAIM(a_claim_to_know_excuses_no_tombstone_whose_value_is_left),
        CLAIM(a_founder_cannot_name_other_replicas_than_its_settings_do),
        CLAIM(a_checkpoint_has_what_the_node_held_when_it_was_asked),
        CLAIM(a_copy_counts_for_w_once_it_is_written),
        CLAIM(a_copy_counts_for_dw_once_it_is_synced),
        CLAIM(a_write_in_a_move_needs_both_placements),
        CLAIM(a_start_finds_what_was_synced),
        CLAIM(a_hint_stays_until_its_owner_has_synced_it),
        CLAIM(a_move_hands_over_a_quorum_of_each_write),
        CLAIM(the_last_copies_are_not_dropped),
        CLAIM(copies_on_a_node_are_lost_from_the_map_that_gives_it_up),
        CLAIM(a_vote_is_synced_before_it_is_sent),
        CLAIM(a_map_is_synced_before_it_is_told),
        CLAIM(a_quarantine_waits_for_no_comparison_of_keys_that_the_node_has_gained),
        CLAIM(only_a_replica_goes_on_knowing_a_key_that_it_has_removed),
        CLAIM(a_copy_with_the_dot_of_a_delete_but_its_value_has_lost_the_delete),
        CLAIM(a_version_that_the_cluster_uses_may_be_proposed_without_links),
        CLAIM(a_former_disk_outranks_what_members_that_began_anew_have_dated_earlier),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
