#include "server/tools/cluster/view/cluster_copies.h"

#include "engine/node/core/key_class.h"

#include <stdlib.h>
#include <string.h>

enum { SHARE_OF_ALL = 10000 };

static void *allocate(size_t count, size_t size) {
    void *items = calloc(count + 1, size);
    CHECK(items != NULL);
    return items;
}

/* --- members ---------------------------------------------------------------------------------- */

/* The first member that fails together with this one. */
static uint32_t unit_of(const redisReply *members, uint32_t member, enum failure_unit unit) {
    static const char *const FIELDS[FAILURE_UNITS] = {"name", "host", "rack", "datacentre"};
    const char *name = map_text(members->element[member], FIELDS[unit]);
    const char *centre = map_text(members->element[member], "datacentre");
    for (uint32_t i = 0; i < member; i++) {
        const redisReply *other = members->element[i];
        if (strcmp(map_text(other, FIELDS[unit]), name) == 0 &&
            (unit != FAILS_RACK || strcmp(map_text(other, "datacentre"), centre) == 0))
            return i;
    }
    return member;
}

static bool lacks_floor(const struct node_answer *answer) {
    char valid[2];
    return answer->kind == NODE_ANSWERED &&
           info_text(answer->info, "write_floor_valid", valid, sizeof valid) && valid[0] == '0';
}

static void take_members(struct cluster_view *view) {
    struct copies_member *members = allocate(view->node_count, sizeof *members);
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        bool fails = node->state == STATE_DISK_FULL || node->state == STATE_DISK_FAILS;
        members[i] = (struct copies_member){
            .serves = node->state == STATE_UP || fails,
            .takes_writes = !fails,
            .lacks_floor = lacks_floor(&view->answers[i]),
            .has_disk = node->agrees,
        };
        for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++)
            members[i].units[unit] = unit_of(view->lists.members, i, (enum failure_unit)unit);
    }
    view->copies.members = members;
}

/* What nodes keep that do not answer is not known. */
static void take_hints(struct cluster_view *view) {
    bool *keeps = allocate((size_t)view->node_count * view->node_count, sizeof *keeps);
    for (uint32_t keeper = 0; keeper < view->node_count; keeper++) {
        for (uint32_t i = 0; i < view->node_count && view->nodes[keeper].agrees; i++) {
            uint64_t hints = cluster_view_told(view, keeper, i)->hints;
            keeps[(size_t)keeper * view->node_count + i] = hints > 0;
            view->nodes[i].hints_due += hints;
        }
    }
    view->copies.keeps_hints = keeps;
}

/* --- partitions ------------------------------------------------------------------------------- */

static bool is_whole(const redisReply *list, uint32_t size, uint32_t member_count) {
    if (list->elements != size || size == 0)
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
    struct copies *copies = &view->copies;
    uint16_t *preference = NULL;
    uint32_t partition = 0;
    for (uint32_t page = 0; page < pages->count; page++) {
        for (size_t i = 0; i < pages->replies[page]->elements; i++, partition++) {
            const redisReply *list = pages->replies[page]->element[i];
            if (preference == NULL) {
                copies->list_size = (uint32_t)list->elements;
                preference =
                    allocate((size_t)view->partition_count * copies->list_size, sizeof *preference);
                copies->preference = preference;
            }
            if (partition == view->partition_count ||
                !is_whole(list, copies->list_size, view->node_count))
                return false;
            for (size_t j = 0; j < list->elements; j++)
                preference[partition * copies->list_size + j] = (uint16_t)list->element[j]->integer;
        }
    }
    copies->partition_count = view->partition_count;
    return partition == view->partition_count && partition > 0;
}

