package period

import (
	"cmp"
	"math"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Instruction is a written transfer or notice of a holder who cannot sign. It takes effect when a second officer
// records the same terms.
type Instruction struct {
	_      struct{} `cbor:",toarray"`
	Code   ShareCode
	Holder record.ID
	To     record.ID // zero for a notice
	Count  int64
	Gift   bool
	By     record.ID // the first officer
}

func (i Instruction) key() record.ID { return ledger.PartyOf(i.Code, i.Holder, i.To) }

// Awaits reports whether an instruction with the holder, the recipient and the shares of i waits for a second officer.
func (s *State) Awaits(i Instruction) bool {
	if i.Holder == (record.ID{}) {
		return false
	}
	first, waits := s.Instructions.Get(i.key())
	return waits && first.Count == i.Count
}

// InstructionTables is like [State.Tables], for the tables that rules version 5 added.
func (s *State) InstructionTables() []table.Any {
	return []table.Any{table.Of(&s.Instructions), table.Of(&s.scheduled), table.Of(&s.replaced), table.Of(&s.redated)}
}

// CheckRecorder returns an error unless by may record an [Instruction] of a holder.
func (e Env) CheckRecorder(by member.Member, holder record.ID) error {
	if m, ok := e.People.Members.Get(holder); !ok || (!m.WithoutDevice() && !e.People.HasLeft(m)) {
		return reason.New("share/holder-signs", holder)
	}
	if !e.People.IsOfficer(by) {
		return reason.New("share/two-officers")
	}
	return e.People.Need(member.SettledBooks)
}

// MayConfirm reports whether by can be the second officer of i.
func (e Env) MayConfirm(by member.Member, i Instruction) bool {
	return e.CheckRecorder(by, i.Holder) == nil && e.People.TwoSigners(i.By, by.ID, i.To) &&
		!e.gainsShares(i.By, i.To) && !e.gainsShares(by.ID, i.To)
}

// gainsShares reports whether an officer benefits from a transfer. The helper of a recipient without a device does not,
// because they cannot pay themselves from that account.
func (e Env) gainsShares(officer, to record.ID) bool {
	return !e.People.Independent(officer, to) && !e.People.WithoutDevice(to)
}

// instruct stores i, or carries it out if it repeats the one that waits. A count of 0 withdraws that one.
func (e Env) instruct(by member.Member, i Instruction, confirms bool) error {
	key := i.key()
	first, waits := e.Books.Instructions.Get(key)
	if confirms && !e.Books.Awaits(i) { // a concurrent confirmation must not start the instruction again
		return reason.New("share/not-waiting")
	}
	if waits && i.Count == 0 && e.People.IsOfficer(by) {
		e.Books.Instructions.Delete(key)
		return nil
	}
	holder, _ := e.People.Members.Get(i.Holder)
	if err := cmp.Or(e.CheckRecorder(by, i.Holder), e.checkInstruction(holder, i)); err != nil {
		return err
	}
	if e.gainsShares(by.ID, i.To) {
		return reason.New("share/two-officers")
	}
	waits = waits && !e.gainsShares(first.By, i.To)
	signer, _ := e.People.Members.Get(first.By)
	if !waits || first.Count != i.Count || first.Gift != i.Gift || !e.People.IsOfficer(signer) {
		i.By = by.ID
		e.Books.Instructions.Put(key, i)
		return nil
	}
	if !e.MayConfirm(by, first) {
		return reason.New("share/two-officers")
	}
	e.Books.Instructions.Delete(key)
	if i.To == (record.ID{}) {
		return e.giveNotice(holder, ReturnBody{Code: i.Code, Count: i.Count, Gift: i.Gift})
	}
	e.People.NoteApproval(i.To, first.By, by.ID)
	e.liftNotices(HoldingKey{Code: i.Code, Holder: i.Holder}, i.Count)
	return e.transfer(holder, TransferBody{Code: i.Code, Count: i.Count, To: i.To})
}

func (e Env) checkInstruction(holder member.Member, i Instruction) error {
	c, err := e.class(i.Code)
	transfers := i.To != record.ID{}
	if transfers {
		err = cmp.Or(err, e.checkOwner(i.To))
	}
	h := e.Books.Holding(i.Code, i.Holder)
	if transfers && holder.Gone() { // leaving put all of them under notice
		h.Returning = e.Books.givenAway(i.Code, i.Holder)
	}
	account := ledger.AccountKey{Unit: c.Unit, Owner: i.Holder}
	debt := -min(e.Ledger.Account(account).Balance, 0)
	switch writtenOff, _ := e.Books.WrittenOff.Get(account); {
	case err != nil:
		return err
	case i.To == i.Holder:
		return reason.New("share/to-oneself")
	case i.Count > h.Free():
		return reason.New("share/holder-has", i.Holder, h.Free())
	case e.People.HasLeft(holder) && (h.Free()-i.Count)*c.Price < writtenOff+debt:
		return reason.New("share/holder-owes", i.Holder)
	}
	return checkRange(i.Count, 1, ledger.MaxAmount)
}

// liftNotices reduces the notices of a holding, latest first, until count shares are free. Gifts stay.
func (e Env) liftNotices(k HoldingKey, count int64) {
	h := e.Books.Holding(k.Code, k.Holder)
	for number, n := range e.Books.Notices.Down(math.MaxUint64) {
		lifted := min(n.Count, count-h.Free())
		if n.Code != k.Code || n.Holder != k.Holder || n.Gift || lifted <= 0 {
			continue
		}
		h = e.reduceNotice(number, n, lifted)
	}
}
