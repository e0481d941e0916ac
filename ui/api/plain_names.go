package api

import (
	"coop/crdt/reason"
	"coop/node/desk"
	"coop/ui/words"
)

// namePlainly makes v word its messages with [desk.Desk.NamePlainly], as far as pages may show the names. Their codes
// and arguments stay the same.
func (v *View) namePlainly(pages *desk.Desk) {
	if v.namesPlainly || v.State == nil || v.language == words.English {
		return
	}
	v.namesPlainly = true
	before := v.speaker
	v.speaker.Screen = func(r reason.Reason) reason.Reason {
		if before.Screen != nil {
			r = before.Screen(r)
		}
		return pages.NamePlainly(r, before.Text)
	}
}
