package compat

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// changes lists what the changelog takes from the last release. The tests allow no other difference.
var changes = struct {
	// flags are those that the last release's help shows.
	flags []string
	// codes are documented reason codes that are gone, and any that have another status.
	codes []string
	// routes are paths, or parameters as PATH?NAME.
	routes []string
	// otherFields are in no recorded answer, so a field of the same name must not be missing there. A schema's name
	// alone stands for all of it.
	otherFields []string
	// optional are fields that an answer always had, and that a new kind of row lacks.
	optional []string

	answerChanges
}{}

// answerChanges are the differences that show in recorded calls and answers.
type answerChanges struct {
	// spellings has the present name of each former one that a recorded call uses.
	spellings map[string]string
	// fields are named as SCHEMA.FIELD, by the OpenAPI reference of the last release that had them.
	fields []string
	// newTasks are the kinds that a status has gained.
	newTasks []string

	corrected []correction
	reworded  []rewording
}

// changesIn010 lists how the answers in the fixtures of 0.2 to 0.9 differ from those of release 0.10.
var changesIn010 = answerChanges{
	spellings: map[string]string{"--preview": "--dry-run"},
	fields: []string{
		"Status.to_vote", "Status.to_confirm", "Status.to_admit", "Status.to_settle", "Status.restart",
		"NetworkA.caution",
	},
	newTasks: []string{
		"departed-orders", "departure-undone", "end-access", "end-membership", "return-dues", "still-member",
		"fill-role", "phrase-elsewhere", "two-endorsements", "answer-booking", "billed-job", "close-jobs",
	},
	corrected: []correction{
		// The first period was closed early, and seven later payments are dated in it.
		{"/v2/report", `"turnover":"22.50","payments":8,`, `"turnover":"42.50","payments":15,`},
		{"/v2/report", `"turnover":"23.00","payments":10,"active":2`, `"turnover":"3.00","payments":3,"active":1`},
		// The table left out the vote that Eva cast for Max.
		{"/v2/meeting-minutes", `| no | 0 |\n| abstain | 0 |\n\n| Member`, `| no | 1 |\n| abstain | 0 |\n\n| Member`},
		{"/v2/meeting-minutes", `["no","0"],["abstain","0"]]},{"head"`, `["no","1"],["abstain","0"]]},{"head"`},
	},
	reworded: []rewording{
		{[]string{"tax/eva", "work/eva"}, "Owed by customers and suppliers", "Owed by suppliers and clients"},
	},
}

// oldRulesChanges has what differs only while a co-op must upgrade.
var oldRulesChanges = struct {
	tasks  []string // the kinds that a status leaves out, because they ask for new work
	offers []string // the fields that say what one can do next
	routes []string // those that had an empty answer, and now have that of the latest rules
}{
	tasks: []string{
		"agreement", "audit", "confirm-hours", "elect-board", "fill-basket", "final-balance", "limit",
		"meeting-sign", "outcome", "renew-helper", "room-sign", "settle-order", "time-zone", "wages",
	},
	offers: []string{"actions", "checklist", "may_change", "may_correct", "may_enter"},
	routes: []string{"/v2/private-register"},
}

// allowedChanges returns the differences from the answers that a lab's release gave.
func (l *lab) allowedChanges() answerChanges {
	if !l.isBefore010 {
		return changes.answerChanges
	}
	spellings := maps.Clone(changesIn010.spellings)
	maps.Copy(spellings, changes.spellings)
	return answerChanges{
		spellings: spellings,
		fields:    slices.Concat(changesIn010.fields, changes.fields),
		newTasks:  slices.Concat(changesIn010.newTasks, changes.newTasks),
		corrected: slices.Concat(changesIn010.corrected, changes.corrected),
		reworded:  slices.Concat(changesIn010.reworded, changes.reworded),
	}
}

// unreadableAck matches the wrong description that releases up to 0.9 gave of an acknowledgement.
var unreadableAck = regexp.MustCompile(`"code":\s*"record/unreadable",\s*"args":\s*\[\s*"ack"\s*\]`)

// A correction replaces a part of a route's answer that a release gave wrongly for [correctedHome].
type correction struct{ route, was, is string }

// A rewording replaces a heading in the answers of some homes.
type rewording struct {
	homes   []string
	was, is string
}

const correctedHome = "rules3/eva"

// correct returns a recorded answer with its corrections.
func (a answerChanges) correct(home, route, answer string) string {
	path, _, _ := strings.Cut(route, "?")
	for _, c := range a.corrected {
		if home == correctedHome && c.route == path {
			answer = strings.Replace(answer, c.was, c.is, 1)
		}
	}
	for _, r := range a.reworded {
		if slices.Contains(r.homes, home) {
			answer = strings.ReplaceAll(answer, r.was, r.is)
		}
	}
	return answer
}

// respell returns the arguments of a recorded call as they are spelled today.
func (a answerChanges) respell(args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		if present, ok := a.spellings[arg]; ok {
			args[i] = present
		}
	}
	return args
}

// isRemovedField reports whether the changelog removes a field of this name from some answer.
func (a answerChanges) isRemovedField(name string) bool {
	return slices.ContainsFunc(a.fields, func(field string) bool { return strings.HasSuffix(field, "."+name) })
}

// isRemovedFromReference reports whether the changelog removes what is at a path of the OpenAPI reference.
func isRemovedFromReference(path string) bool {
	for _, route := range changes.routes {
		for _, method := range []string{"get", "post"} {
			if path == ".paths."+strings.Replace(route, "?", "."+method+".parameters.", 1) {
				return true
			}
		}
	}
	inSchema := strings.NewReplacer(".components.schemas.", "", ".properties.", ".", ".required.", ".").Replace(path)
	if strings.Contains(path, ".required.") && slices.Contains(changes.optional, inSchema) {
		return true
	}
	return slices.Contains(changes.fields, inSchema) || slices.Contains(changes.otherFields, inSchema)
}
