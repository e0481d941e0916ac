package client

import (
	"cmp"
	"iter"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// MaxQuantity limits [Charge.Quantity]. It is a protocol constant.
const MaxQuantity = 100_000

// Charge is the price of a booked job. It does not follow the visit's length or the hours that were worked.
type Charge struct {
	_        struct{}      `cbor:",toarray"`
	Hourly   bool          `field:"1"` // whether Quantity is in minutes, and Price for an hour
	Quantity int64         `field:"2"` // otherwise in pieces
	Price    int64         `field:"3"` // minor units, with tax
	Tax      category.Code `field:"4"` // see [Offer.Tax]
}

// Total returns what the customer pays, rounded once. It is negative if c is not valid.
func (c Charge) Total() int64 {
	if c.Quantity < 1 || c.Quantity > MaxQuantity || c.Price < 0 || c.Price > ledger.MaxAmount || !isTaxRate(c.Tax) {
		return -1
	}
	per := int64(1)
	if c.Hourly {
		per = 60
	}
	total, ok := arith.MulDiv(c.Price, c.Quantity, per, arith.HalfUp)
	if !ok || total > ledger.MaxAmount {
		return -1
	}
	return total
}

// BookedJob has what a [Job] gains if it came from a booking of a [Service]. See [State.OnlyVisit] for its time and
// its workers.
type BookedJob struct {
	_       struct{}  `cbor:",toarray"`
	ID      record.ID // of the job
	Request record.ID
	Service record.ID
	Client  record.ID // or zero; the same as [Job.Client]
	Unit    string
	Charge  Charge
	Bill    record.ID // the invoice or waiver that settles it, or zero

	Customer record.ID // the text that is sealed to [PlannerRole], or zero
	Notes    record.ID // the text that is sealed to [WorkerRole], or zero

	Record  record.ID // the act that booked it
	Changed int64     // Unix milliseconds of the last act that booked, changed, priced or billed it
}

// JobID returns the ID of the job that a request becomes.
func JobID(request record.ID) record.ID { return ledger.DerivedID(request, KindBook, record.ID{}) }

// Account returns the owner of the account to which b is billed. Without a client, that has the job's own ID.
func (b BookedJob) Account() record.ID { return cmp.Or(b.Client, b.ID) }

// IsBilled reports whether b is invoiced or waived.
func (b BookedJob) IsBilled() bool { return b.Bill != record.ID{} }

// booked holds the tables that [member.BookedServices] added.
type booked struct {
	Services   table.Table[record.ID, Service]
	BookedJobs table.Table[record.ID, BookedJob]

	byDay    table.Index                       // under their client and the zero ID, ranked by the day of the visit
	open     table.Index                       // those that are neither billed nor cancelled, ranked likewise
	noted    table.Index                       // those that have notes, ranked likewise
	closed   table.Index                       // the other ones that have a customer's text, by [BookedJob.Changed]
	textJobs table.Table[record.ID, record.ID] // by text, its job
}

// BookedTables is like [State.Tables], for the tables that rules version 9 added.
func (s *State) BookedTables() []table.Any {
	return []table.Any{
		table.Of(&s.Services), table.Of(&s.BookedJobs), table.Of(&s.byDay), table.Of(&s.open), table.Of(&s.noted),
		table.Of(&s.closed), table.Of(&s.textJobs),
	}
}

// FindBooked returns the booked job with an ID.
func (s *State) FindBooked(id record.ID) (BookedJob, error) {
	b, ok := s.BookedJobs.Get(id)
	if !ok {
		return b, reason.New("job/none", id.Short())
	}
	return b, nil
}

// OnlyVisit returns the visit of a booked job. It is zero if there is no such job.
func (s *State) OnlyVisit(job record.ID) Visit {
	j, _ := s.Jobs.Get(job)
	v, _ := s.VisitOf(j, j.PlanOn(0).First)
	return v
}

// BookedBetween iterates over a client's booked jobs whose visits take place from one day through another, by day. The
// zero ID selects all jobs.
func (s *State) BookedBetween(client record.ID, first, last bank.Day) iter.Seq[BookedJob] {
	return s.ranked(s.byDay, client, int64(first), int64(last))
}

// OpenJobs iterates over the booked jobs that are neither billed nor cancelled, by the day of their visit, up to a day.
func (s *State) OpenJobs(last bank.Day) iter.Seq[BookedJob] {
	return s.ranked(s.open, record.ID{}, 0, int64(last))
}

func (s *State) ranked(index table.Index, under record.ID, first, last int64) iter.Seq[BookedJob] {
	return func(yield func(BookedJob) bool) {
		for l := range index.From(table.Link{Under: under, Rank: first}) {
			if l.Under != under || l.Rank > last {
				return
			}
			if b, _ := s.BookedJobs.Get(l.ID); !yield(b) {
				return
			}
		}
	}
}

// setListed adds b to the indexes, or removes it from them.
func (s *State) setListed(b BookedJob, listed bool) {
	set := func(index table.Index, under record.ID, rank int64) {
		link := table.Link{Under: under, Rank: rank, ID: b.ID}
		if listed {
			index.Put(link, true)
		} else {
			index.Delete(link)
		}
	}
	var none record.ID
	v := s.OnlyVisit(b.ID)
	set(s.byDay, none, int64(v.Day))
	set(s.byDay, b.Client, int64(v.Day))
	if b.Notes != none {
		set(s.noted, none, int64(v.Day))
	}
	switch {
	case !b.IsBilled() && !v.Cancelled:
		set(s.open, none, int64(v.Day))
	case b.Customer != none:
		set(s.closed, none, b.Changed)
	}
}

// editBooked lets change edit a booked job or its visit, and keeps the indexes in step.
func (s *State) editBooked(id record.ID, change func(*BookedJob) error) error {
	b, err := s.FindBooked(id)
	if err != nil {
		return err
	}
	s.setListed(b, false)
	if err := change(&b); err != nil {
		return err
	}
	s.BookedJobs.Put(id, b)
	s.setListed(b, true)
	return nil
}

// maxMillis is the start of [bank.MaxDay].
const maxMillis = bank.MaxDay * dayMinutes * 60_000

// changedAt returns the value of [BookedJob.Changed] for a record's time, which its author chose.
func changedAt(millis int64) int64 { return min(max(millis, 0), maxMillis) }

func (x act) book(body BookBody) error {
	id := JobID(body.Request)
	if x.Jobs.Has(id) { // two planners may see the same request
		return reason.New("job/accepted")
	}
	service, err := x.FindService(body.Service)
	if err != nil {
		return err
	}
	plan := Plan{First: body.Day, Start: body.Start, Minutes: body.Minutes, Workers: body.Workers}
	if err := x.checkPlan(plan); err != nil {
		return err
	}
	x.Jobs.Put(id, Job{ID: id, Title: service.Offer.Title, Plans: []Plan{plan}, Last: bank.MaxDay})
	x.BookedJobs.Put(id, BookedJob{
		ID: id, Request: body.Request, Service: service.ID, Unit: service.Offer.Unit, Record: x.record.ID,
	})
	if err := x.price(PriceBody{Job: id, Client: body.Client, Charge: body.Charge}); err != nil {
		return err
	}
	return x.editBooked(id, func(b *BookedJob) error { return x.replaceTexts(b, body.Customer, body.Notes) })
}

func (x act) price(body PriceBody) error {
	return x.editBooked(body.Job, func(b *BookedJob) error {
		c, unknown := x.Find(body.Client)
		switch {
		case b.IsBilled(): // a treasurer may have billed it concurrently
			return reason.New("job/billed")
		case body.Charge.Total() < 0:
			return reason.New("job/charge", MaxQuantity)
		case body.Client == record.ID{}:
		case unknown != nil:
			return unknown
		case c.Unit != b.Unit:
			return reason.New("fund/other-unit", c.ID, c.Unit)
		}
		b.Client = body.Client
		b.Charge = body.Charge
		b.Changed = changedAt(x.record.Time)
		j, _ := x.Jobs.Get(b.ID)
		j.Client = body.Client
		j.Edits++
		x.Jobs.Put(j.ID, j)
		return nil
	})
}

// MarkBilled records that a bill to an account, signed at a time in Unix milliseconds, settles booked jobs. It returns
// the sum of their charges. On error the caller must restore s.
func (s *State) MarkBilled(jobs []record.ID, account, bill record.ID, time int64) (total int64, err error) {
	for _, id := range jobs {
		err := s.editBooked(id, func(b *BookedJob) error {
			switch {
			case b.IsBilled():
				return reason.New("job/billed")
			case b.Account() != account: // a planner may have changed its client concurrently
				return reason.New("job/other-account")
			}
			total += b.Charge.Total()
			b.Bill = bill
			b.Changed = changedAt(time)
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return total, nil
}

// Free undoes [State.MarkBilled] for one job, so that it can be billed again.
func (s *State) Free(job record.ID) {
	_ = s.editBooked(job, func(b *BookedJob) error { // jobs are never removed
		b.Bill = record.ID{}
		return nil
	})
}
