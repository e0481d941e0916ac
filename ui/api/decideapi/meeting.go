package decideapi

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/internal/ical"
	"coop/ui/api/internal/mdfile"
)

type (
	// MeetingsRequest requests a page of meetings.
	MeetingsRequest struct {
		api.Page
		Search string `json:"search,omitempty"` // words that must all be in its title, place or minutes
	}

	// MeetingsResponse is a page of meetings, latest start first.
	MeetingsResponse struct {
		Meetings []MeetingSummary `json:"meetings"`
		Next     string           `json:"next,omitempty"`
	}

	// MeetingSummary is a meeting as lists show it.
	MeetingSummary struct {
		ID     record.ID `json:"id"`
		Title  string    `json:"title"`
		Start  time.Time `json:"start"`
		Place  string    `json:"place,omitempty"`
		Status string    `json:"status"`          // upcoming, unsigned (it has begun), signed or cancelled
		End    time.Time `json:"end"`             // three hours after the start, unless the notice says otherwise
		Board  string    `json:"board,omitempty"` // the board that meets; absent for a meeting of the members
	}

	// Meeting is a meeting with everything that belongs to it.
	Meeting struct {
		MeetingSummary
		Caller      api.Who   `json:"caller"`
		Called      time.Time `json:"called"`                 // when notice was given, by the caller's clock
		NoticeDays  int       `json:"notice_days"`            // the notice that the bylaws ask for
		ShortNotice bool      `json:"short_notice,omitempty"` // whether an open meeting was called with less
		Chair       api.Who   `json:"chair"`
		Secretary   api.Who   `json:"secretary"`
		Agenda      string    `json:"agenda"` // in Markdown

		Draft      record.ID          `json:"draft"`            // the shared draft of the meeting minutes
		Text       string             `json:"text"`             // their signed text, or else the current one
		Version    []record.ID        `json:"version"`          // the version of that text
		Unread     *api.Localized     `json:"unread,omitempty"` // why the agenda or the text cannot be shown
		Signatures []MeetingSignature `json:"signatures"`

		Attendees   []api.Who   `json:"attendees"`   // those who recorded their own attendance
		Present     []api.Who   `json:"present"`     // the list that was signed last, or else the attendees
		Represented []ProxyVote `json:"represented"` // absent members whose proxy is held by someone present
		Members     int         `json:"members"`     // how many members can vote, or could when it was signed
		Counted     int         `json:"counted"`     // how many members are present or represented
		Proxies     bool        `json:"proxies"`     // whether the bylaws allow proxies
		// those whom the scrutineers listed as present, and whom the list that was signed last leaves out
		OnlyListed []api.Who `json:"only_listed,omitempty"`

		Polls        []Proposal    `json:"polls"`
		Comments     []api.Comment `json:"comments"`
		MoreComments int           `json:"more_comments,omitempty"`
		Committed    bool          `json:"minuted"` // whether its notice, status and signatures are committed
		// what the user can do: attend, withdraw, sign, appoint, cancel, move, correct or list (those present)
		Actions []string `json:"actions"`

		Attachments []booksapi.Attachment `json:"attachments,omitempty"`
		MayAttach   bool                  `json:"may_attach,omitempty"` // whether the user can attach files

		Changes      []MeetingChange  `json:"changes,omitempty"` // of its notice, oldest first
		Quorum       *MeetingQuorum   `json:"quorum,omitempty"`  // absent if the bylaws set none
		Scrutineers  []api.Who        `json:"scrutineers,omitempty"`
		List         *AttendanceList  `json:"list,omitempty"` // what two of them have signed
		ListsWaiting []AttendanceList `json:"lists_waiting,omitempty"`

		Addenda        []MeetingAddendum `json:"addenda,omitempty"`         // its minutes' corrections, oldest first
		AddendaWaiting []MeetingAddendum `json:"addenda_waiting,omitempty"` // those that have one signature

		Delivery api.Delivery `json:"delivery,omitzero"` // how far its latest notice has come, if the user gave it
	}

	// MeetingAddendum is a correction of final minutes.
	MeetingAddendum struct {
		Record  record.ID `json:"record"` // its latest signature
		Time    time.Time `json:"time"`
		Text    string    `json:"text"` // in Markdown
		Signers []api.Who `json:"signers"`
	}

	// MeetingChange is a new notice of a meeting.
	MeetingChange struct {
		Record    record.ID  `json:"record"`
		Time      time.Time  `json:"time"`                 // by its author's clock
		MovedFrom *time.Time `json:"moved_from,omitempty"` // the start before, if it changed
	}

	// MeetingSignature is the latest signature of the chair or the secretary.
	MeetingSignature struct {
		By       api.Who   `json:"by"`
		Record   record.ID `json:"record"`
		Time     time.Time `json:"time"`
		Outdated bool      `json:"outdated,omitempty"` // whether the text or the list has changed since

		Since *MinutesChanges `json:"since,omitempty"` // what has changed, while the minutes can still be signed
	}
)

