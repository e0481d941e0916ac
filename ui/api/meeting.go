package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
	"coop/ui/api/internal/mdfile"
)

type (
	// MeetingsQ requests a page of meetings.
	MeetingsQ struct {
		Page
		Search string `json:"search,omitempty"` // words that must all be in its title, place or minutes
	}

	// MeetingsA is a page of meetings, latest start first.
	MeetingsA struct {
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
		Caller      Who       `json:"caller"`
		Called      time.Time `json:"called"`                 // when notice was given, by the caller's clock
		NoticeDays  int       `json:"notice_days"`            // the notice that the bylaws ask for
		ShortNotice bool      `json:"short_notice,omitempty"` // whether an open meeting was called with less
		Chair       Who       `json:"chair"`
		Secretary   Who       `json:"secretary"`
		Agenda      string    `json:"agenda"` // in Markdown

		Draft      record.ID          `json:"draft"`            // the shared draft of the meeting minutes
		Text       string             `json:"text"`             // their signed text, or else the current one
		Version    []record.ID        `json:"version"`          // the version of that text
		Unread     *Said              `json:"unread,omitempty"` // why the agenda or the text cannot be shown
		Signatures []MeetingSignature `json:"signatures"`

		Attendees   []Who       `json:"attendees"`   // those who recorded their own attendance
		Present     []Who       `json:"present"`     // the list that was signed last, or else the attendees
		Represented []ProxyVote `json:"represented"` // absent members whose proxy is held by someone present
		Members     int         `json:"members"`     // how many members can vote, or could when it was signed
		Counted     int         `json:"counted"`     // how many members are present or represented
		Proxies     bool        `json:"proxies"`     // whether the bylaws allow proxies

		Polls        []Proposal `json:"polls"`
		Comments     []Comment  `json:"comments"`
		MoreComments int        `json:"more_comments,omitempty"`
		Minuted      bool       `json:"minuted"` // whether its notice, status and signatures are committed
		// what the user can do: attend, withdraw, sign, appoint, cancel, move, correct or list (those present)
		Actions []string `json:"actions"`

		Attachments []Attachment `json:"attachments,omitempty"`
		MayAttach   bool         `json:"may_attach,omitempty"` // whether the user can attach files

		Changes      []MeetingChange  `json:"changes,omitempty"` // of its notice, oldest first
		Quorum       *MeetingQuorum   `json:"quorum,omitempty"`  // absent if the bylaws set none
		Scrutineers  []Who            `json:"scrutineers,omitempty"`
		List         *AttendanceList  `json:"list,omitempty"` // what two of them have signed
		ListsWaiting []AttendanceList `json:"lists_waiting,omitempty"`

		Addenda        []MeetingAddendum `json:"addenda,omitempty"`         // its minutes' corrections, oldest first
		AddendaWaiting []MeetingAddendum `json:"addenda_waiting,omitempty"` // those that have one signature

		Delivery Delivery `json:"delivery,omitzero"` // how far its latest notice has come, if the user gave it
	}

	// MeetingAddendum is a correction of final minutes.
	MeetingAddendum struct {
		Record  record.ID `json:"record"` // its latest signature
		Time    time.Time `json:"time"`
		Text    string    `json:"text"` // in Markdown
		Signers []Who     `json:"signers"`
	}

	// MeetingChange is a new notice of a meeting.
	MeetingChange struct {
		Record    record.ID  `json:"record"`
		Time      time.Time  `json:"time"`                 // by its author's clock
		MovedFrom *time.Time `json:"moved_from,omitempty"` // the start before, if it changed
	}

	// MeetingSignature is the latest signature of the chair or the secretary.
	MeetingSignature struct {
		By       Who       `json:"by"`
		Record   record.ID `json:"record"`
		Time     time.Time `json:"time"`
		Outdated bool      `json:"outdated,omitempty"` // whether the text or the list has changed since

		Since *MinutesChanges `json:"since,omitempty"` // what has changed, while the minutes can still be signed
	}
)

func listMeetings(v *View, q MeetingsQ) (out MeetingsA, err error) {
	latest := func(a, b meeting.Meeting) int { return cmp.Or(cmp.Compare(b.Start, a.Start), a.ID.Compare(b.ID)) }
	page, err := newPager(q.Page, latest, findIn(v, desk.FindMeeting))
	if err != nil {
		return out, err
	}
	for m := range searchMeetings(v, q.Search) {
		page.offer(m)
	}
	out.Meetings, out.Next = convertPage(page, v.meetingSummary, func(row MeetingSummary) record.ID { return row.ID })
	return out, nil
}

