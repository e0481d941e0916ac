package host

import "coop/node/wish"

// playTimeBank has neighbours exchange hours. It leaves the visitor a payment to accept and a lesson to go to.
func (b *sampleBuilder) playTimeBank() {
	alex, carmen, bo, dilek := b.found(b.text("Riverside Hours", "Zeitbank am Fluss", "Horas del Río"),
		b.text("Neighbours who trade an hour for an hour", "Nachbarschaft, die Stunde gegen Stunde tauscht",
			"Un barrio que cambia una hora por otra"))
	b.makeMembers(alex, "hour", carmen, bo, dilek)

	b.nextDay()
	help, learning := b.text("Help", "Hilfe", "Ayuda"), b.text("Learning", "Lernen", "Aprender")
	repair := b.text("Bicycle repair", "Fahrradreparatur", "Reparación de bicicletas")
	garden := b.text("Help in the garden", "Hilfe im Garten", "Ayuda en el jardín")
	lesson := b.post(carmen, "guitar", "offer", "1 hour", learning,
		b.text("Guitar lesson", "Gitarrenstunde", "Clase de guitarra"))
	repairID := b.post(bo, "bicycle", "offer", "1 hour", help, repair)
	gardenID := b.post(alex, "garden", "offer", "2 hour", help, garden)
	b.post(dilek, "car", "offer", "1 hour", help,
		b.text("A lift to the doctor", "Fahrt zum Arzt", "Te llevo al médico"))
	b.post(carmen, "sofa", "need", "2 hour", help,
		b.text("Help moving a sofa", "Hilfe beim Tragen eines Sofas", "Ayuda para trasladar un sofá"))
	b.post(dilek, "phone", "need", "1 hour", learning,
		b.text("Setting up my new phone", "Neues Handy einrichten", "Configurar mi móvil nuevo"))

	b.nextDay()
	paid := b.do(dilek, wish.Pay{Who: alexName, Amount: "2.5 hour", For: gardenID, Note: garden})
	b.do(alex, wish.Accept{Payment: paid})
	b.nextDay()
	b.do(alex, wish.Pay{Who: boName, Amount: "1 hour", For: repairID, Note: repair})
	b.do(carmen, wish.AcceptDeal{Deal: b.do(alex, wish.RequestDeal{
		Listing: lesson, From: b.inDays(4, "17:00"), Until: b.inDays(4, "18:00"),
	})})

	b.nextDay()
	b.debate(carmen, dilek,
		b.text("Hold a repair café every first Saturday", "Reparaturcafé an jedem ersten Samstag",
			"Un café de reparaciones el primer sábado de cada mes"),
		b.text("We could meet in the courtyard from 10 to 1, and take turns setting up the tables.",
			"Wir könnten uns von 10 bis 13 Uhr im Hof treffen und abwechselnd die Tische aufbauen.",
			"Podríamos vernos en el patio de 10 a 13 y turnarnos para montar las mesas."),
		b.text("I work on Saturdays.", "Ich arbeite samstags.", "Trabajo los sábados."))
	b.nextDay()
	b.do(bo, wish.Pay{Who: alexName, Amount: "2 hour", For: gardenID, Note: garden})
}
