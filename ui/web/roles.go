package web

import (
	"slices"

	"coop/ui/api"
)

// electedRoles lists the co-op's own roles and then the built-in ones, each with the next step of its election.
func electedRoles(v *api.View, _ *visit) (shown, error) {
	all, err := api.RolesR.Answer(v, api.Nothing{})
	own := slices.DeleteFunc(slices.Clone(all.Roles), func(r api.Role) bool { return r.BuiltIn })
	builtIn := slices.DeleteFunc(all.Roles, func(r api.Role) bool { return !r.BuiltIn })
	return shown{file: "roles", title: "Roles", data: append(own, builtIn...), live: "roles"}, err
}
