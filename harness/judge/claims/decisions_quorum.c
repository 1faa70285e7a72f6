/* The quorums of docs/guarantees.md and docs/clients.md. An answer counts if it was delivered, and
 * comes from a replica that serves reads by the coordinator's map. That each replica answers only
 * while it is in sync is checked where it answers, and `in_sync` checks that claim in turn. */
#include "harness/judge/claims/decisions.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/merkle.h"
#include "engine/data/object/update.h"
#include "engine/node/replica/trees.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/quorum_rule.h"
#include "server/text/quoting.h"

/* One decision about one key. */
struct matter {
    struct decisions *decisions;
    uint32_t node, key;
    uint64_t request;
    struct roles roles;
    const struct keyspace_config *keyspace; /* that reads go by */
    struct node_set readers;
    struct node_set witnesses; /* All replicas, in the joint phase of a change of `linearizable`. */
};

static struct node_set counted(const struct matter *matter, struct node_set owners) {
    return node_set_minus(owners, matter->roles.uncounted);
}

static bool take_key(struct matter *matter, uint32_t key) {
    struct roles *roles = &matter->roles;
    if (!claims_roles(matter->decisions->claims, matter->node, key, roles))
        return false;
    bool is_joint = roles->standing.phase == MOVING_JOINT;
    matter->key = key;
    matter->keyspace = is_joint ? roles->standing.after : roles->standing.before;
    matter->readers = counted(matter, is_joint ? roles->will : roles->was);
    bool changes_mode = roles->standing.before->linearizable != roles->standing.after->linearizable;
    matter->witnesses =
        counted(matter, is_joint && changes_mode ? roles->owners : (struct node_set){0});
    return true;
}

/* The rest is large, and take_key() sets it. */
static void begin_matter(struct decisions *decisions, const struct decision *decision,
                         struct matter *matter) {
    matter->decisions = decisions;
    matter->node = decision->node;
    matter->request = decision->request;
}

/* False when no simulated client uses the key. */
static bool take_up(struct decisions *decisions, const struct decision *decision,
                    struct matter *matter) {
    uint32_t key;
    begin_matter(decisions, decision, matter);
    return ledger_find_key(decisions->claims->ledger, decision->key, &key) && take_key(matter, key);
}

static struct quorum_rule rule_of(const struct matter *matter, struct node_set replicas,
                                  uint32_t number, enum quorum_place place) {
    return (struct quorum_rule){&matter->decisions->history->scenario->cluster, replicas, number,
                                place, matter->node};
}

/* "n1 `deed` k3, but `truth`" */
static void refute(const struct matter *matter, enum oracle oracle, const char *deed,
                   struct buffer *truth) {
    const struct claims *claims = matter->decisions->claims;
    struct bytes name = claims->ledger->keys[matter->key].text;
    struct violation *violation = VIOLATION(oracle, {claims_now(claims)}, .key = named(matter->key),
                                            .node = named(matter->node));
    violation_take_rule(violation, deed);
    claims_append_move(claims, &matter->roles, truth);
    history_fail(matter->decisions->history, violation, "%s %s %.*s, but %.*s",
                 claims_name(claims, matter->node), deed, (int)name.size, (const char *)name.data,
                 (int)truth->size, (const char *)truth->data);
    buffer_deinit(truth);
}

static void demand(const struct matter *matter, const char *deed, struct quorum_rule rule,
                   struct node_set nodes) {
    if (quorum_rule_may_hold(&rule, nodes))
        return;
    struct buffer truth = {0};
    if (rule.place == QUORUM_ANYWHERE)
        append_format(&truth, "that takes %u of", rule.number);
    else
        append_format(&truth, "that takes a majority in %s data centre of",
                      rule.place == QUORUM_LOCAL ? "its" : "each");
    claims_append_nodes(matter->decisions->claims, rule.replicas, &truth);
    text_append(&truth, ", and it can count");
    claims_append_nodes(matter->decisions->claims, nodes, &truth);
    if (node_set_count(quorum_rule_one_per_host(rule.cluster, nodes)) < node_set_count(nodes))
        text_append(&truth, ", where nodes of one host count once");
    refute(matter, ORACLE_QUORUMS, deed, &truth);
}

