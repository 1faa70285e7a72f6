#include "sim/base/random_stream.h"

#include "engine/base/hash.h"

void random_stream_init(struct prng *prng, uint64_t seed, uint64_t owner, const char *purpose) {
    uint64_t purpose_hash = hash64(bytes_of_text(purpose));
    prng_init(prng, hash_mix(seed, purpose_hash), hash_mix(owner, purpose_hash));
}

void moment_stream_init(struct moment_stream *stream, uint64_t seed, uint64_t owner,
                        const char *purpose) {
    uint64_t purpose_hash = hash64(bytes_of_text(purpose));
    *stream = (struct moment_stream){.state = hash_mix(seed, purpose_hash),
                                     .stream = hash_mix(owner, purpose_hash)};
}

struct prng *moment_stream_at(struct moment_stream *stream, struct instant at) {
    uint64_t millisecond_and_one = at.nanoseconds / 1000000 + 1;
    if (stream->millisecond_and_one != millisecond_and_one) {
        stream->millisecond_and_one = millisecond_and_one;
        prng_init(&stream->prng, hash_mix(stream->state, millisecond_and_one), stream->stream);
    }
    return &stream->prng;
}
