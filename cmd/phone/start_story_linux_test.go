package main_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/node/rollback"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/ordersapi"
)

// preview is an expression for the document of the copy of Home, once that is on the screen.
const preview = `document.querySelector('#preview.loaded')?.contentDocument`

// orderAndVoteAtOnce has Bo open the app away from the shop, vote and fill a basket within seconds, and close it.
//
// A busy machine may be too slow to send the forms before the node's check has ended. They are then signed at once,
// and the story must end in the same way.
func orderAndVoteAtOnce(t *testing.T, shop *shop, bo *phone) {
	poll := shop.do(decide.OpenProposal{Title: "Open late on Fridays"}).ID.String()
	order := orders.OpenOrder{Title: "Week 21"}
	order.File, order.Unit = []byte(millList), "euro"
	shop.do(order)
	week := ask(t, shop.Client(), ordersapi.OrdersRoute, ordersapi.OrdersRequest{}).Orders[0].ID.String()
	bo.awaitSame(shop)
	bo.visit("/")
	bo.awaitTrue("the copy of Home", fmt.Sprintf(`%s.includes(%q)`, lastHome, poll))
	bo.setWiFi(false)

	bo.reopen()
	opened := time.Now()
	send := func(label, answer string) {
		isEarly := time.Since(opened) < rollback.AskMax/2
		bo.press(label)
		if text := bo.text(); !strings.Contains(text, answer) && isEarly {
			t.Errorf("%q leads to:\n%s", label, text)
		} else if !strings.Contains(text, answer) {
			t.Logf("%q came after the node's check", label)
		}
	}
	bo.openFromPreview("/decisions/" + poll)
	bo.tap("Yes")
	send("Submit vote", "Your vote is saved on this phone")
	bo.screenshot("vote-not-sent")
	bo.visit("/orders/" + week)
	bo.fill(`[name="n:juice"]`, "3")
	send("Save basket", "Your basket is saved on this phone")
	bo.screenshot("basket-not-sent")

	bo.setWiFi(true)
	bo.restart()
	var votes []decideapi.Vote
	var baskets []ordersapi.OrderMember
	bo.eventually("the vote and the basket at the shop", func() bool {
		votes = ask(t, shop.Client(), decideapi.ProposalRoute, api.IDRequest{ID: poll}).Votes
		baskets = ask(t, shop.Client(), ordersapi.OrderRoute, ordersapi.OrderRequest{ID: week, Members: true}).Members
		return len(votes) > 0 && len(baskets) > 0
	})
	if len(votes) != 1 || votes[0].Option != "yes" || baskets[0].Charge != "3.00" {
		t.Errorf("the shop has the votes %+v and the baskets %+v", votes, baskets)
	}
	checkOtherFormsWait(bo)
	bo.awaitSame(shop)
}

// openFromPreview opens a page while the app starts, by a link in the copy of Home unless the node is ready first.
func (p *phone) openFromPreview(path string) {
	p.t.Helper()
	p.awaitTrue("the copy of Home, or Home", `!!`+preview+` || document.body.dataset.state === 'running'`)
	p.screenshot("starting")
	tapped := evaluate[bool](p.tab, fmt.Sprintf(`{tap() {
		const link = %s?.querySelector('a[href=%q]')
		if (document.body.dataset.state === 'running') return false
		if (!document.body.innerText.includes('Last updated')) throw new Error('the copy does not give its age')
		link.click()
		return true
	}}.tap()`, preview, path))
	p.awaitState("running")
	if !tapped {
		p.t.Log("the node was ready before the copy of Home could be tapped")
		p.visit(path)
	}
	p.awaitTrue("the page that was tapped", fmt.Sprintf(`page.location.pathname === %q`, path))
}

// checkOtherFormsWait posts a listing right after a start, which takes until the node's check has ended.
func checkOtherFormsWait(bo *phone) {
	bo.setWiFi(false)
	bo.restart()
	bo.visit("/offers/new")
	bo.fill("#title", "Plums")
	// A browser's driver may not answer while the frame is loading, so the shell watches by itself.
	bo.run(`globalThis.longestWait = 0, globalThis.notice = '', page.addEventListener('submit', () => {
		const sent = performance.now()
		setInterval(() => {
			if (!page.defaultView || !page.querySelector('#sync [data-transient]')) return
			longestWait = performance.now() - sent
			if (page.querySelector('.keep-open').offsetHeight > 0) notice = page.querySelector('.keep-open').innerText
		}, 100)
	})`)
	bo.press("Publish")
	bo.await("Plums")
	notice := evaluate[string](bo.tab, `notice`)
	if evaluate[bool](bo.tab, `longestWait > 5000`) && !strings.Contains(notice, "Keep Coop open") {
		bo.t.Errorf("a form has waited with the notice %q", notice)
	}
	bo.setWiFi(true)
}
