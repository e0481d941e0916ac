package listing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coop/crdt/reason"
)

// columnNames lists, for each field, the column headings that [WriteCSV], shops, suppliers and
// spreadsheets use for it. The first heading is the field's own name.
var columnNames = [][]string{
	{"title", "name", "product", "product name", "product title", "item", "item name", "article", "article name",
		"artikel", "artikelname", "artikelbezeichnung", "bezeichnung", "produkt", "produktname", "produktbezeichnung",
		"ware", "titel",
		"nom", "nom du produit", "désignation", "libellé", "libellé produit", "produit", "intitulé", "titre",
		"nombre", "nombre del producto", "producto", "artículo", "denominación", "título",
		"nome", "nome prodotto", "prodotto", "articolo", "denominazione", "titolo", "produto",
		"naam", "productnaam", "benaming", "artikelomschrijving", "materialkurztext"},
	{"variant", "variation name", "option1 value"}, {"variant 2", "option2 value"}, {"variant 3", "option3 value"},
	{"kind"},
	{"text"},
	{"category", "categories", "product category", "category name", "product type", "type", "kategorie", "warengruppe",
		"artikelgruppe", "produktgruppe", "rubrik",
		"catégorie", "rayon", "famille", "categoría", "familia", "categoria", "reparto", "famiglia", "categorie",
		"groep", "productgroep", "categorienaam", "article category"},
	{"tags", "schlagworte", "stichworte", "schlagwörter", "étiquettes", "mots clés", "etiquetas", "etichette",
		"labels"},
	{"price", "unit price", "net price", "price net", "list price", "regular price", "retail price", "variant price",
		"sale price", "selling price",
		"preis", "einzelpreis", "stückpreis", "vk", "vk preis",
		"vk netto", "vk brutto", "verkaufspreis", "verkaufspreis brutto",
		"verkaufspreis netto", "bruttopreis", "nettopreis", "preis netto", "preis brutto", "netto preis", "e preis",
		"prix", "prix unitaire", "prix unitaire ht", "prix unitaire ttc", "prix ttc", "prix ht", "prix de vente", "pu",
		"pu ht", "pu ttc",
		"precio", "precio unitario", "pvp", "precio de venta", "prezzo", "prezzo unitario", "prezzo di vendita",
		"preço",
		"prijs", "prijs ex btw", "stukprijs", "verkoopprijs", "eenheidsprijs", "amount", "betrag", "montant", "importe",
		"importo", "bedrag"},
	{"quantity", "qty", "stock", "on hand", "in stock", "unit quantity", "pack size", "case size", "menge", "anzahl",
		"bestand", "lagerbestand", "gebinde", "gebindegröße", "ve",
		"quantité", "stocks", "conditionnement", "colisage", "cantidad", "existencias", "quantità", "giacenza",
		"confezione", "hoeveelheid", "voorraad", "variant inventory qty"},
	{"place", "ort", "lieu", "lugar", "luogo", "plaats"},
	{"expires"},
	{"status", "verfügbarkeit", "verf", "availability", "avail"},
	{"code", "sku", "variant sku", "article number", "article no", "item number", "item no", "order number",
		"product code", "plu", "no", "nr", "number",
		"artikelnummer", "materialnummer", "artikel nr", "art nr", "artnr", "art no", "bestellnummer", "bestell nr",
		"produktnummer",
		"référence", "réf", "ref", "reference", "code article", "código", "referencia", "cód", "codice",
		"codice articolo", "cod", "artikelcode", "artikelnr", "art nummer", "ean", "gtin", "barcode",
		"handle", "id"},
	{"list"},
	{"unit", "units", "uom", "unit of measure", "variant unit name", "display as", "einheit", "mengeneinheit",
		"basismengeneinheit", "verkaufseinheit", "me", "bme",
		"unité", "unité de vente", "unidad", "unidad de medida", "unità", "unità di misura", "um", "u m", "eenheid",
		"verkoopeenheid", "unidade"},
	{"per", "price per", "price unit", "preis pro", "preiseinheit"},
	{"supplier", "producer", "manufacturer", "vendor", "brand", "brands", "lieferant", "hersteller", "erzeuger",
		"produzent", "marke",
		"fournisseur", "producteur", "marque", "proveedor", "productor", "marca", "fornitore", "produttore",
		"leverancier", "producent", "merk"},
	{"case kg"},
	{"origin", "country", "country of origin", "herkunft", "herkunftsland", "ursprung", "ursprungsland", "origine",
		"pays", "pays d'origine", "provenance",
		"origen", "país", "país de origen", "paese", "provenienza", "paese di origine", "herkomst", "land",
		"land van herkomst"},
	{"note", "notes", "comment", "description", "short description", "body (html)", "bemerkung", "anmerkung", "hinweis",
		"notiz", "beschreibung", "zusatz", "kommentar",
		"remarque", "remarques", "commentaire", "observations", "descripción", "observaciones", "nota", "notas",
		"descrizione", "osservazioni", "opmerking", "notitie", "omschrijving", "toelichting", "descrição"},
	{"currency", "currency code", "währung", "waehrung", "währg", "devise", "moneda", "valuta", "divisa", "munt",
		"moeda"},
}