func (v *View) meetingSummary(m meeting.Meeting) MeetingSummary {
	out := MeetingSummary{ID: m.ID, Title: m.Title, Start: *timeOf(m.Start), Place: m.Place, Status: "upcoming"}
	out.End, out.Board = *timeOf(v.MeetingEnd(m)), v.State.Proposals.BoardOfMeeting(m.ID)
	switch {
	case m.Cancelled:
		out.Status = "cancelled"
	case m.Final:
		out.Status = "signed"
	case v.Now.UnixMilli() >= m.Start:
		out.Status = "unsigned"
	}
	return out
}

func getMeeting(v *View, q IDQ) (Meeting, error) { return describeMeeting(v, q, v.proposal) }

// MeetingOutline is like [MeetingR], but counts no votes. Its polls have only their title, type and stage,
// unless a count awaits its second signature.
func (v *View) MeetingOutline(q IDQ) (Meeting, error) {
	return describeMeeting(v, q, func(p proposal.Proposal) Proposal {
		poll := v.State.Proposals.PollOf(p.ID)
		out := Proposal{ID: p.ID, Title: p.Title, Status: string(p.Status), Type: string(poll.Type)}
		committed, _ := v.State.Minuted.Proposals.Proposals.Get(p.ID)
		out.DisplayTitle, out.Minuted = v.DisplayTitle(p), committed.Status == p.Status
		out.Poll = &Poll{Motion: poll.Type.Motion(), End: string(poll.End)}
		out.Result.Sealed = v.isSealed(poll)
		if item, ok := v.State.Proposals.Items.Get(p.ID); ok {
			i := itemView{View: v, p: p, poll: poll, item: item}
			stage, _ := i.stage()
			out.Item = &AgendaItem{Stage: stage, Lapses: v.State.Proposals.Lapses(v.State.People, p)}
			out.Item.Unconfirmed = i.unconfirmed()
			out.Item.Amends = v.decision(v.State.Proposals.AmendedBy(p.ID))
			if len(item.Count.Waiting) > 0 {
				return v.proposal(p)
			}
		}
		return out
	})
}

// ProposalTotals is like [ProposalR] without the list of votes and the discussion.
func (v *View) ProposalTotals(q IDQ) (Proposal, error) {
	p, err := desk.FindProposal(v.State, q.ID)
	if err != nil {
		return Proposal{}, err
	}
	return v.proposalWithoutVotes(p), nil
}

func describeMeeting(v *View, q IDQ, describe func(proposal.Proposal) Proposal) (Meeting, error) {
	m, err := desk.FindMeeting(v.State, q.ID)
	if err != nil {
		return Meeting{}, err
	}
	committed, known := v.State.Minuted.Meetings.Meetings.Get(m.ID)
	out := Meeting{
		MeetingSummary: v.meetingSummary(m), Caller: v.who(m.Caller), Called: time.UnixMilli(v.recordTime(m.ID)).UTC(),
		NoticeDays: int(v.State.People.Bylaws.Number(member.MeetingNotice)), Chair: v.who(m.Chair),
		Secretary: v.who(m.Secretary), Draft: m.Doc, Polls: []Proposal{}, Actions: meetingActions(v, m),
		Minuted: known && slices.Equal(record.Marshal(committed), record.Marshal(m)),
	}
	fillNotices(v, &out, m)
	fillMeetingTexts(v, &out, m)
	fillAttendance(v, &out, m)
	out.Attachments, out.MayAttach = v.papers(m.ID), v.State.CheckAttach(v.Me, m.ID) == nil
	for _, id := range v.State.Proposals.Agenda(m.ID) {
		p, _ := v.State.Proposals.Proposals.Get(id)
		out.Polls = append(out.Polls, describe(p))
	}
	out.Comments, out.MoreComments = v.comments(m.ID)
	return out, nil
}

