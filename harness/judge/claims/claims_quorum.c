/* Claims that other nodes have a write: an acknowledgement, a hint that is deleted, a copy that is
 * dropped, a move that goes on. A copy counts if the node has had it, whatever a fault did to it
 * afterwards. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/judge/truth/quorum_rule.h"
#include "server/text/quoting.h"

/* --- acknowledgements ------------------------------------------------------------------------- */

/* One of the two placements of a key that moves; else the only one. */
struct side {
    const struct version *version;
    const struct roles *roles;
    const struct keyspace_config *keyspace;
    uint32_t coordinator;
    struct node_set replicas;
    uint32_t most;                  /* that a quorum can ask for */
    struct node_set logged, synced; /* of the replicas, and of fallbacks where they count */
};

static void demand(struct claims *claims, const struct side *side, const char *quorum,
                   uint32_t wanted, struct node_set holders, struct node_set among) {
    uint32_t hosts =
        node_set_count(quorum_rule_one_per_host(&claims->history->scenario->cluster, holders));
    struct falsehood *falsehood = hosts >= wanted ? NULL
                                                  : claims_refute(claims, ORACLE_ACKNOWLEDGEMENTS,
                                                                  side->coordinator, side->version);
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim, "acknowledges ");
    claims_append_version(claims, side->version, &falsehood->claim);
    claims_append_move(claims, side->roles, &falsehood->claim);
    append_format(&falsehood->claim, " with %s = %u of", quorum, wanted);
    claims_append_nodes(claims, among, &falsehood->claim);
    text_append(&falsehood->truth, strcmp(quorum, "dw") == 0 ? "it is synced" : "it is written");
    text_append(&falsehood->truth, node_set_is_empty(holders) ? " on" : " only on");
    claims_append_nodes(claims, holders, &falsehood->truth);
    if (hosts < node_set_count(holders))
        text_append(&falsehood->truth, ", and nodes of one host count once");
    claims_fail(claims, ORACLE_ACKNOWLEDGEMENTS);
}

/* `local` in a data centre without replicas may mean any other one. */
static void check_centres(struct claims *claims, const struct side *side, const char *quorum,
                          struct node_set holders) {
    const struct scenario_cluster *cluster = &claims->history->scenario->cluster;
    struct node_set own =
        node_set_common(quorum_rule_centre(cluster, side->coordinator), side->replicas);
    bool is_local = side->keyspace->w_place == QUORUM_LOCAL;
    struct node_set left = is_local && !node_set_is_empty(own) ? own : side->replicas;
    while (!node_set_is_empty(left)) {
        struct node_set centre = quorum_rule_centre(cluster, node_set_lowest(left));
        struct node_set replicas = node_set_common(side->replicas, centre);
        struct node_set held = node_set_common(holders, centre);
        uint32_t wanted = most_of(node_set_count(replicas));
        left = node_set_minus(left, centre);
        if (is_local && node_set_count(quorum_rule_one_per_host(cluster, held)) >= wanted)
            return;
        if (!is_local || node_set_is_empty(left))
            demand(claims, side, quorum, wanted, held, replicas);
    }
}

/* A keyspace's quorum shrinks to the replicas that there are. */
static uint32_t quorum_of(const struct side *side, uint8_t asked, uint8_t configured) {
    return min_u32(asked > NODE_REPLICAS_MAX ? configured : asked, side->most);
}

/* Returns how many copies the acknowledgement stands for. */
static uint32_t check_side(struct claims *claims, struct side *side, struct node_set owners,
                           struct asked_quorums asked) {
    const struct version *version = side->version;
    const struct keyspace_config *keyspace = side->keyspace;
    bool is_sloppy = side->roles->standing.before->sloppy || side->roles->standing.after->sloppy;
    side->replicas = node_set_minus(owners, side->roles->uncounted);
    side->most = node_set_count(owners) -
                 min_u32(node_set_count(side->roles->uncounted), node_set_count(owners));
    struct node_set logged = node_set_common(version_nodes(version, DATA_LOGGED), side->replicas);
    side->logged = logged;
    side->synced = node_set_common(version_nodes(version, DATA_SYNCED), side->replicas);
    if (is_sloppy) {
        side->logged = node_set_union(side->logged, version_nodes(version, HINT_LOGGED));
        side->synced = node_set_union(side->synced, version_nodes(version, HINT_SYNCED));
    }
    uint32_t w = quorum_of(side, asked.w, keyspace->w);
    /* A ballot knows no local quorum. What it only amends keeps its own timestamp. */
    uint32_t most = min_u32(most_of(node_set_count(side->replicas)), side->most);
    struct node_set voters = node_set_common(side->synced, logged);
    bool other_side_votes_alone =
        !keyspace->linearizable &&
        (side->roles->standing.before->linearizable || side->roles->standing.after->linearizable);
    if (asked.ballot == version->at.value && !other_side_votes_alone)
        demand(claims, side, "dw", most, voters, side->replicas);
    if (asked.ballot != 0 && keyspace->w_place == QUORUM_LOCAL && node_set_count(voters) >= most)
        return most;
    bool is_by_centres = asked.w > NODE_REPLICAS_MAX && keyspace->w_place != QUORUM_ANYWHERE;
    bool dw_is_w = asked.dw > NODE_REPLICAS_MAX && keyspace->dw_is_w;
    if (is_by_centres)
        check_centres(claims, side, "w", side->logged);
    else
        demand(claims, side, "w", w, side->logged, side->replicas);
    if (is_by_centres && dw_is_w)
        check_centres(claims, side, "dw", side->synced);
    else
        demand(claims, side, "dw", dw_is_w ? w : quorum_of(side, asked.dw, keyspace->dw),
               side->synced, side->replicas);
    demand(claims, side, "pw", quorum_of(side, asked.pw, keyspace->pw), logged, side->replicas);
    return w;
}

