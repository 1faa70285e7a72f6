/* excuses: what the oracles let pass, a row each. Within the fault model, no loss is excused.
 *
 * A run counts the rows that it has used. tests/harness/judge/excuses_test.py demands that each
 * sentence stands in docs/guarantees.md, and names a scenario that needs the row.
 *
 *     if (!history_excuses(history, EXCUSE_CLOCK_SKEW, clocks_allow_it)) history_fail(...);
 */
#ifndef DUNLIN_HARNESS_EXCUSES_H
#define DUNLIN_HARNESS_EXCUSES_H

/* X(enumerator, name, its sentence) */
#define EXCUSES(X)                                                                                 \
    X(COPIES_DESTROYED, copies_destroyed,                                                          \
      "can be lost only if all W nodes that acknowledged it lose their copy")                      \
    X(POWER_LOSS, power_loss, "If all W nodes lose power together")                                \
    X(FAULTY_NODE, faulty_node, "no member that remembers its later writes")                       \
    X(READ_MISSES_LOST_COPY, read_misses_lost_copy,                                                \
      "A node loses its copy if its disk is lost, corrupted or rolled back")                       \
    X(CLOCK_SKEW, clock_skew, "earlier of two writes")                                             \
    X(REPEATED_WRITE, repeated_write, "it undoes a write that had seen it")                        \
    X(MAP_LOST, map_lost, "every member has lost the newest cluster map")                          \
    X(BACKUP_DAMAGED, backup_damaged, "W disks are lost or corrupt")                               \
    X(BACKUP_WITHOUT_MEMBERS, backup_without_members, "a backup is made with members down")        \
    X(NEAR_FAULT, near_fault, "within one `request_timeout` of the start or end of a fault")       \
    X(BEYOND_FAULT_MODEL, beyond_fault_model, "If none is left, those writes are lost")

#define AS_ENUMERATOR(enumerator, ...) EXCUSE_##enumerator,
enum excuse { EXCUSES(AS_ENUMERATOR) EXCUSE_COUNT };
#undef AS_ENUMERATOR

#endif
