package service_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
)

func (w *town) proposal(id record.ID) proposal.Proposal {
	p, _ := w.state().Proposals.Proposals.Get(id)
	return p
}

func TestBadProposalsAreRefused(t *testing.T) {
	ana, others := willow(t, "Bo", "Cleo")
	ana.join(ana, "Dee") // an associate
	with := func(effects ...string) decide.OpenProposal { return decide.OpenProposal{Title: "x", Effects: effects} }
	for name, test := range map[string]struct {
		open       decide.OpenProposal
		code, says string
	}{
		"no title":                  {decide.OpenProposal{}, "proposal/title-length", "0, 1, 120"},
		"an effect without a colon": {with("expel"), "effect/form", "expel"},
		"an effect there is not":    {with("crown:Zoe"), "effect/form", "crown:Zoe"},
		"an effect for nobody":      {with("expel:Zoe"), "member/none", "Zoe"},
		"a bylaw without a value":   {with("bylaw:quorum"), "effect/bylaw", "quorum"},
		"a bylaw there is not":      {with("bylaw:tea=1"), "clause/unknown", "tea"},
		"a bylaw beyond its bounds": {with("bylaw:quorum=101"), "clause/range", "quorum, 101, 0, 100"},
		"the wrong rule": {
			decide.OpenProposal{Title: "x", Effects: []string{"bylaw:quorum=1"}, Rule: "governance"}, "proposal/effect",
			"effect/other-rule(constitutional, governance)",
		},
		"a rule there is not":                 {decide.OpenProposal{Title: "x", Rule: "loud"}, "proposal/no-rule", "loud"},
		"an expulsion by too few":             {with("expel:Cleo"), "member/few-decided", ", 2, 3)"},
		"members once more":                   {with("members:Cleo"), "effect/not-associates", "member/already"},
		"a budget line for nothing":           {with("budget:Bo,10 hour, ,2,7"), "effect/budget-purpose", "10 hour"},
		"a budget line of an unclear amount":  {with("budget:Bo,12,50,roof"), "amount/comma-or-list", "12,50, 12.50"},
		"too many details":                    {with("expel:Bo,Cleo"), "effect/form", "expel:Bo,Cleo"},
		"too few details":                     {with("budget:Bo,10 hour"), "effect/form", "budget:Bo,10 hour"},
		"an office that they have not":        {with("office:Bo,-treasurer"), "office/not-held", "treasurer"},
		"an office for an associate":          {with("office:Dee,treasurer"), "member/associate", ""},
		"a longer time than tellers leave it": {decide.OpenProposal{Title: "x", Days: 366}, "proposal/days", "1, 365, 366"},
		"less than a day":                     {decide.OpenProposal{Title: "x", Days: -1}, "proposal/days", "-1"},
		"less than who rests has to stir": {
			decide.OpenProposal{Title: "x", Days: 29, Effects: []string{"rest:Cleo"}}, "proposal/patience", "30, 29",
		},
		"a draft there is not": {decide.OpenProposal{Draft: "2222"}, "draft/none", "2222"},
		"a text and a draft":   {decide.OpenProposal{Title: "x", Text: "y", Draft: "2222"}, "draft/has-text", ""},
		"a device there is not": {
			with("tellers:Bo/toaster"), "device/none", "toaster",
		},
		"the end of no decision": {with("budget-end:2222"), "proposal/none", "2222"},
	} {
		t.Run(name, func(t *testing.T) {
			others[0].refused(test.open, test.code, test.says)
			if test.open.Text = "why"; test.open.Draft == "" { // no text is left behind either
				others[0].refused(test.open, test.code, test.says)
			}
		})
	}
}

