#!/usr/bin/env bash
# Installs the libraries of applications_test.py that Debian 12 itself lacks into
# build/applications: those of package-lock.json from npm, and Django 4 from Debian's backports,
# because Django 3 has no backend for Redis. `scripts/install deep` calls it.
set -euo pipefail
cd "$(dirname "$0")"
target=../../../build/applications

wanted=$(cat install.sh package.json package-lock.json | sha256sum)
[ "$wanted" != "$(cat "$target/installed" 2>/dev/null)" ] || exit 0
echo "Installing Node.js libraries and Django 4 into build/applications"
rm -rf "$target"
mkdir -p "$target/apt/lists/partial"
cp package.json package-lock.json "$target"
cd "$target"
npm ci --ignore-scripts --no-audit --no-fund --loglevel error

# Debian 13 has Django 4.
if /usr/bin/python3 -c 'import django.core.cache.backends.redis' 2>/dev/null; then
    echo "$wanted" >installed
    exit 0
fi

# The backports of this machine's mirror, with lists of their own: its sources stay as they are.
# shellcheck disable=SC2016 # apt-get expands it
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Codename: bookworm' |
    sed -n 1p)
if [ -z "$mirror" ]; then
    echo "install.sh: apt knows no mirror of Debian 12; run apt-get update" >&2
    exit 1
fi
echo "deb $mirror bookworm-backports main" >apt/sources.list
apt=(apt-get -qq -o "Dir::Etc::SourceList=$PWD/apt/sources.list" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$PWD/apt/lists" -o "Dir::Cache=$PWD/apt")
"${apt[@]}" update --error-on=any
"${apt[@]}" download python3-django/bookworm-backports
dpkg-deb --extract python3-django_*.deb django
rm -r apt python3-django_*.deb
echo "$wanted" >installed
