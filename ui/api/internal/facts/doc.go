// Package facts derives facts from a [coop/node/desk.View] that only package api needs. They would be methods of the
// desk, but its exported names are permanent. Nothing here depends on a response type or on the reader's language.
package facts
