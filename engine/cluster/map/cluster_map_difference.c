/* The difference of two maps, in words: see cluster_map_text.h. */
#include "engine/cluster/map/cluster_map_text.h"

#include "engine/base/text.h"

enum { LISTED_MAX = 16 };

struct difference {
    const struct map_contents *before, *after;
    struct buffer *line;
    struct buffer unlisted; /* takes the items beyond LISTED_MAX */
    uint32_t count;
};

/* Begins the next item, and returns where the rest of it goes. */
static struct buffer *add(struct difference *difference, const char *words) {
    struct buffer *to = difference->count < LISTED_MAX ? difference->line : &difference->unlisted;
    text_append(to, difference->count++ > 0 ? "; " : "");
    text_append(to, words);
    return to;
}

static struct buffer *add_member(struct difference *difference, const struct map_member *member,
                                 const char *words) {
    struct buffer *to = add(difference, "");
    text_append_quoted(to, member->name, MAP_NAME_MAX);
    text_append(to, words);
    return to;
}

/* --- the plan --------------------------------------------------------------------------------- */

static bool are_changes_equal(const struct map_change *left, const struct map_change *right) {
    struct buffer first = {0}, second = {0};
    map_describe_change(left, &first);
    map_describe_change(right, &second);
    bool are_equal = bytes_equal(buffer_bytes(&first), buffer_bytes(&second));
    buffer_deinit(&first);
    buffer_deinit(&second);
    return are_equal;
}

static uint32_t count_kept_changes(const struct map_contents *before,
                                   const struct map_contents *after) {
    uint32_t kept = 0;
    while (kept < before->staged_count && kept < after->staged_count &&
           are_changes_equal(&before->staged[kept], &after->staged[kept]))
        kept++;
    return kept;
}

/* A plan that was committed shows in the other items. One that went without a trace was dropped. */
static void compare_plans(struct difference *difference) {
    const struct map_contents *before = difference->before, *after = difference->after;
    uint32_t kept = count_kept_changes(before, after);
    if (kept < before->staged_count && difference->count == 0)
        add(difference, after->staged_count == 0 ? "the plan is dropped" : "the plan is revised");
    for (uint32_t i = kept; i < after->staged_count; i++)
        map_describe_change(&after->staged[i], add(difference, "planned: "));
}

/* --- members ---------------------------------------------------------------------------------- */

static void add_standing(struct difference *difference, const struct map_member *member) {
    static const char *const WORDS[] = {[STANDING_JOINING] = " joins",
                                        [STANDING_SERVING] = " has joined",
                                        [STANDING_LEAVING] = " leaves",
                                        [STANDING_LOST] = " is given up"};
    add_member(difference, member, WORDS[member->standing]);
}

static void compare_address(struct difference *difference, const struct map_member *member,
                            const char *words, struct bytes before, struct bytes after) {
    if (!bytes_equal(before, after))
        text_append_quoted(add_member(difference, member, words), after, MAP_TEXT_MAX);
}

static void compare_member(struct difference *difference, const struct map_member *before,
                           const struct map_member *after) {
    if (before->standing != after->standing)
        add_standing(difference, after);
    if (before->weight != after->weight) {
        struct buffer *to = add_member(difference, after, " has weight ");
        text_append_u64(to, after->weight);
        text_append(to, ", was ");
        text_append_u64(to, before->weight);
    }
    compare_address(difference, after, " has the peer address ", before->address, after->address);
    compare_address(difference, after, " has the client address ", before->client_address,
                    after->client_address);
    if (!bytes_equal(before->host, after->host) || !bytes_equal(before->rack, after->rack) ||
        !bytes_equal(before->datacentre, after->datacentre))
        map_describe_place(after, add_member(difference, after, " has another place"));
    if (before->life != after->life)
        add_member(difference, after,
                   map_member_is_absent(before) ? " has arrived" : " has a new disk");
}

