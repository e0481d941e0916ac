package main_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
)

// appendTo adds code to one of the app's scripts, and makes the service worker expect the result.
func (h *appHost) appendTo(name, code string) {
	h.change(func() {
		hash := func() []byte { return fmt.Appendf(nil, "%x", sha256.Sum256(h.files[name])) }
		before := hash()
		h.files[name] = slices.Concat(h.files[name], []byte(code))
		h.files["service-worker.js"] = bytes.Replace(h.files["service-worker.js"], before, hash(), 1)
	})
}

// databaseFaults runs in the node's worker. When the channel "faults" names a fault, the next connection to IndexedDB
// that writes has it from then on. The worker answers "armed", and later "struck".
const databaseFaults = `
const faults = new BroadcastChannel('faults'), {transaction} = IDBDatabase.prototype
let nextFault
faults.onmessage = ({data}) => { nextFault = data, faults.postMessage('armed') }
IDBDatabase.prototype.transaction = function (store, mode, options) {
	if (nextFault && mode === 'readwrite') this.fault = nextFault, nextFault = null, faults.postMessage('struck')
	if (this.fault === 'closed') this.close()
	const txn = transaction.call(this, store, mode, options)
	if (!this.fault) return txn
	if (this.fault !== 'silent commit') queueMicrotask(() => txn.abort())
	Object.defineProperty(txn, 'error', {value: new DOMException('Connection lost', 'UnknownError')})
	if (this.fault !== 'error') Object.defineProperties(txn, {oncomplete: {set() {}}, onabort: {set() {}}})
	return txn
}`

// loseConnections publishes a listing during each way in which a connection to IndexedDB can die. The next restart
// checks that all were stored.
func (s *storageTest) loseConnections() {
	p := s.phone
	p.run(`(self.faults = new BroadcastChannel('faults')).onmessage = ({data}) => self.fault = data`)
	for _, fault := range []string{"closed", "error", "silent commit", "silent abort"} {
		p.run(fmt.Sprintf(`self.fault = '', faults.postMessage(%q)`, fault))
		p.awaitTrue("the worker's answer", `fault !== ''`)
		made, err := p.client().Do(s.t.Context(), newOffer("Quinces", fault))
		if err != nil {
			s.t.Fatalf("with the fault %q: %v", fault, err)
		}
		s.acknowledged[made.ID] = true
		p.awaitTrue("the fault", `fault === 'struck'`)
	}
	s.expectAgreement()
}
