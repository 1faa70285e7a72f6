#!/usr/bin/env bash
# Another CMake project gets dunlin::store, and needs only the library's dependencies for it.
#   check_cmake_user.sh find BUILD_DIRECTORY      by find_package(), installed and then moved
#   check_cmake_user.sh fetch                     by FetchContent, from a git URL
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

quietly() {
    "$@" >"$place/log" 2>&1 || { cat "$place/log"; exit 1; }
}

if [ "$1" = find ]; then
    quietly cmake --install "$2" --prefix "$place/before" --component library
    mv "$place/before" "$place/usr"
    how='find_package(dunlin 0.3 REQUIRED)'
else
    # A repository of the files as they are now, committed or not.
    mkdir "$place/dunlin"
    cp -r "$root"/{CMakeLists.txt,engine,server} "$place/dunlin"
    quietly git init "$place/dunlin" --initial-branch main
    quietly git -C "$place/dunlin" add .
    quietly git -C "$place/dunlin" -c user.name=test -c user.email=test commit -m test
    how="include(FetchContent)
FetchContent_Declare(dunlin GIT_REPOSITORY file://$place/dunlin GIT_TAG main)
FetchContent_MakeAvailable(dunlin)"
fi

mkdir "$place/user" "$place/pkgconfig"
for package in libxxhash liblz4 libzstd; do
    cp "$(pkg-config --variable pcfiledir $package)/$package.pc" "$place/pkgconfig"
done
cat >"$place/user/CMakeLists.txt" <<END
cmake_minimum_required(VERSION 3.22)
project(user C)
$how
add_executable(of_archive "$root/tests/library/example.c")
target_link_libraries(of_archive PRIVATE dunlin::store)
add_executable(of_shared "$root/tests/library/example.c")
target_link_libraries(of_shared PRIVATE dunlin::store_shared)
END
cd "$place"
quietly env PKG_CONFIG_LIBDIR="$place/pkgconfig" \
    cmake -S user -B build -G Ninja -DCMAKE_PREFIX_PATH="$place/usr"
quietly cmake --build build
for program in of_archive of_shared; do
    quietly "build/$program" "$program.store"
    grep -q '^cart:7 holds an apple$' log
done
grep -qx 'CMAKE_BUILD_TYPE:STRING=' build/CMakeCache.txt
echo "another project builds with dunlin::store and dunlin::store_shared"
