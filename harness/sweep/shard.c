#include "harness/sweep/shard.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/sweep/result_line.h"
#include "server/text/json_values.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

enum { PATH_SIZE = 4096 };

void shard_name_directory(const char *out, uint64_t number, uint64_t of, char *to, size_t size) {
    if (of == 1)
        snprintf(to, size, "%s", out);
    else
        snprintf(to, size, "%s/shard-%" PRIu64 "-of-%" PRIu64, out, number, of);
}

bool shard_write_head(const struct shard *shard, uint64_t digest) {
    struct buffer text = {0};
    json_t *bad_files = json_array();
    for (uint32_t i = 0; shard->bad_files != NULL && i < shard->bad_files->count; i++) {
        const struct bad_file *file = &shard->bad_files->items[i];
        json_add(bad_files, JSON_OBJECT_OF({"file", json_of_text(file->path)},
                                           {"problem", json_of_text(file->problem)}));
    }
    json_append_line(&text, JSON_OBJECT_OF({"sweep", json_sprintf("%016" PRIx64, digest)},
                                           {"shard", json_of_count(shard->number)},
                                           {"shards", json_of_count(shard->of)},
                                           {"runs", json_of_count(shard->runs)},
                                           {"beyond_budget", json_of_count(shard->beyond_budget)},
                                           {"bad_files", bad_files}));
    bool is_written = output_file_write(shard->directory, "sweep.json", &text);
    buffer_deinit(&text);
    return is_written;
}

static bool cannot_read(const char *path, const char *why) {
    fprintf(stderr, "dunlin-sim: cannot read %s: %s\n", path, why);
    return false;
}

/* Null: nothing is wrong. */
static const char *take_head(json_t *head, struct shard *shard, struct bad_files *bad_files,
                             json_error_t *error) {
    const char *sweep, *path, *problem;
    json_t *number, *of, *runs, *beyond = NULL, *files = NULL;
    if (head == NULL ||
        json_unpack_ex(head, error, 0, "{s:s s:o s:o s:o s?o s?o}", "sweep", &sweep, "shard",
                       &number, "shards", &of, "runs", &runs, "beyond_budget", &beyond, "bad_files",
                       &files) != 0)
        return error->text;
    shard->sweep = strdup(sweep);
    CHECK(shard->sweep != NULL);
    if (!json_read_count(number, &shard->number) || !json_read_count(of, &shard->of) ||
        !json_read_count(runs, &shard->runs) ||
        (beyond != NULL && !json_read_count(beyond, &shard->beyond_budget)))
        return "a count of shards or runs is no whole number";
    for (size_t i = 0; i < json_array_size(files); i++) {
        if (json_unpack_ex(json_array_get(files, i), error, 0, "{s:s s:s}", "file", &path,
                           "problem", &problem) != 0)
            return error->text;
        bad_files_add(bad_files, path, bytes_of_text(problem));
    }
    return shard->number >= 1 && shard->number <= shard->of ? NULL : "no such shard";
}

static bool read_head(struct shard *shard, struct bad_files *bad_files) {
    char path[PATH_SIZE];
    json_error_t error;
    snprintf(path, sizeof path, "%s/sweep.json", shard->directory);
    json_t *head = json_load_file(path, JSON_ALLOW_NUL, &error);
    const char *wrong = take_head(head, shard, bad_files, &error);
    json_decref(head);
    return wrong == NULL || cannot_read(path, wrong);
}

bool shard_open(struct shard *shard, const char *directory, struct bad_files *bad_files) {
    char path[PATH_SIZE];
    *shard = (struct shard){.directory = strdup(directory)};
    CHECK(shard->directory != NULL);
    snprintf(path, sizeof path, "%s/results.jsonl", directory);
    if (!read_head(shard, bad_files))
        return false;
    shard->lines = fopen(path, "r");
    return shard->lines != NULL || cannot_read(path, strerror(errno));
}

bool shard_next(struct shard *shard, struct run_report *report) {
    json_error_t error;
    ssize_t size = getline(&shard->line, &shard->line_capacity, shard->lines);
    if (size <= 0 || shard->line[size - 1] != '\n')
        return false;
    json_decref(shard->parsed);
    shard->parsed = json_loadb(shard->line, (size_t)size, JSON_ALLOW_NUL, &error);
    if (shard->parsed == NULL ||
        !result_line_read(shard->parsed, shard->directory, report, &error)) {
        fprintf(stderr, "dunlin-sim: cannot read line %" PRIu64 " of %s/results.jsonl: %s\n",
                shard->read + 1, shard->directory, error.text);
        return false;
    }
    shard->read++;
    return true;
}

void shard_close(struct shard *shard) {
    json_decref(shard->parsed);
    if (shard->lines != NULL)
        fclose(shard->lines);
    free(shard->line);
    free(shard->sweep);
    free(shard->directory);
}
