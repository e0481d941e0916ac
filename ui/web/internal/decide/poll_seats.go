package decide

import (
	"cmp"
	"strings"

	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// usualSeats returns how many seats an election to a role fills unless its author says otherwise.
func usualSeats(role decideapi.Role) int {
	if role.Mandate != nil {
		return role.Mandate.Seats
	}
	return cmp.Or(role.Seats, len(role.Holders), 1)
}

// severalSeats returns the [usualSeats] of the roles that have more than one, by name.
func severalSeats(pr *api.Presenter) map[string]int {
	all, _ := decideapi.RolesRoute.Answer(pr, api.Nothing{}) // it cannot fail
	seats := map[string]int{}
	for _, role := range all.Roles {
		if n := usualSeats(role); n > 1 {
			seats[role.Name] = n
		}
	}
	return seats
}

// postedSeats returns the seats of a posted election. If that field is empty, they are those of the posted role.
func postedSeats(r *kit.Request) (int, error) {
	if seats, err := r.OptionalNumber("seats"); seats > 0 || err != nil {
		return seats, err
	}
	all, err := kit.Call(r, decideapi.RolesRoute, api.Nothing{})
	for _, role := range all.Roles {
		if strings.EqualFold(role.Name, r.Typed("role")) {
			return max(1, usualSeats(role)-len(postedStay(r, role.Name))), nil
		}
	}
	return 1, err
}

// sharedRoles returns the roles that have holders and several seats, of which an election can fill some.
func sharedRoles(pr *api.Presenter) (shared []decideapi.Role) {
	all, _ := decideapi.RolesRoute.Answer(pr, api.Nothing{})
	for _, role := range all.Roles {
		if len(role.Holders) > 0 && max(role.Seats, len(role.Holders)) > 1 {
			shared = append(shared, role)
		}
	}
	return shared
}

// postedStay returns the holders of a role who were ticked to keep their seats.
func postedStay(r *kit.Request, role string) []string {
	return r.PostForm["stay-"+decide.RoleName(role)]
}
