package decideapi

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/words"
)

type (
	// MeetingMinutes is the record of a meeting, worded in the reader's language.
	MeetingMinutes struct {
		Meeting  MeetingSummary `json:"meeting"`
		Heading  string         `json:"heading"`
		Notice   string         `json:"notice"` // says whether they are signed and confirmed
		Parts    []MinutesPart  `json:"parts"`
		Records  int            `json:"records"`  // how many records the evidence holds
		SHA256   string         `json:"sha256"`   // the hash of the evidence, in hexadecimal
		Markdown string         `json:"markdown"` // all of the above as one document

		Excerpt bool `json:"excerpt,omitempty"` // whether the audit file leaves out erasable text

		// the later results and the corrections, oldest first. Once the minutes are final, only these and the audit
		// file's figures change
		Addenda []MinutesPart `json:"addenda,omitempty"`
	}

	// MinutesPart is one section of a meeting's minutes.
	MinutesPart struct {
		Heading string         `json:"heading,omitempty"`
		Text    string         `json:"text,omitempty"` // what members wrote, in Markdown
		Facts   []MinutesFact  `json:"facts,omitempty"`
		Tables  []MinutesTable `json:"tables,omitempty"`
	}

	// MinutesFact is a labelled line of plain text.
	MinutesFact struct {
		Label string `json:"label"`
		Value string `json:"value"`
	}

	// MinutesTable is a table of plain text.
	MinutesTable struct {
		Head []string   `json:"head"`
		Rows [][]string `json:"rows"`
	}

	// MeetingEvidenceRequest selects the evidence that a copy of a meeting's minutes refers to.
	MeetingEvidenceRequest struct {
		ID      string `json:"id"`
		Records int    `json:"records,omitempty"` // the number of records that the copy states; all by default
		// whether it includes erasable text, as the files did whose hash release 0.3 printed
		Whole bool `json:"whole,omitempty"`
		// asks for the audit file, which has all of the co-op's records. Without it, the file has only the minutes
		AllRecords bool `json:"all_records,omitempty"`
	}
)

func getMeetingEvidence(pr *api.Presenter, q MeetingEvidenceRequest) (EvidenceResponse, error) {
	if !q.AllRecords {
		minutes, err := getMeetingMinutes(pr, api.IDRequest{ID: q.ID})
		return EvidenceResponse{[]byte(minutes.Markdown)}, err
	}
	m, err := decide.FindMeeting(pr.State, q.ID)
	if err != nil {
		return EvidenceResponse{}, err
	}
	held := pr.Coop.History().Len()
	if q.Records < 0 || q.Records > held {
		return EvidenceResponse{}, reason.New("meeting/records", held)
	}
	scope := auditScopeOfMeeting(pr, m)
	if q.Whole {
		scope.Excerpt = false
	}
	file, err := pr.AuditFile(scope, cmp.Or(q.Records, held))
	return EvidenceResponse{file}, err
}

// auditScopeOfMeeting describes a file without erasable text, whose subject is the call. Under older rules the text
// stays in, so that the file matches the hash on minutes that were printed under them.
func auditScopeOfMeeting(pr *api.Presenter, m meeting.Meeting) coop.EvidenceScope {
	return coop.EvidenceScope{Subject: AboutRecord + m.ID.String(), Excerpt: pr.State.People.Has(member.MeetingVotes)}
}

func getMeetingMinutes(pr *api.Presenter, q api.IDRequest) (MeetingMinutes, error) {
	m, err := decide.FindMeeting(pr.State, q.ID)
	if err != nil {
		return MeetingMinutes{}, err
	}
	sum, err := pr.AuditFileHash(auditScopeOfMeeting(pr, m))
	if err != nil {
		return MeetingMinutes{}, err
	}
	return writeMinutes(pr, q, sum)
}

