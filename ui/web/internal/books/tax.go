package books

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// rateOption is a tax rate in a select.
type rateOption struct{ ID, Name string }

func newRateOption(v kit.Translator, percent string) rateOption {
	return rateOption{percent, v.Language.Say("{0}%", v.FormatNumber(percent))}
}

// taxRateOptions returns the rates that a chart has categories for, and then 0. It is empty in a co-op without tax.
func taxRateOptions(v kit.Translator, chart []booksapi.Category) (all []rateOption) {
	for _, c := range chart {
		if rate, _ := category.Code(c.Code).TaxRate(); rate > 0 {
			all = append(all, newRateOption(v, category.Percent(rate)))
		}
	}
	if len(all) == 0 {
		return nil
	}
	return append(all, newRateOption(v, "0"))
}

// TaxField returns the select for the tax that an entry includes, or nil in a co-op without tax.
func (f booksHelpers) TaxField(chart []booksapi.Category, name string) *kit.FormInput {
	rates := taxRateOptions(f.Translator, chart)
	if len(rates) == 0 {
		return nil
	}
	in := f.Input(name, f.Say("Tax included"), "")
	in.Options, in.EmptyOption = rates, "–"
	return &in
}

// TaxName returns what an invoice calls its tax, in the reader's language.
func (f booksHelpers) TaxName(name string) template.HTML {
	if name == "" {
		return f.Say("Tax")
	}
	return kit.Isolated(f.Language.TaxName(name))
}

// TypedTaxes returns the tax of an invoice as its form shows it.
func (f booksHelpers) TypedTaxes(taxes []booksapi.TaxedAmount) string {
	if len(taxes) == 1 && !kit.IsNonzero(taxes[0].Rate) {
		return "0%"
	}
	var all []string
	for _, t := range taxes {
		if kit.IsNonzero(t.Tax) {
			all = append(all, f.FormatInput(t.Rate)+"%="+f.FormatInput(t.Tax))
		}
	}
	return strings.Join(all, " ")
}

// TypedCategory returns a category with the tax beside it, as an import reads them.
func (booksHelpers) TypedCategory(parts []booksapi.CategoryPart) string {
	if len(parts) == 3 && parts[2].Category.Code == string(category.BankFees) { // the import adds it again
		parts = parts[:2]
	}
	if rate, ok := category.Code(parts[len(parts)-1].Category.Code).TaxRate(); ok && len(parts) == 2 {
		return withTaxRate(parts[0].Category.Code, category.Percent(rate))
	}
	return parts[0].Category.Code
}

// withTaxRate gives a category of an import another rate, unless percent is empty.
func withTaxRate(typed, percent string) string {
	code, _, _ := strings.Cut(typed, "+")
	if percent != "" {
		return code + "+" + percent + "%"
	}
	return typed
}

// taxPage has the tax report, if the co-op has started to charge tax, and the settings.
type taxPage struct {
	booksapi.BillingSetup
	Rates  string
	Report *booksapi.TaxReportResponse

	Quarters   []taxQuarter // the latest, newest first
	Parties    []taxParty
	CanFile    bool // whether the user can record a return for the report's days
	HasEnded   bool // whether those days are over
	MayReplace bool // whether the user's next download would replace the exported figures
	Settings   bool // whether the page shows the settings in place of the report

	Filed       *booksapi.TaxReturn // the return for exactly those days, or nil
	Stated      *booksapi.TaxReturn // that return or else their export, whose total the page shows; or nil
	Warnings    []*api.Localized    // without those that the status shows
	RateOptions []rateOption
}

// rateChoice is something that a report leaves out, with the rates that a correction can give it.
type rateChoice struct {
	booksapi.LeftOut
	Options     []rateOption
	MayBeExempt bool // whether it is the rest of a category, which can be said to bear no tax
}

// RateChoice offers the options if l is an invoice or an entry that can be corrected.
func (f booksHelpers) RateChoice(l booksapi.LeftOut, options []rateOption) rateChoice {
	if l.Final || (l.Kind != "invoice" && l.Kind != "entry") {
		options = nil
	}
	return rateChoice{l, options, l.Kind == "category" && f.Supports(member.CompleteReturns)}
}

// Negated returns an amount with the other sign.
func (booksHelpers) Negated(amount string) string {
	if positive, wasNegative := strings.CutPrefix(amount, "-"); wasNegative || !kit.IsNonzero(amount) {
		return positive
	}
	return "-" + amount
}