func TestPassedBudgetCanBePaid(t *testing.T) {
	ana, others := willow(t, "Bo", "Cleo")
	bo, cleo := others[0], others[1]
	id := bo.mustRun(decide.OpenProposal{
		Title: "A roof", Text: "It rains.", Effects: []string{"budget:Cleo,10 hour,the roof", "office:Cleo,treasurer"},
	})
	typed := id.String()
	if todo := decide.AwaitingVote(cleo.view()); len(todo) != 1 || todo[0].ID != id {
		t.Errorf("Cleo has %d to vote on", len(todo))
	}
	cleo.refused(decide.Vote{Proposal: typed, Option: "maybe"}, "choice/no-answer", "maybe")
	cleo.refused(decide.Vote{Proposal: "2222", Option: "yes"}, "proposal/none", "2222")
	bo.mustRun(decide.Vote{Proposal: typed, Option: "no"})
	bo.mustRun(decide.Vote{Proposal: typed, Option: "yes", Reason: "after all"})
	bo.refused(payments.PayInstalment{Proposal: typed, Overdraw: true}, "budget/none", "0")
	cleo.mustRun(decide.Vote{Proposal: typed, Option: "yes"})
	if p := ana.proposal(id); p.Status != "passed" || !p.Failed[0].Zero() || !p.Failed[1].Zero() {
		t.Errorf("got %s, %v", p.Status, p.Failed)
	}
	text := func(when string) {
		t.Helper()
		if text, unread := view.TextOf(ana.coop, ana.proposal(id)); text != "It rains." || unread != nil {
			t.Errorf("%s the text that was voted on is %q, %v", when, text, unread)
		}
	}
	text("at first")
	bo.mustRun(decide.EditText{Draft: typed, Text: "It rains. And snows."})
	text("after an edit")
	bo.refused(decide.EditText{Draft: typed, Text: "It rains. And snows."}, "document/nothing-changed")
	bare := bo.mustRun(decide.OpenProposal{Title: "Tea"})
	bo.refused(decide.EditText{Draft: bare.String(), Text: "Green."}, "proposal/no-text", bare.Short())
	bo.refused(decide.EditText{Draft: "2222", Text: "Green."}, "draft/none", "2222")
	bo.refused(payments.PayInstalment{Proposal: typed, Overdraw: true}, "treasury/not-treasurer")
	cleo.refused(payments.PayInstalment{Proposal: typed}, "treasury/overdrawn", "0 hour, 1000 hour, -1000 hour")
	cleo.mustRun(payments.PayInstalment{Proposal: typed, Amount: "4", Overdraw: true})
	cleo.mustRun(payments.PayInstalment{Proposal: typed, Overdraw: true})
	cleo.refused(payments.PayInstalment{Proposal: typed, Overdraw: true}, "budget/paid-out")
	treasury := ledger.AccountKey{Unit: "hour", Owner: ana.state().People.Coop}
	if got := ana.state().Ledger.Account(treasury).Balance; got != -1000 {
		t.Errorf("the treasury has %d", got)
	}
}

// TestRepeatedInstalmentNeedsConfirmation checks that repeating an instalment pays the next one only if the
// treasurer confirms it.
func TestRepeatedInstalmentNeedsConfirmation(t *testing.T) {
	ana, _ := willow(t, "Bo")
	pay := payments.PayInstalment{Proposal: ana.decides("budget:Bo,60 hour,wages,3,30").String(), Overdraw: true}
	ana.mustRun(pay)
	ana.refused(pay, "instalment/just-paid", "30")
	ana.now = ana.now.Add(28 * 24 * time.Hour) // from 1 February to 1 March
	ana.mustRun(pay)
	ana.refused(pay, "instalment/just-paid", "30")
	pay.Early, pay.Amount = true, "5"
	ana.mustRun(pay)
	pay.Early, pay.Amount = false, ""
	ana.mustRun(pay) // the rest of what was begun
}

// TestLongTextCanBeWrittenInSteps checks that a text whose characters are within the limit but whose bytes
// do not fit one record is refused, and can be written in steps.
func TestLongTextCanBeWrittenInSteps(t *testing.T) {
	_, ana := found(t)
	text := strings.Repeat("\u3042", 15_000) // 45 kB, without a space
	ana.refused(decide.DraftProposal{Title: "Tea", Text: text + text}, "record/too-long", "65536")
	ana.refused(decide.OpenProposal{Title: "Tea", Text: text + text}, "record/too-long", "65536")
	draft := ana.mustRun(decide.DraftProposal{Title: "Tea", Text: text})
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: text + text})
}