// AuditedMinutes returns the minutes that an audit file proves, or nil if its subject is not a confirmed meeting.
func AuditedMinutes(report coop.Report, file []byte) *MeetingMinutes {
	id, ok := strings.CutPrefix(report.Subject, AboutRecord)
	if !ok {
		return nil
	}
	pr := CommittedPresenter(report.Coop, api.DefaultSpeaker)
	pr.Now = MedianTellerTime(pr.State, pr.Coop.History())
	sum := sha256.Sum256(file)
	if minutes, err := writeMinutes(pr, api.IDRequest{ID: id}, sum[:]); err == nil {
		return &minutes
	}
	return nil
}

// writeMinutes returns the minutes that name the audit file with the hash sum.
func writeMinutes(pr *api.Presenter, q api.IDRequest, sum []byte) (out MeetingMinutes, err error) {
	m, err := MeetingOutline(pr, q)
	if err != nil {
		return out, err
	}
	out = MeetingMinutes{
		Meeting: m.MeetingSummary, Heading: pr.Label(reason.New("meeting/minutes")) + ": " + m.Title,
		Notice: pr.Label(minutesStatus(m)), Records: pr.Coop.History().Len(), SHA256: hex.EncodeToString(sum),
		Excerpt: pr.State.People.Has(member.MeetingVotes),
	}
	var c minutesCopy
	if row, _ := pr.State.Meetings.Meetings.Get(m.ID); !row.Final {
		c = currentMinutes(pr, m)
	} else if c, err = signedMinutes(pr, row); err != nil {
		return out, err
	} else {
		out.Addenda = minutesAddenda(pr, m, c)
		if final := finalSince(pr, c, m); final != nil {
			out.Notice += ". " + pr.Label(final)
		}
	}
	out.Parts = slices.Clone(c.head)
	for _, p := range c.polls {
		out.Parts = append(out.Parts, p.part)
	}
	last := c.signatures
	last.Facts = slices.Clone(last.Facts)
	addMinutesFact(pr, &last, reason.New("meeting/label-records"), strconv.Itoa(out.Records))
	addMinutesFact(pr, &last, reason.New("meeting/label-hash"), out.SHA256)
	out.Parts = append(out.Parts, last)
	out.Markdown = Printout{out.Heading, out.Notice, slices.Concat(out.Parts, out.Addenda)}.Markdown()
	return out, nil
}

// currentMinutes returns the minutes as they are in the state that pr shows.
func currentMinutes(pr *api.Presenter, m Meeting) (c minutesCopy) {
	notes := MinutesPart{Heading: pr.Label(reason.New("meeting/notes")), Text: m.Text}
	if m.Unread != nil {
		notes.Text = m.Unread.Text
	}
	c.head = []MinutesPart{
		minutesHead(pr, m), minutesAttendance(pr, m), {Heading: pr.Label(reason.New("meeting/agenda")), Text: m.Agenda},
	}
	if notes.Text != m.Agenda {
		c.head = append(c.head, notes)
	}
	for _, poll := range m.Polls {
		c.polls = append(c.polls, copyPoll(pr, poll.ID))
	}
	c.signatures = minutesSignatures(pr, m)
	return c
}

func minutesStatus(m Meeting) *reason.Reason {
	switch {
	case m.Status == "cancelled":
		return reason.New("meeting/cancelled")
	case m.Status != "signed":
		return reason.New("meeting/minutes-draft")
	case !m.Committed:
		return reason.New("meeting/minutes-pending")
	}
	return reason.New("meeting/minutes-final")
}

// addMinutesFact adds a line to a part of the minutes, unless its value is empty.
func addMinutesFact(pr *api.Presenter, p *MinutesPart, label *reason.Reason, value string) {
	if value != "" {
		p.Facts = append(p.Facts, MinutesFact{pr.Label(label), value})
	}
}

// addMinutesSentence is like addMinutesFact for a message, which may be nil.
func addMinutesSentence(pr *api.Presenter, p *MinutesPart, label *reason.Reason, value *api.Localized) {
	if value != nil {
		addMinutesFact(pr, p, label, words.Capitalize(value.Text))
	}
}

