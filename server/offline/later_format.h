/* later_format: whether a later version of Dunlin wrote a stopped store. No tool goes on then: it
 * would take what it cannot read for damage.
 *
 *     if (later_format_find(&stopped, &why)) ...       // print it, and change nothing
 */
#ifndef DUNLIN_SERVER_LATER_FORMAT_H
#define DUNLIN_SERVER_LATER_FORMAT_H

#include "server/offline/stopped_store.h"

/* True, with a sentence that names the format, when there is one that this program cannot read. */
bool later_format_find(const struct stopped_store *stopped, struct buffer *why);

#endif
