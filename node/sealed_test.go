package node_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/seal"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/messages"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/view"
)

// wantUnsealed checks the words of a text, or else the code of the error.
func wantUnsealed(t *testing.T, h *nodetest.House, doc record.ID, want string) {
	t.Helper()
	got := nodetest.Ask(h, func(v *view.View) string {
		words, err := v.Unseal(doc)
		if err != nil {
			return reason.Of(err).Code
		}
		return words
	})
	if got != want {
		t.Errorf("%s reads %q, want %q", h.Name, got, want)
	}
}

func hasDeliveries(v *view.View) bool { return v.State != nil && v.State.Deliveries.Len() > 0 }

func TestSealedKeysFollowAPhoneUntilItIsRemoved(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	before := ana.Does(messages.SendMessage{To: "Bo", Text: "before"})
	nodetest.AwaitSame(ana, bo)
	phone := nodetest.JoinByPhone(t, street, bo.DeviceCode(0), "phone")
	street.Meet(bo, phone)
	phone.Await("joined", nodetest.Joined)
	phone.Await("the keys", hasDeliveries)
	wantUnsealed(t, phone, before, "before")
	street.Meet(ana, phone)
	reply := phone.Does(messages.SendMessage{To: "Ana", Text: "reply"})
	nodetest.AwaitSame(ana, bo, phone)
	wantUnsealed(t, ana, reply, "reply")
	wantUnsealed(t, bo, reply, "reply")

	street.Part(ana) // the teller, so that the removal stays pending
	bo.Does(computer.RevokeDevice{Device: "phone"})
	after := bo.Does(messages.SendMessage{To: "Ana", Text: "after"})
	if err := bo.PassKeys(t.Context()); err != nil {
		t.Fatal(err)
	}
	opened := nodetest.Ask(bo, func(v *view.View) (all []string) {
		ring := seal.NewKeyring(v.Coop, phone.DataDir.Device(), func() *record.Private { return nil }, nil)
		for _, id := range []record.ID{before, after} {
			text, _ := v.State.Sealed.Get(id)
			words, _ := ring.Open(v.State, text)
			all = append(all, words)
		}
		return all
	})
	if !slices.Equal(opened, []string{"before", ""}) {
		t.Errorf("with all records, the removed phone reads %q", opened)
	}
}

func TestSealedTextsTravelByDriveToANewAdminAndABackup(t *testing.T) {
	v := newValley(t, true)
	question := v.ana.Does(messages.SendMessage{To: "Bo", Text: "Where?"})
	v.ana.Does(people.SavePrivateDetails{Phone: new("555 0134")})
	details, _ := v.ana.See().State.DetailsOf(v.ana.See().Me.ID)
	carryDrive(t, v.ana, v.bo)
	wantUnsealed(t, v.bo, question, "Where?")
	wantUnsealed(t, v.bo, details, seal.NoKey)
	answer := v.bo.Does(messages.SendMessage{To: "Ana", Text: "At the mill"})
	carryDrive(t, v.bo, v.ana)
	wantUnsealed(t, v.ana, answer, "At the mill")

	nodetest.Decide([]string{"members:Bo", "office:Bo,sponsor"}, v.ana)
	carryDrive(t, v.ana, v.bo)
	const phone = `{"phone":"555 0134"}`
	wantUnsealed(t, v.bo, details, phone)

	restored := nodetest.Restore(t, v.street(), v.bo.Backup(), v.bo.Phrase(), "new")
	wantUnsealed(t, restored, question, "Where?")
	if err := restored.ForgetWords(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
	restored.Reopen()
	wantUnsealed(t, restored, question, "Where?")
	wantUnsealed(t, restored, details, phone)
}

func TestSealedMessagesStayClosedAfterRecoveryByVote(t *testing.T) {
	v := newValley(t, true)
	earlier := v.ana.Does(messages.SendMessage{To: "Bo", Text: "earlier"})
	h := v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "Bo"})
	v.until(v.ana, h, "the request", requests(1))
	v.pass("recover:Bo," + h.See().Device.String())
	v.awaitResults(h)
	v.wantIn(h, "Bo")
	later := v.ana.Does(messages.SendMessage{To: "Bo", Text: "later"})
	carryDrive(t, v.ana, h)
	wantUnsealed(t, h, earlier, "sealed/old-root")
	wantUnsealed(t, h, later, "later")
}

