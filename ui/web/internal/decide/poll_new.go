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
func timeSlots(v *kit.Request) (slots []timeSlot) {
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
func checkSlotsHaveDays(v *kit.Request) error {
	if i := slices.IndexFunc(timeSlots(v), func(slot timeSlot) bool { return slot.Day == "" }); i >= 0 {
		return reason.New("option/no-day", i+1)
	}
	return nil
}

// pollOptions returns the options, times or candidates of the posted form.
func pollOptions(v *kit.Request) (all []decide.PollOption) {
	for _, line := range v.TypedLines("options") {
		all = append(all, decide.PollOption{Text: line})
	}
	for _, slot := range timeSlots(v) {
		when := strings.TrimSuffix(slot.Day+" "+slot.Start+"-"+slot.End, "-")
		all = append(all, decide.PollOption{When: strings.TrimSpace(when)})
	}
	for _, id := range v.PostForm["candidate"] {
		all = append(all, decide.PollOption{Person: id})
	}
	return all
}

// pollCommand returns the command that the posted form describes.
func pollCommand(v *kit.Request) (cmd decide.OpenProposal, err error) {
	if v.Query("for") == "" {
		return proposalCommand(v)
	}
	purpose := findPurpose(v.Translator, v.Query("for"))
	if purpose == nil {
		return cmd, reason.New("request/field", "for")
	}
	cmd = decide.OpenProposal{
		Title: v.Typed("title"), Text: v.Typed("text"), Draft: v.Typed("draft"), Type: string(purpose.pollType()),
		Options: pollOptions(v), Role: strings.Join(strings.Fields(v.Typed("role")), "-"), Until: v.Typed("until"),
		Meeting: v.Typed("meeting"), Closes: v.Typed("closes"), Secret: v.Typed("secret") != "",
	}
	cmd.Stay = postedStay(v, cmd.Role)
	if purpose.pollType() == tally.TypeSimple {
		cmd.Rule = v.Typed("rule")
	}
	switch {
	case purpose.Name != forNominations && purpose.Name != forElection:
	case cmd.Role == "":
		return cmd, reason.New("election/no-role")
	case cmd.Title != "":
	case purpose.Name == forNominations:
		cmd.Title = v.Language.Say("Nominations: {0}", v.Term(cmd.Role))
	default:
		cmd.Title = v.Language.Say("Election: {0}", v.Term(cmd.Role))
	}
	changes, err := postedChanges(v)
	errs := [...]error{3: err, 4: addChanges(cmd.Options, changes...), 5: checkSlotsHaveDays(v)}
	cmd.Seats, errs[0] = v.OptionalNumber("seats")
	cmd.Top, errs[1] = v.OptionalNumber("top")
	cmd.Days, errs[2] = v.OptionalNumber("days")
	return cmd, cmp.Or(errs[:]...)
}

func previewPoll(v *kit.Request) (string, error) {
	if err := settleProposedDraft(v); err != nil {
		return kit.ShowAgain, err
	}
	return v.Review(pollCommand(v))
}

// openPoll opens the poll. If its draft has changed since the preview, it shows the preview again.
func openPoll(v *kit.Request) (string, error) {
	cmd, err := pollCommand(v)
	if err != nil {
		return "", err
	}
	return openAsPreviewed(v, cmd)
}