// dateAndTime formats a time for a document that is kept, where "today" would soon be wrong.
func dateAndTime(pr *api.Presenter, at time.Time) string {
	at = at.Local()
	return pr.Language.SpellDate(at.Format(time.DateOnly)) + at.Format(" 15:04 MST")
}

func minutesHead(pr *api.Presenter, m Meeting) (p MinutesPart) {
	addMinutesFact(pr, &p, reason.New("meeting/label-coop"), pr.State.People.Name)
	addMinutesFact(pr, &p, reason.New("meeting/label-board"), m.Board)
	addMinutesFact(pr, &p, reason.New("meeting/label-date"), dateAndTime(pr, m.Start))
	if pr.State.People.Has(member.MeetingVotes) {
		addMinutesFact(pr, &p, reason.New("room/label-end"), dateAndTime(pr, m.End))
	}
	addMinutesFact(pr, &p, reason.New("meeting/label-place"), m.Place)
	addMinutesFact(pr, &p, reason.New("meeting/label-called"), m.Caller.Name+", "+dateAndTime(pr, m.Called))
	for _, c := range m.Changes {
		when := dateAndTime(pr, c.Time)
		if c.MovedFrom != nil {
			when = pr.Localize(reason.New("room/moved-from", when, dateAndTime(pr, *c.MovedFrom))).Text
		}
		addMinutesFact(pr, &p, reason.New("room/label-changed"), when)
	}
	addMinutesFact(pr, &p, reason.New("meeting/label-chair"), m.Chair.Name)
	addMinutesFact(pr, &p, reason.New("meeting/label-secretary"), m.Secretary.Name)
	return p
}

func minutesAttendance(pr *api.Presenter, m Meeting) MinutesPart {
	p := MinutesPart{Heading: pr.Label(reason.New("meeting/attendance"))}
	addMinutesFact(pr, &p, reason.New("meeting/label-present"), api.JoinNames(m.Present))
	addMinutesFact(pr, &p, reason.New("room/label-only-listed"), api.JoinNames(m.OnlyListed))
	addMinutesFact(pr, &p, reason.New("meeting/label-proxies"), joinProxies(pr, m.Represented))
	counted := pr.Localize(reason.New("meeting/counted", m.Counted, m.Members)).Text
	addMinutesFact(pr, &p, reason.New("meeting/label-counted"), counted)
	quorum := pr.Localize(reason.New("room/quorum-none"))
	if m.Quorum != nil {
		quorum = m.Quorum.Sentence
	}
	if pr.State.People.Has(member.MeetingVotes) {
		addMinutesSentence(pr, &p, reason.New("room/label-quorum"), quorum)
	}
	if m.List != nil {
		addMinutesFact(pr, &p, reason.New("room/label-scrutineers"), api.JoinNames(m.List.Signers))
	}
	return p
}

func joinProxies(pr *api.Presenter, proxies []ProxyVote) string {
	var all []string
	for _, p := range proxies {
		all = append(all, pr.Localize(reason.New("meeting/proxy", p.Holder.ID, p.Voter.ID)).Text)
	}
	return strings.Join(all, ", ")
}

