/* "The checkpoint is made": it has all that the node has held from before it was asked until now.
 *
 *     n1   --- #7 --- SAVE --- #9 --- OK --->      the checkpoint must have #7, and may have #9
 */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "server/text/quoting.h"

/* A sibling that the copy has held since before `asked`, and that `saved` lacks or has in an older
 * state. Null: none. `saved` is empty if there is no such entry. */
static const struct version *find_unsaved(struct claims *claims, const struct copy *copy,
                                          uint64_t asked, struct bytes saved) {
    bool has_entry = saved.size > 0 && object_decode(saved, &claims->object);
    bool is_stale = copy->stored_at < asked && copy->digest != hash64(saved);
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct held_sibling *held = &copy->siblings.items[i];
        if (held->since < asked &&
            (!has_entry || is_stale || object_sibling(&claims->object, held->version->dot) == NULL))
            return held->version;
    }
    return NULL;
}

static void report(struct claims *claims, const struct copy *copy, const struct version *version,
                   uint64_t asked) {
    struct falsehood *falsehood =
        claims_refute(claims, ORACLE_ACKNOWLEDGEMENTS, copy->node, version);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "has made the checkpoint that was asked for at %.6f s",
                  (double)asked / 1e9);
    text_append(&falsehood->truth, "that lacks what it has held of ");
    claims_append_version(claims, version, &falsehood->truth);
    text_append(&falsehood->truth, copy->target == AS_DATA ? "" : " as a hint");
    claims_fail(claims, ORACLE_ACKNOWLEDGEMENTS);
}

/* From the hash of a name to where its value's length stands. */
static void index_entries(struct bytes entries, struct id_map *index) {
    for (struct reader reader = reader_of(entries); reader.left > 0;) {
        uint64_t name = hash64(reader_bytes(&reader)) | 1;
        id_map_put(index, name, (void *)(entries.data + entries.size - reader.left));
        (void)reader_bytes(&reader);
        CHECK(!reader.failed);
    }
}

static struct bytes value_in(struct bytes entries, const struct id_map *index, struct bytes name) {
    const uint8_t *at = id_map_get(index, hash64(name) | 1);
    if (at == NULL)
        return (struct bytes){0};
    struct reader reader = reader_of(bytes_of(at, (size_t)(entries.data + entries.size - at)));
    return reader_bytes(&reader);
}

void claims_checkpoint(struct claims *claims, uint32_t node, uint64_t asked, struct bytes entries) {
    struct id_map index = {0};
    struct buffer name = {0};
    index_entries(entries, &index);
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (uint32_t i = 0; i < claims->ledger->keys[key].copies.count; i++) {
            const struct copy *copy = &claims->ledger->keys[key].copies.items[i];
            if (copy->node != node || copy->is_doubtful)
                continue;
            buffer_clear(&name);
            claims_append_entry_name(claims, key, copy->target, &name);
            const struct version *unsaved =
                find_unsaved(claims, copy, asked, value_in(entries, &index, buffer_bytes(&name)));
            if (unsaved != NULL)
                report(claims, copy, unsaved, asked);
        }
    }
    buffer_deinit(&name);
    id_map_deinit(&index);
}
