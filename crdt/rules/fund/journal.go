package fund

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// JournalBody is the body that proposes a journal entry.
type JournalBody struct {
	Note   string    `field:"1"`
	For    record.ID `field:"2"` // the listing or proposal that it relates to, or zero
	Legs   []Leg     `field:"3"`
	Source record.ID `field:"4"` // see [BillBody]
}

// Leg is one payment of a journal entry.
type Leg struct {
	_      struct{}  `cbor:",toarray"`
	From   record.ID `field:"1"` // a person, a supplier or suspense
	To     record.ID `field:"2"` // one of those, a fund, or the co-op for its treasury
	Unit   string    `field:"3"`
	Amount int64     `field:"4"` // minor units
}

// Journal is an entry with several legs. It reserves nothing, and is posted when its last payer accepts it.
// Two [bank.Signers] accept for suppliers and suspense.
type Journal struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Rank     int64 // its position in log order
	By       record.ID
	Note     string
	For      record.ID
	Legs     []Leg
	Charges  []ledger.Charges // the trade levies on each leg, fixed when the entry was proposed
	Time     int64            // Unix milliseconds, by the author's clock
	Accepted []record.ID      // the people who have accepted it, in log order
	Status   Status
	EndedBy  record.ID // the record that posted, declined or cancelled it
	Decliner record.ID // who declined or cancelled it
	Answer   string    // their note
}

// Payment returns the ID that the payment of the leg with index i has once it is posted.
func (j Journal) Payment(i int) record.ID { return ledger.DerivedID(j.ID, LabelLeg, ledger.PartyOf(i)) }

// Pays reports whether an owner is the payer of any leg.
func (j Journal) Pays(owner record.ID) bool {
	return slices.ContainsFunc(j.Legs, func(l Leg) bool { return l.From == owner })
}

// Involves reports whether an owner is the author, or the payer or payee of any leg.
func (j Journal) Involves(owner record.ID) bool {
	return j.By == owner || slices.ContainsFunc(j.Legs, func(l Leg) bool { return l.From == owner || l.To == owner })
}

// Payees returns the accounts that any leg pays.
func (j Journal) Payees() (all []record.ID) {
	for _, l := range j.Legs {
		all = append(all, l.To)
	}
	return all
}

// Change is the net effect of a journal entry on one account.
type Change struct {
	Account ledger.AccountKey
	Amount  int64 // minor units; negative for a debit
}

// Changes returns the net effect on the payers and payees, in order of first appearance. A payer's change
// includes trade levies.
func (j Journal) Changes() (all []Change) {
	add := func(owner record.ID, unit string, amount int64) {
		k := ledger.AccountKey{Unit: unit, Owner: owner}
		i := slices.IndexFunc(all, func(c Change) bool { return c.Account == k })
		if i < 0 {
			i, all = len(all), append(all, Change{Account: k})
		}
		all[i].Amount += amount
	}
	for i, l := range j.Legs {
		add(l.From, l.Unit, -l.Amount-j.Charges[i].Total())
		add(l.To, l.Unit, l.Amount)
	}
	return all
}

// AllJournals iterates over all journal entries, newest first.
func (s *State) AllJournals() iter.Seq[Journal] { return newestFirst(s, allJournals, s.Journals) }

// OpenJournals iterates over the open journal entries, newest first.
func (s *State) OpenJournals() iter.Seq[Journal] { return newestFirst(s, openJournals, s.Journals) }

func (s *State) putJournal(j Journal) {
	s.Journals.Put(j.ID, j)
	s.setListed(allJournals, record.ID{}, j.Rank, j.ID, true)
	s.setListed(openJournals, j.By, j.Rank, j.ID, j.Status == Open)
}

// CheckLeg returns an error unless l can be a leg of a journal entry.
func (e Env) CheckLeg(l Leg) error {
	switch {
	case l.From == l.To:
		return reason.New("journal/same-account", l.From)
	case e.Ledger.IsFund(e.People, l.From):
		return reason.New("journal/from-fund", l.From)
	}
	return cmp.Or(e.checkMoney(l.Amount, l.Unit), e.checkLegAccount(l.From, l.Unit), e.checkLegAccount(l.To, l.Unit))
}

func (e Env) checkLegAccount(owner record.ID, unit string) error {
	switch kind := e.Ledger.KindOf(owner); {
	case kind == ledger.OwnerSuspense || e.Ledger.IsFund(e.People, owner):
		return nil
	case kind == "" || kind == ledger.OwnerSupplier:
		return e.checkPayee(owner, unit)
	}
	return reason.New("journal/account", owner)
}

// NewJournal returns the entry that a body would propose, which nobody has accepted yet.
func (e Env) NewJournal(by record.ID, b JournalBody) (Journal, error) {
	j := Journal{ID: e.Act, Rank: e.rank(), By: by, Note: b.Note, For: b.For, Legs: b.Legs, Time: e.Time, Status: Open}
	if len(b.Legs) == 0 || len(b.Legs) > MaxLegs {
		return j, reason.New("journal/legs", MaxLegs)
	}
	for _, l := range b.Legs {
		if err := e.CheckLeg(l); err != nil {
			return j, err
		}
		p := ledger.Payment{From: l.From, To: l.To, Unit: l.Unit, Amount: l.Amount}
		j.Charges = append(j.Charges, e.Ledger.TradeCharges(e.People, p))
	}
	return j, checkRequiredNote(b.Note)
}

