package movein

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

const (
	accounts  = "id,code,status,balance,creditLimit\na,WILL0001,active,12.345,100.00\nb,WILL0002,active,-7.50,100.00\n"
	transfers = "id,created,state,amount,description,payer.code,payee.code\n" +
		"t1,2024-03-01T09:00:00.000Z,committed,2.50,*Eggs*,WILL0001,WILL0002\n" +
		"t2,2024-03-02T09:00:00.000Z,rejected,1.00,,WILL0001,WILL0002\n"
	members       = "N,Nombre,Correo,Teléfono,Otro,Creado,Login,Idioma,Balance\n"
	timeTransfers = "Fecha,Origen,Destino,Anuncio,Cantidad\n2023-12-31 23:30:00 +0100,Ana (1),Bo (2),Clases,1:30\n"
	posts         = "\"\",Demanda,Etiquetas,Usuario,Creado\n\"\",Hogar,\"\",\"\",\"\"\n" +
		"8,Pintar,\"casa, sala\",Ana (B) (1),\n"
	groups        = "Id;Name;Beschreibung;Kontostand;Erstellt;Kontakt;Telefon;Adresse;Von;Bis;Aktiv;Bestellung\n"
	plainArticles = "a;nr;name;note;maker;origin;unit;price;tax;deposit;quantity;;;category\n"
	ratioArticles = "a;nr;name;unit;custom;ratios;min;billing;step;order unit;price;price unit;tax;deposit;note;c;o;m\n"
	archive       = `{"table":"groups","record":{"id":1,"parent_id":null}}
{"table":"groups","record":{"id":2,"parent_id":1,"parent_members_can_see_discussions":false}}
{"table":"users","record":{"id":5,"email":"ana@example.org"}}
{"table":"topics","record":{"id":3,"group_id":1}}
{"table":"polls","record":{"id":1,"topic_id":3,"title":"Freezer","poll_type":"poll",` +
		`"closed_at":"2024-05-02T18:00:00.000Z","details_format":"html",` +
		`"details":"<p>See <a href=\"https://example.org\">this</a></p><p>1 &lt; 2</p>"}}
{"table":"polls","record":{"id":2,"group_id":2,"title":"Complaint","closed_at":"2024-05-02T18:00:00.000Z"}}
{"table":"polls","record":{"id":3,"group_id":1,"title":"Party","closed_at":null}}
{"table":"poll_options","record":{"id":1,"poll_id":1,"name":"no","priority":1}}
{"table":"poll_options","record":{"id":2,"poll_id":1,"name":"yes","priority":0,"total_score":4}}
{"table":"stances","record":{"id":1,"latest":false}}
{"table":"stances","record":{"id":2,"latest":true}}
{"table":"stance_choices","record":{"stance_id":1,"poll_option_id":1,"score":1}}
{"table":"stance_choices","record":{"stance_id":2,"poll_option_id":1,"score":1}}
{"table":"outcomes","record":{"poll_id":1,"latest":true,"statement":"Buy it"}}
`
)

// codes lists the codes of a reason and of those within it, each row error as its number.
func codes(r reason.Reason) string {
	switch r.Code {
	case "import/row":
		return r.Args[0].String() + ":" + codes(r.Args[1].Reason())
	case "fields/wrong":
		var all []string
		for _, a := range r.Args[0].List() {
			all = append(all, codes(a.Reason()))
		}
		return strings.Join(all, " ")
	}
	return strings.TrimPrefix(r.Code, "movein/")
}

func summarize(e Export, err error) string {
	if err != nil {
		return "error " + codes(*reason.Of(err))
	}
	var all []string
	for _, b := range e.Balances {
		all = append(all, fmt.Sprintf("{%v %d %d}", b.Holder, b.Row, b.Amount))
	}
	for _, p := range e.Posts {
		all = append(all, fmt.Sprint(p))
	}
	for _, entry := range e.History {
		all = append(all, strings.TrimSpace(strings.Replace(entry.Markdown, " `"+entry.Mark+"`", "", 1)))
	}
	if _, rows, ok := strings.Cut(string(e.PriceList), "\n"); ok {
		all = append(all, strings.TrimSpace(rows))
	}
	for _, why := range e.LeftOut {
		all = append(all, codes(*why))
	}
	return strings.Join(all, " ")
}

