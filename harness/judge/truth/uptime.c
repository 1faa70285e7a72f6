#include "harness/judge/truth/uptime.h"

#include "engine/base/memory.h"
#include "engine/store/live/trouble.h"
#include "harness/judge/history.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/scenario/name_set.h"

/* The first start of a cluster takes no longer, and a node has saved by then what is in sync. */
enum { START_SECONDS = 2 };

static void forget_process(struct node_uptime *node) {
    node->ready_since = node->marked_since = node->informed_since = node->whole_since = UINT64_MAX;
}

struct uptime *uptime_create(const struct scenario *scenario) {
    uint32_t nodes = scenario->cluster.node_count;
    uint32_t links = (nodes + scenario_client_count(scenario)) * nodes;
    struct uptime *uptime =
        memory_allocate_zeroed(1, sizeof *uptime + nodes * sizeof uptime->nodes[0]);
    uptime->node_count = nodes;
    uptime->links = memory_allocate_zeroed(links, sizeof *uptime->links);
    for (uint32_t i = 0; i < links; i++)
        uptime->links[i] =
            (struct link_uptime){.spell.condition = CONDITION_WELL, .answered_at = UINT64_MAX};
    for (uint32_t i = 0; i < nodes; i++) {
        uptime->nodes[i] = (struct node_uptime){
            .config = &scenario->cluster.node,
            .is_slow = obstacle_of_timeout(scenario, i, &scenario->cluster.node) != NULL,
            .removed_at = UINT64_MAX,
            .synced_at =
                memory_allocate_zeroed(scenario->cluster.node.partition_count, sizeof(uint64_t))};
        forget_process(&uptime->nodes[i]);
    }
    return uptime;
}

void uptime_destroy(struct uptime *uptime) {
    for (uint32_t i = 0; i < uptime->node_count; i++)
        memory_release(uptime->nodes[i].synced_at);
    memory_release(uptime->links);
    memory_release(uptime);
}

/* --- what happens ----------------------------------------------------------------------------- */

static bool change(struct spell *spell, enum condition condition, struct instant now) {
    if (spell->condition == condition)
        return false;
    *spell = (struct spell){condition, larger_of(spell->since, now.nanoseconds)};
    return true;
}

static uint64_t start_time(const struct history *history) {
    return duration_of_seconds(START_SECONDS).nanoseconds + 2 * history->slack;
}

void uptime_set_node(struct history *history, uint32_t node, enum condition condition,
                     struct instant now) {
    struct uptime *uptime = history->truth.uptime;
    struct node_uptime *record = &uptime->nodes[node];
    struct spell before = record->spell;
    if (!change(&record->spell, condition, now))
        return;
    if (before.condition == CONDITION_ABSENT)
        record->drains_since = 0;
    uint64_t whole_since =
        larger_of(larger_of(record->whole_since, record->informed_since), before.since);
    record->has_settled |= before.condition == CONDITION_WELL && whole_since < now.nanoseconds &&
                           now.nanoseconds - whole_since > start_time(history);
    if (condition != CONDITION_ABSENT)
        return;
    record->has_settled &= record->whole_since != UINT64_MAX;
    forget_process(record);
    for (uint32_t peer = 0; peer < uptime->node_count; peer++)
        uptime_note_closed(uptime, node, peer);
}

static void note_link_change(struct uptime *uptime, uint64_t at) {
    uptime->links_changed_at = larger_of(uptime->links_changed_at, at);
}

void uptime_set_link(struct uptime *uptime, uint32_t host, uint32_t node, enum condition condition,
                     struct instant now) {
    (void)change(&uptime_link(uptime, host, node)->spell, condition, now);
    if (host >= uptime->node_count)
        return;
    (void)change(&uptime_link(uptime, node, host)->spell, condition, now);
    note_link_change(uptime, uptime_link(uptime, node, host)->spell.since);
}

void uptime_disturb_node(struct uptime *uptime, uint32_t node, uint64_t until) {
    uptime->nodes[node].drains_since = 0;
    uptime->nodes[node].spell.since = larger_of(uptime->nodes[node].spell.since, until);
}

