package host

import (
	"time"

	"coop/node/wish"
)

// billClient sets up invoices with tax, and bills a client's work until today. An older invoice of theirs is overdue.
func (b *sampleBuilder) billClient(treasurer *samplePerson, client string) {
	day := func(days int) string { return b.inDays(days, "12:00")[:len(time.DateOnly)] }
	b.do(treasurer, wish.SetTax{
		Name: b.text("VAT", "USt.", "IVA"), Rates: []string{b.text("23", "19", "21")}, From: day(-60),
	})
	b.do(treasurer, wish.SetUpBilling{
		Address:   new(b.text("12 Mill Lane\nCork", "Mühlenweg 12\n04109 Leipzig", "Calle Mayor 12\n46001 Valencia")),
		TaxNumber: new(b.text("IE1234567X", "DE123456789", "F12345678")),
	})
	b.do(treasurer, wish.IssueInvoice{Client: client, Extra: true, Day: day(-45), Lines: []wish.InvoiceLine{
		{Text: b.text("Safety check", "Sicherheitsprüfung", "Revisión de seguridad"), Quantity: "8", Price: "35"},
	}})
	b.do(treasurer, wish.IssueInvoice{Client: client, Through: day(0)})
}
