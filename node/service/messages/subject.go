package messages

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// TaskMessage says that one person has sent messages which the user has not read.
const TaskMessage view.TaskKind = "message"

// MessageSubject is the [view.Subject] of messages and private details.
var MessageSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskMessage, Find: messageTasks, BeforeUpgrade: true},
	},
	DescribeRecord: describeMessageRecord,
	Notify:         notifyOfMessage,
}

// maxMessageTasks bounds the senders who are listed as tasks. The others are only counted.
const maxMessageTasks = 20

// messageTasks has one task for each sender. Its sentence names nobody, because tasks become reminders.
func messageTasks(v *view.View) (list view.TaskList) {
	inbox := InboxOf(v)
	for _, with := range inbox.people {
		if n, mark := inbox.unread(v, with); n > 0 && v.Hears(ConversationThread(with)) != view.Quiet {
			list.AddUpTo(maxMessageTasks, view.Task{
				What: reason.New("task/message"), People: []record.ID{with},
				Dismiss: view.DismissKey(TaskMessage, mark.Last),
			})
		}
	}
	return list
}

// ReadMessageTasks returns the keys of the latest tasks that reading has ended, for [coop/node/service.Ignored].
func ReadMessageTasks(v *view.View) (keys []record.ID) {
	for _, mark := range v.ReadMarks[max(0, len(v.ReadMarks)-maxMessageTasks):] {
		keys = append(keys, view.DismissKey(TaskMessage, mark.Last))
	}
	return keys
}

func describeMessageRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != coop.KindDetails {
		return nil
	}
	if b, ok := view.DecodeFields[coop.DetailsBody](r); ok {
		return reason.New("details/says", b.Person)
	}
	return nil
}

func notifyOfMessage(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != coop.KindDetails || n.By == r.Me.ID || r.Own() != r.View {
		return
	}
	b, _ := view.DecodeFields[coop.DetailsBody](r.Load(ref))
	if _, rejected := r.State.Problem(n.ID); !rejected && b.Person == r.Me.ID {
		r.Notify(n, view.WhyYours, b.Person, reason.New("details/news", n.By))
	}
}
