package pricelist

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/format/charset"
	"coop/node/format/sheet"
)

// BNN is the format of German organic wholesalers, named after their association. A file has a header record, one
// record for each article, and an end record. Fields have fixed positions, and semicolons between them.
const BNN sheet.Format = "bnn"

// The fields of the header record.
const (
	bnnVersion    = 1
	bnnCharset    = 2 // see [bnnEncodings]
	bnnSender     = 3
	bnnScope      = 4 // V for the complete list, T for a part, S for special offers
	bnnCurrency   = 6
	bnnValidFrom  = 7
	bnnValidUntil = 8
	bnnCreated    = 9
	bnnFileNumber = 11
)

// The fields of an article's record.
const (
	bnnCode           = 0
	bnnChange         = 1 // X if it is delisted, V if that is temporary
	bnnNextFile       = 2 // in the end record, which has no code; 99 if no file follows
	bnnName           = 6
	bnnName2          = 7
	bnnName3          = 8
	bnnBrand          = 10
	bnnOrigin         = 12
	bnnQuality        = 13
	bnnGroup          = 16
	bnnCaseSize       = 22 // in shop units
	bnnShopUnit       = 23 // what the price buys
	bnnPriceFactor    = 24
	bnnWeighed        = 25 // J or N
	bnnDeposit        = 26 // the code of the deposit for a shop unit
	bnnCaseDeposit    = 27
	bnnTax            = 33
	bnnPrice          = 37 // net
	bnnSpecial        = 61 // A if the price is a special offer
	bnnSpecialFrom    = 62
	bnnSpecialUntil   = 63
	bnnAvailableFrom  = 67
	bnnAvailableUntil = 68
)

// bnnEncodings are the encodings that the header record can name.
var bnnEncodings = map[string]string{"0": "CP850", "1": charset.Western}

// bnnRates are the German rates of the tax codes, in millionths. Code 3 is the flat rate for farmers, which changes too
// often to be assumed.
var bnnRates = map[string]int64{"1": 70_000, "2": 190_000}

// bnnGroups names the main product groups in the language of the files.
var bnnGroups = []string{1: "Backwaren", "Milchprodukte und Eier", "Obst und Gemüse", "Fleisch und Wurst",
	"Getreide, Saaten und Nüsse", "Nudeln, Müsli und Trockenobst", "Aufstriche und Honig", "Gewürze und Öle", "Süßes",
	"Besondere Sortimente", "Kaffee, Tee und Kakao", "Getränke", "Kräuter und Heilmittel", "Körperpflege",
	"Waschen und Putzen", "Haushalt", "Bücher", "Papier und Spielzeug", "Textilien", "Farben und Baustoffe"}

// bnnUnits spells out the abbreviations that wholesalers use for a shop unit.
var bnnUnits = map[string]string{
	"KI": "Kiste", "BD": "Bund", "SC": "Schale", "FL": "Flasche", "GL": "Glas", "BE": "Becher",
}

// Abbreviates reports whether short is a wholesaler's abbreviation of a measure.
func Abbreviates(short, measure string) bool { return measure != "" && bnnUnits[short] == measure }

func isBNN(file []byte) bool {
	head := bnnHead(file)
	return strings.HasPrefix(head, "BNN;") || strings.HasPrefix(head, `"BNN";`)
}

// bnnHead returns the ASCII characters at the start of a file, without empty lines.
func bnnHead(file []byte) string { return strings.TrimLeft(string(charset.Head(file)), "\r\n") }

// bnnRecord is the fields of one line.
type bnnRecord []string

// split fills r from a line. A quotation mark counts only at both ends of a field, since writers do not escape any.
func (r bnnRecord) split(line string) bnnRecord {
	r = r[:0]
	for more := true; more && len(r) <= bnnAvailableUntil; {
		field, rest, found := strings.Cut(line, ";")
		if inner, quoted := strings.CutPrefix(line, `"`); quoted {
			if before, after, closed := strings.Cut(inner, `";`); closed {
				field = before
				rest = after
				found = true
			} else if before, closed := strings.CutSuffix(inner, `"`); closed {
				field = before
				rest = ""
				found = false
			}
			field = strings.ReplaceAll(field, `""`, `"`)
		}
		r = append(r, field)
		line = rest
		more = found
	}
	return r
}

