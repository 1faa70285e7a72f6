/* scenario_keys: the keys of a scenario file, a row each. A row makes the member of the mapping's
 * struct (scenario_file.h), the YAML key, and the key's form in the schema for editors.
 *
 *     X(S, TEXT, rate, A_RATE)                  a text of this form; TEXTS is a list of them
 *     X(S, WORD, gaps, GAP_WORDS)               one of these words; WORDS is a list of them
 *     X(S, NUMBER, count)                       also SIGNED and SWITCH; NUMBERS takes a limit
 *     X(S, PART, mix, mix_file)                 a mapping; LIST is a list of them, with a limit
 *     X(S, TEXT_AS, key, member, flags, form)   a text with a member or flags of its own
 *     X(S, SETTINGS, store)                     a mapping of the node's settings
 *     X(S, TABLE, member, ROWS, FIELD, form)    a key for each row of another table
 */
#ifndef DUNLIN_HARNESS_SCENARIO_KEYS_H
#define DUNLIN_HARNESS_SCENARIO_KEYS_H

/* The only value of `edition`. Files may name it, but it has no effect, and nothing offers it. */
enum { SCENARIO_EDITION = 2 };

/* scenario_forms.c has the pattern of each form. */
enum text_form {
    A_DURATION,
    A_SIZE,
    A_BANDWIDTH,
    AN_OFFSET,
    DURATIONS,
    SIZES,
    OFFSETS,
    A_CHANCE,
    A_RATE,
    A_WEIGHT,
    A_BOUND,
    A_WHOLE,
    A_QUORUM,
    AN_INTEGER,
    A_SETTING_NUMBER,
    A_NAME,
    A_GROUP_NAME,
    A_REPLY,
    ANY_TEXT,
    A_MARK,
    A_FIGURE,
    AN_ORACLE_MODE,
};

#define DISTRIBUTION_KEYS(X, S)                                                                    \
    X(S, WORD, kind, DISTRIBUTION_WORDS)                                                           \
    X(S, TEXT_AS, low, low, CONFIG_STANDS_ALONE, A_DURATION)                                       \
    X(S, TEXT, high, A_DURATION)                                                                   \
    X(S, TEXT, mean, A_DURATION)                                                                   \
    X(S, TEXT, plus, A_DURATION)                                                                   \
    X(S, TEXT, p50, A_DURATION)                                                                    \
    X(S, TEXT, p99, A_DURATION)                                                                    \
    X(S, NUMBER, shape_hundredths)                                                                 \
    X(S, TEXTS, samples, A_DURATION)

/* A part of a mixture is no mixture itself. */
#define PART_KEYS(X, S) DISTRIBUTION_KEYS(X, S) X(S, TEXT, weight, A_WEIGHT)

#define MESSAGE_FILE_KEYS(X, S)                                                                    \
    X(S, TEXT, kinds, ANY_TEXT)                                                                    \
    X(S, PART, latency, distribution_file)

#define LINK_FILE_KEYS(X, S)                                                                       \
    X(S, PART, latency, distribution_file)                                                         \
    X(S, LIST, messages, message_file, LIST_MAX)                                                   \
    X(S, PART, stall, distribution_file)                                                           \
    X(S, TEXT, bandwidth, A_BANDWIDTH)                                                             \
    X(S, TEXT, segment, A_SIZE)                                                                    \
    X(S, TEXT, loss, A_CHANCE)                                                                     \
    X(S, TEXT, flip, A_CHANCE)                                                                     \
    X(S, TEXT, stall_chance, A_CHANCE)

#define DISK_FILE_KEYS(X, S)                                                                       \
    X(S, PART, read_latency, distribution_file)                                                    \
    X(S, PART, write_latency, distribution_file)                                                   \
    X(S, PART, sync_latency, distribution_file)                                                    \
    X(S, TEXT, capacity, A_SIZE)                                                                   \
    X(S, TEXT, bandwidth, A_BANDWIDTH)                                                             \
    X(S, TEXT, sector, A_SIZE)                                                                     \
    X(S, TEXT, read_error, A_CHANCE)                                                               \
    X(S, TEXT, write_error, A_CHANCE)                                                              \
    X(S, TEXT, sync_error, A_CHANCE)                                                               \
    X(S, TEXT, refusal, A_CHANCE)                                                                  \
    X(S, SWITCH, reports_free_space)                                                               \
    X(S, TEXT, bit_rot, A_CHANCE)                                                                  \
    X(S, WORD, after_sync_error, AFTERMATH_WORDS)                                                  \
    X(S, WORD, unsynced, UNSYNCED_WORDS)                                                           \
    X(S, TEXT, lost_write, A_CHANCE)                                                               \
    X(S, TEXT, misdirected_write, A_CHANCE)                                                        \
    X(S, PART, rot_every, distribution_file)                                                       \
    X(S, PART, slow_every, distribution_file)                                                      \
    X(S, PART, slow_lasting, distribution_file)                                                    \
    X(S, NUMBER, slow_factor)                                                                      \
    X(S, NUMBER, queue_depth)                                                                      \
    X(S, NUMBER, iops)

