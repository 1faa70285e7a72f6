# The sweeps of scripts/test. They only compute, so they start first and at a low priority,
# and use the processors while other tests wait. Each has a job for every processor, so the sweeps
# take turns. Their length depends on TEST_SEEDS and on what else runs, hence the long timeout.
function(add_check name)
    add_test(NAME checks/${name} COMMAND nice ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(checks/${name} PROPERTIES COST 5000 TIMEOUT 86400)
endfunction()

function(add_sweep name)
    add_check(${name} scripts/checks/simulate $<TARGET_FILE:dunlin-sim> ${name} ${ARGN})
    set_tests_properties(checks/${name} PROPERTIES RESOURCE_LOCK sweep)
endfunction()

add_sweep(cases)
add_sweep(open)
# Sanitizers would make the other sweeps too slow.
if(NOT DUNLIN_SANITIZE AND NOT DUNLIN_SANITIZE_THREADS)
    add_sweep(search 300)
    add_check(judged scripts/checks/check-judged $<TARGET_FILE:dunlin-sim>)
    add_sweep(drawn 1..50)
    add_check(more_drawn scripts/checks/simulate ${sim} drawn 51..200)
    set_tests_properties(checks/search checks/judged checks/more_drawn PROPERTIES LABELS deep)
    add_sweep(sample 1/8)
    add_sweep(scenarios 20000 4)
    add_check(planted_bugs_apply scripts/mutation/check-planted-bugs --apply)
    add_check(cases_name_proofs scripts/mutation/prove-cases --names --jobs 1)
endif()

# Long sweeps in memory. They are left to the deep tests, and under sanitizers they rotate.
set_tests_properties(cluster/agreement_chaos_test store/every_bit_test store/store_fault_test
                     harness/draft_test harness/faults_meet_test harness/likelihood_test
                     harness/scenario_choices_test harness/shrink_levers_test
                     harness/written_faults_test reports/tradeoff_test PROPERTIES LABELS long)
set_tests_properties(node/more_interleavings_test PROPERTIES LABELS deep)
target_compile_options(loss_histories_test PRIVATE -O2) # it runs far longer than it compiles

# A test that waits for real processes must not start last, when nothing is left to run beside it.
get_property(names DIRECTORY PROPERTY TESTS)
list(FILTER names INCLUDE REGEX "^(server|releases|install|docs)/")
foreach(name ${names})
    get_test_property(${name} COST cost)
    if(NOT cost)
        set_tests_properties(${name} PROPERTIES COST 1500)
    endif()
endforeach()
set_tests_properties(server/cluster_change_test PROPERTIES COST 2000 LABELS long)
