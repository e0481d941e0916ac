package web

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node"
	"coop/ui/api"
	"coop/ui/words"
)

// Sampler is a [Computer] that can run a sample co-op for a visitor to explore.
type Sampler interface {
	// OpenSample returns an address that lets a browser into the sample co-op. If
	// there is none yet, it creates one with its text in the given language.
	OpenSample(ctx context.Context, language string) (address string, err error)
}

// TemplateSampler is a [Sampler] that has several kinds of sample.
type TemplateSampler interface {
	// OpenSampleOf is like [Sampler.OpenSample] for the kind of co-op that a founding
	// template describes. It replaces a sample of another kind. "" accepts any kind.
	OpenSampleOf(ctx context.Context, template, language string) (address string, err error)
}

// Sample is the [Computer] of the sample co-op's own pages.
type Sample interface {
	// RemoveSample deletes the sample co-op. It returns an address that lets a
	// browser back into the pages from which the sample was opened.
	RemoveSample(context.Context) (address string, err error)
}

// isSample reports whether the server shows the sample co-op.
func (s *Server) isSample() bool {
	_, ok := s.computer.(Sample)
	return ok
}

// closedInSample lists the API routes that would let the sample reach other
// people, or leave something outside its own folder.
var closedInSample = []string{api.InviteR.Path, api.RelayR.Path, api.BackupR.Path, api.ProtectR.Path}

// AttachSample is like [Server.Attach] for the node of the sample co-op, which
// cannot invite anyone. Call it before the first browser is let in.
func (s *Server) AttachSample(n *node.Node, process api.Process) {
	s.Attach(n, process)
	for v, in := range *s.backends.Load() {
		in.client = api.Direct(restrictSample(api.New(n, v.language, process), v.language))
	}
}

// restrictSample refuses the routes in closedInSample.
func restrictSample(next http.Handler, language *words.Language) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !slices.Contains(closedInSample, strings.TrimPrefix(r.URL.Path, api.Base)) {
			next.ServeHTTP(w, r)
			return
		}
		refusal := api.ErrorIn(reason.New("sample/unavailable"), words.Speaker{Language: language})
		w.WriteHeader(http.StatusConflict)
		_ = json.NewEncoder(w).Encode(map[string]*api.Error{"error": refusal}) // fails only if the caller has gone
	})
}

// sampleRoute is the page that describes, opens and removes the sample co-op.
var sampleRoute = page{path: "/sample", show: showSample, actions: actions{"open": openSample, "remove": removeSample}}

func showSample(*api.View, *visit) (pageResult, error) {
	return pageResult{file: "sample", title: "Sample co-op", style: "menus"}, nil
}

func openSample(v *visit) (address string, err error) {
	c, ok := v.s.computer.(Sampler)
	if !ok {
		return "", reason.New("window/none")
	}
	if kinds, ok := c.(TemplateSampler); ok && !v.s.isSample() { // a sample cannot wait for its own removal
		address, err = kinds.OpenSampleOf(v.Context(), v.typed("template"), v.language.Tag)
	} else {
		address, err = c.OpenSample(v.Context(), v.language.Tag)
	}
	if err != nil {
		return "", err
	}
	return v.forwardTo(v.withLanguage(address)), nil
}

func removeSample(v *visit) (string, error) {
	c, ok := v.s.computer.(Sample)
	if !ok {
		return "/", nil // a real co-op is never removed from here
	}
	address, err := c.RemoveSample(v.Context())
	if err != nil {
		return "", err
	}
	return v.forwardTo(address), nil
}
