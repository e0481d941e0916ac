package accounts

import (
	"cmp"
	"crypto/sha256"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/internal/alphabet"
	"coop/internal/parse"
	"coop/node/view"
)

// BankAccount is a bank account or a cash box, with the fields of its [ledger.Owner].
type BankAccount struct {
	bank.Account
	Name string
	Kind ledger.OwnerKind
	Unit string
}

// BankAccounts returns the bank accounts and then the cash boxes, each sorted by name.
func BankAccounts(s *coop.State) (all []BankAccount) {
	for id, a := range s.Bank.Accounts.All() {
		o, _ := s.Ledger.Owners.Get(id)
		all = append(all, BankAccount{Account: a, Name: o.Name, Kind: o.Kind, Unit: o.Unit})
	}
	slices.SortFunc(all, func(a, b BankAccount) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), alphabet.Compare(a.Name, b.Name))
	})
	return all
}

// FindBankAccount returns the bank account or cash box that has a name or an ID prefix. The empty string means the
// only one.
func FindBankAccount(s *coop.State, typed string) (BankAccount, error) {
	all := BankAccounts(s)
	owner, found := view.FindOwner(s, typed, ledger.OwnerBank, ledger.OwnerCash)
	var names []string
	for _, a := range all {
		if (found && a.ID == owner.ID) || (typed == "" && len(all) == 1) {
			return a, nil
		}
		names = append(names, a.Name)
	}
	switch {
	case len(all) == 0:
		return BankAccount{}, reason.New("bank/no-accounts")
	case typed == "":
		return BankAccount{}, reason.New("bank/which-account", names)
	}
	return BankAccount{}, reason.New("bank/unknown-account", typed)
}

// BankDetails says where members send their top-ups.
type BankDetails struct{ Holder, IBAN, BIC string }

// BankDetailsOf returns a document of [bank.DetailsSchema] as it was created. It returns the zero value if the document
// is missing or erased.
func BankDetailsOf(v *view.View, doc record.ID) BankDetails {
	if !v.State.Documents.Has(doc) {
		return BankDetails{}
	}
	value, err := v.Coop.Library().ValueAt(doc, []record.ID{doc})
	if err != nil || value.Schema != bank.DetailsSchemaName {
		return BankDetails{}
	}
	return BankDetails{Holder: value.Text("holder"), IBAN: value.Text("iban"), BIC: value.Text("bic")}
}

// BankSignature is one person's signature of a line or a closing balance that is still open.
type BankSignature struct {
	// ID covers everything that was signed, so confirming an ID confirms exactly what the user saw.
	ID      record.ID
	Closing bool // whether it states a balance, which is then Key.Amount
	// Reassign is whether it moves a posted line out of suspense.
	Reassign bool
	bank.Key
	bank.Version

	Confirmable bool // whether the user's signature would complete it
	Disputed    bool // whether another signer has signed something else for the same line or day
}

// Sign returns the body that signs another version of the same line. The zero version discards what is waiting.
func (s BankSignature) Sign(v bank.Version) bank.LineBody {
	line := s.Signed(v)
	line.Reassign = s.Reassign
	return line
}

// BankSignatures iterates over the open signatures of an account: those of reassignments and of new lines, each by
// day, and then those of balances.
func BankSignatures(v *view.View, a bank.Account) iter.Seq[BankSignature] {
	return func(yield func(BankSignature) bool) {
		signers := bank.SignersOf(v.State.People)
		for _, lines := range []iter.Seq[bank.Line]{v.State.Bank.Reassignments(a.ID), v.State.Bank.WaitingLines(a.ID)} {
			for l := range lines {
				for _, version := range l.Versions {
					if !yield(lineSignature(v, signers, a, l, version)) {
						return
					}
				}
			}
		}
		for _, c := range a.Closings {
			s := BankSignature{ID: sha256.Sum256(record.Marshal([]any{a.ID, c})), Closing: true,
				Key: bank.Key{Account: a.ID, Day: c.Day, Amount: c.Balance}, Version: bank.Version{By: c.By}}
			s.Confirmable = signers.Pair(c.By, v.Me.ID)
			for _, o := range a.Closings {
				if o.Day == c.Day && o.Balance != c.Balance {
					s.Disputed = true
				} else if o.Day == c.Day && signers.Pair(o.By, c.By) {
					s.Confirmable = false
				}
			}
			if !yield(s) {
				return
			}
		}
	}
}

func lineSignature(
	v *view.View, signers bank.Signers, a bank.Account, l bank.Line, version bank.Version,
) BankSignature {
	s, purpose := BankSignature{Reassign: l.Posted, Key: l.Key, Version: version},
		v.State.Bank.SignedPurpose(l.Key, version.By)
	signed := []any{l.Key, version, l.Posted}
	if !purpose.Equal(bank.Purpose{}) {
		signed = append(signed, purpose)
	}
	s.ID = sha256.Sum256(record.Marshal(signed))
	signers = signers.ForAccount(v.State.Ledger, version.Other)
	if !l.Posted {
		signers = signers.ForLine(v.State.Ledger, l.Key, version.Other, purpose)
	}
	s.Confirmable = signers.Pair(version.By, v.Me.ID) && (l.Posted || v.State.Bank.Admits(v.State.People, a, l.Key))
	s.Disputed = slices.ContainsFunc(l.Versions, func(o bank.Version) bool {
		return o.Other != version.Other || o.Payout != version.Payout ||
			!v.State.Bank.SignedPurpose(l.Key, o.By).Agrees(v.State.People, purpose)
	})
	return s
}

