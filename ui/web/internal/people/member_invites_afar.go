package people

import (
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// turnOnFromHome lets the invitation on screen be used from another network.
func turnOnFromHome(r *kit.Request) (string, error) {
	_, err := kit.Call(r, computerapi.SetFromHomeRoute, computerapi.SetFromHomeRequest{On: true})
	return "", err
}

// addPhoneAddress puts this computer's internet address into the invitation on screen.
func addPhoneAddress(r *kit.Request) (string, error) {
	return kit.ShowAgain, r.ReadView(func(pr *api.Presenter) error {
		addr, err := peopleapi.PhoneAddr(pr)
		if err != nil {
			return err
		}
		code, err := peopleapi.WithPhoneAddr(r.Typed("code"), addr)
		if err == nil {
			r.PostForm.Set("code", code)
		}
		return err
	})
}

// makePoster shows the posted code as a poster. Anyone can photograph that, so it must not lead to the user's home.
func makePoster(r *kit.Request) (string, error) {
	return kit.ShowAgain, r.Backend.Node.KeepInvitationLocal(r.Context(), r.Typed("code"))
}
