/* quorum_word: `local` and `each` among the numbers of a list of quorums (struct
 * scenario_tradeoff).
 *
 *     quorum_word_parse(bytes_of_text("local"))   -> QUORUM_WORD_LOCAL
 *     quorum_word_place(QUORUM_WORD_LOCAL)        -> QUORUM_LOCAL
 */
#ifndef DUNLIN_HARNESS_QUORUM_WORD_H
#define DUNLIN_HARNESS_QUORUM_WORD_H

#include "engine/data/centres.h"

/* These values follow the greatest number of replicas. */
enum { QUORUM_WORD_LOCAL = REPLICAS_MAX + 1, QUORUM_WORD_EACH };

/* 0 when the text is neither word. */
static inline uint8_t quorum_word_parse(struct bytes text) {
    if (bytes_equal(text, bytes_of_text("local")))
        return QUORUM_WORD_LOCAL;
    return bytes_equal(text, bytes_of_text("each")) ? QUORUM_WORD_EACH : 0;
}

static inline enum quorum_place quorum_word_place(uint8_t quorum) {
    if (quorum == QUORUM_WORD_LOCAL)
        return QUORUM_LOCAL;
    return quorum == QUORUM_WORD_EACH ? QUORUM_EACH : QUORUM_ANYWHERE;
}

#endif
