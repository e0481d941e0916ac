//go:build !js

package docs

import "embed"

// help holds the index, the glossary, the guides and their pictures.
//
//go:embed README.md glossary.md trust.md members organizers admin pictures
var help embed.FS