// fieldOf maps a heading, normalized by [plainName], to its field.
var fieldOf = func() map[string]string {
	of := map[string]string{}
	for _, names := range columnNames {
		for _, name := range names {
			of[plainName(name)] = strings.ReplaceAll(names[0], " ", "_")
		}
	}
	return of
}()

// rank returns the position of a heading among its field's headings. If two columns match one
// field, the lower rank wins.
func rank(name string) int {
	for _, names := range columnNames {
		if i := slices.IndexFunc(names, func(n string) bool { return plainName(n) == plainName(name) }); i >= 0 {
			return i
		}
	}
	return len(columnNames)
}

// totalLabels are the labels with which a row of totals begins.
var totalLabels = []string{"total", "totals", "grand total", "subtotal", "sub total", "sum",
	"summe", "gesamt", "gesamtsumme", "zwischensumme", "insgesamt",
	"total général", "sous total", "total general", "suma", "totale", "subtotale", "totaal", "subtotaal"}

// totalLabel returns the label of a row of totals, or "" for any other row.
func totalLabel(row []string) string {
	at := slices.IndexFunc(row, func(cell string) bool { return clean(cell) != "" })
	if at < 0 || !slices.Contains(totalLabels, plainName(row[at])) {
		return ""
	}
	return clean(row[at])
}

// joinHeaderRows merges a two-row header. A cell of the upper row may span several columns, such as
// "Preis" above "netto" and "brutto".
func joinHeaderRows(upper, lower []string) (header []string) {
	group := ""
	for i := range max(len(upper), len(lower)) {
		over, under := cellAt(upper, i), cellAt(lower, i)
		group = cmp.Or(over, group)
		alone, _ := parseHeaderCell(under)
		if whole, _ := parseHeaderCell(group + " " + under); under != "" && alone == "" && whole != "" {
			under = group + " " + under
		}
		header = append(header, cmp.Or(under, over))
	}
	return header
}

func cellAt(row []string, i int) string {
	if i < len(row) {
		return clean(row[i])
	}
	return ""
}

// repeatableFields are the fields for which files often have more than one column.
var repeatableFields = []string{"code", "supplier", "note", "category", "currency"}

// fieldNames returns the names of all fields in order.
func fieldNames() (names []string) {
	for _, n := range columnNames {
		names = append(names, strings.ReplaceAll(n[0], " ", "_"))
	}
	return names
}

// plainName normalizes a heading so that case and punctuation do not matter.
func plainName(s string) string {
	s = strings.ToLower(clean(s))
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return strings.ContainsRune(" _-.:*#'’\"", r) }), " ")
}

// column describes one column of an imported file.
type column struct {
	at    int    // index within a row
	name  string // the heading in lower case
	money string // the currency named in a price heading, or empty
	per   string // the quantity named in a price heading, such as "kg", or empty
}

var (
	bracketForm = regexp.MustCompile(`^(.*?) ?[(\[](.*)[)\]]$`)
	moneyForm   = regexp.MustCompile(`^(.*?)(?:^| in | en | ?/ ?| )(\p{Sc}|eur|euro|chf|usd|gbp|sek|dkk|nok|pln|czk)$`)
	priceOfForm = regexp.MustCompile(`^(.*?) ?(?:/| pro | per | je | par | por | al )\s*([^/]+)$`)
)

