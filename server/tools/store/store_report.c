#include "server/tools/store/store_report.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { TEXT_MAX = 400 };

void store_report_init(struct store_report *report, bool json, bool quiet, uint64_t file_count) {
    *report = (struct store_report){.json = json,
                                    .quiet = quiet,
                                    .file_count = file_count,
                                    .listed = json_array(),
                                    .files = json_array()};
    clock_gettime(CLOCK_MONOTONIC, &report->begun);
}

void store_report_deinit(struct store_report *report) {
    json_decref(report->listed);
    json_decref(report->files);
    free(report->damaged);
}

static void clear_progress(struct store_report *report) {
    if (report->shows_progress)
        fputs("\r\033[K", stderr);
    report->shows_progress = false;
}

/* On a terminal, for what takes longer than a second. */
static void show_progress(struct store_report *report, const char *name) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    if (report->quiet || now.tv_sec - report->begun.tv_sec < 2 || !isatty(STDERR_FILENO))
        return;
    fprintf(stderr, "\r\033[K%llu of %llu files, %s", (unsigned long long)report->files_done,
            (unsigned long long)report->file_count, name);
    report->shows_progress = true;
}

void store_report_begin(struct store_report *report, struct file_id file) {
    char name[FILE_NAME_SIZE];
    file_name(file, name);
    report->file = file;
    report->file_problems = 0;
    json_array_clear(report->listed);
    show_progress(report, name);
}

static void note_damaged(struct store_report *report) {
    if (report->file_problems++ > 0)
        return;
    report->damaged =
        realloc(report->damaged, (size_t)(report->damaged_files + 1) * sizeof *report->damaged);
    CHECK(report->damaged != NULL);
    report->damaged[report->damaged_files++] = report->file;
}

void store_report_problem(struct store_report *report, uint64_t offset, const char *what, ...) {
    char text[TEXT_MAX], name[FILE_NAME_SIZE];
    va_list arguments;
    va_start(arguments, what);
    vsnprintf(text, sizeof text, what, arguments);
    va_end(arguments);
    note_damaged(report);
    report->problems++;
    if (report->quiet || report->file_problems > STORE_REPORT_PROBLEMS_SHOWN)
        return;
    file_name(report->file, name);
    if (!report->json) {
        clear_progress(report);
        printf("%-24s DAMAGED   at offset %llu: %s\n", name, (unsigned long long)offset, text);
        return;
    }
    json_add(report->listed,
             JSON_OBJECT_OF({"offset", json_of_count(offset)}, {"what", json_of_text(text)}));
}

void store_report_end(struct store_report *report, const char *summary, ...) {
    char text[TEXT_MAX], name[FILE_NAME_SIZE];
    va_list arguments;
    va_start(arguments, summary);
    vsnprintf(text, sizeof text, summary, arguments);
    va_end(arguments);
    file_name(report->file, name);
    report->files_done++;
    if (report->quiet)
        return;
    clear_progress(report);
    if (report->json) {
        json_add(report->files, JSON_OBJECT_OF({"file", json_of_text(name)},
                                               {"sound", json_boolean(report->file_problems == 0)},
                                               {"summary", json_of_text(text)},
                                               {"problems", json_copy(report->listed)}));
        return;
    }
    if (report->file_problems == 0)
        printf("%-24s ok        %s\n", name, text);
    else if (report->file_problems > STORE_REPORT_PROBLEMS_SHOWN)
        printf("%-24s           and %llu further problems\n", name,
               (unsigned long long)(report->file_problems - STORE_REPORT_PROBLEMS_SHOWN));
}

void store_report_finish(struct store_report *report) {
    if (report->quiet)
        return;
    clear_progress(report);
    if (report->json)
        json_print(JSON_OBJECT_OF({"files", json_incref(report->files)},
                                  {"sound", json_boolean(report->problems == 0)},
                                  {"damaged_files", json_of_count(report->damaged_files)},
                                  {"problems", json_of_count(report->problems)}));
    else if (report->problems == 0)
        printf("sound: %llu files\n", (unsigned long long)report->files_done);
    else if (report->has_wrong_totals)
        puts("damaged: the Merkle trees; `dunlin store repair` has the node rebuild them");
    else
        printf("damaged: %llu of %llu files; `dunlin store repair` sets them aside\n",
               (unsigned long long)report->damaged_files, (unsigned long long)report->files_done);
}

bool store_report_has_damaged(const struct store_report *report, struct file_id file) {
    for (uint64_t i = 0; i < report->damaged_files; i++) {
        if (file_equal(report->damaged[i], file))
            return true;
    }
    return false;
}
