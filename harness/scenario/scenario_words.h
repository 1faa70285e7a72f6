/* scenario_words: values that are one of some words. The reader takes the index of a word, the
 * schema for editors lists them all.
 *
 * In the order of the enumerations that they stand for (scenario.h), with a null at the end.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_WORDS_H
#define DUNLIN_HARNESS_SCENARIO_WORDS_H

extern const char *const FAULT_WORDS[],
    *const SHAPE_WORDS[], *const MANNER_WORDS[],
                              *const FILE_WORDS[],
                                  *const AFTERMATH_WORDS[],
                                      *const UNSYNCED_WORDS[],
                                          *const ACTION_WORDS[],
                                              *const DISTRIBUTION_WORDS[],
                                                  *const KEY_DISTRIBUTION_WORDS[],
                                                      *const CONTEXT_WORDS[],
                                                          *const NODE_CHOICE_WORDS[],
                                                              *const GAP_WORDS[],
                                                                  *const MESSAGE_WORDS[],
                                                                      *const ORACLE_MODE_WORDS[];
extern const char *const SPELLING_WORDS[], *const DISCOVERY_WORDS[];
extern const char *const TTL_FORM_WORDS[], *const EXPIRE_IF_WORDS[], *const VALUE_WORDS[];
extern const char *const APPLICATION_WORDS[], *const RELEASE_WORDS[], *const REQUEST_WORDS[];
extern const char *const TIME_WORDS[], *const MOMENT_WORDS[];
/* The word `none` follows the guarantees. */
extern const char *const GUARANTEE_WORDS[], *const DURING_WORDS[], *const COST_WORDS[];

#endif
