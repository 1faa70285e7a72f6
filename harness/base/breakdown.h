/* breakdown: the last word of a run that a failed check ends. The process is about to end, and one
 * listener may still tell what it knows.
 *
 *     breakdown_listen(tell, &story);      // while the run goes on
 *     breakdown_listen(NULL, NULL);        // it has ended well
 *
 * `tell` returns, and the process ends.
 */
#ifndef DUNLIN_HARNESS_BREAKDOWN_H
#define DUNLIN_HARNESS_BREAKDOWN_H

/* `engine_checked`: the engine broke a check of its own; else the program itself has failed. */
typedef void breakdown_listener(void *context, bool engine_checked);

void breakdown_listen(breakdown_listener *listener, void *context);
/* Calls the listener, who hears of nothing that fails from then on unless he listens again. */
void breakdown_tell(bool engine_checked);

#endif