// TestEditOfOlderVersionKeepsLaterEdits checks that editing an older version of a text keeps other
// people's later edits.
func TestEditOfOlderVersionKeepsLaterEdits(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	base := "Close the door."
	draft := ana.mustRun(decide.DraftProposal{Title: "Rules", Text: base})
	version := ana.coop.Library().Version(draft)
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "Close the door. Sweep."})
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "Close the big door.", Base: version})
	if text, _ := ana.state().Texts.Get(draft); text.Text != "Close the big door. Sweep." {
		t.Errorf("the text is %q", text.Text)
	}
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: base}) // without a base, the text is stored as typed
	if text, _ := ana.state().Texts.Get(draft); text.Text != base {
		t.Errorf("the text is %q", text.Text)
	}
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "Open the door."})
	ana.mustRun(decide.EditText{Draft: draft.String(), Restore: draft.String()})
	if text, _ := ana.state().Texts.Get(draft); text.Text != base {
		t.Errorf("restored, the text is %q", text.Text)
	}
	ana.refused(decide.EditText{Draft: draft.String(), Restore: ana.coop.History().Coop().String()}, "version/no-edit")

	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "Open the door."})
	seen := ana.coop.Library().Version(draft)
	bo.mustRun(decide.EditText{Draft: draft.String(), Text: "Open the door. Sweep."})
	ana.mustRun(decide.EditText{Draft: draft.String(), Restore: draft.String(), Base: seen})
	if text, _ := ana.state().Texts.Get(draft); text.Text != "Close the door. Sweep." {
		t.Errorf("restored beside what another wrote, the text is %q", text.Text)
	}
}

// TestConflictingDraftCannotBeProposed checks that a draft with conflicting edits cannot be proposed until
// they are resolved.
func TestConflictingDraftCannotBeProposed(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	draft := ana.mustRun(decide.DraftProposal{Title: "Fee", Text: "The fee is 12 euro."})
	version := ana.coop.Library().Version(draft)
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "The fee is 15 euro."})
	bo.mustRun(decide.EditText{Draft: draft.String(), Text: "The fee is 18 euro.", Base: version})
	ana.refused(decide.OpenProposal{Draft: draft.String()}, "draft/apart")
	ana.mustRun(decide.EditText{Draft: draft.String(), Text: "The fee is 18 euro."})
	id := ana.mustRun(decide.OpenProposal{Draft: draft.String()})
	if text, unread := view.TextOf(ana.coop, ana.proposal(id)); text != "The fee is 18 euro." || unread != nil {
		t.Errorf("the text to vote on is %q, %v", text, unread)
	}
}

// TestEndingBudgetNeedsUnambiguousLine checks that the line must be named if a proposal approved several.
func TestEndingBudgetNeedsUnambiguousLine(t *testing.T) {
	ana, _ := willow(t, "Bo")
	one := ana.decides("budget:Bo,10 hour,the roof").String()
	two := ana.decides("budget:Bo,10 hour,wood", "budget:Ana,5 euro,nails, long ones,2,7").String()
	ends := func(details string) decide.OpenProposal {
		return decide.OpenProposal{Title: "x", Effects: []string{"budget-end:" + details}}
	}
	ana.refused(ends(two), "budget/which-line")
	ana.refused(ends(two+",x"), "budget/no-line", "x")
	ana.decides("budget-end:" + one)
	ana.decides("budget-end:" + two + ",1")
	ana.refused(payments.PayInstalment{Proposal: one, Overdraw: true}, "budget/ended", "0")
	ana.refused(payments.PayInstalment{Proposal: two, Line: 1, Overdraw: true}, "budget/ended", "1")
	ana.mustRun(payments.PayInstalment{Proposal: two, Overdraw: true})
}