/* Compaction begins again at each bad block that it meets, and writers wait for it. */
void uptime_note_damage(struct uptime *uptime, uint32_t node, struct instant now) {
    struct node_uptime *record = &uptime->nodes[node];
    /* One that meets it in its start reads there again and again, and serves nothing meanwhile. */
    struct duration retry = duration_of_milliseconds(
        record->ready_since == UINT64_MAX ? TROUBLE_DELAY_MILLISECONDS_MAX : 0);
    uptime_disturb_node(uptime, node, instant_after(now, retry).nanoseconds);
    record->doubted_at = now.nanoseconds;
    record->slow_until = instant_after(now, record->config->request_timeout).nanoseconds;
}

/* Clients that ask for more than the disk can do must wait, as in any overload. Work beyond half of
 * the disk's time adds up: half a timeout without a pause is too much. */
void uptime_note_disk(struct uptime *uptime, uint32_t node, struct duration busy,
                      struct instant now) {
    struct node_uptime *record = &uptime->nodes[node];
    struct disk_load *load = &record->disk_load;
    uint64_t most = record->config->request_timeout.nanoseconds / 4;
    uint64_t worked = load->excess + busy.nanoseconds;
    uint64_t allowed = load->busy + (now.nanoseconds - load->at) / 2;
    uint64_t excess = larger_of(worked, allowed) - allowed;
    *load = (struct disk_load){now.nanoseconds, busy.nanoseconds, excess < most ? excess : most};
    if (excess >= most)
        record->slow_until = larger_of(record->slow_until, now.nanoseconds + most);
}

void uptime_disturb_link(struct uptime *uptime, uint32_t host, uint32_t node, uint64_t until) {
    struct spell *spell = &uptime_link(uptime, host, node)->spell;
    spell->since = larger_of(spell->since, until);
    if (host >= uptime->node_count)
        return;
    uptime_link(uptime, node, host)->spell = *spell;
    note_link_change(uptime, spell->since);
    uptime_link(uptime, node, host)->cut_at = uptime_link(uptime, host, node)->cut_at = until;
}

static uint64_t changed_at(const struct uptime *uptime, uint32_t node, uint32_t other) {
    const struct link_uptime *link = uptime_link(uptime, node, other);
    return larger_of(larger_of(uptime->nodes[node].spell.since, uptime->nodes[other].spell.since),
                     larger_of(link->spell.since, link->outdated_at));
}

void uptime_note_start(struct uptime *uptime, uint32_t node) {
    uptime->may_have_hints |= ++uptime->nodes[node].starts > 1;
}

void uptime_note_greeting(struct uptime *uptime, uint32_t node, uint32_t peer, bool is_welcome) {
    if (is_welcome)
        node_set_add(&uptime->nodes[node].welcomed_by, peer);
    else if (!uptime->may_have_hints)
        node_set_add(&uptime->nodes[node].assured_by, peer);
}

void uptime_note_answer(struct uptime *uptime, uint32_t node, uint32_t peer, struct instant now) {
    struct link_uptime *link = uptime_link(uptime, node, peer);
    if (!link->is_outdated &&
        (link->answered_at == UINT64_MAX || link->answered_at <= changed_at(uptime, node, peer)))
        link->answered_at = now.nanoseconds;
}

void uptime_note_outdated(struct uptime *uptime, uint32_t node, uint32_t peer, struct instant now) {
    struct link_uptime *link = uptime_link(uptime, node, peer);
    link->is_outdated = true;
    link->outdated_at = now.nanoseconds;
    note_link_change(uptime, now.nanoseconds);
}

void uptime_note_closed(struct uptime *uptime, uint32_t node, uint32_t peer) {
    struct link_uptime *link = uptime_link(uptime, node, peer);
    link->answered_at = UINT64_MAX;
    link->is_outdated = false;
}

/* --- questions -------------------------------------------------------------------------------- */

