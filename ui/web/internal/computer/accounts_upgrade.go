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

func upgradeHome(v *kit.Request) (string, error) {
	c, _ := hostOf(v)
	if c.Upgrade == nil {
		return "", reason.New("window/none")
	}
	in := start.UpgradeAs{Code: v.Typed("code"), Words: v.Typed("words"), Force: v.Typed("force") != ""}
	address, err := c.Upgrade(v.Context(), v.PostFormValue("home"), in)
	if err != nil {
		return "", err
	}
	return forwardTo(v, address), nil
}
