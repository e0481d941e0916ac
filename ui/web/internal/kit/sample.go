package kit

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node"
	"coop/ui/api"
	"coop/ui/words"
)

// closedInSample lists the API routes that would let the sample reach other
// people, or leave something outside its own folder.
var closedInSample = []string{
	api.InviteR.Path, api.RelayR.Path, api.SetFromHomeR.Path, api.SetFolderR.Path, api.BackupR.Path,
	api.ProtectR.Path,
}

// AttachSample is like [Server.Attach] for the node of the sample co-op, which
// cannot invite anyone. Call it before the first browser is let in.
func (s *Server) AttachSample(n *node.Node, process api.Process) {
	s.Attach(n, process)
	for v, in := range *s.backends.Load() {
		in.Client = api.Direct(restrictSample(pageAPI(n, v.Language, process), v.Language))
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
