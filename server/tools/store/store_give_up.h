/* store_give_up: gives up what is in quarantine: keys that are lost count as absent from then on.
 * This is for a stopped store of which there is no other copy, or whose node has got back by now
 * what others had.
 *
 *     if (!store_give_up("/var/lib/dunlin/n1", last_shown, &problem)) ...
 */
#ifndef DUNLIN_SERVER_STORE_GIVE_UP_H
#define DUNLIN_SERVER_STORE_GIVE_UP_H

#include "engine/base/bytes.h"

/* False with a sentence. It also refuses a node's store whose totals still count what is lost: such
 * a node must run first, to get back what others have and to count anew. */
/* Fails, and gives nothing up, if the store has a damage with a greater id than `last_shown`. */
MUST_USE bool store_give_up(const char *path, uint64_t last_shown, struct buffer *problem);

#endif
