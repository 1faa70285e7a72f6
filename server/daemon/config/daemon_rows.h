/* daemon_rows: the table generated from server/yaml/daemon_settings.h, and its operations. */
#ifndef DUNLIN_SERVER_DAEMON_ROWS_H
#define DUNLIN_SERVER_DAEMON_ROWS_H

#include "server/daemon/config/server_config.h"
#include "server/options/options.h"

struct daemon_row {
    struct setting_row setting; /* its text lies in struct config_file */
    const char *flag;
    size_t flag_at;  /* in struct server_overrides */
    unsigned traits; /* of enum daemon_trait */
};

#define DAEMON_AS_NUMBER(key, ...) DAEMON_ROW_##key,
enum { DAEMON_SETTINGS(DAEMON_AS_NUMBER) DAEMON_ROW_COUNT };
extern const struct daemon_row DAEMON_ROWS[DAEMON_ROW_COUNT];

MUST_USE bool daemon_row_read(const struct daemon_row *row, const char *text,
                              struct server_config *config, struct setting_problem *problem);
/* Sets each field from its flag, else from the file, else to its default. The file may be null;
 * `text` is the file's, for the line of a problem. */
void daemon_rows_apply(struct server_config *config, const struct server_overrides *flags,
                       struct bytes text, struct config_problem *problem);
bool daemon_row_differs(const struct daemon_row *row, const struct server_config *left,
                        const struct server_config *right);

enum { DAEMON_HELP_SIZE = 256 };

struct daemon_options {
    struct option_row rows[DAEMON_ROW_COUNT + 1]; /* a group of options */
    char helps[DAEMON_ROW_COUNT][DAEMON_HELP_SIZE];
};

void daemon_options_init(struct daemon_options *options, struct server_overrides *flags);

#endif
