package allapi

import (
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
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// EvidenceRoute is the endpoint for printable texts and audit files.
var EvidenceRoute = api.DeclareQuery(getEvidence, api.Route[EvidenceRequest, decideapi.EvidenceResponse]{
	Path: "evidence", Guarded: true,
	Does: "export a decision or a record as printable text, or an audit file with all of the co-op's records",
})

// EvidenceRequest selects the subject of an export. An audit file leaves out the erasable text that its subject
// does not need. If no field names a subject, it is the ledger and nothing is left out.
type EvidenceRequest struct {
	Decision string `json:"decision,omitempty"` // ID of a proposal
	Record   string `json:"record,omitempty"`   // ID of a record; takes precedence over Decision
	Ledger   bool   `json:"ledger,omitempty"`
	// for a decision or a record, asks for the audit file with all of the co-op's records instead of a printable text
	AllRecords bool `json:"all_records,omitempty"`
}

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
	Tellers []api.Who `json:"tellers"`
	// number of dishonest tellers that the result tolerates
	MayLie   int     `json:"may_lie"`
	LeaderBy api.Who `json:"leader_by"` // author of Leader
	// devices that signed two records with the same sequence number
	Forked        []api.Seat                 `json:"forked"`
	ForcedChanges []computerapi.ForcedChange `json:"reseatings"` // forced changes of the tellers
	Proposal      *decideapi.Proposal        `json:"proposal,omitempty"`
	Accounts      *booksapi.AccountsResponse `json:"accounts,omitempty"`
	Budgets       []booksapi.Budget          `json:"budgets,omitempty"`
	Payments      []api.Payment              `json:"payments,omitempty"`
	Record        *computerapi.Signed        `json:"record,omitempty"` // may be uncommitted, and says so if it is

	Log    *decideapi.MeetingMinutes `json:"minutes,omitempty"` // if Record called a meeting
	Secret *decideapi.SecretAudit    `json:"secret,omitempty"`  // if Proposal is a secret poll that has a key

	Entitled  []api.Who      `json:"entitled,omitempty"`  // who could vote on Proposal when it was opened
	Discloses *api.Localized `json:"discloses,omitempty"` // what anyone who has the file can read

	Format0 bool `json:"format0,omitempty"` // the file is from release 3a2c32c and was checked by its rules
	// Incomplete says why the results may be wrong. If it is set, the check has failed.
	Incomplete *api.Localized `json:"incomplete,omitempty"`
	Unreadable []record.ID    `json:"unreadable,omitempty"` // confirmed records that this version cannot read
}

// getEvidence returns the export for the ledger, or for the requested decision or record.
func getEvidence(pr *api.Presenter, q EvidenceRequest) (decideapi.EvidenceResponse, error) {
	var printout decideapi.Printout
	var err error
	switch {
	case q.AllRecords || (q.Decision == "" && q.Record == ""):
		return getAuditFile(pr, q)
	case q.Record != "":
		printout, err = computerapi.PrintRecord(pr, q.Record)
	default:
		printout, err = decideapi.PrintDecision(pr, q.Decision)
	}
	return decideapi.EvidenceResponse{Evidence: []byte(printout.Markdown())}, err
}

func getAuditFile(pr *api.Presenter, q EvidenceRequest) (decideapi.EvidenceResponse, error) {
	scope := coop.EvidenceScope{Subject: decideapi.AboutLedger, Excerpt: q.Ledger || q.Decision != "" || q.Record != ""}
	if q.Decision != "" {
		p, err := view.FindProposal(pr.State, q.Decision)
		if err != nil {
			return decideapi.EvidenceResponse{}, err
		}
		scope.Subject = decideapi.AboutDecision + p.ID.String()
	}
	if q.Record != "" {
		id, err := pr.FindRecord(q.Record)
		if err != nil {
			return decideapi.EvidenceResponse{}, err
		}
		scope.Subject = decideapi.AboutRecord + id.String()
		scope.Keep = neededFor(pr, id)
	}
	file, err := pr.AuditFile(scope, pr.Coop.History().Len())
	return decideapi.EvidenceResponse{Evidence: file}, err
}

// neededFor returns a record and, if it is an edit, the document without which it would seem invalid.
func neededFor(pr *api.Presenter, id record.ID) []record.ID {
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
		about, v, err := examineFormat0(file, api.DefaultSpeaker)
		if err != nil {
			return Audited{}, err
		}
		return v.audit(about)
	}
	report, err := coop.Examine(file)
	if err != nil {
		return Audited{}, err
	}
	pr := decideapi.CommittedPresenter(report.Coop, api.DefaultSpeaker)
	pr.View.Cache = new(view.Cache) // or each payment would derive the same again
	out, err := auditReport(pr, report, report.Subject)
	out.Log = decideapi.AuditedMinutes(report, file)
	return out, err
}

