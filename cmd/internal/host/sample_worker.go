package host

import "coop/node/wish"

const newcomerName = "Noor El-Amin"

// playWorkerCoop has a bicycle workshop service its clients' fleets, take on a newcomer and pay its rent.
func (b *sampleBuilder) playWorkerCoop() {
	alex, carmen, bo, dilek := b.found(b.text("Spoke Works", "Radkollektiv", "Taller La Rueda"),
		b.text("A bicycle workshop that belongs to its workers", "Eine Fahrradwerkstatt, die ihrem Team gehört",
			"Un taller de bicicletas que pertenece a su equipo"))
	noor := b.admit(newcomerName)
	b.openBankAccount(alex)
	b.do(alex, wish.EnterBankLine{
		Other: "treasury", Amount: "3240", EntryPurpose: wish.EntryPurpose{Categories: &[]string{"sales"}},
	})
	b.do(alex, wish.EnterBankLine{
		Other: "treasury", Amount: "850", Out: true, EntryPurpose: wish.EntryPurpose{Categories: &[]string{"rent"}},
	})
	b.decideAlone(alex, wish.ProposeProbation{
		Who: newcomerName, Title: b.text("Probation for Noor", "Probezeit für Noor", "Periodo de prueba de Noor"),
	})
	b.decideAlone(alex, wish.ProposePayRate{
		Title: b.text("Our pay", "Unser Lohn", "Nuestro salario"), Amount: "16.50",
		From: b.host.Now().Local().Format("2006-01") + "-01",
	})
	b.makeMembers(alex, "euro", carmen, bo, dilek)
	b.confirmBankEntries(carmen)

	repairs, counter := b.text("Repairs", "Reparaturen", "Reparaciones"), b.text("Counter", "Verkauf", "Mostrador")
	couriers, school := b.text("City Couriers", "Stadtkurier", "Mensajería Urbana"),
		b.text("Elm School", "Ulmenschule", "Colegio Los Olmos")
	b.planSampleJobs(alex, couriers, school)
	for _, hours := range []string{"7:30", "8:00", "6:15"} {
		b.nextDay()
		b.do(alex, wish.AddHours{Hours: hours, Note: repairs})
		b.do(carmen, wish.AddHours{Hours: "6:00", Note: counter})
		b.do(bo, wish.RecordVisit{JobVisit: wish.JobVisit{Job: couriers}})
		b.do(noor, wish.RecordVisit{JobVisit: wish.JobVisit{Job: couriers}, Hours: "2:30"})
		b.do(bo, wish.AddHours{Hours: "0:40", Kind: "travel", Client: couriers})
	}
	b.do(carmen, wish.ReviewHours{All: true})
	b.do(alex, wish.ReviewHours{All: true})
	b.billClient(alex, couriers)
	b.payWages(alex, dilek)

	b.nextDay()
	b.do(dilek, wish.AddHours{Hours: "7:45", Note: repairs})
	b.do(bo, wish.ClaimExpense{Amount: "38.90", Note: b.text("Brake cables", "Bremszüge", "Cables de freno")})
	b.debate(carmen, dilek, b.text("Open on Saturday mornings", "Samstagvormittags öffnen", "Abrir los sábados"),
		b.text("We would try it for three months, and take turns.", "Wir probieren es drei Monate lang im Wechsel.",
			"Lo probaríamos tres meses, por turnos."),
		b.text("I have no childcare then.", "Da habe ich keine Kinderbetreuung.",
			"No tengo con quién dejar a los niños."))
	b.do(alex, wish.CallMeeting{
		Title: b.text("Quarterly meeting", "Quartalsversammlung", "Reunión trimestral"), Start: b.inDays(16, "09:00"),
		Place: b.text("The workshop", "In der Werkstatt", "El taller"), Secretary: boName,
		Agenda: b.text("Prices for next season", "Preise für die nächste Saison", "Precios de la próxima temporada"),
	})
}

// planSampleJobs adds a client with a daily job, and one with a weekly job whose first hours the visitor has to record.
func (b *sampleBuilder) planSampleJobs(alex *samplePerson, couriers, school string) {
	b.do(alex, wish.SaveClient{New: true, Client: couriers, Rate: "48", Address: new(b.text(
		"12 Dock Road\nDublin 1", "Hafenstraße 12\n28217 Bremen", "Calle del Puerto 12\n46011 Valencia"))})
	b.do(alex, wish.SaveClient{New: true, Client: school, Rate: "42", Days: new(30), Address: new(b.text(
		"1 Elm Road\nDublin 9", "Ulmenweg 1\n28199 Bremen", "Calle de los Olmos 1\n46020 Valencia"))})
	b.do(alex, wish.PlanJob{
		Client: couriers, Title: b.text("Fleet check", "Flottenwartung", "Revisión de la flota"),
		From: b.inDays(1, "07:00"), Until: "10:00", Workers: &[]string{boName, newcomerName},
		Weekdays: []string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"},
	})
	b.do(alex, wish.PlanJob{
		Client: school, Title: b.text("Repair class", "Schrauberkurs", "Taller de mecánica"),
		From: b.inDays(3, "16:00"), Until: "18:00", Every: new(1), Workers: &[]string{alexName},
	})
	b.do(alex, wish.SetClientNotes{
		Client: couriers, Text: b.text("Gate code 4711", "Torcode 4711", "Código del portón: 4711"),
	})
}
