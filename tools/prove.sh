#!/usr/bin/env bash
# Checks the proof in crdt/consensus/proof, and writes the verdicts that the package's tests replay.
set -euo pipefail
cd "$(dirname "$0")/../crdt/consensus"
coqc=${COQC:-coqc}
for tool in "$coqc" coqchk ocamlopt; do
	command -v "$tool" >/dev/null || { echo "The proof needs $tool (Debian: apt-get install coq ocaml-nox)" >&2; exit 1; }
done

work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cp proof/*.v proof/*.ml "$work"
modules=(Minutes Epochs Lists Steps EpochSteps Claims Examples)
(
	cd "$work"
	for module in "${modules[@]}" Extract; do
		"$coqc" "$module.v"
	done
	# Coq's separate kernel checks the result again, and lists all that it took on trust. An admitted lemma is an axiom.
	coqchk -silent -o "${modules[@]}" >context.txt 2>&1 || { cat context.txt >&2; exit 1; }
	if ! grep -q '^\* Axioms: <none>' context.txt || grep '^\* ' context.txt | grep -qv -e '<none>' -e '^\* Theory'; then
		cat context.txt >&2
		echo "The proof rests on an axiom, an admitted lemma or a disabled check." >&2
		exit 1
	fi
	ocamlopt -w -a proved.mli proved.ml judge.ml -o judge
)
echo "The proof is checked, and has no axioms."

# The first line has the proof's checksum.
go test -vet=off . -count 1 -run '^TestWriteGraphsForTheProof$' -graphs "$work/graphs.txt"
{
	head -n 1 "$work/graphs.txt"
	tail -n +2 "$work/graphs.txt" | "$work/judge"
} | gzip -9n >"$work/proved.txt.gz"
mv "$work/proved.txt.gz" testdata
go test -vet=off . -count 1 -run Proved