// minutesMotion returns what a proposal asks for, and what it takes to pass.
func minutesMotion(pr *api.Presenter, poll Proposal) MinutesPart {
	p := MinutesPart{Heading: pr.Label(reason.New("meeting/poll")) + ": " + poll.Title, Text: poll.Text}
	if poll.Item != nil && poll.Item.Amends != nil {
		p.Heading = poll.DisplayTitle
	}
	addMinutesFact(pr, &p, reason.New("room/label-mover"), poll.Author.Name)
	if poll.Poll != nil && poll.Poll.Opposable {
		addMinutesFact(pr, &p, reason.New("room/label-seats"), strconv.Itoa(poll.Poll.Seats))
	}
	for _, e := range poll.Effects {
		if e.Kind == proposal.EffectByBoard && poll.Item != nil {
			addMinutesFact(pr, &p, reason.New("meeting/label-board"), poll.Decider.Board)
			continue
		}
		label := reason.New("meeting/label-effect")
		if poll.Status == string(proposal.StatusPassed) {
			label = reason.New("room/label-resolved")
		}
		addMinutesFact(pr, &p, label, e.Does.Text)
		addMinutesSentence(pr, &p, reason.New("meeting/label-failed"), e.Failed)
	}
	rule := poll.Result.Summary
	if !poll.Poll.Motion { // its summary addresses a voter
		rule = poll.Poll.Name
		if poll.Item != nil && poll.Item.Declared && poll.Type == string(tally.TypeApprove) {
			rule = pr.Localize(reason.New("room/rule-any"))
			if poll.Poll.Top > 0 {
				rule = pr.Localize(reason.New("room/rule-some", poll.Poll.Top))
			}
		}
	}
	addMinutesSentence(pr, &p, reason.New("room/label-majority"), rule)
	if poll.Item != nil && poll.Item.Declared {
		addMinutesSentence(pr, &p, reason.New("room/label-electorate"), poll.Item.LeftOut)
		if poll.Type == string(tally.TypeApprove) && poll.Poll.Top > 0 {
			addMinutesFact(pr, &p, reason.New("room/label-ticks"), strconv.Itoa(poll.Poll.Top))
		}
	}
	return p
}

// minutesItem adds how a meeting dealt with one of its items.
func minutesItem(pr *api.Presenter, p *MinutesPart, poll Proposal, item *AgendaItem) {
	if n := poll.Poll.Revision - 1; n > 0 {
		addMinutesFact(pr, p, reason.New("room/label-amendments"), strconv.Itoa(n))
	}
	addMinutesSentence(pr, p, reason.New("room/label-procedure"), item.Procedure)
	if item.Quorum != nil && item.SecondCall {
		addMinutesSentence(pr, p, reason.New("room/quorum-again"), item.Quorum.Sentence)
	} else if item.Quorum != nil {
		addMinutesSentence(pr, p, reason.New("room/label-quorum"), item.Quorum.Sentence)
	}
	addMinutesSentence(pr, p, reason.New("meeting/label-result"), item.Outcome)
	addMinutesSentence(pr, p, reason.New("meeting/label-status"), item.Next)
	minutesCount(pr, p, poll, item)
}

// minutesCount adds the figures of a count that its totals lack, and what became of a challenge.
func minutesCount(pr *api.Presenter, p *MinutesPart, poll Proposal, item *AgendaItem) {
	if item.InRoom && item.Count != nil {
		for _, total := range item.Count.RunOff {
			addMinutesFact(pr, p, reason.New("room/label-run-off"), total.Label+": "+strconv.Itoa(total.Votes))
		}
	}
	if poll.Poll.Opposable && poll.Result.Cast > 0 {
		addMinutesFact(pr, p, reason.New("room/label-cast"), strconv.Itoa(poll.ItemResult().Cast))
	}
	if item.Count != nil && item.Count.Blank+item.Count.Spoiled > 0 {
		addMinutesFact(pr, p, reason.New("room/label-blank"), strconv.Itoa(item.Count.Blank))
		addMinutesFact(pr, p, reason.New("room/label-spoiled"), strconv.Itoa(item.Count.Spoiled))
	}
	if item.Count != nil && !item.InRoom && item.DemandsToRefer > 0 {
		addMinutesFact(pr, p, reason.New("room/label-disputed"), joinTotals(item.Count.Totals))
	}
	if item.Count != nil && len(item.FromAbsent) > 0 {
		inApp := slices.Clone(item.Count.FromApp)
		for _, total := range item.FromAbsent {
			inApp = addTotal(inApp, total)
		}
		addMinutesFact(pr, p, reason.New("room/label-room-votes"), joinTotals(item.Count.Totals))
		addMinutesFact(pr, p, reason.New("room/label-app-votes"), joinTotals(inApp))
	}
	addMinutesFact(pr, p, reason.New("room/label-witnesses"), api.JoinNames(item.Witnesses))
	if item.InRoom && item.Count != nil && item.Count.Lot > 0 {
		addMinutesFact(pr, p, reason.New("room/label-lot"), strconv.FormatInt(item.Count.Lot, 10))
	}
}

