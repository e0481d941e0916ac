// Package outside reads what one co-op knows of its network: addresses, the delegates' reports, and copies of
// listings. These are conventions between programs, and no rule depends on them. See docs/protocol/between-coops.md.
package outside

import (
	"bytes"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/network"
	"coop/internal/parse"
)

const (
	codeLen  = 5
	coopLen  = len(record.ID{}) - codeLen
	alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
)

// An Address names an account in a co-op. It is that co-op's ID in the network, with the last bytes replaced by the
// account's [Code].
type Address record.ID

// Code returns the characters that stand for an account in other co-ops.
func Code(account record.ID) string {
	sum := ledger.DerivedID(account, "network/code", record.ID{})
	for i := range codeLen {
		sum[i] = alphabet[int(sum[i])%len(alphabet)]
	}
	return string(sum[:codeLen])
}

// At returns the address of a code in a member of the network.
func At(peer record.ID, code string) Address {
	copy(peer[coopLen:], code)
	return Address(peer)
}

// In reports whether a belongs to a member of the network.
func (a Address) In(peer record.ID) bool { return bytes.Equal(a[:coopLen], peer[:coopLen]) }

// Code returns the code in a, or "" if it is malformed.
func (a Address) Code() string { return tidyCode(string(a[coopLen:])) }

// misread maps the letters that no code has to the digits that they resemble.
var misread = strings.NewReplacer("O", "0", "I", "1", "L", "1", " ", "")

func tidyCode(typed string) string {
	if code := misread.Replace(strings.ToUpper(typed)); len(code) == codeLen && strings.Trim(code, alphabet) == "" {
		return code
	}
	return ""
}

// Owner returns the person or the treasury that has a code. It fails if several have it.
func Owner(a *coop.Acts, code string) (owner record.ID, ok bool) {
	n := 0
	try := func(id record.ID) {
		if Code(id) == code {
			owner, n = id, n+1
		}
	}
	try(a.People.Coop)
	for id := range a.People.Members.All() {
		try(id)
	}
	return owner, n == 1
}

// A Directory lists the members of a network.
type Directory []network.Peer

// Find returns the co-op of an address.
func (d Directory) Find(a Address) (network.Peer, bool) {
	if i := slices.IndexFunc(d, func(p network.Peer) bool { return a.In(p.ID) }); i >= 0 && a.Code() != "" {
		return d[i], true
	}
	return network.Peer{}, false
}

func (d Directory) named(typed string) (found Directory) {
	for _, p := range d {
		if !p.Gone && (listing.Fold(p.Name) == listing.Fold(typed) || parse.MatchesID(p.ID, typed)) {
			found = append(found, p)
		}
	}
	return found
}

// Name returns the name of an address's co-op, or the start of its ID if no name identifies it.
func (d Directory) Name(a Address) string {
	p, ok := d.Find(a)
	if !ok || slices.ContainsFunc(d.named(p.Name), func(o network.Peer) bool { return o.ID != p.ID }) {
		return record.ID(a).Short()
	}
	return p.Name
}

// Format returns an address as people write it, such as "Hill/7KQ2M".
func (d Directory) Format(a Address) string { return d.Name(a) + "/" + a.Code() }

// Parse reverses [Directory.Format] for a current member of the network.
func (d Directory) Parse(typed string) (Address, error) {
	name, code, _ := strings.Cut(typed, "/")
	name, code = strings.TrimSpace(name), tidyCode(code)
	switch found := d.named(name); {
	case code == "":
		return Address{}, reason.New("outside/address")
	case len(d) == 0:
		return Address{}, reason.New("outside/no-report")
	case len(found) == 1:
		return At(found[0].ID, code), nil
	}
	var names []string
	for _, p := range d {
		if !p.Gone {
			names = append(names, d.Name(At(p.ID, code)))
		}
	}
	return Address{}, reason.New("outside/no-coop", names)
}

// Rescale converts minor units from one number of decimals to another. It reports whether the result is exact and
// fits into one payment.
func Rescale(n int64, from, to uint32) (_ int64, exact bool) {
	for exact = true; from > to; from-- {
		n, exact = n/10, exact && n%10 == 0
	}
	for ; from < to && max(n, -n) <= ledger.MaxAmount; from++ {
		n *= 10
	}
	return n, exact && max(n, -n) <= ledger.MaxAmount
}
