# Tests of real processes that run twice on any machine: without I/O threads, and with some.
function(add_test_with_threads name threads)
    set_property(TEST server/${name} APPEND PROPERTY ENVIRONMENT DUNLIN_IO_THREADS=0)
    add_tiered_test(server/${name}_with_threads ${ARGN} TIER deep SANITIZED
                    WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
    set_tests_properties(server/${name}_with_threads
                         PROPERTIES ENVIRONMENT DUNLIN_IO_THREADS=${threads})
endfunction()

foreach(name connections_test names_test signals_test)
    add_test_with_threads(${name} 2 ${name})
endforeach()
foreach(name descriptors_test suspended_machine_test)
    add_test_with_threads(${name} 2 ${name} TIMED)
endforeach()
foreach(name greedy_clients_test stop_under_load_test)
    add_test_with_threads(${name} 2 ${name} RACES)
endforeach()
set(python /usr/bin/python3 -B)
set(tools ${CMAKE_CURRENT_SOURCE_DIR}/server/tools)
add_test_with_threads(tls_peers_test 2 ${python} ${tools}/tls_test.py ${dunlin} Peers RACES)
add_test_with_threads(tls_rotation_test 2 ${python} ${tools}/tls_rotation_test.py ${dunlin})
add_test_with_threads(recording_test 2 ${python} ${tools}/recording_test.py ${dunlin} ${sim})
# These take a reply on one connection as proof that another was read, which holds within a thread.
add_test_with_threads(half_closed_test 1 half_closed_test RACES)
add_test_with_threads(tls_clients_test 1 ${python} ${tools}/tls_test.py ${dunlin} Clients RACES)
