"""Loads and reads one node at several sizes of values, with these in its tree and apart from it,
beside Kvrocks. Writes values.csv and values.svg."""
import argparse
import csv
import subprocess
import sys
from pathlib import Path

BENCHMARK = Path(__file__).resolve().parents[1] / "benchmark"
STORES = {"Dunlin (values inline)": ["--store", "dunlin", "--inline", "1000000"],
          "Dunlin (values apart)": ["--store", "dunlin", "--inline", "64"],
          "Kvrocks": ["--store", "kvrocks"]}
KINDS: dict[str, list[str]] = {"random": [], "compressible": ["--compressible"]}
# The phase and the cell in the benchmark's table.
FIGURES = {"thousand writes a second": ("load", 3), "bytes written for each byte": ("load", 5),
           "thousand reads a second": ("read", 3)}

Row = dict[str, float]


def measure(size: int, options: argparse.Namespace) -> Row:
    row: Row = {"bytes": size}
    megabytes = max(1, min(options.megabytes, options.keys * size // 1000000))
    common = ["--bulk", "--markdown", "--programs", str(options.programs), "--value", str(size),
              "--megabytes", str(megabytes), "--requests", "100000", "--rounds", options.rounds]
    for kind, of_kind in KINDS.items():
        for store, of_store in STORES.items():
            print(f"{size} bytes, {kind}: {store}", flush=True)
            table = subprocess.check_output([str(BENCHMARK), *common, *of_kind, *of_store],
                                            text=True)
            lines = [line.split("|") for line in table.splitlines() if line.startswith("|")]
            for figure, (phase, cell) in FIGURES.items():
                [found] = [float(line[cell]) for line in lines if line[2].strip() == phase]
                row[f"{store} {kind} {figure}"] = found / (1000 if "thousand" in figure else 1)
    return row


def plot(sizes: list[int], folder: Path) -> None:
    script = ["set terminal svg size 900,840 font 'sans,12' background 'white' noenhanced",
              "set output 'values.svg'", "set datafile separator ','", "set grid",
              "set key top right", "set logscale x",
              f"set xrange [{sizes[0] / 1.2}:{sizes[-1] * 1.2}]", "set yrange [0:*]",
              f"set xtics ({', '.join(map(str, sizes))})", "set xlabel 'bytes of a value'",
              "set multiplot layout 3,2"]
    for figure in FIGURES:
        for kind in KINDS:
            script += [f"set title '{kind} values: {figure}'", "plot " + ", ".join(
                f"'values.csv' using 'bytes':'{store} {kind} {figure}' with linespoints "
                f"linewidth 2 pointtype {5 + 2 * index} pointsize 0.6 title '{store}'"
                for index, store in enumerate(STORES)), "unset key"]
    subprocess.run(["gnuplot"], input="\n".join(script), text=True, cwd=folder, check=True)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark --values", description=__doc__)
    add = parser.add_argument
    add("--bytes", type=int, nargs="+", default=[100, 300, 1000, 3000, 10000], metavar="N",
        help="the sizes (default 100 300 1000 3000 10000)")
    add("--megabytes", type=int, default=800, help="a load has at most so many (default 800)")
    add("--keys", type=int, default=1000000, help="and at most so many (default 1000000)")
    add("--rounds", default="3", help="each figure is the median of so many (default 3)")
    add("--output", type=Path, default=Path("values"), help="folder for the plot (default values)")
    add("--programs", type=Path, required=True, metavar="DIR",
        help="takes dunlin and bulk_bench from there, and builds neither")
    return parser.parse_args()


def main() -> None:
    options = read_options()
    sizes = sorted(set(options.bytes))
    options.output.mkdir(parents=True, exist_ok=True)
    rows = [measure(size, options) for size in sizes]
    with open(options.output / "values.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
    plot(sizes, options.output)


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"scripts/benchmark --values: {error}")
