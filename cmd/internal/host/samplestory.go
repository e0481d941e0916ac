package host

import (
	"time"

	"coop/node/desk"
	"coop/node/start"
	"coop/node/wish"
)

// sampleStories has the week of each kind of sample, by the name of its founding template. Each leaves the visitor,
// Alex, with the co-op's main job to do and a proposal to vote on.
var sampleStories = map[string]func(*sampleBuilder){
	defaultSample: (*sampleBuilder).playFoodCoop,
	"worker":      (*sampleBuilder).playWorkerCoop,
	"time-bank":   (*sampleBuilder).playTimeBank,
	"network":     (*sampleBuilder).playNetwork,
}

const defaultSample = "food"

// The people in every sample. Like real names, theirs have spaces, accents and an apostrophe.
const (
	alexName   = "Alex Okafor"
	carmenName = "Carmen Núñez"
	boName     = "Bo O'Brien"
	dilekName  = "Dilek Meier-Weiß"
)

// found creates the co-op with three guests.
func (b *sampleBuilder) found(name, purpose string) (alex, carmen, bo, dilek *samplePerson) {
	alex = b.addPerson(b.host.founder(start.FoundAs{
		Name: name, As: alexName, Purpose: purpose, Device: sampleDevice, Template: b.template,
	}))
	bo = b.admit(boName) // the second person gets the second window
	return alex, b.admit(carmenName), bo, b.admit(dilekName)
}

// decideAlone opens a proposal and passes it, while Alex is the only member.
func (b *sampleBuilder) decideAlone(alex *samplePerson, w wish.Wish) {
	b.do(alex, wish.Vote{Proposal: b.do(alex, w), Option: "yes"})
}

// makeMembers promotes the guests. They accept payments automatically, because nobody may be at their screens.
func (b *sampleBuilder) makeMembers(alex *samplePerson, unit string, guests ...*samplePerson) {
	b.decideAlone(alex, wish.OpenProposal{
		Title:   b.text("Admit three new members", "Drei neue Mitglieder aufnehmen", "Admitir a tres miembros nuevos"),
		Effects: []string{"members:" + carmenName + "," + boName + "," + dilekName},
	})
	for _, p := range guests {
		b.do(p, wish.AcceptAlways{Max: "100", Unit: unit})
	}
}

// openBankAccount adds a bank account. Its IBAN is a well-known example.
func (b *sampleBuilder) openBankAccount(alex *samplePerson) {
	b.decideAlone(alex, wish.ProposeBankAccount{
		Name: b.text("Current account", "Girokonto", "Cuenta corriente"), IBAN: "DE89 3704 0044 0532 0130 00",
	})
}

// confirmBankEntries has p give the second signature to the entries that Alex made.
func (b *sampleBuilder) confirmBankEntries(p *samplePerson) {
	if b.err != nil {
		return
	}
	var w wish.ConfirmBankEntries
	b.err = p.node.Read(b.ctx, func(d *desk.Desk) {
		for s := range d.BankSignatures(desk.BankAccounts(d.State)[0].Account) {
			w.Entries = append(w.Entries, s.ID.String())
		}
	})
	b.do(p, w)
}

// debate opens a poll that Alex and Bo will decide, and starts a draft for them to edit.
func (b *sampleBuilder) debate(author, opponent *samplePerson, title, text, objection string) {
	b.poll = b.do(author, wish.OpenProposal{Title: title, Text: text, Closes: b.inDays(8, "18:00")})
	b.do(author, wish.Vote{Proposal: b.poll, Option: "yes"})
	b.do(opponent, wish.Vote{Proposal: b.poll, Option: "no", Reason: objection})
	b.draft = b.do(author, wish.DraftProposal{
		Title: b.text("Our anniversary party", "Unser Jubiläumsfest", "Nuestra fiesta de aniversario"),
		Text: b.text("Alex brings bread.\n\nCarmen brings music.\n\nBo brings chairs.",
			"Alex bringt Brot mit.\n\nCarmen sorgt für Musik.\n\nBo bringt Stühle mit.",
			"Alex trae pan.\n\nCarmen trae música.\n\nBo trae sillas."),
	})
}

// inDays returns a time of day, some days after the story's present, as commands read it.
func (b *sampleBuilder) inDays(days int, clock string) string {
	return b.host.Now().Local().AddDate(0, 0, days).Format(time.DateOnly) + " " + clock
}
