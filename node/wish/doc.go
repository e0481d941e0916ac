// Package wish defines the commands that a member can give. Each command is a
// value that implements [Command], and the CLI, the JSON API and the web forms all
// produce the same values.
//
// [Author.Permitted] turns a command into statements, the unsigned bodies of
// records, or refuses it. It works only from a read view of the node (package
// desk) and does no I/O. A refused command signs nothing.
//
// Commands take input as people type it: a member by name or id prefix, other
// things by id prefix, and amounts in any form that [ReadAmount] accepts.
//
// To add a command, define a type with a Statements method and add it to the
// table in package ui/api. The comments on the type and its fields become its
// description in the OpenAPI document.
//
// The effects of proposals are described by one table of typed fields. It drives
// the text syntax of [OpenProposal.Effects], the named fields of a [Change], the
// help in [EffectKinds] and the forms of [EffectForm].
package wish