func listMeetings(pr *api.Presenter, q MeetingsRequest) (out MeetingsResponse, err error) {
	latest := func(a, b meeting.Meeting) int { return cmp.Or(cmp.Compare(b.Start, a.Start), a.ID.Compare(b.ID)) }
	page, err := api.NewPager(q.Page, latest, api.FindIn(pr, decide.FindMeeting))
	if err != nil {
		return out, err
	}
	for m := range searchMeetings(pr, q.Search) {
		page.Offer(m)
	}
	out.Meetings, out.Next = api.ConvertPage(page, func(m meeting.Meeting) MeetingSummary {
		return presentMeetingSummary(pr, m)
	}, func(row MeetingSummary) record.ID { return row.ID })
	return out, nil
}

func presentMeetingSummary(pr *api.Presenter, m meeting.Meeting) MeetingSummary {
	out := MeetingSummary{
		ID: m.ID, Title: m.Title, Start: *api.OptionalTime(m.Start), Place: m.Place, Status: "upcoming",
	}
	out.End, out.Board = *api.OptionalTime(decide.MeetingEnd(pr.View, m)), pr.State.Proposals.BoardOfMeeting(m.ID)
	switch {
	case m.Cancelled:
		out.Status = "cancelled"
	case m.Final:
		out.Status = "signed"
	case pr.Now.UnixMilli() >= m.Start:
		out.Status = "unsigned"
	}
	return out
}

func getMeeting(pr *api.Presenter, q api.IDRequest) (Meeting, error) {
	return describeMeeting(pr, q, func(p proposal.Proposal) Proposal { return PresentProposal(pr, p) })
}

// MeetingOutline is like [MeetingRoute], but counts no votes. Its polls have only their title, type and stage,
// unless a count awaits its second signature.
func MeetingOutline(pr *api.Presenter, q api.IDRequest) (Meeting, error) {
	return describeMeeting(pr, q, func(p proposal.Proposal) Proposal {
		poll := pr.State.Proposals.PollOf(p.ID)
		out := Proposal{ID: p.ID, Title: p.Title, Status: string(p.Status), Type: string(poll.Type)}
		committed, _ := pr.State.Committed.Proposals.Proposals.Get(p.ID)
		out.DisplayTitle, out.Committed = pr.DisplayTitle(p), committed.Status == p.Status
		out.Poll = &Poll{Motion: poll.Type.Motion(), End: string(poll.End)}
		out.Result.Sealed = isSealed(pr, poll)
		if item, ok := pr.State.Proposals.Items.Get(p.ID); ok {
			i := itemView{Presenter: pr, p: p, poll: poll, item: item}
			stage, _ := i.stage()
			out.Item = &AgendaItem{Stage: stage, Lapses: pr.State.Proposals.Lapses(pr.State.People, p)}
			out.Item.Unconfirmed = i.unconfirmed()
			out.Item.Amends = pr.Decision(pr.State.Proposals.AmendedBy(p.ID))
			if len(item.Count.Waiting) > 0 {
				return PresentProposal(pr, p)
			}
		}
		return out
	})
}

