# DUNLIN_PROFILE applies to all static libraries, which have nearly all code of both programs. The
# modules that the simulator loads into other programs stay as they are.
if(DUNLIN_PROFILE STREQUAL "generate")
    set(PROFILE_OPTIONS -fprofile-generate)
elseif(DUNLIN_PROFILE STREQUAL "use")
    # Code that the training has not run is optimized as usual, and not for its size. The daemon's
    # threads count without locks, so the counts need not add up.
    set(PROFILE_OPTIONS -fprofile-use -fprofile-partial-training -fprofile-correction
                        -Wno-missing-profile)
else()
    return()
endif()

foreach(folder . harness server)
    get_property(targets DIRECTORY ${PROJECT_SOURCE_DIR}/${folder} PROPERTY BUILDSYSTEM_TARGETS)
    foreach(target ${targets})
        get_target_property(type ${target} TYPE)
        if(type STREQUAL "STATIC_LIBRARY")
            target_compile_options(${target} PRIVATE ${PROFILE_OPTIONS})
        endif()
    endforeach()
endforeach()