/* The client's own words count, whatever has reached the coordinator. */
static struct asked_quorums as_the_client_asked(const struct history *history,
                                                const struct version *version,
                                                struct asked_quorums asked) {
    const struct write_record *write = &history->writes[version->write];
    if (version->write == 0 || version->deletes || write->action != ACTION_PUT)
        return asked;
    const struct client_group *group =
        &history->scenario->groups[history->client_group[write->client]];
    return (struct asked_quorums){.w = group->w != 0 ? group->w : asked.w,
                                  .dw = group->dw != 0 ? group->dw : asked.dw,
                                  .pw = group->pw != 0 ? group->pw : asked.pw};
}

void claims_acknowledged(struct claims *claims, uint32_t node, struct bytes name, struct dot dot,
                         struct asked_quorums asked) {
    uint32_t key;
    struct roles roles;
    if (!ledger_find_key(claims->ledger, name, &key) || !claims_roles(claims, node, key, &roles))
        return;
    struct version *version = ledger_version(claims->ledger, key, dot);
    if (version == NULL || version->promised_copies != 0 ||
        claims->ledger->keys[key].newest->number - version->number >= LEDGER_RECENT)
        return;
    bool is_in_move = roles.standing.phase != MOVING_NOT && !asked.precedes_move;
    asked = as_the_client_asked(claims->history, version, asked);
    struct side side = {.version = version, .roles = &roles, .coordinator = node};
    side.keyspace = roles.standing.before;
    uint32_t copies = check_side(claims, &side, roles.was, asked);
    version->has_full_quorum = copies > 0 && copies >= min_u32(side.keyspace->w, side.most);
    if (is_in_move) {
        version->was_acknowledged_in_move = true;
        side.keyspace = roles.standing.after;
        uint32_t next_copies = check_side(claims, &side, roles.will, asked);
        version->has_full_quorum &= next_copies >= min_u32(side.keyspace->w, side.most);
        copies = min_u32(copies, next_copies);
    }
    version->promised_copies = (uint8_t)(copies > 0 ? copies : 1);
    version->acknowledged_at = claims_now(claims);
}

static void tell_holders(const struct claims *claims, const char *words, struct node_set nodes,
                         struct buffer *to) {
    if (node_set_is_empty(nodes))
        return;
    text_append(to, words);
    claims_append_nodes(claims, nodes, to);
}

void claims_tell_quorum(const struct claims *claims, uint32_t node, const struct version *version,
                        struct buffer *to) {
    struct roles roles;
    text_append(to, "has its quorum for ");
    claims_append_version(claims, version, to);
    if (claims_roles(claims, node, version->key, &roles)) {
        enum quorum_place place = roles.standing.before->w_place;
        if (place != QUORUM_ANYWHERE)
            text_append(to, place == QUORUM_LOCAL ? ", w = local" : ", w = each");
        else if (version->promised_copies != 0)
            append_format(to, ", w = %u", version->promised_copies);
        if (roles.standing.phase == MOVING_NOT)
            tell_holders(claims, " of the replicas", roles.owners, to);
        claims_append_move(claims, &roles, to);
    }
    text_append(to, ": it is written on");
    claims_append_nodes(claims, version_nodes(version, DATA_LOGGED), to);
    tell_holders(claims, ", synced on", version_nodes(version, DATA_SYNCED), to);
    tell_holders(claims, ", a hint on", version_nodes(version, HINT_LOGGED), to);
}

/* --- giving away ------------------------------------------------------------------------------ */

