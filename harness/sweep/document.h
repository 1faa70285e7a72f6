/* document: one text, written as HTML and as Markdown at once. Whatever it is given stays text.
 *
 *     struct document document = {0};
 *     document_begin(&document, bytes_of_text("2 passed"), TONE_GOOD);
 *     document_add(&document, BLOCK_HEADER_CELL, TONE_PLAIN, "scenario");
 *     document_end_row(&document);
 *     document_add(&document, BLOCK_CELL, TONE_PLAIN, "%s", name);
 *     document_end_row(&document);
 *     document_end_table(&document);
 *     ... document.html, document.markdown ...
 *     document_deinit(&document);
 */
#ifndef DUNLIN_HARNESS_DOCUMENT_H
#define DUNLIN_HARNESS_DOCUMENT_H

#include "engine/base/bytes.h"

enum document_block {
    BLOCK_TITLE,
    BLOCK_SECTION,
    BLOCK_HEADING,
    BLOCK_PARAGRAPH,
    BLOCK_HEADER_CELL,
    BLOCK_CELL
};
/* A colour, which only HTML has. */
enum tone { TONE_PLAIN, TONE_GOOD, TONE_BAD, TONE_DOUBT };

struct document {
    struct buffer html, markdown;
    uint32_t rows, cells; /* so far, of the table and of its row */
};

void document_begin(struct document *document, struct bytes title, enum tone tone);
void document_deinit(struct document *document);
__attribute__((format(printf, 4, 5))) void document_add(struct document *document,
                                                        enum document_block block, enum tone tone,
                                                        const char *format, ...);
void document_add_code(struct document *document, struct bytes lines);
/* A paragraph that shows the relative path of a file, and leads to it. */
void document_add_link(struct document *document, struct bytes path);
void document_end_row(struct document *document);
void document_end_table(struct document *document);

#endif
