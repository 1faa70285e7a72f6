# The labels by which scripts/test chooses tests. docs/internals/testing.md describes them. The
# labels `deep` and `long` are set where a test is added.
get_property(all_tests DIRECTORY PROPERTY TESTS)

# Each further argument is a regular expression for whole names.
function(label_tests label)
    foreach(pattern ${ARGN})
        set(names ${all_tests})
        list(FILTER names INCLUDE REGEX "^${pattern}$")
        set_property(TEST ${names} APPEND PROPERTY LABELS ${label})
    endforeach()
endfunction()

# These need more of the system than memory: sockets, the disk, the wall clock or an installation.
label_tests(system server/.* releases/.* install/.* library/.* harness/real_.* harness/program.*
            docs/tutorial docs/recipes docs/example_client reports/play_server_test)

# These need short timers, or those that a node is shipped with, so a stalled machine can fail them.
# They run alone, before the long tests start.
set(timed_each_push server/descriptors_test server/many_kills_test server/suspended_machine_test
    server/reconnects_test harness/real_command_test docs/tutorial releases/open_directories_test)
set(timed ${timed_each_push} server/descriptors_test_with_threads
    server/suspended_machine_test_with_threads server/failover_test server/drills
    harness/real_verdicts_test harness/program_clients_test harness/program_hooks_test docs/recipes
    server/frameworks_test server/runbook_procedures_test server/topology_procedures_test
    releases/open_unraised_directories_test server/help_examples_test server/lock_libraries_test)
label_tests(timed ${timed})
set_tests_properties(${timed} PROPERTIES RUN_SERIAL ON COST 10000)

# Plain scripts/test must pass on a busy machine, so it leaves them to the step `rest`.
label_tests(push ${timed_each_push})

# It must also end within five minutes on two cores, with the build of the tests. That leaves its
# tests about 330 seconds of processor time, so most that take more than three are here.
label_tests(push
    "checks/(drawn|open|scenarios)" docs/examples install/check_programs purity/check_includes
    "cluster/(membership|pulse)_test" data/difference_test reports/visibility_test
    "reports/(answers|closed_forms|compare|tradeoff_need)_test" harness/defaults_test
    reports/queueing_laws_test reports/tradeoff_test harness/measured_test harness/postmortems
    "harness/check_(metrics|verdicts)" harness/failure_rules_test
    "harness/(console|every_demand|explore_command|faults_happen|large_cluster)_test"
    "harness/(many_restarts|programs|real_cluster_file|shrink|sim_commands)_test"
    harness/program_tracer_test harness/program_suite_test harness/suite_reading_test
    "node/(crowd|interleavings|loss_histories|node_chaos|ordinary_keys|quorum)_test"
    "server/(backup_members_down|backup_missing_data|blocking_faults|blocking_memory)_test"
    server/mixed_sizes_test
    server/backup_costs_test "releases/migration(_crash)?_test"
    "store/(groups|light_overwrites)_test" node/large_leaves_test docs/readme
    "harness/(key_figures|saved_failures|schema|workloads)_test"
    "server/(disk_faults|losses)_test"
    "harness/(excuses|procedures)_test"
    "server/(damaged_files|greedy_clients|health|join|kubernetes_.*|lost_keys|many_nodes)_test"
    "server/(node_reads|recording|store_repair|store_tools_.*|tls_rotation)_test"
    "store/(block_cache|checkpoint_faults|crash_points|dead_bytes|store_crash|store_remove)_test")

# Deep tests that are worth their time at each push.
label_tests(push checks/judged server/cluster_change_test server/import_redis_test)
