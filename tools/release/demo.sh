#!/usr/bin/env bash
# Unpacks the archive that the argument names, and runs its demo. "make demo PACKAGE=FILE" calls it on any system.
set -euo pipefail
[ $# = 1 ] && [ -f "$1" ] || { echo "PACKAGE must name one .zip or .tar.gz file, not: $*" >&2; exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $1 in
*.zip) unzip -q "$1" -d "$work" ;;
*) tar -xf "$1" -C "$work" ;;
esac
cd "$work"
for program in */coop.exe */Coop.app/Contents/MacOS/coop */coop; do
	[ -f "$program" ] && break
done
"$program" --version
"$program" demo
