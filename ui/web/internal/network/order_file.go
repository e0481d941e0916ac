package network

import (
	"coop/crdt/reason"
	"coop/crdt/rules/sale"
	"coop/node/format/sheet"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

func showOrderFile(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "order-file", Title: "Enter a co-op’s order file"}, nil
}

func importOrderFile(r *kit.Request) (string, error) {
	file, err := shared.PostedImportFile(r, func([]byte) (int64, error) {
		return sheet.MaxBytes, reason.New("sale/not-an-order", sale.MaxLines)
	})
	if err != nil {
		return "", err
	}
	cmd := sales.ImportSale{File: file, Amount: r.Typed("total"), Encoding: r.Typed("encoding")}
	path, err := r.SignAndOpen("/sales/", cmd)
	if shared.AsksEncoding(r, err) {
		r.PostForm.Set("packed", kit.PackFile(file))
	}
	return path, err
}
