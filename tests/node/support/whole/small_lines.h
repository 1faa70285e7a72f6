/* small_lines: commands for a small cluster as one line each, with spaces between the words.
 *
 *     ASSERT_REPLY(cluster, 0, "INCRBY k 5", ":5");
 *     ASSERT_REPLY(cluster, 1, "SET k v NX", "-UNAVAILABLE *");      // a star ends the comparison
 */
#ifndef DUNLIN_TESTS_SMALL_LINES_H
#define DUNLIN_TESTS_SMALL_LINES_H

#include "tests/node/support/whole/small_cluster.h"

/* Does not wait for the reply. */
void small_lines_send(struct small_cluster *cluster, uint32_t node, const char *line);
/* Whether the node's next reply is this one. Prints it if it is not. */
bool small_lines_hear(struct small_cluster *cluster, uint32_t node, const char *expected);

#define ASSERT_REPLY(cluster, node, line, expected)                                                \
    (small_lines_send(cluster, node, line), assert_true(small_lines_hear(cluster, node, expected)))

#endif
