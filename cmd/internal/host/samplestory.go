package host

import (
	"coop/node/start"
	"coop/node/wish"
)

// play writes the sample's history. It leaves the visitor, Alex, with a payment to
// accept and a proposal to vote on.
func (b *sampleBuilder) play() {
	alex := b.addPerson(b.host.founder(start.FoundAs{
		Name: b.text("Sample co-op", "Beispiel-Genossenschaft", "Cooperativa de ejemplo"), As: "Alex",
		Purpose: b.text("Neighbours who share food, tools and time",
			"Nachbarschaft, die Lebensmittel, Werkzeug und Zeit teilt",
			"Un barrio que comparte comida, herramientas y tiempo"),
		Device: sampleDevice, Units: []string{"euro", "hour"},
	}))
	ana, bo, chi := b.admit("Ana"), b.admit("Bo"), b.admit("Chi")
	members := b.do(alex, wish.OpenProposal{
		Title: b.text("Make Ana, Bo and Chi members", "Ana, Bo und Chi als Mitglieder aufnehmen",
			"Admitir a Ana, Bo y Chi como miembros"),
		Effects: []string{"members:Ana,Bo,Chi"},
	})
	b.do(alex, wish.Vote{Proposal: members, Option: "yes"})
	for _, p := range []*samplePerson{ana, bo, chi} { // they are offline when the visitor pays them
		b.do(p, wish.AcceptAlways{Max: "100", Unit: "euro"})
		b.do(p, wish.AcceptAlways{Max: "100", Unit: "hour"})
	}

	b.nextDay()
	food, help := b.text("Food", "Lebensmittel", "Alimentos"), b.text("Help", "Hilfe", "Ayuda")
	bread := b.text("Sourdough bread", "Sauerteigbrot", "Pan de masa madre")
	repair := b.text("Bicycle repair", "Fahrradreparatur", "Reparación de bicicletas")
	vegetables := b.text("Box of vegetables", "Gemüsekiste", "Caja de verduras")
	honey := b.text("Honey from the roof garden", "Honig vom Dachgarten", "Miel de la azotea")
	breadID := b.post(ana, "offer", "4.50 euro", food, bread)
	repairID := b.post(bo, "offer", "1 hour", help, repair)
	vegetablesID := b.post(chi, "offer", "9 euro", food, vegetables)
	honeyID := b.post(alex, "offer", "6 euro", food, honey)
	b.post(ana, "need", "2 hour", help,
		b.text("Help moving a sofa", "Hilfe beim Tragen eines Sofas", "Ayuda para trasladar un sofá"))
	b.post(chi, "need", "gift", food, b.text("Empty jam jars", "Leere Marmeladengläser", "Tarros de mermelada vacíos"))

	b.nextDay()
	b.do(alex, wish.Pay{Who: "Ana", Amount: "4.50 euro", For: breadID, Note: bread})
	b.do(alex, wish.Accept{Payment: b.do(chi, wish.Pay{Who: "Alex", Amount: "6 euro", For: honeyID, Note: honey})})
	b.nextDay()
	b.do(alex, wish.Pay{Who: "Bo", Amount: "1 hour", For: repairID, Note: repair})
	b.do(ana, wish.Pay{Who: "Chi", Amount: "9 euro", For: vegetablesID, Note: vegetables})

	b.nextDay()
	market := b.do(ana, wish.OpenProposal{
		Title: b.text("Hold a market every first Saturday", "Markt an jedem ersten Samstag",
			"Un mercado el primer sábado de cada mes"),
		Text: b.text("We could meet in the courtyard from 10 to 1, and take turns setting up the tables.",
			"Wir könnten uns von 10 bis 13 Uhr im Hof treffen und abwechselnd die Tische aufbauen.",
			"Podríamos vernos en el patio de 10 a 13 y turnarnos para montar las mesas."),
	})
	b.do(ana, wish.Vote{Proposal: market, Option: "yes"})
	b.do(chi, wish.Vote{Proposal: market, Option: "yes"})
	b.do(bo, wish.Vote{Proposal: market, Option: "no",
		Reason: b.text("I work on Saturdays.", "Ich arbeite samstags.", "Trabajo los sábados.")})
	b.do(chi, wish.Comment{About: market,
		Text: b.text("I can lend two tables.", "Ich kann zwei Tische leihen.", "Puedo prestar dos mesas.")})
	b.nextDay()
	b.do(bo, wish.Pay{Who: "Alex", Amount: "6 euro", For: honeyID, Note: honey})
}
