package activity_test

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/wage"
)

const (
	faultNotPayer       = "money leaves an account without its owner or a helper"
	faultOwnCountersign = "an officer is their own second signer"
	faultInterested     = "both signers benefit"
	faultSpendsApproved = "a helper uses an account after approving money for it"
	faultBothSides      = "a helper waives their own debt"
	faultInventedIncome = "a buyer raises a fund alone"
	faultUninformedLink = "a link has one informed signer"
	faultInstantVoter   = "two officers make a voter at once"
	faultUnaskedDebit   = "two signers take money from a member who had no say"
	faultUndecided      = "a vote or a role changes without a decision"
)

// A power says whose signatures a payment needs, unless a decision makes it.
type power struct {
	byPayer bool                                     // the act's signer gives it from their own account
	pair    func(change, ledger.Payment) []record.ID // two of these people must be independent signers
	alone   func(*judge, change, ledger.Payment)     // checks the bounds within which one person may make it
}

// powers is the table of what one person and a pair can do (docs/internals/security.md), by a payment's label. A row
// that ends in a slash stands for all labels that begin with it. An empty row follows from terms that were signed or
// decided earlier, which [activity.Check] recomputes.
var powers = map[string]power{
	"":                        {byPayer: true, alone: (*judge).checkTransfer},
	shelf.TakeLabel:           {byPayer: true},
	period.LabelSharePurchase: {byPayer: true},
	bank.LabelPayout:          {byPayer: true},
	deal.PaymentLabel:         {},
	order.LabelCharge:         {},

	order.LabelSupplier:   {alone: (*judge).checkCost},
	order.LabelInvoice:    {alone: (*judge).checkCost},
	order.LabelRefund:     {alone: (*judge).checkCost},
	shelf.RefundLabel:     {alone: (*judge).checkCost},
	invoice.LabelReceived: {alone: (*judge).checkCost},
	invoice.LabelIssued:   {alone: (*judge).checkCost},

	bank.LabelLine:       {pair: lineSigners},
	bank.LabelReassigned: {pair: lineSigners},
	fund.LabelExpense:    {pair: claimSigners},
	fund.LabelLeg:        {pair: journalSigners},

	wage.Label: {alone: (*judge).checkPay},

	"bank/": {}, "levy/": {}, "share/": {}, "round/": {}, "sale/": {},
}

func powerOver(label string) (power, bool) {
	if p, ok := powers[label]; ok {
		return p, true
	}
	family, _, _ := strings.Cut(label, "/")
	p, ok := powers[family+"/"]
	return p, ok
}

// judge checks acts against [powers]. It keeps its own account of who really signed what.
type judge struct {
	faults   map[string]string // an example of each
	compared map[string]int    // facts, by kind of act

	meant    map[record.ID][]fact
	authors  map[record.ID]record.ID // by act
	acted    map[[2]record.ID]bool   // helper and owner, while the authorization lasts
	approved map[[2]record.ID]bool   // likewise, if the helper was the only independent signer of money for the owner
	linkers  map[member.DevicelessChange][]record.ID
	knowing  map[record.ID]bool // the admissions whose author saw a namesake

	counts    map[record.ID]countResult     // by act, on its own ancestors
	latestDay map[record.ID]bank.Day        // by voter, the latest that their clock has shown
	undone    map[record.ID]int64           // by order or invoice, the approved cost that buyers took back
	imports   map[bank.Key]record.ID        // the import that started each line
	totals    map[[3]record.ID]*helperTotal // by authorizing act, owner and helper

	added      map[[2]record.ID]int64 // by sale and buyer, the value that they added; by sale alone, the sum
	households map[[2]record.ID]bool  // helper and owner; see [judge.followHouseholds]
	noticed    map[record.ID]bool     // the items whose notice a teller has stated
}

func newJudge() judge {
	return judge{
		faults: map[string]string{}, compared: map[string]int{}, meant: map[record.ID][]fact{},
		authors: map[record.ID]record.ID{}, acted: map[[2]record.ID]bool{}, approved: map[[2]record.ID]bool{},
		linkers: map[member.DevicelessChange][]record.ID{}, knowing: map[record.ID]bool{},
		counts: map[record.ID]countResult{}, latestDay: map[record.ID]bank.Day{}, undone: map[record.ID]int64{},
		imports: map[bank.Key]record.ID{}, totals: map[[3]record.ID]*helperTotal{},
		added:      map[[2]record.ID]int64{},
		households: map[[2]record.ID]bool{},
		noticed:    map[record.ID]bool{},
	}
}