/* Nodes must notice connections that died silently, and make new ones. */
uint64_t uptime_settling_time(const struct history *history) {
    const struct node_config *config = &history->scenario->cluster.node;
    return 2 * config->suspect_after_min.nanoseconds + config->request_timeout.nanoseconds +
           2 * config->gossip_interval.nanoseconds + 2 * history->slack;
}

bool uptime_has_settled(const struct history *history, uint64_t changed, uint64_t begun) {
    uint64_t time = uptime_settling_time(history);
    return changed < begun && begun - changed > (changed == 0 ? start_time(history) : time);
}

static bool is_ready(const struct history *history, uint32_t node, uint64_t begun) {
    const struct node_uptime *record = &history->truth.uptime->nodes[node];
    return record->spell.condition == CONDITION_WELL && record->spell.since < begun &&
           (record->ready_since < begun || uptime_has_settled(history, record->spell.since, begun));
}

bool uptime_drains_calmly(const struct uptime *uptime, uint32_t node) {
    uint64_t since = uptime->nodes[node].drains_since;
    for (uint32_t one = 0; since != 0 && one < uptime->node_count; one++) {
        const struct node_uptime *record = &uptime->nodes[one];
        if (record->replanned_at >= since || (one != node && record->spell.since >= since))
            return false;
    }
    return uptime->links_changed_at < since;
}

/* A node ignores the heartbeats that it has missed while it was paused itself. */
static bool has_been_absent(const struct history *history, uint32_t observer, struct spell spell,
                            uint64_t begun) {
    uint64_t since = larger_of(spell.since, history->truth.uptime->nodes[observer].resumed_at);
    return spell.condition == CONDITION_ABSENT &&
           (spell.since == 0 || uptime_has_settled(history, since, begun));
}

/* A connection that died silently is noticed only once it is used. Gossip uses each within two
 * rounds of the members, and a pause comes before the next dial. */
static uint64_t found_dead_by(const struct history *history, uint64_t cut_at) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    uint64_t rounds = 2 * cluster->node.gossip_interval.nanoseconds * (cluster->node_count - 1);
    uint64_t time = rounds + cluster->node.reconnect_after.nanoseconds;
    uint64_t in_settling = cluster->node.suspect_after_min.nanoseconds;
    return cut_at == 0 || time < in_settling ? cut_at : cut_at + time - in_settling;
}

enum contact uptime_contact(const struct history *history, uint32_t node, uint32_t other,
                            uint64_t begun) {
    const struct uptime *uptime = history->truth.uptime;
    const struct link_uptime *link = uptime_link(uptime, node, other);
    bool are_ready = is_ready(history, node, begun) && is_ready(history, other, begun);
    if (node == other)
        return are_ready ? CONTACT_LINKED : CONTACT_UNSURE;
    uint64_t changed = changed_at(uptime, node, other);
    bool may_refuse = uptime->nodes[node].may_be_refused || uptime->nodes[other].may_be_refused;
    bool has_answered = changed < link->answered_at && link->answered_at < begun;
    bool are_well = link->spell.condition == CONDITION_WELL &&
                    uptime->nodes[node].spell.condition == CONDITION_WELL &&
                    uptime->nodes[other].spell.condition == CONDITION_WELL;
    if (are_well && are_ready && has_answered)
        return CONTACT_LINKED;
    uint64_t settles_from = larger_of(changed, found_dead_by(history, link->cut_at));
    if (are_well && are_ready && !may_refuse && uptime_has_settled(history, settles_from, begun))
        return CONTACT_LINKED;
    if (are_well && changed < begun)
        return CONTACT_RETURNING;
    return uptime_drains_calmly(uptime, other) ||
                   has_been_absent(history, node, link->spell, begun) ||
                   has_been_absent(history, node, uptime->nodes[other].spell, begun)
               ? CONTACT_APART
               : CONTACT_UNSURE;
}

