/* init_texts: what `dunlin-sim init` writes. Its templates are part of the program.
 *
 *     struct workflow workflow = {"https://git.example.org/dunlin", "main", "scenarios", "test"};
 *     init_append_workflow(INIT_GITHUB_WORKFLOW, &workflow, &text);
 */
#ifndef DUNLIN_HARNESS_INIT_TEXTS_H
#define DUNLIN_HARNESS_INIT_TEXTS_H

#include "server/yaml/config_problem.h"

extern const char INIT_FIRST_SCENARIO[], INIT_GITHUB_WORKFLOW[], INIT_GITLAB_JOB[];

struct workflow {
    const char *url, *revision;
    const char *folder; /* from the root of the repository */
    const char *stage;  /* of a GitLab pipeline */
};

void init_append_workflow(const char *template, const struct workflow *workflow, struct buffer *to);
/* Appends a scenario on the cluster of a node's file. It needs no other file, and has no secret. */
MUST_USE bool init_append_own_cluster(const char *node_file, struct buffer *to,
                                      struct config_problem *problem);

#endif
