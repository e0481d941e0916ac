package web_test

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
)

// TestRepeatedFormsAreToldFromNewOnes checks when a form with the same content counts as a repeat, and when it is a new one.
func TestRepeatedFormsAreToldFromNewOnes(t *testing.T) {
	tier.Long(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: map[string]bool{}}
	listing := func() webtest.FilledForm {
		return a.Steps("/offers/new", "", []string{"kind", "offer", "title", "Jam"})[0]
	}
	payment := func() webtest.FilledForm {
		return a.Steps("/money/pay", "sign", []string{"to", "Bo", "amount", "1", "unit", "euro"})[1]
	}
	wantSigned := func(what string, want int, send func()) {
		t.Helper()
		before := a.SignedRecords()
		send()
		if got := a.SignedRecords() - before; got != want {
			t.Errorf("%s signed %d records, want %d", what, got, want)
		}
	}
	wantSigned("eight tabs at once", 1, func() {
		var tabs sync.WaitGroup
		for range 8 {
			form := listing()
			tabs.Go(func() { a.Submit(form) })
		}
		tabs.Wait()
	})
	wantSigned("sending again on purpose", 1, func() {
		again, _ := webtest.FillForm(t, "", a.Submit(listing()), "")
		a.Submit(again)
		a.Submit(again)
	})
	wantSigned("a payment that is reviewed again after the first", 2, func() {
		a.Submit(payment())
		a.Submit(payment())
	})
	wantSigned("a reload of a new invitation", 1, func() {
		for range 2 {
			a.PostExpecting("/invites", http.StatusOK, "once", "invitation")
		}
	})
	wantSigned("a reload after a restart", 1, func() {
		form := payment()
		a.Submit(form)
		ana.Reopen()
		a.User = webtest.OpenAsMember(t, ana)
		a.Submit(form)
	})
	a.Submit(listing())
	webtest.SetClockAhead(a.Server, time.Hour)
	wantSigned("the same listing an hour later", 1, func() { a.Submit(listing()) })
}
