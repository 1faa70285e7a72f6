#include "engine/node/client/session/script_cache.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"

static void forget(struct script_cache *cache, struct cached_script *script) {
    cache->counts[script->origin]--;
    cache->bytes[script->origin] -= script->text.size;
    buffer_deinit(&script->text);
    memory_release(script);
}

void script_cache_deinit(struct script_cache *cache) {
    size_t position = 0;
    uint64_t id;
    for (struct cached_script *script;
         (script = id_map_next(&cache->scripts, &position, &id)) != NULL;)
        forget(cache, script);
    id_map_deinit(&cache->scripts);
    *cache = (struct script_cache){0};
}

const struct cached_script *script_cache_find(struct script_cache *cache, struct bytes digits) {
    struct script_digest digest;
    if (digits.size != sizeof digest.digits)
        return NULL;
    for (size_t i = 0; i < digits.size; i++)
        digest.digits[i] = digits.data[i] >= 'A' ? digits.data[i] | 0x20 : digits.data[i];
    struct cached_script *script =
        id_map_get(&cache->scripts, hash64(script_digest_bytes(&digest)));
    if (script == NULL || memcmp(&script->digest, &digest, sizeof digest) != 0)
        return NULL;
    script->last_use = ++cache->uses;
    return script;
}

static void forget_oldest(struct script_cache *cache, enum script_origin origin) {
    size_t position = 0;
    uint64_t id, oldest_id = 0, oldest_use = UINT64_MAX;
    for (struct cached_script *script;
         (script = id_map_next(&cache->scripts, &position, &id)) != NULL;) {
        if (script->origin == origin && script->last_use < oldest_use) {
            oldest_use = script->last_use;
            oldest_id = id;
        }
    }
    forget(cache, id_map_remove(&cache->scripts, oldest_id));
}

const struct cached_script *script_cache_add(struct script_cache *cache,
                                             const struct script_digest *digest, struct bytes text,
                                             bool only_reads, enum script_origin origin) {
    CHECK(text.size <= SCRIPT_BYTES_MAX);
    uint64_t id = hash64(script_digest_bytes(digest));
    struct cached_script *script = id_map_remove(&cache->scripts, id);
    if (script != NULL)
        forget(cache, script);
    while (cache->counts[origin] == SCRIPT_CACHE_SCRIPTS_MAX ||
           cache->bytes[origin] + text.size > SCRIPT_CACHE_BYTES_MAX)
        forget_oldest(cache, origin);
    script = memory_allocate(sizeof *script);
    *script = (struct cached_script){
        .digest = *digest, .only_reads = only_reads, .origin = origin, .last_use = ++cache->uses};
    if (text.size > 0)
        (void)buffer_reserve_exactly(&script->text, text.size);
    buffer_append(&script->text, text);
    cache->counts[origin]++;
    cache->bytes[origin] += text.size;
    id_map_put(&cache->scripts, id, script);
    return script;
}