/* Both lists are sorted by id. */
static void compare_members(struct difference *difference) {
    const struct map_contents *before = difference->before, *after = difference->after;
    uint32_t old = 0;
    for (uint32_t i = 0; i < after->member_count; i++) {
        const struct map_member *member = &after->members[i];
        for (; old < before->member_count && before->members[old].id < member->id; old++)
            add_member(difference, &before->members[old], " has left");
        if (old < before->member_count && before->members[old].id == member->id)
            compare_member(difference, &before->members[old++], member);
        else
            add_standing(difference, member);
    }
    for (; old < before->member_count; old++)
        add_member(difference, &before->members[old], " has left");
}

/* --- keyspaces -------------------------------------------------------------------------------- */

static bool is_among(const struct keyspace_config *keyspace,
                     const struct keyspace_config *keyspaces, uint32_t count) {
    if (count == 0)
        return false;
    const struct keyspace_config *other =
        map_keyspace_at(keyspaces, count, keyspace_scope(keyspace));
    return keyspace_compare(other, keyspace) == 0 &&
           are_changes_equal(&(struct map_change){.kind = MAP_KEYSPACE, .keyspace = *keyspace},
                             &(struct map_change){.kind = MAP_KEYSPACE, .keyspace = *other});
}

static void compare_keyspaces(struct difference *difference) {
    const struct map_contents *before = difference->before, *after = difference->after;
    for (uint32_t i = 0; i < after->keyspace_count; i++) {
        if (!is_among(&after->keyspaces[i], before->keyspaces, before->keyspace_count))
            map_describe_keyspace(&after->keyspaces[i], add(difference, "in force: keyspace "));
    }
    for (uint32_t i = 0; i < after->next_keyspace_count; i++) {
        const struct keyspace_config *next = &after->next_keyspaces[i];
        if (!is_among(next, after->keyspaces, after->keyspace_count) &&
            !is_among(next, before->next_keyspaces, before->next_keyspace_count))
            map_describe_keyspace(next, add(difference, "changing: keyspace "));
    }
}

/* --- moves ------------------------------------------------------------------------------------ */

static void add_partitions(struct difference *difference, const char *phase, uint32_t count,
                           const char *words) {
    if (count == 0)
        return;
    struct buffer *to = add(difference, phase);
    text_append_u64(to, count);
    text_append(to, " of ");
    text_append_u64(to, difference->after->partition_count);
    text_append(to, words);
}

static void compare_moves(struct difference *difference) {
    const struct map_contents *before = difference->before, *after = difference->after;
    uint32_t finished = 0, waiting = 0, moving = 0, cancelled = 0;
    for (uint32_t i = 0; i < after->partition_count && i < before->partition_count; i++) {
        const struct map_partition *was = &before->partitions[i], *is = &after->partitions[i];
        bool had_next = was->next.count > 0, has_next = is->next.count > 0;
        bool is_new_phase = is->since > before->version;
        bool moves = map_partition_moves(after, is);
        bool is_finished = is->moved != was->moved;
        finished += is_finished;
        cancelled += had_next && !has_next && !is_finished;
        waiting += has_next && !moves && (!had_next || is_new_phase);
        moving += moves && (is_new_phase || !map_partition_moves(before, was));
    }
    add_partitions(difference, "move finished: ", finished, " partitions");
    add_partitions(difference, "move ended: ", cancelled, " partitions keep their replicas");
    add_partitions(difference, "", waiting, " partitions wait for a joining node");
    add_partitions(difference, after->is_joint ? "joint phase: " : "streaming phase: ", moving,
                   after->is_joint ? " partitions are read from their next replicas"
                                   : " partitions move");
}

void map_describe_difference(const struct map_contents *before, const struct map_contents *after,
                             struct buffer *to) {
    struct difference difference = {.before = before, .after = after, .line = to};
    if (after->version - before->version >= MAP_FORCED_LEAP)
        add(&difference, "forced, without a majority of the voters");
    compare_members(&difference);
    compare_keyspaces(&difference);
    compare_moves(&difference);
    if (before->protocol != after->protocol)
        text_append_u64(add(&difference, "peer protocol "), after->protocol);
    compare_plans(&difference);
    if (difference.count == 0)
        text_append(to, "no difference");
    if (difference.count > LISTED_MAX) {
        text_append(to, "; and ");
        text_append_u64(to, difference.count - LISTED_MAX);
        text_append(to, " more");
    }
    buffer_deinit(&difference.unlisted);
}
