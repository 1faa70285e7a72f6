"""Compiles play_run() to WebAssembly, and packs it into play.html. scripts/playground calls this.

    build_page.py NATIVE_BUILD OUT

The sources are those of CMake's native build that play_run() can reach. OUT/sources has the
libraries as `apt-get source` unpacks them.
"""
import base64
import gzip
import html
import json
import os
import pathlib
import re
import subprocess
import sys

NATIVE, OUT = map(pathlib.Path, sys.argv[1:])
# The engine counts the sizes of its structs against its budgets, so only 64-bit pointers give the
# native runs. This mode lowers them to a 32-bit memory, which all browsers have.
WIDTH = "-sMEMORY64=2 -Wno-experimental"
LINK = ("-O1 -sMODULARIZE -sEXPORT_NAME=createEngine -sINVOKE_RUN=0 -sALLOW_MEMORY_GROWTH "
        "-sMAXIMUM_MEMORY=2GB -sSTACK_SIZE=8MB -sEXPORTED_RUNTIME_METHODS=callMain,FS "
        "-sWASM_BIGINT -sDEFAULT_TO_CXX=0 -sPRINTF_LONG_DOUBLE -sDYNAMIC_EXECUTION=0 "
        "-sERROR_ON_UNDEFINED_SYMBOLS=0 -sWARN_ON_UNDEFINED_SYMBOLS=0 -Wno-version-check")
OWN_FLAGS = "-std=c23 -D_GNU_SOURCE -fno-strict-aliasing -ffp-contract=off -include stdio.h"
TARGETS = re.compile(r"-o (\S*dunlin_(?:base|data|store|placement|cluster|resp|redis|lua|node|"
                     r"world|config|procedures|harness|recording|release|commit)\.dir/\S+)")
# wasm_host.c replaces the first three. Only users' programs need the others, and play_run()
# refuses programs. A call of a function that is left out would end the run with its name.
NATIVE_ONLY = re.compile(r"/(process_memory|machine_memory|watchdog|live_program|private_server|"
                         r"port_guard|program_launch|program_probe|command_shape|"
                         r"script_names)\.c$")
# For each library: the folder of its headers, its sources, and what its own build would define.
LIBRARIES = {
    "xxhash": (".", "", ""),
    "lz4": ("lib", "lib/lz4.c", ""),
    "libzstd": ("lib", "lib/common/*.c lib/compress/*.c lib/decompress/*.c", "-DZSTD_DISABLE_ASM"),
    "libyaml": ("include", "src/*.c", "-DYAML_VERSION_MAJOR=0 -DYAML_VERSION_MINOR=0 "
                "-DYAML_VERSION_PATCH=0 -DYAML_VERSION_STRING=0"),
    "libcyaml": ("include", "src/*.c",
                 "-DVERSION_MAJOR=0 -DVERSION_MINOR=0 -DVERSION_PATCH=0 -DVERSION_DEVEL=0"),
    "jansson": ("src", "src/*.c", "-DHAVE_STDINT_H -DHAVE_UNISTD_H"),
    "nettle": ("..", "sha1.c sha1-compress.c sha256*.c hmac.c hmac-sha256.c memxor.c memeql-sec.c "
               "write-be32.c base64*code.c", ""),
    "hiredis": ("..", "hiredis.c read.c sds.c alloc.c", ""),
    "utf8proc": (".", "utf8proc.c", ""),
    "lua5.1": ("src", "src/l[!u]*.c src/lundump.c", ""),
}


def output_of(*command: str) -> str:
    return subprocess.check_output(command, text=True).strip()


def reachable_sources() -> list[str]:
    sources = {str(NATIVE / target[1]): os.path.relpath(entry["file"])
               for entry in json.loads((NATIVE / "compile_commands.json").read_text())
               if (target := TARGETS.search(entry["command"]))
               and not NATIVE_ONLY.search(entry["file"])}
    homes: dict[str, str] = {}
    needs: dict[str, list[str]] = {source: [] for source in sources.values()}
    for line in output_of("nm", "-APg", *sources).splitlines():
        file, symbol, kind = line.split()[:3]
        if kind in "Uwv":
            needs[sources[file[:-1]]].append(symbol)
        elif kind not in "WV" or symbol not in homes:
            homes[symbol] = sources[file[:-1]]
    reached = [homes["play_run"]]
    for source in reached:
        reached += {homes[symbol] for symbol in needs[source] if symbol in homes} - set(reached)
    return ["reports/play/wasm/wasm_host.c", *sorted(reached)]