// Failure returns [Audited.Incomplete] as an error, or nil if the results are complete.
func (a Audited) Failure() error {
	if a.Incomplete == nil {
		return nil
	}
	return &api.Error{Localized: *a.Incomplete, Status: words.Refused}
}

func auditReport(pr *api.Presenter, report coop.Report, about string) (Audited, error) {
	out, err := audit(pr, about)
	out.Discloses = pr.Localize(disclosure(report.Coop))
	if report.Incomplete == nil {
		return out, err
	}
	if err != nil { // what was asked for may be among the unreadable records
		return out, report.Incomplete
	}
	out.Incomplete = pr.Localize(reason.Of(report.Incomplete))
	for _, p := range report.Unreadable {
		out.Unreadable = append(out.Unreadable, p.Record)
	}
	return out, nil
}

// auditHead returns what every export shows, whatever its subject.
func auditHead(pr *api.Presenter, h *history.History) Audited {
	s := pr.State
	out := Audited{
		Coop: s.People.Coop, Name: s.People.Name, Records: s.Records, Committed: s.Order, Leader: s.Last,
		Latest: decideapi.MedianTellerTime(s, h), ForcedChanges: computerapi.TellerReplacements(pr),
		Forked: forkedDevices(pr, h),
	}
	for _, key := range s.People.Tellers {
		out.Tellers = append(out.Tellers, pr.SeatOf(key).Member)
	}
	out.MayLie = (len(out.Tellers) - 1) / 3
	if last, ok := h.Find(s.Last); ok {
		out.LeaderBy = pr.SeatOf(h.At(last).Device).Member
	}
	return out
}

func auditBooks(pr *api.Presenter, out *Audited) {
	all, _ := api.Whole(booksapi.AccountRequest{}, func(q booksapi.AccountRequest) (booksapi.AccountsResponse, error) {
		return booksapi.ListAccounts(pr, q)
	}) // these fail only for an unknown name, and none is given
	lines, _ := api.Whole(booksapi.BudgetsRequest{}, func(q booksapi.BudgetsRequest) (booksapi.BudgetsResponse, error) {
		return booksapi.ListBudgets(pr, q)
	})
	out.Accounts = &all
	out.Budgets = lines.Budgets
	out.Payments = allPayments(pr)
}

func audit(pr *api.Presenter, about string) (out Audited, err error) {
	c, s := pr.Coop, pr.State
	out = auditHead(pr, c.History())
	if id, ok := strings.CutPrefix(about, decideapi.AboutRecord); ok {
		out.Record, err = auditedRecord(c, id)
		return out, err
	}
	id, decision := strings.CutPrefix(about, decideapi.AboutDecision)
	switch {
	case about == decideapi.AboutLedger:
		auditBooks(pr, &out)
		return out, nil
	case !decision:
		return Audited{}, reason.New("evidence/of-what", about)
	}
	p, err := view.FindProposal(s, id)
	if err != nil {
		return Audited{}, reason.New("evidence/no-decision")
	}
	shown := decideapi.FullProposal(pr, p)
	out.Proposal = &shown
	out.Entitled = pr.Whos(p.Voters)
	out.Secret = decideapi.AuditSecret(pr, p.ID)
	byName := words.Order()
	slices.SortStableFunc(out.Entitled, func(a, b api.Who) int { return byName(a.Name, b.Name) })
	return out, nil
}

// auditedRecord returns a record of an export, with its outcome according to all records in that export.
func auditedRecord(c *coop.Coop, id string) (*computerapi.Signed, error) {
	pr := api.NewPresenter(&view.View{Subjects: service.Subjects, Coop: c, State: c.State(), Load: c.Record},
		api.DefaultSpeaker)
	found, err := pr.FindRecord(id)
	if err != nil {
		return nil, err
	}
	shown := computerapi.PresentSigned(pr, computer.SignedRecords(pr.View, []record.ID{found})[0])
	return &shown, nil
}

// allPayments returns the committed payments in order.
func allPayments(pr *api.Presenter) []api.Payment {
	out := make([]api.Payment, 0, pr.State.Ledger.Numbers.Len())
	for _, id := range pr.State.Ledger.Numbers.All() {
		p, _ := pr.State.Ledger.Payments.Get(id)
		out = append(out, pr.Payment(p))
	}
	return out
}

// forkedDevices returns the devices that signed two records with the same sequence number.
func forkedDevices(pr *api.Presenter, h *history.History) []api.Seat {
	out := []api.Seat{}
	for device := range pr.State.People.Devices.All() {
		if _, _, forked := h.Fork(device); forked {
			out = append(out, pr.SeatOf(device))
		}
	}
	return out
}
