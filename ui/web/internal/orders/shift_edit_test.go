package orders_test

import (
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/work"
	"coop/ui/web/internal/webtest"
)

// TestEditedShiftIsTold checks that those who signed up learn what an edit means for them, even if they were offline.
func TestEditedShiftIsTold(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	id := ana.Does(work.OpenShift{Title: "Sweep", Start: "2099-01-05 16:00", End: "18:00", Dates: 2}).String()
	nodetest.AwaitSame(ana, bo, chiara)
	bo.Does(work.JoinShift{Shift: id, Date: 2})
	nodetest.AwaitSame(ana, bo, chiara)
	street.Part(chiara)
	chiara.Does(work.JoinShift{Shift: id, Date: 2})

	a, b, c, form := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo), webtest.OpenAsMember(t, chiara), "/shifts/"+id+"/edit"
	a.Post(form, "do", "move", "date", "1", "day", "2099-01-06", "start", "09:00", "end", "11:30", "later", "yes")
	street.Meet(ana, chiara)
	nodetest.AwaitSame(ana, bo, chiara)
	for _, p := range []*webtest.User{b, c} {
		webtest.WantOnPage(t, p, "/news", "to 13 January 2099, 09:00–11:30")
		webtest.WantOnPage(t, p, "/shifts/"+id, "Withdraw my sign-up")
	}
	start := time.Date(2099, 1, 13, 9, 0, 0, 0, time.Local).UTC().Format("20060102T150405Z")
	webtest.WantInCalendar(t, bo, "DTSTART:"+start, "SEQUENCE:1", "STATUS:CONFIRMED")
	webtest.WantInCalendar(t, chiara, "STATUS:TENTATIVE")

	// This form was opened before the title changed, and must not change it back.
	ana.Does(work.EditShift{Shift: id, Title: new("Mop")})
	a.Post(form, "do", "save", "title", "Sweep", "was-title", "Sweep", "places", "2", "was-places", "1")
	nodetest.AwaitSame(ana, bo, chiara)
	webtest.WantOnPage(t, c, "/news", "you now have the shift")
	webtest.WantOnPage(t, b, "/news", "Ana changed your shift")
	webtest.WantInCalendar(t, chiara, "SUMMARY:Mop", "SEQUENCE:3", "STATUS:CONFIRMED")
	ana.Does(work.EditShift{Shift: id, Places: new(uint32(1))})
	nodetest.AwaitSame(ana, bo, chiara)
	webtest.WantOnPage(t, c, "/news", "now has fewer places")
}

func TestLaterStartKeepsTheLengthOfAShift(t *testing.T) {
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(work.OpenShift{Title: "Sweep", Start: "2099-01-05 16:00", End: "18:00"}).String()
	page := send(t, webtest.OpenAsMember(t, ana), "/shifts/"+id+"/edit?date=1", "move", "start", "19:00")
	webtest.WantText(t, page, "19:00–21:00")
}
