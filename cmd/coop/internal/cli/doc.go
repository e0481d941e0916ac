// Package cli is the kit that all commands are built with: the [Terminal], declarations such as [SignCmd] and
// [ListCmd], common flags, tables and errors. It has no command of its own, and imports no area.
package cli