// parseHeaderCell returns the field that a heading names, or "" if it is not recognized.
func parseHeaderCell(cell string) (field string, c column) {
	c.name = strings.ToLower(clean(cell))
	name := c.name
	if name == "" {
		return "", c
	}
	if fieldOf[plainName(name)] == "" {
		if m := bracketForm.FindStringSubmatch(name); m != nil && m[1] != "" {
			name = m[1] + " " + m[2]
			if fieldOf[plainName(m[1])] != "" && moneyForm.FindStringSubmatch(m[2]) == nil {
				name = m[1]
			}
		}
	}
	for range 2 {
		if field = fieldOf[plainName(name)]; field != "" {
			return field, c
		}
		if m := priceOfForm.FindStringSubmatch(name); m != nil && moneyForm.FindStringSubmatch(m[2]) == nil {
			name, c.per = m[1], m[2]
		}
		if m := moneyForm.FindStringSubmatch(name); m != nil {
			name, c.money = m[1], m[2]
		}
		if name == "" {
			name = "price" // "€/kg"
		}
	}
	if field = fieldOf[plainName(name)]; field != "price" {
		return "", c
	}
	return field, c
}

// columns is the result of matching a header row against the known fields.
type columns struct {
	of     map[string]column
	unused []string // headings that are ignored
	bad    []RowError
}

// findColumns matches a candidate header row against the known fields. names maps fields to
// headings that the user chose, and takes precedence.
func findColumns(header []string, row int, names map[string]string) columns {
	c := columns{of: map[string]column{}}
	note := func(column string, why error) { c.bad = append(c.bad, RowError{row, column, why}) }
	for field, name := range names {
		at := slices.IndexFunc(header, func(cell string) bool { return plainName(cell) == plainName(name) })
		switch {
		case !slices.Contains(fieldNames(), field):
			note("", reason.New("column/unknown-field", field, fieldNames()))
		case at < 0:
			note("", reason.New("column/unknown", name))
		default:
			_, c.of[field] = parseHeaderCell(header[at])
			c.of[field] = column{at: at, name: strings.ToLower(clean(header[at])), money: c.of[field].money,
				per: c.of[field].per}
		}
	}
	for i, cell := range header {
		field, col := parseHeaderCell(cell)
		col.at = i
		other, twice := c.of[field]
		_, named := names[field]
		switch {
		case col.name == conflictsColumn:
		case twice && other.at == i:
		case twice && !named && (slices.Contains(repeatableFields, field) || onSale(col, other)):
			if rank(col.name) < rank(other.name) {
				c.of[field], col = col, other
			}
			c.unused = append(c.unused, col.name)
		case field == "", named:
			if !isNamed(c.of, i) && col.name != "" {
				c.unused = append(c.unused, col.name)
			}
		case twice && plainName(other.name) == plainName(col.name):
			note(col.name, reason.New("column/twice"))
		case twice:
			note(col.name, reason.New("column/either", other.name, col.name, field))
		default:
			c.of[field] = col
		}
	}
	c.useNoteAsTitle()
	return c
}

// onSale reports whether a and b are a regular price and a sale price. The regular price is
// imported, because the sale's dates are in other columns.
func onSale(a, b column) bool {
	names := []string{plainName(a.name), plainName(b.name)}
	return slices.Contains(names, "regular price") && slices.Contains(names, "sale price")
}

func isNamed(of map[string]column, at int) bool {
	for _, c := range of {
		if c.at == at {
			return true
		}
	}
	return false
}

// useNoteAsTitle uses the description column as the title if there is no title column.
func (c *columns) useNoteAsTitle() {
	_, has := c.of["title"]
	if note, ok := c.of["note"]; ok && !has {
		c.of["title"] = note
		delete(c.of, "note")
	}
}

func (c columns) has(field string) bool {
	_, ok := c.of[field]
	return ok
}

// isHeader reports whether c has the columns that an import requires.
func (c columns) isHeader() bool { return c.has("title") && (c.has("price") || c.has("kind")) }

// missing returns the error for a header that lacks a required column.
func (c columns) missing(row int) []RowError {
	if !c.has("title") {
		return []RowError{{row, "", reason.New("table/unknown-columns", strings.Join(exportColumns, ","))}}
	}
	return []RowError{{row, "price", reason.New("column/missing")}}
}
