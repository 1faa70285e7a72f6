/* script_cache: the scripts that a node's clients may name by their SHA-1. It is bounded, and
 * forgets those that were not used for the longest time. Clients then get -NOSCRIPT and send the
 * script again, as after a restart. Scripts from SCRIPT LOAD have bounds of their own, so those
 * that only EVAL has brought cannot push them out.
 *
 *     script_cache_add(&cache, &digest, text, false, SCRIPT_LOADED);
 *     const struct cached_script *script = script_cache_find(&cache, word);
 */
#ifndef DUNLIN_NODE_SCRIPT_CACHE_H
#define DUNLIN_NODE_SCRIPT_CACHE_H

#include "engine/base/id_map.h"
#include "engine/redis/script_source.h"

enum { SCRIPT_CACHE_SCRIPTS_MAX = 1024, SCRIPT_CACHE_BYTES_MAX = 4 << 20 };

enum script_origin { SCRIPT_EVALUATED, SCRIPT_LOADED, SCRIPT_ORIGINS };

struct cached_script {
    struct script_digest digest;
    struct buffer text;
    bool only_reads;
    enum script_origin origin;
    uint64_t last_use;
};

/* The zero value is empty. */
struct script_cache {
    struct id_map scripts; /* by a hash of the digest */
    uint64_t counts[SCRIPT_ORIGINS], bytes[SCRIPT_ORIGINS], uses;
};

/* Leaves the cache empty. */
void script_cache_deinit(struct script_cache *cache);
/* Both give a script that is valid until the next one is added. Digits may have either case. */
const struct cached_script *script_cache_find(struct script_cache *cache, struct bytes digits);
const struct cached_script *script_cache_add(struct script_cache *cache,
                                             const struct script_digest *digest, struct bytes text,
                                             bool only_reads, enum script_origin origin);

#endif
