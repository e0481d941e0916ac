package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectOffice assigns the role Name to Member if On is set, and otherwise removes it.
const EffectOffice = "office"

var officeEffect = effectSpec{
	rule:          Governance,
	usedFields:    func(e Effect) Effect { return Effect{Member: e.Member, Name: e.Name, On: e.On} },
	checkForm:     func(e Effect) error { return member.CheckRole(e.Name, 1) },
	checkPollForm: func(e Effect) error { return member.CheckRole(e.Name, 2) },
	checkRefs:     checkMemberExists,
	apply: func(on Subjects, _ Proposal, e Effect) error {
		if err := checkAppointment(on.People, e); err != nil {
			return err
		}
		err := on.People.SetOffice(e.Member, e.Name, e.On)
		if err == nil && e.On {
			on.Proposals.noteAppointment(on.People, e.Name, e.Member)
		}
		return err
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		if e.On {
			return reason.New("does/office", e.Member, e.Name)
		}
		return reason.New("does/office-taken", e.Member, e.Name)
	},
}