func TestSealedTextsStayClosedWhileLocked(t *testing.T) {
	tier.Long(t)
	_, ana, _ := nodetest.Willow(t, false, "Bo")
	id := ana.Does(messages.SendMessage{To: "Bo", Text: "Hello"})
	wantUnsealed(t, ana, id, "Hello")
	if err := ana.KeyLock.Protect(keys.GuardPassphrase, "a long enough passphrase", ""); err != nil {
		t.Fatal(err)
	}
	if err := ana.KeyLock.Lock(); err != nil {
		t.Fatal(err)
	}
	wantUnsealed(t, ana, id, "sealed/locked")
}

func TestSealedMessagesReachHelpers(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo", "Chi", "Dee")
	bo, chi, dee, all := others[0], others[1], others[2], append(others, ana)
	nodetest.Decide([]string{"members:Bo"}, ana)
	id := ana.Does(people.ProposeWithoutDevice{Names: []string{"Paz"}, Helpers: []string{"Bo"}})
	ana.Votes(id, proposal.Yes)
	bo.Votes(id, proposal.Yes)
	ana.Does(people.AddHelper{Helper: "Chi"})
	nodetest.AwaitSame(all...)

	toPaz, toAna := dee.Does(messages.SendMessage{To: "Paz", Text: "Paz"}), dee.Does(messages.SendMessage{To: "Ana", Text: "Ana"})
	note := chi.Does(command.OnBehalfOf("Ana", payments.Pay{Who: "Dee", Amount: "1", Message: "note"}))
	ana.Does(people.SavePrivateDetails{Who: "Paz", Phone: new("555")})
	nodetest.AwaitSame(all...)
	paz, _ := view.FindMember(ana.See().State, "Paz")
	details, _ := ana.See().State.DetailsOf(paz.ID)
	wantUnsealed(t, bo, toPaz, "Paz")
	wantUnsealed(t, bo, details, `{"phone":"555"}`)
	wantUnsealed(t, ana, toPaz, seal.NoKey)
	wantUnsealed(t, chi, toAna, seal.NoKey)
	wantUnsealed(t, ana, note, "note")
	wantUnsealed(t, dee, note, "note")
	wantUnsealed(t, bo, note, seal.NoKey)

	text, _ := dee.See().State.Sealed.Get(note)
	bo.Does(messages.SendMessage{To: "Dee", Text: "not a party", About: text.Header.About.String()})
	bo.Does(people.RemoveHelper{Helper: "Bo", Of: "Paz"})
	nodetest.AwaitSame(all...)
	notes := nodetest.Ask(dee, func(v *view.View) []*messages.Message { return messages.TradeMessages(v, text.Header.About) })
	if len(notes) != 1 || notes[0].ID != note {
		t.Errorf("the payment has %d notes, want only the helper's", len(notes))
	}
	dee.Refuses(messages.SendMessage{To: "Paz", Text: "Hello"}, "message/no-helper")
}

func TestSealedDetailsOfAnImportGoIfItIsRejected(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Does(service.MoveIn{From: "timeoverflow", File: []byte("N,Name,Phone,Balance\n1,Paz,555,0\n"), WithoutDevice: true,
		Details: true})
	if due := nodetest.Ask(ana, func(v *view.View) int { return len(v.Coop.DueErasures(v.Device)) }); due > 0 ||
		ana.See().State.Sealed.Len() != 1 {
		t.Fatal("the details do not wait for the vote")
	}
	ana.Votes(ana.See().OpenProposals()[0].ID, proposal.No)
	ana.Await("the erasure", func(v *view.View) bool { return v.State.Sealed.Len() == 0 })
}

func TestSealedDetailsOutlastAMistakenDeparture(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	nodetest.Decide([]string{"office:Bo,treasurer"}, ana, bo)
	admission := ana.Does(people.ProposeWithoutDevice{Title: "Paz", Names: []string{"Paz"}, Helpers: []string{"Bo"}})
	for _, h := range []*nodetest.House{ana, bo} {
		nodetest.AwaitSame(ana, bo)
		h.Votes(admission, proposal.Yes)
	}
	paz := member.DevicelessID(ana.See().State.People.Coop, "Paz")
	ana.Await("the admission", func(v *view.View) bool { return v.State.Committed.People.Members.Has(paz) })
	ana.Does(people.SavePrivateDetails{Who: "Paz", Phone: new("555")})
	details, _ := ana.See().State.DetailsOf(paz)
	const day = 24 * time.Hour
	change := func(what string, thenWait time.Duration) {
		for _, officer := range []*nodetest.House{ana, bo} {
			officer.Does(people.ChangeMember{Who: paz.String(), What: what})
			nodetest.AwaitSame(ana, bo)
		}
		ana.Sleep(thenWait)
		bo.Sleep(thenWait)
		nodetest.AwaitSame(ana, bo)
	}
	change(member.ChangeResigned, 29*day)
	change(member.ChangeReturned, 2*day)
	wantUnsealed(t, ana, details, `{"phone":"555"}`)
	change(member.ChangeResigned, 31*day)
	ana.Await("the erasure", func(v *view.View) bool { return !v.State.Sealed.Has(details) })
}

