package decide

import (
	"slices"

	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// showRoles lists the co-op's own roles and then the built-in ones, each with the next step of its election.
func showRoles(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	all, err := decideapi.RolesRoute.Answer(pr, api.Nothing{})
	own := slices.DeleteFunc(slices.Clone(all.Roles), func(r decideapi.Role) bool { return r.BuiltIn })
	builtIn := slices.DeleteFunc(all.Roles, func(r decideapi.Role) bool { return !r.BuiltIn })
	return kit.Page{Template: "roles", Title: "Roles", Data: append(own, builtIn...), Live: "roles"}, err
}