func joinTotals(totals []RoomTotal) string {
	var all []string
	for _, total := range totals {
		all = append(all, total.Label+": "+strconv.Itoa(total.Votes))
	}
	return strings.Join(all, "; ")
}

func minutesPoll(pr *api.Presenter, poll Proposal) MinutesPart {
	p := minutesMotion(pr, poll)
	votes := votesTable(pr, poll)
	item := poll.Item
	if item == nil {
		addMinutesFact(pr, &p, reason.New("meeting/label-result"), minutesResult(pr, poll))
	} else {
		minutesItem(pr, &p, poll, item)
		for _, b := range item.ProxyBallots {
			who := joinProxies(pr, []ProxyVote{{Voter: b.Voter, Holder: b.Holder}})
			votes.Rows = append(votes.Rows, []string{who, b.Text})
		}
	}
	minutesPending(pr, &p, poll)
	addMinutesFact(pr, &p, reason.New("meeting/label-proxies"), joinProxies(pr, poll.Poll.Proxies))
	addMinutesFact(pr, &p, reason.New("room/label-id"), poll.ID.String())
	if item != nil && item.Stage == "lapsed" && poll.Poll.End != string(proposal.EndUnsigned) {
		return p
	}
	if !poll.Result.Sealed {
		p.Tables = []MinutesTable{totalsTable(pr, poll.ItemResult())}
	}
	if len(votes.Rows) > 0 && (item == nil || !item.InRoom || len(poll.Votes) > 0) {
		p.Tables = append(p.Tables, votes)
	}
	minutesStages(pr, &p, poll.Type, poll.ItemResult())
	return p
}

// minutesPending adds what trustees or tellers still have to do.
func minutesPending(pr *api.Presenter, p *MinutesPart, poll Proposal) {
	if poll.Secret != nil {
		addMinutesSentence(pr, p, reason.New("secrecy/label"), poll.Secret.Progress)
		addMinutesSentence(pr, p, reason.New("secrecy/label"), poll.Secret.Warning)
	}
	if !poll.Committed {
		addMinutesFact(pr, p, reason.New("meeting/label-status"), pr.Label(reason.New("meeting/poll-pending")))
	}
}

func minutesStages(pr *api.Presenter, p *MinutesPart, kind string, r Result) {
	if kind == string(tally.TypeElect) && r.Details != nil && len(r.Details.Stages) > 0 {
		addMinutesFact(pr, p, reason.New("meeting/label-quota"), r.Details.Quota)
		p.Tables = append(p.Tables, stageTables(pr, r)...)
	}
}

func minutesResult(pr *api.Presenter, p Proposal) string {
	switch status := proposal.Status(p.Status); {
	case status == proposal.StatusOpen:
		return pr.Label(reason.New("meeting/poll-open"))
	case status == proposal.StatusWithdrawn:
		return pr.Label(reason.New("meeting/poll-withdrawn"))
	case p.Result.Sentence != nil:
		return p.Result.Sentence.Text
	case status == proposal.StatusPassed:
		return pr.Label(reason.New("meeting/poll-passed"))
	}
	return pr.Label(reason.New("meeting/poll-rejected"))
}

func optionLabel(pr *api.Presenter, o OptionTotal) string {
	return cmp.Or(o.Label, pr.Language.Sentence(o.Name))
}

