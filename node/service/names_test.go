package service_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/node/view"
)

// stateOf returns a state with the given people and IDs.
func stateOf(people ...member.Member) *coop.State {
	s := &coop.State{Acts: coop.Acts{People: member.New()}}
	for _, m := range people {
		s.People.Members.Put(m.ID, m)
		s.People.Persons.Put(m.ID, m.ID)
	}
	s.People.Awaited = table.New[record.ID, member.Awaited]()
	return s
}

// TestAmbiguousInputFindsNoMember checks that ambiguous input, such as a name that is also an ID prefix, matches
// nobody.
func TestAmbiguousInputFindsNoMember(t *testing.T) {
	id := func(text string) record.ID {
		id, err := record.ParseID(text + strings.Repeat("a", 52-len(text)))
		if err != nil {
			t.Fatal(err)
		}
		return id
	}
	ana := member.Member{ID: id("k3fabcde"), Name: "Ana", Status: member.StatusMember}
	liar := member.Member{ID: id("zzzz"), Name: "k3fa", Status: member.StatusMember}
	bo := member.Member{ID: id("bbbb"), Name: "Bo", Status: member.StatusMember}
	other := member.Member{
		ID: id("cccc"), Name: "bO", Status: member.StatusAssociate, SponsoredBy: ana.ID, Since: 1_800_000_000_000,
	}
	left := member.Member{ID: id("dddd"), Name: "Ana", Status: member.StatusLeft}
	s := stateOf(ana, liar, bo, other, left)
	for typed, want := range map[string]record.ID{
		"ana": ana.ID, " Ana ": ana.ID, "k3fab": ana.ID, "K3FABCDE": ana.ID,
		ana.ID.String(): ana.ID, liar.ID.String(): liar.ID,
		"zzzz": liar.ID, "dddd": left.ID, "bbbb": bo.ID,
	} {
		if m, err := view.FindMember(s, typed); err != nil || m.ID != want {
			t.Errorf("%q: got %s, %v", typed, m.ID.Short(), err)
		}
	}
	for typed, code := range map[string]string{
		"k3fa": "member/several", "BO": "member/several", "b": "member/resembles", "": "member/none", "kkkk": "member/none",
		"zo": "member/none", "\u00e9o": "member/none", // two-letter names allow no typo, whatever their byte length
	} {
		if m, err := view.FindMember(s, typed); !reason.Is(err, code) {
			t.Errorf("%q: got %s, %v, want %s", typed, m.Name, err, code)
		}
	}
	_, err := view.FindMember(s, "bo")
	if _, err := view.FindMember(s, "Anna"); !reason.Of(err).Equal(*reason.New("member/resembles", "Anna", []record.ID{ana.ID})) {
		t.Errorf("a letter too much: got %v", err)
	}
	apart := []*reason.Reason{
		reason.New("member/apart-founder", bo.ID, "Bo", "member", time.UnixMilli(0)),
		reason.New("member/apart", other.ID, "bO", "associate", time.UnixMilli(other.Since), ana.ID),
	}
	if want := reason.New("member/several", "bo", 2, bo.ID, apart); !reason.Of(err).Equal(*want) {
		t.Errorf("how to tell two apart: got %v, want %v", err, want)
	}
}

// TestNameArgumentIsOneShellWord checks that a name in any script is used as an argument only if a shell reads it as
// one word.
func TestNameArgumentIsOneShellWord(t *testing.T) {
	for name, byName := range map[string]bool{
		"Ana": true, "\u0939\u093f\u0928\u094d\u0926\u0940": true, "Ana Maria": false, "O'Hara": false,
	} {
		m := member.Member{ID: record.ID{1}, Name: name, Status: member.StatusMember}
		if got := view.TypedMember(stateOf(m), m.ID); (got == name) != byName || !byName && got != m.ID.Short() {
			t.Errorf("%s is typed as %s", name, got)
		}
	}
}

// TestLabelsMarkLookalikesAndFormerMembers checks that lookalike names and former members are marked.
func TestLabelsMarkLookalikesAndFormerMembers(t *testing.T) {
	people := []member.Member{
		{ID: record.ID{1}, Name: "Ana", Status: member.StatusMember},
		{ID: record.ID{2}, Name: "\u0410na", Status: member.StatusMember}, // Cyrillic
		{ID: record.ID{3}, Name: "Bo", Status: member.StatusMember},
		{ID: record.ID{4}, Name: "bo", Status: member.StatusLeft},
		{ID: record.ID{5}, Name: "Chi", Status: member.StatusExpelled},
		{ID: record.ID{6}, Name: "The tre\u0430sury", Status: member.StatusMember}, // Cyrillic
		{ID: record.ID{7}, Name: "D\u043era", Status: member.StatusMember},         // likewise
	}
	s := stateOf(people...)
	s.People.Awaited.Put(record.ID{8}, member.Awaited{ID: record.ID{8}, Name: "Dora"})
	labels := view.NewLabels(s)
	for i, want := range []string{
		"Ana (" + people[0].ID.Short() + ")", "\u0410na (" + people[1].ID.Short() + ")", "Bo",
		"bo (" + people[3].ID.Short() + ", left)", "Chi (expelled)",
		"The tre\u0430sury (" + people[5].ID.Short() + ")", "D\u043era (" + people[6].ID.Short() + ")",
	} {
		if got := labels.Of(people[i].ID); got != want {
			t.Errorf("%s is called %s, not %s", people[i].Name, got, want)
		}
	}
}
