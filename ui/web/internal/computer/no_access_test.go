package computer_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// addDevice adds a device with a name to the account of h's user.
func addDevice(t *testing.T, street *nodetest.Street, h *nodetest.House, name string) *nodetest.House {
	added := nodetest.Join(t, street, h.DeviceCode(0), name)
	street.Meet(h, added)
	added.Await("joined", nodetest.Joined)
	return added
}

func TestPhoneThatWasRemovedWhileOffSaysSo(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	desk := addDevice(t, street, bo, "desk")
	street.Meet(ana, desk)
	nodetest.AwaitSame(ana, bo, desk)
	street.Part(bo)
	bo.Does(decide.OpenProposal{Title: "A bell"})
	desk.Does(computer.RevokeDevice{Device: "phone"})
	nodetest.AwaitSame(ana, desk)
	street.Meet(ana, bo)
	bo.Await("the report", func(v *view.View) bool { return v.ReportedOut })

	phone := onPhone(t, bo)
	for _, path := range []string{"/", "/money/pay", "/sync", "/sync/connect"} {
		page := phone.Get(path)
		webtest.WantText(t, page, "This phone no longer has access", "Ana reports that this phone was removed",
			"Changes that may have reached no one", "A bell")
		webtest.WantNoText(t, page, "It connects automatically", "first computer that answers")
	}
	webtest.WantText(t, phone.Post("/offers/new", "kind", "offer", "title", "Bread"), "no longer has access")
	if listings := bo.See().State.Listings.Len(); listings != 0 {
		t.Errorf("the phone has signed %d listings", listings)
	}
	webtest.WantNoText(t, phone.Post("/settings", "do", "trust"), "no longer has access")
}

func TestLeaverIsHelpedToDeliverTheDeparture(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo, b := others[0], webtest.OpenAsMember(t, others[0])
	street.Part(bo)
	const undelivered = "No one is known to have received your departure"
	page := b.Post("/settings", "do", "leave", "coop", "Willow Street")
	webtest.WantText(t, page, undelivered, "Sync by USB drive", "left the co-op")
	drive := b.Get("/sync/stick")
	webtest.WantText(t, drive, "so that the co-op learns that you have left", "Download sync file")
	webtest.WantNoText(t, drive, "request", "verification code")
	if !strings.Contains(b.Get("/remove"), `href="/wait#not-shared"`) {
		t.Error("the warning about unsent changes does not lead to them")
	}

	street.Meet(ana, bo)
	bo.Await("the refusal", func(v *view.View) bool { return v.ReportedOut })
	webtest.WantNoText(t, b.Get("/"), undelivered, "Ignore this report", "may have reached no one")
	webtest.WantNoText(t, b.Get("/remove"), "saved only on this computer")
}

func TestLeaversBalanceIsShownAsLastKnown(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, b := others[0], webtest.OpenAsMember(t, others[0])
	payment := bo.Does(payments.Pay{Who: "Ana", Amount: "2"})
	nodetest.AwaitSame(ana, bo)
	ana.Does(payments.Accept{Payment: payment.String()})
	nodetest.AwaitSame(ana, bo)
	bo.Does(people.Leave{Coop: "Willow Street"})
	webtest.WantText(t, b.Get("/"), "You owed the co-op 2 h", "no longer updates")
	statement := b.Get("/money/statement")
	webtest.WantText(t, statement, "Last known balance", "no longer updates")
	webtest.WantNoText(t, statement, "owes the co-op", "Final statement")
}

func TestDeviceCodeIsListedAndCanBeRevoked(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	a := webtest.OpenAsMember(t, ana)
	for path, label := range map[string]string{"/invites": "Code for adding a device", "/computer/lost": "Revoke device code"} {
		a.Post("/invites", "device", "1")
		page := a.Get(path)
		webtest.WantText(t, page, label)
		page = a.Post(path, "do", "back", "invite", webtest.HiddenValue(page, "invite"))
		webtest.WantText(t, page, "Invitation revoked", "no open invitations")
	}
}

func TestInvitationErrorsGiveTheRange(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	a := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, a.PostExpecting("/invites", http.StatusBadRequest, "uses", "0"), "1 to 1000 people, not 0")
	webtest.WantText(t, a.PostExpecting("/invites", http.StatusBadRequest, "days", "9999"), "1 to 3650 days, not 9999")
}

func TestPhoneIsNotUpToDateUntilItsFileIsFetched(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	proposal := bo.Does(decide.OpenProposal{Title: "Roof"})
	other := nodetest.JoinByPhone(t, street, ana.Code(0), "Chi") // takes the records, but not the file
	street.Meet(ana, other)
	other.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, bo, other)
	street.Part(bo)
	street.Part(other)
	file, attached := bo.Uploads("quote.pdf", nodetest.PDF(3<<20))
	bo.Does(payments.Attach{To: proposal.String(), Attached: attached})
	bo.Reopen()
	street.Meet(bo, other)
	bo.Await("the same records", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Equal })
	phone := onPhone(t, bo)
	header := phone.Get("/sync/header")
	if !strings.Contains(header, "1 attached file") || !strings.Contains(header, "Keep Coop open") {
		t.Errorf("the header says %s", header)
	}

	street.Meet(ana, bo)
	ana.AwaitFile(file)
	if unsent := bo.See().UnsentFiles; unsent != 0 {
		t.Errorf("%d files are unsent after Ana has fetched them", unsent)
	}
}