func (r bnnRecord) text(field int) string {
	if field >= len(r) || r[field] == "" {
		return ""
	}
	return text.Line(r[field])
}

// whole returns a whole number, such as a day in the form 20300514, or 0.
func (r bnnRecord) whole(field int) int {
	n, _ := strconv.Atoi(r.text(field))
	return n
}

// day returns a day in the form 2030-05-14.
func (r bnnRecord) day(field int) string {
	n := r.whole(field)
	return fmt.Sprintf("%04d-%02d-%02d", n/10000, n/100%100, n%100)
}

// decimal returns a number times 10^scale, or 0. Numbers have a decimal comma or point, and no thousands separator.
func (r bnnRecord) decimal(field, scale int) *big.Rat {
	const maxLen = 20
	number := strings.Replace(r.text(field), ",", ".", 1)
	if len(number) > maxLen || strings.Trim(number, "0123456789.") != "" {
		return new(big.Rat)
	}
	return exact(number, scale)
}

// bnnReader converts the records of a BNN file to articles.
type bnnReader struct {
	*Catalogue
	unit        string
	scale       int
	first, last int // the days on which the list is valid
	today       int // the day of the import, or the first of the list if that is later

	deposits map[string]int64 // the amount of each deposit code, or 0 if the file has none
	regular  map[string]bool  // the codes that have a record which is not a special offer

	rounded, specials int
	offerEnds         []string // the last day of each special offer whose price was taken
}

// readBNN reads a file for which [isBNN] holds.
func (c *Catalogue) readBNN(file []byte, units []string, ctx Context) {
	c.Format = BNN
	lines, err := c.decodeBNN(file, parseLayout(ctx.Layout("")).Encoding)
	if err != nil {
		c.List = c.refuse(err)
		return
	}
	top := slices.IndexFunc(lines, func(line string) bool { return line != "" })
	head := bnnRecord{}.split(lines[top])
	r := bnnReader{Catalogue: c, unit: c.Options.Unit, first: max(head.whole(bnnValidFrom), head.whole(bnnCreated)),
		deposits: map[string]int64{}, regular: map[string]bool{}}
	r.last, c.Sender = max(r.first, head.whole(bnnValidUntil)), Clip(head.text(bnnSender), order.MaxTitleLen)
	today, _ := strconv.Atoi(ctx.Now.Local().Format("20060102"))
	r.today = max(today, r.first)
	if currency := head.text(bnnCurrency); currency != "" {
		r.unit = cmp.Or(amount.Among(currency, units), amount.Among(strings.ToLower(currency), units), currency)
	}
	scale, known := ctx.Scales[r.unit]
	switch r.scale = scale; {
	case head.text(bnnVersion) != "3":
		c.List = c.refuse(reason.New("supplier/bnn-version", Clip(head.text(bnnVersion), 20)))
		return
	case !known:
		c.List = c.refuse(reason.New("order/unit", Clip(r.unit, 20)))
		return
	case c.Pricing.Basis != "" && c.Pricing.Basis != perPiece, c.Pricing.Prices == grossPrices:
		c.List = c.refuse(reason.New("supplier/bnn-prices"))
		return
	}
	until, err := time.ParseInLocation("20060102", head.text(bnnValidUntil), time.Local)
	if err == nil && ctx.Now.After(until.AddDate(0, 0, 1)) {
		c.Notices = append(c.Notices, reason.New("supplier/expired", until.Format(time.DateOnly)))
	}
	chose := c.hasChoices()
	earlier := parseLayout(ctx.Layout(c.Sender))
	c.noteEncoding(earlier)
	if earlier.Headings == string(BNN) && earlier.TaxCodes != nil {
		c.recall(layout{Pricing: Pricing{TaxCodes: earlier.TaxCodes}}, header{})
	}
	if chose {
		c.Layout = layout{Headings: string(BNN), Encoding: c.Options.Encoding,
			Pricing: Pricing{TaxCodes: c.Pricing.TaxCodes}}.String()
	}
	lines[top] = ""
	r.readRecords(lines, head)
}