// Total returns the amount that the page shows first.
func (d taxPage) Total() string {
	if d.Stated != nil {
		return d.Stated.Total
	}
	return d.Report.Total
}

// taxQuarter is a tab of the tax page.
type taxQuarter struct {
	quarter
	IsFiled bool
}

// showsSettings reports whether a request is for the settings, or has posted one of their forms.
func showsSettings(r *kit.Request) bool {
	return r.Query("show") == "settings" || r.Typed("do") == "save" || r.Typed("do") == "id"
}

// fillReport adds the report for the days of q, and its status.
func (d *taxPage) fillReport(pr *api.Presenter, r *kit.Request, q booksapi.TaxReportRequest) error {
	report, err := booksapi.TaxReportRoute.Answer(pr, q)
	if err != nil {
		return err
	}
	d.Report = &report
	d.HasEnded = report.Until <= pr.Today().String()
	d.CanFile = pr.Me.Holds(member.Treasurer) && d.HasEnded && len(report.Filed) == 0
	d.RateOptions = taxRateOptions(r.Translator, booksapi.Categories(pr))
	for i, filed := range report.Filed {
		if filed.From == report.From && filed.Until == report.Until && filed.Basis == report.Basis {
			d.Filed = &report.Filed[i]
		}
	}
	d.Stated = cmp.Or(d.Filed, report.Exported)
	d.Warnings = slices.DeleteFunc(slices.Clone(report.Warnings), func(w *api.Localized) bool {
		return w.Code == "tax/changed-since"
	})
	books := tax.NewBooks(pr.View, report.Unit)
	if report.Exported != nil {
		export, _ := pr.State.Invoices.Exports.Get(report.Exported.ID)
		d.MayReplace = books.ExportRecords(export.Filed.Days)
	}
	for i := range 4 {
		q := quarterOf(pr.Today().Time()).Add(-i)
		isFiled := books.IsFiled(bank.DayOf(q.start), bank.DayOf(q.Add(1).start)-1)
		d.Quarters = append(d.Quarters, taxQuarter{q, isFiled})
	}

	texts := map[record.ID]*string{}
	for i, item := range report.Items {
		if item.Text == "" {
			texts[item.ID] = &report.Items[i].Text
		}
	}
	for i, l := range report.LeftOut {
		if l.Text == "" {
			texts[l.ID] = &report.LeftOut[i].Text
		}
	}
	return useBankTexts(pr, r, texts)
}

// taxParty is a supplier or customer.
type taxParty struct {
	api.Who
	TaxNumber string
}

// taxQuery reads the days of a report from an address or a form.
func taxQuery(pr *api.Presenter, field func(string) string) booksapi.TaxReportRequest {
	q := booksapi.TaxReportRequest{
		From: field("first"), Until: field("last"), Basis: field("basis"), Unit: field("unit"),
	}
	if q.Basis == "" && usesPaymentDays(pr, q) {
		q.Basis = "payment"
	}
	return q
}

func showTax(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	q := taxQuery(pr, r.Query)
	numbers := billing.TaxNumbers(pr.View)
	d := taxPage{Settings: showsSettings(r)}
	for _, who := range ownersOfKind(pr, ledger.OwnerSupplier) {
		d.Parties = append(d.Parties, taxParty{who, numbers[who.ID]})
	}
	slices.SortFunc(d.Parties, func(a, b taxParty) int { return alphabet.Compare(a.Name, b.Name) })
	d.BillingSetup, err = booksapi.BillingSetupRoute.Answer(pr, api.Nothing{})
	for _, rate := range d.TaxRates {
		d.Rates = strings.TrimSpace(d.Rates + " " + r.FormatInput(rate) + "%")
	}
	if err == nil && d.TaxFrom != "" && !d.Settings {
		err = d.fillReport(pr, r, q)
	}
	return kit.Page{Template: "tax", Title: "Tax", Data: d, Style: billingStyle}, err
}

// usesPaymentDays reports whether the return for the first day of q went by day of payment, or else the latest one.
func usesPaymentDays(pr *api.Presenter, q booksapi.TaxReportRequest) bool {
	unit, _ := tax.FindUnit(pr.State, q.Unit)
	books := tax.NewBooks(pr.View, unit)
	if filed, err := books.Find(cmp.Or(q.From, billing.UsualBillingDay(pr.View).String())); err == nil {
		return filed.Filed.Days.ByPayment
	}
	return books.UsesPaymentDays()
}

