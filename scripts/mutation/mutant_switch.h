/* mutant_switch: many mutants in one simulator, each behind a switch (mutant_rates.py).
 *
 *     if (late) ...    becomes    if (mutant_choose(7, late, false)) ...
 *
 * The environment variable MUTANTS_ON lists the numbers of those that take effect.
 */
#ifndef DUNLIN_MUTANT_SWITCH_H
#define DUNLIN_MUTANT_SWITCH_H

/* Also notes that the run has provoked this mutant, if the two values differ. */
bool mutant_choose(unsigned number, bool sound, bool mutated);

/* The sums turn bit fields and arrays into values that can be copied. */
#define MUTANT_COMPARE(number, left, sound, mutated, right)                                        \
    __extension__({                                                                                \
        __auto_type mutant_left = (left) + 0;                                                      \
        __auto_type mutant_right = (right) + 0;                                                    \
        mutant_choose(number, mutant_left sound mutant_right, mutant_left mutated mutant_right);   \
    })

#endif
