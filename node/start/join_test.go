package start_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/service/computer"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/view"
	"coop/sync/replica"
)

func timeOf(year int) time.Time { return time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC) }

// knowsWaitReason reports whether a peer has told the newcomer why admission is pending.
func knowsWaitReason(v *view.View) bool { return v.Waits != nil }

// TestExpiredCodeAdmitsNobody checks that no node admits automatically with an expired code, and that a
// newcomer whose clock shows the expiry does not try it.
func TestExpiredCodeAdmitsNobody(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := ana.Code(time.Hour)
	bo := nodetest.Join(t, street, code, "Bo")
	ana.Sleep(2 * time.Hour)
	street.Meet(ana, bo)
	ana.Await("Bo at the door", func(v *view.View) bool {
		requests, _ := people.AwaitingAdmission(v)
		return len(v.PendingJoins()) == 1 && len(requests) == 1
	})
	if nodetest.Joined(bo.See()) {
		t.Fatal("Bo was admitted by a code that has ended")
	}
	ana.Refuses(people.Admit{Who: "Zoe"}, "card/none", "Zoe")
	ana.Does(people.Admit{Who: "Bo"}) // a membership admin may approve explicitly
	bo.Await("joined", nodetest.Joined)

	_, err := start.Join(bo.DataDir, start.JoinAs{Code: code, As: "Bo"}, ana.Now())
	nodetest.Refuse(t, err, "join/code-ended", "Willow Street")
	_, err = start.Join(bo.DataDir, start.JoinAs{Code: code}, ana.Now())
	nodetest.Refuse(t, err, "join/no-name")
}

// TestSecondCodeKeepsNewcomersKeys checks that a newcomer keeps their keys, recovery phrase and name with a second
// code, so that only one person joins even if the first code works too.
func TestSecondCodeKeepsNewcomersKeys(t *testing.T) {
	tier.Long(t)
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	first := ana.Code(time.Hour)
	bo, cleo := nodetest.Join(t, street, first, "Bo"), nodetest.Join(t, street, first, "Cleo")
	ana.Sleep(2 * time.Hour)
	street.Meet(ana, bo)
	bo.Await("a reason to wait", func(v *view.View) bool { return nodetest.Says(v.Waits, "sponsor") })
	street.Part(bo)
	if bo.Reopen(); !nodetest.Says(bo.See().Waits, "sponsor") {
		t.Errorf("after a restart Bo waits for %v", bo.See().Waits)
	}
	ana.Does(people.Admit{Who: "Bo"}) // Bo does not learn of this
	street.Meet(ana, cleo)
	cleo.Await("a closed door", func(v *view.View) bool { return nodetest.Says(v.ShutOut, "used-up") })

	invited, err := ana.Invite(t.Context(), 2, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, h := range []*nodetest.House{bo, cleo} {
		device, words := h.See().Device, h.Phrase()
		if err := h.JoinAgain(invited.Code); err != nil {
			t.Fatal(err)
		}
		if v := h.See(); v.Waits != nil || v.ShutOut != nil {
			t.Errorf("of the first code is left: %v, %v", v.Waits, v.ShutOut)
		}
		street.Meet(ana, h)
		v := h.Await("joined", nodetest.Joined)
		if v.Me.Name != h.Name || v.Device != device || h.Phrase() != words {
			t.Errorf("%s came as %s, or with other keys", h.Name, v.Me.Name)
		}
		nodetest.Refuse(t, h.JoinAgain(invited.Code), keys.HasCoop)
	}
	if n := ana.See().State.People.Members.Len(); n != 3 {
		t.Errorf("%d people, want 3", n)
	}
	nodetest.Refuse(t, ana.JoinAgain(invited.Code), keys.HasCoop)
}

// TestKeysCannotJoinAsAnotherPerson checks that a folder's keys cannot be reused for another person or co-op.
func TestKeysCannotJoinAsAnotherPerson(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, false, "Bo", "Chi")
	bo, chi := others[0], others[1]
	for _, codes := range [][2]string{
		{bo.DeviceCode(0), chi.DeviceCode(0)}, {ana.RecoveryCode("Bo"), ana.RecoveryCode("Chi")},
	} {
		h := nodetest.Join(t, street, codes[0], "desk")
		nodetest.Refuse(t, h.JoinAgain(codes[1]), "join/other-person")
		nodetest.Refuse(t, h.JoinAgain(ana.Code(0)), "join/other-kind")
		nodetest.Refuse(t, h.JoinAgain(nodetest.Found(t, street, "Zoe").Code(0)), "join/namesake-coop", "Willow Street")
		nodetest.Refuse(t, h.JoinAgainAs(start.JoinAs{Code: codes[0], Kept: ana.Phrase()}), "join/other-words")
		if err := h.JoinAgain(codes[0]); err != nil {
			t.Error(err)
		}
	}
}

