# The sweeps of scripts/test. They only compute, so they start first and at a low priority,
# and use the processors while other tests wait. Each has a job for every processor, so the sweeps
# take turns. Their length depends on TEST_SEEDS and on what else runs, hence the long timeout.
function(add_check name)
    add_tiered_test(checks/${name} nice ${ARGN} COST 5000 WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(checks/${name} PROPERTIES TIMEOUT 86400)
endfunction()

function(add_sweep name)
    add_check(${name} scripts/checks/simulate ${sim} ${name} ${ARGN})
    set_tests_properties(checks/${name} PROPERTIES RESOURCE_LOCK sweep)
endfunction()

add_sweep(cases)
add_sweep(open TIER push)
# Sanitizers would make the other sweeps too slow.
if(NOT DUNLIN_SANITIZE AND NOT DUNLIN_SANITIZE_THREADS)
    add_sweep(search 300 TIER deep)
    add_check(judged scripts/checks/check-judged ${sim} TIER push)
    add_sweep(drawn 1..50 TIER push)
    add_check(more_drawn scripts/checks/simulate ${sim} drawn 51..200 TIER deep)
    add_sweep(sample 1/8)
    add_sweep(scenarios 20000 4 TIER push)
    add_check(cases_name_proofs scripts/mutation/prove-cases --names scenarios/cases
              scenarios/real/lone_node_killed.yaml)
    # A bug for each main mechanism. A link with whole-program optimization would take too long.
    if(CMAKE_GENERATOR STREQUAL "Ninja" AND NOT DUNLIN_WHOLE_PROGRAM AND NOT DUNLIN_COVERAGE)
        add_check(planted_bugs scripts/mutation/prove-cases --build ${PROJECT_BINARY_DIR} --jobs 1
                  --scenarios 1/1 --seeds 1..12 sync_does_nothing hint_goes_to_another_key
                  trees_never_differ replica_answers_nothing missing_copy_is_not_back_in_time
                  missing_copy_before_a_move)
    endif()
endif()
