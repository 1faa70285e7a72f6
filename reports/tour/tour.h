/* tour: runs the scenarios of scenarios/tour, and explains Dunlin with the views of those runs.
 *
 *     DIRECTORY/index.html      the chapters (chapters_*.js), in one file
 *     DIRECTORY/tour/NAME.yaml  each scenario, to be changed; NAME.html is the page of its run
 */
#ifndef DUNLIN_REPORTS_TOUR_H
#define DUNLIN_REPORTS_TOUR_H

/* The directory must exist. Returns false after a message if a run fails or a write does. */
bool tour_write(const char *directory);

#endif
