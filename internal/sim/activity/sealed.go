package activity

import (
	"coop/crdt/coop"
	"coop/crdt/record"
)

var sealedWriters = map[string]writer{
	// No rule reads the document, so any that its author might try to erase will do.
	coop.KindDetails: rarely(func(a *Actor) any {
		b := coop.DetailsBody{Doc: a.erasable()}
		b.Person, _ = pick(a, keys(a.People.Members.All()))
		if a.chance(4) {
			b.Doc = record.ID{}
		}
		return b
	}),
}
