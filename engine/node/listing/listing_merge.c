#include "engine/node/listing/listing_merge.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/data/object/generation.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/key_flush.h"
#include "engine/node/peers/peers.h"

/* However many members answer, the merged list ends with the entry that reaches this size. */
enum { MERGED_BYTES_MAX = 2 * KEY_RANGE_BYTES_MAX };

void listing_merge_init(struct listing_merge *merge, const struct key_range *range,
                        const struct operation *operation) {
    *merge = (struct listing_merge){.end.position = range->to,
                                    .partitions = key_range_partitions(range),
                                    .keyspaces = operation->keyspaces,
                                    .cutoff = operation->cutoff,
                                    .may_miss_hints = operation->may_miss_hints};
    key_mark_set(&merge->from, range->from);
    merge->answers = memory_allocate_zeroed(merge->partitions, sizeof *merge->answers);
    if (key_flush_owns(operation->tag))
        merge->incomplete = memory_allocate_zeroed(merge->partitions, sizeof *merge->incomplete);
}

void listing_merge_deinit(struct listing_merge *merge) {
    buffer_deinit(&merge->from.key);
    buffer_deinit(&merge->end.key);
    buffer_deinit(&merge->latest);
    buffer_deinit(&merge->entries);
    memory_release(merge->answers);
    memory_release(merge->incomplete);
    LIST_DEINIT(&merge->of_page);
}

static uint16_t first_partition(const struct listing_merge *merge) {
    return (uint16_t)(merge->from.position / MERKLE_LEAVES);
}

static uint32_t index_of(const struct listing_merge *merge, struct key_place place) {
    return place.position / MERKLE_LEAVES - first_partition(merge);
}

static struct key_name name_at(struct key_place place) {
    return full_key_split_stored((uint8_t)place.position, place.key);
}

static bool is_before(struct key_place left, struct key_place right) {
    return key_place_compare(left, right) < 0;
}

/* --- taking a list ---------------------------------------------------------------------------- */

/* The entries ascend, and lie between the range's beginning and the list's end. */
static bool is_well_formed(const struct listing_merge *merge, struct key_place end,
                           struct reader entries) {
    struct key_place last = key_mark_place(&merge->from);
    struct key_range_entry entry;
    if (entries.failed || !is_before(last, end))
        return false;
    for (bool is_first = true; key_range_take_entry(&entries, &entry); is_first = false) {
        bool ascends = is_first ? !is_before(entry.place, last) : is_before(last, entry.place);
        if (!ascends || !is_before(entry.place, end))
            return false;
        last = entry.place;
    }
    return !entries.failed;
}

struct merged_entry {
    bool exists;
    struct key_range_entry entry;
    uint8_t copies;
};

static struct merged_entry next_merged(struct reader *from) {
    struct merged_entry next = {0};
    next.exists = key_range_take_entry(from, &next.entry);
    next.copies = next.exists ? reader_u8(from) : 0;
    return next;
}

/* The next entry of a replica that is asked for, and counts. */
static struct merged_entry next_listed(const struct node *node, const struct listing_merge *merge,
                                       struct bytes in_sync, struct reader *from) {
    struct merged_entry next = {.copies = merge->latest_copies};
    while (!next.exists && key_range_take_entry(from, &next.entry) &&
           is_before(next.entry.place, key_mark_place(&merge->end))) {
        const struct keyspace *keyspace =
            keyspace_at(node, key_scope_of(name_at(next.entry.place)));
        next.exists =
            (merge->keyspaces >> (keyspace - node->keyspaces) & 1) != 0 &&
            (in_sync.data[index_of(merge, next.entry.place)] >> keyspace->key_class & 1) != 0;
    }
    return next;
}

static void merge_latest(const struct node *node, struct listing_merge *merge) {
    if (merge->latest_copies == 0)
        return;
    struct buffer merged = {0};
    struct reader listed = reader_of(buffer_bytes(&merge->latest));
    struct bytes in_sync = reader_take(&listed, merge->partitions);
    CHECK(in_sync.data != NULL);
    struct reader known = reader_of(buffer_bytes(&merge->entries));
    struct merged_entry ours = next_merged(&known);
    struct merged_entry theirs = next_listed(node, merge, in_sync, &listed);
    while (ours.exists || theirs.exists) {
        int order = !theirs.exists ? -1
                    : !ours.exists ? 1
                                   : key_place_compare(ours.entry.place, theirs.entry.place);
        struct merged_entry next = order <= 0 ? ours : theirs;
        if (!is_before(next.entry.place, key_mark_place(&merge->end)))
            break;
        if (merged.size >= MERGED_BYTES_MAX) {
            key_mark_set(&merge->end, next.entry.place);
            break;
        }
        bool agree = order == 0 && ours.entry.digest == theirs.entry.digest;
        if (order == 0 && merge->cutoff.value != 0)
            next.entry.written = timestamp_later(ours.entry.written, theirs.entry.written);
        key_range_put_entry(&merged, &next.entry);
        buffer_put_u8(&merged, (uint8_t)(next.copies + (agree ? theirs.copies : 0)));
        if (order <= 0)
            ours = next_merged(&known);
        if (order >= 0)
            theirs = next_listed(node, merge, in_sync, &listed);
    }
    buffer_deinit(&merge->entries);
    merge->entries = merged;
    merge->latest_copies = 0;
}

