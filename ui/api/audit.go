package api

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/format0"
	"coop/ui/words"
)

type (
	// EvidenceQ asks for a file of evidence.
	EvidenceQ struct {
		Decision string `json:"decision,omitempty"` // of this proposal
		Record   string `json:"record,omitempty"`   // of this record; neither: of the books; both: of the record
	}
	// EvidenceA is a file with which others check a decision, a record or the books without a node: see Audit.
	EvidenceA struct {
		Evidence []byte `json:"evidence"`
	}
)

// Audited is what a file of evidence shows: what is in the minutes, computed
// from the signed records alone.
type Audited struct {
	Coop    record.ID `json:"coop"`
	Name    string    `json:"name"`
	Records int       `json:"records"`
	Minuted int       `json:"minuted"` // how many of them are in the minutes
	Leader  record.ID `json:"leader"`  // the last leader of the minutes
	// when those who keep the minutes last wrote, by the clock in the middle of theirs
	Latest time.Time `json:"latest"`
	// the tellers as of the end of the minutes, whose word it is that nothing else was minuted
	Tellers    []Who       `json:"tellers"`
	MayLie     int         `json:"may_lie"`    // how many of them may have lied, and all of this still be so
	LeaderBy   Who         `json:"leader_by"`  // who wrote the last leader
	Forked     []Seat      `json:"forked"`     // devices that signed two records in one slot
	Reseatings []Reseating `json:"reseatings"` // by which other tellers were put in place
	Proposal   *Proposal   `json:"proposal,omitempty"`
	Accounts   *AccountsA  `json:"accounts,omitempty"`
	Budgets    []Budget    `json:"budgets,omitempty"`
	Payments   []Payment   `json:"payments,omitempty"`
	Record     *Signed     `json:"record,omitempty"` // it may not be in the minutes, as it says

	Format0 bool `json:"format0,omitempty"` // the file is from release 3a2c32c and was checked by its rules
	// Incomplete says why the results may be wrong. If it is set, the check has failed.
	Incomplete *Said       `json:"incomplete,omitempty"`
	Unreadable []record.ID `json:"unreadable,omitempty"` // confirmed records that this version cannot read
}

const (
	aboutLedger   = "ledger"
	aboutDecision = "decision "
	aboutRecord   = "record "
)

// evidence answers with what shows the books, or the decision or record that is asked for.
func (v *View) evidence(q EvidenceQ) (EvidenceA, error) {
	about := aboutLedger
	if q.Decision != "" {
		p, err := desk.FindProposal(v.State, q.Decision)
		if err != nil {
			return EvidenceA{}, err
		}
		about = aboutDecision + p.ID.String()
	}
	if q.Record != "" {
		id, err := v.FindRecord(q.Record)
		if err != nil {
			return EvidenceA{}, err
		}
		about = aboutRecord + id.String()
	}
	return EvidenceA{v.Coop.Evidence(about)}, nil
}

// Audit is [Examine] for callers that need a complete result. It also fails if a
// confirmed record cannot be read.
func Audit(file []byte) (Audited, error) {
	out, err := Examine(file)
	if err == nil {
		err = out.Failure()
	}
	if err != nil {
		return Audited{}, err
	}
	return out, nil
}

// Examine checks an export of any release by the rules of that release, and
// returns what it shows. It needs no node. Callers must check [Audited.Failure].
func Examine(file []byte) (Audited, error) {
	if format0.IsEvidence(file) {
		about, v, err := examineFormat0(file, plain)
		if err != nil {
			return Audited{}, err
		}
		return v.audit(about)
	}
	report, err := coop.Examine(file)
	if err != nil {
		return Audited{}, err
	}
	return finalView(report.Coop, plain).auditReport(report, report.Subject)
}

// Failure returns [Audited.Incomplete] as an error, or nil if the results are complete.
func (a Audited) Failure() error {
	if a.Incomplete == nil {
		return nil
	}
	return &Error{Said: *a.Incomplete, Status: words.Refused}
}

func (v *View) auditReport(report coop.Report, about string) (Audited, error) {
	out, err := v.audit(about)
	if report.Incomplete == nil {
		return out, err
	}
	if err != nil { // what was asked for may be among the unreadable records
		return out, report.Incomplete
	}
	out.Incomplete = v.say(reason.Of(report.Incomplete))
	for _, p := range report.Unreadable {
		out.Unreadable = append(out.Unreadable, p.Record)
	}
	return out, nil
}

