package docs

import "embed"

// Help holds the index, the glossary and the members' guides. The rest would make a phone's download too large.
//
//go:embed README.md glossary.md trust.md members
var Help embed.FS
