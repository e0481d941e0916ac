package decide

import (
	"html/template"

	"coop/crdt/rules/tally"
	"coop/ui/web/internal/kit"
)

// newPollPath is the page that opens a poll. The query parameter "for" names a purpose. The parameters "draft",
// "meeting" and "role" fill in its form.
const newPollPath = "/decisions/ask"

// The purposes that are not named after a type of poll.
const (
	forNominations = "nominations" // the first step of an election to a role
	forElection    = "election"    // the second step
)

// pollPurpose is something that a member wants to do. It determines the type of poll and the fields of the form.
type pollPurpose struct {
	Name        string
	Title, Hint template.HTML
}

// pollType returns the type of poll for the purpose. It is empty for an election, whose mandate may set it.
func (p pollPurpose) pollType() tally.Type {
	switch p.Name {
	case forNominations:
		return tally.TypeOptIn
	case forElection:
		return ""
	}
	return tally.Type(p.Name)
}

// pollPurposes returns the purposes in the order of the menu.
func pollPurposes(v kit.Translator) []pollPurpose {
	return []pollPurpose{
		{"simple", v.Say("Vote yes or no"), v.Say("The majority decides.")},
		{"consent", v.Say("Ask for consent"), v.Say("Go ahead unless someone has a reasoned objection.")},
		{"consensus", v.Say("Seek consensus"), v.Say("It passes with enough agreement, and anyone can block.")},
		{"gradients", v.Say("Measure agreement"), v.Say("Eight answers, from veto to endorsement.")},
		{"check", v.Say("Test the mood"), v.Say("Find out what people think, without deciding anything.")},
		{"time", v.Say("Find a date"), v.Say("Everyone says when they can come.")},
		{"approve", v.Say("Pick from a list"), v.Say("Everyone ticks the options they can accept.")},
		{"rank", v.Say("Find the best compromise"), v.Say("Everyone puts the options in order.")},
		{"score", v.Say("Rate options"), v.Say("Everyone gives each option a score.")},
		{"dot", v.Say("Set priorities"), v.Say("Everyone shares out a fixed number of dots.")},
		{forNominations, v.Say("Elect people"),
			v.Say("Fill a role such as the board. Members first say whether they stand, then everyone votes.")},
		{"elect", v.Say("Choose delegates"), v.Say("You name the candidates. The winners get no role in Coop.")},
		{"optin", v.Say("Ask who takes part"), v.Say("Collect sign-ups, with or without a limit.")},
		{"draw", v.Say("Draw lots"), v.Say("Choose people at random, in a way that anyone can check.")},
	}
}

// findPurpose returns the purpose with a name, or nil.
func findPurpose(v kit.Translator, name string) *pollPurpose {
	if name == forElection {
		return &pollPurpose{Name: name, Title: v.Say("Start the election"),
			Hint: v.Say("Everyone who stood during the nominations is a candidate.")}
	}
	for _, p := range pollPurposes(v) {
		if p.Name == name {
			return &p
		}
	}
	return nil
}