var samples = []struct {
	source     Source
	file, want string
}{
	{Komunitin, accounts, "{{WILL0001 [WILL0001]} 2 1235} {{WILL0002 [WILL0002]} 3 -750} columns 2:rounded"},
	{Komunitin, "Accounts\n\nname;balance;code\r\nBo;-7,50;W2\r\n", "{{W2 [Bo]} 4 -750} 1:title-row"},
	{Komunitin, "code;balance\nA;1.250\nB;\nC;x\nC;1\n", "error 2:table/which-decimals 3:empty-cell 4:bad-cell 5:repeated"},
	{Komunitin, "code,balance\nA,1,50\nB,99999999999\n", "error 2:row/long 3:bad-cell"},
	{Komunitin, "code,balance\nA,1\nTotal,1\n", "{{A [A]} 2 100} import/sum"},
	{Komunitin, "code,balance\nA,1\nSubtotal,1\n", "{{A [A]} 2 100} import/sum"},
	{Komunitin, transfers, `- 2024-03-01 · WILL0001 → WILL0002 · 2.50 · \*Eggs\* 3:incomplete`},
	{Komunitin, members + "1,Ana,,,,,,es,0\n", "error not-komunitin"},
	{TimeOverflow, members + "1,Ana,,,,,,,1200\n2,Bo,,,,,,,-0:30\n", "{{1 [Ana]} 2 33} {{2 [Bo]} 3 -50} 2:rounded"},
	{TimeOverflow, members + "1,Ana,,,,,,,3.600\n", "error 2:bad-cell"},
	{TimeOverflow, timeTransfers, "- 2023-12-31 · Ana (1) → Bo (2) · 1:30 · Clases"},
	{TimeOverflow, strings.SplitN(timeTransfers, "\n", 2)[1], "error not-timeoverflow"},
	{TimeOverflow, posts, "{{1 [Ana (B)]} 3 8 Pintar Hogar [casa sala] true}"},
	{Foodsoft, groups + "4;WG Nord;;-12.5;;Bo\n", "{{4 [WG Nord Bo]} 2 -1250}"},
	{Foodsoft, plainArticles + "x;1;Rye;;;;kg;1;7;0;1;;;Grain\n;2;Oats;bio;Mill;DE;500 g;1.2;7.0;;10;;;Grain\n",
		",,,,,,,,,,\n2,Oats,Grain,DE,\"Mill, bio\",1.20,500 g,10,1,7%,0.00 2:unavailable"},
	{Foodsoft, ratioArticles + "Yes;1;Jam;Crate;;6 Jar, 500 gram;;;1;Jar;8.0;kilogram;7;0.9\n",
		"1,Jam,,,,4.00,500 g,6,1,7%,0.15"},
	{Foodsoft, ratioArticles + "Yes;1;Rice;Bag;;5 kilogram;;;250;gram;12.5;Bag;7;0\n",
		"1,Rice,,,,2.50,kg,5,0.25,7%,0.00"},
	{Foodsoft, ratioArticles + "Yes;1;Rice;Bag;;0 gram;;;1;Bag;1;Bag\nYes;2;Oil;Can;;;;;1;litre;1;Can\n",
		"error 2:bad-cell 3:bad-cell"},
	{Foodsoft, accounts, "error not-foodsoft"},
	{Loomio, archive, "## Freezer\n\n2024-05-02 · poll\n\n- yes: 4\n- no: 1\n\n→ Buy it\n\n" +
		"> See this (https://example.org)\n> 1 \\< 2 6:poll-private 7:poll-open table table table table table"},
	{Loomio, archive + `{"table":"polls","rec`, "error 15:bad-line"},
	{Loomio, accounts, "error not-loomio"},
}

func TestSamplesGiveExpectedEntries(t *testing.T) {
	for _, c := range samples {
		if got := summarize(Read([]byte(c.file), Options{Source: c.source, Scale: 2}, sheet.Layout{})); got != c.want {
			t.Errorf("%s %q:\n got %q\nwant %q", c.source, c.file, got, c.want)
		}
	}
}

func TestDocumentsHoldEachEntryOnce(t *testing.T) {
	var e Export
	for i := range 3000 { // pairs of transfers share a key
		e.addTransfer(fmt.Sprint(i/2), time.Date(2023+i/2000, 1, 1, 0, 0, i, 0, time.UTC), "Ana", "Bo", "1:00", "")
	}
	stored := Documents(TimeOverflow, e.History[:1001], nil)
	stored = append(stored, Documents(TimeOverflow, e.History, stored)...)
	total, titles := 0, map[string]bool{}
	for _, d := range stored {
		if len(d.Text) > maxDocumentLen || titles[d.Title] || strings.Count(d.Text, "\n") != d.Entries {
			t.Errorf("%s has %d bytes and %d entries", d.Title, len(d.Text), d.Entries)
		}
		total, titles[d.Title] = total+d.Entries, true
	}
	again := Documents(TimeOverflow, e.History, stored)
	if total != 3000 || again != nil || !titles["TimeOverflow 2024"] {
		t.Errorf("%d entries in %v, and %d more documents", total, titles, len(again))
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range samples {
		f.Add(string(c.source), []byte(c.file))
	}
	f.Fuzz(func(t *testing.T, name string, file []byte) {
		source, err := ParseSource(name)
		if err != nil {
			return
		}
		e, err := Read(file, Options{Source: source, Scale: 2}, sheet.Layout{})
		if (err == nil) == (e.Kind == "") {
			t.Fatalf("kind %q, error %v", e.Kind, err)
		}
		if again := Documents(source, e.History, Documents(source, e.History, nil)); again != nil {
			t.Errorf("a second import adds %v", again)
		}
	})
}

func TestFoodsoftsEncodingNeedsNoConfirmation(t *testing.T) {
	e, err := Read([]byte(groups+"1;M\xfcller;zahlt 5 \xa4;-12.25;;;;;;;;\n"), Options{Source: Foodsoft, Scale: 2}, sheet.Layout{})
	if err != nil || e.Balances[0].Names[0] != "Müller" {
		t.Errorf("got %+v, %v", e.Balances, err)
	}
}