// SignedPurpose returns the purpose that goes with a signature, or with a result of [FindAssignableLine].
func SignedPurpose(v *view.View, s BankSignature) bank.Purpose {
	if s.Reassign && s.ID == v.State.Bank.PaymentOf(s.Key) {
		return v.State.Bank.PurposeOf(s.Key)
	}
	return v.State.Bank.SignedPurpose(s.Key, s.By)
}

// FindBankSignatures returns the open signature for each ID or ID prefix.
func FindBankSignatures(v *view.View, typed []string) (found []BankSignature, err error) {
	byPrefix := map[string][]BankSignature{}
	for _, a := range v.State.Bank.Accounts.All() {
		for s := range BankSignatures(v, a) {
			prefix := s.ID.String()[:parse.MinPrefix]
			byPrefix[prefix] = append(byPrefix[prefix], s)
		}
	}
	for _, id := range typed {
		if id = parse.Prefix(id); len(id) < parse.MinPrefix {
			return nil, reason.New("id/short", id, parse.MinPrefix)
		}
		matches := slices.DeleteFunc(slices.Clone(byPrefix[id[:parse.MinPrefix]]), func(s BankSignature) bool {
			return !parse.MatchesID(s.ID, id)
		})
		if len(matches) == 0 {
			return nil, reason.New("bank/unknown-entry", id)
		}
		if len(matches) > 1 {
			return nil, reason.New("id/several", id, len(matches))
		}
		found = append(found, matches[0])
	}
	return found, nil
}

// FindAssignableLine returns what a new counter-account can be signed for: the open signature with an ID prefix, or
// else the unidentified line whose payment has it. For such a line, the result has the posted version.
func FindAssignableLine(v *view.View, typed string) (found BankSignature, err error) {
	open, err := FindBankSignatures(v, []string{typed})
	if err == nil {
		return open[0], nil
	}
	if !reason.Is(err, "bank/unknown-entry") {
		return found, err
	}
	p, unknown := view.FindPayment(v.State, typed)
	if unknown != nil {
		return found, err
	}
	for l := range v.State.Bank.PostedLines(p.For) {
		switch {
		case l.Magnitude() != p.Amount || v.State.Bank.PaymentOf(l.Key) != p.ID:
		case l.Unidentified(bank.SuspenseID(v.State.People.Coop)):
			return BankSignature{ID: p.ID, Reassign: true, Key: l.Key, Version: l.Versions[0]}, nil
		default:
			return found, reason.New("bank/booked", p.ID)
		}
	}
	return found, err
}

// UnidentifiedMoney returns the balance of suspense in a unit, less the open payouts and the lines whose
// reassignment only needs a second signature.
func UnidentifiedMoney(s *coop.State, unit string) int64 {
	sum := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: bank.SuspenseID(s.People.Coop)}).Balance
	for _, p := range s.Bank.Payouts.All() {
		if p.Unit == unit {
			sum -= p.Amount
		}
	}
	for k := range s.Bank.Reassigning.All() {
		if account, _ := s.Ledger.Owners.Get(k.Account); account.Unit == unit {
			sum -= k.Amount
		}
	}
	return sum
}

// FindPayout returns the open payout that has an ID prefix.
func FindPayout(s *coop.State, typed string) (bank.Payout, error) {
	return view.FindRow(s.Bank.Payouts, typed, reason.New("bank/payout-unknown", typed))
}

// TakesRefunds reports whether a payment from an account can be refunded. Nobody pays a bank account, a cash box, a
// supplier or share capital directly.
func TakesRefunds(s *coop.State, payer record.ID) bool {
	kind := s.Ledger.KindOf(payer)
	return kind == "" || kind == ledger.OwnerFund || kind == ledger.OwnerSuspense
}

// FirstBankAccount returns a bank or cash account in a unit, or zero if there is none.
func FirstBankAccount(v *view.View, unit string) record.ID {
	for _, a := range BankAccounts(v.State) {
		if a.Unit == unit {
			return a.ID
		}
	}
	return record.ID{}
}

// TopUpOwner returns whose account gets the money that a person pays in with the line k. That is their household's,
// unless their own has a balance or the books already have such a line for it.
func TopUpOwner(s *coop.State, k bank.Key, person record.ID) record.ID {
	m, _ := s.People.Members.Get(person)
	owner, partner := view.HouseholdOf(s.People, m)
	if !partner || k.Amount < 0 {
		return person
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	forPerson := func(l bank.Line) bool {
		return slices.ContainsFunc(l.Versions, func(v bank.Version) bool { return v.Other == person })
	}
	if s.Ledger.Account(ledger.AccountKey{Unit: account.Unit, Owner: person}).Balance != 0 ||
		slices.ContainsFunc(s.Bank.Alike(k), forPerson) {
		return person
	}
	return owner
}

// TopUpUnits returns the units in which the co-op has a bank account or a cash box.
func TopUpUnits(v *view.View) (units []string) {
	for id := range v.State.Bank.Accounts.All() {
		if o, _ := v.State.Ledger.Owners.Get(id); !slices.Contains(units, o.Unit) {
			units = append(units, o.Unit)
		}
	}
	return units
}