// decodeBNN returns the lines of a file. earlier is the encoding that the user chose for an earlier one.
func (c *Catalogue) decodeBNN(file []byte, earlier string) ([]string, error) {
	declared := bnnEncodings[bnnRecord{}.split(bnnHead(file)).text(bnnCharset)]
	decoded, err := charset.Decode(file, c.Options.Encoding, declared, earlier)
	if err != nil {
		return nil, err
	}
	c.Encoding = decoded.Encoding
	c.notice = decoded.Notice
	all := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(decoded.Text)
	switch n := strings.Count(all, "\n"); {
	case n > 2*sheet.MaxRows:
		return nil, reason.New("table/many-rows", sheet.MaxRows)
	case !isBNN([]byte(all[:min(len(all), n+20)])): // in the encoding that the user named
		return nil, reason.New("charset/damaged", 1, decoded.Encoding)
	}
	return strings.Split(all, "\n"), nil
}

func hasFields(line string) bool { return strings.Trim(line, "; \t") != "" }

// eachRecord calls visit for the articles. It returns the end record's number of the next file, and its row.
func eachRecord(lines []string, visit func(row int, r bnnRecord)) (nextFile string, row int) {
	var r bnnRecord
	for i, line := range lines {
		switch r = r.split(line); {
		case !hasFields(line):
		case r.text(bnnCode) == "" && r.text(bnnName) == "" && r.text(bnnNextFile) != "":
			return r.text(bnnNextFile), i + 1
		default:
			visit(i+1, r)
		}
	}
	return "", len(lines)
}

func (b *bnnReader) readRecords(lines []string, head bnnRecord) {
	nextFile, end := eachRecord(lines, func(_ int, r bnnRecord) {
		b.deposits[r.text(bnnDeposit)], b.deposits[r.text(bnnCaseDeposit)] = 0, 0
		if r.text(bnnSpecial) != "A" && b.isAvailable(r) {
			b.regular[r.text(bnnCode)] = true
		}
	})
	delete(b.deposits, "")
	delete(b.deposits, "0")
	if at := slices.IndexFunc(lines[end:], hasFields); at >= 0 {
		b.fail(reason.New("import/row", end+at+1, reason.New("supplier/bnn-after-end")))
	}
	var deposits []string // of each entry
	eachRecord(lines, func(row int, r bnnRecord) {
		before := len(b.Entries)
		b.readRecord(row, r)
		if len(b.Entries) > before {
			deposits = append(deposits, r.text(bnnDeposit))
		}
	})
	unknown := 0
	for i, code := range deposits {
		if amount, has := b.deposits[code]; has && !b.Entries[i].Weighed() {
			b.Entries[i].Deposit, b.Entries[i].UnknownDeposit = amount, amount == 0
			if amount == 0 {
				unknown++
			}
		}
	}
	b.Partial = head.text(bnnScope) != "V" || head.whole(bnnFileNumber) > 1 || nextFile != "99"
	if b.Partial {
		code := map[bool]string{false: "supplier/bnn-partial", true: "supplier/bnn-no-end"}[nextFile == ""]
		b.Notices = append(b.Notices, reason.New(code))
	}
	slices.Sort(b.TaxCodes)
	b.askTaxCodes("MwSt", func(code string) bool { return bnnRates[code] != 0 })
	b.count("supplier/sold-out", len(b.Withdrawn))
	b.count("supplier/bnn-specials", b.specials)
	if len(b.offerEnds) > 0 {
		b.Notices = append(b.Notices, reason.New("supplier/offers-end", len(b.offerEnds), slices.Min(b.offerEnds)))
	}
	b.count("supplier/bnn-deposits", unknown)
	b.count("supplier/rounded", b.rounded)
}

func (b *bnnReader) isAvailable(r bnnRecord) bool {
	change, until := r.text(bnnChange), r.whole(bnnAvailableUntil)
	return change != "X" && change != "V" && (until == 0 || until >= b.first) &&
		(b.last == 0 || r.whole(bnnAvailableFrom) <= b.last)
}

