"""Builds the program of an earlier release from its commit, once. DUNLIN_OLD_PROGRAM names another
build of the last release."""
import os
import platform
import shutil
import subprocess

# Of each release, its commit and the newest cluster version that it speaks.
RELEASES = {"0.8": ("705d6237", 12), "0.9": ("bf4516ea", 13)}
LAST_RELEASE = list(RELEASES)[-1]
SOURCE = f"{os.path.dirname(os.path.abspath(__file__))}/../.."


def is_debian_12() -> bool:
    """Every release was made there, so a build that fails there is a failure of the test."""
    try:
        system = platform.freedesktop_os_release()
    except OSError:
        return False
    return (system["ID"], system.get("VERSION_ID")) == ("debian", "12")


def old_program(release: str, build: str) -> str | None:
    """None, after a line that says why, if this clone or this system cannot build it."""
    commit = RELEASES[release][0]
    folder = f"{build}/{commit}"
    if release == LAST_RELEASE and os.environ.get("DUNLIN_OLD_PROGRAM"):
        return os.environ["DUNLIN_OLD_PROGRAM"]
    if os.path.exists(f"{folder}/bin/dunlin"):
        return f"{folder}/bin/dunlin"
    archive = subprocess.run(["git", "-C", SOURCE, "archive", commit], capture_output=True)
    if archive.returncode != 0:
        print(f"SKIPPED: release {release} (this is no git clone with commit {commit})")
        return None
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(f"{folder}/source")
    subprocess.run(["tar", "-x", "-C", f"{folder}/source"], input=archive.stdout, check=True)
    # These releases expect an initializer to clear its whole union, as GCC did before version 15.
    for words in (["-S", f"{folder}/source", "-B", folder, "-G", "Ninja", "-DCMAKE_C_COMPILER=gcc",
                   "-DCMAKE_C_FLAGS=-fzero-init-padding-bits=unions",
                   "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_C_FLAGS_RELEASE=-O0",
                   "-DDUNLIN_TESTS=OFF", "-DDUNLIN_WERROR=OFF", "-DDUNLIN_WHOLE_PROGRAM=OFF"],
                  ["--build", folder, "--target", "dunlin", "-j", "2"]):
        done = subprocess.run(["cmake", *words], capture_output=True, text=True)
        if done.returncode != 0 and is_debian_12():
            raise RuntimeError(f"release {release}: {done.stdout[-4000:]}{done.stderr}")
        if done.returncode != 0:
            print(f"SKIPPED: release {release} (it does not compile on this system)")
            return None
    return f"{folder}/bin/dunlin"