func (j *judge) report(fault, format string, args ...any) {
	j.faults[fault] = fmt.Sprintf(format, args...)
}

// judgeTogether judges an act whose author had seen all others.
func (j *judge) judgeTogether(c change) {
	j.noteAdmission(c)
	j.checkPowers(c)
}

func (j *judge) judgeAct(c change) {
	j.compareMeaning(c)
	j.compareCount(c)
	j.checkPowers(c)
}

// decides reports whether the act passed a proposal.
func (c change) decides() bool {
	for id := range c.before.Proposals.Undecided.All() {
		if p, _ := c.after.Proposals.Proposals.Get(id); p.Status == proposal.StatusPassed {
			return true
		}
	}
	return false
}

func (j *judge) checkPowers(c change) {
	by, act, owner := c.author()
	j.authors[act.ID] = by
	j.checkSheet(c)
	if c.decides() {
		return
	}
	for _, p := range c.payments() {
		need, known := powerOver(c.label(p))
		j.checkDebit(c, p)
		switch {
		case !known:
			panic("the table of powers lacks the label " + c.label(p))
		case need.pair != nil && c.after.People.Members.Has(p.To):
			j.checkPair(c, p.To, need.pair(c, p))
		case need.alone != nil:
			need.alone(j, c, p)
		}
	}
	switch act.Kind {
	case allowance.KindReview:
		j.checkReview(c, by)
	case deal.KindSettle:
		j.checkSettlement(c, by, owner, fields[deal.AmountBody](act))
	case member.KindDevicelessChange:
		j.checkLink(c, by)
	}
	j.checkMembers(c, by)
	j.checkResults(c)
	j.checkAudits(c, by)
	j.checkApprovals(c, by)
	j.checkTotals(c)
	j.checkImports(c)
	j.checkSales(c, by)
	j.checkPayout(c)
	j.checkParts(c)
	j.checkTabs(c)
	j.checkRefund(c)
	j.checkHandOuts(c)
	j.checkScrutiny(c, by)
	j.checkThresholds(c)
	j.checkItems(c, by)
	j.checkErasure(c)
	j.followHelpers(c, by, owner)
	j.followHouseholds(c)
}

func (j *judge) followHelpers(c change, by, owner record.ID) {
	if pair := [2]record.ID{by, owner}; by != owner && c.before.People.ActsFor(by, owner) {
		if j.acted[pair] = true; j.approved[pair] {
			j.report(faultSpendsApproved, "%s acts for %s", by.Short(), owner.Short())
		}
	}
	for _, ties := range []map[[2]record.ID]bool{j.acted, j.approved} {
		for pair := range ties {
			if !c.after.People.ActsFor(pair[0], pair[1]) {
				delete(ties, pair)
			}
		}
	}
	if c.act.Kind == member.KindAuthorize {
		b := fields[member.AuthorizeBody](c.act)
		for pair := range j.approved {
			if helper, _ := c.after.People.Members.Get(pair[0]); pair[1] == b.Owner && b.Terms.Covers(helper) {
				delete(j.approved, pair)
			}
		}
	}
}

func (j *judge) benefits(person, account record.ID) bool {
	return person == account || j.acted[[2]record.ID{person, account}]
}

// checkPair demands two people, of whom one gains nothing, unless the co-op has no such person to ask.
func (j *judge) checkPair(c change, account record.ID, signers []record.ID) {
	benefits := func(id record.ID) bool { return j.benefits(id, account) }
	canAsk := func(id record.ID) bool {
		m, _ := c.before.People.Members.Get(id)
		return !benefits(id) && !m.Holds(member.Auditor)
	}
	if signers == nil || !slices.ContainsFunc(c.before.People.Voters(), canAsk) {
		return
	}
	signers = record.SortIDs(slices.Clone(signers))
	switch independent := slices.DeleteFunc(slices.Clone(signers), benefits); {
	case len(signers) < 2:
		j.report(faultOwnCountersign, "a %s has one signer", c.act.Kind)
	case len(independent) == 0:
		j.report(faultInterested, "a %s pays %s", c.act.Kind, account.Short())
	case c.before.People.Has(member.SettledBooks) && c.before.People.WithoutDevice(account) &&
		!slices.Contains(signers, account): // two signers for such a member bar nobody
	case len(independent) == 1 && c.before.People.ActsFor(independent[0], account):
		j.approved[[2]record.ID{independent[0], account}] = true
	}
}

