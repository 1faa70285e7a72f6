#include "harness/observe/key_clocks.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "server/text/quoting.h"
#include "server/text/version_text.h"

/* One actor's writes of one key. */
struct key_writer {
    const char *name;
    uint32_t number;            /* among its node's actors that have written the key, from 1 */
    LIST_OF(uint64_t) counters; /* ascending */
};

void key_clocks_name_actor(struct key_clocks *clocks, uint64_t actor, const char *node) {
    id_map_put(&clocks->nodes, actor, (void *)node);
}

/* Takes the buffer. */
static const char *keep_text(struct key_clocks *clocks, struct buffer *text) {
    buffer_put_u8(text, 0);
    const char *kept = (const char *)arena_copy(&clocks->memory, buffer_bytes(text)).data;
    buffer_deinit(text);
    return kept;
}

static struct key_writer *writer_of(struct key_clocks *clocks, uint64_t key, uint64_t actor) {
    struct key_writer *writer = id_map_get(&clocks->writers, hash_mix(key, actor));
    if (writer != NULL)
        return writer;
    const char *node = id_map_get(&clocks->nodes, actor);
    node = node != NULL ? node : "?";
    uint64_t of_node = hash64_seeded(bytes_of_text(node), key);
    const struct key_writer *before = id_map_get(&clocks->latest, of_node);
    uint32_t number = before == NULL ? 1 : before->number + 1;
    struct buffer name = {0};
    append_format(&name, "%s", node);
    if (number > 1)
        append_format(&name, "/%u", number);
    writer = arena_allocate(&clocks->memory, sizeof *writer);
    *writer = (struct key_writer){.name = keep_text(clocks, &name), .number = number};
    id_map_put(&clocks->writers, hash_mix(key, actor), writer);
    id_map_put(&clocks->latest, of_node, writer);
    return writer;
}

/* How many of its writes have at most this counter. */
static uint32_t rank_of(const struct key_writer *writer, uint64_t counter) {
    uint32_t low = 0, high = writer->counters.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (writer->counters.items[middle] <= counter)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void add_ranks(const struct key_writer *writer, struct dots stored,
                      struct version_vector *ranked) {
    struct dots ranks = {stored.actor, rank_of(writer, stored.first - 1) + 1ULL,
                         rank_of(writer, stored.last)};
    bool fits = ranks.first > ranks.last || vector_add(ranked, ranks);
    CHECK(fits); /* ranks have no more gaps than counters */
}

void key_clocks_append(const struct key_clocks *clocks, uint64_t key,
                       const struct version_vector *stored, struct buffer *to) {
    struct version_vector ranked;
    const char *names[VECTOR_ENTRIES_MAX];
    vector_clear(&ranked);
    for (uint32_t i = 0; i < stored->count; i++) {
        uint64_t actor = stored->dots[i].actor, first = 1;
        const struct key_writer *writer = id_map_get(&clocks->writers, hash_mix(key, actor));
        if (writer == NULL)
            continue;
        names[ranked.count] = writer->name; /* both vectors are sorted by actor */
        for (uint32_t j = 0; j < stored->gap_count; j++) {
            if (stored->gaps[j].actor != actor)
                continue;
            add_ranks(writer, (struct dots){actor, first, stored->gaps[j].first - 1}, &ranked);
            first = stored->gaps[j].last + 1;
        }
        add_ranks(writer, (struct dots){actor, first, stored->dots[i].counter}, &ranked);
    }
    append_clock(to, &ranked, names);
}

static uint64_t version_id(uint64_t key, struct dot dot) {
    return hash_mix(hash_mix(key, dot.actor), dot.counter);
}

const struct key_version *key_clocks_version(const struct key_clocks *clocks, uint64_t key,
                                             struct dot dot) {
    return id_map_get(&clocks->versions, version_id(key, dot));
}

static void add_version(struct key_clocks *clocks, uint64_t key, const struct object *object,
                        uint32_t sibling) {
    struct dot dot = object->siblings[sibling].dot;
    struct key_writer *writer = writer_of(clocks, key, dot.actor);
    if (rank_of(writer, dot.counter) == writer->counters.count)
        *LIST_ADD(&writer->counters) = dot.counter;
    struct version_vector past;
    vector_copy(&past, &object->vector);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (i != sibling && !vector_remove(&past, object->siblings[i].dot))
            break;
    }
    struct buffer text = {0};
    key_clocks_append(clocks, key, &past, &text);
    struct key_version *version = arena_allocate(&clocks->memory, sizeof *version);
    *version =
        (struct key_version){writer->name, rank_of(writer, dot.counter), keep_text(clocks, &text)};
    id_map_put(&clocks->versions, version_id(key, dot), version);
}

void key_clocks_learn(struct key_clocks *clocks, uint64_t key, const struct object *object) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (key_clocks_version(clocks, key, object->siblings[i].dot) == NULL)
            add_version(clocks, key, object, i);
    }
}

void key_clocks_deinit(struct key_clocks *clocks) {
    size_t position = 0;
    uint64_t id;
    for (struct key_writer *writer; (writer = id_map_next(&clocks->writers, &position, &id));)
        LIST_DEINIT(&writer->counters);
    id_map_deinit(&clocks->nodes);
    id_map_deinit(&clocks->writers);
    id_map_deinit(&clocks->latest);
    id_map_deinit(&clocks->versions);
    arena_deinit(&clocks->memory);
}