// TestOnlyTellerClosesAfterDeadline checks that only a teller closes a proposal, only after its deadline, and
// that its author can withdraw it while it is open.
func TestOnlyTellerClosesAfterDeadline(t *testing.T) {
	ana, others := willow(t, "Bo", "Cleo")
	bo, cleo := others[0], others[1]
	poll := bo.mustRun(decide.OpenProposal{Title: "Tea?", Days: 2})
	closing := decide.CloseProposal{Proposal: poll.String()}
	bo.mustRun(decide.Vote{Proposal: poll.String(), Option: "yes"})
	cleo.refused(decide.WithdrawProposal(closing), "proposal/of-another")
	ana.refused(closing, "proposal/not-over")
	ana.now = ana.now.Add(2*oneDay + time.Minute)
	bo.refused(closing, "proposal/not-teller")
	ana.clockDoubt = reason.New("clock/others-differ")
	ana.refused(closing, "clock/others-differ")
	ana.refused(decide.OpenProposal{Title: "Soup?"}, "clock/others-differ")
	ana.clockDoubt = nil
	ana.mustRun(closing)
	if p := ana.proposal(poll); p.Status != proposal.StatusPassed || len(p.Closers) != 1 {
		t.Errorf("once its time is over and a teller says so, the poll is %s", p.Status)
	}
	ana.refused(closing, "proposal/closed-before")

	withdrawn := bo.mustRun(decide.OpenProposal{Title: "Coffee?"})
	bo.mustRun(decide.WithdrawProposal{Proposal: withdrawn.String()})
	if p := ana.proposal(withdrawn); p.Status != proposal.StatusWithdrawn {
		t.Errorf("the poll that its author took back is %s", p.Status)
	}
}

// TestDraftTitleMustSuitProposal checks that a draft's title must be valid as the title of a proposal.
func TestDraftTitleMustSuitProposal(t *testing.T) {
	_, ana := found(t)
	draft := func(title string) decide.DraftProposal { return decide.DraftProposal{Title: title, Text: "Monday"} }
	ana.refused(draft(strings.Repeat("x", 121)), "proposal/title-length", "121, 1, 120")
	ana.refused(draft("\u200b "), "proposal/title-length", "0, 1, 120")
	id := ana.mustRun(draft(" \u202eDelivery\u200b \n days "))
	if got, _ := ana.state().Texts.Get(id); got.Title != "Delivery days" {
		t.Errorf("it is kept as %q", got.Title)
	}
	opened := ana.mustRun(decide.OpenProposal{Draft: id.String()})
	if p := ana.proposal(opened); p.Title != "Delivery days" || p.Doc != id {
		t.Errorf("it is opened as %q", p.Title)
	}
}

// TestSilentMemberIsInactiveUntilActing checks that a member who is silent for a month can be marked inactive, is
// then left out of electorates, and becomes active with their next operation.
func TestSilentMemberIsInactiveUntilActing(t *testing.T) {
	ana, others := willow(t, "Bo", "Chi")
	chi := others[1]
	poll := ana.mustRun(decide.OpenProposal{Title: "Chi rests", Effects: []string{"rest:Chi"}})
	for _, p := range []*person{ana, others[0]} {
		p.mustRun(decide.Vote{Proposal: poll.String(), Option: "yes"})
	}
	status := func(want member.Status) {
		t.Helper()
		if m, _ := ana.state().Committed.People.Members.Get(chi.id()); m.Status != want {
			t.Errorf("Chi is %s, want %s", m.Status, want)
		}
	}
	ana.now = ana.now.Add(29 * oneDay)
	ana.refused(decide.CloseProposal{Proposal: poll.String()}, "proposal/not-over")
	status(member.StatusMember)
	ana.now = ana.now.Add(2 * oneDay)
	ana.mustRun(decide.CloseProposal{Proposal: poll.String()})
	status(member.StatusResting)
	electorate := func(want int) {
		t.Helper()
		id := ana.mustRun(decide.OpenProposal{Title: "x", Effects: []string{"office:Bo,treasurer"}})
		if got := len(ana.proposal(id).Voters); got != want {
			t.Errorf("%d may vote, want %d", got, want)
		}
	}
	electorate(2)
	chi.mustRun(payments.Pay{Who: "Ana", Amount: "1"})
	status(member.StatusMember)
	electorate(3)
}

// TestTwoLinesForOnePayeeAreIndependent checks that paying one budget line does not make another
// line of the same proposal look recently paid.
func TestTwoLinesForOnePayeeAreIndependent(t *testing.T) {
	ana, _ := willow(t, "Bo")
	id := ana.decides("budget:Bo,60 hour,wages,3,30", "budget:Bo,30 hour,rent,3,30").String()
	for line := range uint32(2) {
		pay := payments.PayInstalment{Proposal: id, Line: line, Overdraw: true}
		ana.mustRun(pay)
		ana.refused(pay, "instalment/just-paid", "30")
	}
}