// TestManualApprovalUsesSecondCode checks that manual approval uses the second code, even if the first
// join request was already seen or forwarded.
func TestManualApprovalUsesSecondCode(t *testing.T) {
	tier.Long(t)
	for _, carried := range []bool{false, true} {
		street, ana, others := nodetest.Willow(t, false, "Chi")
		chi := others[0]
		first, second := ana.Code(time.Hour), ana.Code(time.Hour)
		nodetest.AwaitSame(ana, chi)
		bo, cleo := nodetest.Join(t, street, first, "Bo"), nodetest.Join(t, street, first, "Cleo")
		ana.Sleep(2 * time.Hour)
		pending := func(h *nodetest.House) {
			street.Meet(h, bo)
			h.Await("Bo at the door", func(v *view.View) bool { return len(v.PendingJoins()) == 1 && len(v.Peers) > 1 })
			bo.Await("a reason to wait", knowsWaitReason)
		}
		if carried {
			pending(chi)
			chi.Does(people.Admit{Who: "Bo"})
			ana.Await("the card", func(v *view.View) bool { return v.State.People.Carried.Len() == 1 })
		} else {
			pending(ana)
		}
		street.Part(bo)
		street.Meet(ana, cleo)
		ana.Await("Cleo at the door", func(*view.View) bool {
			_, err := ana.Do(t.Context(), people.Admit{Who: "Cleo"})
			return err == nil
		})

		if err := bo.JoinAgain(second); err != nil {
			t.Fatal(err)
		}
		street.Meet(ana, bo)
		bo.Await("a reason to wait", knowsWaitReason)
		if _, err := ana.Do(t.Context(), people.Admit{Who: "Bo"}); err != nil {
			t.Errorf("carried %v: with the second code: %v", carried, err)
		}
	}
}

// TestRecoveryPhraseAloneAddsComputer checks that a member with only their recovery phrase can add a fully working
// computer.
func TestRecoveryPhraseAloneAddsComputer(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	words := bo.Phrase()
	bo.Close()
	code := ana.Code(0)
	table := nodetest.Return(t, street, code, words, "desk")
	street.Part(chi)
	street.Meet(ana, table)
	v := table.Await("joined", nodetest.Joined)
	if v.Me.Name != "Bo" || v.Me.Status != member.StatusMember || len(v.Me.Devices) != 2 || !v.Words {
		t.Errorf("the desk is %s's, %s, with %d devices", v.Me.Name, v.Me.Status, len(v.Me.Devices))
	}
	nodetest.AwaitSame(ana, table)

	// Chi does not know the new computer yet.
	street.Part(table)
	table.Reopen()
	street.Meet(table, chi)
	chi.Await("the desk is Bo's", func(v *view.View) bool { return v.State.People.Stands(table.See().Device) })
	table.Does(computer.RevokeDevice{Device: "laptop"})
	street.Meet(ana, table)
	nodetest.AwaitSame(ana, table, chi)
	if n := len(ana.See().PendingJoins()); n > 0 {
		t.Errorf("%d cards wait at the door", n)
	}

	// A phrase that belongs to no one, and one that does not match the code.
	_, err := start.Join(table.DataDir, start.JoinAs{Code: code, As: "x", Words: "one two"}, ana.Now())
	nodetest.Refuse(t, err, "phrase/length", "24, 2")
	_, err = start.Join(table.DataDir, start.JoinAs{Code: ana.DeviceCode(0), As: "x", Words: words}, ana.Now())
	nodetest.Refuse(t, err, "join/words-of-another")
	stranger := nodetest.Return(t, street, code, strings.Repeat("abandon ", 23)+"art", "x")
	street.Meet(ana, stranger)
	stranger.Await("a closed door", func(v *view.View) bool { return nodetest.Says(v.ShutOut, replica.HandshakeUnknownCode) })
}

