package computer

import (
	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/web/internal/kit"
)

// Upgrade says what upgrading a [Home] takes. See web.Upgrade for its fields.
type Upgrade struct {
	First      string
	Computer   string
	Here       bool
	NeedsWords bool
}

func upgradeHome(r *kit.Request) (string, error) {
	c, _ := hostOf(r)
	if c.Upgrade == nil {
		return "", reason.New("window/none")
	}
	in := start.UpgradeAs{Code: r.Typed("code"), Words: r.Typed("words"), Force: r.Typed("force") != ""}
	address, err := c.Upgrade(r.Context(), r.PostFormValue("home"), in)
	if err != nil {
		return "", err
	}
	return forwardTo(r, address), nil
}
