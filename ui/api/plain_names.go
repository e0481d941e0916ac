package api

import (
	"coop/crdt/reason"
	"coop/node/view"
	"coop/ui/words"
)

// namePlainly makes v word its messages with [view.View.NamePlainly], as far as pages may show the names. Their codes
// and arguments stay the same.
func (pr *Presenter) namePlainly(pages *view.View) {
	if pr.namesPlainly || pr.State == nil || pr.language == words.English {
		return
	}
	pr.namesPlainly = true
	before := pr.speaker
	pr.speaker.Screen = func(r reason.Reason) reason.Reason {
		if before.Screen != nil {
			r = before.Screen(r)
		}
		return pages.NamePlainly(r, before.Text)
	}
}