/* Whether a hint other than `but` is on its way to a member, or to the heirs of a lost owner. */
static bool is_hinted(const struct claims *claims, uint32_t judge, const struct version *version,
                      const struct roles *roles, const struct copy *but) {
    const struct ledger_key *key = &claims->ledger->keys[version->key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        if (copy != but && copy->target != AS_DATA && copy_sibling(copy, version) != NULL &&
            claims_relies_on(claims, judge, copy->node) &&
            (claims_relies_on(claims, judge, copy->target) ||
             node_set_has(roles->owners, copy->target)))
            return true;
    }
    return false;
}

/* A hint for an owner that stays must be on that owner's disk, or precede the removal in the same
 * log. Any other may be passed on. */
static bool is_delivered(const struct claims *claims, const struct copy *hint,
                         const struct version *version, const struct roles *roles) {
    if (version_has(version, hint->target, hint->target == hint->node ? DATA_STORED : DATA_SYNCED))
        return true;
    if (node_set_has(roles_staying(roles), hint->target))
        return false;
    struct node_set sources = roles->standing.phase == MOVING_FILLING ? roles->owners : roles->will;
    return !version->has_full_quorum ||
           node_set_meets(version_nodes(version, DATA_STORED), sources) ||
           is_hinted(claims, hint->node, version, roles, hint);
}

/* The other copies may have been destroyed before they could be passed on. */
static bool may_be_dropped(const struct claims *claims, const struct copy *copy,
                           const struct version *version, const struct roles *roles) {
    if (node_set_has(roles->owners, copy->node))
        return false;
    return !version->has_full_quorum || !node_set_is_empty(version_nodes(version, COPY_LOST)) ||
           node_set_meets(version_nodes(version, DATA_STORED), roles->owners) ||
           is_hinted(claims, copy->node, version, roles, NULL);
}

static void report_given_away(struct claims *claims, const struct copy *copy,
                              const struct version *version, const struct roles *roles) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_HANDOVER, copy->node, version);
    if (falsehood == NULL)
        return;
    if (copy->target == AS_DATA) {
        append_format(&falsehood->claim, "drops its copy of partition %u",
                      claims->ledger->keys[version->key].partition);
        text_append(&falsehood->truth, "the replicas are");
        claims_append_nodes(claims, roles->owners, &falsehood->truth);
        text_append(&falsehood->truth, ", and ");
    } else {
        append_format(&falsehood->claim, "deletes its hint for %s as delivered",
                      claims_name(claims, copy->target));
    }
    claims_append_move(claims, roles, &falsehood->claim);
    claims_append_version(claims, version, &falsehood->truth);
    text_append(&falsehood->truth, " has been synced on");
    claims_append_nodes(claims, version_nodes(version, DATA_SYNCED), &falsehood->truth);
    text_append(&falsehood->truth,
                node_set_is_empty(version_nodes(version, DATA_SYNCED)) ? "" : " only");
    claims_fail(claims, ORACLE_HANDOVER);
}

/* A disk that was away has brought the version back, and no other store has it or has refused it.
 * Whatever excused its loss meanwhile does not let the node drop it. */
static bool is_last_returned_copy(const struct claims *claims, const struct copy *copy,
                                  const struct held_sibling *sibling, const struct roles *roles) {
    const struct version *version = sibling->version;
    const struct ledger_key *key = &claims->ledger->keys[version->key];
    if (copy->target != AS_DATA || node_set_has(roles->owners, copy->node) ||
        !version_has(version, copy->node, COPY_LOST) || version->promised_copies == 0 ||
        version_has_ended(version) || !ledger_is_current(claims->ledger, version))
        return false;
    struct node_set holders = version_nodes(version, DATA_STORED);
    if (key->was_set_aside || !node_set_is_empty(version_nodes(version, COPY_DISCARDED)) ||
        node_set_meets(node_set_minus(holders, version_nodes(version, COPY_LOST)), roles->owners))
        return false;
    /* A replica that still had it when this disk came back has taken it over. */
    const struct history *history = claims->ledger->history;
    for (uint32_t node = 0; node_set_next(holders, &node); node++) {
        if (node_set_has(roles->owners, node) &&
            truth_data_lost_at(history, node) > truth_data_lost_at(history, copy->node))
            return false;
    }
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *other = &key->copies.items[i];
        if (other != copy && (other->is_doubtful || copy_knows(other, sibling)))
            return false;
    }
    return true;
}

static void report_last_copy(struct claims *claims, const struct copy *copy,
                             const struct version *version) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_HANDOVER, copy->node, version);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "drops its keys of partition %u as handed over",
                  claims->ledger->keys[version->key].partition);
    text_append(&falsehood->truth, "its disk has brought back the last copy of ");
    claims_append_version(claims, version, &falsehood->truth);
    claims_fail(claims, ORACLE_HANDOVER);
}

