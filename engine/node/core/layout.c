#include "engine/node/core/layout.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/placement/fallbacks.h"
#include "engine/placement/key_places.h"

/* Also the version of how slots, tokens and lists are computed: other rules are another layout. */
enum { LAYOUT_RING = 1, LAYOUT_BALANCED = 2 };
enum { PARTITIONS_MAX = 16384, VNODES_MAX = 1024 };

static struct spread spread_of(const struct layout *layout) {
    struct spread spread;
    const struct centres *lists[NODE_KEYSPACES_MAX];
    for (uint32_t i = 0; i < layout->keyspace_count; i++)
        lists[i] = &layout->keyspaces[i].centres;
    spread_init(&spread, lists, layout->keyspace_count);
    return spread;
}

/* False when the keyspaces need too many. */
static bool give_places(struct layout *layout) {
    struct spread spread = spread_of(layout);
    for (uint32_t i = 0; i < layout->keyspace_count; i++) {
        struct layout_keyspace *keyspace = &layout->keyspaces[i];
        keyspace->places = key_places_in(&spread, &keyspace->centres, keyspace->n);
    }
    return !spread.overflows;
}

void layout_of_config(const struct node_config *config, struct layout *layout) {
    *layout = (struct layout){
        .partitions = config->partition_count,
        .vnodes = config->vnodes,
        .member_count = config->member_count,
        .keyspace_count = config->keyspace_count,
        .members = config->members,
    };
    for (uint32_t i = 0; i < config->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &config->keyspaces[i];
        uint32_t place = i;
        for (; place > 0 &&
               key_scope_compare(layout->keyspaces[place - 1].scope, keyspace_scope(keyspace)) > 0;
             place--)
            layout->keyspaces[place] = layout->keyspaces[place - 1];
        layout->keyspaces[place] = (struct layout_keyspace){.scope = keyspace_scope(keyspace),
                                                            .name = keyspace->name,
                                                            .n = keyspace->n,
                                                            .centres = keyspace->centres};
    }
    (void)give_places(layout); /* node_config_is_valid() refuses too many */
}

static struct bytes host_of(const struct member_config *member) {
    return member->host.size == 0 ? member->name : member->host;
}

/* What the ring is computed from, and so the part that two layouts can share. */
static void encode_ring(const struct layout *layout, struct buffer *to) {
    buffer_put_u8(to, layout->is_balanced ? LAYOUT_BALANCED : LAYOUT_RING);
    buffer_put_varint(to, layout->partitions);
    buffer_put_varint(to, layout->vnodes);
    buffer_put_varint(to, layout->member_count);
    for (uint32_t i = 0; i < layout->member_count; i++) {
        const struct member_config *member = &layout->members[i];
        buffer_put_bytes(to, member->name);
        buffer_put_varint(to, member->weight);
        buffer_put_bytes(to, host_of(member));
        buffer_put_bytes(to, member->rack);
        buffer_put_bytes(to, member->datacentre);
    }
}

static void encode_replicas(const struct layout_keyspace *keyspace, struct buffer *to) {
    buffer_put_varint(to, keyspace->centres.count > 0 ? 0 : keyspace->n);
    if (keyspace->centres.count > 0)
        centres_encode(&keyspace->centres, to);
}

void layout_encode(const struct layout *layout, struct buffer *to) {
    encode_ring(layout, to);
    buffer_put_varint(to, layout->keyspace_count);
    for (uint32_t i = 0; i < layout->keyspace_count; i++) {
        key_scope_put(to, layout->keyspaces[i].scope);
        buffer_put_bytes(to, layout->keyspaces[i].name);
        encode_replicas(&layout->keyspaces[i], to);
    }
}

/* --- decoding --------------------------------------------------------------------------------- */

static bool take_members(struct reader *from, struct layout *layout) {
    uint64_t count = reader_varint(from);
    if (from->failed || count < 1 || count > RING_MEMBERS_MAX)
        return false;
    layout->member_count = (uint32_t)count;
    layout->decoded = memory_allocate_zeroed(layout->member_count, sizeof *layout->decoded);
    layout->members = layout->decoded;
    for (uint32_t i = 0; i < layout->member_count; i++) {
        struct member_config *member = &layout->decoded[i];
        member->name = reader_bytes(from);
        uint64_t weight = reader_varint(from);
        member->host = reader_bytes(from);
        member->rack = reader_bytes(from);
        member->datacentre = reader_bytes(from);
        bool ascends = i == 0 || hash64(member[-1].name) < hash64(member->name);
        if (from->failed || !ascends || weight < 1 || weight > RING_WEIGHT_MAX)
            return false;
        member->weight = (uint32_t)weight;
    }
    return true;
}

