# Dunlin: one library per floor of the engine, the simulator and its harness, the server, the tests.
cmake_minimum_required(VERSION 4.4)
project(dunlin VERSION 0.10.0 LANGUAGES C)

if(NOT (CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 16 OR
        CMAKE_C_COMPILER_ID STREQUAL "Clang" AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 22))
    message(FATAL_ERROR "Dunlin needs GCC 16 or clang 22, and ${CMAKE_C_COMPILER} is "
                        "${CMAKE_C_COMPILER_ID} ${CMAKE_C_COMPILER_VERSION}: see docs/platforms.md")
endif()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release)
endif()
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

find_package(PkgConfig REQUIRED)
if(PROJECT_IS_TOP_LEVEL)
    pkg_check_modules(CMOCKA QUIET cmocka)
endif()

# A project that includes this one gets the library alone, and needs only its dependencies.
include(CMakeDependentOption)
option(DUNLIN_PROGRAMS "Build dunlin and dunlin-sim beside the library" ${PROJECT_IS_TOP_LEVEL})
cmake_dependent_option(DUNLIN_TESTS "Build the tests and benchmarks (needs cmocka)"
                       "${CMOCKA_FOUND}" DUNLIN_PROGRAMS OFF)
option(DUNLIN_WERROR "Treat compiler warnings as errors" OFF)
option(DUNLIN_SANITIZE "Build with the address and undefined-behaviour sanitizers" OFF)
option(DUNLIN_SANITIZE_THREADS "Build with the thread sanitizer" OFF)
option(DUNLIN_COVERAGE "Count which lines and branches of the engine run (gcc)" OFF)
option(DUNLIN_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(DUNLIN_WHOLE_PROGRAM "Optimize dunlin and dunlin-sim across files (gcc)" ON)
option(DUNLIN_CHECK_EACH_STEP "An optimized simulator checks the rooms after each step too" OFF)
option(DUNLIN_QUICK_BUILD "Build sooner: optimize commands and reports less" OFF)
set(DUNLIN_PROFILE "" CACHE STRING "generate or use a profile (gcc; scripts/package)")

add_compile_options(-Wall -Wextra -Wpedantic -Wswitch-enum -Wconversion -Wshadow
                    $<$<BOOL:${DUNLIN_WERROR}>:-Werror> -fno-strict-aliasing -ffp-contract=off)
# Integer constants are enumerators here, and clang warns of each in a floating-point formula.
if(CMAKE_C_COMPILER_ID MATCHES "Clang")
    add_compile_options(-Wno-enum-float-conversion)
endif()
# Events, effects and messages are unions. With this, an initializer of one member clears the rest
# of the union, as it does with clang, so that no run depends on what the stack held before.
if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-fzero-init-padding-bits=unions)
endif()
if(DUNLIN_SANITIZE)
    add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all
                        -fno-omit-frame-pointer)
    add_link_options(-fsanitize=address,undefined)
endif()
if(DUNLIN_SANITIZE_THREADS)
    add_compile_options(-fsanitize=thread -fno-omit-frame-pointer)
    add_link_options(-fsanitize=thread)
endif()
# gcc counts branches before it optimizes across files, so the profile fits both kinds of build.
if(DUNLIN_PROFILE STREQUAL "generate")
    set(DUNLIN_WHOLE_PROGRAM OFF)
endif()
# gcc clears and copies larger structs with string instructions, which are slow to start.
if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    set(NO_STRING_INSTRUCTIONS -mstringop-strategy=libcall)
endif()
# Both programs need a fifth less processor time with this, and half a minute to link. The objects
# hold machine code as well, so that all other programs link as quickly as ever.
if(DUNLIN_WHOLE_PROGRAM AND DUNLIN_PROGRAMS AND CMAKE_C_COMPILER_ID STREQUAL "GNU" AND
   CMAKE_BUILD_TYPE STREQUAL "Release")
    add_compile_options(-flto=auto -ffat-lto-objects)
    add_link_options($<IF:$<BOOL:$<TARGET_PROPERTY:WHOLE_PROGRAM>>,-flto=auto,-fno-lto>)
    add_compile_options(${NO_STRING_INSTRUCTIONS})
elseif(DUNLIN_TESTS AND CMAKE_C_COMPILER_ID STREQUAL "GNU" AND NOT DUNLIN_SANITIZE_THREADS AND
       NOT CMAKE_EXE_LINKER_FLAGS MATCHES "-fuse-ld")
    # The tests are hundreds of programs, which gold links faster. Newer systems do not have it.
    include(CheckLinkerFlag)
    check_linker_flag(C -fuse-ld=gold DUNLIN_HAS_GOLD)
    if(DUNLIN_HAS_GOLD)
        string(APPEND CMAKE_EXE_LINKER_FLAGS " -fuse-ld=gold")
    endif()
endif()
# gcc spends 4 % of its time on the order of instructions, which processors change anyway.
if(DUNLIN_QUICK_BUILD AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-fno-schedule-insns2)
endif()
include_directories(${PROJECT_SOURCE_DIR})

