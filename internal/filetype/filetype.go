// Package filetype has the media types of the files that Coop serves. Package mime asks the system, and the Windows
// registry can map styles and scripts to types that browsers refuse.
package filetype

import "path"

var byExtension = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".webmanifest": "application/manifest+json", ".json": "application/json", ".wasm": "application/wasm",
	".svg": "image/svg+xml", ".png": "image/png", ".woff2": "font/woff2", ".txt": "text/plain; charset=utf-8",
	".gz": "application/octet-stream", ".br": "application/octet-stream",
}

// Of returns the Content-Type for a file's name, or "" if Coop serves no such file.
func Of(name string) string { return byExtension[path.Ext(name)] }
