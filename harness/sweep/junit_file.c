#include "harness/sweep/junit_file.h"

#include "engine/base/text.h"
#include "harness/base/exit_code.h"
#include "harness/base/output.h"

#include <inttypes.h>

/* The counts are written in place, so the head must not grow: it ends in blanks. */
enum { HEAD_SIZE = 400 };

static void write_head(const struct junit_file *junit) {
    char head[HEAD_SIZE];
    snprintf(head, sizeof head,
             "<testsuite name=\"dunlin-sim\" tests=\"%" PRIu64 "\" failures=\"%" PRIu64
             "\" errors=\"%" PRIu64 "\" skipped=\"%" PRIu64
             "\">\n  <properties><property name=\"release\" value=\"%s\"/>"
             "<property name=\"commit\" value=\"%s\"/></properties>",
             junit->tests, junit->failures, junit->errors, junit->skipped, junit->stamp.release,
             junit->stamp.commit);
    rewind(junit->stream);
    fprintf(junit->stream, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n%-*s\n", HEAD_SIZE, head);
}

static void write_end(const struct junit_file *junit) {
    fputs("</testsuite>\n", junit->stream);
    fflush(junit->stream);
}

bool junit_file_open(struct junit_file *junit, const char *path) {
    *junit = (struct junit_file){
        .path = path, .stamp = release_stamp_own(), .stream = output_file_open(path)};
    if (junit->stream == NULL)
        return false;
    write_head(junit);
    junit->end = ftell(junit->stream);
    if (junit->end < 0) {
        fprintf(stderr, "dunlin-sim: cannot write %s: it is no plain file\n", path);
        fclose(junit->stream);
        return false;
    }
    write_end(junit);
    return true;
}

/* Takes the text. */
static void write_case(struct junit_file *junit, struct buffer *text) {
    junit->tests++;
    fseek(junit->stream, junit->end, SEEK_SET);
    fwrite(text->data, 1, text->size, junit->stream);
    junit->end = ftell(junit->stream);
    write_end(junit);
    write_head(junit);
    fflush(junit->stream);
    buffer_deinit(text);
}

void junit_file_add(struct junit_file *junit, const struct run_report *report) {
    struct buffer text = {0};
    run_report_append_junit_case(report, &text);
    if (!report->is_known) {
        junit->errors += report->crashed || run_report_exit_code(report) == EXIT_OUT_OF_DATE ||
                         report->result.status == RUN_REFUSED;
        junit->failures += !report->crashed && run_report_property(report) != NULL;
    }
    junit->stamp = run_report_stamp(report);
    junit->skipped += report->timed_out || report->is_known;
    write_case(junit, &text);
}

void junit_file_add_bad_file(struct junit_file *junit, const char *path, const char *problem) {
    struct buffer text = {0};
    text_append(&text, "  <testcase classname=\"");
    append_xml_text(&text, bytes_of_text(path));
    text_append(&text, "\" name=\"load\" file=\"");
    append_xml_text(&text, bytes_of_text(path));
    text_append(&text, "\" time=\"0\">\n    <error type=\"bad_file\" message=\"");
    append_xml_text(&text, bytes_of(problem, strcspn(problem, "\n")));
    text_append(&text, "\">");
    append_xml_text(&text, bytes_of_text(problem));
    text_append(&text, "</error>\n  </testcase>\n");
    junit->errors++;
    write_case(junit, &text);
}

void junit_file_add_case(struct junit_file *junit, const char *name, enum junit_result result,
                         const char *message, struct bytes details) {
    static const char *const ELEMENTS[] = {"system-out", "failure", "error", "skipped"};
    struct buffer text = {0};
    text_append(&text, "  <testcase classname=\"dunlin-sim\" name=\"");
    append_xml_text(&text, bytes_of_text(name));
    append_format(&text, "\" time=\"0\">\n    <%s", ELEMENTS[result]);
    if (result != JUNIT_PASSED) {
        text_append(&text, " message=\"");
        append_xml_text(&text, bytes_of_text(message));
        text_append(&text, "\"");
    }
    text_append(&text, ">");
    append_xml_text(&text, details);
    append_format(&text, "</%s>\n  </testcase>\n", ELEMENTS[result]);
    junit->failures += result == JUNIT_FAILURE;
    junit->errors += result == JUNIT_ERROR;
    junit->skipped += result == JUNIT_SKIPPED;
    write_case(junit, &text);
}

bool junit_file_close(struct junit_file *junit) {
    return output_file_end(junit->stream, junit->path);
}