func (e Env) journal(by member.Member, b JournalBody) error {
	j, err := e.NewJournal(by.ID, b)
	if err := cmp.Or(err, e.useSource(b.Source)); err != nil {
		return err
	}
	if e.Funds.count(openJournals, by.ID) >= MaxOpenJournals {
		return reason.New("journal/many-open", MaxOpenJournals)
	}
	if signers := bank.SignersOf(e.People); e.MayAccept(signers, j, by.ID) {
		return e.acceptJournal(signers, j, by.ID)
	}
	e.Funds.putJournal(j)
	return nil
}

// needsSigners reports whether an entry debits an account that is not a person's.
func (e Env) needsSigners(j Journal) bool {
	return slices.ContainsFunc(j.Legs, func(l Leg) bool { return e.Ledger.Owners.Has(l.From) })
}

// MayAccept reports whether a person may accept or decline an entry.
func (e Env) MayAccept(signers bank.Signers, j Journal, who record.ID) bool {
	return j.Pays(who) || (e.needsSigners(j) && signers.For(j.Payees()...).May(who))
}

// Awaited returns the payers who have not accepted an entry, and whether it still lacks two signers.
func (e Env) Awaited(signers bank.Signers, j Journal) (payers []record.ID, lacksSigners bool) {
	for _, l := range j.Legs {
		if !e.Ledger.Owners.Has(l.From) && !slices.Contains(j.Accepted, l.From) && !slices.Contains(payers, l.From) {
			payers = append(payers, l.From)
		}
	}
	signers = signers.For(j.Payees()...)
	signed := slices.ContainsFunc(j.Accepted, func(a record.ID) bool {
		return signers.IsTreasurer(a) && slices.ContainsFunc(j.Accepted, func(b record.ID) bool {
			return signers.Pair(a, b)
		})
	})
	return payers, e.needsSigners(j) && !signed
}

func (e Env) answerJournal(by member.Member, b AnswerBody) error {
	j, ok := e.Funds.Journals.Get(b.ID)
	signers := bank.SignersOf(e.People)
	switch err := checkNote(b.Note); {
	case !ok:
		return reason.New("journal/none", b.ID.Short())
	case err != nil:
		return err
	case j.Status == Paid:
		return reason.New("journal/posted")
	case j.Status != Open:
		return reason.New("journal/ended")
	case !b.Yes && by.ID == j.By:
		e.endJournal(j, Cancelled, by.ID, b.Note)
	case !e.MayAccept(signers, j, by.ID):
		return reason.New("journal/not-payer")
	case !b.Yes:
		e.endJournal(j, Declined, by.ID, b.Note)
	default:
		return e.acceptJournal(signers, j, by.ID)
	}
	return nil
}

// endJournal ends an entry without posting it. Its file may then be used again.
func (e Env) endJournal(j Journal, status Status, who record.ID, note string) {
	j.Status = status
	j.EndedBy = e.Act
	j.Decliner = who
	j.Answer = note
	e.Funds.putJournal(j)
}

// acceptJournal adds an acceptance, and posts the entry if it is the last one.
func (e Env) acceptJournal(signers bank.Signers, j Journal, who record.ID) error {
	repeated := slices.Contains(j.Accepted, who)
	if !repeated {
		j.Accepted = append(slices.Clone(j.Accepted), who)
	}
	payers, lacksSigners := e.Awaited(signers, j)
	complete := payers == nil && !lacksSigners
	if repeated && !complete {
		return reason.New("journal/accepted-before")
	}
	for _, c := range j.Changes() {
		if err := e.checkChange(c); err != nil && (complete || c.Account.Owner == who) {
			return err
		}
	}
	if complete {
		return e.postJournal(j, who)
	}
	e.Funds.putJournal(j)
	return nil
}

// checkChange checks a net debit against the credit limit, and a net credit against the maximum balance.
func (e Env) checkChange(c Change) error {
	switch {
	case c.Amount < 0:
		return e.Ledger.CheckFunds(e.People, c.Account, -c.Amount)
	case c.Amount > 0:
		return e.Ledger.CheckMaxBalance(e.People, c.Account, c.Amount)
	}
	return nil
}

// postJournal posts the legs. A single leg may overdraw its payer, because the net changes are covered.
func (e Env) postJournal(j Journal, by record.ID) error {
	for i, l := range j.Legs {
		err := cmp.Or(e.CheckLeg(l), e.Ledger.PostDerived(e.People, ledger.Derived{
			Cause: j.ID, Label: LabelLeg, Party: ledger.PartyOf(i), By: by, From: l.From, To: l.To, Unit: l.Unit,
			Amount: l.Amount, Note: j.Note, Time: e.Time, Overdraw: true,
		}))
		if err != nil {
			return err
		}
		e.Ledger.PostCharges(e.People, j.Payment(i), j.Charges[i], e.Time)
		if e.Ledger.Owners.Has(l.From) {
			e.People.NoteApproval(l.To, j.Accepted...)
		}
	}
	j.Status, j.EndedBy = Paid, e.Act
	e.Funds.putJournal(j)
	return nil
}

func (e Env) cancelJournalsOf(who record.ID) {
	for _, j := range slices.Collect(e.Funds.OpenJournals()) {
		if j.Involves(who) {
			e.endJournal(j, Cancelled, who, "")
		}
	}
}