def configure_libraries() -> None:
    jansson, lua = OUT / "sources/jansson/src", OUT / "sources/lua5.1/src"
    if (jansson / "jansson_private_config.h").exists():
        return
    config = (jansson / "jansson_config.h.in").read_text().replace("@json_inline@", "inline")
    (jansson / "jansson_config.h").write_text(re.sub(r"@json_have_\w+@", "1", config))
    (lua / "lua5.1-deb-multiarch.h").write_text('#define DEB_HOST_MULTIARCH "wasm"\n')
    # Lua hashes the low half of an address, which natively is the offset in Lua's heap.
    with (lua / "llimits.h").open("a") as limits:
        limits.write("size_t script_heap_offset(const void *address);\n#undef IntPoint\n"
                     "#define IntPoint(p) ((unsigned)script_heap_offset(p))\n")
    (jansson / "jansson_private_config.h").touch()


def fix_hiredis() -> None:
    """Debian 12's patch for CVE-2021-32765 gives createArrayObject() a size_t, but read.c still
    calls it with an int. WebAssembly traps on a call whose signature differs."""
    header = OUT / "sources/hiredis/read.h"
    text, callback = header.read_text(), "(*createArray)(const redisReadTask*, "
    if callback + "int)" in text:
        header.write_text(text.replace(callback + "int)", callback + "size_t)"))


def compile_engine() -> None:
    flags = dict.fromkeys(reachable_sources(), OWN_FLAGS)
    # emcc takes longer to start than most files take to compile, so its clang is called directly.
    compiler = f"clang {output_of('emcc', *WIDTH.split(), '--cflags')} -O1 -mbulk-memory -I."
    for name, (headers, patterns, defines) in LIBRARIES.items():
        folder = OUT / "sources" / name
        compiler += f" -I{folder / headers}"
        for pattern in patterns.split():
            flags.update({str(file): f"-w {defines}" for file in sorted(folder.glob(pattern))})
    objects = {source: f"{OUT}/objects/{source}.o" for source in flags}
    (OUT / "build.ninja").write_text("\n".join([
        f"builddir = {OUT}",
        f"rule compile\n command = {compiler} -DNDEBUG $flags -MMD -MF $out.d -c $in -o $out",
        " depfile = $out.d\n description = $in",
        f"rule link\n command = emcc {WIDTH} {LINK} -mbulk-memory $in -o $out\n description = $out",
        *(f"build {objects[file]}: compile {file}\n flags = {flags[file]}" for file in flags),
        f"build {OUT}/engine.js: link {' '.join(objects.values())}\n"]))
    subprocess.run(["ninja", "-k0", f"-j{os.cpu_count()}", "-f", OUT / "build.ninja"], check=True)


def licences() -> str:
    emscripten = pathlib.Path(output_of("em-config", "EMSCRIPTEN_ROOT"))
    files = {"Dunlin": pathlib.Path("LICENSE"), "Emscripten": emscripten / "LICENSE",
             "musl": emscripten / "system/lib/libc/musl/COPYRIGHT",
             "compiler-rt": emscripten / "system/lib/compiler-rt/LICENSE.TXT"}
    for name in LIBRARIES:
        debian = OUT / "sources" / name / "debian"
        version = (debian / "changelog").read_text().split()[1]
        files[f"{name} {version}, from Debian's source package"] = debian / "copyright"
    for name in "COPYING.LESSERv3", "COPYINGv3":
        files[f"Nettle: {name}"] = OUT / "sources/nettle" / name
    return ("This page uses Nettle under the LGPL, version 3. To link it with another Nettle, run "
            "scripts/playground in Dunlin's sources.\n" +
            "".join(f"\n== {title}\n\n{file.read_text()}" for title, file in files.items()))


def pack_page() -> None:
    parts = [f'<template id="licence-texts">{html.escape(licences())}</template>']
    for name in "engine.js", "engine.wasm":
        packed = base64.b64encode(gzip.compress((OUT / name).read_bytes(), mtime=0)).decode()
        parts.append(f'<script type="text/plain" id="{name}">{packed}</script>')
    page = output_of(str(NATIVE / "bin/dunlin-sim"), "play", "--bare-page")
    (OUT / "play.html").write_text(page.replace("<!--ENGINE-->", "\n".join(parts), 1))


configure_libraries()
fix_hiredis()
compile_engine()
pack_page()
