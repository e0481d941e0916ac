package main_test

import (
	"fmt"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/api/peopleapi"
)

// watchConnections makes the shell list its WebRTC connections in globalThis.connections. While globalThis.stalled is
// set, new ones never open.
const watchConnections = `(() => {
	const frames = HTMLIFrameElement.prototype, {get} = Object.getOwnPropertyDescriptor(frames, 'contentWindow')
	globalThis.connections = []
	Object.defineProperty(frames, 'contentWindow', {get() {
		const inner = get.call(this)
		if (this.getRootNode() === document) return inner // the frame that shows the pages
		return {RTCPeerConnection: class extends inner.RTCPeerConnection {
			constructor() { super(), connections.push(this) }
			setRemoteDescription(sdp) { return globalThis.stalled ? new Promise(() => {}) : super.setRemoteDescription(sdp) }
		}}
	}})
})()`

// returnToApp tells the shell that it was off screen for some time and is visible again.
func (p *phone) returnToApp(after time.Duration) {
	p.t.Helper()
	p.run(fmt.Sprintf(`(() => {
		const now = Date.now, show = hidden => {
			Object.defineProperty(document, 'hidden', {value: hidden, configurable: true})
			document.dispatchEvent(new Event('visibilitychange'))
		}
		Date.now = () => now() - %d
		show(true)
		Date.now = now
		show(false)
	})()`, after.Milliseconds()))
}

// TestPhoneReconnects returns to the app in several states, and after the shop's computer has moved.
func TestPhoneReconnects(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	shop, bo := newShop(t), newPhone(t, newAppHost(t))
	bo.join(shop, "Bo")
	bo.setInternet(false)
	syncs := func(title string) {
		t.Helper()
		shop.do(decide.OpenProposal{Title: title, Text: "Shall we buy this?"})
		bo.awaitSame(shop)
	}
	const open = `connections.some(c => c.connectionState === 'connected')`

	// After a long absence the pipe is replaced, and after a short one it is kept.
	bo.run(watchConnections)
	bo.returnToApp(time.Minute)
	bo.awaitTrue("a new pipe", open)
	syncs("Ladder")
	bo.run(`document.addEventListener('visibilitychange', () => {
		globalThis.kept = connections.some(c => c.signalingState !== 'closed')
	})`)
	if bo.returnToApp(time.Second); !evaluate[bool](bo.tab, `kept`) {
		t.Error("a short absence closed the pipe")
	}

	// Each return starts a new dial. The timers alone would take well over a minute for as many.
	bo.run(`globalThis.stalled = true`)
	bo.returnToApp(time.Minute)
	began := time.Now()
	for range 16 {
		bo.run(`connections = []`)
		bo.returnToApp(time.Second)
		bo.awaitTrue("another dial", `connections.length > 0`)
	}
	if took := time.Since(began); took > time.Minute {
		t.Errorf("returning to the app did not end the pause between dials: 16 took %v", took)
	}
	bo.run(`globalThis.stalled = false`)
	bo.returnToApp(time.Second)
	syncs("Wheelbarrow")

	// A newer poster gives the new address, which the phone then remembers.
	shop.move()
	bo.launch(shop.invite(peopleapi.InviteRequest{Uses: 20, Asks: true}))
	bo.await("only to find your co-op")
	bo.run(`page.querySelector('main form.box button').click()`) // by its label, "Connecting…" would match first
	bo.await("Connected to your co-op.")
	syncs("Apples")

	// The browser starts and dials with no network at all, and the Wi-Fi comes later.
	bo.kill()
	bo.setWiFi(false)
	bo.start()
	bo.launch("")
	bo.run(watchConnections)
	bo.returnToApp(time.Second)
	bo.awaitTrue("a dial without a network", `connections.some(c => c.remoteDescription)`)
	bo.setWiFi(true)
	syncs("Pears")
}
