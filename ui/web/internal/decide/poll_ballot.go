package decide

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// A ballot's form has a field for each option, named by a prefix and the option's number. The exceptions are fixed
// answers and approvals, which are the values of the field "option".
const (
	markPrefix  = "mark-"  // a score, a number of dots, a rank that others may share, or an answer about a time
	placePrefix = "place-" // a candidate's place in the voter's order
)

// ballotRow is one option on a ballot.
type ballotRow struct {
	decideapi.PollOption
	Field  string
	Choice string // the value that approves the option
	Mark   string // what the voter typed or last cast, or ""
}

// BallotRows returns the options of the user's ballot. They are filled in as the user just sent them, or else as they
// were last cast.
func (d decisionPage) BallotRows(f kit.Frame) (rows []ballotRow) {
	cast, prefix := d.castMarks(), markPrefix
	if d.Type == string(tally.TypeElect) {
		prefix = placePrefix
	}
	for i, o := range d.Poll.Options {
		if o.Person != nil && d.Result.Options[i].Withdrawn {
			continue
		}
		number := strconv.Itoa(o.Number)
		row := ballotRow{PollOption: o, Field: prefix + number, Choice: "#" + number, Mark: cast[i]}
		if f.Form.Get("do") == "vote" {
			row.Mark = f.Form.Get(row.Field)
			if slices.Contains(f.Form["option"], row.Choice) {
				row.Mark = row.Choice
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// MarksNone reports whether the ballot that the user just sent, or else last cast, is for none of the candidates.
func (d decisionPage) MarksNone(f kit.Frame) bool {
	if f.Form.Get("do") == "vote" {
		return slices.Contains(f.Form["option"], "none")
	}
	return d.Mine.Ballot != nil && slices.Contains(d.Mine.Ballot.Choices, "none")
}

// castMarks returns the marks of the user's last ballot by the index of their option. In an approval poll or an
// election, the mark is the option's place on the ballot.
func (d decisionPage) castMarks() map[int]string {
	marks := map[int]string{}
	if d.Mine.Ballot == nil {
		return marks
	}
	for i, mark := range d.Mine.Ballot.Marks {
		if t := tally.Type(d.Type); t == tally.TypeElect || t == tally.TypeApprove {
			marks[mark] = strconv.Itoa(i + 1)
		} else {
			marks[i] = strconv.Itoa(mark)
		}
	}
	return marks
}

// Places returns the ranks that a ballot offers.
func (d decisionPage) Places() (places []string) {
	for i := range d.Poll.Options {
		places = append(places, strconv.Itoa(i+1))
	}
	return places
}

// NeedsReason reports whether one of the answers is valid only with a reason.
func (d decisionPage) NeedsReason() bool { return allowsBlocking(d.Result) }

// allowsBlocking reports whether one of a vote's answers is an objection, a block or a veto.
func allowsBlocking(r decideapi.Result) bool {
	blocks := func(o decideapi.OptionTotal) bool { return o.Stance == string(tally.Blocking) }
	return slices.ContainsFunc(r.Options, blocks)
}

// ballotChoices returns the choices of the posted ballot, in the syntax of [decide.CastBallot].
func ballotChoices(r *kit.Request) ([]string, error) {
	choices, byPlace := slices.Clone(r.PostForm["option"]), map[int]string{}
	for _, name := range slices.Sorted(maps.Keys(r.PostForm)) {
		if r.Typed(name) == "" {
			continue
		}
		if number, ok := strings.CutPrefix(name, markPrefix); ok {
			choices = append(choices, "#"+number+"="+r.Typed(name))
		} else if number, ok := strings.CutPrefix(name, placePrefix); ok {
			place, err := r.OptionalNumber(name)
			if err != nil {
				return nil, err
			}
			if byPlace[place] != "" {
				return nil, reason.New("choice/same-place", place)
			}
			byPlace[place] = "#" + number
		}
	}
	for _, place := range slices.Sorted(maps.Keys(byPlace)) {
		choices = append(choices, byPlace[place])
	}
	if len(choices) == 0 && r.Typed("opposable") != "" { // an empty ballot would oppose everyone
		return nil, reason.New("choice/unmarked")
	}
	return choices, nil
}

// castBallot casts the posted ballot, on the revision that the page showed.
func castBallot(r *kit.Request) (string, error) {
	cmd := decide.CastBallot{Proposal: r.PathValue("id"), Reason: r.Typed("reason")}
	var err error
	if cmd.Choices, err = ballotChoices(r); err != nil {
		return "", err
	}
	if cmd.Revision, err = r.OptionalNumber("revision"); err != nil {
		return "", err
	}
	_, _, err = r.DoOrKeep(cmd)
	return "#tally", err
}

// downloadBallots downloads the ballots of a ranked poll or an election as a BLT file.
func downloadBallots(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	id := api.IDRequest{ID: r.PathValue("id")}
	p, err := decideapi.ProposalRoute.Answer(pr, id)
	if err != nil {
		return kit.Page{}, err
	}
	file, err := decideapi.BallotFileRoute.Answer(pr, id)
	return kit.Page{Download: &kit.Download{Name: "ballots-" + p.ID.Short() + ".blt", Body: []byte(file.BLT)}}, err
}
