package people

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// turnOnFromHome lets the invitation on screen be used from another network.
func turnOnFromHome(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.SetFromHomeR, api.SetFromHomeQ{On: true})
	return "", err
}

// makePoster shows the posted code as a poster. Anyone can photograph that, so it must not lead to the user's home.
func makePoster(v *kit.Visit) (string, error) {
	return kit.ShowAgain, v.Backend.Node.KeepInvitationLocal(v.Context(), v.Typed("code"))
}
