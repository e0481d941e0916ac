package report_test

import (
	"bytes"
	"cmp"
	"flag"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/internal/lab/machine"
	"coop/internal/sim/flood"
	"coop/node/report"
)

var histories = flag.Uint64("histories", 1, "number of random co-ops in each test")

// randomCoop returns a co-op whose members did all kinds of things over some months. Its last payment is provisional.
func randomCoop(seed uint64) *coop.State {
	if seed == 0 && firstCoop != nil {
		return firstCoop
	}
	random, v := rand.New(rand.NewPCG(seed, 1)), flood.NewVillage(6, 0)
	v.Upgrade()
	for range 8 {
		v.Live(random, 100, func(*record.Record) {})
		end := record.MarshalFields(period.EndBody{Period: v.State().Books.Closed() + 1})
		for teller := range 3 {
			v.Write(teller, period.KindEnd, end)
		}
		later := *v.Pens[0].Last // a pen takes its time from the records that it follows
		later.Time += random.Int64N((40 * 24 * time.Hour).Milliseconds())
		v.Pens[0].Last = &later
	}
	v.Minute()
	for who := range v.Pens {
		body := record.Marshal(ledger.TransferBody{To: v.People().Coop, Unit: "hour", Amount: 1})
		if v.Try(v.Pens[who].Key.Public(), ledger.KindTransfer, body) == nil {
			v.Write(who, ledger.KindTransfer, body)
			break
		}
	}
	if seed == 0 {
		firstCoop = v.State()
	}
	return v.State()
}

// firstCoop caches the co-op that all tests use by default.
var firstCoop *coop.State

func exportOf(s *coop.State) report.Export {
	return report.Export{
		State: s, Founded: 1_800_000_000_000, Zone: time.FixedZone("NZDT", 13*60*60),
		Name: func(owner record.ID) string { return nameOf(s, owner) },
		Purpose: func(p ledger.Payment) string {
			if s.Ledger.IsGift(p) {
				return "gift"
			}
			label, _ := s.Ledger.Labels.Get(p.ID)
			return label
		},
	}
}

// nameOf returns the name of an account's owner, as the node gives it.
func nameOf(s *coop.State, id record.ID) string {
	if id == s.People.Coop {
		return member.Treasury
	}
	person, _ := s.People.Person(id)
	awaited, _ := s.People.Awaited.Get(id)
	other, _ := s.Ledger.Owners.Get(id)
	return cmp.Or(person.Name, awaited.Name, other.Name, id.Short())
}

func written(t *testing.T, e report.Export, format report.Format) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := e.Write(&file, format); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func saved(t *testing.T, file []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "books.journal")
	if err := os.WriteFile(path, file, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// tool prepares a run of hledger or one of beancount's programs.
func tool(t *testing.T, name string, args ...string) *exec.Cmd {
	t.Helper()
	if _, err := exec.LookPath(name); err != nil {
		machine.Lacks(t, "%s is not installed: apt-get install hledger beancount", name)
	}
	c := exec.CommandContext(t.Context(), name, args...)
	c.Env = append(os.Environ(), "LANG=C.UTF-8", "LC_ALL=C.UTF-8")
	return c
}

// output runs a tool, which must succeed without warnings.
func output(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	var warnings bytes.Buffer
	c := tool(t, name, args...)
	c.Stderr = &warnings
	out, err := c.Output()
	if err != nil || warnings.Len() > 0 {
		t.Fatalf("%s %q: %v\n%s%s", name, args, err, out, &warnings)
	}
	return out
}

// imported returns the imported balances with which people's accounts begin. The circulation leaves them out.
func imported(a *coop.Acts) map[record.ID]bool {
	all := map[record.ID]bool{}
	for id := range a.People.Members.All() {
		for _, p := range a.Ledger.Statement(ledger.AccountKey{Unit: "hour", Owner: id}, 0) {
			if label, _ := a.Ledger.Labels.Get(p.ID); label == period.LabelOpening {
				all[p.ID] = true
			}
		}
	}
	return all
}
