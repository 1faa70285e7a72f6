# Tests of real processes that run twice on any machine: without I/O threads, and with some. The
# step `threads` of scripts/test runs those with the label `races` under the thread sanitizer.
function(add_test_with_threads name threads)
    set_property(TEST server/${name} APPEND PROPERTY ENVIRONMENT DUNLIN_IO_THREADS=0)
    add_test(NAME server/${name}_with_threads COMMAND ${ARGN}
             WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
    set_tests_properties(server/${name}_with_threads
                         PROPERTIES ENVIRONMENT DUNLIN_IO_THREADS=${threads} LABELS long)
endfunction()

foreach(name connections_test descriptors_test greedy_clients_test names_test
        signals_test stop_under_load_test suspended_machine_test)
    add_test_with_threads(${name} 2 ${name})
endforeach()
set(run_tools_test /usr/bin/python3 -B)
set(tools ${CMAKE_CURRENT_SOURCE_DIR}/server/tools)
add_test_with_threads(tls_peers_test 2 ${run_tools_test} ${tools}/tls_test.py ${dunlin} Peers)
add_test_with_threads(tls_rotation_test 2 ${run_tools_test} ${tools}/tls_rotation_test.py ${dunlin})
add_test_with_threads(recording_test 2 ${run_tools_test} ${tools}/recording_test.py ${dunlin}
                      $<TARGET_FILE:dunlin-sim>)
# These take a reply on one connection as proof that another was read, which holds within a thread.
add_test_with_threads(half_closed_test 1 half_closed_test)
add_test_with_threads(tls_clients_test 1 ${run_tools_test} ${tools}/tls_test.py ${dunlin} Clients)

set_property(TEST server/io_threads_test server/half_closed_test_with_threads
             server/stop_under_load_test_with_threads server/greedy_clients_test_with_threads
             server/tls_clients_test_with_threads server/tls_peers_test_with_threads
             APPEND PROPERTY LABELS races)
