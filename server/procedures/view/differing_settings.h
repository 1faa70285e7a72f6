/* differing_settings: puts together what nodes say about settings that differ between them.
 *
 * Each node knows of the members that it is linked with, and of the joining nodes that talk to it.
 * So all are asked, and of the lines about one setting the fullest is kept.
 *
 *     differing_settings_add(&lines, reply);         // to DIFFERING_SETTINGS_QUESTION
 */
#ifndef DUNLIN_SERVER_DIFFERING_SETTINGS_H
#define DUNLIN_SERVER_DIFFERING_SETTINGS_H

#include "server/procedures/core/replies.h"

/* What to ask a node. */
#define DIFFERING_SETTINGS_QUESTION "DSETTINGS DIFFERING"

/* Adds a node's answer to the lines. `answer` is null for a silent node. */
void differing_settings_add(struct buffer *lines, const redisReply *answer);

#endif
