# Files in YAML that people write: the daemon's configuration, and the scenarios of the harness.
# With them, the writers that quote users' text, and the reader of options.
file(GLOB CONFIG_SOURCES CONFIGURE_DEPENDS text/*.c options/*.c yaml/*.c)
add_library(dunlin_config STATIC ${CONFIG_SOURCES})
target_compile_definitions(dunlin_config PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_config PUBLIC dunlin_base PkgConfig::CYAML PkgConfig::YAML
                      PkgConfig::JANSSON PkgConfig::NETTLE PkgConfig::UTF8PROC m)

pkg_check_modules(HTTP REQUIRED IMPORTED_TARGET libmicrohttpd)
pkg_check_modules(TLS REQUIRED IMPORTED_TARGET libssl>=3 libcrypto>=3)

# TLS as a transform of bytes, which the clients of real runs use too.
set(TLS_SOURCES tls_context.c tls_session.c)
list(TRANSFORM TLS_SOURCES PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/tls/)
add_library(dunlin_tls STATIC ${TLS_SOURCES})
target_compile_definitions(dunlin_tls PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_tls PUBLIC dunlin_config PkgConfig::TLS)

# What operators do to a cluster, as state machines. The commands and the simulator drive them.
file(GLOB_RECURSE PROCEDURE_SOURCES CONFIGURE_DEPENDS procedures/*.c plan/*.c)
add_library(dunlin_procedures STATIC ${PROCEDURE_SOURCES})
target_compile_definitions(dunlin_procedures PUBLIC _GNU_SOURCE)
target_link_libraries(dunlin_procedures PUBLIC dunlin_config dunlin_node PkgConfig::HIREDIS)
# A local variable loses its value at an AWAIT(), so none may be initialized just before one.
target_compile_options(dunlin_procedures PRIVATE -Wjump-misses-init)

# The server library (everything but main) and the command dunlin.
file(GLOB SERVER_SOURCES CONFIGURE_DEPENDS offline/*.c log/*.c tls/*.c client/*.c
     daemon/*.c daemon/*/*.c tools/*.c tools/store/*.c tools/cluster/*.c tools/cluster/*/*.c
     tools/backup/*.c)
list(REMOVE_ITEM SERVER_SOURCES ${TLS_SOURCES})
add_library(dunlin_server STATIC ${SERVER_SOURCES})
target_compile_definitions(dunlin_server PUBLIC _GNU_SOURCE)
optimize_lightly(daemon/config daemon/join plan procedures tools/cluster)
target_link_libraries(dunlin_server PUBLIC dunlin_procedures dunlin_blocking_store
                      PkgConfig::UV PkgConfig::HIREDIS PkgConfig::HTTP dunlin_tls m)

add_executable(dunlin main.c)
target_link_libraries(dunlin PRIVATE dunlin_server)
set_target_properties(dunlin PROPERTIES WHOLE_PROGRAM ON)
