package automerge

import (
	"cmp"
	"encoding/json"
	"io"
	"net/http"

	"coop/crdt/reason"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// The routes by which commands reach the bridge on the node's socket. They are no part of the public API.
var (
	ServeR  = api.Stream[api.Nothing, Address]{Path: "internal/automerge/serve"}
	StartR  = api.Upload[api.Nothing, Address]{Path: "internal/automerge/start"}
	StopR   = api.Upload[api.Nothing, Stopped]{Path: "internal/automerge/stop"}
	ExportR = api.Route[api.IDRequest, allapi.DocumentResponse]{Path: "internal/automerge/export"}
	ImportR = api.Upload[api.IDRequest, Imported]{Path: "internal/automerge/import"}
)

// Stopped is the answer of [StopR].
type Stopped struct {
	WasOn bool `json:"was_on"`
}

// Handler serves the bridge's routes, and passes other requests to next.
func (b *Bridge) Handler(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case api.Base + ServeR.Path:
			if b.hasKeeper() { // even if it has not begun to serve yet
				b.respond(w, r, nil, reason.New("automerge/running"))
				return
			}
			begun := false
			err := b.Serve(r.Context(), func(a Address) { begun = true; b.respond(w, r, a, nil) })
			if begun {
				b.report(err)
			} else if err != nil {
				b.respond(w, r, nil, err)
			}
		case api.Base + StartR.Path:
			at, err := b.Start()
			b.respond(w, r, at, err)
		case api.Base + StopR.Path:
			wasOn, err := b.Stop()
			b.respond(w, r, Stopped{WasOn: wasOn}, err)
		case api.Base + ExportR.Path:
			file, err := b.Export(r.Context(), r.URL.Query().Get("id"))
			b.respond(w, r, allapi.DocumentResponse{Automerge: file}, err)
		case api.Base + ImportR.Path:
			var out Imported
			file, err := io.ReadAll(io.LimitReader(r.Body, MaxInputBytes+1))
			if err == nil {
				out, err = b.Import(r.Context(), r.URL.Query().Get("id"), file)
			}
			b.respond(w, r, out, err)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// respond sends a result or an error in the form that [api.Client] reads.
func (b *Bridge) respond(w http.ResponseWriter, r *http.Request, out any, err error) {
	if err != nil {
		language := cmp.Or(api.TerminalLanguage(r.Header.Get(api.LanguageHeader)), words.English)
		speaker := words.Speaker{Language: language}
		said := api.ErrorIn(err, speaker)
		// adds names
		_ = b.cfg.Node.Read(r.Context(), func(v *view.View) { said = api.NewPresenter(v, speaker).Error(err) })
		out = map[string]*api.Error{"error": said}
		w.WriteHeader(http.StatusConflict)
	}
	if json.NewEncoder(w).Encode(out) == nil {
		_ = http.NewResponseController(w).Flush() // fails only if the command has ended
	}
}