func (b *bnnReader) readRecord(row int, r bnnRecord) {
	code := r.text(bnnCode)
	name := r.text(bnnName)
	price := r.decimal(bnnPrice, b.scale)
	factor := r.decimal(bnnPriceFactor, 0)
	_, isDeposit := b.deposits[code]
	switch {
	case !b.isAvailable(r):
		if !b.regular[code] {
			b.Withdrawn = append(b.Withdrawn, code)
		}
	case len(r) <= bnnPrice+1: // a file that was cut off may end within a price
		b.fail(reason.New("import/row", row, reason.New("supplier/bnn-short", len(r))))
	case isDeposit:
		b.deposits[code] = min(round(price), ledger.MaxAmount)
	case r.text(bnnSpecial) == "A" && b.regular[code]:
		b.specials++
	case r.text(bnnSpecial) == "A" && cmp.Or(r.whole(bnnSpecialUntil), b.today) < b.today:
		b.Skipped = append(b.Skipped, reason.New("supplier/offer-ended", row, Clip(name, order.MaxNameLen),
			r.day(bnnSpecialUntil)))
	case r.text(bnnSpecial) == "A" && r.whole(bnnSpecialFrom) > b.today:
		b.Skipped = append(b.Skipped, reason.New("supplier/offer-later", row, Clip(name, order.MaxNameLen),
			r.day(bnnSpecialFrom)))
	case factor.Sign() != 0 && factor.Cmp(big.NewRat(1, 1)) != 0:
		b.Skipped = append(b.Skipped, reason.New("supplier/bnn-factor", row, Clip(name, order.MaxNameLen),
			r.text(bnnPriceFactor)))
	default:
		b.readArticle(row, r, price)
		if r.text(bnnSpecial) == "A" && r.whole(bnnSpecialUntil) != 0 {
			b.offerEnds = append(b.offerEnds, r.day(bnnSpecialUntil))
		}
	}
}

func (b *bnnReader) readArticle(row int, r bnnRecord, price *big.Rat) {
	a := order.Article{Code: r.text(bnnCode), Name: r.text(bnnName), Measure: r.text(bnnShopUnit), Per: 1, Step: 1,
		Category: groupName(r.whole(bnnGroup)), Tax: b.rate(row, r.text(bnnTax)),
		Note: joinNote(r.text(bnnName2), r.text(bnnName3), r.text(bnnBrand), r.text(bnnOrigin), r.text(bnnQuality))}
	size, grams := r.decimal(bnnCaseSize, 0), gramsIn(a.Measure)
	if kilogramWords.has(a.Measure) {
		grams = order.Kilogram
	} else if r.text(bnnWeighed) != "J" && size.IsInt() {
		grams = 0
	}
	switch {
	case grams > 0:
		a.Measure, a.Per, a.Case = "", order.Kilogram, round(times(size, grams, 1))
		a.Step, price = DefaultStep(a.Case), times(price, order.Kilogram, grams)
	case size.IsInt():
		a.Case = round(size)
	default: // as in "2,5 x 1 l", which cannot be shared in whole pieces
		a.Measure, price = r.text(bnnCaseSize)+" × "+a.Measure, price.Mul(price, size)
	}
	a.Case = cmp.Or(a.Case, a.Step)
	if pieceWords.has(a.Measure) {
		a.Measure = ""
	}
	a.Measure = cmp.Or(bnnUnits[a.Measure], a.Measure)
	rounded := setPrice(&a, price, false)
	if a.Net == 0 {
		b.skip(row, a.Name, r.text(bnnPrice))
		return
	}
	b.add(Entry{Article: a, Row: row, Unit: b.unit})
	if rounded {
		b.rounded++
	}
}

// rate returns the rate of a tax code, and notes the code.
func (b *bnnReader) rate(row int, code string) int64 {
	code = cmp.Or(Clip(code, 10), "0")
	switch {
	case slices.Contains(b.TaxCodes, code):
	case len(b.TaxCodes) < maxTaxCodes:
		b.TaxCodes = append(b.TaxCodes, code)
	default:
		b.fail(reason.New("import/row", row, reason.New("supplier/tax-rate", code)))
	}
	if rate, given := b.Pricing.rateOfCode(code); given {
		return rate
	}
	return bnnRates[code]
}

// groupName returns the name of the main group of a product group, which has two or four digits.
func groupName(group int) string {
	if group >= 100 {
		group /= 100
	}
	if group < 0 || group >= len(bnnGroups) {
		return ""
	}
	return bnnGroups[group]
}