static const struct answer *answers_to(const struct matter *matter) {
    return wiretap_answers(&matter->decisions->nodes[matter->node].tap, matter->request);
}

static struct node_set senders(const struct matter *matter, enum peer_message_kind kind) {
    struct node_set nodes = matter->request == 0 ? node_set_of(matter->node) : (struct node_set){0};
    for (const struct answer *answer = answers_to(matter); answer != NULL; answer = answer->next) {
        if (answer->kind == kind)
            node_set_add(&nodes, answer->from);
    }
    return nodes;
}

/* --- replicas --------------------------------------------------------------------------------- */

static void note_own_answer(const struct matter *matter, struct answer answer) {
    answer.from = matter->node;
    if (matter->request != 0)
        wiretap_add(&matter->decisions->nodes[matter->node].tap, matter->request, &answer,
                    (struct instant){claims_now(matter->decisions->claims)});
}

static void demand_sync(const struct matter *matter, const char *deed) {
    bool is_reader = node_set_has(matter->readers, matter->node) ||
                     node_set_has(matter->witnesses, matter->node) ||
                     node_set_has(matter->roles.uncounted, matter->node);
    struct claims *claims = matter->decisions->claims;
    uint32_t partition = claims->ledger->keys[matter->key].partition;
    bool has_lost = evidence_open_loss(claims, matter->node, partition, &matter->roles) != 0;
    if (is_reader && matter->roles.standing.is_in_sync && !has_lost)
        return;
    struct buffer truth = {0};
    text_append(&truth, !is_reader ? "it is no replica that serves reads"
                        : has_lost ? "it has not compared with all replicas since it lost data"
                                   : "it is not in sync");
    refute(matter, ORACLE_QUORUMS, deed, &truth);
}

void decisions_check_replica(struct decisions *decisions, const struct decision *decision,
                             uint64_t target, bool was_doubted) {
    struct matter matter;
    if (!take_up(decisions, decision, &matter))
        return;
    note_own_answer(&matter, (struct answer){.kind = PEER_READ_REPLY});
    if (target == 0 && !was_doubted)
        demand_sync(&matter, "answers for");
}

/* `in_sync` has a byte for each partition from `first` on, with a bit for each class of keys. */
static bool lists_key(const struct matter *matter, uint32_t first, struct bytes in_sync) {
    uint32_t tree = matter->roles.standing.tree, index = partition_of_tree(tree) - first;
    return index < in_sync.size && (in_sync.data[index] >> (tree >> TREE_PARTITION_BITS) & 1) != 0;
}

void decisions_check_list(struct decisions *decisions, const struct decision *decision,
                          uint32_t first, struct bytes in_sync, bool was_doubted) {
    const struct ledger *ledger = decisions->claims->ledger;
    struct matter matter = {0};
    begin_matter(decisions, decision, &matter);
    note_own_answer(&matter, (struct answer){.kind = PEER_LIST_REPLY, .payload = in_sync});
    for (uint32_t i = 0; !was_doubted && i < in_sync.size; i++) {
        for (uint32_t key = ledger->first_keys[first + i]; key != 0;
             key = ledger->keys[key - 1].next) {
            if (take_key(&matter, key - 1) && lists_key(&matter, first, in_sync))
                demand_sync(&matter, "lists the partition of");
        }
    }
}

/* --- reads ------------------------------------------------------------------------------------ */

static struct quorum_rule read_rule(const struct matter *matter, uint8_t r) {
    if (r <= NODE_REPLICAS_MAX)
        return rule_of(matter, matter->readers, r, QUORUM_ANYWHERE);
    return rule_of(matter, matter->readers, matter->keyspace->r, matter->keyspace->r_place);
}

static struct node_set replicas_heard(const struct matter *matter) {
    return node_set_common(senders(matter, PEER_READ_REPLY), matter->readers);
}

/* A fallback counts only in a sloppy keyspace, and only if it has something. */
static struct node_set all_heard(const struct matter *matter) {
    struct node_set nodes = replicas_heard(matter);
    const struct answer *answer = matter->keyspace->sloppy ? answers_to(matter) : NULL;
    for (; answer != NULL; answer = answer->next) {
        if (answer->kind == PEER_READ_REPLY && !answer->is_empty &&
            !node_set_has(matter->roles.owners, answer->from))
            node_set_add(&nodes, answer->from);
    }
    return nodes;
}