// checkDebit demands that a payout or a reversal is signed by the person whom it debits, or follows their time to
// object. For someone who cannot answer, it demands a third person unless the co-op has none.
func (j *judge) checkDebit(c change, p ledger.Payment) {
	payer, isPerson := c.before.People.Members.Get(p.From)
	booked, _ := c.after.Bank.Bookings.Get(p.ID)
	was, _ := c.before.Ledger.Payments.Get(booked.Reverses)
	purpose, label := c.after.Bank.PurposeOf(booked.Line), c.label(p)
	pays := (label == bank.LabelLine || label == bank.LabelReassigned) && purpose.Returns == record.ID{} && !purpose.ForSale()
	takesBack := label == bank.LabelReversal && slices.Contains(
		[]string{bank.LabelLine, bank.LabelReassigned, fund.LabelExpense}, c.label(was))
	if !isPerson || !pays && !takesBack {
		return
	}
	by, act, _ := c.author()
	signers, gains := append(lineSigners(c, p), by), j.benefits(by, p.To)
	if act.Kind == bank.KindReview || act.Kind == bank.KindConsent {
		x, _ := c.after.Bank.Corrections.Get(fields[bank.AnswerBody](act).ID)
		signers = append(signers, x.By, x.Second)
		gains = gains || j.benefits(by, x.Change.Other)
	}
	signers = record.SortIDs(signers)
	third := func(id record.ID) bool {
		m, _ := c.before.People.Members.Get(id)
		return !slices.Contains(signers, id) && !j.benefits(id, p.From) && !m.Holds(member.Auditor)
	}
	switch absent := payer.Gone() || payer.WithoutDevice(); {
	case slices.Contains(signers, p.From), act.Kind == bank.KindLapse && !(pays && absent):
	case act.Kind == bank.KindLapse: // stating the time is no signature
		j.report(faultUnaskedDebit, "silence debits %s", p.From.Short())
	case pays && absent && (len(signers) > 2 || !slices.ContainsFunc(c.before.People.Voters(), third)):
	case absent && len(signers) > 2 && !gains && act.Kind == bank.KindConsent &&
		c.before.People.Has(member.SettledBooks):
	default:
		j.report(faultUnaskedDebit, "a %s debits %s", act.Kind, p.From.Short())
	}
}

func lineSigners(c change, p ledger.Payment) (signers []record.ID) {
	l, _ := c.after.Bank.LineOf(p.ID)
	for _, v := range l.Versions {
		signers = append(signers, v.By)
	}
	return signers
}

func claimSigners(c change, p ledger.Payment) []record.ID {
	claim, _ := c.after.Funds.Claims.Get(p.For)
	return append([]record.ID{claim.By}, claim.PaidOn...)
}

// journalSigners returns nil for a leg that its own payer has accepted.
func journalSigners(c change, p ledger.Payment) []record.ID {
	if entry, _ := c.after.Funds.Journals.Get(p.For); !slices.Contains(entry.Accepted, p.From) {
		return entry.Accepted
	}
	return nil
}

func (j *judge) checkTransfer(c change, p ledger.Payment) {
	by, act, _ := c.author()
	if c.before.Ledger.KindOf(p.From) == ledger.OwnerNetwork && p.To == by {
		j.report(faultInterested, "a delegate pays themselves")
	}
	if payer, _ := c.before.People.Members.Get(p.From); act.Kind == network.KindFinish && payer.Gone() {
		return // an officer returns what an expelled co-op never passed on
	}
	if p.Asked || p.From == by || !c.before.People.Members.Has(p.From) {
		return
	}
	var b ledger.TransferBody
	if act.Kind != ledger.KindDated { // that pays no request
		must(record.Unmarshal(act.Body, &b))
	}
	switch asker, requested := j.authors[b.Request]; {
	case requested && c.before.People.WithoutDevice(p.From) && j.gainsFrom(c, p):
		j.checkPair(c, p.To, []record.ID{asker, by})
	case !c.before.People.ActsFor(by, p.From):
		j.report(faultNotPayer, "%s pays from %s", by.Short(), p.From.Short())
	}
}

// gainsFrom reports whether a helper of the payer can take a payment out of its payee's account.
func (j *judge) gainsFrom(c change, p ledger.Payment) bool {
	for id := range c.before.People.Members.All() { // a helper need not have a vote
		if j.benefits(id, p.To) && c.before.People.ActsFor(id, p.From) {
			return !c.before.People.WithoutDevice(p.To)
		}
	}
	return false
}

