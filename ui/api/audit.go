package api

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/store/format0"
	"coop/node/view"
	"coop/ui/words"
)

type (
	// EvidenceRequest selects the subject of an audit export. The export leaves out the erasable text that its subject
	// does not need. If all fields are empty, the subject is the ledger and nothing is left out.
	EvidenceRequest struct {
		Decision string `json:"decision,omitempty"` // ID of a proposal
		Record   string `json:"record,omitempty"`   // ID of a record; takes precedence over Decision
		Ledger   bool   `json:"ledger,omitempty"`
	}
	// EvidenceResponse is an export with which others can verify a decision, a record or the ledger without a node.
	// See [Audit].
	EvidenceResponse struct {
		Evidence []byte `json:"evidence"`
	}
)

// Audited is the result of verifying an export: the committed state, computed from the signed records alone.
type Audited struct {
	Coop      record.ID `json:"coop"`
	Name      string    `json:"name"`
	Records   int       `json:"records"`
	Committed int       `json:"minuted"` // number of committed records
	Leader    record.ID `json:"leader"`  // leader of the last committed batch
	// Latest is the median of the timestamps of the tellers' last records.
	Latest time.Time `json:"latest"`
	// Tellers are the validators at the end of the committed log. They attest that nothing else was committed.
	Tellers       []Who             `json:"tellers"`
	MayLie        int               `json:"may_lie"`    // number of dishonest tellers that the result tolerates
	LeaderBy      Who               `json:"leader_by"`  // author of Leader
	Forked        []Seat            `json:"forked"`     // devices that signed two records with the same sequence number
	ForcedChanges []ForcedChange    `json:"reseatings"` // forced changes of the tellers
	Proposal      *Proposal         `json:"proposal,omitempty"`
	Accounts      *AccountsResponse `json:"accounts,omitempty"`
	Budgets       []Budget          `json:"budgets,omitempty"`
	Payments      []Payment         `json:"payments,omitempty"`
	Record        *Signed           `json:"record,omitempty"` // may be uncommitted, and says so if it is

	Log    *MeetingMinutes `json:"minutes,omitempty"` // if Record called a meeting
	Secret *SecretAudit    `json:"secret,omitempty"`  // if Proposal is a secret poll that has a key

	Entitled  []Who      `json:"entitled,omitempty"`  // who could vote on Proposal when it was opened
	Discloses *Localized `json:"discloses,omitempty"` // what anyone who has the file can read

	Format0 bool `json:"format0,omitempty"` // the file is from release 3a2c32c and was checked by its rules
	// Incomplete says why the results may be wrong. If it is set, the check has failed.
	Incomplete *Localized  `json:"incomplete,omitempty"`
	Unreadable []record.ID `json:"unreadable,omitempty"` // confirmed records that this version cannot read
}

const (
	aboutLedger   = "ledger"
	aboutDecision = "decision "
	aboutRecord   = "record "
)

// getEvidence returns the export for the ledger, or for the requested decision or record.
func getEvidence(pr *Presenter, q EvidenceRequest) (EvidenceResponse, error) {
	about := aboutLedger
	if q == (EvidenceRequest{}) {
		return EvidenceResponse{pr.Coop.Evidence(about)}, nil
	}
	var keep []record.ID
	if q.Decision != "" {
		p, err := view.FindProposal(pr.State, q.Decision)
		if err != nil {
			return EvidenceResponse{}, err
		}
		about = aboutDecision + p.ID.String()
	}
	if q.Record != "" {
		id, err := pr.FindRecord(q.Record)
		if err != nil {
			return EvidenceResponse{}, err
		}
		about, keep = aboutRecord+id.String(), neededFor(pr, id)
	}
	return EvidenceResponse{pr.Coop.Excerpt(about, pr.Coop.History().Len(), keep...)}, nil
}

// neededFor returns a record and, if it is an edit, the document without which it would seem invalid.
func neededFor(pr *Presenter, id record.ID) []record.ID {
	ref, _ := pr.Coop.History().Find(id)
	if r := pr.Coop.Record(ref); r.Kind == document.KindEdit {
		edit, _ := document.DecodeEdit(r.Body) // a malformed one names no document
		return []record.ID{id, edit.Doc}
	}
	return []record.ID{id}
}

// disclosure says what the records of an export reveal.
func disclosure(c *coop.Coop) *reason.Reason {
	h, readable := c.History(), 0
	for ref := range history.Ref(h.Len()) {
		if document.Erasable(h.At(ref).Kind) && !c.HeaderOnly(ref) {
			readable++
		}
	}
	permanent := reason.New("evidence/permanent")
	if readable > 0 {
		return reason.New("evidence/with-erasable", permanent, readable)
	}
	return reason.New("evidence/without-erasable", permanent)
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
		about, v, err := examineFormat0(file, defaultSpeaker)
		if err != nil {
			return Audited{}, err
		}
		return v.audit(about)
	}
	report, err := coop.Examine(file)
	if err != nil {
		return Audited{}, err
	}
	out, err := committedView(report.Coop, defaultSpeaker).auditReport(report, report.Subject)
	out.Log = auditedLog(report, file)
	return out, err
}

