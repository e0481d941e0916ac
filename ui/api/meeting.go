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
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api/internal/mdfile"
)

type (
	// MeetingsRequest requests a page of meetings.
	MeetingsRequest struct {
		Page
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
		Unread     *Localized         `json:"unread,omitempty"` // why the agenda or the text cannot be shown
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
		Committed    bool       `json:"minuted"` // whether its notice, status and signatures are committed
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

func listMeetings(pr *Presenter, q MeetingsRequest) (out MeetingsResponse, err error) {
	latest := func(a, b meeting.Meeting) int { return cmp.Or(cmp.Compare(b.Start, a.Start), a.ID.Compare(b.ID)) }
	page, err := newPager(q.Page, latest, findIn(pr, decide.FindMeeting))
	if err != nil {
		return out, err
	}
	for m := range searchMeetings(pr, q.Search) {
		page.offer(m)
	}
	out.Meetings, out.Next = convertPage(page, pr.meetingSummary, func(row MeetingSummary) record.ID { return row.ID })
	return out, nil
}

func (pr *Presenter) meetingSummary(m meeting.Meeting) MeetingSummary {
	out := MeetingSummary{ID: m.ID, Title: m.Title, Start: *timeOf(m.Start), Place: m.Place, Status: "upcoming"}
	out.End, out.Board = *timeOf(decide.MeetingEnd(pr.View, m)), pr.State.Proposals.BoardOfMeeting(m.ID)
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

func getMeeting(pr *Presenter, q IDRequest) (Meeting, error) {
	return describeMeeting(pr, q, pr.proposal)
}

// MeetingOutline is like [MeetingRoute], but counts no votes. Its polls have only their title, type and stage,
// unless a count awaits its second signature.
func (pr *Presenter) MeetingOutline(q IDRequest) (Meeting, error) {
	return describeMeeting(pr, q, func(p proposal.Proposal) Proposal {
		poll := pr.State.Proposals.PollOf(p.ID)
		out := Proposal{ID: p.ID, Title: p.Title, Status: string(p.Status), Type: string(poll.Type)}
		committed, _ := pr.State.Committed.Proposals.Proposals.Get(p.ID)
		out.DisplayTitle, out.Committed = pr.DisplayTitle(p), committed.Status == p.Status
		out.Poll = &Poll{Motion: poll.Type.Motion(), End: string(poll.End)}
		out.Result.Sealed = pr.isSealed(poll)
		if item, ok := pr.State.Proposals.Items.Get(p.ID); ok {
			i := itemView{Presenter: pr, p: p, poll: poll, item: item}
			stage, _ := i.stage()
			out.Item = &AgendaItem{Stage: stage, Lapses: pr.State.Proposals.Lapses(pr.State.People, p)}
			out.Item.Unconfirmed = i.unconfirmed()
			out.Item.Amends = pr.decision(pr.State.Proposals.AmendedBy(p.ID))
			if len(item.Count.Waiting) > 0 {
				return pr.proposal(p)
			}
		}
		return out
	})
}

// ProposalTotals is like [ProposalRoute] without the list of votes and the discussion.
func (pr *Presenter) ProposalTotals(q IDRequest) (Proposal, error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return Proposal{}, err
	}
	return pr.proposalWithoutVotes(p), nil
}

func describeMeeting(pr *Presenter, q IDRequest, describe func(proposal.Proposal) Proposal) (Meeting, error) {
	m, err := decide.FindMeeting(pr.State, q.ID)
	if err != nil {
		return Meeting{}, err
	}
	committed, known := pr.State.Committed.Meetings.Meetings.Get(m.ID)
	out := Meeting{
		MeetingSummary: pr.meetingSummary(m), Caller: pr.who(m.Caller),
		Called:     time.UnixMilli(pr.recordTime(m.ID)).UTC(),
		NoticeDays: int(pr.State.People.Bylaws.Number(member.MeetingNotice)), Chair: pr.who(m.Chair),
		Secretary: pr.who(m.Secretary), Draft: m.Doc, Polls: []Proposal{}, Actions: meetingActions(pr, m),
		Committed: known && slices.Equal(record.Marshal(committed), record.Marshal(m)),
	}
	fillNotices(pr, &out, m)
	fillMeetingTexts(pr, &out, m)
	fillAttendance(pr, &out, m)
	out.Attachments, out.MayAttach = pr.papers(m.ID), pr.State.CheckAttach(pr.Me, m.ID) == nil
	for _, id := range pr.State.Proposals.Agenda(m.ID) {
		p, _ := pr.State.Proposals.Proposals.Get(id)
		out.Polls = append(out.Polls, describe(p))
	}
	out.Comments, out.MoreComments = pr.comments(m.ID)
	return out, nil
}

func fillNotices(pr *Presenter, out *Meeting, m meeting.Meeting) {
	a, _ := pr.State.Proposals.Assemblies.Get(m.ID)
	noticed := time.UnixMilli(pr.recordTime(cmp.Or(a.Advanced, m.ID))).UTC()
	for _, id := range pr.State.Proposals.PollsOfMeeting(m.ID) {
		if item := pr.State.Proposals.PollOf(id).Declared; item.Applies { // the bylaw may have been raised since
			out.NoticeDays = min(out.NoticeDays, int(item.NoticeDays))
		}
	}
	out.ShortNotice = m.Open() && out.Board == "" && out.Start.Before(noticed.AddDate(0, 0, out.NoticeDays))
	out.Delivery = pr.ownActDelivery(m.ID)
	for i := 1; i < len(a.Notices); i++ {
		id := a.Notices[i].Record
		out.Delivery = pr.ownActDelivery(id)
		change := MeetingChange{Record: id, Time: time.UnixMilli(pr.recordTime(id)).UTC()}
		if before := a.Notices[i-1].Start; before != a.Notices[i].Start {
			change.MovedFrom = timeOf(before)
		}
		out.Changes = append(out.Changes, change)
	}
}

func fillMeetingTexts(pr *Presenter, out *Meeting, m meeting.Meeting) {
	last, _ := m.Latest()
	current := last
	if !m.Final {
		current.Doc, current.Version = m.Doc, pr.Coop.Library().Version(m.Doc)
	}
	agenda, noAgenda := decide.MeetingText(pr.View, m.Doc, m.Agenda)
	text, noText := decide.MeetingText(pr.View, current.Doc, current.Version)
	out.Agenda, out.Text, out.Version = agenda, text, append([]record.ID{}, current.Version...)
	if err := cmp.Or(noAgenda, noText); err != nil {
		out.Unread = pr.localize(reason.Of(err))
	}
	out.Signatures = []MeetingSignature{}
	for _, s := range m.Signatures {
		signature := MeetingSignature{
			By: pr.who(s.By), Record: s.Record, Time: time.UnixMilli(pr.recordTime(s.Record)).UTC(),
			Outdated: !s.Agrees(current),
		}
		if signature.Outdated && m.Open() && noText == nil {
			signature.Since = pr.changesSince(s, text, current.Present)
		}
		out.Signatures = append(out.Signatures, signature)
	}
	describe := func(a meeting.Addendum) MeetingAddendum {
		signed := time.UnixMilli(pr.recordTime(a.Record)).UTC()
		return MeetingAddendum{a.Record, signed, mdfile.Visible(a.Text), pr.whos(a.Signers)}
	}
	all, _ := pr.State.Meetings.Addenda.Get(m.ID)
	out.Addenda, out.AddendaWaiting = appendEach(nil, all.Signed, describe), appendEach(nil, all.Waiting, describe)
}

func fillAttendance(pr *Presenter, out *Meeting, m meeting.Meeting) {
	present := decide.PresentAt(pr.View, m)
	out.Attendees = pr.whosByName(pr.State.Meetings.Attendees(m.ID))
	out.Proxies = pr.State.Proposals.ProxyLimit(pr.State.People, m.ID) > 0 && out.Board == ""
	if !m.Final {
		pr.Coop.CountAttendance(&m, present)
	}
	out.Present = pr.whosByName(present)
	out.Members = int(m.Members)
	out.Counted = int(m.Counted)
	fillRoom(pr, out, m, present)
	out.Represented = []ProxyVote{}
	for _, p := range m.Proxies {
		out.Represented = append(out.Represented, ProxyVote{Voter: pr.who(p.Member), Holder: pr.who(p.Holder)})
	}
}

func meetingActions(pr *Presenter, m meeting.Meeting) []string {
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
