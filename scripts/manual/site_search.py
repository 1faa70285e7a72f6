"""Leaves only the pages on today's product in the site's search: site_search.py INDEX.

Release notes and the copies of other files would outrank the pages that explain their words.
"""
import json
import re
import sys
from pathlib import Path

LEFT_OUT = re.compile(r"source/|(old_)?releases\.html|[^#]*\.\w+\.html")


def main(path: Path) -> None:
    index = json.loads(path.read_text())
    index["docs"] = [entry for entry in index["docs"] if not LEFT_OUT.match(entry["location"])]
    path.write_text(json.dumps(index))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
