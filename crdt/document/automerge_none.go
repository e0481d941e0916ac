//go:build !cgo

package document

// HasAutomerge reports whether this build includes the Automerge library, which requires cgo.
const HasAutomerge = false

func (Steps) build() Built { panic("document: there is no Automerge") }

func (Page) build() []byte { panic("document: there is no Automerge") }