/* A leaving node may have been given up. */
static void demand_witnesses(const struct matter *matter, const char *deed) {
    struct node_set unheard = node_set_minus(
        node_set_minus(matter->witnesses, matter->roles.leaving), senders(matter, PEER_READ_REPLY));
    if (node_set_is_empty(unheard))
        return;
    struct buffer truth = {0};
    text_append(&truth, "`linearizable` is changing, and it has not heard");
    claims_append_nodes(matter->decisions->claims, unheard, &truth);
    refute(matter, ORACLE_QUORUMS, deed, &truth);
}

static void demand_read(const struct matter *matter, const char *deed, uint8_t r, uint8_t pr,
                        bool fallbacks_count) {
    struct node_set replicas = replicas_heard(matter);
    demand_witnesses(matter, deed);
    demand(matter, deed, read_rule(matter, r), fallbacks_count ? all_heard(matter) : replicas);
    demand(matter, deed,
           rule_of(matter, matter->readers, pr <= NODE_REPLICAS_MAX ? pr : matter->keyspace->pr,
                   QUORUM_ANYWHERE),
           replicas);
}

static bool writes_back(const struct keyspace_config *keyspace, uint8_t r) {
    return keyspace->strict && !keyspace->sloppy && keyspace->r_place != QUORUM_LOCAL &&
           keyspace->r + keyspace->w > keyspace->n && r >= keyspace->r;
}

/* Those that have shown the whole object, or have acknowledged its repair. The node's own replica
 * does not pass the network, so the ledger speaks for it. */
static struct node_set shown_to_hold(const struct matter *matter, struct bytes encoded) {
    const struct claims *claims = matter->decisions->claims;
    const struct object *object = &matter->decisions->object;
    const struct copy *own = ledger_copy(claims->ledger, matter->key, matter->node, AS_DATA);
    struct node_set holders = senders(matter, PEER_WRITE_REPLY);
    struct buffer key = {0};
    history_full_key(claims->history, matter->key, &key);
    uint64_t hash = hash64(encoded), digest = object_digest(object, buffer_bytes(&key));
    buffer_deinit(&key);
    for (const struct answer *answer = answers_to(matter); answer != NULL; answer = answer->next) {
        if (answer->digest == hash || (answer->digest == digest && digest != 0))
            node_set_add(&holders, answer->from);
    }
    node_set_add(&holders, matter->node);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct held_sibling held = {
            .version = ledger_version(claims->ledger, matter->key, object->siblings[i].dot),
            .at = object->siblings[i].at};
        if (held.version != NULL && !version_has(held.version, matter->node, DATA_STORED) &&
            !copy_knows(own, &held) && !claims_may_be_collected(claims, NULL, &held))
            node_set_remove(&holders, matter->node);
    }
    return holders;
}

static void demand_write_back(const struct matter *matter, struct node_set holders) {
    const struct roles *roles = &matter->roles;
    for (uint32_t side = 0; side < 2; side++) {
        struct node_set replicas = counted(matter, side == 0 ? roles->was : roles->will);
        const struct keyspace_config *keyspace =
            side == 0 ? roles->standing.before : roles->standing.after;
        demand(matter, "has written back what a strict read returns of",
               rule_of(matter, replicas, keyspace->w, keyspace->w_place),
               node_set_common(holders, replicas));
    }
}

void decisions_check_read(struct decisions *decisions, const struct decision *decision, uint8_t r,
                          uint8_t pr, struct bytes encoded) {
    struct matter matter;
    struct object *object = &decisions->object;
    if (!take_up(decisions, decision, &matter))
        return;
    if (encoded.size == 0 || !object_decode(encoded, object))
        object->sibling_count = 0;
    demand_read(&matter, "answers a read of", r, pr,
                object->sibling_count > 0 && object_winner(object) != NULL);
    if (object->sibling_count > 0 && writes_back(matter.roles.standing.before, r) &&
        writes_back(matter.roles.standing.after, r))
        demand_write_back(&matter, shown_to_hold(&matter, encoded));
}

void decisions_note_query(struct decisions *decisions, struct bytes key) {
    struct named found = history_find_key(decisions->history, key);
    if (found.is_named)
        decisions->history->keys[found.id].queried_at = claims_now(decisions->claims);
}

