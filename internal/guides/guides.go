// Package guides holds the files of Help.
//
// Only a package in the folder docs can embed them, and other modules could import that one. It therefore exports
// nothing, and stores them here. Import coop/docs for that effect.
package guides

import "embed"

// Files is laid out like the folder docs.
var Files embed.FS