#define CLOCK_FILE_KEYS(X, S)                                                                      \
    X(S, TEXT, offset, AN_OFFSET)                                                                  \
    X(S, SIGNED, drift_per_million)

#define WORK_COST_FILE_KEYS(X, S)                                                                  \
    X(S, TEXT, entry, A_DURATION)                                                                  \
    X(S, TEXT, kibibyte, A_DURATION)                                                               \
    X(S, TEXT, stored_kibibyte, A_DURATION)                                                        \
    X(S, TEXT, peer_kibibyte, A_DURATION)                                                          \
    X(S, TEXT, socket, A_DURATION)

#define NODE_SETTINGS_FILE_KEYS(X, S)                                                              \
    X(S, TEXT, nodes, ANY_TEXT)                                                                    \
    X(S, TEXT, datacentre, ANY_TEXT)                                                               \
    X(S, TEXT, rack, ANY_TEXT)                                                                     \
    X(S, TEXT, host, ANY_TEXT)                                                                     \
    X(S, NUMBER, weight)                                                                           \
    X(S, SWITCH, only_coordinates)                                                                 \
    X(S, SWITCH, old_program)                                                                      \
    X(S, NUMBER, old_version)                                                                      \
    X(S, PART, clock, clock_file)                                                                  \
    X(S, PART, disk, disk_file)                                                                    \
    X(S, PART, step_cost, distribution_file)                                                       \
    X(S, PART, work_cost, work_cost_file)

#define FIXED_LIMITS_FILE_KEYS(X, S)                                                               \
    X(S, TEXT, compaction_piece, A_SIZE)                                                           \
    X(S, TEXT, manifest, A_SIZE)                                                                   \
    X(S, TEXT, table_index, A_SIZE)                                                                \
    X(S, NUMBER, block_waiters)

#define CLUSTER_FILE_KEYS(X, S)                                                                    \
    X(S, TEXT, config, ANY_TEXT)                                                                   \
    X(S, NUMBER, nodes)                                                                            \
    X(S, TEXTS, names, ANY_TEXT)                                                                   \
    X(S, NUMBER, founders)                                                                         \
    X(S, SWITCH, resizes)                                                                          \
    X(S, LIST, node_settings, node_settings_file, LIST_MAX)                                        \
    X(S, PART, keyspace, keyspace_texts)                                                           \
    X(S, LIST, keyspaces, keyspace_texts, LIST_MAX)                                                \
    X(S, SETTINGS, store)                                                                          \
    X(S, SETTINGS, limits)                                                                         \
    X(S, PART, fixed_limits, fixed_limits_file)                                                    \
    X(S, TEXT, restart_after_halt, A_DURATION)                                                     \
    X(S, PART, clock, clock_file)                                                                  \
    X(S, PART, step_cost, distribution_file)                                                       \
    X(S, PART, work_cost, work_cost_file)                                                          \
    X(S, SWITCH, flow_control)                                                                     \
    X(S, SWITCH, checks_strict)                                                                    \
    X(S, SWITCH, forms_first)                                                                      \
    X(S, SWITCH, patient_operator)                                                                 \
    X(S, TABLE, struct general_texts general, GENERAL_SETTINGS, CLUSTER_FIELD, ANY_TEXT)           \
    X(S, TABLE, struct timing_texts timing, TIMING_SETTINGS, CLUSTER_FIELD, ANY_TEXT)

#define DATACENTRE_LINK_FILE_KEYS(X, S)                                                            \
    X(S, TEXT, from, ANY_TEXT)                                                                     \
    X(S, TEXT, to, ANY_TEXT)                                                                       \
    X(S, SWITCH, one_way)                                                                          \
    X(S, SWITCH, shared)                                                                           \
    X(S, PART, link, link_file)

#define NETWORK_FILE_KEYS(X, S)                                                                    \
    X(S, PART, link, link_file)                                                                    \
    X(S, TEXT, connection_timeout, A_DURATION)                                                     \
    X(S, TEXT, host_bandwidth, A_BANDWIDTH)                                                        \
    X(S, LIST, datacentres, datacentre_link_file, LIST_MAX)

