# Adds a test to its tier. docs/internals/testing.md says what each tier is for.
#
#     add_tiered_test(NAME COMMAND... [TIER push|deep] [TRAIT...] [COST n] [WORKING_DIRECTORY d])
#
# Without TIER, the test is a quick one. The tier and the traits become labels, by which
# scripts/test chooses tests:
#
#     SYSTEM        uses sockets, the disk, the wall clock or an installation, as all tests in the
#                   folders of SYSTEM_TESTS do
#     TIMED         needs short timers or the shipped ones, so it runs alone, before the long tests
#     RACES         also runs under the thread sanitizer
#     SANITIZED     a deep test that also runs under the other sanitizers
#     UNSANITIZED   another test that does not
set(SYSTEM_TESTS "^(server|releases|install|library)/")

function(add_tiered_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "SYSTEM;TIMED;RACES;SANITIZED;UNSANITIZED"
                          "TIER;COST;WORKING_DIRECTORY" "")
    if(NOT "${test_TIER}" MATCHES "^(push|deep)?$")
        message(FATAL_ERROR "${name}: the tier is '${test_TIER}', and must be push or deep")
    elseif(test_TIMED AND NOT test_TIER)
        message(FATAL_ERROR "${name}: quick tests must pass on a busy machine, so none is TIMED")
    endif()
    add_test(NAME ${name} COMMAND ${test_UNPARSED_ARGUMENTS}
             WORKING_DIRECTORY "${test_WORKING_DIRECTORY}")

    set(labels ${test_TIER})
    if(test_SYSTEM OR test_TIMED OR name MATCHES "${SYSTEM_TESTS}")
        list(APPEND labels system)
    endif()
    if(test_RACES)
        list(APPEND labels races)
    endif()
    if(test_UNSANITIZED OR (test_TIER STREQUAL "deep" AND NOT test_SANITIZED))
        list(APPEND labels unsanitized)
    endif()
    if(test_TIMED)
        list(APPEND labels timed)
        set_tests_properties(${name} PROPERTIES RUN_SERIAL ON COST 10000)
    elseif(test_COST)
        set_tests_properties(${name} PROPERTIES COST ${test_COST})
    elseif(name MATCHES "^(server|releases|install|docs)/")
        # A test that waits for real processes must not start last, with nothing to run beside it.
        set_tests_properties(${name} PROPERTIES COST 1500)
    endif()
    set_tests_properties(${name} PROPERTIES LABELS "${labels}")
endfunction()

# The script's path begins in this folder. Its arguments, the tier and the traits follow.
function(add_python_test name script)
    add_tiered_test(${name} /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
endfunction()

# A test in C is added by its file's name, so the file states the rest: /* TIER push TIMED */
function(read_tier source variable)
    file(STRINGS ${source} line REGEX "^/\\* TIER .* \\*/$")
    string(REGEX REPLACE "^/\\* | \\*/$|TIER quick" "" words "${line}")
    separate_arguments(words)
    set(${variable} ${words} PARENT_SCOPE)
endfunction()
