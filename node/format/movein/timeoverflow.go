package movein

import (
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// timeOverflow is the format of the reports of members, transfers, offers and requests. Headings are in the language of
// whoever downloaded the report, so most columns are found by position.
var timeOverflow = format{
	balances: timeBalances, recognize: (*table).recognizeTimeOverflow, balance: (*table).hours,
	unknown: reason.New("movein/not-timeoverflow"),
}

const timeBalances = "balance balanc balans saldo solde"

func (t *table) recognizeTimeOverflow() (read func(), columns map[string]int) {
	const memberColumns = 9
	balance := slices.IndexFunc(t.header, func(h string) bool {
		return slices.Contains(strings.Fields(timeBalances), tabular.Fold(h))
	})
	if balance < 0 && len(t.header) == memberColumns {
		balance = memberColumns - 1
	}
	switch {
	case t.column("N") == 0 && balance > 1:
		columns = map[string]int{"key": 0, "name": 1, "balance": balance}
	case len(t.header) != 5 || strings.ContainsAny(t.header[0], "0123456789"):
	case t.header[0] != "":
		read = func() { t.each(KindHistory, []int{0, 1, 2, 3, 4}, t.readTimeTransfer) }
	case isOneOf(t.header[1], "offer", "oferta", "offre", "eskaintza", "aanbieding"):
		read = func() { t.readPosts(false) }
	case isOneOf(t.header[1], "request", "inquiry", "demanda", "demande", "eskaera", "verzoek"):
		read = func() { t.readPosts(true) }
	}
	return read, columns
}

var clockTime = lazy.Regexp(`^(-?)(\d{1,6}):([0-5]\d)(?::00)?$`)

// seconds parses a duration. The report of members has seconds, and that of transfers has h:mm.
func (t *table) seconds(row sheet.Row, column int) (int64, error) {
	typed := strings.Replace(cell(row, column), "−", "-", 1)
	if m := clockTime().FindStringSubmatch(typed); m != nil {
		hours, _ := strconv.ParseInt(m[1]+m[2], 10, 64)
		minutes, _ := strconv.ParseInt(m[1]+m[3], 10, 64)
		return hours*3600 + minutes*60, nil
	}
	n, err := strconv.ParseInt(typed, 10, 64)
	if err != nil {
		return 0, t.badCell(row, column)
	}
	return n, nil
}

func (t *table) hours(row sheet.Row, column int) (*big.Rat, error) {
	n, err := t.seconds(row, column)
	return big.NewRat(n, 3600), err
}

// readTimeTransfer reads a transfer. It has no ID, and names change when people leave, so its time and its amount
// identify it.
func (t *table) readTimeTransfer(row sheet.Row) error {
	when, ok := parseTime(cell(row, 0))
	if !ok {
		return t.badCell(row, 0)
	}
	n, err := t.seconds(row, 4)
	if err != nil || n < 0 || n%60 != 0 {
		return t.badCell(row, 4)
	}
	sum := fmt.Sprintf("%d:%02d", n/3600, n/60%60)
	t.addTransfer(fmt.Sprint(when.Unix(), sum), when, cell(row, 1), cell(row, 2), sum, cell(row, 3))
	return nil
}

var nameWithNumber = lazy.Regexp(`^(.+) \((\d*)\)$`)

// readPosts reads offers or requests. A row with nothing but a title starts a category.
func (t *table) readPosts(request bool) {
	category := ""
	t.each(KindListings, []int{0, 1, 2, 3}, func(row sheet.Row) (err error) {
		if cell(row, 0) == "" && len(row.Cells) == 2 {
			category = strings.TrimPrefix(cell(row, 1), "-")
			return nil
		}
		p := Post{Row: row.Number, Title: cell(row, 1), Category: category, Request: request}
		if p.ID, err = t.key(row, 0); err != nil {
			return err
		}
		owner := nameWithNumber().FindStringSubmatch(cell(row, 3))
		if owner == nil {
			return t.badCell(row, 3)
		}
		p.Holder = (Holder{Key: owner[2], Names: owner[1:2]})
		if p.Key == "" {
			p.Key = owner[1]
		}
		for tag := range strings.SplitSeq(cell(row, 2), ",") {
			if tag = strings.TrimSpace(tag); tag != "" {
				p.Tags = append(p.Tags, tag)
			}
		}
		t.Posts = append(t.Posts, p)
		return nil
	})
}
