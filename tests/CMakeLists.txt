# One executable per *_test.c, linked with the folder it mirrors. Names are unique in the
# repository.
include(tiers.cmake)

set(FLOOR_LIBRARY_base dunlin_base)
set(FLOOR_LIBRARY_data dunlin_data)
set(FLOOR_LIBRARY_store dunlin_store)
set(FLOOR_LIBRARY_placement dunlin_placement)
set(FLOOR_LIBRARY_cluster dunlin_cluster)
set(FLOOR_LIBRARY_redis dunlin_redis)
set(FLOOR_LIBRARY_node dunlin_node)
set(FLOOR_LIBRARY_sim dunlin_world)
set(FLOOR_LIBRARY_harness dunlin_harness)
set(FLOOR_LIBRARY_reports dunlin_harness)
set(FLOOR_LIBRARY_server dunlin_server)

# An object, not an archive: the floors that need it come after it on the linker's line. The engine
# of a test is lent its memory as the daemon's is.
add_library(dunlin_test_support OBJECT support/check_failed.c support/source_path.c
            ${PROJECT_SOURCE_DIR}/server/last_words.c
            ${PROJECT_SOURCE_DIR}/server/memory/host_memory.c)
set_source_files_properties(support/source_path.c
                            PROPERTIES COMPILE_DEFINITIONS SOURCE_TOP="${PROJECT_SOURCE_DIR}")

# The simulator's disk, for tests that drive it by hand.
add_library(dunlin_manual_disk STATIC support/manual_disk.c support/manual_disk_files.c)
target_link_libraries(dunlin_manual_disk PUBLIC dunlin_world)