static void count_incomplete(const struct node *node, struct listing_merge *merge, uint32_t member,
                             struct bytes in_sync) {
    for (uint32_t i = 0; i < merge->partitions; i++) {
        for (uint32_t j = 0; j < node->keyspace_count; j++) {
            const struct keyspace *keyspace = &node->keyspaces[j];
            if ((in_sync.data[i] >> keyspace->key_class & 1) == 0)
                continue;
            struct placement place =
                placement_in(node, keyspace, (uint16_t)(first_partition(merge) + i));
            merge->incomplete[i][j] += loss_is_incomplete(node, &place, member);
        }
    }
}

bool listing_merge_take(const struct node *node, struct listing_merge *merge, uint32_t member,
                        struct key_place end, struct bytes list) {
    struct reader entries = reader_of(list);
    struct bytes in_sync = reader_take(&entries, merge->partitions);
    if (in_sync.data == NULL)
        return false;
    bool is_repeated = merge->latest_copies > 0 &&
                       bytes_equal(list, buffer_bytes(&merge->latest)) &&
                       key_place_compare(end, key_mark_place(&merge->end)) == 0;
    if (!is_repeated && !is_self(node, member) && !is_well_formed(merge, end, entries))
        return false;
    if (is_before(end, key_mark_place(&merge->end)))
        key_mark_set(&merge->end, end);
    if (!is_repeated) {
        merge_latest(node, merge);
        buffer_clear(&merge->latest);
        buffer_append(&merge->latest, list);
    }
    /* Members without a partition of the range send equal empty lists, however many they are. */
    if (merge->latest_copies < UINT8_MAX)
        merge->latest_copies++;
    for (uint32_t i = 0; i < merge->partitions; i++) {
        for (uint32_t j = 0; in_sync.data[i] >> j != 0; j++)
            merge->answers[i][j] += in_sync.data[i] >> j & 1;
    }
    if (merge->incomplete != NULL)
        count_incomplete(node, merge, member, in_sync);
    return true;
}

/* --- the page --------------------------------------------------------------------------------- */

static uint32_t count_replicas(const struct node *node, const struct placement *place) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < place->replicas; i++)
        n += !node->members[place->list[i]].only_coordinates;
    return n;
}

/* So many of n replicas include one of each write quorum. */
static uint32_t meeting_writes(const struct keyspace_config *config, uint32_t n) {
    return config->w < n ? n - config->w + 1 : 1;
}

/* As for a read, quorums shrink to the replicas that there are. */
static uint8_t answers_needed(const struct node *node, const struct placement *place) {
    const struct keyspace_config *config = &place->keyspace->config;
    uint32_t n = count_replicas(node, place);
    return (uint8_t)max_u32(min_u32(config->r, n), meeting_writes(config, n));
}

const struct keyspace *listing_find_uncovered(const struct node *node, uint32_t keyspaces,
                                              uint16_t partition,
                                              const uint8_t answers[KEY_CLASSES]) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        if ((keyspaces >> i & 1) == 0)
            continue;
        struct placement place = placement_in(node, keyspace, partition);
        if (answers[keyspace->key_class] < answers_needed(node, &place) ||
            gate_refusal(node, keyspace, place.partition) != NULL)
            return keyspace;
    }
    return NULL;
}

static const struct keyspace *find_uncovered(const struct node *node,
                                             const struct listing_merge *merge, uint32_t index) {
    return listing_find_uncovered(
        node, merge->keyspaces, (uint16_t)(first_partition(merge) + index), merge->answers[index]);
}

