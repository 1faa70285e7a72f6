"""Copies docs/ into the folder from which scripts/site builds: site_pages.py FOLDER.

The manual links to folders, and to files outside docs/. A site can show neither, so each of these
gets a page of its own, and the links are changed to lead there.
"""
import os
import re
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
CODE_OR_LINK = re.compile(r"^(`{3,}).*?^\1|\]\((?!https?:)([^)#\s]+)", re.M | re.S)
SHOWPIECES = {
    "try/play.html": "The playground: break a cluster",
    "try/index.html": "The tour: see how a cluster works",
    "try/tradeoff/page.html": "A sample trade-off page: what R and W cost",
}


def is_picture(source: Path) -> bool:
    return source.suffix in (".png", ".svg")


def place_of(source: Path) -> Path:
    place = (source.relative_to(DOCS) if source.is_relative_to(DOCS)
             else "source" / source.relative_to(ROOT))
    return place if source.suffix == ".md" or is_picture(source) else Path(f"{place}.md")


def markdown_of(source: Path) -> str:
    if source.suffix == ".md":
        return source.read_text()
    title = f"# {source.relative_to(ROOT)}\n\n"
    if source.is_file():
        return f"{title}````text\n{source.read_text().rstrip()}\n````\n"
    names = sorted(file.name for file in source.glob("[!._]*"))
    return title + "".join(f"- [{name}]({source.name}/{name})\n" for name in names)


def copy_with_targets(source: Path, folder: Path) -> None:
    copy = folder / place_of(source)
    if copy.exists():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    if is_picture(source):
        shutil.copy(source, copy)
        return
    copy.touch()  # pages link to each other in circles

    def redirect(match: re.Match[str]) -> str:
        if not match[2]:
            return match[0]
        target = (source.parent / match[2]).resolve()
        if not target.exists() or not target.is_relative_to(ROOT):
            sys.exit(f"{source} links to {match[2]}, which is not in the repository")
        copy_with_targets(target, folder)
        return "](" + os.path.relpath(folder / place_of(target), copy.parent)

    copy.write_text(CODE_OR_LINK.sub(redirect, markdown_of(source)))


def link_to_manual(page: Path, folder: Path) -> None:
    """The simulator writes these pages, and knows of no site around them."""
    home = os.path.relpath(folder / "index.html", page.parent)
    link = f'<p style="margin: 8px 0 0"><a href="{home}">&larr; The manual</a></p>\n'
    before, header, after = page.read_text().partition("<header>")
    if not header:
        sys.exit(f"{page} has no <header> for its link to the manual")
    page.write_text(before + link + header + after)


def main(folder: Path) -> None:
    for page in sorted(DOCS.rglob("*.md")):
        copy_with_targets(page, folder)
    built = [path for path in SHOWPIECES if (folder / path).exists()]
    for path in built:
        link_to_manual(folder / path, folder)
    links = "".join(f"- [{SHOWPIECES[path]}]({path})\n" for path in built)
    index = folder / "README.md"
    index.write_text(index.read_text().replace("\n## ", f"\n## In your browser\n\n{links}\n## ", 1))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
