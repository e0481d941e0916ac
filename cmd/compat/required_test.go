package compat

import "strings"

// neverRequired has the fields that the references up to release 0.6 call required, although every release lets them be
// absent.
const neverRequired = `
	BankEntry:returns BankImportQ:layout Bill:id BillLine:request BookEntry:returns BookEntryA:returns ClientInvoice:id
	EntryCorrection:until EntryPurpose:returns EntrySide:returns HoursSum:leave HoursSum:sick InvoiceDraft:id
	JournalEntry:id MoveInQ:layout PayFigures:leave PayFigures:sick PaySlip:leave PaySlip:sick PossiblePayment:returns
	Product:pickup PublicProduct:closes_at PublicProduct:pickup PublicSiteA:reopens ReportA:after_dues Status:setup
	TableRow:attachments TaxItem:id desk.SaleItem:from desk.SaleItem:seen desk.SaleItem:until desk.SeenItem:order
	wish.BatchFile:layout wish.EnterSlips:layout wish.ProposeJournal:layout wish.ProposeOpening:layout
	wish.SendBill:layout wish.SetClientPrice:who`

// correctRequired makes those fields optional in a released reference that has passed through [keyLists].
func correctRequired(reference any) {
	schemas := reference.(map[string]any)["components"].(map[string]any)["schemas"].(map[string]any)
	for entry := range strings.FieldsSeq(neverRequired) {
		name, field, _ := strings.Cut(entry, ":")
		schema, _ := schemas[name].(map[string]any)
		required, _ := schema["required"].(map[string]any)
		if delete(required, field); len(required) == 0 {
			delete(schema, "required")
		}
	}
}
