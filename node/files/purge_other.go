//go:build !js

package files

// Purge makes the contents of deleted and replaced files unrecoverable in a browser. On
// other systems, deleting a file is all that a program can do, and Purge does nothing.
func Purge() error { return nil }
