#include "tests/node/support/whole/small_lines.h"

#include <stdio.h>

enum { WORDS_MAX = 16 };

void small_lines_send(struct small_cluster *cluster, uint32_t node, const char *line) {
    struct bytes words[WORDS_MAX];
    uint32_t count = 0;
    for (const char *at = line; *at != 0; at += *at == ' ') {
        CHECK(count < WORDS_MAX);
        words[count] = bytes_of(at, strcspn(at, " "));
        at += words[count++].size;
    }
    small_cluster_send_words(cluster, node, words, count);
}

bool small_lines_hear(struct small_cluster *cluster, uint32_t node, const char *expected) {
    const char *reply = small_cluster_reply(cluster, node);
    size_t size = strcspn(expected, "*");
    bool is_expected = strncmp(reply, expected, expected[size] == 0 ? size + 1 : size) == 0;
    if (!is_expected)
        (void)fprintf(stderr, "expected: %s\nheard:    %s\n", expected, reply);
    return is_expected;
}
