// Package allapi joins the areas of package [api] into a node's whole API. [New] returns its handler, and [Reference]
// lists its endpoints. A new area must be added to [Commands], and a new subject to the list behind [Tables].
//
// It also serves what draws on several areas: the status with the user's tasks, notifications, the calendar file, the
// full export, imported histories and the warnings about a command. [Audit] verifies an export without a node.
package allapi
