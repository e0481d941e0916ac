package node_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
)

// TestSeatMovesToAnotherDevice checks that a teller's seat moves from one device to another, which
// then keeps the log.
func TestSeatMovesToAnotherDevice(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("joined", nodetest.Joined)
	teller := func(h *nodetest.House, name string) {
		t.Helper()
		h.Await(name+" keeps the minutes", func(v *view.View) bool {
			tellers := nodetest.Ask(h, tellers.Tellers)
			return len(v.State.Pending) == 0 && len(tellers) == 1 && tellers[0].Device.Name == name
		})
	}
	ana.Does(computer.PassSeat{To: "phone"})
	teller(phone, "phone")
	ana.Does(computer.PassSeat{To: "laptop"})
	teller(ana, "laptop")

	// The laptop is lost, and with it the only stored copy of the recovery
	// phrase.
	street.Part(ana)
	id := phone.Does(computer.RevokeDevice{Device: "laptop", SeatTo: "phone", Words: ana.Phrase()})
	waitsFor := func() *reason.Reason {
		return nodetest.Ask(phone, func(v *view.View) *reason.Reason { return tellers.WaitsFor(v, id) })
	}
	wrote := nodetest.Ask(phone, func(v *view.View) tellers.Teller { return tellers.Tellers(v)[0] }).Wrote
	want := reason.New("waits/only", []*reason.Reason{reason.New("teller/wrote", ana.See().Device, wrote)})
	if got := waitsFor(); got == nil || !got.Equal(*want) {
		t.Errorf("a seat passed by another computer: got %v, want %v", got, want)
	}

	// The laptop is found and commits what it receives, including its own
	// revocation.
	street.Meet(ana, phone)
	teller(phone, "phone")
	if got := waitsFor(); got != nil {
		t.Errorf("in the minutes, and it says %v", got)
	}
}

