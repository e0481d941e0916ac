// Package service lists the subjects of a node, and has the queries and commands that cross them.
//
// The kernels [view] and [command] know no subject. The node hands them [Subjects] as [view.View.Subjects], and
// [AllEffects] as [command.Author.Effects]; see [NewAuthor]. On those lists this package builds what Home shows:
// [Tasks], [Notifications], [Reminders], [Upcoming] and [ChecklistOf]. It also has search ([FindItems]), the parts of
// the menu ([HiddenParts]), the [Cautions] about a proposal, and the import from another program ([MoveIn]).
//
// # Subjects
//
// Each package below this one has the queries, tasks and commands of its subjects. A query is a function of a
// [view.View], and a command is a [command.Command]. The packages form a stack, and each may import only those before
// it: peers, tellers, messages, decide, people, accounts, debts, tax, payments, banking, books, work, payroll,
// networks, market, orders, billing, sales, years, computer.
//
// To add a subject, declare a [view.Subject] in its package and add it to [Subjects], whose order is that of the tasks
// on Home. If its proposals have effects, add their [command.EffectSpec] values to [AllEffects].
// docs/internals/new-subject.md lists what the other layers need.
//
// A new declaration belongs to the subject in which a reader would look for it. If it needs several subjects and is
// part of none, it belongs here. If several subjects need it and it needs none of them, it belongs to a kernel.
package service
