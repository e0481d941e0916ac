package coop

import (
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// A subject connects rules that came after version 1, such as those of shifts, to the state machine. Apart from
// its schemas, nothing in it is used until the co-op has adopted its feature.
type subject interface {
	// kinds returns its kinds of act. It runs during package initialization, so it must not read
	// variables of this package.
	kinds() map[string]kind

	// schemas returns its document schemas. See [Document].
	schemas() []document.Schema

	// adopt runs when the co-op moves on from the given version of the rules. It fills the tables
	// of later versions from the business that is open.
	adopt(s *step, from int64)

	// depart settles the business of someone who left or was expelled, before the ledger does.
	depart(s *step, who record.ID)

	// review runs after an act that changed the electorate or the tellers.
	review(s *step)

	// superseded returns the reason codes of acts that lost an honest race and leave their author
	// nothing to correct. They are not reported as trouble.
	superseded() []string

	// due is the subject's part of [Coop.Due].
	due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time)
}

// subjects lists the subjects in the order in which their hooks run, which is part of the protocol.
var subjects = []struct {
	subject
	feature member.Feature
}{
	{dealRules{}, member.Trading}, {orderRules{}, member.Trading}, {shelfRules{}, member.Trading},
	{shiftRules{}, member.Trading}, {pollRules{}, member.Polls}, {meetingRules{}, member.Meetings},
	{joiningRules{}, member.Profiles}, {bankRules{}, member.Bookkeeping}, {fundRules{}, member.Bookkeeping},
	{booksRules{}, member.Bookkeeping}, {allowanceRules{}, member.Allowances}, {invoiceRules{}, member.Invoices},
	{categoryRules{}, member.Categories}, {yearRules{}, member.FinancialYears}, {hoursRules{}, member.HoursWorked},
	{attachmentRules{}, member.Attachments}, {managedPollRules{}, member.ManagedPolls},
	{helperRules{}, member.Helpers}, {menuRules{}, member.Menus}, {saleRules{}, member.Storefront},
	{roomRules{}, member.MeetingVotes}, {classRules{}, member.Classes}, {wageRules{}, member.ClientWork},
	{secretRules{}, member.SecretBallots}, {consentRules{}, member.BoundConsents}, {linkRules{}, member.ConfirmedLinks},
	{expiryRules{}, member.ExpiringData}, {conductRules{}, member.FairMeetings},
	{billingRules{}, member.ClientWork}, {taxExportRules{}, member.CompleteReturns},
	{sealedRules{}, member.SealedTexts},
	{datedRules{}, member.DatedPayments}, {clientRules{}, member.ClientWork}, {networkRules{}, member.Networks},
	{returnRules{}, member.FiledReturns}, {dismissalRules{}, member.Dismissals},
	{departureRules{}, member.DatedDepartures}, {purchaseRules{}, member.BudgetPurchases},
	{bookedRules{}, member.BookedServices}, {baseRules{}, member.EditBases},
}

// noRules provides a subject with defaults that do nothing.
type noRules struct{}

func (noRules) kinds() map[string]kind     { return nil }
func (noRules) schemas() []document.Schema { return nil }
func (noRules) superseded() []string       { return nil }
func (noRules) adopt(*step, int64)         {}
func (noRules) depart(*step, record.ID)    {}
func (noRules) review(*step)               {}

func (noRules) due(*Coop, record.Key, time.Time) (due []Automatic, next time.Time) { return nil, next }

// subjectsIn returns the subjects that a version of the rules has.
func subjectsIn(rules int64) (all []subject) {
	for _, sub := range subjects {
		if sub.feature.In(rules) {
			all = append(all, sub.subject)
		}
	}
	return all
}

// adopt prepares the state for the rules in force, which have just replaced the version from.
func (s *step) adopt(from int64) {
	for _, sub := range subjectsIn(s.People.Rules) {
		sub.adopt(s, from)
	}
}

// withSubjectKinds adds the kinds of all subjects to the kinds of rules version 1.
func withSubjectKinds(all map[string]kind) map[string]kind {
	for _, sub := range subjects {
		for name, k := range sub.kinds() {
			k.since = max(k.since, sub.feature.Since())
			all[name] = k
		}
	}
	return all
}

// runAdded applies an act of a kind that was added after rules version 1.
func (s *step) runAdded(k kind, by member.Member, r *record.Record) error {
	if len(r.Body) > member.MaxFieldsLen {
		return reason.New("record/too-long", len(r.Body), member.MaxFieldsLen)
	}
	r, err := s.resolveConsent(r)
	if err != nil {
		return err
	}
	if err = s.atomically(func() error { return s.applyOnBase(k.act, by, r) }); err == nil {
		s.dateDelivery(r)
	}
	return err
}

// atomically runs change, and restores the state if it fails.
func (s *step) atomically(change func() error) error {
	if s.undo == nil {
		s.undo = new(table.Undo)
	}
	before := s.shallowCopy()
	departed := s.departed
	s.track(s.undo)
	err := s.undo.Do(change)
	if err != nil {
		*s.Acts = before.acts
		s.departed = departed
		*s.People = before.people
		*s.Proposals = before.proposals
		*s.Ledger = before.ledger
	}
	return err
}
