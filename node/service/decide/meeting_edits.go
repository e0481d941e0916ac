package decide

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// notice is a meeting's notice as an edit states it.
type notice struct {
	Title      string
	Version    []record.ID
	Start, End int64
	Place      string

	Agenda string // the text of Version while that is not signed yet
}

func noticeIn(b meeting.MoveBody) notice {
	n := notice{Title: b.Title, Version: b.Version, Start: b.Start, End: b.End, Place: b.Place}
	if n.End == 0 {
		n.End = n.Start + meeting.UsualLength
	}
	return n
}

// NoticeEdits merges edits of a meeting's notice. Members rely on it, so a person must see the result first.
var NoticeEdits = edit.Declare(edit.Type[notice]{
	Name: "meeting", Kind: meeting.KindMove, Asks: true,
	Parts: []edit.Part[notice]{
		edit.Plain[notice]("Title", reason.New("edit/part-title")),
		edit.Shown(reason.New("edit/part-time"), func(_ *view.View, _ edit.Key, n notice) []*reason.Reason {
			return []*reason.Reason{n.period()}
		}, "Start", "End"),
		edit.Plain[notice]("Place", reason.New("edit/part-place")),
		edit.Shown(reason.New("edit/part-agenda"), showAgenda, "Version"),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[notice] {
		b := edit.BodyOf[meeting.MoveBody](act)
		n := noticeIn(b)
		n.Agenda, _ = act.Text.(string)
		return edit.One(edit.Key{In: b.Meeting}, n)
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (notice, bool) {
		b, ok := a.NoticeOf(key.In)
		return noticeIn(b), ok
	},
	Initial: func(v *view.View, key edit.Key) (notice, bool) {
		b, ok := callOf(v, key.In)
		first := meeting.MoveBody{Title: b.Title, Version: b.Version, Start: b.Start, End: b.End, Place: b.Place}
		return noticeIn(first), ok
	},
	Save: func(_ *command.Author, all []edit.Merged[notice]) ([]command.Unsigned, error) {
		n := all[0].Value
		return command.FieldRecord(meeting.KindMove, meeting.MoveBody{
			Meeting: all[0].Key.In, Title: n.Title, Version: n.Version, Start: n.Start, End: n.End, Place: n.Place,
		}), nil
	},
	Consequences: func(_ *view.View, present, n notice) []*reason.Reason {
		all := []*reason.Reason{reason.New("edit/new-notice", n.Title, n.period())}
		if n.Place != "" {
			all[0] = reason.New("edit/new-notice-at", n.Title, n.period(), n.Place)
		}
		if n.Start != present.Start {
			all = append(all, reason.New("edit/move-resets"))
		}
		return all
	},
	MayEdit: func(v *view.View, by member.Member, key edit.Key) bool {
		m, err := v.State.Meetings.FindOpen(key.In)
		return err == nil && len(m.Signatures) == 0 && m.MayMove(v.State.People, by)
	},
	Title: func(_ *view.View, _ edit.Key, n notice) *reason.Reason { return reason.New("edit/of-meeting", n.Title) },
})

func (n notice) period() *reason.Reason {
	return reason.New("edit/period", time.UnixMilli(n.Start), time.UnixMilli(n.End))
}

func showAgenda(v *view.View, key edit.Key, n notice) []*reason.Reason {
	m, _ := v.State.Meetings.Meetings.Get(key.In)
	if n.Agenda != "" {
		return edit.Lines(n.Agenda)
	}
	agenda, err := MeetingText(v, m.Doc, n.Version)
	if err != nil {
		return []*reason.Reason{reason.Of(err)}
	}
	return edit.Lines(agenda)
}

// callOf returns the body of the record that called a meeting.
func callOf(v *view.View, id record.ID) (b meeting.CallBody, ok bool) {
	ref, held := v.Coop.History().Find(id)
	if !held {
		return b, false
	}
	return view.DecodeFields[meeting.CallBody](v.Load(ref))
}

// OfficerEdits merges appointments of a meeting's chair and secretary.
var OfficerEdits = edit.Declare(edit.Type[meeting.AppointBody]{
	Name: "officers", Kind: meeting.KindAppoint,
	Parts: []edit.Part[meeting.AppointBody]{
		edit.Plain[meeting.AppointBody]("Chair", reason.New("edit/part-chair")),
		edit.Plain[meeting.AppointBody]("Secretary", reason.New("edit/part-secretary")),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[meeting.AppointBody] {
		b := edit.BodyOf[meeting.AppointBody](act)
		return edit.One(edit.Key{In: b.Meeting}, b)
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (meeting.AppointBody, bool) {
		m, ok := a.Meetings.Meetings.Get(key.In)
		return meeting.AppointBody{Meeting: m.ID, Chair: m.Chair, Secretary: m.Secretary}, ok
	},
	Initial: func(v *view.View, key edit.Key) (meeting.AppointBody, bool) {
		b, ok := callOf(v, key.In)
		return meeting.AppointBody{Meeting: key.In, Chair: b.Chair, Secretary: b.Secretary}, ok
	},
	Save: func(a *command.Author, all []edit.Merged[meeting.AppointBody]) ([]command.Unsigned, error) {
		b := all[0].Value
		return AppointOfficers{
			Meeting: b.Meeting.String(), Chair: b.Chair.String(), Secretary: b.Secretary.String(),
		}.Records(a)
	},
	MayEdit: func(v *view.View, by member.Member, key edit.Key) bool {
		m, err := v.State.Meetings.FindOpen(key.In)
		return err == nil && m.MayOrganise(v.State.People, by)
	},
	Title: func(v *view.View, key edit.Key, _ meeting.AppointBody) *reason.Reason {
		m, _ := v.State.Meetings.Meetings.Get(key.In)
		return reason.New("edit/of-meeting", m.Title)
	},
})
