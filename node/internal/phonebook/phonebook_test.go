package phonebook_test

import (
	"net/netip"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/internal/phonebook"
	"coop/sync/fromhome/phoneaddr"
)

var now = time.Date(2027, 1, 4, 12, 0, 0, 0, time.UTC)

// computer returns the computer with a number, at an address that ends in host.
func computer(number, host byte) phonebook.Computer {
	at := netip.AddrPortFrom(netip.AddrFrom4([4]byte{11, 0, number, host}), 4001)
	return phonebook.Computer{Device: record.Key{number}, Addr: phoneaddr.New(at, string('A'+rune(number)))}
}

// A storedBook counts its writes.
type storedBook struct {
	*phonebook.Book
	t      *testing.T
	saved  []byte
	writes int
}

func newBook(t *testing.T) *storedBook {
	b := &storedBook{t: t}
	b.reopen()
	b.check(b.Switch(true))
	return b
}

func (b *storedBook) reopen() {
	b.Book = phonebook.Open(b.saved, func(saved []byte) error {
		b.saved = saved
		b.writes++
		return nil
	})
}

func (b *storedBook) check(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *storedBook) learn(open ...phonebook.Computer) {
	b.check(b.Learn(phonebook.Answer{Open: open}, func(k record.Key) bool { return k != stranger.Device }, now))
}

// want checks the computers after a restart, the oldest first.
func (b *storedBook) want(want ...phonebook.Computer) {
	b.t.Helper()
	b.reopen()
	if got := b.Computers(); !slices.Equal(got, want) {
		b.t.Errorf("the book has %v, want %v", got, want)
	}
}

var ana, cy, stranger = computer(1, 1), computer(2, 1), computer(25, 1)

func TestAnswersRefreshAddressesAndKeepAbsentComputers(t *testing.T) {
	b := newBook(t)
	private := phonebook.Computer{Device: record.Key{3}, Addr: "/ip4/192.168.1.1/udp/53/webrtc-direct/p2p/D"}
	b.learn(ana, cy, stranger, private)
	b.want(cy, ana)
	writes := b.writes
	b.learn(cy, ana)
	if b.writes != writes {
		t.Error("an answer without news was written")
	}
	moved := computer(2, 9)
	b.learn(moved)
	b.want(ana, moved)
	b.check(b.Learn(phonebook.Answer{Off: []record.Key{ana.Device}}, nil, now))
	b.want(moved)
}

func TestBookIsBounded(t *testing.T) {
	b := newBook(t)
	var all []phonebook.Computer
	for i := range byte(2 * phonebook.MaxComputers) {
		all = append(all, computer(i+1, 1))
		b.learn(all[i])
	}
	b.want(all[phonebook.MaxComputers:]...)
}

func TestOffForgetsAndLearnsNothing(t *testing.T) {
	b := newBook(t)
	b.learn(ana)
	b.check(b.Switch(false))
	b.learn(cy)
	b.check(b.AddCode(member.Invite{Addrs: []string{cy.Addr}}, now))
	b.check(b.SetPoster([]string{cy.Addr}, now))
	b.check(b.Switch(true))
	if b.reopen(); len(b.Addrs()) > 0 {
		t.Errorf("the book has %q", b.Addrs())
	}
	if phonebook.Open([]byte(`{"on":true,"computers":1}`), nil).On() {
		t.Error("a damaged book is on")
	}
}

func TestRemovedAndOldComputersAreForgotten(t *testing.T) {
	b := newBook(t)
	b.check(b.AddCode(member.Invite{Addrs: []string{ana.Addr}}, now))
	b.learn(cy)
	isAna := func(k record.Key) bool { return k == ana.Device }
	b.check(b.Tidy(map[string]record.Key{phoneaddr.PeerID(ana.Addr): ana.Device}, isAna, now))
	b.want(cy)
	b.check(b.Tidy(nil, isAna, now.AddDate(0, 3, 0)))
	b.want()
}
