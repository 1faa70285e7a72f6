/* "This generation has expired everywhere": what a node says by removing it. Then the clock of each
 * owner and each member within reach must have passed its deadline, and no owner may hold an
 * extension that was made in time. Only the first removal is judged, because the others may follow
 * from it. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"
#include "engine/data/object/generation.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/truth/uptime.h"
#include "server/text/quoting.h"

/* Whether the other has been down or out of reach so lately that the node may not have its time. */
static bool may_be_away(const struct claims *claims, uint32_t node, uint32_t other) {
    const struct uptime *uptime = claims->history->truth.uptime;
    struct node_set one = {0};
    node_set_add(&one, other);
    uint64_t since = uptime_well_since(uptime, node, one);
    uint64_t timeout = claims->history->scenario->cluster.node.request_timeout.nanoseconds;
    return since == UINT64_MAX ||
           (since != 0 &&
            !uptime_has_settled(claims->history, since + 2 * timeout, claims_now(claims)));
}

/* The founder whose clock has come least far. A node that has joined may have been no member yet
 * when the clocks were compared. With `roles`, one that is away counts only if it is an owner. */
static uint32_t find_slowest(const struct claims *claims, uint32_t node,
                             const struct roles *roles) {
    const uint64_t *highest = claims->history->updates->clocks.highest;
    uint32_t slowest = node;
    for (uint32_t other = 0; other < claims->history->scenario->cluster.founder_count; other++) {
        if (highest[other] < highest[slowest] && claims_relies_on(claims, node, other) &&
            (roles == NULL || node_set_has(roles->owners, other) ||
             !may_be_away(claims, node, other)))
            slowest = other;
    }
    return slowest;
}

/* An owner that holds a later update, by which the generation lives on. */
static const struct holding *find_extension(const struct claims *claims,
                                            const struct generation *generation,
                                            const struct holding *own, const struct roles *roles,
                                            uint64_t clock) {
    const struct ledger_key *key = &claims->ledger->keys[generation->key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        const struct holding *other = generation_held_by(generation, copy);
        if (other != NULL && copy->target == AS_DATA && !copy->is_doubtful &&
            node_set_has(roles_staying(roles), copy->node) &&
            dating_is_later(other->dating, own->dating) &&
            other->dating.setter_clock < own->dating.deadline &&
            (other->dating.deadline == 0 || other->dating.deadline > clock))
            return other;
    }
    return NULL;
}

static void check_removal(struct claims *claims, const struct version *version,
                          const struct holding *own, const struct roles *roles) {
    const struct history *history = claims->history;
    uint32_t slowest = find_slowest(claims, own->node, roles);
    uint64_t clock = history->updates->clocks.highest[slowest], deadline = own->dating.deadline;
    bool is_early = deadline == 0 || clock < deadline;
    const struct holding *extension =
        is_early ? NULL : find_extension(claims, version->generation, own, roles, clock);
    struct falsehood *falsehood = is_early || extension != NULL
                                      ? claims_refute(claims, ORACLE_EXPIRY, own->node, version)
                                      : NULL;
    if (falsehood == NULL)
        return;
    text_append(&falsehood->claim, "removes ");
    generation_append(history, version->generation, &falsehood->claim);
    text_append(&falsehood->claim, " with ");
    deadline_append(history, deadline, &falsehood->claim);
    if (extension != NULL) {
        append_format(&falsehood->truth, "%s has an update, made in time, that gives it ",
                      claims_name(claims, extension->node));
        deadline_append(history, extension->dating.deadline, &falsehood->truth);
    } else if (deadline == 0) {
        text_append(&falsehood->truth, "no write has superseded it");
    } else {
        append_format(&falsehood->truth, "the clock of %s is %.3f s short of that",
                      claims_name(claims, slowest), (double)(deadline - clock) / 1e3);
    }
    claims_fail(claims, ORACLE_EXPIRY);
}

/* Whether the generation leaves the copy, with all its dots. */
static bool leaves(const struct claims *claims, const struct generation *generation,
                   const struct object *next) {
    for (uint32_t i = 0; next != NULL && i < next->sibling_count; i++) {
        if (ledger_version(claims->ledger, generation->key, next->siblings[i].dot)->generation ==
            generation)
            return false;
    }
    return true;
}

