# The store as a library for other programs: an archive and a shared library of the same objects,
# headers, a pkg-config file, and the CMake targets dunlin::store and dunlin::store_shared.
#   cmake --install build/release --prefix /usr/local --component library
include(GNUInstallDirs)

# A store on a real directory as a library, for programs that have no event loop.
find_package(Threads REQUIRED)
file(GLOB BLOCKING_STORE_SOURCES CONFIGURE_DEPENDS server/check_failed.c server/last_words.c
     server/files/*.c server/memory/*.c server/library/*.c)
add_library(dunlin_blocking_store STATIC ${BLOCKING_STORE_SOURCES})
target_compile_definitions(dunlin_blocking_store PUBLIC _GNU_SOURCE)
# The engine's archives come later on the linker's line and need these functions of this one.
target_link_options(dunlin_blocking_store
                    PUBLIC -Wl,-u,host_memory_allocate -Wl,-u,host_check_failed)
target_link_libraries(dunlin_blocking_store PUBLIC dunlin_store Threads::Threads)

# Compiled once, for the daemon too: with -fno-semantic-interposition the compiler inlines and calls
# as it does in code for a program, so the daemon's machine code stays the same (but for a few
# instructions in host_memory.c).
set(PARTS dunlin_base dunlin_data dunlin_store dunlin_blocking_store)
foreach(part ${PARTS})
    set_target_properties(${part} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_compile_options(${part} PRIVATE -fno-semantic-interposition)
    list(APPEND OBJECTS $<TARGET_OBJECTS:${part}>)
endforeach()

add_library(dunlin_library STATIC ${OBJECTS})
# What gcc keeps for optimizing whole programs only the same version of gcc can read.
add_custom_command(TARGET dunlin_library POST_BUILD COMMAND
                   ${CMAKE_OBJCOPY} --wildcard --remove-section=.gnu.lto_*
                   --remove-section=.gnu.debuglto_* $<TARGET_FILE:dunlin_library> VERBATIM)
add_library(dunlin_shared_library SHARED ${OBJECTS})
target_link_libraries(dunlin_shared_library
                      PRIVATE PkgConfig::XXHASH PkgConfig::LZ4 PkgConfig::ZSTD Threads::Threads)
# dlclose() leaves the library in memory, because its signal handler stays installed.
target_link_options(dunlin_shared_library PRIVATE -Wl,-z,nodelete
                    -Wl,--version-script=${CMAKE_CURRENT_LIST_DIR}/exported.map)
# The soname names the binary interface, not the release: it stays while old programs still run.
set_target_properties(dunlin_shared_library PROPERTIES VERSION ${PROJECT_VERSION}
                      SOVERSION 0.1
                      LINK_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/exported.map)
set(LIBRARIES dunlin_library dunlin_shared_library)
set_target_properties(${LIBRARIES} PROPERTIES OUTPUT_NAME dunlin_store LINKER_LANGUAGE C
                      ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/library
                      LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/library)

set(HEADERS ${CMAKE_INSTALL_INCLUDEDIR}/dunlin)
set(FOLDERS ${CMAKE_CURRENT_LIST_DIR} ${PROJECT_SOURCE_DIR})
foreach(library ${LIBRARIES})
    target_include_directories(${library} SYSTEM INTERFACE "$<BUILD_INTERFACE:${FOLDERS}>"
                               $<INSTALL_INTERFACE:${HEADERS}>)
    target_link_libraries(${library} INTERFACE Threads::Threads)
endforeach()
target_link_libraries(dunlin_library INTERFACE
                      "$<BUILD_INTERFACE:PkgConfig::XXHASH;PkgConfig::LZ4;PkgConfig::ZSTD>"
                      $<INSTALL_INTERFACE:PkgConfig::DUNLIN_STORE_NEEDS>)
set_target_properties(dunlin_library PROPERTIES EXPORT_NAME store)
set_target_properties(dunlin_shared_library PROPERTIES EXPORT_NAME store_shared)
add_library(dunlin::store ALIAS dunlin_library)
add_library(dunlin::store_shared ALIAS dunlin_shared_library)

install(TARGETS ${LIBRARIES} EXPORT dunlin DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library)
# The headers keep their folders, because they include each other by them.
install(FILES ${CMAKE_CURRENT_LIST_DIR}/dunlin_store.h DESTINATION ${HEADERS} COMPONENT library)
foreach(header server/library/blocking_store server/library/shared_store server/files/guarded_copy
        engine/store/store engine/store/store_config engine/store/table/block_compression
        engine/base/arena engine/base/bytes engine/base/check engine/base/effect engine/base/event
        engine/base/file engine/base/setting engine/base/text engine/base/units)
    get_filename_component(folder ${header} DIRECTORY)
    install(FILES ${PROJECT_SOURCE_DIR}/${header}.h DESTINATION ${HEADERS}/${folder}
            COMPONENT library)
endforeach()

# find_package(dunlin). A later release serves whoever asks for an earlier one.
include(CMakePackageConfigHelpers)
set(PACKAGE ${CMAKE_INSTALL_LIBDIR}/cmake/dunlin)
set(version_file ${PROJECT_BINARY_DIR}/library/dunlin-config-version.cmake)
write_basic_package_version_file(${version_file} COMPATIBILITY AnyNewerVersion)
install(EXPORT dunlin FILE dunlin-targets.cmake NAMESPACE dunlin:: DESTINATION ${PACKAGE}
        COMPONENT library)
install(FILES ${CMAKE_CURRENT_LIST_DIR}/dunlin-config.cmake ${version_file} DESTINATION ${PACKAGE}
        COMPONENT library)

# The prefix is known when it is installed.
install(CODE "
    set(PROJECT_VERSION ${PROJECT_VERSION})
    get_filename_component(prefix \"\${CMAKE_INSTALL_PREFIX}\" ABSOLUTE)
    get_filename_component(libdir \"${CMAKE_INSTALL_LIBDIR}\" ABSOLUTE BASE_DIR \"\${prefix}\")
    get_filename_component(includedir \"${CMAKE_INSTALL_INCLUDEDIR}\" ABSOLUTE
                           BASE_DIR \"\${prefix}\")
    foreach(name dunlin_store dunlin_store_shared)
        set(file \"\${libdir}/pkgconfig/\${name}.pc\")
        configure_file(\"${CMAKE_CURRENT_LIST_DIR}/\${name}.pc.in\" \"\$ENV{DESTDIR}\${file}\" @ONLY
                       NO_SOURCE_PERMISSIONS)
        list(APPEND CMAKE_INSTALL_MANIFEST_FILES \"\${file}\")
    endforeach()
" COMPONENT library)
