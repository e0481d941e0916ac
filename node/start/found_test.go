package start_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/keys"
	"coop/node/start"
)

func TestFoundCreatesMemberAndUnits(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro:3")
	v := ana.See()
	people := v.State.People
	if v.Me.Name != "Ana" || v.Me.Status != member.StatusMember || people.Name != "Willow Street" || v.State.Records != 3 {
		t.Errorf("got %s, %s of %s with %d records", v.Me.Name, v.Me.Status, people.Name, v.State.Records)
	}
	if u, ok := people.Unit("euro"); !ok || u.Scale != 3 {
		t.Errorf("unit euro: got %+v", u)
	}
}

// TestBadUnitsAreRefused checks that malformed unit codes and decimals are rejected.
func TestBadUnitsAreRefused(t *testing.T) {
	dataDir := must[*keys.DataDir](t)(keys.Open(t.TempDir()))
	defer dataDir.Close()
	for typed, code := range map[string]string{
		"hour:x": "unit/decimals", "hour:300": "unit/decimals", "2hour": "unit/code", "hour:10": "unit/scale",
	} {
		in := start.FoundAs{Name: "Willow Street", As: "Ana", Units: []string{typed}}
		_, err := start.Found(dataDir, func(*record.Record) error { return nil }, in, timeOf(2027))
		nodetest.Refuse(t, err, code, "hour")
	}
}
