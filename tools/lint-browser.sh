#!/usr/bin/env bash
# Runs go vet and staticcheck on the packages that have files only for the browser. "make lint" runs it from the
# repository's root. After "make phone EXACT=false" only the analysis takes time, because the flags are the same.
set -euo pipefail

variables=$($GO run ./cmd/phone -env)
while read -r variable; do export "$variable"; done <<<"$variables"
packages=$(find . -name '*_js.go' | sed 's|/[^/]*$||' | sort -u)
status=0

# The tests do not build for the browser, and naming files is the only way to keep go vet from loading them.
sources=$($GO list -f '{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}' $packages | sed -E 's,(^| )coop/,\1,g')
while read -r files; do $GO vet $files || status=1; done <<<"$sources"

bin/staticcheck -tests=false -checks inherit,-U1000 $packages || status=1

# A shared file may hold code that only other systems use, so unused code counts only in the browser's own files.
if grep '_js\.go:' <<<"$(bin/staticcheck -tests=false -checks U1000 $packages)"; then status=1; fi
exit $status
