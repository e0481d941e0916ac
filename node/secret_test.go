package node_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/filesync"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/view"
)

// passDrive has each house read the sync file of the one before it, and the first that of the last.
func passDrive(t *testing.T, houses ...*nodetest.House) {
	t.Helper()
	for i, from := range houses {
		var drive bytes.Buffer
		if err := from.FileSyncer().Write(t.Context(), &drive, filesync.Order{}, func(int) {}); err != nil {
			t.Fatal(err)
		}
		came, err := houses[(i+1)%len(houses)].FileSyncer().Read(t.Context(), &drive, "", false)
		if err != nil || came.Why != nil {
			t.Fatal(came, err)
		}
	}
}

// trusteeSecrets returns the secrets on a house's disk, by ceremony.
func trusteeSecrets(t *testing.T, h *nodetest.House) map[record.ID]proposal.TrusteeSecret {
	t.Helper()
	var list []proposal.TrusteeSecret
	b, err := h.DataDir.TrusteeSecrets()
	if err != nil || record.Unmarshal(b, &list) != nil {
		t.Fatal("unreadable secrets: ", err)
	}
	all := map[record.ID]proposal.TrusteeSecret{}
	for _, s := range list {
		all[s.Ceremony] = s
	}
	return all
}

// TestSecretElectionWorksByFilesAlone makes the keys, votes and counts with no two nodes ever connected. One trustee
// restarts between all steps, and another is away for the count.
func TestSecretElectionWorksByFilesAlone(t *testing.T) {
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Cy", "Di", "Ed", "Flo", "Gus")
	bo, cy, di, all := rest[0], rest[1], rest[2], append([]*nodetest.House{ana}, rest...)
	for _, h := range all {
		street.Part(h)
	}
	pass := func(cmd decide.OpenProposal, choices ...string) record.ID {
		id := ana.Does(cmd)
		passDrive(t, all...)
		for i, choice := range choices {
			all[i].Does(decide.Vote{Proposal: id.String(), Option: choice})
		}
		passDrive(t, all...)
		return id
	}
	pass(decide.OpenProposal{Title: "Trustees", Effects: []string{"trustees:Bo,Cy,Di"}}, "yes", "yes", "yes", "yes", "yes")
	for range 3 {
		passDrive(t, ana, bo, cy, di)
		bo.Reopen()
	}
	if n := ana.See().State.Proposals.ReadyKeys(); n != proposal.StockedKeys {
		t.Fatalf("%d keys are ready after three rounds", n)
	}
	closePoll := func(id record.ID) {
		ana.Sleep(time.Hour)
		passDrive(t, ana)
		ana.Await("the close", func(v *view.View) bool {
			return !v.State.Committed.Proposals.Unclosed(id)
		})
	}
	call := decide.OpenProposal{Title: "Who stands?", Type: "optin", Role: "board"}
	closePoll(pass(call, "no", "no", "no", "no", "yes", "yes", "yes"))
	id := pass(decide.OpenProposal{Title: "Board", Role: "board", Seats: 2, Top: 2, Secret: true})
	vote := func(names string) decide.Vote { return decide.Vote{Proposal: id.String(), Option: names} }
	bo.Refuses(vote("Ed"), "secret/unsupported")
	bo.Does(decide.SupportProposal{Proposal: id.String()})
	bo.Refuses(vote("Ed"), "secret/pending")
	passDrive(t, bo, ana)
	passDrive(t, all...)
	bo.Refuses(decide.Vote{Proposal: id.String(), Option: "Ed", Reason: "I like Ed"}, "secret/reason")
	bo.Does(vote("Flo"))
	for i, names := range []string{"Ed,Gus", "Gus", "Ed,Flo", "none", "Ed,Gus", "Flo,Gus", "Gus"} {
		all[i].Does(vote(names))
	}
	passDrive(t, all...)
	if n := nodetest.Ask(ana, func(v *view.View) uint64 { return v.Coop.BallotsVerified() }); n != 1 {
		t.Errorf("the event loop verified %d ballots, want only its own", n)
	}
	closePoll(id)

	key := ana.See().State.Proposals.SecrecyOf(id).Key
	passDrive(t, ana, bo)
	if s := trusteeSecrets(t, bo)[key]; s.Sum == [32]byte{} || s.Seed != [32]byte{} {
		t.Error("the trustee did not note the sum, or kept the seed of its ceremony")
	}
	if ana.See().State.Proposals.SecrecyOf(id).Decrypted() {
		t.Fatal("one trustee decrypted the sum")
	}
	passDrive(t, ana, cy)
	s := ana.See().State
	got := map[string]int{}
	for i, c := range s.Proposals.PollOf(id).Choices {
		m, _ := s.People.Members.Get(c.Person)
		if got[m.Name] = s.Proposals.SecrecyOf(id).Totals[0][i]; slices.Contains(m.Offices, "board") == (m.Name == "Flo") {
			t.Errorf("%s has the roles %v", m.Name, m.Offices)
		}
	}
	if got["Ed"] != 3 || got["Flo"] != 2 || got["Gus"] != 5 {
		t.Errorf("got the totals %v", got)
	}
	passDrive(t, all...)
	for _, h := range rest[:3] {
		if _, kept := trusteeSecrets(t, h)[key]; kept {
			t.Error("a trustee kept its share after the count")
		}
	}
	restored := nodetest.Restore(t, street, bo.Backup(), bo.Phrase(), "new")
	if _, err := os.Stat(filepath.Join(restored.DataDir.Dir(), "trustee")); !os.IsNotExist(err) {
		t.Errorf("a backup brought back a trustee's secrets: %v", err)
	}
}

// TestTrusteeSignsOnlyWithStoredSecrets checks that a trustee signs nothing while it cannot store its secrets, that it
// starts afresh after damage, and that the keys go when a trustee does.
func TestTrusteeSignsOnlyWithStoredSecrets(t *testing.T) {
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := rest[0], rest[1]
	file := filepath.Join(bo.DataDir.Dir(), "trustee")
	if err := os.MkdirAll(filepath.Join(file, "in the way"), 0o700); err != nil {
		t.Fatal(err)
	}
	nodetest.Decide([]string{"trustees:Ana,Bo,Cy"}, ana, bo, cy)
	nodetest.AwaitSame(ana, bo, cy)
	s := bo.See().State.Proposals
	if kind := s.Owed(s.Trustees().Stock[0], bo.See().Device); kind != proposal.KindKeyOffer {
		t.Fatal("the trustee made an offer whose secret is not stored")
	}
	bo.Close()
	if err := errors.Join(os.RemoveAll(file), os.WriteFile(file, []byte("damaged"), 0o600)); err != nil {
		t.Fatal(err)
	}
	bo.Reopen()
	street.Meet(ana, bo, cy)
	ana.Await("the keys", func(v *view.View) bool { return v.State.Proposals.ReadyKeys() == proposal.StockedKeys })

	tablet := nodetest.Join(t, street, cy.DeviceCode(0), "tablet")
	street.Meet(cy, tablet)
	tablet.Await("joining", nodetest.Joined)
	street.Meet(ana, tablet)
	nodetest.AwaitSame(ana, bo, cy, tablet)
	tablet.Does(computer.RevokeDevice{Device: cy.See().Device.String()})
	bo.Await("the removal", func(v *view.View) bool { return v.State.Committed.Proposals.Trustees().Stopped() })
	if bo.Reopen(); len(trusteeSecrets(t, bo)) > 0 {
		t.Error("the trustee kept the secrets of discarded keys")
	}
}