static bool are_apart(const struct history *history, uint32_t node, struct node_set others,
                      uint64_t begun) {
    bool are = true;
    for (uint32_t other = 0; are && node_set_next(others, &other); other++)
        are = uptime_contact(history, node, other, begun) == CONTACT_APART;
    return are;
}

static enum contact worst_contact(const struct history *history, uint32_t node,
                                  struct node_set others, uint64_t begun) {
    enum contact worst = CONTACT_LINKED;
    for (uint32_t other = 0; node_set_next(others, &other); other++) {
        enum contact contact = uptime_contact(history, node, other, begun);
        worst = contact < worst ? contact : worst;
    }
    return worst;
}

struct node_set uptime_calm_group(const struct history *history, uint32_t node,
                                  struct node_set parties, struct node_set members,
                                  uint64_t begun) {
    struct node_set all = node_set_union(parties, members), group = {0};
    for (uint32_t other = 0; node_set_next(all, &other); other++)
        node_set_put(&group, other, uptime_contact(history, node, other, begun) != CONTACT_APART);
    parties = node_set_common(parties, group);
    if (!uptime_are_linked(history, parties, begun))
        return (struct node_set){0};
    struct node_set rest = node_set_minus(group, parties), outside = node_set_minus(all, group);
    bool are_all_linked = true;
    for (uint32_t one = 0; node_set_next(group, &one); one++) {
        enum contact worst =
            node_set_has(parties, one) ? worst_contact(history, one, rest, begun) : CONTACT_LINKED;
        if (worst < CONTACT_RETURNING || !are_apart(history, one, outside, begun))
            return (struct node_set){0};
        are_all_linked &= worst == CONTACT_LINKED;
    }
    return are_all_linked ? group : parties;
}

bool uptime_are_linked(const struct history *history, struct node_set nodes, uint64_t begun) {
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        if (worst_contact(history, node, nodes, begun) != CONTACT_LINKED)
            return false;
    }
    return true;
}

uint64_t uptime_well_since(const struct uptime *uptime, uint32_t node, struct node_set others) {
    uint64_t since = 0;
    node_set_add(&others, node);
    for (uint32_t other = 0; node_set_next(others, &other); other++) {
        if (uptime->nodes[other].spell.condition != CONDITION_WELL ||
            uptime->nodes[other].may_be_refused ||
            uptime_link(uptime, node, other)->spell.condition != CONDITION_WELL)
            return UINT64_MAX;
        since = larger_of(since, changed_at(uptime, node, other));
    }
    return since;
}

bool uptime_may_be_slow(const struct uptime *uptime, struct node_set nodes, uint64_t begun) {
    bool may = false;
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        may |= uptime->nodes[node].is_slow || uptime->nodes[node].slow_until > begun;
        for (uint32_t other = node + 1; node_set_next(nodes, &other); other++) {
            struct spell link = uptime_link(uptime, node, other)->spell;
            may |= link.condition == CONDITION_AILING ||
                   (link.condition == CONDITION_WELL && link.since >= begun);
        }
    }
    return may;
}

struct node_set uptime_within_reach(const struct uptime *uptime, uint32_t host, uint64_t begun) {
    struct node_set nodes = {0};
    for (uint32_t node = 0; node < uptime->node_count; node++)
        node_set_put(&nodes, node,
                     uptime->nodes[node].ready_since < begun && !uptime->nodes[node].is_still &&
                         uptime_link(uptime, host, node)->spell.condition >= CONDITION_AILING);
    return nodes;
}

bool uptime_was_only_paused(const struct uptime *uptime, uint64_t begun, struct instant now) {
    uint32_t paused = 0;
    for (uint32_t node = 0; node < uptime->node_count; node++) {
        const struct node_uptime *record = &uptime->nodes[node];
        uint64_t longest = record->config->request_timeout.nanoseconds / 4;
        if (record->is_still && (++paused > 1 || now.nanoseconds >= record->spell.since + longest))
            return false;
        if (record->replanned_at > uptime->only_paused_since)
            return false;
    }
    return uptime->only_paused_since != 0 && uptime->only_paused_since <= begun;
}
