package network

import (
	"coop/crdt/reason"
	"coop/crdt/sale"
	"coop/node/sheet"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showOrderFile(*api.View, *kit.Visit) (kit.Page, error) {
	return kit.Page{Template: "order-file", Title: "Enter a co-op’s order file"}, nil
}

func importOrderFile(v *kit.Visit) (string, error) {
	file, err := v.Files.ReadOne(func([]byte) (int64, error) {
		return sheet.MaxBytes, reason.New("sale/not-an-order", sale.MaxLines)
	})
	if err != nil {
		return "", err
	}
	return v.SignAndOpen("/sales/", wish.ImportSale{File: file, Amount: v.Typed("total")})
}