static bool take_keyspaces(struct reader *from, struct layout *layout) {
    uint64_t count = reader_varint(from);
    if (from->failed || count < 1 || count > NODE_KEYSPACES_MAX)
        return false;
    layout->keyspace_count = (uint32_t)count;
    for (uint32_t i = 0; i < layout->keyspace_count; i++) {
        struct layout_keyspace *keyspace = &layout->keyspaces[i];
        keyspace->scope = key_scope_take(from);
        keyspace->name = reader_bytes(from);
        uint64_t n = reader_varint(from);
        if (n == 0) {
            centres_decode(from, &keyspace->centres);
            n = centres_total(&keyspace->centres);
        }
        bool ascends = i == 0 ? key_scope_rank(keyspace->scope) == 0
                              : key_scope_compare(keyspace[-1].scope, keyspace->scope) < 0;
        if (from->failed || !ascends || n < 1 || n > NODE_REPLICAS_MAX)
            return false;
        keyspace->n = (uint8_t)n;
    }
    return give_places(layout);
}

static bool take_all(struct reader *from, struct layout *layout) {
    uint8_t version = reader_u8(from);
    uint64_t partitions = reader_varint(from);
    uint64_t vnodes = reader_varint(from);
    bool sound = !from->failed && (version == LAYOUT_RING || version == LAYOUT_BALANCED) &&
                 partitions >= 1 && partitions <= PARTITIONS_MAX &&
                 (partitions & (partitions - 1)) == 0 && vnodes >= 1 && vnodes <= VNODES_MAX;
    if (!sound)
        return false;
    layout->partitions = (uint32_t)partitions;
    layout->vnodes = (uint32_t)vnodes;
    layout->is_balanced = version == LAYOUT_BALANCED;
    return take_members(from, layout) && take_keyspaces(from, layout) && reader_finished(from);
}

bool layout_decode(struct bytes from, struct layout *layout) {
    struct reader reader = reader_of(from);
    *layout = (struct layout){0};
    bool sound = take_all(&reader, layout);
    if (!sound)
        layout_deinit(layout);
    return sound;
}

void layout_deinit(struct layout *layout) {
    memory_release(layout->decoded);
    *layout = (struct layout){0};
}

/* --- comparing -------------------------------------------------------------------------------- */

/* The narrowest scope that fits; `without` leaves one keyspace out. The first has all keys. */
static const struct layout_keyspace *find_without(const struct layout *layout, struct key_scope key,
                                                  uint32_t without) {
    uint32_t best = 0;
    for (uint32_t i = 1; i < layout->keyspace_count; i++) {
        bool fits = i != without && key_scope_covers(layout->keyspaces[i].scope, key);
        if (fits && key_scope_rank(layout->keyspaces[i].scope) >=
                        key_scope_rank(layout->keyspaces[best].scope))
            best = i;
    }
    return &layout->keyspaces[best];
}

static bool is_alike(const struct layout_keyspace *left, const struct layout_keyspace *right) {
    return left->n == right->n && centres_equal(&left->centres, &right->centres);
}

static const struct layout_keyspace *find_keyspace(const struct layout *layout,
                                                   struct key_scope key) {
    return find_without(layout, key, layout->keyspace_count);
}

/* Then the digest leaves no keyspace out. */
static bool names_database(const struct layout *layout) {
    bool names = false;
    for (uint32_t i = 0; i < layout->keyspace_count; i++)
        names |= layout->keyspaces[i].scope.database != SCOPE_ALL_DATABASES;
    return names;
}

uint64_t layout_digest(const struct layout *layout) {
    struct buffer canonical = {0};
    encode_ring(layout, &canonical);
    for (uint32_t i = 0; i < layout->keyspace_count; i++) {
        const struct layout_keyspace *keyspace = &layout->keyspaces[i];
        if (i > 0 && !names_database(layout) &&
            is_alike(find_without(layout, keyspace->scope, i), keyspace))
            continue;
        key_scope_put(&canonical, keyspace->scope);
        encode_replicas(keyspace, &canonical);
    }
    uint64_t digest = hash64(buffer_bytes(&canonical));
    buffer_deinit(&canonical);
    return digest;
}

/* The first keyspace of `of` with keys that the two give different numbers of replicas, or in
 * different data centres; null when there is none. */
static const struct layout_keyspace *
find_other_n(const struct layout *of, const struct layout *other, struct key_scope *keys) {
    for (uint32_t i = 0; i < of->keyspace_count * DATABASES_MAX; i++) {
        struct bytes prefix = of->keyspaces[i / DATABASES_MAX].scope.prefix;
        *keys = key_scope_of((struct key_name){prefix, i % DATABASES_MAX});
        if (!is_alike(find_keyspace(of, *keys), find_keyspace(other, *keys)))
            return find_keyspace(of, *keys);
    }
    return NULL;
}