// downloadTax sends the accountant's file, and records a treasurer's figures as exported. Its forms have no token,
// because the page stays open and each click must give a file. The same figures are recorded only once.
func downloadTax(r *kit.Request) (string, error) {
	var q booksapi.TaxReportRequest
	err := r.ReadView(func(pr *api.Presenter) error {
		q = taxQuery(pr, r.Typed)
		return kit.CheckShowsEveryone(pr)
	})
	if err != nil {
		return "", err
	}
	file, err := kit.Call(r, booksapi.TaxFileRoute, q)
	if err == nil && file.Record != nil {
		_, err = r.Do(*file.Record)
	}
	if err != nil {
		return "", err
	}
	r.SendAttachment(kit.Download{Name: file.Name, Body: file.File})
	return kit.ResponseWritten, nil
}

func saveTaxNumber(r *kit.Request) (string, error) {
	cmd := billing.SetTaxNumber{Party: r.Typed("party"), Number: r.Typed("tax_number")}
	return r.SignAndConfirm(cmd, r.Say("Tax ID saved."), "")
}

func saveTax(r *kit.Request) (string, error) {
	separators := strings.NewReplacer(", ", " ", ";", " ", "%,", " ", "%", " ")
	cmd := tax.SetTax{Name: r.EditedText("name")}
	r.EditTogether("rates", "from")
	if r.Edited("rates") != nil || r.Edited("from") != nil {
		cmd.From = r.Typed("from")
		cmd.Rates = strings.Fields(separators.Replace(cmp.Or(r.Typed("rates"), "0")))
	}
	return r.SignAndConfirm(cmd, r.Say("Saved. This applies to future invoices."), "")
}

func recordTaxReturn(r *kit.Request) (string, error) {
	cmd := tax.RecordTaxReturn{
		From: r.Typed("filed_from"), Until: r.Typed("filed_until"), Basis: r.Typed("basis"), Unit: r.Typed("unit"),
		Amount: r.Typed("filed"), Book: r.Typed("book") != "",
	}
	done := r.Say("Return recorded.")
	if cmd.Book {
		done = r.Say("Return recorded. Home asks a second person to confirm its bookings.")
	}
	return r.SignAndConfirm(cmd, done, r.URL.RequestURI())
}

// setTaxRate corrects an invoice or an entry that has no tax rate.
func setTaxRate(r *kit.Request) (string, error) {
	rate := r.Typed("rate")
	if id := r.Typed("invoice"); id != "" {
		return r.SignAndConfirm(orders.BookInvoice{Corrects: id, Tax: &rate}, r.Say("Rate saved."), r.URL.RequestURI())
	}
	cmd := banking.CorrectBookEntry{
		Entry: r.Typed("entry"), EntryPurpose: banking.EntryPurpose{Categories: &[]string{rate}},
	}
	if err := r.Backend.Client.Try(r.Context(), cmd); err != nil && api.AsError(err).Code == "tax/no-category" {
		cmd.Categories = &[]string{r.Typed("category") + "+" + rate} // the one in which the report counts it
	}
	return r.SignAndConfirm(cmd, r.Say("Rate saved. Home asks a second person to confirm it."), r.URL.RequestURI())
}

func setTaxExempt(r *kit.Request) (string, error) {
	cmd := tax.SetTaxExempt{Category: r.Typed("category"), Undo: r.Typed("undo") != ""}
	return r.SignAndConfirm(cmd, r.Say("Saved. This applies to all tax reports."), r.URL.RequestURI())
}

func withdrawTaxReturn(r *kit.Request) (string, error) {
	cmd := tax.WithdrawTaxReturn{Return: r.Typed("return")}
	return r.SignAndConfirm(cmd, r.Say("Record withdrawn."), r.URL.RequestURI())
}

func moveTax(r *kit.Request) (string, error) {
	return r.SignAndOpen("/entries/", banking.AddBookEntry{
		Amount: r.Typed("amount"), Unit: r.Typed("unit"), From: r.Typed("credit"), To: r.Typed("debit"),
		Day: r.Typed("day"), Fund: r.Typed("fund"),
	})
}