#define MEASURED_LINK_FILE_KEYS(X, S)                                                              \
    X(S, NUMBERS, nodes, LIST_MAX)                                                                 \
    X(S, PART, latency, distribution_file)

#define MEASURED_DISK_FILE_KEYS(X, S)                                                              \
    X(S, PART, write_latency, distribution_file)                                                   \
    X(S, PART, sync_latency, distribution_file)

#define MEASURED_FILE_KEYS(X, S)                                                                   \
    X(S, PART, step_cost, distribution_file)                                                       \
    X(S, PART, asking_cost, distribution_file)                                                     \
    X(S, PART, work_cost, work_cost_file)                                                          \
    X(S, PART, clients, distribution_file)                                                         \
    X(S, LIST, links, measured_link_file, LIST_MAX)                                                \
    X(S, LIST, disks, measured_disk_file, LIST_MAX)                                                \
    X(S, NUMBERS, like, RING_MEMBERS_MAX)

#define MIX_FILE_KEYS(X, S)                                                                        \
    X(S, TABLE, char *weights[ACTION_COUNT], CLIENT_ACTIONS, MIX_FIELD, A_WEIGHT)

#define REQUEST_FILE_KEYS(X, S)                                                                    \
    X(S, NUMBER, r)                                                                                \
    X(S, NUMBER, w)                                                                                \
    X(S, NUMBER, dw)                                                                               \
    X(S, NUMBER, pr)                                                                               \
    X(S, NUMBER, pw)

#define CLIENT_FILE_KEYS(X, S)                                                                     \
    X(S, TEXT, name, A_GROUP_NAME)                                                                 \
    X(S, TEXT, nodes, ANY_TEXT)                                                                    \
    X(S, WORD, node, NODE_CHOICE_WORDS)                                                            \
    X(S, TEXT, rate, A_RATE)                                                                       \
    X(S, TEXT, ramp_to, A_RATE)                                                                    \
    X(S, TEXT, start, A_DURATION)                                                                  \
    X(S, TEXT, stop, A_DURATION)                                                                   \
    X(S, TEXT, timeout, A_DURATION)                                                                \
    X(S, TEXT, key_prefix, ANY_TEXT)                                                               \
    X(S, NUMBER, database)                                                                         \
    X(S, WORD, distribution, KEY_DISTRIBUTION_WORDS)                                               \
    X(S, TEXT, value_size, SIZES)                                                                  \
    X(S, WORD, values, VALUE_WORDS)                                                                \
    X(S, SWITCH, draws)                                                                            \
    X(S, SWITCH, preload)                                                                          \
    X(S, SWITCH, stored)                                                                           \
    X(S, TEXT, ttl, DURATIONS)                                                                     \
    X(S, WORD, ttl_form, TTL_FORM_WORDS)                                                           \
    X(S, WORD, expire_if, EXPIRE_IF_WORDS)                                                         \
    X(S, WORD, context, CONTEXT_WORDS)                                                             \
    X(S, TEXT, datacentre, ANY_TEXT)                                                               \
    X(S, NUMBER, count)                                                                            \
    X(S, NUMBER, in_flight)                                                                        \
    X(S, NUMBER, keys)                                                                             \
    X(S, NUMBER, keys_per_get)                                                                     \
    X(S, NUMBER, keys_per_set)                                                                     \
    X(S, NUMBER, retries)                                                                          \
    X(S, SWITCH, failover)                                                                         \
    X(S, SWITCH, half_close)                                                                       \
    X(S, SWITCH, pipelined)                                                                        \
    X(S, PART, think_time, distribution_file)                                                      \
    X(S, TEXT, after_changes, A_DURATION)                                                          \
    X(S, WORD, gaps, GAP_WORDS)                                                                    \
    X(S, WORD, discovery, DISCOVERY_WORDS)                                                         \
    X(S, PART, read_after, distribution_file)                                                      \
    X(S, WORD, application, APPLICATION_WORDS)                                                     \
    X(S, NUMBER, limit)                                                                            \
    X(S, TEXT, window, A_DURATION)                                                                 \
    X(S, TEXT, hold, A_DURATION)                                                                   \
    X(S, WORD, release, RELEASE_WORDS)                                                             \
    X(S, TEXTS, program, ANY_TEXT)                                                                 \
    X(S, WORD, time, TIME_WORDS)                                                                   \
    X(S, TEXT, directory, ANY_TEXT)                                                                \
    X(S, PART, mix, mix_file)                                                                      \
    X(S, PART, request, request_file)

