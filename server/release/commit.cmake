# Writes version and commit into a C file, and leaves that file alone when it is up to date.
#     cmake -D ROOT=. -D SOURCE=release_commit.c -D VERSION=0.3.0 -P commit.cmake
set(commit unknown)

# `git archive` fills this file in. A copy of the sources may lie inside another repository, so git
# is asked only where the sources have one of their own.
file(READ ${CMAKE_CURRENT_LIST_DIR}/archived_commit archived LIMIT 12)
if(archived MATCHES "^([0-9a-f]+)")
    set(commit ${CMAKE_MATCH_1})
elseif(EXISTS ${ROOT}/.git)
    # `git describe --dirty` would lock the index, and so disturb a git command of the user's.
    set(git git --no-optional-locks -C ${ROOT})
    execute_process(COMMAND ${git} rev-parse --short=12 HEAD RESULT_VARIABLE failed
                    OUTPUT_VARIABLE head OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    execute_process(COMMAND ${git} status --porcelain --untracked-files=no
                    OUTPUT_VARIABLE changes ERROR_QUIET)
    if(failed AND EXISTS ${SOURCE})
        return() # under sudo, git refuses the repository of another user
    elseif(NOT failed AND changes)
        set(commit ${head}-dirty)
    elseif(NOT failed)
        set(commit ${head})
    endif()
endif()

file(CONFIGURE OUTPUT ${SOURCE} CONTENT "const char RELEASE_VERSION[] = \"${VERSION}\";
const char RELEASE_COMMIT[] = \"${commit}\";\n")
