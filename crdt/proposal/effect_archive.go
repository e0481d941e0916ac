package proposal

import (
	"coop/crdt/ledger"
	"coop/crdt/reason"
)

// EffectArchive makes the associate Member an archive.
const EffectArchive = "archive"

var archiveEffect = effectSpec{
	rule:       Governance,
	usedFields: onlyMember,
	checkRefs:  checkMemberExists,
	apply: func(on Subjects, _ Proposal, e Effect) error {
		for _, u := range on.People.Units {
			// Nobody could ever pay that out, or be asked for it.
			a := on.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: e.Member})
			if a.Balance != 0 || a.Reserved != 0 {
				return reason.New("archive/has-money", e.Member)
			}
		}
		if err := on.People.MakeArchive(e.Member); err != nil {
			return err
		}
		on.Depart(e.Member)
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/archive", e.Member) },
}
