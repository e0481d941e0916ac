#!/usr/bin/env bash
# Adds the frozen histories of a rules version, with the verdicts and digests of the release that introduced it.
set -euo pipefail
[ $# -eq 2 ] || { echo "usage: tools/freeze.sh RULES COMMIT" >&2; exit 2; }
rules=$1 commit=$2
cd "$(dirname "$0")/.."
histories=$PWD/testdata/vectors/histories
if compgen -G "$histories/rules-$rules-*" >/dev/null; then
	echo "Rules $rules are frozen already, and frozen histories are never replaced." >&2
	exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/new" "$work/source/internal/sim"
git archive "$commit" | tar -x -C "$work/source"
cp -r internal/sim/frozen "$work/source/internal/sim"

go test -vet=off ./internal/sim/activity -run '^TestFreeze$' -count 1 -timeout 60m -freeze "$rules" -into "$work/new"
go -C "$work/source" run ./internal/sim/frozen/judge "$commit" "$work"/new/*
cp "$work"/new/* "$histories"
(cd "$work/new" && sha256sum -- *) >>"$histories/SHA256SUMS"
