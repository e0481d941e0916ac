#!/usr/bin/env bash
# Times the steps of "make check" and "make bench".
#
#   step.sh --start    empties the file $CHECK_TIMES
#   step.sh COMMAND…   runs a step, and adds a line to the file $CHECK_TIMES if that is set; $STEP_NAME shortens that line
#   step.sh --report   prints that file, and fails if a step did
set -u

if [ "$1" = --start ]; then
	mkdir -p "$(dirname "$CHECK_TIMES")" && : >"$CHECK_TIMES"
	exit
fi
if [ "$1" = --report ]; then
	printf '\n%-6s %6s %6s  %s\n' result time CPU step
	cat "$CHECK_TIMES"
	! grep -q ^FAIL "$CHECK_TIMES"
	exit
fi
[ -n "${CHECK_TIMES:-}" ] || exec "$@"

minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Steps within this one are not listed, so their failures reach it.
TIMEFORMAT='%0R %0U %0S'
{ times=$({ time env -u CHECK_TIMES -u STEP_NAME "$@" >&8 2>&9; } 2>&1); } 8>&1 9>&2
status=$?
read -r elapsed user system <<<"${times##*$'\n'}"
[ $status = 0 ] && result=ok || result=FAIL
printf '%-6s %6s %6s  %.96s\n' $result "$(minutes "$elapsed")" "$(minutes $((user + system)))" "${STEP_NAME:-$*}" | tee -a "$CHECK_TIMES"

# "make -k" would skip the rest of the recipe, so the failure is left to the report.
case ${MAKEFLAGS%% *} in *k*) exit 0 ;; esac
exit $status
