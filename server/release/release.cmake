# Version and commit for both programs. A new commit recompiles two lines, and relinks only these.
add_library(dunlin_release STATIC ${CMAKE_CURRENT_LIST_DIR}/release.c)
target_link_libraries(dunlin_release PUBLIC dunlin_base)
target_link_libraries(dunlin_server PUBLIC dunlin_release)
target_link_libraries(dunlin_harness PUBLIC dunlin_release)

set(commit_source ${PROJECT_BINARY_DIR}/release_commit.c)
add_custom_target(dunlin_find_commit BYPRODUCTS ${commit_source} COMMENT "Looking up the commit"
                  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D SOURCE=${commit_source}
                          -D VERSION=${PROJECT_VERSION} -P ${CMAKE_CURRENT_LIST_DIR}/commit.cmake
                  VERBATIM)
add_library(dunlin_commit OBJECT ${commit_source})
add_dependencies(dunlin_commit dunlin_find_commit)
foreach(program dunlin dunlin-sim)
    target_link_libraries(${program} PRIVATE dunlin_commit dunlin_release)
endforeach()