#define TRIGGER_FILE_KEYS(X, S)                                                                    \
    X(S, TEXT, mark, A_MARK)                                                                       \
    X(S, TEXT, node, ANY_TEXT)                                                                     \
    X(S, NUMBER, occurrence)                                                                       \
    X(S, TEXT, command, ANY_TEXT)                                                                  \
    X(S, TEXT, key, ANY_TEXT)                                                                      \
    X(S, TEXT, clients, ANY_TEXT)                                                                  \
    X(S, TEXT, chance, A_CHANCE)                                                                   \
    X(S, WORD, moment, MOMENT_WORDS)                                                               \
    X(S, TEXT, delay, A_DURATION)

#define OPERATION_FILE_KEYS(X, S)                                                                  \
    X(S, TEXT, at, A_DURATION)                                                                     \
    X(S, TEXT, client, ANY_TEXT)                                                                   \
    X(S, TEXT, node, ANY_TEXT)                                                                     \
    X(S, TABLE, char *keys[ACTION_COUNT], CLIENT_ACTIONS, KEY_FIELD, ANY_TEXT)                     \
    X(S, TEXT, size, A_SIZE)                                                                       \
    X(S, TEXT, ttl, A_DURATION)                                                                    \
    X(S, WORD, ttl_form, TTL_FORM_WORDS)                                                           \
    X(S, WORD, expire_if, EXPIRE_IF_WORDS)                                                         \
    X(S, NUMBER, by)                                                                               \
    X(S, TEXT_AS, reply, reply, CONFIG_NOT_NULL, A_REPLY)                                          \
    X(S, PART, when, trigger_file)

#define FAULT_FILE_KEYS(X, S)                                                                      \
    X(S, WORD, kind, FAULT_WORDS)                                                                  \
    X(S, TEXT, at, DURATIONS)                                                                      \
    X(S, PART, when, trigger_file)                                                                 \
    X(S, TEXT_AS, for, last, 0, DURATIONS)                                                         \
    X(S, TEXT, nodes, ANY_TEXT)                                                                    \
    X(S, TEXT, from, ANY_TEXT)                                                                     \
    X(S, TEXT, to, ANY_TEXT)                                                                       \
    X(S, WORD, shape, SHAPE_WORDS)                                                                 \
    X(S, WORD, how, MANNER_WORDS)                                                                  \
    X(S, TEXT, files, ANY_TEXT)                                                                    \
    X(S, WORD, operation, ACTION_WORDS)                                                            \
    X(S, NUMBER, bits)                                                                             \
    X(S, TEXT, by, OFFSETS)                                                                        \
    X(S, TEXT, datacentre, ANY_TEXT)                                                               \
    X(S, TEXT, period, DURATIONS)                                                                  \
    X(S, TEXT, every, DURATIONS)                                                                   \
    X(S, TEXT, lasting, DURATIONS)                                                                 \
    X(S, TEXTS, groups, ANY_TEXT)                                                                  \
    X(S, WORDS, kinds, FAULT_WORDS)                                                                \
    X(S, SWITCH, one_way)                                                                          \
    X(S, SWITCH, survivable)                                                                       \
    X(S, SIGNED, drift_per_million)                                                                \
    X(S, PART, step_cost, distribution_file)                                                       \
    X(S, PART, disk, disk_file)                                                                    \
    X(S, PART, link, link_file)                                                                    \
    X(S, PART, cluster, cluster_file)

#define LIMIT_FILE_KEYS(X, S)                                                                      \
    X(S, TEXT, figure, A_FIGURE)                                                                   \
    X(S, TEXT, clients, ANY_TEXT)                                                                  \
    X(S, TEXT, at_least, A_BOUND)                                                                  \
    X(S, TEXT, at_most, A_BOUND)

#define OBJECTIVE_FILE_KEYS(X, S)                                                                  \
    X(S, TEXT, clients, ANY_TEXT)                                                                  \
    X(S, WORD, requests, REQUEST_WORDS)                                                            \
    X(S, TEXT, within, A_DURATION)                                                                 \
    X(S, TEXT, at_least, A_BOUND)                                                                  \
    X(S, TEXT, per, A_DURATION)

#define EXPECT_FILE_KEYS(X, S)                                                                     \
    X(S, TEXT, sample_every, A_DURATION)                                                           \
    X(S, SWITCH, check_each_step)                                                                  \
    X(S, SWITCH, within_fault_model)                                                               \
    X(S, SWITCH, progress_suffices)                                                                \
    X(S, LIST, figures, limit_file, LIST_MAX)                                                      \
    X(S, TEXTS, marks, A_MARK)                                                                     \
    X(S, TEXT, longest_step, A_DURATION)                                                           \
    X(S, LIST, objectives, objective_file, LIST_MAX)                                               \
    X(S, TEXTS, program, ANY_TEXT)                                                                 \
    X(S, WORD, time, TIME_WORDS)                                                                   \
    X(S, TEXT, directory, ANY_TEXT)                                                                \
    X(S, TABLE, struct oracle_texts oracles, ORACLES, ORACLE_FIELD, AN_ORACLE_MODE)

