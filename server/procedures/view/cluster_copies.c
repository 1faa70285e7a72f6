#include "server/procedures/view/cluster_copies.h"

#include "engine/node/core/key_class.h"
#include "engine/placement/key_places.h"

#include <stdlib.h>
#include <string.h>

enum { SHARE_OF_ALL = 10000 };

static void *allocate(size_t count, size_t size) {
    void *items = calloc(count + 1, size);
    CHECK(items != NULL);
    return items;
}

/* --- members ---------------------------------------------------------------------------------- */

static void init_copies(struct cluster_view *view, uint32_t list_size) {
    struct member_config *configs = allocate(view->node_count, sizeof *configs);
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        configs[i] = (struct member_config){
            .name = bytes_of_text(node->name),
            .host = bytes_of_text(map_text(view->lists.members->element[i], "host")),
            .rack = bytes_of_text(node->rack),
            .datacentre = bytes_of_text(node->datacentre)};
    }
    copies_init(&view->copies, configs, view->node_count, view->partition_count, list_size);
    free(configs);
}

static bool lacks_floor(const struct node_answer *answer) {
    return answer->kind == NODE_ANSWERED && info_is_zero(answer->info.write_floor_valid);
}

static void take_members(struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        struct copies_member *member = &view->copies.members[i];
        bool fails = node->state == STATE_DISK_FULL || node->state == STATE_DISK_FAILS;
        member->serves = (node->state == STATE_UP || fails) && !node->awaits_founding;
        member->takes_writes = !node->has_disk_fault && !node->is_short_of_memory;
        member->takes_hints = !node->is_full_of_hints;
        member->lacks_floor = lacks_floor(&view->answers[i]);
        member->has_disk = node->agrees;
    }
}

/* What nodes keep that do not answer is not known. */
static void take_hints(struct cluster_view *view) {
    bool *keeps = view->copies.keeps_hints;
    for (uint32_t keeper = 0; keeper < view->node_count; keeper++) {
        for (uint32_t i = 0; i < view->node_count && view->nodes[keeper].agrees; i++) {
            uint64_t hints = cluster_view_told(view, keeper, i)->hints;
            keeps[(size_t)keeper * view->node_count + i] = hints > 0;
            view->nodes[i].hints_due += hints;
        }
    }
}

/* --- partitions ------------------------------------------------------------------------------- */

static bool is_whole(const redisReply *list, uint32_t size, uint32_t member_count) {
    if (list->elements != size)
        return false;
    for (size_t i = 0; i < size; i++) {
        if (list->element[i]->integer < 0 || list->element[i]->integer >= member_count)
            return false;
    }
    return true;
}

/* False when the lists are of other members than those that were told before: these change just
 * now. */
static bool take_preferences(struct cluster_view *view) {
    const struct pages *pages = &view->lists.preferences;
    if (pages->count == 0 || pages->replies[0]->elements == 0)
        return false;
    size_t size = pages->replies[0]->element[0]->elements;
    if (size == 0 || size > RING_LIST_MAX || view->partition_count > MAP_PARTITIONS_MAX)
        return false;
    init_copies(view, (uint32_t)size);
    uint32_t partition = 0;
    for (uint32_t page = 0; page < pages->count; page++) {
        for (size_t i = 0; i < pages->replies[page]->elements; i++, partition++) {
            const redisReply *list = pages->replies[page]->element[i];
            if (partition == view->partition_count ||
                !is_whole(list, (uint32_t)size, view->node_count))
                return false;
            for (size_t j = 0; j < size; j++)
                view->copies.ring.preference[partition * size + j] =
                    (uint16_t)list->element[j]->integer;
        }
    }
    return partition == view->partition_count;
}

/* False when it is a later one than the lists are of. */
static bool take_map(struct cluster_view *view) {
    if (view->lists.map == NULL)
        return true;
    const struct map_contents *map = cluster_map_contents(view->lists.map);
    return map->version == view->lists.info.map_version.number &&
           copies_follow_map(&view->copies, map);
}

/* Where the member stands in the partition's list; list_size when it does not. */
static uint32_t place_of(const struct copies *copies, uint64_t partition, uint32_t member) {
    uint32_t place = 0;
    while (place < copies->ring.list_size &&
           copies->ring.preference[partition * copies->ring.list_size + place] != member)
        place++;
    return place;
}

/* What the members say of their copies of one partition, for keys of one class. */
struct digest {
    const char *samples[SAMPLES]; /* null: it has not said, or counts anew */
};

static bool is_steady(const struct digest *digest) {
    return digest->samples[0] != NULL && digest->samples[1] != NULL &&
           strcmp(digest->samples[0], digest->samples[1]) == 0;
}

static bool are_same(const struct digest *left, const struct digest *right) {
    return strcmp(left->samples[0], right->samples[0]) == 0;
}

/* The copy that most others are like; list_size when none is steady. */
static uint32_t find_usual(const struct copies *copies, const struct digest *digests) {
    uint32_t usual = copies->ring.list_size, most = 0;
    for (uint32_t i = 0; i < copies->ring.list_size; i++) {
        uint32_t like_it = 0;
        for (uint32_t j = 0; j < copies->ring.list_size && is_steady(&digests[i]); j++)
            like_it += is_steady(&digests[j]) && are_same(&digests[i], &digests[j]);
        if (like_it > most)
            usual = i;
        most = like_it > most ? like_it : most;
    }
    return usual;
}

