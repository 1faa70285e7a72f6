#include "server/procedures/change/change_survey.h"

#include "engine/base/text.h"

bool change_survey_expects(const struct map_member *member) {
    return member->standing != STANDING_LOST && !map_member_is_absent(member);
}

/* A member is needed only by those that do not reach it. */
void change_survey_take(struct tool *tool, struct change_survey *survey,
                        const struct map_contents *map, const bool *is_down) {
    VOID_STEPS(const struct map_member *members[MAP_MEMBERS_MAX];) {
        for (uint32_t i = 0; i < map->member_count; i++) {
            if (!is_down[i] && change_survey_expects(&map->members[i]))
                my->members[i] = &map->members[i];
        }
        AWAIT(change_members_ask(tool, my->members, map->member_count, "CLUSTER MEMBERS AMISS",
                                 survey->rows));
    }
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (survey->rows[i] != NULL)
            *LIST_ADD(&survey->found.answering) = map->members[i].id;
    }
}

void change_survey_deinit(struct change_survey *survey) {
    for (uint32_t i = 0; i < MAP_MEMBERS_MAX; i++)
        freeReplyObject(survey->rows[i]);
    give_up_survey_deinit(&survey->found);
}

/* In the member's own words; empty when it has none. */
static const char *objection_in(const redisReply *rows, struct bytes leaver) {
    const redisReply *row = map_named(rows, leaver);
    if (row == NULL || map_number(row, "reached") != 0)
        return "still reaches it";
    return map_text(row, "needed");
}

bool change_survey_objects(const struct change_survey *survey, const struct map_contents *map,
                           uint32_t leaver, struct buffer *why) {
    struct move_wait wait = give_up_check_quorums(map, &survey->found, leaver);
    move_quorum_explain(&wait, why);
    if (wait.reason != MOVE_GOES_ON)
        return true;
    for (uint32_t i = 0; i < map->member_count; i++) {
        const char *objection =
            survey->rows[i] == NULL ? "" : objection_in(survey->rows[i], map->members[leaver].name);
        if (objection[0] == 0)
            continue;
        text_append_quoted(why, map->members[i].name, MAP_NAME_MAX);
        text_append(why, " ");
        text_append(why, objection);
        return true;
    }
    return false;
}
