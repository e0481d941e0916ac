// Package command turns what a member asks for into records to sign. Each command is a value that implements [Command],
// and the CLI, the JSON API and the web forms all produce the same values.
//
// [Author.Permitted] returns the [Unsigned] records of a command, or refuses it. It works only from a [view.View] and
// does no I/O. A refused command signs nothing. An [Author] needs the kinds of effect in order to read a proposal; see
// [coop/node/service.NewAuthor].
//
// Commands take input as people type it: a member by name or ID prefix, other items by ID prefix, and amounts in any
// form that [ReadAmount] accepts.
//
// The effects of proposals are described by [Effects], one table of typed fields. It drives the text syntax of
// [Author.ParseEffect], the named fields of a [Change], the help in [Effects.Kinds] and the forms of [Effects.Form].
//
// # Adding to it
//
// This package imports no subject, and holds only what the commands of several subjects need. To add a command, define
// a type with a Records method in its subject's package under node/service, and list it among the commands of its
// package under ui/api. The comments on the type and its fields become its description in the OpenAPI document.
//
// To add a kind of effect, write an [EffectSpec] in its subject's package, and list it in
// [coop/node/service.AllEffects].
package command
