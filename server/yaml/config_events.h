/* config_events: a YAML file as a stream of values, with the rules that hold for every file.
 *
 *     a: [1, 2]    ->    MAPPING  SCALAR "a"  LIST  SCALAR "1"  SCALAR "2"  END  END
 *
 * libyaml parses. This layer replaces aliases by what they stand for, bounds the depth and what
 * aliases may add, and refuses a second document and tags that would be dropped. Nothing is kept of
 * the file but what has an anchor, so a large file takes little memory and a wrong one is refused
 * where it goes wrong.
 *
 *     struct config_events *events = config_events_open(text, &problem);
 *     struct config_event root = config_events_next(events);
 *     ...
 *     config_events_close(events);      // looks for a second document
 */
#ifndef DUNLIN_CONFIG_EVENTS_H
#define DUNLIN_CONFIG_EVENTS_H

#include "server/yaml/config_problem.h"

enum { CONFIG_DEPTH_MAX = 64 };

enum config_event_kind { CONFIG_END, CONFIG_SCALAR, CONFIG_LIST, CONFIG_MAPPING };

struct config_event {
    enum config_event_kind kind;
    const char *text; /* lasts until the next event; empty unless it is a scalar */
    uint64_t line;
    int style; /* libyaml's, for this kind of node */
};

/* Whether YAML takes a scalar of this style for no value: `~`, or `null` without quotes. */
bool config_is_null(const char *text, int style);

struct config_events;

/* `problem` must outlive the stream. Once any code has set a problem, every event is CONFIG_END. */
struct config_events *config_events_open(struct bytes text, struct config_problem *problem);
struct config_event config_events_next(struct config_events *events);
/* Passes over the rest of the value that begins with `first`. */
void config_events_skip(struct config_events *events, struct config_event first);
void config_events_close(struct config_events *events);

#endif