// TestReturnedMemberNeedsPhraseToReplaceTellers checks that a member who returned after the log stalled
// needs the recovery phrase to sign a forced change of tellers, and that nobody
// signs two conflicting changes.
func TestReturnedMemberNeedsPhraseToReplaceTellers(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dora")
	bo, chi, dora := others[0], others[1], others[2]
	ana.Close()
	chi.Close()
	back := func(who *nodetest.House) *nodetest.House {
		table := nodetest.Return(t, street, bo.RecoveryCode(who.Name), who.Phrase(), "desk")
		street.Meet(bo, table)
		table.Await("in", nodetest.Joined)
		return table
	}
	signs := func(h *nodetest.House, file []byte) tellers.ForcedChangeProgress {
		t.Helper()
		return must[tellers.ForcedChangeProgress](t)(h.ForceChange(t.Context(), tellers.SignForcedChange{File: file}))
	}
	file := must[tellers.ForcedChangeProgress](t)(bo.ForceChange(t.Context(), tellers.ReplaceTellers{Tellers: []string{"Bo"}})).File
	other := tellers.ReplaceTellers{Tellers: []string{"Dora"}}
	_, err := bo.ForceChange(t.Context(), other)
	nodetest.Refuse(t, err, "reseat/signed-other")
	other.Again = true
	must[tellers.ForcedChangeProgress](t)(bo.ForceChange(t.Context(), other))
	_, err = bo.ForceChange(t.Context(), tellers.SignForcedChange{File: file[1:]})
	nodetest.Refuse(t, err, "reseat/file")

	forgot := back(dora)
	if err := forgot.ForgetWords(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
	_, err = forgot.ForceChange(t.Context(), tellers.SignForcedChange{File: file})
	nodetest.Refuse(t, err, "reseat/sign-elsewhere")
	looked := must[tellers.ForcedChangeProgress](t)(forgot.ForceChange(t.Context(), tellers.SignForcedChange{File: file, Look: true}))
	if len(looked.Signed) != 1 || looked.Signed[0] != bo.See().Me.ID || len(looked.Missing) != 3 || looked.Needs != 3 {
		t.Errorf("who only looks sees %+v", looked)
	}

	r := signs(back(chi), file)
	if len(r.Signed) != 2 {
		t.Errorf("%d have signed, want Bo and Chi", len(r.Signed))
	}
	if r = signs(dora, r.File); r.ID == (record.ID{}) {
		t.Errorf("%d of %d have signed, and it is not done", len(r.Signed), r.Needs)
	}
	street.Meet(bo, dora)
	bo.Await("the minutes go on", func(v *view.View) bool { return len(v.State.Pending) == 0 && v.State.ForcedBy == r.ID })
}

// TestRecoveryRequestsAreBounded checks that only a few recovery requests per member are
// shown, and that they end with their sessions. The genuine one, which came
// last, is found by its unique verification code.
func TestRecoveryRequestsAreBounded(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	others[0].Close()
	code := ana.RecoveryCode("Bo")
	var tables []*nodetest.House
	spoken := map[string]bool{}
	for range 6 {
		table := nodetest.Join(t, street, code, "Bo")
		street.Meet(ana, table)
		table.Await("a reason to wait", isWaitingToJoin)
		tables, spoken[table.See().VerificationCode()] = append(tables, table), true
	}
	if len(spoken) != len(tables) {
		t.Errorf("%d cards have %d different words: %v", len(tables), len(spoken), spoken)
	}
	shown, hidden := people.AwaitingAdmission(ana.Await("all cards", func(v *view.View) bool { return len(v.PendingJoins()) == len(tables) }))
	if len(shown) != 4 || hidden != 2 {
		t.Errorf("%d cards are shown, and %d hidden", len(shown), hidden)
	}
	for i, c := range shown {
		if v := tables[i].See(); c.Request.Device != v.Device || c.Words() != v.VerificationCode() {
			t.Errorf("card %d is of device %s, with the words %q", i, c.Request.Device.Short(), c.Words())
		}
	}
	last := tables[len(tables)-1].See()
	open := decide.OpenProposal{
		Title: "New keys", Effects: []string{"recover:Bo," + strings.ReplaceAll(strings.ToUpper(last.VerificationCode()), " ", "-")},
	}
	id := ana.Does(open)
	p, _ := ana.See().State.Proposals.Proposals.Get(id)
	request, err := member.ParseJoinRequest(p.Effects[0].Body)
	if err != nil || request.Device != last.Device || view.WordsOf(p.Effects[0].Body) != last.VerificationCode() {
		t.Errorf("the words found the card of %s, %v", request.Device.Short(), err)
	}
	for _, table := range tables {
		street.Part(table)
	}
	ana.Await("no card", func(v *view.View) bool { return len(v.PendingJoins()) == 0 })
	ana.Refuses(open, "card/no-such-words", last.VerificationCode())
}

// TestVoteRecoversLostAccount checks that a member who has lost everything creates new keys, and
// is accepted once the members have voted for them.
func TestVoteRecoversLostAccount(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	bo.Close()
	_, err := ana.InviteOne(t.Context(), 0, "Zoe")
	nodetest.Refuse(t, err, "member/none", "Zoe")
	table := nodetest.Join(t, street, ana.RecoveryCode("Bo"), "Bo's new desk")
	if table.Phrase() == "" || table.Phrase() == bo.Phrase() {
		t.Error("the desk has no words of its own")
	}
	street.Meet(ana, table)
	request := ana.Await("a card", func(v *view.View) bool { return len(v.PendingJoins()) == 1 }).PendingJoins()[0]
	if request.Request.Device != table.See().Device || request.Words() != table.See().VerificationCode() {
		t.Errorf("the card is of %s, with the words %q", request.Request.Device.Short(), request.Words())
	}
	wants := func(h *nodetest.House) *reason.Reason {
		return nodetest.Ask(h, func(v *view.View) *reason.Reason { return people.DescribeJoinRequest(v, v.PendingJoins()[0]) })
	}
	table.Await("a reason to wait", func(v *view.View) bool { return nodetest.Says(v.Waits, replica.WaitDecision) })
	ana.Refuses(people.Admit{Who: request.Request.Device.Short()}, "card/recovers")

	nodetest.Decide([]string{"recover:Bo," + request.Request.Device.Short()}, ana, chi)
	v := table.Await("joined", nodetest.Joined)
	if v.Me.Name != "Bo" || v.Me.Status != member.StatusMember || len(v.Me.Devices) != 1 {
		t.Errorf("the desk is %s's, %s, with %d devices", v.Me.Name, v.Me.Status, len(v.Me.Devices))
	}
	if n := len(ana.See().PendingJoins()); n > 0 {
		t.Errorf("%d cards wait at the door", n)
	}
	nodetest.AwaitSame(ana, chi, table)
	table.Does(payments.Pay{Who: "Ana", Amount: "1"})

	// A teller gives up the seat in the same proposal.
	tablet := nodetest.Join(t, street, chi.RecoveryCode("Ana"), "Ana's tablet")
	street.Meet(chi, tablet)
	request = chi.Await("a card", func(v *view.View) bool { return len(v.PendingJoins()) == 1 }).PendingJoins()[0]
	advised := nodetest.Within(wants(chi), "recover/propose-seat")
	if advised == nil || advised.Args[0].ID() != ana.See().Me.ID || advised.Args[1].Key() != request.Request.Device {
		t.Fatalf("of somebody who keeps the minutes, the card asks %v", wants(chi))
	}
	effect := "recover:Ana," + request.Request.Device.Short()
	refused := chi.Try(t.Context(), decide.OpenProposal{Title: "x", Effects: []string{effect}})
	if again := nodetest.Within(reason.Of(refused), "recover/propose-seat"); again == nil || !again.Equal(*advised) {
		t.Errorf("refused, it advises %v, not %v", refused, advised)
	}
	var seats []string
	for _, key := range advised.Args[2].List() {
		seats = append(seats, view.TypedSeat(chi.See().State, key.Key()))
	}
	if slices.Contains(seats, "Ana") {
		t.Errorf("Ana, who lost all, is to keep the minutes: %v", seats)
	}
	chi.Does(decide.OpenProposal{Title: "x", Effects: []string{"tellers:" + strings.Join(seats, ","), effect}})
}
