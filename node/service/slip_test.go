package service_test

import (
	"time"

	"coop/node/format/sheet"
	"coop/node/service/payments"
	"coop/node/view"
)

func init() {
	day := time.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	rows := [3]string{"Date|From|To", day + "|Zoë Müller|Ana", day + "|Bo|Ana"}
	importers = append(importers, importer{"slips", "amount", "Amount", rows, false, importSlips})
}

func importSlips(v *view.View, file []byte, l sheet.Layout) (cents []int64, warns bool, err error) {
	plan, err := payments.EnterSlips{Table: file, Layout: l}.Plan(v)
	for _, s := range plan.Slips {
		cents = append(cents, s.Amount)
	}
	return cents, len(plan.Warnings) > 0, err
}