func totalsTable(pr *api.Presenter, r Result) MinutesTable {
	t := MinutesTable{Head: []string{pr.Label(reason.New("meeting/option")), pr.Label(reason.New("meeting/total"))}}
	for _, o := range r.Options {
		name := optionLabel(pr, o)
		if o.Withdrawn {
			name = pr.Localize(reason.New("meeting/stood-down", name)).Text
		}
		t.Rows = append(t.Rows, []string{name, strconv.Itoa(o.Votes)})
	}
	if r.None != nil {
		t.Rows = append(t.Rows, []string{pr.Label(reason.New("count/none")), strconv.Itoa(*r.None)})
	}
	return t
}

// votesTable lists the votes that count. For a board it adds the reasons, and a vote that came after the decision.
func votesTable(pr *api.Presenter, p Proposal) MinutesTable {
	byBoard := p.Decider != nil && p.Decider.Board != ""
	t := MinutesTable{Head: []string{pr.Label(reason.New("meeting/voter")), pr.Label(reason.New("meeting/ballot"))}}
	for _, vote := range p.Votes {
		text := pr.Language.Sentence(vote.Option)
		if vote.Ballot != nil {
			text = vote.Ballot.Text
		}
		if vote.Late {
			text = pr.Localize(reason.New("meeting/vote-late", text)).Text
		} else if vote.Recorded {
			text = pr.Localize(reason.New("meeting/vote-recorded", text)).Text
		}
		if byBoard && p.Item != nil && vote.Reason != "" {
			text += ": " + vote.Reason
		}
		if (!vote.Late || byBoard) && !vote.Replaced && (vote.Ballot == nil || !vote.Ballot.Lapsed) {
			t.Rows = append(t.Rows, []string{vote.Member.Name, text})
		}
	}
	return t
}

// stageTables returns one table for each stage of an election, so that any number of stages fits on paper.
func stageTables(pr *api.Presenter, r Result) (all []MinutesTable) {
	elected, excluded := map[int]bool{}, map[int]bool{} // by option number
	for _, s := range r.Details.Stages {
		t := MinutesTable{Head: []string{pr.Label(stageHeading(r, s)), pr.Label(reason.New("meeting/total"))}}
		excluded[s.From] = s.Action == string(tally.Exclusion)
		for _, n := range s.Elected {
			elected[n] = true
		}
		for i, o := range r.Options {
			name := optionLabel(pr, o)
			if elected[o.Number] {
				name += " (" + pr.Localize(reason.New("meeting/elected")).Text + ")"
			}
			if !excluded[o.Number] && !o.Withdrawn && !o.Rejected {
				t.Rows = append(t.Rows, []string{name, s.Votes[i]})
			}
		}
		t.Rows = append(t.Rows, []string{pr.Label(reason.New("meeting/non-transferable")), s.NonTransferable})
		all = append(all, t)
	}
	return all
}

// stageHeading says what happened at one stage of an election.
func stageHeading(r Result, s CountStage) *reason.Reason {
	var what *reason.Reason
	switch tally.Action(s.Action) {
	case tally.Surplus:
		what = reason.New("meeting/stage-surplus", s.Stage, r.Options[s.From-1].Label)
	case tally.Exclusion:
		what = reason.New("meeting/stage-exclusion", s.Stage, r.Options[s.From-1].Label)
	default:
		what = reason.New("meeting/stage-first", s.Stage)
	}
	if s.ByLot {
		return reason.New("meeting/stage-by-lot", what)
	}
	return what
}

func minutesSignatures(pr *api.Presenter, m Meeting) MinutesPart {
	p := MinutesPart{Heading: pr.Label(reason.New("meeting/signatures"))}
	for _, s := range m.Signatures {
		if !s.Outdated {
			signed := s.By.Name + ", " + dateAndTime(pr, s.Time) + ", " + s.Record.Short()
			addMinutesFact(pr, &p, reason.New("meeting/label-signed"), signed)
		}
	}
	if pr.State.People.Has(member.MeetingVotes) {
		addMinutesFact(pr, &p, reason.New("room/label-coop-id"), pr.State.People.Coop.String())
	}
	addMinutesFact(pr, &p, reason.New("meeting/label-id"), m.ID.String())
	return p
}
