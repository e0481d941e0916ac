package activity

import "coop/crdt/rules/menu"

var menuWriters = map[string]writer{
	menu.KindSet: rarely(func(a *Actor) any {
		return menu.Choice{Main: oneOf(a, menu.Jobs()...), Hidden: []menu.Part{oneOf(a, menu.Parts()...)}}
	}),
}
