/* change_survey: asks all members whether they can do without those that are down, as
 * engine/cluster/give_up.h demands.
 *
 *     struct change_survey survey = {0};
 *     AWAIT(change_survey_take(tool, &survey, map, is_down));
 *     if (change_survey_objects(&survey, map, leaver, &why)) ...   // "n2 must compare with it ..."
 *     change_survey_deinit(&survey);
 */
#ifndef DUNLIN_SERVER_CHANGE_SURVEY_H
#define DUNLIN_SERVER_CHANGE_SURVEY_H

#include "engine/cluster/give_up.h"
#include "server/procedures/core/change_client.h"

struct change_survey {
    redisReply *rows[MAP_MEMBERS_MAX]; /* by place in the map; null: no answer from the member */
    struct give_up_survey found;       /* tells only which members answer */
};

/* False for a member that is given up, or has never come. */
bool change_survey_expects(const struct map_member *member);
/* `is_down` is indexed by place in the map. Members that are down are not asked. */
void change_survey_take(struct tool *tool, struct change_survey *survey,
                        const struct map_contents *map, const bool *is_down);
void change_survey_deinit(struct change_survey *survey);
/* Whether anything speaks against giving up the leaving member at this place. If so, appends a
 * sentence in which "it" is that member. */
bool change_survey_objects(const struct change_survey *survey, const struct map_contents *map,
                           uint32_t leaver, struct buffer *why);

#endif
