package web

import (
	"context"

	"coop/crdt/reason"
	"coop/node/start"
)

// Upgrader is a [Computer] that can upgrade the data folders of an earlier format.
type Upgrader interface {
	// Upgrade upgrades the folder home, starts its node, and returns an address
	// that lets a browser in.
	Upgrade(ctx context.Context, home string, in start.UpgradeAs) (address string, err error)
}

// Upgrade says what upgrading a [Home] takes.
type Upgrade struct {
	First      string // the member who upgrades first
	Computer   string // the computer on which they do so
	Here       bool   // whether that is this folder; if not, it needs an invitation code
	NeedsWords bool   // whether the folder lacks the recovery phrase
}

func upgradeHome(v *visit) (string, error) {
	c, ok := v.s.computer.(Upgrader)
	if !ok {
		return "", reason.New("window/none")
	}
	in := start.UpgradeAs{Code: v.typed("code"), Words: v.typed("words"), Force: v.typed("force") != ""}
	address, err := c.Upgrade(v.Context(), v.PostFormValue("home"), in)
	if err != nil {
		return "", err
	}
	return v.forwardTo(address), nil
}
