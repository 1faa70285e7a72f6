/* What has kept a cluster from converging, by name. It is looked for only when the time is over. */
#include "harness/run/run_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/object/object.h"
#include "engine/node/core/key_class.h"
#include "engine/node/replica/trees.h"
#include "harness/run/cluster/survey.h"
#include "server/text/quoting.h"

#include <stdlib.h>

enum { NAMED_MAX = 5 };

struct hint_names {
    const struct run *run;
    struct buffer *text;
    uint32_t count;
    struct named first;
};

uint32_t run_node_of_id(const struct run *run, uint64_t id) {
    const struct scenario_cluster *cluster = &run->scenario->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        if (hash64(bytes_of_text(cluster->nodes[i].name)) == id)
            return i;
    }
    return UINT32_MAX;
}

static void name_hint(void *context, struct instant at, uint32_t host, struct bytes name,
                      struct bytes value) {
    struct hint_names *names = context;
    struct entry_key entry;
    (void)at;
    (void)host;
    (void)value;
    if (!entry_key_decode(name, &entry) || entry.space != ENTRY_HINT || names->count++ >= NAMED_MAX)
        return;
    if (!names->first.is_named)
        names->first = history_find_key(names->run->history, entry.key);
    text_append(names->text, names->count == 1 ? ": " : ", ");
    full_key_describe(full_key_split(entry.key), entry.key.size, names->text);
    uint32_t target = run_node_of_id(names->run, entry.target);
    if (target != UINT32_MAX)
        append_format(names->text, " for %s", names->run->scenario->cluster.nodes[target].name);
}

struct named run_name_hints(struct run *run, uint32_t node, struct buffer *to) {
    struct hint_names names = {.run = run, .text = to};
    survey_disk(run, node, &names, name_hint);
    if (names.count > NAMED_MAX)
        append_format(to, " and %u more", names.count - NAMED_MAX);
    return names.first;
}

/* --- what a tree lacks ------------------------------------------------------------------------ */

struct unsummed {
    const struct scenario_cluster *cluster;
    uint32_t partition;
    uint64_t off[MERKLE_LEAVES]; /* by how much a leaf differs from the entries that lie there */
    struct object object;
    struct buffer *text;
    uint32_t count;
};

/* The digest of an entry of the partition; 0 of all others. */
static uint64_t digest_of(struct unsummed *unsummed, struct bytes name, struct bytes value,
                          struct entry_key *entry) {
    if (!entry_key_decode(name, entry) || entry->space != ENTRY_DATA ||
        entry->partition != unsummed->partition || !object_decode(value, &unsummed->object))
        return 0;
    return object_digest(&unsummed->object, entry->key);
}

static void take_off(void *context, struct instant at, uint32_t host, struct bytes name,
                     struct bytes value) {
    struct unsummed *unsummed = context;
    struct entry_key entry;
    (void)at;
    (void)host;
    uint64_t digest = digest_of(unsummed, name, value, &entry);
    if (digest != 0)
        unsummed->off[entry.leaf] ^= digest;
}

/* Few keys share a leaf, so those below a wrong one are all named. */
static void name_unsummed(void *context, struct instant at, uint32_t host, struct bytes name,
                          struct bytes value) {
    struct unsummed *unsummed = context;
    struct entry_key entry;
    (void)at;
    if (digest_of(unsummed, name, value, &entry) == 0 || unsummed->off[entry.leaf] == 0 ||
        unsummed->count++ >= NAMED_MAX)
        return;
    if (unsummed->count == 1)
        append_format(unsummed->text, "; the tree of %s does not sum up what it has of ",
                      unsummed->cluster->nodes[host].name);
    else
        text_append(unsummed->text, ", ");
    full_key_describe(full_key_split(entry.key), entry.key.size, unsummed->text);
}

void run_name_unsummed(struct run *run, uint32_t node, uint32_t partition, struct buffer *to) {
    struct unsummed *unsummed = calloc(1, sizeof *unsummed);
    CHECK(unsummed != NULL);
    unsummed->cluster = &run->scenario->cluster;
    unsummed->partition = partition;
    unsummed->text = to;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        const uint64_t *leaves =
            tree_leaves(run->nodes[node].node, i << TREE_PARTITION_BITS | partition);
        for (uint32_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES; leaf++)
            unsummed->off[leaf] ^= leaves[leaf];
    }
    survey_disk(run, node, unsummed, take_off);
    survey_disk(run, node, unsummed, name_unsummed);
    if (unsummed->count > NAMED_MAX)
        append_format(to, " and %u more", unsummed->count - NAMED_MAX);
    free(unsummed);
}