void claims_check_expired(struct claims *claims, uint32_t key, const struct copy *copy,
                          const struct object *next) {
    for (uint32_t i = 0; copy->target == AS_DATA && i < copy->siblings.count; i++) {
        struct version *version = copy->siblings.items[i].version;
        struct generation *generation = version->generation;
        struct roles roles;
        if (generation == NULL || !generation->has_had_deadline ||
            !claims_only_shrinks(claims, key, copy, next) || !leaves(claims, generation, next) ||
            !ledger_is_current(claims->ledger, version) ||
            !claims_roles(claims, copy->node, key, &roles) ||
            !node_set_has(roles.owners, copy->node))
            continue;
        const struct holding *own = generation_held_by(generation, copy);
        if (own != NULL && !node_set_meets(version_nodes(version, COPY_DISCARDED), roles.owners) &&
            claims_must_keep(version, &roles))
            check_removal(claims, version, own, &roles);
        version->is_removed = generation->has_expired;
        claims->history->figures[FIGURE_EXPIRED_REMOVED] += generation->has_expired;
    }
}

static bool most_clocks_have_shown(const struct claims *claims, uint32_t node, uint64_t time) {
    uint32_t members = 0, shown = 0;
    for (uint32_t other = 0; other < claims->ledger->node_count; other++) {
        members += claims_relies_on(claims, node, other);
        shown += claims->history->updates->clocks.highest[other] >= time;
    }
    return 2 * shown > members;
}

/* The clocks must have passed the deadline of a copy without a value, also if that deadline came by
 * a later update: most of them, and all but those of members that are away. Other nodes may copy
 * what one has rightly shed. */
void claims_check_shed(struct claims *claims, uint32_t key, uint32_t node) {
    const struct history *history = claims->history;
    for (uint32_t i = 0; history->updates != NULL && i < claims->object.sibling_count; i++) {
        const struct sibling *sibling = &claims->object.siblings[i];
        if ((sibling->flags & SIBLING_SHED) == 0)
            continue;
        const struct version *version = ledger_version(claims->ledger, key, sibling->dot);
        struct generation *generation = version->generation;
        const uint64_t *clocks = history->updates->clocks.highest;
        uint64_t deadline = sibling_deadline(sibling);
        uint32_t slowest = find_slowest(claims, node, NULL);
        generation->shed_by = larger_of(generation->shed_by, clocks[slowest]);
        if (deadline > generation->shed_by && most_clocks_have_shown(claims, node, deadline)) {
            slowest = find_slowest(claims, node, &(struct roles){0});
            generation->shed_by = clocks[slowest] >= deadline ? deadline : generation->shed_by;
        }
        struct falsehood *falsehood = deadline == 0 || deadline > generation->shed_by
                                          ? claims_refute(claims, ORACLE_EXPIRY, node, version)
                                          : NULL;
        if (falsehood == NULL)
            continue;
        text_append(&falsehood->claim, "sheds the value ");
        generation_append(history, generation, &falsehood->claim);
        text_append(&falsehood->claim, " with ");
        deadline_append(history, deadline, &falsehood->claim);
        append_format(&falsehood->truth, "it has not expired by the clock of %s",
                      claims_name(claims, slowest));
        claims_fail(claims, ORACLE_EXPIRY);
    }
}

bool claims_tell_expired(const struct claims *claims, uint64_t due, struct buffer *to) {
    const struct history *history = claims->history;
    for (uint32_t key = 0; key < history->key_count; key++) {
        struct node_set owners = history_owners_of(history, key);
        for (uint32_t node = 0; node_set_next(owners, &node); node++) {
            const struct copy *copy = ledger_copy(claims->ledger, key, node, AS_DATA);
            for (uint32_t i = 0; copy != NULL && !copy->is_doubtful && i < copy->siblings.count;
                 i++) {
                const struct generation *generation = copy->siblings.items[i].version->generation;
                const struct holding *held =
                    generation == NULL ? NULL : generation_held_by(generation, copy);
                if (held == NULL || held->dating.deadline == 0 || held->dating.deadline > due)
                    continue;
                append_format(to, "%s still stores ", claims_name(claims, node));
                generation_append(history, generation, to);
                text_append(to, " with ");
                deadline_append(history, held->dating.deadline, to);
                return true;
            }
        }
    }
    return false;
}