func fillNotices(v *View, out *Meeting, m meeting.Meeting) {
	a, _ := v.State.Proposals.Assemblies.Get(m.ID)
	noticed := time.UnixMilli(v.recordTime(cmp.Or(a.Advanced, m.ID))).UTC()
	for _, id := range v.State.Proposals.PollsOfMeeting(m.ID) {
		if item := v.State.Proposals.PollOf(id).Declared; item.Applies { // the bylaw may have been raised since
			out.NoticeDays = min(out.NoticeDays, int(item.NoticeDays))
		}
	}
	out.ShortNotice = m.Open() && out.Board == "" && out.Start.Before(noticed.AddDate(0, 0, out.NoticeDays))
	out.Delivery = v.ownActDelivery(m.ID)
	for i := 1; i < len(a.Notices); i++ {
		id := a.Notices[i].Record
		out.Delivery = v.ownActDelivery(id)
		change := MeetingChange{Record: id, Time: time.UnixMilli(v.recordTime(id)).UTC()}
		if before := a.Notices[i-1].Start; before != a.Notices[i].Start {
			change.MovedFrom = timeOf(before)
		}
		out.Changes = append(out.Changes, change)
	}
}

func fillMeetingTexts(v *View, out *Meeting, m meeting.Meeting) {
	last, _ := m.Latest()
	current := last
	if !m.Final {
		current.Doc, current.Version = m.Doc, v.Coop.Library().Version(m.Doc)
	}
	agenda, noAgenda := v.MeetingText(m.Doc, m.Agenda)
	text, noText := v.MeetingText(current.Doc, current.Version)
	out.Agenda, out.Text, out.Version = agenda, text, append([]record.ID{}, current.Version...)
	if err := cmp.Or(noAgenda, noText); err != nil {
		out.Unread = v.localize(reason.Of(err))
	}
	out.Signatures = []MeetingSignature{}
	for _, s := range m.Signatures {
		signature := MeetingSignature{
			By: v.who(s.By), Record: s.Record, Time: time.UnixMilli(v.recordTime(s.Record)).UTC(),
			Outdated: !s.Agrees(current),
		}
		if signature.Outdated && m.Open() && noText == nil {
			signature.Since = v.changesSince(s, text, current.Present)
		}
		out.Signatures = append(out.Signatures, signature)
	}
	describe := func(a meeting.Addendum) MeetingAddendum {
		signed := time.UnixMilli(v.recordTime(a.Record)).UTC()
		return MeetingAddendum{a.Record, signed, mdfile.Visible(a.Text), v.whos(a.Signers)}
	}
	all, _ := v.State.Meetings.Addenda.Get(m.ID)
	out.Addenda, out.AddendaWaiting = appendEach(nil, all.Signed, describe), appendEach(nil, all.Waiting, describe)
}

func fillAttendance(v *View, out *Meeting, m meeting.Meeting) {
	present := v.PresentAt(m)
	out.Attendees = v.whosByName(v.State.Meetings.Attendees(m.ID))
	out.Proxies = v.State.Proposals.ProxyLimit(v.State.People, m.ID) > 0 && out.Board == ""
	if !m.Final {
		v.Coop.CountAttendance(&m, present)
	}
	out.Present = v.whosByName(present)
	out.Members = int(m.Members)
	out.Counted = int(m.Counted)
	fillRoom(v, out, m, present)
	out.Represented = []ProxyVote{}
	for _, p := range m.Proxies {
		out.Represented = append(out.Represented, ProxyVote{Voter: v.who(p.Member), Holder: v.who(p.Holder)})
	}
}

func meetingActions(v *View, m meeting.Meeting) []string {
	actions := []string{}
	if m.MayCorrect(v.State.People, v.Me.ID) {
		return []string{"correct"}
	}
	if !m.Open() || v.Me.ID == (record.ID{}) || v.Me.MayWrite(meeting.KindAttend) != nil {
		return actions
	}
	attends, organises := v.State.Meetings.Attends(m.ID, v.Me.ID), m.MayOrganise(v.State.People, v.Me)
	people, polls := v.State.People, v.State.Proposals
	for action, allowed := range map[string]bool{
		"attend": !attends && v.TakesAttendance(m), "withdraw": attends,
		"sign":    m.Signs(v.Me.ID) && v.Now.UnixMilli() >= m.Start,
		"appoint": organises, "cancel": organises && len(m.Signatures) == 0 && !polls.WasHeld(m.ID),
		"move": m.MayMove(people, v.Me) && len(m.Signatures) == 0,
		"list": v.TakesAttendance(m) && v.Me.Holds(member.Scrutineer) && polls.BoardOfMeeting(m.ID) == "",
	} {
		if allowed {
			actions = append(actions, action)
		}
	}
	slices.Sort(actions)
	return actions
}