#define NEED_FILE_KEYS(X, S)                                                                       \
    OBJECTIVE_FILE_KEYS(X, S)                                                                      \
    X(S, WORD, during, DURING_WORDS)                                                               \
    X(S, TEXT, fresh_after, A_DURATION)

#define TRADEOFF_FILE_KEYS(X, S)                                                                   \
    X(S, NUMBERS, n, LIST_MAX)                                                                     \
    X(S, TEXTS, r, A_QUORUM)                                                                       \
    X(S, TEXTS, w, A_QUORUM)                                                                       \
    X(S, TEXT, faults_mean, ANY_TEXT)                                                              \
    X(S, WORDS, guarantees, GUARANTEE_WORDS)                                                       \
    X(S, LIST, objectives, need_file, LIST_MAX)                                                    \
    X(S, WORD, minimise, COST_WORDS)

#define SCENARIO_FILE_KEYS(X, S)                                                                   \
    X(S, TEXT, name, A_NAME)                                                                       \
    X(S, NUMBER, edition)                                                                          \
    X(S, TEXT, proves, ANY_TEXT)                                                                   \
    X(S, TEXT, duration, A_DURATION)                                                               \
    X(S, TEXT, converge_within, A_DURATION)                                                        \
    X(S, TEXT, seed_offset, A_WHOLE)                                                               \
    X(S, TEXT, start_time, ANY_TEXT)                                                               \
    X(S, WORD, spelling, SPELLING_WORDS)                                                           \
    X(S, PART, cluster, cluster_file)                                                              \
    X(S, PART, network, network_file)                                                              \
    X(S, PART, disk, disk_file)                                                                    \
    X(S, PART, measured, measured_file)                                                            \
    X(S, LIST, clients, client_file, LIST_MAX)                                                     \
    X(S, LIST, faults, fault_file, SCENARIO_FAULTS_MAX)                                            \
    X(S, LIST, operations, operation_file, OPERATIONS_MAX)                                         \
    X(S, LIST, reaches, limit_file, LIST_MAX)                                                      \
    X(S, PART, expect, expect_file)                                                                \
    X(S, PART, tradeoff, tradeoff_file)

/* Each mapping follows those that it contains. */
#define SCENARIO_MAPPINGS(X)                                                                       \
    X(message_file, MESSAGE_FILE_KEYS)                                                             \
    X(link_file, LINK_FILE_KEYS)                                                                   \
    X(disk_file, DISK_FILE_KEYS)                                                                   \
    X(clock_file, CLOCK_FILE_KEYS)                                                                 \
    X(work_cost_file, WORK_COST_FILE_KEYS)                                                         \
    X(node_settings_file, NODE_SETTINGS_FILE_KEYS)                                                 \
    X(fixed_limits_file, FIXED_LIMITS_FILE_KEYS)                                                   \
    X(cluster_file, CLUSTER_FILE_KEYS)                                                             \
    X(datacentre_link_file, DATACENTRE_LINK_FILE_KEYS)                                             \
    X(network_file, NETWORK_FILE_KEYS)                                                             \
    X(measured_link_file, MEASURED_LINK_FILE_KEYS)                                                 \
    X(measured_disk_file, MEASURED_DISK_FILE_KEYS)                                                 \
    X(measured_file, MEASURED_FILE_KEYS)                                                           \
    X(mix_file, MIX_FILE_KEYS)                                                                     \
    X(request_file, REQUEST_FILE_KEYS)                                                             \
    X(client_file, CLIENT_FILE_KEYS)                                                               \
    X(trigger_file, TRIGGER_FILE_KEYS)                                                             \
    X(operation_file, OPERATION_FILE_KEYS)                                                         \
    X(fault_file, FAULT_FILE_KEYS)                                                                 \
    X(limit_file, LIMIT_FILE_KEYS)                                                                 \
    X(objective_file, OBJECTIVE_FILE_KEYS)                                                         \
    X(expect_file, EXPECT_FILE_KEYS)                                                               \
    X(need_file, NEED_FILE_KEYS)                                                                   \
    X(tradeoff_file, TRADEOFF_FILE_KEYS)                                                           \
    X(scenario_file, SCENARIO_FILE_KEYS)

#endif