func TestSealedNotesOfAHelperStayWithTheAccount(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo", "Chi")
	bo, chi := others[0], others[1]
	nodetest.Decide([]string{"members:Bo", "members:Chi", "office:Chi,treasurer"}, ana)
	admission := ana.Does(people.ProposeWithoutDevice{Names: []string{"Paz", "Rui"}, Helpers: []string{"Bo"}})
	nodetest.AwaitSame(ana, bo, chi)
	for _, h := range []*nodetest.House{ana, bo, chi} {
		h.Votes(admission, proposal.Yes)
	}
	passKeys := func(all ...*nodetest.House) {
		nodetest.AwaitSame(all...)
		if err := all[0].PassKeys(t.Context()); err != nil {
			t.Fatal(err)
		}
		nodetest.AwaitSame(all...)
	}
	day := bo.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	slipTo := func(payee string) record.ID {
		return bo.Does(payments.EnterSlips{PrivateNotes: true, Slips: []payments.Slip{
			{Day: day, From: "Paz", To: payee, Amount: "1", Note: "Ironing"},
		}})
	}
	nodetest.AwaitSame(ana, bo, chi)
	fee := slipTo("treasury")
	notes := []record.ID{
		slipTo("Rui"), bo.Does(command.OnBehalfOf("Paz", payments.Pay{Who: "Rui", Amount: "2", Message: "Ironing"})),
	}
	wantNotes := func(h *nodetest.House, want string) {
		t.Helper()
		for _, note := range notes {
			wantUnsealed(t, h, note, want)
			text, _ := h.See().State.Sealed.Get(note)
			if n := nodetest.Ask(h, func(v *view.View) int { return len(messages.TradeMessages(v, text.Header.About)) }); n != 1 {
				t.Errorf("%s finds %d notes on the payment, want 1", h.Name, n)
			}
		}
	}
	personal := bo.Does(messages.SendMessage{To: "Ana", Text: "Goodbye"})
	chi.Does(people.AddHelper{Helper: "Ana", Of: "Paz"})
	passKeys(bo, ana, chi)
	wantUnsealed(t, chi, fee, "Ironing")
	wantUnsealed(t, chi, notes[0], seal.NoKey)
	bo.Does(people.Leave{Coop: ana.See().State.People.Name})
	ana.Await("his departure", func(v *view.View) bool {
		m, _ := v.State.Committed.People.Author(bo.DataDir.Device().Public())
		return m.ID == record.ID{}
	})
	wantUnsealed(t, ana, personal, "Goodbye")
	street.Part(ana)
	street.ClockOffset = 31 * view.Day
	ana.Sleep(street.ClockOffset)
	chi.Sleep(street.ClockOffset)
	street.Meet(ana, chi)
	ana.Await("the erasure", func(v *view.View) bool { return !v.State.Sealed.Has(personal) })
	wantNotes(ana, "Ironing")

	paz := nodetest.Join(t, street, ana.Code(0), "Eva")
	street.Meet(ana, chi, paz)
	paz.Await("joined", nodetest.Joined)
	for _, officer := range []*nodetest.House{ana, chi} {
		nodetest.AwaitSame(ana, chi, paz)
		officer.Does(people.ChangeMember{Who: "Paz", What: member.ChangeLink, Guest: "Eva"})
	}
	passKeys(ana, chi, paz)
	wantNotes(paz, "sealed/unconfirmed")
	nodetest.Decide([]string{"links:Paz"}, ana, chi)
	ana.Await("the confirmation", func(v *view.View) bool { return v.State.Committed.People.Links.Len() == 0 })
	passKeys(ana, chi, paz)
	wantNotes(paz, "Ironing")
}
