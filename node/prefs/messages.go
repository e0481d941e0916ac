package prefs

import (
	"context"
	"slices"

	"coop/crdt/record"
	"coop/node/service/messages"
	"coop/node/view"
)

const readMarksName = "messages-read"

// ReadMessages marks the user's conversation with a person as read on this device.
func (p *Prefs) ReadMessages(ctx context.Context, who string) error {
	return p.do(ctx, func(v *view.View) error {
		with, err := v.FindPerson(who)
		if err != nil {
			return err
		}
		n, mark := messages.Unread(v, with.ID)
		if n == 0 {
			return nil
		}
		marks := slices.DeleteFunc(slices.Clone(p.readMarks), func(r view.ReadMark) bool { return r.With == with.ID })
		marks = append(marks[max(0, len(marks)-maxReadMarks+1):], mark)
		if err := p.store.SetSmall(readMarksName, record.Marshal(marks)); err != nil {
			return err
		}
		p.readMarks = marks
		p.changed()
		return nil
	})
}

// MuteMessages keeps a person's messages off Home and out of the reminders, or ends that. They are not told.
func (p *Prefs) MuteMessages(ctx context.Context, who string, mute bool) error {
	how := view.Normal
	if mute {
		how = view.Quiet
	}
	return p.hear(ctx, how, func(v *view.View) (record.ID, error) {
		with, err := view.FindMember(v.State, who)
		return messages.ConversationThread(with.ID), err
	})
}
