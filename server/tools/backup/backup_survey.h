/* backup_survey: verifies one checkpoint of a backup, table by table, and notes its gaps.
 *
 * The index's checksums show whether a file is as the node sent it. Only the blocks' own checksums
 * show whether the file was sound then. All damage is named on standard error.
 *
 *     ok = backup_survey_open(&survey, &index, place, &gaps, NULL);
 *     while (ok && backup_survey_next(&survey))
 *         if (survey.finding != SURVEY_SOUND) tell(survey.name);
 *     ok = backup_survey_close(&survey);
 */
#ifndef DUNLIN_SERVER_BACKUP_SURVEY_H
#define DUNLIN_SERVER_BACKUP_SURVEY_H

#include "server/offline/stopped_store.h"
#include "server/tools/backup/backup_files.h"
#include "server/tools/backup/backup_gaps.h"

enum survey_finding { SURVEY_SOUND, SURVEY_LOST_BLOCKS, SURVEY_LOST_TABLE };

struct backup_survey {
    const struct backup_checkpoint *checkpoint;
    uint32_t place;
    struct backup_gaps *gaps;
    struct transfer *progress;
    struct backup_path folder;
    struct stopped_store stopped;
    struct found_manifest manifest;
    uint32_t next; /* of the manifest's tables */
    bool is_open, is_usable;
    bool has_changed; /* some file does not fit the index */
    /* These fields describe the last table that was verified. */
    char name[FILE_NAME_SIZE];
    struct backup_file *listed; /* in the index; may be null */
    enum survey_finding finding;
};

/* With `progress`, files are also compared with the index: pass null for files that were just
 * written. With null, tables that the index calls sound are not read. False when the checkpoint
 * cannot be used at all. Close the survey either way. */
MUST_USE bool backup_survey_open(struct backup_survey *survey, const struct backup_index *index,
                                 uint32_t place, struct backup_gaps *gaps,
                                 struct transfer *progress);
/* Verifies one more table. False when none was left. */
MUST_USE bool backup_survey_next(struct backup_survey *survey);
/* Whether the checkpoint can be used outside of its gaps. */
MUST_USE bool backup_survey_close(struct backup_survey *survey);
/* Opens, verifies all tables, and closes. May set *has_changed, but never clears it. */
MUST_USE bool backup_survey_all(const struct backup_index *index, uint32_t place,
                                struct backup_gaps *gaps, struct transfer *progress,
                                bool *has_changed);

#endif
