package web

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// newPollPage is the page that opens a poll. It has three steps: a menu of purposes, the form for one, and a preview.
type newPollPage struct {
	proposePage
	Groups   []purposeGroup
	Purpose  *pollPurpose // nil shows the menu
	MenuPath string

	Templates []api.PollTemplate
	presets   map[string]string // see [newPollPage.Preset]

	Meetings []api.MeetingSummary // those that a poll can still be part of
	Slots    []timeSlot           // the rows of a time poll's form
	Members  []api.Who            // the possible candidates
	Role     api.Role             // the role that the link to the form names, if any
	Command  wish.OpenProposal

	Kinds              []api.EffectKind // the changes that an option can have
	Added              []addedChange    // those that the options have
	Target, TargetName string           // the key and the name of the option that is getting one; see poll_changes.go
}

// timeSlot is one row of a time poll's form, as it was typed.
type timeSlot struct{ Day, Start, End string }

// emptyTimeSlots is how many empty rows a time poll's form starts with, and how many its button adds.
const emptyTimeSlots = 6

func showPollForm(v *api.View, r *visit) (pageResult, error) {
	query := r.URL.Query()
	p := newPollPage{
		Groups: r.purposeGroups(query), Purpose: r.findPurpose(query.Get("for")), MenuPath: pollFormPath("", query),
	}
	out := pageResult{file: "poll-new", title: "New proposal", style: "polls", data: &p}
	if !v.State.People.Has(member.Polls) {
		return pageResult{redirect: "/decisions/new"}, nil
	}
	p.query = query
	if err := p.fillTemplates(v); err != nil {
		return out, err
	}
	if err := p.fillDrafts(v, cmp.Or(r.typed("draft"), query.Get("draft"))); err != nil || p.Purpose == nil {
		return out, err
	}
	p.Kinds = optionEffectKinds(v, p.Purpose.pollType())
	switch do := r.typed("do"); {
	case do == "pick" && r.err == nil, do == "attach" && r.err != nil:
		return out, p.fillChangeForm(v, r)
	case (do == "look" || do == "open" || do == "attach") && r.err == nil:
		return out, p.fillPollPreview(v, r)
	}
	p.fillAddedChanges(v, r)
	return out, p.fillForm(v, r)
}

func (p *newPollPage) fillForm(v *api.View, r *visit) (err error) {
	p.Slots = r.timeSlots()
	empty := max(1, emptyTimeSlots-len(p.Slots))
	if r.typed("do") == "more" {
		empty = emptyTimeSlots + max(0, emptyTimeSlots-len(p.Slots))
	}
	p.Slots = append(p.Slots, make([]timeSlot, empty)...)
	if p.Purpose.Name == "elect" {
		p.Members, err = fullMembers(v)
	}
	roles, rolesErr := api.RolesR.Answer(v, api.Nothing{})
	p.Role.Name = r.query("role")
	if i := slices.IndexFunc(roles.Roles, func(role api.Role) bool { return role.Name == p.Role.Name }); i >= 0 {
		p.Role = roles.Roles[i]
	}
	var meetingsErr error
	p.Meetings, meetingsErr = openMeetings(v)
	return cmp.Or(err, rolesErr, meetingsErr)
}

// openMeetings returns the meetings that polls and proxies can still name.
func openMeetings(v *api.View) ([]api.MeetingSummary, error) {
	all, err := api.MeetingsR.Answer(v, api.MeetingsQ{})
	over := func(m api.MeetingSummary) bool { return !v.State.Proposals.Meetings.Has(m.ID) }
	return slices.DeleteFunc(all.Meetings, over), err
}

// Meeting returns the ID of the meeting that the link to the form names, or "".
func (p newPollPage) Meeting() string { return p.query.Get("meeting") }