void claims_check_given_away(struct claims *claims, uint32_t key, const struct copy *copy) {
    struct roles roles;
    if (copy->is_doubtful || !claims_roles(claims, copy->node, key, &roles))
        return;
    struct node_set receivers = node_set_has(roles_staying(&roles), copy->target)
                                    ? node_set_of(copy->target)
                                    : node_set_first(claims->ledger->node_count);
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct version *version = copy->siblings.items[i].version;
        if (is_last_returned_copy(claims, copy, &copy->siblings.items[i], &roles))
            report_last_copy(claims, copy, version);
        /* What a receiver discards below its `known` is the concern of the watermark's oracle. */
        if (!ledger_is_current(claims->ledger, version) || version->is_excused ||
            node_set_meets(version_nodes(version, COPY_DISCARDED), receivers) ||
            (version_has_ended(version) && copy->target == AS_DATA))
            continue;
        if (copy->target == AS_DATA ? !may_be_dropped(claims, copy, version, &roles)
                                    : !is_delivered(claims, copy, version, &roles))
            report_given_away(claims, copy, version, &roles);
    }
}

/* --- a move goes on --------------------------------------------------------------------------- */

/* A hint for a removed member goes with it. That is a fault only if the acknowledgement needed it:
 * not if as many other copies as it promised were destroyed. */
static bool is_held_by_a_sound_disk(const struct claims *claims, const struct version *version) {
    const struct ledger_key *key = &claims->ledger->keys[version->key];
    bool was_spare = node_set_count(version_nodes(version, COPY_LOST)) >= version->promised_copies;
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        if (was_spare && copy->target != AS_DATA &&
            claims->history->members[copy->target].gone != 0)
            continue;
        if (!copy->is_doubtful && copy_sibling(copy, version) != NULL)
            return true;
    }
    return false;
}

/* How many of the next owners must have had the version when they begin to answer reads. */
static uint32_t copies_to_hand_over(const struct claims *claims, uint32_t node,
                                    const struct version *version, const struct roles *roles) {
    if (!version->has_full_quorum || version->is_excused ||
        !ledger_is_current(claims->ledger, version) ||
        (version_has_ended(version) && claims_is_passed(claims, version)) ||
        claims_was_lost_unnoticed(claims, version) || !is_held_by_a_sound_disk(claims, version) ||
        is_hinted(claims, node, version, roles, NULL))
        return 0;
    /* The next owners' share of its quorum was hints, and nobody streams it again for them. */
    if (version->was_acknowledged_in_move &&
        node_set_meets(version_nodes(version, COPY_LOST), version_nodes(version, HINT_STORED)))
        return 0;
    if (roles->standing.phase == MOVING_NOT ||
        !node_set_is_empty(
            node_set_union(version_nodes(version, COPY_LOST), version_nodes(version, HINT_STORED))))
        return 1;
    return min_u32(roles->standing.after->w,
                   node_set_count(node_set_minus(roles->will, roles->uncounted)));
}

void claims_check_handover(struct claims *claims, uint32_t node, uint32_t key) {
    const struct ledger_key *record = &claims->ledger->keys[key];
    struct roles roles;
    if (record->open.count == 0 || !claims_roles(claims, node, key, &roles) ||
        roles.standing.phase == MOVING_FILLING)
        return;
    for (uint32_t i = 0; i < record->open.count; i++) {
        const struct version *version = record->open.items[i];
        uint32_t wanted = copies_to_hand_over(claims, node, version, &roles);
        struct node_set holders = node_set_common(version_nodes(version, DATA_STORED), roles.will);
        struct falsehood *falsehood = node_set_count(holders) >= wanted
                                          ? NULL
                                          : claims_refute(claims, ORACLE_HANDOVER, node, version);
        if (falsehood == NULL)
            continue;
        append_format(&falsehood->claim, "hands partition %u over to", record->partition);
        claims_append_nodes(claims, roles.will, &falsehood->claim);
        claims_append_move(claims, &roles, &falsehood->claim);
        append_format(&falsehood->truth, "%u of them must have ", wanted);
        claims_append_version(claims, version, &falsehood->truth);
        text_append(&falsehood->truth,
                    node_set_is_empty(holders) ? ", and it has reached" : ", and only");
        claims_append_nodes(claims, holders, &falsehood->truth);
        text_append(&falsehood->truth, node_set_is_empty(holders) ? "" : " got it");
        claims_fail(claims, ORACLE_HANDOVER);
    }
}
