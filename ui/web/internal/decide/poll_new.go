package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// newPollPage is the page that opens a poll. It shows the form for a purpose, and then a preview.
type newPollPage struct {
	proposePage
	Purpose *pollPurpose

	Meetings []decideapi.MeetingSummary // those that a poll can still be part of
	Slots    []timeSlot                 // the rows of a time poll's form
	Members  []api.Who                  // the possible candidates
	Role     decideapi.Role             // the role that the link to the form names, if any
	Command  decide.OpenProposal

	Kinds []decideapi.EffectKind // the changes that an option can have
	Added []addedChange          // those that the options have
	// the key and the name of the option that is getting one; see poll_changes.go
	Target, TargetName string
}

// timeSlot is one row of a time poll's form, as it was typed.
type timeSlot struct{ Day, Start, End string }

// emptyTimeSlots is how many empty rows a time poll's form starts with, and how many its button adds.
const emptyTimeSlots = 6

func showPollForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	query := r.URL.Query()
	p := newPollPage{Purpose: findPurpose(r.Translator, query.Get("for"))}
	if p.Purpose == nil {
		return showProposalForm(pr, r)
	}
	out := kit.Page{Template: "poll-new", Title: "New proposal", Style: "polls", Data: &p}
	p.query = query
	meeting, _ := decide.FindMeetingID(pr.View, p.Meeting()) // zero if there is none
	p.Decider.Preset = pr.State.Proposals.BoardOfMeeting(meeting)
	if err := p.fillPresets(pr); err != nil {
		return out, err
	}
	if err := p.fillStart(pr, r); err != nil {
		return out, err
	}
	p.Kinds = optionEffectKinds(pr, p.Purpose.pollType())
	switch do := r.Typed("do"); {
	case do == "pick" && r.Err == nil, do == "attach" && r.Err != nil:
		return out, p.fillChangeForm(pr, r)
	case (do == "look" || do == "open" || do == "attach") && r.Err == nil:
		return out, p.fillPollPreview(pr, r)
	}
	p.fillAddedChanges(pr, r)
	return out, p.fillForm(pr, r)
}

func (p *newPollPage) fillForm(pr *api.Presenter, r *kit.Request) (err error) {
	p.Slots = timeSlots(r)
	empty := max(1, emptyTimeSlots-len(p.Slots))
	if r.Typed("do") == "more" {
		empty = emptyTimeSlots + max(0, emptyTimeSlots-len(p.Slots))
	}
	p.Slots = append(p.Slots, make([]timeSlot, empty)...)
	if p.Purpose.Name == "elect" {
		p.Members, err = shared.FullMembers(pr)
	}
	roles, rolesErr := decideapi.RolesRoute.Answer(pr, api.Nothing{})
	p.Role.Name = r.Query("role")
	if i := slices.IndexFunc(roles.Roles, func(role decideapi.Role) bool { return role.Name == p.Role.Name }); i >= 0 {
		p.Role = roles.Roles[i]
	}
	var meetingsErr error
	p.Meetings, meetingsErr = openMeetings(pr)
	return cmp.Or(err, rolesErr, meetingsErr)
}

// openMeetings returns the meetings that polls and proxies can still name.
func openMeetings(pr *api.Presenter) ([]decideapi.MeetingSummary, error) {
	all, err := decideapi.MeetingsRoute.Answer(pr, decideapi.MeetingsRequest{})
	over := func(m decideapi.MeetingSummary) bool { return !pr.State.Proposals.Meetings.Has(m.ID) }
	return slices.DeleteFunc(all.Meetings, over), err
}

func (p *newPollPage) fillPollPreview(pr *api.Presenter, r *kit.Request) (err error) {
	if p.Command, err = pollCommand(r); err != nil {
		return err
	}
	opening, err := decideapi.PresentOpening(pr, p.Command)
	p.Opening, p.DraftChanged = &opening, r.Typed("do") == "open"
	p.Typed = pollFields(r)
	return err
}