# For commands, readers of settings and reports: to optimize them takes longer than the demo and
# the tests spend in them. The arguments are folders, with all that is below them.
function(optimize_lightly)
    if(DUNLIN_QUICK_BUILD)
        list(TRANSFORM ARGN APPEND /*.c)
        file(GLOB_RECURSE sources ${ARGN})
        set_property(SOURCE ${sources} APPEND PROPERTY COMPILE_OPTIONS -Og)
    endif()
endfunction()

pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)

# The engine's floors, lowest first; each may use only the floors before it (checked by
# tests/purity).
file(GLOB BASE_SOURCES CONFIGURE_DEPENDS engine/base/*.c)
add_library(dunlin_base STATIC ${BASE_SOURCES})
target_link_libraries(dunlin_base PUBLIC PkgConfig::XXHASH)

file(GLOB_RECURSE DATA_SOURCES CONFIGURE_DEPENDS engine/data/*.c)
# Context tokens need nettle, and the store as a library does not, so they go with the replies.
set(CONTEXT_SOURCE ${PROJECT_SOURCE_DIR}/engine/data/object/context.c)
list(REMOVE_ITEM DATA_SOURCES ${CONTEXT_SOURCE})
add_library(dunlin_data STATIC ${DATA_SOURCES})
target_link_libraries(dunlin_data PUBLIC dunlin_base)

file(GLOB_RECURSE STORE_SOURCES CONFIGURE_DEPENDS engine/store/*.c)
add_library(dunlin_store STATIC ${STORE_SOURCES})
target_link_libraries(dunlin_store PUBLIC dunlin_data PkgConfig::LZ4 PkgConfig::ZSTD)

include(server/library/library.cmake)
if(NOT DUNLIN_PROGRAMS)
    return()
endif()

pkg_check_modules(CYAML REQUIRED IMPORTED_TARGET libcyaml)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson>=2.14)
pkg_check_modules(UV REQUIRED IMPORTED_TARGET libuv)
pkg_check_modules(HIREDIS REQUIRED IMPORTED_TARGET hiredis)
pkg_check_modules(NETTLE REQUIRED IMPORTED_TARGET nettle)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
# Distributions give Lua 5.1 different names, and a plain `lua` is usually a later version.
pkg_search_module(LUA REQUIRED IMPORTED_TARGET lua5.1 lua-5.1 lua51 lua=5.1.5)

file(GLOB PLACEMENT_SOURCES CONFIGURE_DEPENDS engine/placement/*.c)
add_library(dunlin_placement STATIC ${PLACEMENT_SOURCES})
target_link_libraries(dunlin_placement PUBLIC dunlin_data)

file(GLOB_RECURSE CLUSTER_SOURCES CONFIGURE_DEPENDS engine/cluster/*.c)
add_library(dunlin_cluster STATIC ${CLUSTER_SOURCES})
target_link_libraries(dunlin_cluster PUBLIC dunlin_placement)

# Replies and the text of scripts: what both the commands and the host's Lua need.
set(RESP_SOURCES resp.c script_source.c words.c)
list(TRANSFORM RESP_SOURCES PREPEND ${PROJECT_SOURCE_DIR}/engine/redis/)
add_library(dunlin_resp STATIC ${RESP_SOURCES} ${CONTEXT_SOURCE})
target_link_libraries(dunlin_resp PUBLIC dunlin_data PkgConfig::NETTLE)

file(GLOB REDIS_SOURCES CONFIGURE_DEPENDS engine/redis/*.c)
list(REMOVE_ITEM REDIS_SOURCES ${RESP_SOURCES})
add_library(dunlin_redis STATIC ${REDIS_SOURCES})
target_link_libraries(dunlin_redis PUBLIC dunlin_lua)

# What every host lends the engine for scripts (engine/redis/script_host.h).
file(GLOB LUA_SOURCES CONFIGURE_DEPENDS server/lua/*.c)
add_library(dunlin_lua STATIC ${LUA_SOURCES})
target_compile_definitions(dunlin_lua PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_lua PUBLIC dunlin_resp PRIVATE PkgConfig::LUA m)

file(GLOB_RECURSE NODE_SOURCES CONFIGURE_DEPENDS engine/node/*.c)
add_library(dunlin_node STATIC ${NODE_SOURCES})
target_link_libraries(dunlin_node PUBLIC dunlin_cluster dunlin_redis dunlin_store PkgConfig::NETTLE
                      PkgConfig::UTF8PROC)
# Every request clears several messages, so all builds of these two do that quickly.
target_compile_options(dunlin_cluster PRIVATE ${NO_STRING_INSTRUCTIONS})
target_compile_options(dunlin_node PRIVATE ${NO_STRING_INSTRUCTIONS})

if(DUNLIN_COVERAGE)
    foreach(floor base data store placement cluster resp redis node)
        target_compile_options(dunlin_${floor} PRIVATE --coverage -O1 -fno-inline -Wno-error)
    endforeach()
endif()
if(DUNLIN_COVERAGE OR DUNLIN_PROFILE STREQUAL "generate")
    target_sources(dunlin_base PRIVATE tests/support/counted_exit.c)
    target_link_options(dunlin_base INTERFACE --coverage -Wl,--wrap=_exit,-u,__wrap__exit)
endif()

file(GLOB_RECURSE SIM_SOURCES CONFIGURE_DEPENDS sim/*.c)
add_library(dunlin_world STATIC ${SIM_SOURCES})
target_link_libraries(dunlin_world PUBLIC dunlin_node)

add_subdirectory(harness)
add_subdirectory(server)
include(server/release/release.cmake)
include(server/recording/recording.cmake)
include(server/packaging/install.cmake)
include(server/packaging/profile.cmake)

if(DUNLIN_TESTS)
    pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)
    enable_testing()
    add_subdirectory(tests)
endif()
