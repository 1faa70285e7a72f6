"""Builds the program of an earlier release from its commit, once. DUNLIN_OLD_PROGRAM names another
build."""
import os
import shutil
import subprocess

# Of each release, its commit and the newest cluster version that it speaks.
RELEASES = {"0.3": ("6f56ddd9", 7), "0.4": ("f2743f0b", 8)}
LAST_RELEASE = list(RELEASES)[-1]
SOURCE = f"{os.path.dirname(os.path.abspath(__file__))}/../.."


def old_program(release: str, build: str) -> str | None:
    """None when this is no git clone with that commit."""
    commit = RELEASES[release][0]
    folder = f"{build}/{commit}"
    if os.environ.get("DUNLIN_OLD_PROGRAM"):
        return os.environ["DUNLIN_OLD_PROGRAM"]
    if os.path.exists(f"{folder}/bin/dunlin"):
        return f"{folder}/bin/dunlin"
    archive = subprocess.run(["git", "-C", SOURCE, "archive", commit], capture_output=True)
    if archive.returncode != 0:
        return None
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(f"{folder}/source")
    subprocess.run(["tar", "-x", "-C", f"{folder}/source"], input=archive.stdout, check=True)
    subprocess.run(["cmake", "-S", f"{folder}/source", "-B", folder, "-G", "Ninja",
                    "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_C_FLAGS_RELEASE=-O0",
                    "-DDUNLIN_TESTS=OFF", "-DDUNLIN_WERROR=OFF", "-DDUNLIN_WHOLE_PROGRAM=OFF"],
                   check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["cmake", "--build", folder, "--target", "dunlin", "-j", "2"], check=True,
                   stdout=subprocess.DEVNULL)
    return f"{folder}/bin/dunlin"
