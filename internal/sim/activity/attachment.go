package activity

import "coop/crdt/rules/attachment"

var attachmentWriters = map[string]writer{
	// No rule reads the document, so any that its author might try to erase will do.
	attachment.KindAdd: rarely(func(a *Actor) any {
		b := attachment.AddBody{Doc: a.erasable()}
		b.To, _ = pick(a, keys(a.Proposals.Undecided.All()))
		if m, ok := pick(a, openMeetings(a)); ok && !a.chance(3) {
			b.To = m.ID
		}
		return b
	}),
}