// Failure returns [Audited.Incomplete] as an error, or nil if the results are complete.
func (a Audited) Failure() error {
	if a.Incomplete == nil {
		return nil
	}
	return &Error{Localized: *a.Incomplete, Status: words.Refused}
}

func (pr *Presenter) auditReport(report coop.Report, about string) (Audited, error) {
	out, err := pr.audit(about)
	out.Discloses = pr.localize(disclosure(report.Coop))
	if report.Incomplete == nil {
		return out, err
	}
	if err != nil { // what was asked for may be among the unreadable records
		return out, report.Incomplete
	}
	out.Incomplete = pr.localize(reason.Of(report.Incomplete))
	for _, p := range report.Unreadable {
		out.Unreadable = append(out.Unreadable, p.Record)
	}
	return out, nil
}

// committedView returns a view of the committed state of a co-op that has no running node.
func committedView(c *coop.Coop, speaker words.Speaker) *Presenter {
	s := *c.State()
	s.Acts, s.Pending = *s.Committed, nil
	v := &view.View{Subjects: service.Subjects, Coop: c, State: &s, Load: c.Record}
	v.HasPhoto = func(record.ID) bool { return false }
	return NewPresenter(v, speaker)
}

// auditHead returns what every export shows, whatever its subject.
func (pr *Presenter) auditHead(h *history.History) Audited {
	s := pr.State
	out := Audited{
		Coop: s.People.Coop, Name: s.People.Name, Records: s.Records, Committed: s.Order, Leader: s.Last,
		Latest: medianTellerTime(s, h), ForcedChanges: pr.tellerReplacements(), Forked: pr.forkedDevices(h),
	}
	for _, key := range s.People.Tellers {
		out.Tellers = append(out.Tellers, pr.seat(key).Member)
	}
	out.MayLie = (len(out.Tellers) - 1) / 3
	if last, ok := h.Find(s.Last); ok {
		out.LeaderBy = pr.seat(h.At(last).Device).Member
	}
	return out
}

func (pr *Presenter) auditBooks(out *Audited) {
	all, _ := Whole(AccountRequest{}, pr.accounts) // these fail only for an unknown name, and none is given
	lines, _ := Whole(BudgetsRequest{}, pr.budgets)
	out.Accounts, out.Budgets, out.Payments = &all, lines.Budgets, pr.allPayments()
}

func (pr *Presenter) audit(about string) (out Audited, err error) {
	c, s := pr.Coop, pr.State
	out = pr.auditHead(c.History())
	if id, ok := strings.CutPrefix(about, aboutRecord); ok {
		out.Record, err = auditedRecord(c, id)
		return out, err
	}
	id, decision := strings.CutPrefix(about, aboutDecision)
	switch {
	case about == aboutLedger:
		pr.auditBooks(&out)
		return out, nil
	case !decision:
		return Audited{}, reason.New("evidence/of-what", about)
	}
	p, err := view.FindProposal(s, id)
	if err != nil {
		return Audited{}, reason.New("evidence/no-decision")
	}
	shown := pr.fullProposal(p)
	out.Proposal, out.Entitled, out.Secret = &shown, pr.whos(p.Voters), pr.auditSecret(p.ID)
	byName := words.Order()
	slices.SortStableFunc(out.Entitled, func(a, b Who) int { return byName(a.Name, b.Name) })
	return out, nil
}

// auditedRecord returns a record of an export, with its outcome according to all records in that export.
func auditedRecord(c *coop.Coop, id string) (*Signed, error) {
	pr := NewPresenter(&view.View{Subjects: service.Subjects, Coop: c, State: c.State(), Load: c.Record},
		defaultSpeaker)
	found, err := pr.FindRecord(id)
	if err != nil {
		return nil, err
	}
	shown := pr.signedRecord(computer.SignedRecord(pr.View, []record.ID{found})[0])
	return &shown, nil
}

// allPayments returns the committed payments in order.
func (pr *Presenter) allPayments() []Payment {
	out := []Payment{}
	for _, id := range pr.State.Ledger.Numbers.All() {
		p, _ := pr.State.Ledger.Payments.Get(id)
		out = append(out, pr.payment(p))
	}
	return out
}

// forkedDevices returns the devices that signed two records with the same sequence number.
func (pr *Presenter) forkedDevices(h *history.History) []Seat {
	out := []Seat{}
	for device := range pr.State.People.Devices.All() {
		if _, _, forked := h.Fork(device); forked {
			out = append(out, pr.seat(device))
		}
	}
	return out
}

// medianTellerTime returns the median timestamp of the tellers' last records, or the earlier of the two middle ones.
// The median limits the effect of one wrong clock.
func medianTellerTime(s *coop.State, h *history.History) time.Time {
	var last []int64
	for _, key := range s.Committed.People.Tellers {
		tips := h.TipsOf(key)
		if len(tips) == 0 {
			continue // nothing of theirs is here
		}
		later := func(a, b history.Ref) int { return cmp.Compare(h.At(a).Time, h.At(b).Time) }
		last = append(last, h.At(slices.MaxFunc(tips, later)).Time)
	}
	slices.Sort(last)
	if len(last) == 0 {
		return time.Time{}
	}
	return time.UnixMilli(last[(len(last)-1)/2]).UTC()
}
