#include "server/tools/backup/backup_fetch.h"

#include "server/client/at_once.h"
#include "server/tools/backup/backup_reuse.h"

static void tell_node(struct member_link *link, const struct backup_survey *survey) {
    if (survey->finding == SURVEY_LOST_TABLE) {
        (void)transfer_say("warning: %s cannot open %s again: restart it, so that it fetches these "
                           "keys from other replicas",
                           link->name, survey->name);
        return;
    }
    redisReply *reply = client_ask(&link->node, "DBACKUP SCRUB %s", survey->name);
    if (reply != NULL)
        (void)transfer_say("%s was told of the damage in its %s", link->name, survey->name);
    else
        (void)transfer_say("warning: %s was not told of the damage in its %s: %s", link->name,
                           survey->name, link->node.problem.sentence);
    freeReplyObject(reply);
}

static bool verify_blocks(struct backup_copy *job, struct backup_gaps *gaps) {
    struct backup_survey survey;
    bool is_usable = backup_survey_open(&survey, &job->fetch->index, job->place, gaps, NULL);
    while (is_usable && backup_survey_next(&survey)) {
        if (survey.listed != NULL)
            survey.listed->is_sound = survey.finding == SURVEY_SOUND;
        if (survey.finding != SURVEY_SOUND)
            tell_node(job->link, &survey);
        is_usable = backup_copy_renew(job, NULL);
    }
    return backup_survey_close(&survey) && is_usable;
}

static bool fetch_file(struct backup_copy *job) {
    enum reuse reuse = backup_reuse(job);
    if (reuse == REUSE_FAILED || (reuse == REUSE_NONE && !backup_copy_file(job)))
        return false;
    job->file->stamp = backup_stamp_file(job->path.text, job->file->size);
    return true;
}

static bool fetch_checkpoint(struct backup_copy *job, struct backup_gaps *gaps) {
    const struct backup_index *index = &job->fetch->index;
    struct backup_checkpoint *checkpoint = &index->checkpoints.items[job->place];
    struct backup_path folder = backup_path_of(index->path.text, checkpoint->folder);
    for (uint32_t i = 0; i < checkpoint->files.count; i++) {
        job->file = &checkpoint->files.items[i];
        job->path = backup_path_of(folder.text, job->file->name);
        bool is_here = strcmp(job->file->name, BACKUP_KNOWLEDGE) == 0;
        if (!is_here && !(backup_copy_renew(job, NULL) && fetch_file(job)))
            return false;
    }
    bool is_usable = verify_blocks(job, gaps);
    member_link_close(job->link);
    return is_usable && backup_sync_path(folder.text);
}

struct outcome {
    struct backup_gaps gaps;
    bool is_fetched;
};

struct round {
    struct backup_fetch *fetch;
    const struct member_links *links;
    struct outcome *outcomes; /* by checkpoint */
};

/* The others go on when one member fails, because the next attempt uses their tables. */
static void fetch_member(void *context, uint32_t member) {
    const struct round *round = context;
    struct backup_copy job = {.fetch = round->fetch, .renewed = round->fetch->pinned};
    for (; job.place < job.fetch->pins.count; job.place++) {
        struct outcome *outcome = &round->outcomes[job.place];
        job.link = &job.fetch->pins.items[job.place];
        if (strcmp(job.link->name, round->links->items[member].name) != 0)
            continue;
        outcome->is_fetched = fetch_checkpoint(&job, &outcome->gaps);
        if (!outcome->is_fetched)
            return;
    }
}

bool backup_fetch_all(struct backup_fetch *fetch, const struct member_links *links) {
    struct outcome *outcomes = memory_allocate_zeroed(fetch->pins.count, sizeof *outcomes);
    at_once(links->count, fetch_member, &(struct round){fetch, links, outcomes});
    bool is_fetched = true;
    for (struct outcome *outcome = outcomes; outcome < outcomes + fetch->pins.count; outcome++) {
        is_fetched = is_fetched && outcome->is_fetched;
        for (uint32_t i = 0; i < outcome->gaps.count; i++)
            *LIST_ADD(&fetch->gaps) = outcome->gaps.items[i];
        LIST_DEINIT(&outcome->gaps);
    }
    memory_release(outcomes);
    return is_fetched;
}

bool backup_fetch_is_in_doubt(const struct backup_fetch *fetch) {
    return fetch->unread_bytes > 0 && (fetch->has_met_rot || fetch->gaps.count > 0);
}
