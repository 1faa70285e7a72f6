# The daemon writes recordings, and the simulator reads them.
file(GLOB RECORDING_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.c)
add_library(dunlin_recording STATIC ${RECORDING_SOURCES})
target_compile_definitions(dunlin_recording PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_recording PUBLIC dunlin_config dunlin_node dunlin_release)
target_link_libraries(dunlin_server PUBLIC dunlin_recording)
target_link_libraries(dunlin_harness PUBLIC dunlin_recording)