func TestHomeShowsEachLostChangeAndProblemsAgree(t *testing.T) {
	c := newOutboxCoop(t)
	polls := []string{c.pollPage(), "/decisions/" + c.ana.Does(decide.OpenProposal{Title: "A door"}).String()}
	nodetest.AwaitSame(c.ana, c.bo)
	c.leave()
	c.save("n:flour", "2")
	c.ana.Does(orders.CloseOrder{Order: c.order.String()})
	for _, page := range polls {
		id := strings.TrimPrefix(page, "/decisions/")
		c.bo.Does(decide.CastBallot{Proposal: id, Choices: []string{"yes"}})
		c.ana.Does(decide.WithdrawProposal{Proposal: id})
	}
	c.comeBack()
	home := c.phone.Get("/")
	if n := strings.Count(webtest.MainText(home), "did not count"); n != 4 {
		t.Errorf("Home says so %d times, want a heading and 3 warnings:\n%s", n, webtest.MainText(home))
	}
	webtest.WantNoText(t, home, "similar")
	webtest.WantNoText(t, c.phone.Get("/trouble"), "No action is needed")
}

func TestDevicesWithOneNameAreToldApart(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	second := addDevice(t, street, ana, "laptop")
	nodetest.AwaitSame(ana, second)
	old := "laptop (" + ana.See().Device.Short() + ")"
	b := webtest.OpenAsMember(t, second)
	webtest.WantText(t, b.Get("/computer/lost"), "Remove "+old+" permanently", "Added ", "not the device that you are using")
	webtest.WantText(t, b.Get("/"), old, "laptop ("+second.See().Device.Short()+")")
}

func TestSecondComputerRemindsOfThePhraseOnTheFirst(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	const task = "recovery phrase was still stored on your laptop"
	webtest.WantText(t, webtest.OpenAsMember(t, addDevice(t, street, ana, "desk")).Get("/"), task)
	webtest.WantNoText(t, webtest.OpenAsMember(t, ana).Get("/"), "was still stored on")
}

func TestRemovingTheFirstComputerKeepsTheWayToThePhrase(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	first := others[0]
	desk := addDevice(t, street, first, "desk")
	street.Meet(ana, desk)
	nodetest.AwaitSame(ana, first, desk)
	old, added := webtest.OpenAsMember(t, first), webtest.OpenAsMember(t, desk)
	const warning = "may have the only copy of your recovery phrase"
	for _, p := range []*webtest.User{old, added} {
		if n := strings.Count(p.Get("/settings"), warning); n != 1 {
			t.Errorf("%s warns of %d devices, want 1", p.Name, n)
		}
	}

	desk.Does(computer.RevokeDevice{Device: "laptop"})
	first.Await("the removal", func(v *view.View) bool { return v.LostAccess() })
	webtest.WantText(t, added.Get("/"), "recovery phrase may be stored only on", "which has been removed")
	webtest.WantText(t, old.Get("/"), "no longer has access", "Write down your recovery phrase")
	webtest.WantText(t, old.Get("/words"), strings.Fields(first.Phrase())...)
}

func TestMistypedPhraseStaysInTheFormThatRemovesADevice(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	desk := addDevice(t, street, ana, "desk")
	nodetest.AwaitSame(ana, desk)
	typed := "zzz " + strings.Join(strings.Fields(ana.Phrase())[1:], " ")
	for _, path := range []string{"/settings", "/computer/lost"} {
		page := webtest.OpenAsMember(t, desk).PostExpecting(path, http.StatusBadRequest,
			"do", "out", "device", ana.See().Device.String(), "seat", desk.See().Device.String(), "words", typed)
		if n := strings.Count(page, ">"+typed+"</textarea>"); n != 1 {
			t.Errorf("%s has the typed words in %d fields, want 1", path, n)
		}
	}
}

func TestFormForLeavingSaysThatMessagesAreErased(t *testing.T) {
	_, _, others := nodetest.Willow(t, true, "Bo")
	webtest.WantText(t, webtest.OpenAsMember(t, others[0]).Get("/settings"),
		"So are the private messages that you sent, but not before 30 days have passed")
}

func TestTellerWhoWantsToLeaveIsLedToTheProposal(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	_, form, _ := strings.Cut(webtest.OpenAsMember(t, ana).Get("/settings"), `id="leave"`)
	if !strings.Contains(form, `href="/decisions/new?what=tellers"`) || strings.Contains(form, `value="leave"`) {
		t.Errorf("a teller is offered:\n%s", form)
	}
}

// noAccessPages visits the page of a computer that was removed, and that of a leaver.
func noAccessPages(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	desk := addDevice(t, street, ana, "desk")
	nodetest.AwaitSame(ana, desk)
	ana.Does(computer.RevokeDevice{Device: "desk"})
	desk.Await("the removal", func(v *view.View) bool { return v.LostAccess() })
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, desk), map[string]string{"no-access-removed": "/wait"})

	bo := others[0]
	street.Part(bo)
	bo.Does(people.Leave{Coop: "Willow Street"})
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, bo), map[string]string{"no-access-left": "/wait"})
}
