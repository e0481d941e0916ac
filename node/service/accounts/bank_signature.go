package accounts

import (
	"crypto/sha256"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/internal/parse"
	"coop/node/view"
)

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
	s := BankSignature{Reassign: l.Posted, Key: l.Key, Version: version}
	purpose := v.State.Bank.SignedPurpose(l.Key, version.By)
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