// checkCost bounds what a buyer adds to a fund. The holes bound what they take from it.
func (j *judge) checkCost(c change, p ledger.Payment) {
	by, _, _ := c.author()
	author, _ := c.before.People.Members.Get(by)
	if c.after.Ledger.KindOf(p.From) != ledger.OwnerSupplier || author.Holds(member.Treasurer) {
		return
	}
	var owed [2]int64 // to that supplier for the same thing, before and after
	for id, q := range c.after.Ledger.Payments.All() {
		if q.For == p.For && q.From == p.From {
			q.Amount = -q.Amount
		} else if q.For != p.For || q.To != p.From {
			continue
		}
		if owed[1] += q.Amount; c.before.Ledger.Payments.Has(id) {
			owed[0] += q.Amount
		}
	}
	if income := min(0, owed[0]) - owed[1]; income > c.before.People.SpendingAllowance(p.Unit) {
		j.report(faultInventedIncome, "a %s brings in %d", c.act.Kind, income)
	}
}

func (j *judge) checkReview(c change, by record.ID) {
	for _, id := range fields[allowance.ReviewBody](c.act).Costs {
		was, _ := c.before.Allowances.Costs.Get(id)
		if is, _ := c.after.Allowances.Costs.Get(id); is.Status == allowance.Approved && was.Status != is.Status {
			j.checkPair(c, is.To, []record.ID{is.By, by})
		}
	}
}

// checkSettlement demands that what a helper waives for their own benefit fits their total.
func (j *judge) checkSettlement(c change, by, owner record.ID, b deal.AmountBody) {
	d, _ := c.before.Deals.Deals.Get(b.Deal)
	helper, _ := c.before.People.Members.Get(by)
	a, err := c.before.People.AuthorizationOf(helper, owner)
	if by == owner || err != nil || a.Terms.Unlimited || d.Provider() != owner || !j.benefits(by, d.Recipient()) {
		return
	}
	covers := func(t member.HelperTotal) bool { return t.Unit == d.Unit && t.Amount >= d.Amount-b.Amount }
	if b.Amount < d.Amount && !slices.ContainsFunc(a.Terms.Totals, covers) && !c.before.People.WithoutDevice(d.Recipient()) {
		j.report(faultBothSides, "%d of %d", d.Amount-b.Amount, d.Amount)
	}
}

// noteAdmission remembers whether a node had to ask before it admitted someone.
func (j *judge) noteAdmission(c change) {
	if c.act.Kind == member.KindAdmit {
		a, err := member.ParseAdmission(c.act)
		must(err)
		j.knowing[c.act.ID] = c.before.People.CheckNewName(a.Request.Name) != nil
	}
}

func (j *judge) checkLink(c change, by record.ID) {
	b := fields[member.DevicelessChange](c.act)
	j.linkers[b] = append(j.linkers[b], by)
	if b.What != member.ChangeLink || c.after.People.WithoutDevice(b.Member) {
		return
	}
	if guest, _ := c.before.People.Members.Get(b.Guest); j.knowing[guest.Admitted] {
		j.linkers[b] = append(j.linkers[b], guest.SponsoredBy)
	}
	if len(record.SortIDs(j.linkers[b])) < 2 {
		j.report(faultUninformedLink, "%s got a device", b.Member.Short())
	}
}

// checkMembers demands a reason for each new voter and role, in an act that decides nothing.
func (j *judge) checkMembers(c change, by record.ID) {
	for _, id := range c.after.People.Voters() {
		was, _ := c.before.People.Members.Get(id)
		is, _ := c.after.People.Members.Get(id)
		link, _ := c.before.People.Links.Get(id)
		switch kind := c.act.Kind; {
		case kind == member.KindRestore:
		case !slices.Equal(was.Offices, is.Offices):
			j.report(faultUndecided, "a %s changes roles", kind)
		case slices.Contains(c.before.People.Voters(), id), kind == member.KindEndorse, kind == member.KindAgree:
		case id == by && was.Status == member.StatusResting:
		case kind == member.KindLinkLapse && len(link.Objectors) == 0 && j.hasWitness(c, link, by):
		case kind == member.KindDevicelessChange || kind == member.KindLinkLapse:
			j.report(faultInstantVoter, "%s", id.Short())
		default:
			j.report(faultUndecided, "a %s makes a voter", kind)
		}
	}
}

// hasWitness reports whether anyone but the officers has stated that the time to object to a link is over.
func (j *judge) hasWitness(c change, link member.Link, by record.ID) bool {
	stated := []record.ID{by}
	for _, key := range link.Closers {
		d, _ := c.before.People.Devices.Get(key)
		stated = append(stated, d.Member)
	}
	return slices.ContainsFunc(stated, func(id record.ID) bool { return !slices.Contains(link.Officers, id) })
}
