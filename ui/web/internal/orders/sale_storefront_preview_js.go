package orders

import (
	"net/http"

	"coop/ui/web/internal/kit"
)

// servePreview does nothing, which keeps the public site's code out of the phone's download.
func servePreview(*kit.Server, *http.ServeMux) {}
