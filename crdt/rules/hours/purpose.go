package hours

import (
	"iter"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/shift"
	"coop/crdt/table"
)

// Kind says how time was spent. Only [Work] is billed.
type Kind string

// The kinds of time.
const (
	Work   Kind = ""
	Travel Kind = "travel"
	Leave  Kind = "leave"
	Sick   Kind = "sick"
)

// Absent reports whether the worker was away, so that the time has no client.
func (k Kind) Absent() bool { return k == Leave || k == Sick }

// Purpose has the fields that rules version 5 adds to an [Entry].
type Purpose struct {
	_      struct{}  `cbor:",toarray"`
	Client record.ID `field:"1"` // zero for the co-op's own work
	Kind   Kind      `field:"2"`
	Price  string    `field:"3"` // the client's price that bills it in place of their hourly rate, or ""
}

// Row is an entry with its purpose and without its texts, for reading many at once.
type Row struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Worker  record.ID
	Day     bank.Day
	Minutes int64
	Client  record.ID
	Kind    Kind
	Status  Status
	Version uint32
	Job     record.ID // the job or shift that it is for, or zero
}

// PurposeTables lists the tables that rules version 5 added.
func (s *State) PurposeTables() []table.Any {
	return []table.Any{
		table.Of(&s.purposes), table.Of(&s.byDay), table.Of(&s.visits), s.Unbilled.Table(), s.Unpaid.Table(),
	}
}

// FileAll files the entries that were made before rules version 5.
func (s *State) FileAll() {
	for _, e := range s.Entries.All() {
		s.file(e, 1)
	}
}

// file adds e to the index by day and to the backlogs, or with the sign -1 removes it.
func (s *State) file(e Entry, sign int64) {
	row, link := s.RowOf(e), table.Link{Rank: int64(e.Day), ID: e.ID}
	s.byDay.Delete(link)
	if sign > 0 && e.Status.Active() {
		s.byDay.Put(link, row)
	}
	if e.Status == Confirmed {
		item := Item{Entry: e.ID, Day: e.Day, Minutes: sign * e.Minutes}
		s.Unpaid.Add(e.Worker, item)
		if row.Kind == Work && row.Client != (record.ID{}) {
			s.Unbilled.Add(row.Client, item)
		}
	}
}

func (e Entry) purposeKey() table.Link { return table.Link{Under: e.ID, Rank: int64(e.Version)} }

// PurposeOf returns the purpose of an entry, or of one of its earlier states.
func (s *State) PurposeOf(e Entry) Purpose {
	p, _ := s.purposes.Get(e.purposeKey())
	return p
}

// Absences iterates over the entries that are or were an absence. It may repeat one.
func (s *State) Absences() iter.Seq[record.ID] {
	return func(yield func(record.ID) bool) {
		for key, p := range s.purposes.All() {
			if p.Kind.Absent() && !yield(key.Under) {
				return
			}
		}
	}
}

// RowOf returns an entry as a row.
func (s *State) RowOf(e Entry) Row {
	p := s.PurposeOf(e)
	return Row{
		ID: e.ID, Worker: e.Worker, Day: e.Day, Minutes: e.Minutes, Client: p.Client, Kind: p.Kind, Status: e.Status,
		Version: e.Version, Job: e.Slot.Shift,
	}
}

// During iterates over everyone's waiting and confirmed entries from one day through another, by day. It yields
// nothing before rules version 5.
func (s *State) During(first, last bank.Day) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		for _, row := range s.byDay.From(table.Link{Rank: int64(first)}) {
			if row.Day > last || !yield(row) {
				return
			}
		}
	}
}

// OfVisit returns a worker's entry for a visit of a job, whatever its status.
func (s *State) OfVisit(worker, job record.ID, date bank.Day) (Entry, bool) {
	return s.ofAttendance(worker, shift.SlotKey{Shift: job, Number: uint32(date)})
}

// Spent is like [State.Worked], for another [Kind] of time.
func (s *State) Spent(worker record.ID, kind string, from, until time.Time, asOf uint64) int64 {
	return s.Worked(Kind(kind).account(worker), from, until, asOf)
}

// account returns the ID under which a worker's confirmed time of this kind is summed.
func (k Kind) account(worker record.ID) record.ID {
	if k == Work {
		return worker
	}
	return ledger.PartyOf(worker, string(k))
}

// setPurpose gives the present version of e a purpose.
func (x act) setPurpose(e Entry, p Purpose) error {
	switch named := p.Client != (record.ID{}); {
	case p == Purpose{}:
		return nil
	case !slices.Contains([]Kind{Work, Travel, Leave, Sick}, p.Kind):
		return reason.New("hours/kind")
	case named && p.Kind.Absent():
		return reason.New("hours/absent")
	case named && x.isForBookedJob(e): // the job's charge is billed, and its hours would be too
		return reason.New("hours/booked-job")
	case named && (x.clients == nil || !x.clients.Clients.Has(p.Client)):
		return reason.New("client/none", p.Client.Short())
	}
	x.purposes.Put(e.purposeKey(), p)
	return checkNote(p.Price)
}

// claimVisit makes e its worker's only entry for a visit. The plan is not checked, because work that was done counts
// even if a planner changed the visit meanwhile.
func (x act) claimVisit(e Entry) error {
	id := attendanceID(e.Worker, e.Slot)
	if x.visits.Has(id) {
		return reason.New("hours/visit-recorded", e.Worker)
	}
	x.visits.Put(id, e.ID)
	if x.isForBookedJob(e) {
		x.booked.Put(table.Link{Under: e.Slot.Shift, Rank: e.Rank, ID: e.ID}, true)
	}
	return nil
}
