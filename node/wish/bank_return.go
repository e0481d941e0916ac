package wish

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// findReturned returns the top-up that the line k takes back. The rules know only posted ones, so it fails if one that
// still waits fits better: the difference would be booked as the bank's fee.
func (a *Author) findReturned(k bank.Key, person record.ID) (record.ID, error) {
	id, ok := a.State.Bank.Returnable(k, person)
	if !ok {
		return id, reason.New("bank/no-top-up", person)
	}
	posted, _ := a.State.Bank.LineOf(id)
	for l := range a.State.Bank.WaitingLines(k.Account) {
		if l.Versions[0].Other == person && l.Day <= k.Day && posted.Amount < l.Amount && l.Amount <= -k.Amount {
			return id, reason.New("bank/top-up-waits", person, l.Day.String())
		}
	}
	fee := -k.Amount - posted.Amount
	if a.hasOtherPart(posted, fee) {
		account, _ := a.State.Ledger.Owners.Get(k.Account)
		return id, reason.New("bank/no-fee", posted.Day.String(), reason.Amount{N: fee, Unit: account.Unit})
	}
	return id, nil
}

// hasOtherPart reports whether a fee could be another top-up of the same person and day, as when one cheque was
// divided between shares and dues.
func (a *Author) hasOtherPart(topUp bank.Line, fee int64) bool {
	for l := range a.State.Bank.PostedLines(topUp.Account) {
		if l.Day == topUp.Day && l.Key != topUp.Key && l.Versions[0].Other == topUp.Versions[0].Other &&
			0 < l.Amount && l.Amount <= fee {
			return true
		}
	}
	return false
}