func describeMeeting(pr *api.Presenter, q api.IDRequest, describe func(proposal.Proposal) Proposal) (Meeting, error) {
	m, err := decide.FindMeeting(pr.State, q.ID)
	if err != nil {
		return Meeting{}, err
	}
	committed, known := pr.State.Committed.Meetings.Meetings.Get(m.ID)
	out := Meeting{
		MeetingSummary: presentMeetingSummary(pr, m), Caller: pr.Who(m.Caller),
		Called:     time.UnixMilli(pr.RecordTime(m.ID)).UTC(),
		NoticeDays: int(pr.State.People.Bylaws.Number(member.MeetingNotice)), Chair: pr.Who(m.Chair),
		Secretary: pr.Who(m.Secretary), Draft: m.Doc, Polls: []Proposal{}, Actions: meetingActions(pr, m),
		Committed: known && slices.Equal(record.Marshal(committed), record.Marshal(m)),
	}
	fillNotices(pr, &out, m)
	fillMeetingTexts(pr, &out, m)
	fillAttendance(pr, &out, m)
	out.Attachments, out.MayAttach = booksapi.Papers(pr, m.ID), pr.State.CheckAttach(pr.Me, m.ID) == nil
	for _, id := range pr.State.Proposals.Agenda(m.ID) {
		p, _ := pr.State.Proposals.Proposals.Get(id)
		out.Polls = append(out.Polls, describe(p))
	}
	out.Comments, out.MoreComments = pr.Comments(m.ID)
	return out, nil
}

func fillNotices(pr *api.Presenter, out *Meeting, m meeting.Meeting) {
	a, _ := pr.State.Proposals.Assemblies.Get(m.ID)
	noticed := time.UnixMilli(pr.RecordTime(cmp.Or(a.Advanced, m.ID))).UTC()
	for _, id := range pr.State.Proposals.PollsOfMeeting(m.ID) {
		if item := pr.State.Proposals.PollOf(id).Declared; item.Applies { // the bylaw may have been raised since
			out.NoticeDays = min(out.NoticeDays, int(item.NoticeDays))
		}
	}
	out.ShortNotice = m.Open() && out.Board == "" && out.Start.Before(noticed.AddDate(0, 0, out.NoticeDays))
	out.Delivery = pr.OwnActDelivery(m.ID)
	for i := 1; i < len(a.Notices); i++ {
		id := a.Notices[i].Record
		out.Delivery = pr.OwnActDelivery(id)
		change := MeetingChange{Record: id, Time: time.UnixMilli(pr.RecordTime(id)).UTC()}
		if before := a.Notices[i-1].Start; before != a.Notices[i].Start {
			change.MovedFrom = api.OptionalTime(before)
		}
		out.Changes = append(out.Changes, change)
	}
}

func fillMeetingTexts(pr *api.Presenter, out *Meeting, m meeting.Meeting) {
	last, _ := m.Latest()
	current := last
	if !m.Final {
		current.Doc, current.Version = m.Doc, pr.Coop.Library().Version(m.Doc)
	}
	agenda, noAgenda := decide.MeetingText(pr.View, m.Doc, m.Agenda)
	text, noText := decide.MeetingText(pr.View, current.Doc, current.Version)
	out.Agenda, out.Text, out.Version = agenda, text, append([]record.ID{}, current.Version...)
	if err := cmp.Or(noAgenda, noText); err != nil {
		out.Unread = pr.Localize(reason.Of(err))
	}
	out.Signatures = []MeetingSignature{}
	for _, s := range m.Signatures {
		signature := MeetingSignature{
			By: pr.Who(s.By), Record: s.Record, Time: time.UnixMilli(pr.RecordTime(s.Record)).UTC(),
			Outdated: !s.Agrees(current),
		}
		if signature.Outdated && m.Open() && noText == nil {
			signature.Since = changesSince(pr, s, text, current.Present)
		}
		out.Signatures = append(out.Signatures, signature)
	}
	describe := func(a meeting.Addendum) MeetingAddendum {
		signed := time.UnixMilli(pr.RecordTime(a.Record)).UTC()
		return MeetingAddendum{a.Record, signed, mdfile.Visible(a.Text), pr.Whos(a.Signers)}
	}
	all, _ := pr.State.Meetings.Addenda.Get(m.ID)
	out.Addenda = api.AppendEach(nil, all.Signed, describe)
	out.AddendaWaiting = api.AppendEach(nil, all.Waiting, describe)
}

