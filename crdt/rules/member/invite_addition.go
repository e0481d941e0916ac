package member

import "bytes"

// additionMark ends the seed of an invite that [Invite.MarkAddition] has marked. An invite cannot gain a field,
// because released programs would refuse it.
const additionMark = "add1"

// MarkAddition marks a recovery invite as one that its own member made on a device that stays in use. The new device
// joins in the same way, with the recovery phrase. No rule depends on the mark.
func (i *Invite) MarkAddition() { copy(i.Seed[len(i.Seed)-len(additionMark):], additionMark) }

// ForAddition reports whether i adds a device beside those that i.Member has, and does not replace a lost one.
func (i Invite) ForAddition() bool {
	return i.ForDevice() || (i.ForRecovery() && bytes.HasSuffix(i.Seed[:], []byte(additionMark)))
}
