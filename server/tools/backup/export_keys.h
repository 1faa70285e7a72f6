/* export_keys: every key of a running cluster as a SET command in the Redis protocol.
 *
 * Each member lists all keys that it holds (SCAN ... HELD), so a key that one replica lacks is
 * still found. All members list keys in the same order, so merging the lists gives each key once
 * without remembering any. The value is then read with the keyspace's quorum.
 */
#ifndef DUNLIN_SERVER_EXPORT_KEYS_H
#define DUNLIN_SERVER_EXPORT_KEYS_H

#include "server/procedures/backup/member_links.h"
#include "server/tools/backup/transfer.h"

#include <stdio.h>

/* All members must be connected. `name` is the stream's name. False after a message. */
MUST_USE bool export_keys(struct member_links *links, FILE *stream, const char *name,
                          struct transfer *progress);

#endif
