package host

import (
	"strings"

	"coop/node/wish"
)

// playFoodCoop settles last week's order and opens this week's.
func (b *sampleBuilder) playFoodCoop() {
	alex, carmen, bo, dilek := b.found(b.text("Corner Pantry", "Gute Ernte", "La Despensa"),
		b.text("Good food from farms nearby", "Gutes Essen von Höfen aus der Nähe", "Buena comida de granjas cercanas"))
	b.openBankAccount(alex)
	for _, topUp := range [][2]string{{alexName, "60"}, {carmenName, "80"}, {boName, "50"}, {dilekName, "100"}} {
		b.do(alex, wish.EnterBankLine{Other: topUp[0], Amount: topUp[1]})
	}
	b.makeMembers(alex, "euro", carmen, bo, dilek)
	b.confirmBankEntries(carmen)
	farm := wish.SupplierFile{Supplier: b.text("Mill Farm", "Mühlenhof", "Granja El Molino")}
	b.do(alex, wish.ImportCatalogue{SupplierFile: wish.SupplierFile{Supplier: farm.Supplier, File: b.priceList()}})
	b.do(alex, wish.StockShelf{Items: []wish.ShelfItem{
		{Code: "oil", Name: b.text("Olive oil", "Olivenöl", "Aceite de oliva"), Price: "9.80", Add: "12"},
		{Code: "rice", Name: b.text("Rice", "Reis", "Arroz"), Weighed: true, Price: "3.40", Add: "25 kg"},
	}})
	last := b.do(alex, wish.OpenOrder{
		SupplierFile: farm, Title: b.text("Last week’s order", "Bestellung der Vorwoche", "Pedido de la semana pasada"),
		Markup: "5", Closes: b.inDays(2, "20:00"), Pickup: b.inDays(3, "17:00"),
	})

	b.nextDay()
	b.fillBasket(alex, last, "bread=1 eggs=1 milk=2 apples=2")
	b.fillBasket(carmen, last, "box=1 milk=4 cheese=1")
	b.fillBasket(bo, last, "bread=2 potatoes=2 carrots=1")
	b.do(alex, wish.CloseOrder{Order: last})
	b.nextDay()
	shift := b.do(carmen, wish.OpenShift{
		Title: b.text("Sort the delivery", "Lieferung verteilen", "Repartir la entrega"),
		Start: b.inDays(8, "15:00"), End: "17:00", Places: 2, Points: 3, Dates: 4,
	})
	b.do(alex, wish.JoinShift{Shift: shift, Date: 1})
	b.nextDay()
	b.do(alex, wish.DeliverOrder{Order: last})
	b.do(alex, wish.SettleOrder{Order: last})
	b.do(dilek, wish.TakeFromShelf{Items: []wish.TakenItem{{Code: "oil", Quantity: "1"}}})

	b.nextDay()
	next := b.do(alex, wish.OpenOrder{
		SupplierFile: farm, Title: b.text("This week’s order", "Bestellung der Woche", "Pedido de esta semana"),
		Markup: "5", Closes: b.inDays(4, "20:00"), Pickup: b.inDays(6, "17:00"),
	})
	b.fillBasket(carmen, next, "box=1 milk=4 eggs=2")
	b.fillBasket(dilek, next, "bread=1 apples=3 cheese=2")
	b.debate(carmen, dilek,
		b.text("Keep the pickup open until 20:00", "Abholung bis 20 Uhr", "Recogida hasta las 20:00"),
		b.text("Some of us can’t get there after work.", "Einige schaffen es nach der Arbeit nicht rechtzeitig.",
			"Hay quien no llega a tiempo después del trabajo."),
		b.text("Late shifts are hard to fill.", "Späte Schichten sind schwer zu besetzen.",
			"Cuesta cubrir los turnos de tarde."))
	b.do(alex, wish.CallMeeting{
		Title: b.text("Members’ meeting", "Mitgliederversammlung", "Asamblea"), Start: b.inDays(21, "19:00"),
		Place: b.text("The depot", "Im Lager", "El almacén"), Secretary: boName,
		Agenda: b.text("A second supplier", "Ein zweiter Lieferant", "Un segundo proveedor"),
	})
}

// fillBasket orders articles that are given as CODE=COUNT, separated by spaces.
func (b *sampleBuilder) fillBasket(p *samplePerson, order, articles string) {
	w := wish.FillBasket{Order: order}
	for article := range strings.FieldsSeq(articles) {
		code, count, _ := strings.Cut(article, "=")
		w.Lines = append(w.Lines, wish.BasketLine{Code: code, Count: count})
	}
	b.do(p, w)
}

func (b *sampleBuilder) priceList() []byte {
	produce := b.text("Fruit and vegetables", "Obst und Gemüse", "Fruta y verdura")
	dairy, bakery := b.text("Dairy and eggs", "Milch und Eier", "Lácteos y huevos"), b.text("Bread", "Brot", "Pan")
	var list []byte
	for _, row := range [][]string{
		{"code", "name", "category", "price", "case"},
		{"bread", b.text("Sourdough bread", "Sauerteigbrot", "Pan de masa madre"), bakery, "4.20", "1"},
		{"milk", b.text("Whole milk (1 l)", "Vollmilch (1 l)", "Leche entera (1 l)"), dairy, "1.40", "6"},
		{"eggs", b.text("Six eggs", "Sechs Eier", "Seis huevos"), dairy, "2.80", "1"},
		{"cheese", b.text("Goat’s cheese", "Ziegenkäse", "Queso de cabra"), dairy, "4.60", "1"},
		{"box", b.text("Box of vegetables", "Gemüsekiste", "Caja de verduras"), produce, "14.00", "1"},
		{"apples", b.text("Apples (1 kg)", "Äpfel (1 kg)", "Manzanas (1 kg)"), produce, "2.60", "1"},
		{"carrots", b.text("Bunch of carrots", "Bund Möhren", "Manojo de zanahorias"), produce, "1.80", "1"},
		{"potatoes", b.text("Potatoes (2 kg)", "Kartoffeln (2 kg)", "Patatas (2 kg)"), produce, "3.20", "1"},
	} {
		list = append(list, strings.Join(row, ",")+"\n"...)
	}
	return list
}
