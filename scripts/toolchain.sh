# shellcheck shell=bash
# The programs that must be newer than Debian's, for scripts/install. One that the PATH lacks comes
# from conda-forge into $TOOLS, which common.sh puts first on the PATH.

declare -A LEAST_VERSION=([gcc]=16 [g++]=16 [cmake]=4.4 [node]=26)
declare -A CONDA_PACKAGE=([gcc]=gcc [g++]=gxx [cmake]=cmake [node]=nodejs)

# Prints nothing if the program is new enough.
complaint_about() { # program
    local least=${LEAST_VERSION[$1]} version
    if ! [[ $("$1" --version 2>/dev/null) =~ [0-9]+\.[0-9]+\.[0-9]+ ]]; then
        echo "$1 $least or later is needed, and there is none on the PATH"
        return
    fi
    version=${BASH_REMATCH[0]}
    printf '%s\n' "$least" "$version" | sort --version-sort --check=quiet ||
        echo "$1 $least or later is needed, and $(command -v "$1") is $version"
}

# conda-forge's compilers are set up for its own C library and libraries. This one uses the
# system's, so that its programs run without build/. Only the sanitizers' libraries stay there.
wrap_compiler() { # name, prefix, option...
    local system
    system=$(uname -m)-linux-gnu
    rm -f "$2"/lib/gcc/*/*/specs # It gives each program a run path into the prefix.
    # In a folder of their own, because lib/ also has a zstd, whose bytes would change a run's hash.
    mkdir "$2/sanitizers"
    ln -s -t "$2/sanitizers" "$2"/lib/lib{*san,stdc++,gcc_s}.so.*
    cat >"$TOOLS/bin/$1" <<END
#!/bin/bash
prefix=${2@Q}
[[ \$* != *-fsanitize=* ]] || set -- "\$@" "-Wl,-rpath,\$prefix/sanitizers"
exec "\$prefix/bin/$1" --sysroot=/ -B/usr/lib/$system -isystem /usr/include/$system ${*:3} "\$@"
END
    chmod +x "$TOOLS/bin/$1"
}

# Only the named programs get onto the PATH: a prefix also has its own openssl, zstd and others.
fetch_tool() { # program
    local prefix=$TOOLS/${CONDA_PACKAGE[$1]}
    echo "Installing $1 ${LEAST_VERSION[$1]} from conda-forge into build/tools"
    from_conda "$prefix" "${CONDA_PACKAGE[$1]}=${LEAST_VERSION[$1]}"
    mkdir -p "$TOOLS/bin"
    case $1 in
    gcc)
        ln -sf -t "$TOOLS/bin" "$prefix"/bin/{gcov,gcc-ar,gcc-nm,gcc-ranlib}
        ln -sf gcc "$TOOLS/bin/cc"
        wrap_compiler gcc "$prefix"
        ;;
    g++)
        ln -sf g++ "$TOOLS/bin/c++"
        wrap_compiler g++ "$prefix" -static-libstdc++ -static-libgcc
        ;;
    cmake) ln -sf -t "$TOOLS/bin" "$prefix"/bin/{ctest,cmake} ;;
    node) ln -sf -t "$TOOLS/bin" "$prefix"/bin/{npm,npx,node} ;;
    esac
    hash -r
}
