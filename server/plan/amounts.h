/* amounts: sizes and times as people read them.
 *
 *     printf("%s", amount_of_bytes(1572864).text);        // "1.5 MiB"
 *     printf("%s", amount_of_progress(40, 180).text);     // " (40 %, about 3 min left)"
 */
#ifndef DUNLIN_SERVER_AMOUNTS_H
#define DUNLIN_SERVER_AMOUNTS_H

#include <stdint.h>

struct amount {
    char text[64];
};

struct amount amount_of_bytes(uint64_t bytes);
/* Rounded: "90 s", "3 min", "5 h", "12 days". */
struct amount amount_of_seconds(uint64_t seconds);
/* Empty when nothing is known yet. `seconds_left` 0: not known. */
struct amount amount_of_progress(uint64_t percent, uint64_t seconds_left);

/* For a node's share in percent, so that a tenth more or less shows. */
static inline int share_decimals(uint32_t nodes) {
    return nodes > 100 ? 2 : 1;
}

#endif
