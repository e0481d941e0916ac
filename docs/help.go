//go:build !js

package docs

import "embed"

// Help holds the index, the glossary, the guides and their pictures.
//
//go:embed README.md glossary.md trust.md members organizers admin pictures
var Help embed.FS
