package statement

import (
	"cmp"
	"html"
	"iter"
	"slices"
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// maxOFXHeader is how many bytes may precede the first element.
const maxOFXHeader = 4096

var (
	ofxStart = lazy.Regexp(`(?is)^(OFXHEADER\s*:|((<|DATA:).*)?<OFX[\s>])`)

	// ofxGroups are the aggregates whose elements are kept apart from those of the statement or transaction.
	ofxGroups = wordSet("BANKACCTTO CCACCTTO LEDGERBAL AVAILBAL CURRENCY ORIGCURRENCY")
	ofxFields = wordSet("CURDEF ACCTID DTEND BALAMT DTASOF TRNTYPE DTPOSTED TRNAMT NAME EXTDNAME MEMO REFNUM",
		"CHECKNUM CURSYM FITID CORRECTFITID")
	ofxDebits = wordSet("DEBIT FEE SRVCHG CHECK PAYMENT CASH DIRECTDEBIT REPEATPMT")

	// ofxEitherWay are the types that can be debits or credits.
	ofxEitherWay = wordSet("POS ATM")
)

// ofxReader collects the bank and card statements of an Open Financial Exchange file. Version 1 is SGML, in which
// only aggregates have end tags, and version 2 is XML. Banks follow neither strictly.
type ofxReader struct {
	File
	layout      Layout
	statement   Statement
	head, entry map[string]string // the elements of the open statement and transaction; nil if none is open
	group       string            // the open one of ofxGroups, followed by a dot
	parts       int               // statements and transactions so far
	entries     int               // transactions so far

	anyNegative, positiveDebit bool
	undirected                 error // the question about the first of ofxEitherWay that has no sign
}

func readOFX(text string, layout Layout) (File, error) {
	r := ofxReader{File: File{Format: FormatOFX, Header: []string{FormatOFX}}, layout: layout}
	complete := false
	for tag, value := range ofxTags(text) {
		if err := r.readTag(tag, value); err != nil {
			return File{}, err
		}
		complete = tag == "/OFX"
	}
	switch {
	case !complete || r.head != nil:
		return File{}, reason.New("statement/cut-off")
	case r.positiveDebit && !r.anyNegative && layout.Signs == "":
		return r.File, reason.New("statement/positive-debits")
	case r.undirected != nil && !r.anyNegative:
		return r.File, r.undirected
	}
	r.Unknown = nil
	return r.File, nil
}

// ofxTags iterates over the tags of a file, in capitals, each with the text that follows it.
func ofxTags(text string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, rest, more := strings.Cut(text, "<"); more; _, rest, more = strings.Cut(rest, "<") {
			if strings.HasPrefix(rest, "!--") {
				_, rest, _ = strings.Cut(rest, "-->")
				continue
			}
			piece, _, _ := strings.Cut(rest, "<")
			tag, value, closed := strings.Cut(piece, ">")
			value, rest = html.UnescapeString(value), rest[len(piece):]
			if data, ok := strings.CutPrefix(rest, "<![CDATA["); ok {
				value, rest, _ = strings.Cut(data, "]]>")
			}
			if closed && !yield(strings.ToUpper(strings.TrimSpace(tag)), strings.TrimSpace(value)) {
				return
			}
		}
	}
}

func (r *ofxReader) readTag(tag, value string) (err error) {
	switch {
	case r.parts > maxXMLParts || (ofxFields[tag] && len(value) > maxFieldBytes):
		return errTooComplex()
	case r.entries > maxEntries:
		return errManyEntries()
	case tag == "STMTRS" || tag == "CCSTMTRS":
		if r.head != nil {
			return reason.New("statement/cut-off")
		}
		r.statement = Statement{}
		r.head = map[string]string{}
		r.group = ""
		r.parts++
	case r.head == nil:
	case tag == "/STMTRS" || tag == "/CCSTMTRS":
		return cmp.Or(r.endEntry(), r.endStatement())
	case tag == "STMTTRN":
		err = r.endEntry()
		r.entry = map[string]string{}
		r.parts++
		r.entries++
	case tag == "/STMTTRN" || tag == "/BANKTRANLIST":
		return r.endEntry()
	case tag == "STMTTRNP":
		r.Pending++
	case ofxGroups[tag] && value == "":
		r.group = tag + "."
	case ofxGroups[strings.TrimPrefix(tag, "/")]:
		r.group = ""
	case tag == "DTPOSTED" && (r.entry == nil || r.entry[tag] != ""): // the start of a transaction is missing
		return reason.New("statement/entry", len(r.statement.Lines)+1)
	case ofxFields[tag] && r.entry != nil:
		r.entry[r.group+tag] = joinText(value)
	case ofxFields[tag]:
		r.head[r.group+tag] = joinText(value)
	}
	return err
}

