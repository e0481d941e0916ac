// Package desk is the read view of a node: a snapshot of what it knows, and the queries that are derived from it.
//
// The node builds a [View] in its event loop for each query or command. The functions of this package then answer
// questions such as these:
//
//   - Which person or record does a typed name or ID prefix mean? See [FindMember] and [Labels].
//   - What should the user do, and what has happened? See [View.Tasks], [View.Checklist] and [View.Notifications].
//   - Can the tellers be reached, and what does an operation wait for? See [View.Reachable] and [View.WaitsFor].
//   - Should the tellers be changed? See [View.Advice].
//
// Tellers are the validators: the devices that confirm operations by committing them to a log, the minutes.
//
// The package does no I/O and reads no clock: the time is [View.Now]. It writes no sentences either. Its messages
// are [reason.Reason] codes, which ui/words turns into text.
//
// A query belongs here if it derives facts that commands, tasks or several responses need. Shaping and wording one
// response belongs to ui/api.
//
// A Desk is valid only during the call in which the node provides it, and is not safe for concurrent use. Callers
// may keep its State, which is immutable, but nothing that they obtained from its Coop.
package desk
