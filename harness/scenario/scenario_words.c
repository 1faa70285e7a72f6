#include "harness/scenario/scenario_words.h"

#include "harness/tables/actions.h"
#include "harness/tables/faults.h"
#include "harness/tables/needs.h"

#include <stddef.h>

#define FAULT_NAME(enumerator, name, ...) [FAULT_##enumerator] = #name,
const char *const FAULT_WORDS[FAULT_KINDS + 1] = {FAULTS(FAULT_NAME)};
const char *const SHAPE_WORDS[] = {"groups", "bridge", "ring_of_majorities", NULL};
const char *const MANNER_WORDS[] = {"kill", "power", "network", NULL};
const char *const FILE_WORDS[] = {"log", "table", "manifest", NULL};
const char *const AFTERMATH_WORDS[] = {"forgets", "shows", NULL};
const char *const UNSYNCED_WORDS[] = {"drawn", "lost", NULL};
#define ACTION_WORD(enumerator, word, ...) #word,
const char *const ACTION_WORDS[ACTION_COUNT + 1] = {CLIENT_ACTIONS(ACTION_WORD)};
const char *const DISTRIBUTION_WORDS[] = {"constant", "uniform", "exponential", "pareto",
                                          "mixture",  "samples", NULL};
const char *const KEY_DISTRIBUTION_WORDS[] = {"uniform", "zipf", "sequential", "fresh", NULL};
const char *const CONTEXT_WORDS[] = {"fresh", "last", "none", NULL};
const char *const TTL_FORM_WORDS[] = {"px", "ex", "pxat", "exat", "psetex", "setex", "any", NULL};
const char *const EXPIRE_IF_WORDS[] = {"always", "nx", "xx", "gt", "lt", "any", NULL};
const char *const NODE_CHOICE_WORDS[] = {"sticky", "any", NULL};
const char *const DISCOVERY_WORDS[] = {"none",           "sentinel_events", "sentinel_random",
                                       "sentinel_first", "cluster",         NULL};
const char *const VALUE_WORDS[] = {"repeating", "random", "counters", NULL};
const char *const GAP_WORDS[] = {"random", "even", NULL};
const char *const MESSAGE_WORDS[] = {"put",  "put_reply",  "write", "write_reply",
                                     "read", "read_reply", NULL};
const char *const ORACLE_MODE_WORDS[] = {"checked", "measured", "off", NULL};
const char *const APPLICATION_WORDS[] = {"none", "cart", "rate_limit", "lock", "session", NULL};
const char *const SPELLING_WORDS[] = {"commands", "scripts", "hashes", "sets", "sorted_sets", NULL};
const char *const RELEASE_WORDS[] = {"del", "delifeq", NULL};
const char *const REQUEST_WORDS[] = {"reads", "writes", "scans", "all", NULL};
const char *const TIME_WORDS[] = {"wall", "virtual", NULL};
const char *const MOMENT_WORDS[] = {"reply", "request", NULL};
#define NEED_WORD(enumerator, word, ...) #word,
const char *const GUARANTEE_WORDS[] = {GUARANTEES(NEED_WORD) "none", NULL};
const char *const COST_WORDS[] = {COSTS(NEED_WORD) NULL};
#define DURING_WORD(enumerator, word) #word,
const char *const DURING_WORDS[] = {DURING_FAULTS(DURING_WORD) NULL};