/* Copies that change are being written, and soon the same. Of the others, those lack something that
 * are not like most, or have something that most lack. What waits in hints for an owner is counted
 * by itself. */
static void compare(struct cluster_view *view, const struct digest *digests, uint32_t partition) {
    const uint16_t *list = ring_preference(&view->copies.ring, (uint16_t)partition);
    uint32_t usual = find_usual(&view->copies, digests);
    for (uint32_t i = 0; i < view->copies.ring.list_size; i++) {
        struct node_view *node = &view->nodes[list[i]];
        if (!is_steady(&digests[i]) || are_same(&digests[i], &digests[usual]))
            continue;
        node->differing++;
        if (node->hints_due == 0)
            *copies_lack(&view->copies, partition, list[i]) |= COPY_DIFFERS;
    }
}

static void take_copies_of(struct cluster_view *view, uint32_t member, uint32_t key_class,
                           struct digest *digests) {
    const struct copies *copies = &view->copies;
    for (uint32_t sample = 0; sample < SAMPLES; sample++) {
        const struct pages *pages = &view->answers[member].copies[sample];
        for (uint32_t page = 0; page < pages->count; page++) {
            for (size_t i = 0; i < pages->replies[page]->elements; i++) {
                redisReply **copy = pages->replies[page]->element[i]->element;
                uint64_t partition = (uint64_t)copy[0]->integer;
                if (copy[1]->integer != key_class || partition >= copies->ring.partition_count)
                    continue;
                *copies_lack(copies, (uint32_t)partition, member) =
                    copy[2]->integer != 0 ? 0 : COPY_NOT_HELD;
                uint32_t place = place_of(copies, partition, member);
                if (place == copies->ring.list_size)
                    continue;
                size_t at = partition * copies->ring.list_size + place;
                digests[at].samples[sample] = copy[3]->len > 0 ? copy[3]->str : NULL;
            }
        }
    }
}

static void take_copies(struct cluster_view *view) {
    struct copies *copies = &view->copies;
    size_t places = (size_t)view->partition_count * copies->ring.list_size;
    memset(copies->lacks, COPY_NOT_HELD, (size_t)view->partition_count * view->node_count);
    struct digest *digests[KEY_CLASSES];
    for (uint32_t n = 1; n <= KEY_CLASSES; n++) {
        digests[n - 1] = allocate(places, sizeof(struct digest));
        for (uint32_t member = 0; member < view->node_count; member++) {
            if (view->nodes[member].agrees)
                take_copies_of(view, member, n, digests[n - 1]);
        }
    }
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        for (uint32_t partition = 0; partition < view->partition_count; partition++)
            compare(view, &digests[i][(size_t)partition * copies->ring.list_size], partition);
        free(digests[i]);
    }
}

/* Under the first map, nodes may list their keyspaces in different orders. */
static void add_ranges(struct cluster_view *view, uint32_t member, uint64_t partition,
                       struct keyspace_losses found) {
    const redisReply *keyspaces = view->answers[member].keyspaces;
    for (uint32_t i = 0;
         partition < view->partition_count && i < keyspaces->elements && i < NODE_KEYSPACES_MAX;
         i++)
        copies_add_incomplete(&view->copies, node_answer_scope(keyspaces->element[i]),
                              (uint32_t)partition, member, found, i);
}

static void take_incomplete(struct cluster_view *view, uint32_t member) {
    const struct pages *pages = &view->answers[member].incomplete;
    for (uint32_t page = 0; page < pages->count; page++) {
        for (size_t i = 0; i < pages->replies[page]->elements; i++) {
            redisReply **row = pages->replies[page]->element[i]->element;
            if (pages->replies[page]->element[i]->elements >= 4)
                add_ranges(view, member, (uint64_t)row[0]->integer,
                           (struct keyspace_losses){(uint32_t)row[1]->integer,
                                                    (uint32_t)row[2]->integer,
                                                    (uint32_t)row[3]->integer});
        }
    }
}

/* Of the keyspace with the empty prefix. */
static void take_shares(struct cluster_view *view) {
    const struct copies *copies = &view->copies;
    uint32_t places = key_places(&view->keyspaces[view->keyspace_count - 1].config);
    uint64_t all = 0;
    uint32_t *owned = allocate(view->node_count, sizeof *owned);
    for (uint32_t partition = 0; partition < view->partition_count; partition++) {
        uint16_t owners[RING_LIST_MAX];
        uint32_t n = key_places_pick(places, ring_preference(&copies->ring, (uint16_t)partition),
                                     copies->ring.list_size, owners);
        all += n;
        for (uint32_t i = 0; i < n; i++)
            owned[owners[i]]++;
    }
    for (uint32_t i = 0; all > 0 && i < view->node_count; i++)
        view->nodes[i].share = (uint32_t)((owned[i] * (uint64_t)SHARE_OF_ALL + all / 2) / all);
    free(owned);
}

bool cluster_copies_take(struct cluster_view *view) {
    if (!take_preferences(view) || !take_map(view))
        return false;
    take_members(view);
    take_hints(view);
    take_copies(view);
    for (uint32_t member = 0; member < view->node_count; member++) {
        if (view->nodes[member].agrees)
            take_incomplete(view, member);
    }
    take_shares(view);
    return true;
}
