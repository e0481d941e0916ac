package coop_test

import (
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TestOnlyModeratorsHideDocuments checks that only a current moderator can hide a document or show it
// again, and that nothing is deleted.
func TestOnlyModeratorsHideDocuments(t *testing.T) {
	_, ana, ben, cleo, dora, _ := village(t)
	moderates := func(d *testDevice, on bool) {
		office := proposal.Effect{Kind: proposal.EffectOffice, Member: d.id(), Name: member.Moderator, On: on}
		ana.decide([]*testDevice{ben, cleo}, office)
	}
	moderates(ben, true)
	id := dora.offer("Pills")
	hide := func(why string) []byte { return record.Marshal(coop.HideBody{Doc: id, Why: why}) }
	hidden := func(d *testDevice) coop.Hiding {
		h, _ := d.c.State().Hidden.Get(id)
		return h
	}
	refuse(t, dora.problem(dora.write(coop.KindHide, hide("spam"))), "hide/no-moderator("+dora.id().Short()+")")
	refuse(t, ana.problem(ana.write(coop.KindHide, hide(""))), "hide/no-reason")
	refuse(t, ana.problem(ana.write(coop.KindHide, hide(" "))), "text/one-line")
	refuse(t, ana.problem(ana.write(coop.KindHide, hide(strings.Repeat("x", 501)))), "hide/long-reason(501, 500)")
	refuse(t, ana.problem(ana.write(coop.KindHide, []byte("spam"))), "act/unreadable(doc/hide, ")
	refuse(t, ana.problem(ana.write(coop.KindShow, hide(""))), "hide/not-hidden")
	act := ana.act(coop.KindHide, hide("spam")) // before the listing arrives
	equal(t, "who hid it", hidden(ana), coop.Hiding{By: ana.id(), Act: act, Why: "spam"})
	ben.pull(ana, dora)
	refuse(t, ben.problem(ben.write(coop.KindHide, hide("spam"))), "hide/hidden-before("+ana.id().Short()+")")
	if l, _ := ben.c.State().Listings.Get(id); l.Title != "Pills" {
		t.Errorf("what is hidden is %+v", l)
	}
	refuse(t, dora.pull(ben).problem(dora.write(coop.KindShow, hide(""))), "hide/no-moderator")

	// A former moderator can hide nothing, and what they hid stays hidden.
	moderates(ana, false)
	refuse(t, ana.problem(ana.write(coop.KindShow, hide(""))), "hide/no-moderator")
	equal(t, "what she hid", hidden(ben.pull(ana)).Why, "spam")
	ben.act(coop.KindShow, hide("a mistake"))
	equal(t, "what is shown again", hidden(ben), coop.Hiding{})
}
