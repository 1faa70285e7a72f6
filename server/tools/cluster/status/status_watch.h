/* status_watch: the screen of a cluster, drawn anew every two seconds until Ctrl-C.
 *
 * On a terminal it is drawn over the last one, in one piece and on a page of its own, so that
 * nothing flickers and the terminal is afterwards as it was. Elsewhere one follows the other. */
#ifndef DUNLIN_SERVER_STATUS_WATCH_H
#define DUNLIN_SERVER_STATUS_WATCH_H

#include "server/procedures/seeds.h"

/* Whether people look at standard output, and want colours. */
bool status_has_colours(void);
/* Rows of the terminal; 0: there is none. */
uint32_t status_rows(void);
/* Returns never: a signal ends it, with exit code 0. */
[[noreturn]] void status_watch(struct seeds *seeds, bool json);

#endif
