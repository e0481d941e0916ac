//go:build !js

package orders

import (
	"net/http"
	"path"
	"sync/atomic"

	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
	"coop/ui/web/internal/kit"
)

const storefrontPreviewPath = "/storefront/preview"

// servePreview registers the preview of the public site. Each of its pages is built from the current state, and the
// photos and styles that follow come from that build.
func servePreview(s *kit.Server, mux *http.ServeMux) {
	var latest atomic.Pointer[storefront.Site]
	mux.HandleFunc("GET "+storefrontPreviewPath+"/", func(w http.ResponseWriter, req *http.Request) {
		r := s.NewRequest(w, req)
		if r.Backend == nil {
			s.NotFound(w, req)
			return
		}
		if kind := path.Ext(req.URL.Path); kind == "" || kind == ".html" || latest.Load() == nil {
			content, err := api.Call(req.Context(), r.Backend.Client, ordersapi.PublicSiteRoute, api.Nothing{})
			if err != nil {
				r.ShowError(allapi.Status{}, r.LocalizeError(err))
				return
			}
			latest.Store(storefront.Preview(content, r.Backend.Node.Photo))
		}
		http.StripPrefix(storefrontPreviewPath, latest.Load()).ServeHTTP(w, req)
	})
}