bool layout_counts_alike(const struct layout *left, const struct layout *right) {
    struct key_scope keys;
    return find_other_n(left, right, &keys) == NULL && find_other_n(right, left, &keys) == NULL;
}

uint8_t layout_owner_count(const struct layout *layout) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < layout->keyspace_count; i++)
        places |= layout->keyspaces[i].places;
    return (uint8_t)bits_count(places);
}

uint16_t layout_places_at(const struct layout *layout, struct key_scope keys) {
    return find_keyspace(layout, keys)->places;
}

/* Changes few of the ring's owners. It balances eight copies at least, so that up to there the
 * owners of a key do not depend on the n of other keyspaces. */
static void balance(const struct layout *layout, const struct spread *spread,
                    const struct ring_member *members, const struct ring *ring,
                    struct ring *balanced) {
    uint32_t wanted = replicas_sized_for(layout_owner_count(layout));
    uint32_t copies = ring->list_size < wanted ? ring->list_size : wanted;
    /* The lists of members whose weights have not changed would be kept as they are. */
    struct ring_member *unweighted = memory_allocate(ring->member_count * sizeof *unweighted);
    for (uint32_t i = 0; i < ring->member_count; i++) {
        unweighted[i] = members[i];
        unweighted[i].weight = 0;
    }
    struct owners former = {.members = unweighted,
                            .member_count = ring->member_count,
                            .partition_count = ring->partition_count,
                            .copies = copies};
    former.lists =
        memory_allocate((size_t)former.partition_count * former.copies * sizeof *former.lists);
    for (uint32_t i = 0; i < former.partition_count; i++)
        memcpy(former.lists + (size_t)i * former.copies, ring_preference(ring, (uint16_t)i),
               former.copies * sizeof *former.lists);
    struct owners even;
    spread_decide(spread, &even, members, former.member_count, former.partition_count,
                  former.copies, &former);
    ring_build_from_owners(balanced, &even);
    placement_deinit(&even);
    placement_deinit(&former);
    memory_release(unweighted);
}

static struct ring_member *ring_members(const struct layout *layout) {
    struct ring_member *members = memory_allocate_zeroed(layout->member_count, sizeof *members);
    for (uint32_t i = 0; i < layout->member_count; i++) {
        const struct member_config *member = &layout->members[i];
        uint64_t datacentre = hash64(member->datacentre);
        members[i] = (struct ring_member){
            .id = hash64(member->name),
            .weight = member->weight,
            .host = hash64(host_of(member)),
            /* Racks are told apart within their data centre. */
            .rack = hash_mix(datacentre, hash64(member->rack)),
            .datacentre = datacentre,
        };
    }
    return members;
}

void layout_balance_ring(const struct layout *layout, const struct ring *tokens,
                         struct ring *balanced) {
    struct ring_member *members = ring_members(layout);
    struct spread spread = spread_of(layout);
    balance(layout, &spread, members, tokens, balanced);
    memory_release(members);
}

void layout_build_ring(const struct layout *layout, struct ring *ring) {
    struct ring_member *members = ring_members(layout);
    struct spread spread = spread_of(layout);
    spread_build_ring(&spread, ring, members, layout->member_count, layout->partitions,
                      layout->vnodes, layout_owner_count(layout));
    if (layout->is_balanced)
        balance(layout, &spread, members, ring, ring);
    memory_release(members);
}

/* --- telling ---------------------------------------------------------------------------------- */

/* Both sides of a difference, and who they are. */
struct comparison {
    struct bytes left, right;
    struct buffer *to;
};

static void tell_numbers(const struct comparison *comparison, const char *what, uint64_t left,
                         uint64_t right) {
    buffer_append(comparison->to, comparison->left);
    text_append(comparison->to, " has ");
    text_append(comparison->to, what);
    text_append(comparison->to, ": ");
    text_append_u64(comparison->to, left);
    text_append(comparison->to, ", ");
    buffer_append(comparison->to, comparison->right);
    text_append(comparison->to, " ");
    text_append_u64(comparison->to, right);
}

static void tell_names(const struct comparison *comparison, struct bytes member, const char *what,
                       struct bytes left, struct bytes right) {
    buffer_append(comparison->to, comparison->left);
    text_append(comparison->to, " has member ");
    text_append_quoted(comparison->to, member, NODE_NAME_MAX);
    text_append(comparison->to, what);
    text_append_quoted(comparison->to, left, NODE_NAME_MAX);
    text_append(comparison->to, "', ");
    buffer_append(comparison->to, comparison->right);
    text_append(comparison->to, " '");
    text_append_quoted(comparison->to, right, NODE_NAME_MAX);
    text_append(comparison->to, "'");
}

