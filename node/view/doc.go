// Package view is the read view of a node: a snapshot of what it knows, and the queries that several subjects share.
//
// The node builds a [View] in its event loop for each query or command. A View is valid only during the call in which
// the node provides it, and is not safe for concurrent use. Callers may keep its State, which is immutable, but nothing
// that they obtained from its Coop.
//
// The package answers questions such as these:
//
//   - Which person or record does a typed name or ID prefix mean? See [FindMember] and [FindRow].
//   - How is a person named without being mistaken for another? See [Labels].
//   - For whom may the user act, and what may their pages show? See [View.OnBehalfOf] and [View.ForPages].
//   - What does a record do, and what does it mean for the user? See [View.Says] and [Notifier].
//
// It does no I/O of its own and reads no clock: the time is [View.Now]. It writes no sentences either. Its messages are
// [reason.Reason] codes, which ui/words turns into text.
//
// # Adding to it
//
// This package imports no subject, such as shifts or orders. Each has a package under node/service, whose queries are
// functions that take a *View. A subject joins the queries that span all subjects through a [Subject] value, which
// [coop/node/service.Subjects] lists. It keeps a result for one view with [Memo], and between views with [Derive].
//
// A declaration belongs here only if several subjects need it. One that prepares records belongs to node/command or to
// a subject, one that shapes or words a response to ui/api, and a rule on which all nodes must agree to crdt.
package view
