/* quoting: the one writer for each syntax that users' text is put into.
 *
 *     append_json_text(&to, "a \"b\"");                   // "a \"b\""
 *     append_yaml_text(&to, "run #2");                    // "run #2"
 *     append_xml_text(&to, bytes_of_text("1 < 2"));       // 1 &#60; 2
 *     append_shell_word(&to, "my file.yaml");             // 'my file.yaml'
 *
 * JSON, YAML and XML hold only Unicode. A byte that is not part of a UTF-8 character becomes \u00NN
 * in JSON and YAML, and U+FFFD in XML. That cannot be undone, so data goes by json_set_data().
 */
#ifndef DUNLIN_SERVER_QUOTING_H
#define DUNLIN_SERVER_QUOTING_H

#include "engine/base/bytes.h"

__attribute__((format(printf, 2, 3))) void append_format(struct buffer *to, const char *format,
                                                         ...);
bool is_utf8(struct bytes text);
/* A byte NN that is not part of a character becomes U+00NN. */
void append_as_utf8(struct buffer *to, struct bytes text);

/* A string in JSON's syntax, with its quotes, for YAML, EDN and the log, which must not allocate.
 * All other JSON is written by Jansson (json_values.h). */
void append_json_bytes(struct buffer *to, struct bytes text);
void append_json_text(struct buffer *to, const char *text);
/* One value, in a block or between brackets. Quoted unless it is a simple word, path or number. */
void append_yaml_text(struct buffer *to, const char *text);
/* For HTML too: the inside of an element, or of an attribute in double quotes. */
void append_xml_text(struct buffer *to, struct bytes text);
/* For a comment, or a file of lines: a space for each character that is not printable. */
void append_one_line(struct buffer *to, struct bytes text);
/* Quoted only when it must be. */
void append_shell_word(struct buffer *to, const char *word);

#endif
