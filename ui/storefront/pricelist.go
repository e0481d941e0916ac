package storefront

import (
	"bytes"
	"fmt"

	"coop/node/format/sheet"
)

const priceListFile = "price-list.csv"

// priceList returns the goods with a fixed price, in a form that another co-op's supplier import reads without a
// question. Their keys are the codes, by which that co-op's order file names them.
func (s *Site) priceList() ([]byte, error) {
	rows := [][]sheet.Cell{sheet.Texts("code", "name", "category", "price", "unit", "step")}
	for _, p := range s.content.Products {
		if p.Price == "" || p.Bookable || (p.Stock != nil && *p.Stock == 0) {
			continue
		}
		step := fmt.Sprint(p.Step)
		if p.Weighed {
			p.Measure, step = "kg", step+" g"
		}
		if s.days != nil && !p.Pickup.IsZero() {
			p.Title += " (" + s.language.Time("Monday", p.Pickup.In(s.zone)) + ")"
		}
		rows = append(rows, sheet.Texts(p.Key, p.Title, p.Category, p.Price+" "+p.Unit, p.Measure, step))
	}
	var file bytes.Buffer
	err := sheet.WriteCSV(&file, rows, false)
	return file.Bytes(), err
}