func (p *newPollPage) fillPollPreview(v *api.View, r *visit) (err error) {
	if p.Command, err = r.pollCommand(); err != nil {
		return err
	}
	opening, err := v.Opening(p.Command)
	p.Opening, p.DraftChanged = &opening, r.typed("do") == "open"
	p.Typed = r.pollFields()
	return err
}

// DefaultSeats returns the number of seats that an election's form suggests.
func (p newPollPage) DefaultSeats() int {
	if p.Role.Mandate != nil {
		return p.Role.Mandate.Seats
	}
	return max(1, len(p.Role.Holders), p.Role.Seats)
}

// DefaultTop returns the highest score, or the number of dots, that the form suggests.
func (newPollPage) DefaultTop() int { return wish.DefaultTop }

// timeSlots returns the posted rows of a time poll's form that are not empty.
func (v *visit) timeSlots() (slots []timeSlot) {
	at := func(name string, row int) string {
		if row >= len(v.PostForm[name]) {
			return ""
		}
		return strings.TrimSpace(v.PostForm[name][row])
	}
	for row := range v.PostForm["day"] {
		if slot := (timeSlot{at("day", row), at("start", row), at("end", row)}); slot != (timeSlot{}) {
			slots = append(slots, slot)
		}
	}
	return slots
}

// checkSlotsHaveDays refuses a row of a time poll's form that has only a time.
func (v *visit) checkSlotsHaveDays() error {
	if i := slices.IndexFunc(v.timeSlots(), func(slot timeSlot) bool { return slot.Day == "" }); i >= 0 {
		return reason.New("option/no-day", i+1)
	}
	return nil
}

// pollOptions returns the options, times or candidates of the posted form.
func (v *visit) pollOptions() (all []wish.PollOption) {
	for _, line := range v.typedLines("options") {
		all = append(all, wish.PollOption{Text: line})
	}
	for _, slot := range v.timeSlots() {
		when := strings.TrimSuffix(slot.Day+" "+slot.Start+"-"+slot.End, "-")
		all = append(all, wish.PollOption{When: strings.TrimSpace(when)})
	}
	for _, id := range v.PostForm["candidate"] {
		all = append(all, wish.PollOption{Person: id})
	}
	return all
}

// pollCommand returns the command that the posted form describes.
func (v *visit) pollCommand() (w wish.OpenProposal, err error) {
	purpose := v.findPurpose(v.query("for"))
	if purpose == nil {
		return w, reason.New("request/field", "for")
	}
	w = wish.OpenProposal{
		Title: v.typed("title"), Text: v.typed("text"), Draft: v.typed("draft"), Type: string(purpose.pollType()),
		Options: v.pollOptions(), Role: strings.Join(strings.Fields(v.typed("role")), "-"), Until: v.typed("until"),
		Meeting: v.typed("meeting"), Closes: v.typed("closes"), Secret: v.typed("secret") != "",
	}
	switch {
	case purpose.Name != forNominations && purpose.Name != forElection:
	case w.Role == "":
		return w, reason.New("election/no-role")
	case w.Title != "":
	case purpose.Name == forNominations:
		w.Title = v.language.Say("Nominations: {0}", v.term(w.Role))
	default:
		w.Title = v.language.Say("Election: {0}", v.term(w.Role))
	}
	changes, err := v.postedChanges()
	errs := [...]error{3: err, 4: addChanges(w.Options, changes...), 5: v.checkSlotsHaveDays()}
	w.Seats, errs[0] = v.optionalNumber("seats")
	w.Top, errs[1] = v.optionalNumber("top")
	w.Days, errs[2] = v.optionalNumber("days")
	return w, cmp.Or(errs[:]...)
}

func previewPoll(v *visit) (string, error) { return v.review(v.pollCommand()) }

// openPoll opens the poll. If its draft has changed since the preview, it shows the preview again.
func openPoll(v *visit) (string, error) {
	w, err := v.pollCommand()
	if err != nil {
		return "", err
	}
	return v.openAsPreviewed(w)
}
