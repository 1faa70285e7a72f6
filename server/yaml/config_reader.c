#include "server/yaml/config_reader.h"

#include "server/yaml/config_fold.h"
#include "server/yaml/config_marks.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

/* libcyaml tells what is wrong, and where, through its log only:
 *
 *     Load: Unexpected key: q                     the sentence
 *     Load: Backtrace:
 *       in mapping (line: 3, column: 8)           the place, innermost first
 *       in sequence entry '1' (line: 3, column: 5)
 *       in mapping field 'items' (line: 3, column: 3)
 */
struct load_log {
    char sentence[256];
    char path[512]; /* built from the inside out */
    unsigned long line;
};

static void prepend_path(struct load_log *log, const char *part, bool entry) {
    char whole[sizeof log->path];
    bool joint = log->path[0] != 0 && log->path[0] != '[';
    unsigned long number = entry ? strtoul(part, NULL, 10) : 0;
    if (entry)
        snprintf(whole, sizeof whole, "[%lu]%s%.400s", number == 0 ? 0 : number - 1,
                 joint ? "." : "", log->path);
    else
        snprintf(whole, sizeof whole, "%.80s%s%.400s", part, joint ? "." : "", log->path);
    memcpy(log->path, whole, sizeof whole);
}

static void keep_log(cyaml_log_t level, void *context, const char *format, va_list arguments) {
    struct load_log *log = context;
    char line[512], part[128];
    (void)level;
    vsnprintf(line, sizeof line, format, arguments);
    line[strcspn(line, "\n")] = 0;
    if (sscanf(line, " in mapping field '%127[^']'", part) == 1)
        prepend_path(log, part, false);
    else if (sscanf(line, " in sequence entry '%127[^']'", part) == 1)
        prepend_path(log, part, true);
    else if (log->sentence[0] == 0 && strcmp(line, "Load: Backtrace:") != 0)
        snprintf(log->sentence, sizeof log->sentence, "%.255s",
                 strncmp(line, "Load: ", 6) == 0 ? line + 6 : line);
    const char *at = strstr(line, "(line: ");
    if (at != NULL && log->line == 0)
        log->line = strtoul(at + strlen("(line: "), NULL, 10);
}

/* The library speaks of its own types and events. The user has written a file. */
static void say_in_words_of_the_file(const char *sentence, struct config_problem *problem) {
    static const struct {
        const char *beginning, *words;
    } SENTENCES[] = {
        {"Expecting MAPPING", "must be a mapping: {key: value, ...}"},
        {"Expecting SEQUENCE", "must be a list: [first, second, ...]"},
        {"Expecting ", "must be one value, not a list or a mapping"},
        {"Invalid uint64_t", " is not a whole number, or too large"},
        {"Invalid UINT", " is negative, or too large"},
        {"Mapping field already seen", "is given twice"},
    };
    const char *quoted = strchr(sentence, '\'');
    snprintf(problem->why, sizeof problem->why, "%s", sentence);
    for (size_t i = 0; i < sizeof SENTENCES / sizeof SENTENCES[0]; i++) {
        if (strncmp(sentence, SENTENCES[i].beginning, strlen(SENTENCES[i].beginning)) != 0)
            continue;
        snprintf(problem->why, sizeof problem->why, "%.100s%s", quoted == NULL ? "" : quoted,
                 SENTENCES[i].words);
        return;
    }
}

static void describe(const struct load_log *log, struct bytes text,
                     struct config_problem *problem) {
    static const char UNKNOWN[] = "Unexpected key: ";
    const char *sentence = log->sentence;
    problem->found = true;
    problem->line = log->line == 0 ? 1 : log->line;
    snprintf(problem->key, sizeof problem->key, "%.300s", log->path);
    if (strncmp(sentence, UNKNOWN, strlen(UNKNOWN)) == 0) {
        snprintf(problem->key, sizeof problem->key, "%.150s%s%.150s", log->path,
                 log->path[0] != 0 ? "." : "", sentence + strlen(UNKNOWN));
        problem->line = config_line_of(text, problem->key);
        sentence = "unknown key";
    } else if (strncmp(sentence, "libyaml", 7) == 0) {
        problem->line = config_line_of(text, "");
    }
    say_in_words_of_the_file(sentence, problem);
}

static cyaml_config_t settings_of(struct load_log *log, cyaml_cfg_flags_t flags) {
    return (cyaml_config_t){.log_fn = keep_log,
                            .log_ctx = log,
                            .mem_fn = cyaml_mem,
                            .log_level = CYAML_LOG_ERROR,
                            .flags = flags};
}

void *config_read(struct bytes text, const cyaml_schema_value_t *schema, cyaml_cfg_flags_t flags,
                  struct config_problem *problem) {
    struct load_log log = {0};
    cyaml_config_t settings = settings_of(&log, flags);
    cyaml_data_t *loaded = NULL;
    /* The parser wants an address also for no bytes. */
    struct buffer folded = {0};
    config_fold(text, &folded);
    const uint8_t *data = folded.size > 0 ? folded.data : (const uint8_t *)"";
    cyaml_err_t status = cyaml_load_data(data, folded.size, &settings, schema, &loaded, NULL);
    buffer_deinit(&folded);
    if (status == CYAML_OK && loaded != NULL)
        return loaded;
    if (log.sentence[0] == 0)
        snprintf(log.sentence, sizeof log.sentence, "%s",
                 status == CYAML_OK          ? "the file is empty"
                 : status == CYAML_ERR_ALIAS ? "anchors and aliases are not understood"
                                             : cyaml_strerror(status));
    describe(&log, text, problem);
    return NULL;
}

void config_free(void *file, const cyaml_schema_value_t *schema) {
    struct load_log log = {0};
    cyaml_config_t settings = settings_of(&log, CYAML_CFG_DEFAULT);
    cyaml_free(&settings, schema, file, 0);
}

bool config_read_text(const char *path, uint32_t mebibytes_max, struct buffer *text,
                      struct config_problem *problem) {
    enum { PIECE = 1 << 16 };
    size_t most = (size_t)mebibytes_max << 20;
    FILE *stream = fopen(path, "rb");
    int error = stream == NULL ? errno : 0;
    for (size_t got = PIECE; error == 0 && got == PIECE && text->size <= most;) {
        got = fread(buffer_reserve(text, PIECE), 1, PIECE, stream);
        text->size += got;
        error = ferror(stream) != 0 ? errno : 0;
    }
    if (stream != NULL)
        fclose(stream);
    if (error == 0 && text->size <= most)
        return true;
    problem->found = true;
    problem->line = 1;
    if (error != 0)
        snprintf(problem->why, sizeof problem->why, "%s", strerror(error));
    else
        snprintf(problem->why, sizeof problem->why, "the file is larger than %uMiB", mebibytes_max);
    return false;
}
