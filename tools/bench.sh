#!/usr/bin/env bash
# Runs benchmarks that have targets, as steps of tools/step.sh:
#
#   bench.sh 'FOLDER:NAME …' go test [flags]
#
# Each gets a process of its own, because several measure that process's memory.
set -uo pipefail
benchmarks=$1
shift

# The two benchmarks of reads share their co-ops, which take long to write.
coops=$(mktemp -d)
trap 'rm -r "$coops"' EXIT

# "go test" passes if its pattern matches nothing, so the output must have a result.
measure='"$@" | awk "{ print } /^BenchmarkTarget/ { found = 1 } END { exit !found }"'

for benchmark in $benchmarks; do
	name=${benchmark#*:}
	flags=(-run '^$' -bench "^BenchmarkTarget${name/\//\$/}\$" -benchtime 1x)
	[ "${name%%/*}" != Reads ] || flags+=("-coops=$coops")
	STEP_NAME=$benchmark "$(dirname "$0")/step.sh" bash -o pipefail -c "$measure" - "$@" "${benchmark%%:*}" "${flags[@]}"
done