// DefaultSeats returns the number of seats that an election's form suggests.
func (p newPollPage) DefaultSeats() int { return usualSeats(p.Role) }

// DefaultTop returns the highest score, or the number of dots, that the form suggests.
func (newPollPage) DefaultTop() int { return decide.DefaultTop }

// timeSlots returns the posted rows of a time poll's form that are not empty.
func timeSlots(r *kit.Request) (slots []timeSlot) {
	at := func(name string, row int) string {
		if row >= len(r.PostForm[name]) {
			return ""
		}
		return strings.TrimSpace(r.PostForm[name][row])
	}
	for row := range r.PostForm["day"] {
		if slot := (timeSlot{at("day", row), at("start", row), at("end", row)}); slot != (timeSlot{}) {
			slots = append(slots, slot)
		}
	}
	return slots
}

// checkSlotsHaveDays refuses a row of a time poll's form that has only a time.
func checkSlotsHaveDays(r *kit.Request) error {
	if i := slices.IndexFunc(timeSlots(r), func(slot timeSlot) bool { return slot.Day == "" }); i >= 0 {
		return reason.New("option/no-day", i+1)
	}
	return nil
}

// pollOptions returns the options, times or candidates of the posted form.
func pollOptions(r *kit.Request) (all []decide.PollOption) {
	for _, line := range r.TypedLines("options") {
		all = append(all, decide.PollOption{Text: line})
	}
	for _, slot := range timeSlots(r) {
		when := strings.TrimSuffix(slot.Day+" "+slot.Start+"-"+slot.End, "-")
		all = append(all, decide.PollOption{When: strings.TrimSpace(when)})
	}
	for _, id := range r.PostForm["candidate"] {
		all = append(all, decide.PollOption{Person: id})
	}
	return all
}

// pollCommand returns the command that the posted form describes.
func pollCommand(r *kit.Request) (cmd decide.OpenProposal, err error) {
	if r.Query("for") == "" {
		return proposalCommand(r)
	}
	purpose := findPurpose(r.Translator, r.Query("for"))
	if purpose == nil {
		return cmd, reason.New("request/field", "for")
	}
	cmd = decide.OpenProposal{
		Title: r.Typed("title"), Text: r.Typed("text"), Draft: r.Typed("draft"), Type: string(purpose.pollType()),
		Options: pollOptions(r), Role: strings.Join(strings.Fields(r.Typed("role")), "-"), Until: r.Typed("until"),
		Meeting: r.Typed("meeting"), Closes: r.Typed("closes"), Secret: r.Typed("secret") != "",
	}
	cmd.Stay = postedStay(r, cmd.Role)
	if purpose.pollType() == tally.TypeSimple {
		cmd.Rule = r.Typed("rule")
	}
	switch {
	case purpose.Name != forNominations && purpose.Name != forElection:
	case cmd.Role == "":
		return cmd, reason.New("election/no-role")
	case cmd.Title != "":
	case purpose.Name == forNominations:
		cmd.Title = r.Language.Say("Nominations: {0}", r.Term(cmd.Role))
	default:
		cmd.Title = r.Language.Say("Election: {0}", r.Term(cmd.Role))
	}
	changes, err := postedChanges(r)
	errs := [...]error{3: err, 4: addChanges(cmd.Options, changes...), 5: checkSlotsHaveDays(r)}
	cmd.Seats, errs[0] = r.OptionalNumber("seats")
	cmd.Top, errs[1] = r.OptionalNumber("top")
	cmd.Days, errs[2] = r.OptionalNumber("days")
	return cmd, cmp.Or(errs[:]...)
}

func previewPoll(r *kit.Request) (string, error) {
	if err := settleProposedDraft(r); err != nil {
		return kit.ShowAgain, err
	}
	return r.Review(pollCommand(r))
}

// openPoll opens the poll. If its draft has changed since the preview, it shows the preview again.
func openPoll(r *kit.Request) (string, error) {
	cmd, err := pollCommand(r)
	if err != nil {
		return "", err
	}
	return openAsPreviewed(r, cmd)
}
