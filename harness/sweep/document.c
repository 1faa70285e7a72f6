#include "harness/sweep/document.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

static const char HEAD[] =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width\">\n<style>\n"
    "body { max-width: 960px; margin: 0 auto; padding: 8px 16px 32px; color: #1d2433;\n"
    "       background: #fff; font: 14px/1.45 system-ui, sans-serif; }\n"
    "h1 { font-size: 22px; }\n"
    "h2 { margin: 28px 0 8px; font-size: 17px; }\n"
    "h3 { margin: 16px 0 0; padding-top: 10px; border-top: 1px solid #d9dee8; font-size: 15px; }\n"
    "h3, p, pre { overflow-wrap: anywhere; }\n"
    "p, pre { margin: 6px 0; }\n"
    "pre { padding: 6px 8px; background: #f1f4fa; font-size: 12.5px; white-space: pre-wrap; }\n"
    "table { display: block; overflow-x: auto; border-collapse: collapse; }\n"
    "td, th { padding: 4px 2vw 4px 0; border-bottom: 1px solid #d9dee8; text-align: left;\n"
    "         vertical-align: top; font-variant-numeric: tabular-nums; }\n"
    "td:first-child { min-width: 7em; overflow-wrap: anywhere; }\n"
    "@media (max-width: 500px) { table { font-size: 12px; } }\n"
    ".good { color: #1b6e3c; }\n.bad { color: #c0282d; }\n.doubt { color: #8a5a00; }\n"
    "</style>\n<title>";

static const struct {
    const char *tag, *before, *after;
} BLOCKS[] = {
    [BLOCK_TITLE] = {"h1", "# ", "\n\n"},     [BLOCK_SECTION] = {"h2", "## ", "\n\n"},
    [BLOCK_HEADING] = {"h3", "### ", "\n\n"}, [BLOCK_PARAGRAPH] = {"p", "", "\n\n"},
    [BLOCK_HEADER_CELL] = {"th", "| ", " "},  [BLOCK_CELL] = {"td", "| ", " "},
};

/* GitHub also makes links of "http://" and "www.", and pictures of ":smile:". */
static bool is_markup(struct bytes line, size_t at) {
    uint8_t next = at + 1 < line.size ? line.data[at + 1] : ' ';
    if (line.data[at] == ':')
        return next != ' ';
    if (line.data[at] == '.')
        return at > 0 && tolower(line.data[at - 1]) == 'w';
    return strchr("\\`*_[]<>&|~#$@", line.data[at]) != NULL || (at == 0 && ispunct(line.data[0]));
}

static void append_markdown_text(struct buffer *to, struct bytes text) {
    struct buffer line = {0};
    append_one_line(&line, text);
    for (size_t i = 0; i < line.size; i++) {
        text_append(to, is_markup(buffer_bytes(&line), i) ? "\\" : "");
        buffer_put_u8(to, line.data[i]);
    }
    buffer_deinit(&line);
}

static void append_url(struct buffer *to, struct bytes path) {
    for (size_t i = 0; i < path.size; i++) {
        if (isalnum(path.data[i]) || strchr("/._-", path.data[i]) != NULL)
            buffer_put_u8(to, path.data[i]);
        else
            append_format(to, "%%%02X", path.data[i]);
    }
}

void document_begin(struct document *document, struct bytes title, enum tone tone) {
    text_append(&document->html, HEAD);
    append_xml_text(&document->html, title);
    text_append(&document->html, "</title>\n");
    document_add(document, BLOCK_TITLE, tone, "%.*s", (int)title.size, (const char *)title.data);
}

void document_deinit(struct document *document) {
    buffer_deinit(&document->html);
    buffer_deinit(&document->markdown);
}

void document_add(struct document *document, enum document_block block, enum tone tone,
                  const char *format, ...) {
    static const char *const CLASSES[] = {[TONE_PLAIN] = "",
                                          [TONE_GOOD] = " class=\"good\"",
                                          [TONE_BAD] = " class=\"bad\"",
                                          [TONE_DOUBT] = " class=\"doubt\""};
    char *text = NULL;
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(&text, format, arguments);
    va_end(arguments);
    CHECK(size >= 0);
    if ((block == BLOCK_HEADER_CELL || block == BLOCK_CELL) && document->cells++ == 0)
        text_append(&document->html, document->rows == 0 ? "<table>\n<tr>" : "<tr>");
    append_format(&document->html, "<%s%s>", BLOCKS[block].tag, CLASSES[tone]);
    append_xml_text(&document->html, bytes_of_text(text));
    append_format(&document->html, "</%s>\n", BLOCKS[block].tag);
    text_append(&document->markdown, BLOCKS[block].before);
    append_markdown_text(&document->markdown, bytes_of_text(text));
    text_append(&document->markdown, BLOCKS[block].after);
    free(text);
}

/* Markdown's block is indented, because the text could end a fenced one. */
void document_add_code(struct document *document, struct bytes lines) {
    text_append(&document->html, "<pre>");
    append_xml_text(&document->html, lines);
    text_append(&document->html, "</pre>\n");
    for (struct reader left = reader_of(lines); left.left > 0;) {
        const uint8_t *end = memchr(left.data, '\n', left.left);
        text_append(&document->markdown, "    ");
        append_one_line(&document->markdown,
                        reader_take(&left, end ? (size_t)(end - left.data) : left.left));
        text_append(&document->markdown, "\n");
        (void)reader_take(&left, end != NULL);
    }
    text_append(&document->markdown, "\n");
}

void document_add_link(struct document *document, struct bytes path) {
    text_append(&document->html, "<p><a href=\"");
    append_url(&document->html, path);
    text_append(&document->html, "\">");
    append_xml_text(&document->html, path);
    text_append(&document->html, "</a></p>\n");
    text_append(&document->markdown, "[");
    append_markdown_text(&document->markdown, path);
    text_append(&document->markdown, "](");
    append_url(&document->markdown, path);
    text_append(&document->markdown, ")\n\n");
}

void document_end_row(struct document *document) {
    text_append(&document->html, "</tr>\n");
    text_append(&document->markdown, "|\n");
    for (uint32_t i = 1; document->rows == 0 && i <= document->cells; i++)
        text_append(&document->markdown, i < document->cells ? "| --- " : "| --- |\n");
    document->rows++;
    document->cells = 0;
}

void document_end_table(struct document *document) {
    text_append(&document->html, "</table>\n");
    text_append(&document->markdown, "\n");
    document->rows = 0;
}