// TestDebtorReturnsToSameAccount checks that someone who left in debt returns to the same account once a membership
// admin has been told so and approves.
func TestDebtorReturnsToSameAccount(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	invited, err := ana.Invite(t.Context(), 2, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	bo := nodetest.Join(t, street, invited.Code, "Bo")
	street.Meet(ana, bo)
	me, old := bo.Await("joined", nodetest.Joined).Me.ID, bo.Phrase()
	bo.Does(people.Leave{Coop: "Willow Street"})
	ana.Await("Bo left", func(v *view.View) bool { m, _ := v.State.People.Members.Get(me); return m.Gone() })
	street.Part(bo)

	back := nodetest.JoinWith(t, street, start.JoinAs{Code: invited.Code, As: "Robert", Device: "new desk", Kept: old})
	street.Meet(ana, back)
	ana.Await("Bo at the door", func(v *view.View) bool { return len(v.PendingJoins()) == 1 })
	wants := nodetest.Ask(ana, func(v *view.View) string { return people.DescribeJoinRequest(v, v.PendingJoins()[0]).Error() })
	wasHere := "newcomer/was-here(Robert, Bo, gone/left)"
	if !strings.HasPrefix(wants, "newcomer/joins-doubted(Robert") || !strings.Contains(wants, wasHere) {
		t.Errorf("Ana is told: %s", wants)
	}
	back.Await("a reason to wait", func(v *view.View) bool { return nodetest.Says(v.Waits, replica.WaitByHand) })
	ana.Refuses(people.Admit{Who: "Robert"}, "newcomer/doubted", wasHere)
	ana.Does(people.Admit{Who: back.See().VerificationCode(), Sure: true})
	if v := back.Await("joined", nodetest.Joined); v.Me.ID != me || v.Me.Status != member.StatusAssociate {
		t.Errorf("Bo came back as %s, %s", v.Me.ID.Short(), v.Me.Status)
	}
}

// TestFormerMemberRejoinsFromOldFolder checks that a former member can rejoin from their old folder as a new device
// once the others know of the departure, and can read their records meanwhile.
func TestFormerMemberRejoinsFromOldFolder(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	code, device, words := ana.Code(0), bo.See().Device, bo.Phrase()
	street.Part(bo)
	bo.Does(people.Leave{Coop: "Willow Street"})
	nodetest.Refuse(t, bo.JoinAgain(code), "join/leaving-unheard", "Bo")
	street.Meet(ana, bo)
	bo.Await("a closed door", func(v *view.View) bool { return v.ShutOut != nil })

	nodetest.Refuse(t, bo.JoinAgain(chi.DeviceCode(0)), "join/code-of-a-member", "Willow Street")
	nodetest.Refuse(t, bo.JoinAgain(nodetest.Found(t, street, "Zoe").Code(0)), "join/other-coop")
	nodetest.Refuse(t, bo.JoinAgainAs(start.JoinAs{Code: code, Words: chi.Phrase()}), "words/of-another", "Bo")
	if err := bo.JoinAgain(code); err != nil {
		t.Fatal(err)
	}
	v := bo.See()
	if v.Device == device || bo.Phrase() != words || v.Joined || !v.Known || v.State.People.Members.Len() != 3 {
		t.Errorf("Bo waits with the device of before (%t), or cannot read (%t)", v.Device == device, v.Known)
	}
	street.Meet(ana, bo)
	ana.Await("Bo at the door", func(v *view.View) bool { return len(v.PendingJoins()) == 1 })
	ana.Does(people.Admit{Who: bo.See().VerificationCode(), Sure: true})
	if v := bo.Await("joined", nodetest.Joined); v.Me.Name != "Bo" || v.Me.Status != member.StatusAssociate {
		t.Errorf("Bo came back as %s, %s", v.Me.Name, v.Me.Status)
	}
}