// finalView looks at what is in the minutes of a co-op that no node runs.
func finalView(c *coop.Coop, speaker words.Speaker) *View {
	s := *c.State()
	s.Acts, s.Pending = *s.Minuted, nil
	d := &desk.Desk{Coop: c, State: &s, Load: c.Record}
	d.HasPhoto = func(record.ID) bool { return false }
	return ViewOf(d, speaker)
}

// auditHead returns what every export shows, whatever its subject.
func (v *View) auditHead(h *history.History) Audited {
	s := v.State
	out := Audited{
		Coop: s.People.Coop, Name: s.People.Name, Records: s.Records, Minuted: s.Order, Leader: s.Last,
		Latest: lastWrote(s, h), Reseatings: v.reseatings(), Forked: v.forkedDevices(h),
	}
	for _, key := range s.People.Tellers {
		out.Tellers = append(out.Tellers, v.seat(key).Member)
	}
	out.MayLie = (len(out.Tellers) - 1) / 3
	if last, ok := h.Find(s.Last); ok {
		out.LeaderBy = v.seat(h.At(last).Device).Member
	}
	return out
}

func (v *View) auditBooks(out *Audited) {
	all, _ := Whole(AccountQ{}, v.accounts) // these fail only for an unknown name, and none is given
	lines, _ := Whole(BudgetsQ{}, v.budgets)
	out.Accounts, out.Budgets, out.Payments = &all, lines.Budgets, v.allPayments()
}

func (v *View) audit(about string) (out Audited, err error) {
	c, s := v.Coop, v.State
	out = v.auditHead(c.History())
	if id, ok := strings.CutPrefix(about, aboutRecord); ok {
		out.Record, err = auditedRecord(c, id)
		return out, err
	}
	id, decision := strings.CutPrefix(about, aboutDecision)
	switch {
	case about == aboutLedger:
		v.auditBooks(&out)
		return out, nil
	case !decision:
		return Audited{}, reason.New("evidence/of-what", about)
	}
	p, err := desk.FindProposal(s, id)
	if err != nil {
		return Audited{}, reason.New("evidence/no-decision")
	}
	shown := v.whole(p)
	out.Proposal = &shown
	return out, nil
}

// auditedRecord is a record of a file of evidence, with what became of it by all that the file has.
func auditedRecord(c *coop.Coop, id string) (*Signed, error) {
	v := ViewOf(&desk.Desk{Coop: c, State: c.State(), Load: c.Record}, plain)
	found, err := v.FindRecord(id)
	if err != nil {
		return nil, err
	}
	shown := v.signed(v.Signed([]record.ID{found})[0])
	return &shown, nil
}

// allPayments are those in the minutes, in their order.
func (v *View) allPayments() []Payment {
	out := []Payment{}
	for _, id := range v.State.Ledger.Numbers.All() {
		p, _ := v.State.Ledger.Payments.Get(id)
		out = append(out, v.payment(p))
	}
	return out
}

// forkedDevices are those that signed two records in one slot.
func (v *View) forkedDevices(h *history.History) []Seat {
	out := []Seat{}
	for device := range v.State.People.Devices.All() {
		if _, _, forked := h.Fork(device); forked {
			out = append(out, v.seat(device))
		}
	}
	return out
}

// lastWrote is when those who keep the minutes wrote their last records, each by their
// own clock: that of whom is in the middle, of two the earlier. So one wrong clock
// says nothing.
func lastWrote(s *coop.State, h *history.History) time.Time {
	var last []int64
	for _, key := range s.Minuted.People.Tellers {
		tips := h.TipsOf(key)
		if len(tips) == 0 {
			continue // nothing of theirs is here
		}
		later := func(a, b history.Ref) int { return cmp.Compare(h.At(a).Time, h.At(b).Time) }
		last = append(last, h.At(slices.MaxFunc(tips, later)).Time)
	}
	if slices.Sort(last); len(last) == 0 {
		return time.Time{}
	}
	return time.UnixMilli(last[(len(last)-1)/2]).UTC()
}