/* W replicas meet every write, too. But only R are sure to include one that knows of a move. */
void decisions_check_query(struct decisions *decisions, const struct decision *decision,
                           uint8_t w) {
    struct matter matter;
    if (!take_up(decisions, decision, &matter))
        return;
    demand_witnesses(&matter, "has the timestamp for a strict write of");
    struct quorum_rule by_w = rule_of(
        &matter, matter.readers, w <= NODE_REPLICAS_MAX ? w : matter.keyspace->w, QUORUM_ANYWHERE);
    if (!node_set_equal(matter.roles.was, matter.roles.will) ||
        !quorum_rule_may_hold(&by_w, replicas_heard(&matter)))
        demand(&matter, "has the timestamp for a strict write of", read_rule(&matter, UINT8_MAX),
               replicas_heard(&matter));
}

void decisions_check_delete_read(struct decisions *decisions, const struct decision *decision) {
    struct matter matter;
    if (take_up(decisions, decision, &matter))
        demand_read(&matter, "has the count for a DEL of", UINT8_MAX, UINT8_MAX, false);
}

/* The count 0 says that the key was absent, so it needs a quorum like a read. */
void decisions_check_absence(struct history *history, uint32_t id, struct instant now) {
    const struct write_record *write = &history->writes[id];
    const struct key_record *record = &history->keys[write->key];
    if (!truth_follows_stores(&history->truth) || write->is_update || record->has_ballots ||
        truth_ballots_since(&history->truth) > write->begun || record->queried_at >= write->begun)
        return;
    struct buffer key = {0};
    history_key_text(history, write->key, &key);
    history_fail(history,
                 VIOLATION(ORACLE_QUORUMS, now, .key = named(write->key),
                           .node = named(write->node), .writes = {id},
                           .rule = "a DEL answers 0 without a read quorum"),
                 "DEL #%u of %.*s answers 0, but no read quorum has said that the key was absent",
                 id, (int)key.size, (const char *)key.data);
    buffer_deinit(&key);
}

/* --- updates ---------------------------------------------------------------------------------- */

static bool is_conditional(struct bytes steps) {
    struct update_summary summary;
    return update_summarize(steps, &summary) && summary.may_replace;
}

static struct quorum_rule majority_of(const struct matter *matter, struct node_set replicas,
                                      const struct keyspace_config *keyspace) {
    return rule_of(matter, replicas, most_of(node_set_count(replicas)),
                   keyspace->w_place == QUORUM_LOCAL ? QUORUM_LOCAL : QUORUM_ANYWHERE);
}

void decisions_check_update_read(struct decisions *decisions, const struct decision *decision,
                                 struct bytes steps) {
    struct matter matter;
    if (!take_up(decisions, decision, &matter))
        return;
    demand_read(&matter, "applies an update of", UINT8_MAX, UINT8_MAX, !is_conditional(steps));
    demand(&matter, "builds an update on its own copy of",
           rule_of(&matter, node_set_of(matter.node), 1, QUORUM_ANYWHERE),
           node_set_common(replicas_heard(&matter), node_set_of(matter.node)));
    if (is_conditional(steps))
        demand(&matter, "has read for a conditional write of",
               majority_of(&matter, matter.readers, matter.keyspace), replicas_heard(&matter));
}

void decisions_check_update_write(struct decisions *decisions, const struct decision *decision,
                                  struct bytes steps) {
    struct matter matter;
    if (!is_conditional(steps) || !take_up(decisions, decision, &matter))
        return;
    const struct roles *roles = &matter.roles;
    struct node_set holders = senders(&matter, PEER_WRITE_REPLY);
    node_set_add(&holders, matter.node);
    for (uint32_t side = 0; side < 2; side++) {
        struct node_set replicas = counted(&matter, side == 0 ? roles->was : roles->will);
        demand(&matter, "answers a conditional write of",
               majority_of(&matter, replicas,
                           side == 0 ? roles->standing.before : roles->standing.after),
               node_set_common(holders, replicas));
    }
}

/* --- pages of keys ---------------------------------------------------------------------------- */