// endEntry adds the open transaction to the statement. One that corrects an earlier download is refused.
func (r *ofxReader) endEntry() error {
	e := r.entry
	r.entry, r.group = nil, ""
	if e == nil {
		return nil
	}
	kind := strings.ToUpper(e["TRNTYPE"])
	if kind == "HOLD" {
		r.Pending++
		return nil
	}
	day, dated := parseOFXDay(e["DTPOSTED"])
	amount, ok := parseOFXAmount(e["TRNAMT"])
	if !dated || !ok || e["CORRECTFITID"] != "" {
		return reason.New("statement/entry", len(r.statement.Lines)+1)
	}
	r.anyNegative = r.anyNegative || amount < 0
	var was former
	if r.layout.Signs == "ignore" && ofxEitherWay[kind] {
		was.amounts[0] = min(amount, -amount)
	}
	if amount > 0 && r.isDebit(kind, e["TRNAMT"]) {
		amount = -amount
	}
	r.statement.Lines = append(r.statement.Lines, Line{
		Day: day, Amount: amount, Name: first(e["EXTDNAME"], e["NAME"]), Text: e["MEMO"], ID: e["FITID"],
		Account: NormalizeAccount(e["BANKACCTTO.ACCTID"]), extra: joinText(e["REFNUM"], e["CHECKNUM"]), former: was,
	})
	return r.statement.setCurrency(e["CURRENCY.CURSYM"])
}

// isDebit reports whether a transaction with a positive amount is money out. That needs a bank whose signs are to be
// ignored.
func (r *ofxReader) isDebit(kind, amount string) bool {
	r.positiveDebit = r.positiveDebit || ofxDebits[kind]
	if r.layout.Signs != "ignore" || !ofxEitherWay[kind] || strings.HasPrefix(amount, "+") {
		return r.layout.Signs == "ignore" && ofxDebits[kind]
	}
	meaning := r.layout.foldedWords()[foldWord(kind)]
	if meaning != "in" && meaning != "out" && !slices.Contains(r.Unknown, kind) {
		r.Unknown = append(r.Unknown, kind)
		r.undirected = cmp.Or[error](r.undirected, reason.New("statement/row-sign", len(r.statement.Lines)+1, kind))
	}
	return meaning == "out"
}

// endStatement adds the open statement to the file. Many banks give the balance at the time of the download, so it
// counts only if the list of transactions reaches its day and ends there.
func (r *ofxReader) endStatement() error {
	s, head := r.statement, r.head
	s.Account, r.head = NormalizeAccount(head["ACCTID"]), nil
	day, dated := parseOFXDay(head["LEDGERBAL.DTASOF"])
	balance, stated := parseOFXAmount(head["LEDGERBAL.BALAMT"])
	covered := slices.ContainsFunc(s.Lines, func(l Line) bool { return l.Day.Equal(day) })
	if dated && stated && !covered {
		day, covered = r.balanceDay(head["LEDGERBAL.DTASOF"], head["DTEND"])
	}
	if dated && stated && covered && !slices.ContainsFunc(s.Lines, func(l Line) bool { return l.Day.After(day) }) {
		s.Opening, s.Closing = &Balance{day, balance}, &Balance{day, balance}
		for _, l := range s.Lines {
			s.Opening.Amount -= l.Amount
			if l.Day.Before(s.Opening.Day) {
				s.Opening.Day = l.Day
			}
		}
	}
	if r.layout.Signs == "flip" {
		s.flip()
	}
	err := s.setCurrency(head["CURDEF"])
	r.Statements = append(r.Statements, s)
	return err
}

// balanceDay returns the day that ends with a balance, and whether a list without entries on the balance's date reaches
// it. DTEND is exclusive, but many banks write the list's last day there. Only the first of a month is taken to exclude
// its day for certain.
func (r *ofxReader) balanceDay(asOf, listEnd string) (day time.Time, covered bool) {
	const midnight = "0000"
	day, _ = parseOFXDay(asOf)
	end, _ := parseOFXDay(listEnd)
	at, until := ofxClock(asOf), cmp.Or(ofxClock(listEnd), midnight)
	switch exclusive := until == midnight && end.Day() == 1; {
	case !day.Equal(end):
		return day, day.Before(end)
	case exclusive && at == midnight:
		return day.AddDate(0, 0, -1), true
	case exclusive && at != "":
		return day, false
	case exclusive || at > until:
		r.Doubts = append(r.Doubts, reason.New("statement/late-balance", day.Format(time.DateOnly)))
	}
	return day, true
}

// ofxClock returns the hour and minute of a date as HHMM, or "" if it has none.
func ofxClock(text string) string {
	if len(text) < 12 || strings.Trim(text[8:12], "0123456789") != "" {
		return ""
	}
	return text[8:12]
}

// parseOFXDay returns the day as the bank wrote it, whatever time zone follows.
func parseOFXDay(text string) (time.Time, bool) {
	const layout = "20060102"
	day, err := time.Parse(layout, text[:min(len(text), len(layout))])
	return day, err == nil
}

// parseOFXAmount parses a signed number with a decimal point or comma. OFX allows no thousands separator, and a
// comma that looks like one is refused.
func parseOFXAmount(text string) (Amount, bool) {
	text, negative := strings.CutPrefix(strings.TrimPrefix(text, "+"), "-")
	a, ok := parseCommaDecimal(text)
	if negative {
		a = -a
	}
	_, fraction, _ := strings.Cut(text, ",")
	return a, ok && len(fraction) != 3
}
