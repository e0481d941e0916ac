package api

import (
	"context"
	"net/http"
	"net/url"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
)

// BehalfHeader is the request header that names, percent-encoded, someone whom the user helps. Commands then act on
// that person's account, and queries answer as they would for that person.
const BehalfHeader = "Coop-On-Behalf-Of"

// OnBehalfOf returns a context whose requests carry [BehalfHeader]. owner is a name or an ID, or "" for the user.
func OnBehalfOf(ctx context.Context, owner string) context.Context {
	return node.OnBehalfOf(ctx, owner)
}

func setBehalfHeader(r *http.Request) {
	if owner := node.Behalf(r.Context()); owner != "" {
		r.Header.Set(BehalfHeader, url.PathEscape(owner))
	}
}

// withBehalf moves [BehalfHeader] into the request's context, where the node finds it.
func (s *Server) withBehalf(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		owner, err := url.PathUnescape(r.Header.Get(BehalfHeader))
		if err != nil {
			s.respond(w, nil, reason.New("request/field", BehalfHeader))
			return
		}
		h.ServeHTTP(w, r.WithContext(OnBehalfOf(r.Context(), owner)))
	})
}

// OnBehalfOfOwner returns a presenter for someone whom the user helps. On error it returns the user's own.
func (pr *Presenter) OnBehalfOfOwner(owner string) (_ *Presenter, err error) {
	theirs := *pr
	theirs.View, err = pr.OnBehalfOf(owner)
	return &theirs, err
}

// Acted names both people behind something that a helper did.
type Acted struct {
	Helper Who    `json:"helper"`
	For    Who    `json:"for"`
	Text   string `json:"text"` // both names, for display
}

// HelperName returns the helper's name, or "" if a is nil.
func (a *Acted) HelperName() string {
	if a == nil {
		return ""
	}
	return a.Helper.Name
}

// Acted returns who signed a record, payment, basket or sign-up for owner, or nil if owner did.
func (pr *Presenter) Acted(id, owner record.ID) *Acted {
	helper, ok := pr.State.People.Acted.Get(id)
	if !ok {
		return nil
	}
	return &Acted{pr.Who(helper), pr.Who(owner), pr.Localize(reason.New("helper/both", helper, owner)).Text}
}
