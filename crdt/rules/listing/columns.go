package listing

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/text"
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
		"prijs", "prijs ex btw", "stukprijs", "verkoopprijs", "eenheidsprijs",
		"cost", "costs", "unit cost", "cost price", "rate", "kosten", "ek", "ek preis", "einkaufspreis", "coût",
		"tarif", "coste", "costo", "inkoopprijs",
		"amount", "betrag", "montant", "importe", "importo", "bedrag"},
	{"quantity", "qty", "menge", "anzahl", "quantité", "cantidad", "quantità", "hoeveelheid",
		"stock", "on hand", "in stock", "bestand", "lagerbestand", "stocks", "existencias", "giacenza", "voorraad",
		"variant inventory qty"},
	{"measure", "content", "contents", "net content", "net weight", "pack size", "package size", "volume", "inhalt",
		"nettoinhalt", "füllmenge", "gewicht", "nettogewicht", "packungsgröße", "contenu", "contenance", "poids",
		"poids net", "contenido", "peso", "peso neto", "formato", "contenuto", "inhoud"},
	{"case", "case size", "unit quantity", "units per case", "gebinde", "gebindegröße", "ve", "vpe",
		"conditionnement", "colisage", "unidades por caja", "confezione", "colligrootte"},
	{"step", "order step", "schritt", "bestellschritt"},
	{"tax", "vat", "tax rate", "vat rate", "mwst", "ust", "mehrwertsteuer", "mwst satz", "steuersatz", "tva",
		"taux tva", "iva", "btw"},
	{"deposit", "pfand", "consigne", "depósito", "cauzione", "statiegeld"},
	{"place", "ort", "lieu", "lugar", "luogo", "plaats"},
	{"expires", "valid until", "gültig bis", "válido hasta"},
	{"status", "verfügbarkeit", "verf", "availability", "avail", "disponibilité", "disponibilidad"},
	{"code", "sku", "variant sku", "article number", "article no", "item number", "item no", "order number",
		"product code", "plu", "no", "nr", "number",
		"artikelnummer", "materialnummer", "artikel nr", "art nr", "artnr", "art no", "bestellnummer", "bestell nr",
		"produktnummer",
		"référence", "réf", "ref", "reference", "code article", "código", "referencia", "cód", "codice",
		"codice articolo", "cod", "artikelcode", "artikelnr", "art nummer", "ean", "gtin", "barcode",
		"handle", "id"},
	{"list"},
	{"unit", "units", "uom", "unit of measure", "unit type",
		"variant unit name", "display as", "einheit", "mengeneinheit",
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
var fieldOf = lazy.Value(func() map[string]string {
	of := map[string]string{}
	for _, names := range columnNames {
		for _, name := range names {
			of[plainName(name)] = strings.ReplaceAll(names[0], " ", "_")
		}
	}
	return of
})

// ranks maps a heading, normalized by [plainName], to its position among its field's headings.
var ranks = lazy.Value(func() map[string]int {
	of := map[string]int{}
	for _, names := range columnNames {
		for i, name := range names {
			of[plainName(name)] = i
		}
	}
	return of
})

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
var repeatableFields = []string{"code", "supplier", "note", "category", "currency", "measure", "case", "step", "tax",
	"deposit"}

// FieldNames returns the names of all fields that a column can hold.
func FieldNames() (names []string) {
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

// columns is the result of matching a header row against the known fields.
type columns struct {
	header []string
	row    int // the number of the header's first row
	of     map[string]column
	bad    []RowError
}

// findHeader returns the columns of the first row that is a header, and the rows below it. If there
// is none, it returns those of the likeliest row.
func findHeader(rows []SourceRow, o TableOptions) (best columns, body []SourceRow) {
	likeliest := -1
	for i, row := range rows {
		if (o.HeaderRow != 0 && row.Number != o.HeaderRow) || (o.HeaderRow == 0 && i >= headerWithin) {
			continue
		}
		c, below := columns{row: row.Number}, rows[i+1:]
		switch n := len(row.Cells); {
		case n > maxColumns:
			c.note("", reason.New("table/many-columns", n, maxColumns))
		default:
			header := row.Cells
			if both := twoRowHeader(row, below, o); both != nil {
				header, below = both, below[1:]
			}
			c = findColumns(header, row.Number, o)
		}
		if c.isHeader() {
			return c, below
		}
		if likelihood := len(c.of)*maxColumns + min(len(row.Cells), maxColumns); likelihood > likeliest {
			best = c
			body = below
			likeliest = likelihood
		}
	}
	if likeliest < 0 {
		best.bad = []RowError{{Why: reason.New("table/no-such-row", o.HeaderRow)}}
	}
	return best, body
}

// twoRowHeader returns the combined headings if the next row continues the header upper, as happens
// with merged cells. Otherwise it returns nil.
func twoRowHeader(upper SourceRow, below []SourceRow, o TableOptions) []string {
	one := findColumns(upper.Cells, 0, TableOptions{})
	if !one.isHeader() || len(below) == 0 {
		return nil
	}
	lower := below[0]
	if lower.Number != upper.Number+1 || len(lower.Cells) > maxColumns || one.isSection(lower) {
		return nil
	}
	header := joinHeaderRows(upper.Cells, lower.Cells)
	both := findColumns(header, 0, TableOptions{Columns: o.Columns})
	if !both.isHeader() || (len(both.of) <= len(one.of) && cellAt(lower.Cells, one.of["title"].at) != "") ||
		strings.ContainsAny(strings.Join(lower.Cells, ""), "0123456789") {
		return nil
	}
	return header
}

// findColumns matches a candidate header row against the known fields. The user's choices in o take
// precedence.
func findColumns(header []string, row int, o TableOptions) columns {
	c := columns{header: header, row: row, of: map[string]column{}}
	if o.Roles != nil {
		for at, field := range o.Roles[:min(len(o.Roles), len(header))] {
			if other, twice := c.of[field]; twice {
				c.note(c.name(at), whichColumn(field, other.name, c.name(at)))
			} else if field != "" {
				c.choose(field, at)
			}
		}
		return c
	}
	for _, field := range slices.Sorted(maps.Keys(o.Columns)) {
		name := o.Columns[field]
		at := slices.IndexFunc(header, func(cell string) bool { return plainName(cell) == plainName(name) })
		switch {
		case name == "" && slices.Contains(FieldNames(), field):
		case at < 0 && slices.Contains(FieldNames(), field):
			c.note("", reason.New("column/unknown", name))
		default:
			c.choose(field, at)
		}
	}
	for at, cell := range header {
		field, col := parseHeaderCell(cell)
		if _, named := o.Columns[field]; field != "" && !named && c.fieldAt(at) == "" {
			col.at = at
			c.recognize(field, col)
		}
	}
	c.useNoteAsTitle()
	return c
}

// choose assigns a column to a field on the user's word.
func (c *columns) choose(field string, at int) {
	if !slices.Contains(FieldNames(), field) {
		c.note("", reason.New("column/unknown-field", field, FieldNames()))
		return
	}
	known, col := parseHeaderCell(c.header[at])
	if known == "" && (field == "price" || field == "measure") {
		col.qualify(col.name)
	}
	col.at, col.chosen = at, true
	c.of[field] = col
}

// recognize assigns a column to the field that its heading names, unless a better one has it.
func (c *columns) recognize(field string, col column) {
	other, twice := c.of[field]
	switch {
	case !twice:
		c.of[field] = col
	case slices.Contains(repeatableFields, field) || onSale(col, other) ||
		(field == "price" && priceClass(col) != priceClass(other)):
		if col.rank < other.rank {
			c.of[field] = col
		}
	case plainName(other.name) == plainName(col.name):
		c.note(col.name, reason.New("column/twice"))
	default:
		c.note(col.name, whichColumn(field, other.name, col.name))
	}
}

// The classes of price headings, from the most to the least telling.
const (
	saysPrice = iota
	saysCost
	saysAmount // which may also be a count
)

func priceClass(c column) int {
	switch {
	case c.rank >= ranks()["amount"]:
		return saysAmount
	case c.rank >= ranks()["cost"]:
		return saysCost
	}
	return saysPrice
}

// onSale reports whether a and b are a regular price and a sale price. The regular price is
// imported, because the sale's dates are in other columns.
func onSale(a, b column) bool {
	names := []string{plainName(a.name), plainName(b.name)}
	return slices.Contains(names, "regular price") && slices.Contains(names, "sale price")
}

func (c *columns) note(column string, why error) { c.bad = append(c.bad, RowError{c.row, column, why}) }

// name returns the heading of a column in lower case.
func (c columns) name(at int) string { return strings.ToLower(cellAt(c.header, at)) }

// whichColumn asks which of the columns with the given headings holds a field.
func whichColumn(field string, headings ...string) *reason.Reason {
	return reason.New("table/which-column", field, headings)
}

// fieldAt returns the field that a column holds, or "".
func (c columns) fieldAt(at int) (field string) {
	for f, col := range c.of {
		if col.at == at && (field == "" || f < field) {
			field = f
		}
	}
	return field
}

// unused returns the headings of the columns that are ignored.
func (c columns) unused() (names []string) {
	for at := range c.header {
		if name := c.name(at); c.fieldAt(at) == "" && name != "" && name != conflictsColumn {
			names = append(names, name)
		}
	}
	return names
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
func (c columns) missing() []RowError {
	switch {
	case c.header == nil:
		return nil // the row could not be read, and bad says why
	case !c.has("title"):
		return []RowError{{c.row, "", reason.New("table/unknown-columns", strings.Join(exportColumns, ","))}}
	}
	return []RowError{{c.row, "price", reason.New("column/missing")}}
}

// Column says how a column of a file was read.
type Column struct {
	Heading string   `json:"heading"`
	Field   string   `json:"field,omitempty"` // one of [FieldNames], or empty if the column is ignored
	Unit    string   `json:"unit,omitempty"`  // the currency that the heading names
	Per     string   `json:"per,omitempty"`   // the measure that the heading names, such as "kg"
	Cents   bool     `json:"cents,omitempty"` // whether the prices are in hundredths
	Samples []string `json:"samples"`         // the beginnings of its first cells that are not blank
}

// describe returns how each column was read.
func (c columns) describe(body []SourceRow) (all []Column) {
	const maxSamples, maxSampleLen = 3, 60
	for at := range c.header {
		field := c.fieldAt(at)
		col := c.of[field]
		one := Column{cellAt(c.header, at), field, col.money, col.per, col.cents, []string{}}
		for _, row := range body[:min(len(body), headerWithin)] {
			if cell := cellAt(row.Cells, at); cell != "" && len(one.Samples) < maxSamples && !c.isSection(row) {
				one.Samples = append(one.Samples, text.Begin(cell, maxSampleLen))
			}
		}
		all = append(all, one)
	}
	return all
}
