//go:build !js

package web

import (
	"net/http"
	"path"
	"sync/atomic"

	"coop/ui/api"
	"coop/ui/storefront"
)

const storefrontPreviewPath = "/storefront/preview"

// servePreview registers the preview of the public site. Each of its pages is built from the current state, and the
// photos and styles that follow come from that build.
func (s *Server) servePreview(mux *http.ServeMux) {
	var latest atomic.Pointer[storefront.Site]
	mux.HandleFunc("GET "+storefrontPreviewPath+"/", func(w http.ResponseWriter, r *http.Request) {
		v := s.newVisit(w, r)
		if v.backend == nil {
			s.notFound(w, r)
			return
		}
		if kind := path.Ext(r.URL.Path); kind == "" || kind == ".html" || latest.Load() == nil {
			content, err := api.Ask(r.Context(), v.backend.client, api.PublicSiteR, api.Nothing{})
			if err != nil {
				v.showError(api.Status{}, v.localizeError(err))
				return
			}
			latest.Store(storefront.Preview(content, v.backend.node.Photo))
		}
		http.StripPrefix(storefrontPreviewPath, latest.Load()).ServeHTTP(w, r)
	})
}
