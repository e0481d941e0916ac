package movein

import (
	"testing"

	"coop/node/format/sheet"
)

func TestFoodsoftsUnitsKeepTheirMeaning(t *testing.T) {
	// The cells are the supplier's unit, the custom unit, the ratios, the minimum, the billing unit, the step, the
	// order unit, the price and its unit. The result has the price, the unit, the case and the step.
	for cells, want := range map[string]string{
		"kilogram;;;;;0.1;kilogram;3.0;kilogram":          "3.00,kg,0.1,0.1",
		"Kilogramos;;;;;250;Gramos;3.0;Kilogramos":        "3.00,kg,0.25,0.25",
		"kilogram;;;;;1;hectogram;1.9;hectogram":          "19.00,kg,0.1,0.1",
		"Kiste;;5 Kilogramm;;;5;Dekagramm;0.2;Dekagramm":  "20.00,kg,5,0.05",
		"kilogram;;4 Piece;;;1;Piece;6;kilogram":          "1.50,Piece,1,1",
		"Crate;;6 Jar, 5 hectogram;;;1;Jar;0.8;hectogram": "4.00,500 g,6,1",
		"litre;;;;;0.5;litre;1.2;litre":                   "0.60,0.5 l,1,1",
		"Can;;5 litre;;;250;millilitre;0.8;decilitre":     "2.00,250 ml,20,1",
		"Can;;10 litre;;;5;litre;20;Can":                  "2.00,litre,10,5",
		"pound;;;;;4;ounce;4;pound":                       "1.00,4 oz,1,1",
		"Piece;;;;;0.5;Piece;8;Piece":                     "4.00,0.5 × Piece,2,1",
		";kg;;;;1;;2.34;":                                 "2.34,kg,1,1",
		";500 g;20 Piece;;;1;;1.2;":                       "1.20,20 Piece,1,1",
	} {
		e, err := Read([]byte(ratioArticles+"Yes;1;Food;"+cells+";7;0\n"), Options{Source: Foodsoft, Scale: 2}, sheet.Layout{})
		e.LeftOut = nil
		if got := summarize(e, err); got != "1,Food,,,,"+want+",7%,0.00" {
			t.Errorf("%s: got %s, want %s", cells, got, want)
		}
	}
}

func TestTransfersAreRecognizedAfterAnEdit(t *testing.T) {
	stored := func(source Source, file string) Document {
		e, _ := Read([]byte(file), Options{Source: source}, sheet.Layout{})
		return Documents(source, e.History, nil)[0]
	}
	d := stored(TimeOverflow, timeTransfers)
	for doc, want := range map[Document]bool{
		d: true, stored(Komunitin, transfers): true, {Title: d.Title}: true, {Title: "Old", Text: d.Text}: true,
		stored(Loomio, archive): false, {Title: "Leave TimeOverflow 2027", Text: "- 2027-01-01 · old → new"}: false,
	} {
		if doc.HasTransfers() != want {
			t.Errorf("%+v has transfers: %t", doc, !want)
		}
	}
}
