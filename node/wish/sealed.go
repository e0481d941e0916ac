package wish

import (
	"coop/crdt/document"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
)

// seal returns the statement that creates a sealed text. A helper signs it in their own name.
func (a *Author) seal(to sealed.Address, text string) ([]Unsigned, error) {
	body, err := seal.Text(a.Coop, a.Device, to, text)
	if err != nil {
		return nil, err
	}
	return []Unsigned{{Kind: document.KindCreate, Body: body, inOwnName: true}}, nil
}