foreach(folder base data store placement cluster redis node sim harness reports server)
    file(GLOB_RECURSE tests CONFIGURE_DEPENDS ${folder}/*_test.c)
    # An archive: a test takes only the helpers that it calls.
    file(GLOB helpers CONFIGURE_DEPENDS ${folder}/support/*.c)
    set(helper_library "")
    if(helpers AND TARGET ${FLOOR_LIBRARY_${folder}})
        set(helper_library dunlin_${folder}_test_helpers)
        add_library(${helper_library} STATIC ${helpers})
        target_compile_definitions(${helper_library} PRIVATE _GNU_SOURCE)
        target_link_libraries(${helper_library} PUBLIC ${FLOOR_LIBRARY_${folder}} PkgConfig::CMOCKA)
    endif()
    # Helpers that need the whole floor have an archive of their own.
    file(GLOB whole_helpers CONFIGURE_DEPENDS ${folder}/support/whole/*.c)
    if(whole_helpers AND TARGET ${FLOOR_LIBRARY_${folder}})
        add_library(dunlin_${folder}_whole_helpers STATIC ${whole_helpers})
        target_compile_definitions(dunlin_${folder}_whole_helpers PRIVATE _GNU_SOURCE)
        target_link_libraries(dunlin_${folder}_whole_helpers
                              PUBLIC ${FLOOR_LIBRARY_${folder}} PkgConfig::CMOCKA)
        list(APPEND helper_library dunlin_${folder}_whole_helpers)
    endif()
    foreach(source ${tests})
        if(NOT TARGET ${FLOOR_LIBRARY_${folder}})
            continue()
        endif()
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
        # Optimizing a test's own code takes longer than running it. The lowest layers keep it:
        # their tests are about inline functions, and about the compiler.
        if(NOT folder MATCHES "^(base|data|placement)$")
            target_compile_options(${name} PRIVATE -O0)
        endif()
        target_link_libraries(${name} PRIVATE ${helper_library} ${FLOOR_LIBRARY_${folder}}
                              PkgConfig::CMOCKA dunlin_test_support)
        read_tier(${source} tier)
        # These mostly wait for real processes, so they start first and the others run meanwhile.
        if(folder STREQUAL "server" AND NOT "COST" IN_LIST tier)
            list(APPEND tier COST 1000)
        endif()
        add_tiered_test(${folder}/${name} ${name} ${tier} WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
    endforeach()
    add_custom_target(${folder}_tests)
    foreach(source ${tests})
        get_filename_component(name ${source} NAME_WE)
        if(TARGET ${name})
            add_dependencies(${folder}_tests ${name})
        endif()
    endforeach()
endforeach()

target_link_libraries(context_test PRIVATE dunlin_resp)
target_link_libraries(golden_objects_test PRIVATE dunlin_resp)
target_link_libraries(placement_test PRIVATE dunlin_data_test_helpers)
target_link_libraries(dunlin_store_test_helpers PUBLIC dunlin_manual_disk)
target_link_libraries(dunlin_node_whole_helpers PUBLIC dunlin_manual_disk)

# The fake node defines functions of the real one, so only the tests of sessions get it.
file(GLOB fake_node CONFIGURE_DEPENDS node/support/fake/*.c)
add_library(dunlin_fake_node OBJECT ${fake_node})
target_compile_definitions(dunlin_fake_node PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_fake_node PRIVATE dunlin_node PkgConfig::CMOCKA)
foreach(name pipeline session session_input command_causal command_refusal command_server
        command_stats command_string command_transaction)
    target_link_libraries(${name}_test PRIVATE dunlin_fake_node)
endforeach()

# The model test and the crash points by themselves, for long runs and to run again what failed.
foreach(source store/model/store_model.c store/crash/crash_points.c)
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} ${source})
    target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
    target_link_libraries(${name} PRIVATE dunlin_store_test_helpers dunlin_store PkgConfig::CMOCKA
                          dunlin_test_support)
endforeach()

target_compile_definitions(store_model_test
                           PRIVATE HISTORIES="${CMAKE_CURRENT_SOURCE_DIR}/store/histories")

# The daemon with system calls that fail when a test says so, and one whose name server and clock a
# test sets.
add_executable(dunlin_faulty ${PROJECT_SOURCE_DIR}/server/main.c server/support/faulty_files.c
               server/programs/file_system_kind.c)
target_link_options(dunlin_faulty PRIVATE -Wl,--wrap=store_file_overwrites_freely)
add_executable(dunlin_other_host ${PROJECT_SOURCE_DIR}/server/main.c server/programs/other_host.c)
add_executable(dunlin_lose_keys server/programs/lose_keys.c)
foreach(program dunlin_faulty dunlin_other_host dunlin_lose_keys)
    target_compile_definitions(${program} PRIVATE _GNU_SOURCE)
    target_link_libraries(${program} PRIVATE dunlin_server)
endforeach()
file(GLOB_RECURSE tests CONFIGURE_DEPENDS server/*_test.c)
foreach(source ${tests})
    get_filename_component(name ${source} NAME_WE)
    add_dependencies(${name} dunlin dunlin_faulty dunlin_other_host)
endforeach()

target_compile_options(loss_histories_test PRIVATE -O2) # it runs far longer than it compiles

add_dependencies(run_command_test dunlin-sim)
add_dependencies(cluster_probe_test dunlin-sim)

add_subdirectory(bench)

# Tests that make memory scarce put themselves in the place of the C library's functions.
foreach(name host_memory_test store_memory_test blocking_memory_test blocking_group_memory_test)
    if(TARGET ${name})
        target_link_options(${name} PRIVATE -Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc)
    endif()
endforeach()

# The test of direct reads puts itself in the place of the disk.
if(TARGET uncached_read_test)
    target_link_options(uncached_read_test PRIVATE -Wl,--wrap=open,--wrap=pread)
endif()

# The test that weighs the memory which a step frees puts itself in the place of free().
if(TARGET step_bounds_test)
    target_link_options(step_bounds_test PRIVATE -Wl,--wrap=free)
endif()

# The test of the recorder changes the nodes' replies, to record a hint that is stuck.
target_link_options(recorder_test PRIVATE -Wl,--wrap=peer_reply)

# The engine's purity: what it includes, imports and keeps. The test reads this build's objects,
# which must hold plain machine code.
if(NOT DUNLIN_SANITIZE AND NOT DUNLIN_SANITIZE_THREADS AND NOT DUNLIN_WHOLE_PROGRAM)
    add_tiered_test(purity/check_includes ${CMAKE_CURRENT_SOURCE_DIR}/purity/check_includes.sh
                    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR} TIER push)
endif()

# What documents and comments name, and the width of lines.
add_tiered_test(purity/check_texts ${CMAKE_CURRENT_SOURCE_DIR}/purity/check_texts.pl
                ${PROJECT_SOURCE_DIR})

add_tiered_test(purity/check_marks ${CMAKE_CURRENT_SOURCE_DIR}/purity/check_marks.sh)

# The page of settings is as the rows have it.
add_tiered_test(docs/settings
    sh -c "$<TARGET_FILE:dunlin> settings | diff - docs/reference/settings.md ||
           { echo 'run: dunlin settings >docs/reference/settings.md'; exit 1; }"
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})

add_tiered_test(docs/command_line ${PROJECT_SOURCE_DIR}/scripts/manual/command-line --check
                $<TARGET_FILE_DIR:dunlin>)

add_tiered_test(docs/missing_commands
    bash -c "diff <(scripts/manual/missing-commands.pl; echo) \
                  <(sed -n '/^| missing /,/^$/p' docs/reference/commands.md) ||
             { echo 'run: scripts/manual/missing-commands.pl'; exit 1; }"
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})

set(dunlin $<TARGET_FILE:dunlin>)
set(sim $<TARGET_FILE:dunlin-sim>)
set(bin $<TARGET_FILE_DIR:dunlin>)

# The tutorial's commands do what its page shows.
add_python_test(docs/tutorial harness/commands/tutorial_test.py
                ${PROJECT_SOURCE_DIR}/docs/tutorial.md ${bin} TIER push TIMED)
add_python_test(docs/guarantees harness/commands/guarantees_test.py
                ${PROJECT_SOURCE_DIR}/docs/guarantees.md ${bin})
# The recipes need redis-server.
add_python_test(docs/recipes harness/commands/recipes_test.py ${PROJECT_SOURCE_DIR}/docs/recipes.md
                ${bin} TIER deep TIMED)
# Each example passes, and fails as it says. One of them simulates a day.
add_python_test(docs/examples harness/commands/examples_test.py ${sim} Short TIER push)
add_python_test(docs/long_examples harness/commands/examples_test.py ${sim} Long TIER deep)
add_python_test(docs/readme harness/commands/readme_test.py ${PROJECT_SOURCE_DIR}/README.md ${bin}
                TIER push)

# The schema that editors have is as the rows have it, and agrees with the program.
add_python_test(harness/large_cluster_test harness/scenario/large_cluster_test.py ${bin} TIER push)
add_tiered_test(harness/schema_test /usr/bin/python3
                ${CMAKE_CURRENT_SOURCE_DIR}/harness/scenario/schema_test.py
                $<TARGET_FILE:dunlin-sim> WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} TIER push)

# The commands of dunlin-sim that only people call.
add_python_test(harness/sim_commands_test harness/commands/sim_commands_test.py ${sim} TIER push)
add_python_test(reports/play_server_test reports/play/play_server_test.py ${sim} SYSTEM)
add_python_test(reports/tour_test reports/tour/tour_test.py ${sim})
add_python_test(harness/console_test harness/commands/console_test.py ${sim} TIER push)

# What a file demands can fail, and a second program comes to the same metrics.
add_python_test(harness/every_demand_test harness/judge/every_demand_test.py ${sim} TIER push)
add_python_test(harness/check_metrics ../scripts/checks/check-metrics ${sim} 1 6 TIER push)
add_python_test(harness/verdicts_test harness/judge/verdicts_test.py ${sim} Simulated)
add_python_test(harness/real_verdicts_test harness/judge/verdicts_test.py ${sim} Real
                TIER deep TIMED)
add_python_test(harness/check_verdicts ../scripts/checks/check-verdicts ${sim} 1 9 TIER push)
add_python_test(harness/excuses_test harness/judge/excuses_test.py ${sim} TIER push)
add_python_test(harness/procedures_test harness/faults/procedures_test.py ${sim} TIER push)
# A write in doubt, which the wiped nodes never stored, builds on the lost items of a cart.
add_python_test(harness/check_lost_cart ../scripts/checks/check-verdicts ${sim} 325 325)
add_python_test(harness/check_more_verdicts ../scripts/checks/check-verdicts ${sim} 10 60 TIER deep)
add_python_test(harness/world_model_test harness/scenario/world_model_test.py ${sim})
add_python_test(harness/measured_test harness/scenario/measured_test.py ${sim} TIER push)
add_python_test(reports/queueing_laws_test reports/queueing_laws_test.py ${sim} 1 1 TIER push)
add_tiered_test(harness/postmortems ${sim} run ${PROJECT_SOURCE_DIR}/scenarios/postmortems
                TIER push)
add_python_test(reports/compare_test reports/compare/compare_test.py ${sim} TIER push)
add_python_test(reports/closed_forms_test reports/closed_forms_test.py ${sim} 1 12 TIER push)
add_python_test(harness/objectives_test harness/sweep/objectives_test.py ${sim})
add_python_test(harness/key_figures_test harness/sweep/key_figures_test.py ${sim} TIER push)
add_python_test(harness/defaults_test harness/scenario/defaults_test.py ${sim} TIER push)
add_python_test(harness/workloads_test harness/clients/workloads_test.py ${sim} TIER push)
add_python_test(reports/answers_test reports/answers_test.py ${sim} TIER push)
add_python_test(reports/tradeoff_need_test reports/tradeoff/tradeoff_need_test.py ${sim} TIER push)

# A team's own scenarios: how they begin, what their errors advise, and what a failure leaves.
add_python_test(harness/sim_init_test harness/commands/sim_init_test.py ${sim})
add_python_test(harness/advice_test harness/scenario/advice_test.py ${sim})
add_python_test(harness/saved_failures_test harness/sweep/saved_failures_test.py ${sim} TIER push)

# Users' programs as clients. The libraries need Node.js, PHP and Go.
add_python_test(harness/programs_test harness/programs/programs_test.py ${sim} Verdicts Safety
                TIER push SYSTEM)
add_python_test(harness/program_clients_test harness/programs/programs_test.py ${sim} Clients
                Examples TIER deep TIMED)
add_python_test(harness/program_suite_test harness/programs/program_suite_test.py ${sim}
                TIER push SYSTEM)
add_python_test(harness/suite_reading_test harness/programs/suite_reading_test.py ${sim} TIER push)
add_python_test(harness/program_tracer_test harness/programs/tracer_test.py ${sim} TIER push SYSTEM)
add_python_test(harness/program_libraries_test harness/programs/program_libraries_test.py ${sim}
                TIER deep SYSTEM)
add_python_test(harness/program_hooks_test harness/programs/runner_hooks_test.py ${sim}
                TIER deep TIMED)
add_python_test(harness/resent_writes_test harness/programs/resent_writes_test.py ${sim} TIER deep)

# Scenarios on real nodes, as people run them.
add_python_test(harness/real_command_test harness/real/real_command_test.py ${bin} TIER push TIMED)

# A key through hundreds of restarts.
add_python_test(harness/many_restarts_test harness/run/many_restarts_test.py ${sim} TIER push)

# Long runs: their progress, a lack of memory, and the work that they take under valgrind.
add_python_test(harness/long_runs_telling_test harness/run/long_runs_test.py ${sim} Telling)
add_python_test(harness/long_runs_work_test harness/run/long_runs_test.py ${sim} Work TIER deep)

# One sick node, with each procedure, keyspace and load.
add_python_test(harness/sick_node_test harness/run/sick_node_test.py ${sim} TIER deep)

# The search, as people call it.
add_python_test(harness/explore_command_test harness/explore/explore_command_test.py ${sim}
                TIER push)

# The simulator takes its cluster from the file of a real node.
add_python_test(harness/real_cluster_file_test harness/scenario/real_cluster_file_test.py ${bin}
                ${PROJECT_SOURCE_DIR}/docs/deploy.md TIER push SYSTEM)

# What each release has stored opens whole, and its nodes are recognized.
# The deep test has the clusters that were still at a version older than their release.
add_python_test(releases/open_directories_test releases/open_directories_test.py ${dunlin} -k
                Raised_ TIER push TIMED)
add_python_test(releases/restore_backups_test releases/open_directories_test.py ${dunlin}
                -k *.Raised_*backup*)
add_python_test(releases/open_unraised_directories_test releases/open_directories_test.py ${dunlin}
                -k Unraised_ TIER deep TIMED)
add_python_test(releases/migration_test releases/migration_test.py ${dunlin} TIER push)
add_library(crash_at MODULE server/preload/crash_at.c)
target_compile_definitions(crash_at PRIVATE _GNU_SOURCE)
add_python_test(releases/migration_crash_test releases/migration_crash_test.py ${dunlin}
                $<TARGET_FILE:crash_at> PowerCut TIER push)
add_python_test(releases/migration_kill_test releases/migration_crash_test.py ${dunlin}
                $<TARGET_FILE:crash_at> Kill TIER deep)
add_python_test(server/repeated_commands_test server/tools/repeated_commands_test.py ${dunlin}
                $<TARGET_FILE:crash_at> TIER push)
add_python_test(releases/other_version_test releases/other_version_test.py ${dunlin})
add_python_test(harness/failure_rules_test releases/failure_rules_test.py TIER push)

# From the last two releases, which the test builds from their commits.
add_python_test(releases/rolling_upgrade_test releases/rolling_upgrade_test.py ${dunlin}
                ${PROJECT_BINARY_DIR}/old_program TIER deep COST 2000)
set_tests_properties(releases/rolling_upgrade_test PROPERTIES SKIP_RETURN_CODE 77)

# The help of both programs. Its examples need redis-server, and one of them real time.
add_python_test(server/help_test server/tools/help_test.py ${dunlin} Guidance)
add_python_test(server/help_examples_test server/tools/help_test.py ${dunlin} Examples
                SimulatorExamples TIER deep TIMED)

# What the files of a stopped node tell.
add_python_test(server/node_files_test server/tools/node_files_test.py ${dunlin})

# Backup, restore, moves, import and export on real processes. Only the deep one needs redis-server.
add_python_test(server/backup_test server/tools/backup_test.py ${dunlin} Backup COST 2000)
add_python_test(server/backup_missing_data_test server/tools/backup_test.py ${dunlin} MissingData
                TIER push)
add_python_test(server/backup_members_down_test server/tools/backup_test.py ${dunlin} MembersDown
                TIER push)
add_python_test(server/backup_costs_test server/tools/backup_costs_test.py ${dunlin} TIER push)
add_python_test(releases/templates_test releases/templates_test.py ${dunlin})
add_python_test(server/secrets_test server/tools/secrets_test.py ${dunlin})
add_python_test(server/every_master_test server/tools/every_master_test.py ${dunlin})
add_python_test(server/refusals_test server/tools/refusals_test.py ${dunlin} Nodes)
add_python_test(server/refusals_phpredis_test server/tools/refusals_test.py ${dunlin} Phpredis
                TIER deep)
add_python_test(server/key_copies_test server/tools/key_copies_test.py ${dunlin})
add_python_test(server/dead_node_test server/tools/dead_node_test.py ${dunlin})
add_python_test(server/consensus_test server/tools/consensus_test.py ${dunlin})
add_python_test(server/types_test server/tools/types_test.py ${dunlin} Nodes)
add_python_test(server/types_from_redis_test server/tools/types_test.py ${dunlin} FromRedis
                TIER deep)
add_python_test(server/lock_keyspace_test server/tools/lock_keyspace_test.py ${dunlin})
add_python_test(server/keyspace_edits_test server/tools/keyspace_edits_test.py ${dunlin})
add_python_test(server/databases_test server/tools/databases_test.py ${dunlin})
add_python_test(server/lost_keys_test server/tools/lost_keys_test.py ${dunlin} TIER push)
add_python_test(server/wrong_clock_test server/tools/wrong_clock_test.py ${dunlin})
add_python_test(server/losses_test server/tools/losses_test.py ${dunlin} TIER push)
add_python_test(server/lost_region_test server/tools/lost_region_test.py ${dunlin})
add_python_test(server/old_disks_test server/tools/old_disks_test.py ${dunlin})
add_library(failing_files MODULE server/preload/failing_files.c)
target_compile_definitions(failing_files PRIVATE _GNU_SOURCE)
add_python_test(server/disk_faults_test server/tools/disk_faults_test.py ${dunlin}
                $<TARGET_FILE:failing_files> 1/15 TIER push)
add_python_test(server/read_threads_test server/tools/read_threads_test.py
                $<TARGET_FILE:dunlin_faulty>)
add_python_test(server/safe_restore_test server/tools/safe_restore_test.py ${dunlin})
add_python_test(server/operator_access_test server/tools/operator_access_test.py ${dunlin})
add_python_test(server/buffer_limits_test server/tools/buffer_limits_test.py ${dunlin})
add_python_test(server/founding_test server/tools/founding_test.py ${dunlin})
add_python_test(server/closed_handshakes_test server/tools/closed_handshakes_test.py ${dunlin})
add_python_test(server/oversights_test server/tools/oversights_test.py ${dunlin})
add_python_test(server/repair_status_test server/tools/repair_status_test.py ${dunlin} TIER push)
add_python_test(server/wrong_tree_test server/tools/wrong_tree_test.py ${dunlin}
                $<TARGET_FILE:dunlin_lose_keys>)
add_python_test(server/similar_values_test server/tools/similar_values_test.py ${dunlin})
add_python_test(server/large_values_test server/tools/large_values_test.py ${dunlin} RACES)
# A sanitizer has its own heap.
if(NOT DUNLIN_SANITIZE AND NOT DUNLIN_SANITIZE_THREADS)
    add_python_test(server/refused_memory_test server/tools/refused_memory_test.py ${dunlin})
    add_python_test(server/mixed_sizes_test server/tools/mixed_sizes_test.py ${dunlin} TIER push)
endif()
add_python_test(server/identity_test server/tools/identity_test.py ${dunlin} COST 2000)
add_python_test(server/import_export_test server/tools/import_export_test.py ${dunlin} Files)
add_python_test(server/stored_keys_test server/tools/stored_keys_test.py ${dunlin})
add_python_test(server/import_redis_test server/tools/import_export_test.py ${dunlin} Redis
                TIER push UNSANITIZED)
add_python_test(server/tls_files_test server/tools/tls_test.py ${dunlin} Files)
add_python_test(server/tls_clients_test server/tools/tls_test.py ${dunlin} Clients)
add_python_test(server/tls_peers_test server/tools/tls_test.py ${dunlin} Peers)
add_python_test(server/tls_others_test server/tools/tls_test.py ${dunlin} Others TIER deep)
add_python_test(server/holdups_test server/tools/holdups_test.py ${dunlin} Readers)
# A crowd must finish its handshakes within the node's 10 seconds for a login.
add_python_test(server/reconnects_test server/tools/holdups_test.py ${dunlin} Reconnects
                ReconnectsWithAThread TIER push TIMED)
add_python_test(server/recording_test server/tools/recording_test.py ${dunlin} ${sim} TIER push)
add_python_test(server/tls_rotation_test server/tools/tls_rotation_test.py ${dunlin} TIER push)
# Beside a real redis-server: random commands, and the libraries of applications.
foreach(name like_redis_test types_like_redis_test applications_test limiters_test
        pipeline_pairs_test)
    add_python_test(server/${name} server/tools/${name}.py ${dunlin} TIER deep COST 2000)
endforeach()
foreach(name frameworks_test failover_test lock_libraries_test)
    add_python_test(server/${name} server/tools/${name}.py ${dunlin} TIER deep TIMED)
endforeach()
# The manual's client program, which needs redis-py.
add_python_test(docs/example_client server/tools/example_client_test.py ${dunlin} TIER deep SYSTEM)
add_python_test(server/many_nodes_test server/tools/many_nodes_test.py ${dunlin} TIER push)
add_python_test(server/data_centres_test server/tools/data_centres_test.py ${dunlin})
add_python_test(server/regional_keyspaces_test server/tools/regional_keyspaces_test.py ${dunlin})
add_python_test(server/auto_commit_test server/tools/auto_commit_test.py ${dunlin})
add_python_test(server/join_test server/tools/join_test.py ${dunlin} TIER push)
add_python_test(server/hosts_files_test server/tools/hosts_test.py ${dunlin} Files)
add_python_test(server/hosts_test server/tools/hosts_test.py ${dunlin} Running TIER deep COST 2000)
add_python_test(server/topology_procedures_test server/tools/runbook_test.py ${dunlin} Topology
                TIER deep TIMED)
add_python_test(server/runbook_procedures_test server/tools/runbook_test.py ${dunlin} Runbook
                TIER deep TIMED)
add_python_test(server/drills ../scripts/bench/drills.py ${bin} --size 5 --rate 200 --outage 3
                --patience 300 TIER deep TIMED)
add_python_test(server/health_test server/tools/health_test.py ${dunlin} TIER push)
add_python_test(server/long_outage_test server/tools/long_outage_test.py ${dunlin})
add_python_test(server/log_test server/tools/log_test.py ${dunlin})

# The StatefulSet's commands as local processes, and the alert rules.
add_python_test(server/kubernetes_manifest_test server/tools/kubernetes_test.py
                $<TARGET_FILE:dunlin_other_host> Manifest TIER push)
add_python_test(server/kubernetes_founders_test server/tools/kubernetes_test.py
                $<TARGET_FILE:dunlin_other_host> Founders TIER push COST 2000)
add_python_test(server/kubernetes_scaling_test server/tools/kubernetes_test.py
                $<TARGET_FILE:dunlin_other_host> Scaling TIER push COST 2000)
add_python_test(server/kubernetes_tls_test server/tools/kubernetes_test.py
                $<TARGET_FILE:dunlin_other_host> Tls TIER push)
add_python_test(server/alerts_test server/tools/alerts_test.py ${dunlin} Rules)
add_python_test(server/alerts_prometheus_test server/tools/alerts_test.py ${dunlin} Prometheus
                TIER deep)

# The metrics port, and the manual's table of metrics. The deep one needs promtool and redis-py.
add_python_test(server/metrics_test server/tools/metrics_test.py ${dunlin} Port)
add_python_test(server/metrics_programs_test server/tools/metrics_test.py ${dunlin} OtherPrograms
                TIER deep)

# No key of a scenario is read and then forgotten. That takes hundreds of runs, and minutes with
# sanitizers.
if(NOT CMAKE_BUILD_TYPE STREQUAL Debug)
    add_python_test(harness/keys_matter_test harness/scenario/keys_matter_test.py ${sim} TIER deep)
endif()

# The library as it is installed.
add_tiered_test(library/check_install ${CMAKE_CURRENT_SOURCE_DIR}/library/check_install.sh
                ${PROJECT_BINARY_DIR} ${CMAKE_C_COMPILER})
add_tiered_test(library/check_exports ${CMAKE_CURRENT_SOURCE_DIR}/library/check_exports.sh
                $<TARGET_FILE:dunlin_shared_library>)

include(install/install_tests.cmake)
include(io_threads.cmake)
include(checks.cmake)

if(DUNLIN_FUZZ)
    add_subdirectory(fuzz)
endif()
