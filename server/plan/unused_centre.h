/* unused_centre: warnings about a member that stands where the keyspaces put no replicas.
 *
 * Such a member joins without an error, and takes no load off the others. Each function appends a
 * line if there is something to say.
 *
 *     unused_centre_warn_of_none(keyspaces, count, member->name, member->datacentre, &warnings);
 */
#ifndef DUNLIN_SERVER_UNUSED_CENTRE_H
#define DUNLIN_SERVER_UNUSED_CENTRE_H

#include "engine/data/keyspace_config.h"

/* The member has no data centre, although some keyspace names them. */
void unused_centre_warn_of_none(const struct keyspace_config *keyspaces, uint32_t count,
                                struct bytes member, struct bytes centre, struct buffer *to);
/* For a member that gets no partition: keyspaces name data centres, and none names its own. */
void unused_centre_warn_of_other(const struct keyspace_config *keyspaces, uint32_t count,
                                 struct bytes member, struct bytes centre, struct buffer *to);

#endif
