package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectArchive turns the guest Member into an archive, which stores and serves records
// but neither votes nor trades.
const EffectArchive = "archive"

var archiveEffect = effectSpec{
	rule:       Governance,
	usedFields: onlyMember,
	checkRefs:  checkMemberExists,
	apply: func(on Subjects, _ Proposal, e Effect) error {
		for _, u := range on.People.Units {
			// An archive cannot pay or be charged, so a balance would be stuck forever.
			a := on.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: e.Member})
			if a.Balance != 0 || a.Reserved != 0 {
				return reason.New("archive/has-money", e.Member)
			}
		}
		if on.Deals.HoldsMoneyOf(e.Member) {
			return reason.New("archive/has-money", e.Member)
		}
		if err := on.People.MakeArchive(e.Member); err != nil {
			return err
		}
		on.Depart(e.Member)
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/archive", e.Member) },
}
