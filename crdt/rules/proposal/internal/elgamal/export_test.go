package elgamal

import (
	"archive/tar"
	"bytes"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/belenios"
)

var update = flag.Bool("update", false, "write the vectors in testdata; needs belenios-tool")

func checkVector(t *testing.T, name string, got []byte) {
	t.Helper()
	if *update {
		wantError(t, name, os.WriteFile("testdata/"+name, got, 0o644), nil)
	}
	if !bytes.Equal(got, must(os.ReadFile("testdata/"+name))) {
		t.Errorf("the output differs from testdata/%s", name)
	}
}

// The files were accepted by belenios-tool 3.0, so this test shows compatibility where the tool is missing.
func TestExportsMatchVectors(t *testing.T) {
	for name, p := range plans {
		x, _ := p.run(t)
		if *update {
			wantError(t, name, belenios.Check(t, x.Export()), nil)
		}
		checkVector(t, name+".tar", x.Export())
	}
}

func TestSpecificationVectorsMatch(t *testing.T) {
	x, secrets := plans["simple"].run(t)
	c, e, b := x.Ceremony, x.Election, x.Ballots[0]
	var bodies []byte
	list := func(kind string, i int, body any) {
		bodies = fmt.Appendf(bodies, "%s %d %x\n", kind, i, record.MarshalFields(body))
	}
	for i := range c.Size {
		list("key/offer", i, c.Offers[i])
		list("key/deal", i, c.Deals[i])
		list("key/confirm", i, c.Confirms[i])
		list("secret/share", i, e.Decrypt(x.Sum, secrets[i]))
	}
	for i, b := range x.Ballots {
		list("secret/cast", i, b)
	}
	checkVector(t, "simple.txt", bodies)

	var want strings.Builder
	show := func(name string, value any) { fmt.Fprintf(&want, "%-20s%x\n", name, value) }
	show("offer 0: hash", c.Offers[0].Hash)
	show("secret 0", secrets[0])
	show("verification key 0", c.VerificationKey(0))
	show("key", e.Key)
	show("fingerprint", e.Fingerprint())
	show("credential 0", b.Credential)
	show("owner proof 0: c", b.Owner[:32])
	show("owner proof 0: r", b.Owner[32:])
	show("tracker 0", b.Tracker())
	show("hash of the sum", e.SumHash(x.Sum))
	show("share 0: factor 0", x.Shares[0].Factors[0].Factor)
	page, err := os.ReadFile("../../../../../docs/protocol/ballot-cryptography.md")
	if !strings.Contains(string(page), want.String()) {
		t.Errorf("the specification (error %v) lacks:\n%s", err, &want)
	}
}

func TestBeleniosAcceptsExports(t *testing.T) {
	for name := range plans {
		wantError(t, name, belenios.Check(t, must(os.ReadFile("testdata/"+name+".tar"))), nil)
	}
	for seed := range *elections / 10 { // the tool is slow
		x, _ := randomPlan(seed).run(t)
		wantError(t, fmt.Sprint("seed ", seed), belenios.Check(t, x.Export()), nil)
	}
}

func TestBeleniosRejectsFalseExports(t *testing.T) {
	p := plans["simple"]
	_, secrets := p.run(t)
	for name, f := range map[string]fault[Transcript]{
		"false total": {belenios.ErrElection, func(x *Transcript) { x.Totals[0][1]++ }},
		"false share": {belenios.ErrElection, func(x *Transcript) { x.Shares[0].Factors[0].Proof[0]++ }},
		// Every command of the tool checks the trustees, so the first one fails.
		"false deal":    {belenios.ErrBallot, func(x *Transcript) { x.Ceremony.Deals[0].Endorsement[0]++ }},
		"a vote missed": {belenios.ErrSum, func(x *Transcript) { x.count(t, x.Ballots[1:], secrets, p.present) }},
		"a double vote": {belenios.ErrBallot, func(x *Transcript) {
			x.Ballots[0] = x.Election.encrypt(x.Election.Key.trusted(), filled(3), [][]int{{2, 0, 0}}, integer(5))
			x.count(t, x.Ballots, secrets, p.present)
		}},
	} {
		x, _ := p.run(t)
		f.change(&x)
		wantError(t, name, belenios.Check(t, x.Export()), f.want)
	}
}

// withArchiveOf returns the export of x, but with the archive of other.
func withArchiveOf(x, other Transcript) []byte {
	var out tarFile
	copyFiles := func(from Transcript, archive bool) {
		r := tar.NewReader(bytes.NewReader(from.Export()))
		for h, err := r.Next(); err == nil; h, err = r.Next() {
			if strings.HasPrefix(h.Name, "election/") == archive {
				out.add(h.Name, string(must(io.ReadAll(r))))
			}
		}
	}
	copyFiles(x, false)
	copyFiles(other, true)
	return append(out, make([]byte, 2*tarBlock)...)
}

func TestBeleniosChecksCoverOneArchive(t *testing.T) {
	p := plans["simple"]
	honest, secrets := p.run(t)
	for name, f := range map[string]fault[Transcript]{
		"the same poll": {nil, func(*Transcript) {}},
		"another poll":  {belenios.ErrBallot, func(x *Transcript) { *x, _ = plans["approve"].run(t) }},
		"another sum":   {belenios.ErrSum, func(x *Transcript) { x.count(t, x.Ballots[1:], secrets, p.present) }},
		"another ballot": {belenios.ErrBallot, func(x *Transcript) {
			x.Ballots[0].Answers = x.Ballots[2].Answers
			x.count(t, x.Ballots, secrets, p.present)
		}},
	} {
		other, _ := p.run(t)
		f.change(&other)
		wantError(t, name, belenios.Check(t, withArchiveOf(honest, other)), f.want)
	}
}
