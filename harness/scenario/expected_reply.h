/* expected_reply: what a scenario says that one of its operations must be answered.
 *
 * A client sums each answer up in a word or a number, and `reply` is compared with that:
 *
 *     ok, no          the write was done; its condition did not hold
 *     nil, value      the key was absent; it held a text
 *     7, 900..1000    a counter, or the milliseconds of PTTL
 *     UNAVAILABLE     an error with this code; `error` is any error, or no answer at all
 *
 *     if (!expected_reply_matches("3..5", "4")) ...
 */
#ifndef DUNLIN_HARNESS_EXPECTED_REPLY_H
#define DUNLIN_HARNESS_EXPECTED_REPLY_H

bool expected_reply_is_valid(const char *expected);
bool expected_reply_matches(const char *expected, const char *answer);

#endif