static void tell_missing(struct buffer *to, struct bytes who, struct bytes member,
                         struct bytes other) {
    buffer_append(to, who);
    text_append(to, " has a member ");
    text_append_quoted(to, member, NODE_NAME_MAX);
    text_append(to, ", ");
    buffer_append(to, other);
    text_append(to, " has not");
}

/* Two members of one name. False when they are alike. */
static bool tell_member(const struct comparison *comparison, const struct member_config *left,
                        const struct member_config *right) {
    if (left->weight != right->weight) {
        struct buffer what = {0};
        text_append(&what, "member ");
        text_append_quoted(&what, left->name, NODE_NAME_MAX);
        text_append(&what, " with weight");
        buffer_put_u8(&what, 0);
        tell_numbers(comparison, (const char *)what.data, left->weight, right->weight);
        buffer_deinit(&what);
    } else if (!bytes_equal(host_of(left), host_of(right))) {
        tell_names(comparison, left->name, " on host '", host_of(left), host_of(right));
    } else if (!bytes_equal(left->rack, right->rack)) {
        tell_names(comparison, left->name, " in rack '", left->rack, right->rack);
    } else if (!bytes_equal(left->datacentre, right->datacentre)) {
        tell_names(comparison, left->name, " in data centre '", left->datacentre,
                   right->datacentre);
    } else {
        return false;
    }
    return true;
}

/* Walks both lists along their ids. */
static bool tell_members(const struct comparison *comparison, const struct layout *left,
                         const struct layout *right) {
    uint32_t i = 0, j = 0;
    while (i < left->member_count || j < right->member_count) {
        uint64_t ours = i < left->member_count ? hash64(left->members[i].name) : 0;
        uint64_t theirs = j < right->member_count ? hash64(right->members[j].name) : 0;
        if (j == right->member_count || (i < left->member_count && ours < theirs)) {
            tell_missing(comparison->to, comparison->left, left->members[i].name,
                         comparison->right);
            return true;
        }
        if (i == left->member_count || theirs < ours) {
            tell_missing(comparison->to, comparison->right, right->members[j].name,
                         comparison->left);
            return true;
        }
        if (tell_member(comparison, &left->members[i++], &right->members[j++]))
            return true;
    }
    return false;
}

static void append_replicas(struct buffer *to, const struct layout_keyspace *keyspace) {
    if (keyspace->centres.count > 0)
        centres_append(to, &keyspace->centres);
    else
        text_append_u64(to, keyspace->n);
}

static const char *placement_name(const struct layout *layout) {
    return layout->is_balanced ? "balanced" : "ring";
}

static void tell_placements(const struct comparison *comparison, const struct layout *left,
                            const struct layout *right) {
    buffer_append(comparison->to, comparison->left);
    text_append(comparison->to, " has placement: ");
    text_append(comparison->to, placement_name(left));
    text_append(comparison->to, ", ");
    buffer_append(comparison->to, comparison->right);
    text_append(comparison->to, " ");
    text_append(comparison->to, placement_name(right));
}

void layout_tell_difference(const struct layout *left, struct bytes left_name,
                            const struct layout *right, struct bytes right_name,
                            struct buffer *to) {
    struct comparison comparison = {.left = left_name, .right = right_name, .to = to};
    if (left->partitions != right->partitions) {
        tell_numbers(&comparison, "partitions", left->partitions, right->partitions);
        return;
    }
    if (left->vnodes != right->vnodes) {
        tell_numbers(&comparison, "vnodes", left->vnodes, right->vnodes);
        return;
    }
    if (tell_members(&comparison, left, right))
        return;
    struct key_scope keys;
    const struct layout_keyspace *keyspace = find_other_n(left, right, &keys);
    if (keyspace == NULL)
        keyspace = find_other_n(right, left, &keys);
    if (keyspace == NULL && left->is_balanced != right->is_balanced)
        tell_placements(&comparison, left, right);
    else if (keyspace == NULL && layout_digest(left) != layout_digest(right))
        text_append(to, "the keyspaces differ, and one of them has a `database`");
    if (keyspace == NULL)
        return;
    buffer_append(to, left_name);
    text_append(to, " has keyspace ");
    text_append_quoted(to, keyspace->name.size > 0 ? keyspace->name : keys.prefix, NODE_NAME_MAX);
    text_append(to, " with n: ");
    append_replicas(to, find_keyspace(left, keys));
    text_append(to, ", ");
    buffer_append(to, right_name);
    text_append(to, " ");
    append_replicas(to, find_keyspace(right, keys));
}