static const char *find_gap(const struct node *node, const struct listing_merge *merge,
                            uint32_t index) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if ((merge->keyspaces >> i & 1) == 0)
            continue;
        const struct keyspace *keyspace = &node->keyspaces[i];
        const struct keyspace_config *config = &keyspace->config;
        struct placement place =
            placement_in(node, keyspace, (uint16_t)(first_partition(merge) + index));
        uint32_t n = count_replicas(node, &place);
        uint32_t answers = merge->answers[index][keyspace->key_class];
        if (answers - merge->incomplete[index][i] < meeting_writes(config, n))
            return "replicas have lost data, which may return with their disks: see `dunlin "
                   "cluster health`";
        if (merge->may_miss_hints && config->sloppy && config->pw < config->w && answers < n &&
            members_count(node) > n)
            return "a replica is away, and fallbacks may keep writes that the others lack";
    }
    return NULL;
}

/* Keys of one partition follow each other, and mostly have the same keyspace. */
struct last_quorum {
    const struct keyspace *keyspace;
    uint32_t partition;
    uint8_t r;
};

static struct paged_key page_key(struct node *node, const struct listing_merge *merge,
                                 const struct merged_entry *merged, struct last_quorum *last) {
    const struct key_range_entry *entry = &merged->entry;
    struct key_name name = name_at(entry->place);
    const struct keyspace *keyspace = keyspace_at(node, key_scope_of(name));
    uint16_t partition = (uint16_t)(entry->place.position / MERKLE_LEAVES);
    uint8_t answers = merge->answers[index_of(merge, entry->place)][keyspace->key_class];
    if (partition != last->partition || keyspace != last->keyspace) {
        struct placement place = placement_in(node, keyspace, partition);
        *last = (struct last_quorum){keyspace, partition, answers_needed(node, &place)};
    }
    bool has_expired =
        entry->deadline != DEADLINE_NONE && node->wall.milliseconds > entry->deadline;
    MARK_IF(node, merged->copies < answers, LISTED_KEY_DIFFERS);
    return (struct paged_key){.key = name,
                              .state = merged->copies < answers ? PAGED_UNSETTLED
                                       : has_expired            ? PAGED_EXPIRED
                                                                : PAGED_LIVE,
                              .written =
                                  merge->cutoff.value != 0 ? entry->written : (struct timestamp){0},
                              .r = last->r};
}

static void fill_page(struct node *node, struct listing_merge *merge, struct key_place end) {
    bool is_one_list = merge->latest_copies > 0;
    struct reader from = reader_of(buffer_bytes(is_one_list ? &merge->latest : &merge->entries));
    struct bytes in_sync = reader_take(&from, is_one_list ? merge->partitions : 0);
    CHECK(!is_one_list || in_sync.data != NULL);
    struct last_quorum last = {.partition = UINT32_MAX};
    /* Ends: each round takes an entry. */
    for (;;) {
        struct merged_entry next =
            is_one_list ? next_listed(node, merge, in_sync, &from) : next_merged(&from);
        if (!next.exists || !is_before(next.entry.place, end))
            return;
        *LIST_ADD(&merge->of_page) = page_key(node, merge, &next, &last);
    }
}

bool listing_merge_page(struct node *node, struct listing_merge *merge, struct key_page *page) {
    if (merge->entries.size > 0 || merge->latest.size >= MERGED_BYTES_MAX)
        merge_latest(node, merge);
    struct key_place end = key_mark_place(&merge->end);
    const char *gap = NULL;
    for (uint32_t i = 0; i < merge->partitions && i <= index_of(merge, end); i++) {
        if (find_uncovered(node, merge, i) == NULL) {
            if (gap == NULL && merge->incomplete != NULL)
                gap = find_gap(node, merge, i);
            continue;
        }
        if (i == 0)
            return false;
        end = (struct key_place){.position = (first_partition(merge) + i) * MERKLE_LEAVES};
        break;
    }
    fill_page(node, merge, end);
    *page =
        (struct key_page){.keys = merge->of_page.items,
                          .count = merge->of_page.count,
                          .next_position = end.position,
                          .next_key = end.key,
                          .gap = gap,
                          .is_last = end.position == node->config.partition_count * MERKLE_LEAVES};
    return true;
}

void listing_merge_explain(const struct node *node, const struct listing_merge *merge,
                           struct buffer *to) {
    const struct keyspace *keyspace = find_uncovered(node, merge, 0);
    if (keyspace == NULL) {
        text_append(to, "the listing did not end in time");
        return;
    }
    struct placement place = placement_in(node, keyspace, first_partition(merge));
    text_append(to, "to list keyspace ");
    buffer_append(to, keyspace->config.name);
    text_append(to, " without gaps, ");
    text_append_u64(to, answers_needed(node, &place));
    text_append(to, " replicas of partition ");
    text_append_u64(to, place.partition);
    text_append(to, " must answer and be in sync; ");
    text_append_u64(to, merge->answers[0][keyspace->key_class]);
    text_append(to, " did");
}
