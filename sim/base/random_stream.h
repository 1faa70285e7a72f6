/* random_stream: a random number generator of its own for each (seed, owner, purpose).
 *
 * Drawing more from one stream never shifts another. So a scenario that turns bit flips on sees the
 * same latencies as before. The owner is a host, or a pair of hosts (random_stream_of_pair).
 *
 *     random_stream_init(&prng, seed, host, "entropy");
 *
 * What is drawn for each message, step and disk operation comes from a stream that begins anew in
 * every millisecond (moment_stream). A run from which some of them are taken away draws the same
 * for all the others, but for those of the same millisecond: so a failure can be made smaller.
 */
#ifndef DUNLIN_SIM_RANDOM_STREAM_H
#define DUNLIN_SIM_RANDOM_STREAM_H

#include "engine/base/prng.h"
#include "engine/base/units.h"

void random_stream_init(struct prng *prng, uint64_t seed, uint64_t owner, const char *purpose);

struct moment_stream {
    uint64_t state, stream;
    uint64_t millisecond_and_one; /* that `prng` draws for; 0: none yet */
    struct prng prng;
};

void moment_stream_init(struct moment_stream *stream, uint64_t seed, uint64_t owner,
                        const char *purpose);
/* What this moment draws from. */
struct prng *moment_stream_at(struct moment_stream *stream, struct instant at);

/* Never the number of a host. */
static inline uint64_t random_stream_of_pair(uint32_t from, uint32_t to) {
    return (uint64_t)1 << 63 | (uint64_t)from << 32 | to;
}

/* True with a probability of `per_million`. Draws nothing when that is 0, which is the common
 * case. */
static inline bool random_stream_strikes(struct prng *prng, uint32_t per_million) {
    return per_million != 0 &&
           prng_chance(prng, per_million > 1000000 ? 1000000 : per_million, 1000000);
}

static inline bool moment_stream_strikes(struct moment_stream *stream, struct instant at,
                                         uint32_t per_million) {
    return per_million != 0 && random_stream_strikes(moment_stream_at(stream, at), per_million);
}

#endif