/* Where the member stands in the partition's list; list_size when it does not. */
static uint32_t place_of(const struct copies *copies, uint64_t partition, uint32_t member) {
    uint32_t place = 0;
    while (place < copies->list_size &&
           copies->preference[partition * copies->list_size + place] != member)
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
    uint32_t usual = copies->list_size, most = 0;
    for (uint32_t i = 0; i < copies->list_size; i++) {
        uint32_t like_it = 0;
        for (uint32_t j = 0; j < copies->list_size && is_steady(&digests[i]); j++)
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
static void compare(struct cluster_view *view, const struct digest *digests, size_t partition,
                    bool *is_complete) {
    const uint16_t *list = &view->copies.preference[partition * view->copies.list_size];
    uint32_t usual = find_usual(&view->copies, digests);
    for (uint32_t i = 0; i < view->copies.list_size; i++) {
        struct node_view *node = &view->nodes[list[i]];
        if (!is_steady(&digests[i]) || are_same(&digests[i], &digests[usual]))
            continue;
        node->differing++;
        is_complete[i] = is_complete[i] && node->hints_due > 0;
    }
}

static void take_copies_of(struct cluster_view *view, uint32_t member, uint32_t key_class,
                           bool *holds, struct digest *digests) {
    const struct copies *copies = &view->copies;
    for (uint32_t sample = 0; sample < SAMPLES; sample++) {
        const struct pages *pages = &view->answers[member].copies[sample];
        for (uint32_t page = 0; page < pages->count; page++) {
            for (size_t i = 0; i < pages->replies[page]->elements; i++) {
                redisReply **copy = pages->replies[page]->element[i]->element;
                uint64_t partition = (uint64_t)copy[0]->integer;
                if (copy[1]->integer != key_class || partition >= copies->partition_count)
                    continue;
                uint32_t place = place_of(copies, partition, member);
                if (place == copies->list_size)
                    continue;
                size_t at = partition * copies->list_size + place;
                holds[at] = copy[2]->integer != 0;
                digests[at].samples[sample] = copy[3]->len > 0 ? copy[3]->str : NULL;
            }
        }
    }
}

static void take_copies(struct cluster_view *view) {
    struct copies *copies = &view->copies;
    size_t places = (size_t)view->partition_count * copies->list_size;
    bool *holds = allocate(places, sizeof *holds);
    bool *is_complete = allocate(places, sizeof *is_complete);
    struct digest *digests[KEY_CLASSES];
    for (uint32_t n = 1; n <= KEY_CLASSES; n++) {
        digests[n - 1] = allocate(places, sizeof(struct digest));
        for (uint32_t member = 0; member < view->node_count; member++) {
            if (view->nodes[member].agrees)
                take_copies_of(view, member, n, holds, digests[n - 1]);
        }
    }
    memcpy(is_complete, holds, places * sizeof *holds);
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        for (size_t at = 0; at < places; at += copies->list_size)
            compare(view, &digests[i][at], at / copies->list_size, &is_complete[at]);
        free(digests[i]);
    }
    copies->holds = holds;
    copies->is_complete = is_complete;
}

/* Of the keyspace with the empty prefix. */
static void take_shares(struct cluster_view *view) {
    const struct copies *copies = &view->copies;
    uint32_t n = view->keyspaces[view->keyspace_count - 1].config.n;
    n = n < copies->list_size ? n : copies->list_size;
    uint64_t all = (uint64_t)view->partition_count * n;
    uint32_t *owned = allocate(view->node_count, sizeof *owned);
    for (uint32_t partition = 0; partition < view->partition_count; partition++) {
        for (uint32_t i = 0; i < n; i++)
            owned[copies->preference[(size_t)partition * copies->list_size + i]]++;
    }
    for (uint32_t i = 0; i < view->node_count; i++)
        view->nodes[i].share = (uint32_t)((owned[i] * (uint64_t)SHARE_OF_ALL + all / 2) / all);
    free(owned);
}

bool cluster_copies_take(struct cluster_view *view) {
    view->copies.member_count = view->node_count;
    take_members(view);
    take_hints(view);
    if (!take_preferences(view))
        return false;
    take_copies(view);
    take_shares(view);
    return true;
}

static void *copy_of(const void *items, size_t size) {
    void *copy = allocate(size, 1);
    return memcpy(copy, items, size);
}

struct copies cluster_copies_whole(const struct copies *copies) {
    size_t places = (size_t)copies->partition_count * copies->list_size;
    size_t pairs = (size_t)copies->member_count * copies->member_count;
    struct copies_member *members = allocate(copies->member_count, sizeof *members);
    bool *holds = allocate(places, sizeof *holds);
    memcpy(members, copies->members, copies->member_count * sizeof *members);
    for (uint32_t i = 0; i < copies->member_count; i++)
        members[i].serves = members[i].takes_writes = members[i].has_disk = true;
    memset(holds, true, places);
    struct copies whole = *copies;
    whole.members = members;
    whole.preference = copy_of(copies->preference, places * sizeof *whole.preference);
    whole.holds = holds;
    whole.is_complete = copy_of(holds, places * sizeof *holds);
    whole.keeps_hints = allocate(pairs, sizeof *whole.keeps_hints);
    return whole;
}

void cluster_copies_free(struct copies *copies) {
    free((void *)(uintptr_t)copies->members);
    free((void *)(uintptr_t)copies->preference);
    free((void *)(uintptr_t)copies->holds);
    free((void *)(uintptr_t)copies->is_complete);
    free((void *)(uintptr_t)copies->keeps_hints);
}