static void demand_lists(const struct matter *matter, uint32_t first) {
    struct node_set listed = {0};
    for (const struct answer *answer = answers_to(matter); answer != NULL; answer = answer->next) {
        if (answer->kind == PEER_LIST_REPLY && lists_key(matter, first, answer->payload))
            node_set_add(&listed, answer->from);
    }
    uint32_t n = node_set_count(matter->readers), r = matter->keyspace->r, w = matter->keyspace->w;
    uint32_t meeting_writes = w < n ? n - w + 1 : 1;
    demand(
        matter, "ends a page of keys beyond",
        rule_of(matter, matter->readers, r > meeting_writes ? r : meeting_writes, QUORUM_ANYWHERE),
        node_set_common(listed, matter->readers));
}

/* Those that have a keyspace of their own at some time. */
static uint32_t databases_apart(const struct scenario *scenario) {
    uint32_t scopes = 0;
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i < scenario->fault_count ? scenario->faults[i].cluster : &scenario->cluster;
        for (uint32_t j = 0; cluster != NULL && j < cluster->node.keyspace_count; j++)
            scopes |= 1U << cluster->keyspaces[j].database;
    }
    return scopes >> SCOPE_DATABASE_0;
}

/* Simulated clients walk all keyspaces of their database, and a page may be for any of them. */
static bool is_in_every_walk(const struct history *history, uint32_t key, uint32_t apart) {
    uint32_t own = 1U << history_key_database(history, key), all = own | history->walked_databases;
    return all == own || (all & apart) == 0;
}

void decisions_check_page(struct decisions *decisions, const struct decision *decision,
                          uint32_t first, uint32_t end) {
    const struct ledger *ledger = decisions->claims->ledger;
    struct matter matter = {0};
    begin_matter(decisions, decision, &matter);
    uint32_t apart = databases_apart(decisions->history->scenario);
    for (uint32_t partition = first; partition * MERKLE_LEAVES < end; partition++) {
        for (uint32_t key = ledger->first_keys[partition]; key != 0;
             key = ledger->keys[key - 1].next) {
            if (is_in_every_walk(decisions->history, key - 1, apart) && take_key(&matter, key - 1))
                demand_lists(&matter, first);
        }
    }
}

/* --- minting ---------------------------------------------------------------------------------- */

/* A tombstone does not say which delete it is, so only SET is followed. A prepare is for `ballots`
 * to judge. */
static void demand_query(const struct matter *matter, struct dot dot) {
    const struct history *history = matter->decisions->history;
    const struct version *minted =
        ledger_version(matter->decisions->claims->ledger, matter->key, dot);
    if (minted == NULL || minted->deletes || minted->write == 0 ||
        key_is_rewritten(&history->keys[matter->key]))
        return;
    const struct write_record *write = &history->writes[minted->write];
    if (write->action != ACTION_SET || history->keys[matter->key].queried_at > write->begun ||
        promises_order_until(history, matter->key) != UINT64_MAX)
        return;
    struct buffer truth = {0};
    text_append(&truth, "no quorum was asked for its timestamp");
    refute(matter, ORACLE_QUORUMS, "takes a strict write of", &truth);
}

/* A replica that leaves may have been given up, and then judges no write any more. */
void decisions_check_mint(struct decisions *decisions, const struct decision *decision,
                          struct dot dot) {
    const struct decider *decider = &decisions->nodes[decision->node];
    struct matter matter;
    if (!take_up(decisions, decision, &matter))
        return;
    demand_query(&matter, dot);
    if (!decisions_lacks_floor(decisions, decision->node))
        return;
    struct node_set unmet = node_set_minus(matter.roles.owners, matter.roles.leaving);
    for (uint32_t node = 0; node < decisions->claims->ledger->node_count; node++) {
        if (decider->tap.floors[node] == FLOOR_TOLD_VALID)
            return;
        if (node == matter.node || decider->tap.floors[node] == FLOOR_TOLD)
            node_set_remove(&unmet, node);
    }
    if (node_set_is_empty(unmet))
        return;
    struct buffer truth = {0};
    text_append(&truth, "since its disk was empty or restored it has met no member that has kept "
                        "its data, nor");
    claims_append_nodes(decisions->claims, unmet, &truth);
    refute(&matter, ORACLE_WRITE_FLOOR, "takes a write of", &truth);
}