func fillAttendance(pr *api.Presenter, out *Meeting, m meeting.Meeting) {
	present := decide.PresentAt(pr.View, m)
	out.Attendees = pr.WhosByName(pr.State.Meetings.Attendees(m.ID))
	out.Proxies = pr.State.Proposals.ProxyLimit(pr.State.People, m.ID) > 0 && out.Board == ""
	if !m.Final {
		pr.Coop.CountAttendance(&m, present)
	}
	out.Present = pr.WhosByName(present)
	out.Members = int(m.Members)
	out.Counted = int(m.Counted)
	fillRoom(pr, out, m, present)
	if len(m.Signatures) > 0 && out.List != nil {
		out.OnlyListed = pr.WhosByName(slices.DeleteFunc(decide.ListedAt(pr.View, m), func(id record.ID) bool {
			_, found := slices.BinarySearchFunc(present, id, record.ID.Compare)
			return found
		}))
	}
	out.Represented = []ProxyVote{}
	for _, p := range m.Proxies {
		out.Represented = append(out.Represented, ProxyVote{Voter: pr.Who(p.Member), Holder: pr.Who(p.Holder)})
	}
}

func meetingActions(pr *api.Presenter, m meeting.Meeting) []string {
	actions := []string{}
	if m.MayCorrect(pr.State.People, pr.Me.ID) {
		return []string{"correct"}
	}
	if !m.Open() || pr.Me.ID == (record.ID{}) || pr.Me.MayWrite(meeting.KindAttend) != nil {
		return actions
	}
	attends, organises := pr.State.Meetings.Attends(m.ID, pr.Me.ID), m.MayOrganise(pr.State.People, pr.Me)
	people, polls := pr.State.People, pr.State.Proposals
	for action, allowed := range map[string]bool{
		"attend": !attends && decide.TakesAttendance(pr.View, m), "withdraw": attends,
		"sign":    m.Signs(pr.Me.ID) && pr.Now.UnixMilli() >= m.Start,
		"appoint": organises, "cancel": organises && len(m.Signatures) == 0 && !polls.WasHeld(m.ID),
		"move": m.MayMove(people, pr.Me) && len(m.Signatures) == 0,
		"list": decide.TakesAttendance(pr.View, m) && pr.Me.Holds(member.Scrutineer) &&
			polls.BoardOfMeeting(m.ID) == "",
	} {
		if allowed {
			actions = append(actions, action)
		}
	}
	slices.Sort(actions)
	return actions
}

// writeMeetingEvents writes the meetings. A new notice or a cancellation raises the sequence number.
func writeMeetingEvents(w *ical.Writer, pr *api.Presenter) {
	for m := range pr.State.Meetings.Newest() {
		start := time.UnixMilli(m.Start).UTC()
		if start.Before(w.Oldest()) {
			break
		}
		agenda, _ := decide.MeetingText(pr.View, m.Doc, m.Agenda) // the date is still useful without it
		more := []string{"DESCRIPTION:" + ical.Text(agenda), "LOCATION:" + ical.Text(m.Place)}
		a, _ := pr.State.Proposals.Assemblies.Get(m.ID)
		changes := max(0, len(a.Notices)-1)
		if m.Cancelled {
			more, changes = append(more, "STATUS:CANCELLED"), changes+1
		}
		more = append(more, "SEQUENCE:"+strconv.Itoa(changes), ical.Moment("DTEND", decide.MeetingEnd(pr.View, m)))
		w.Event("meeting", m.ID, "DTSTART:"+start.Format(ical.TimeFormat), m.Title, more...)
	}
}
