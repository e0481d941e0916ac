package books

import (
	"cmp"
	"slices"

	"coop/internal/alphabet"
	"coop/node/service/billing"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

func showBillingSetup(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := booksapi.BillingSetupRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "billing-setup", Title: "Invoice settings", Data: d}, err
}

func saveBillingSetup(v *kit.Request) (string, error) {
	cmd := billing.SetUpBilling{
		Name: v.Edited("name"), Address: v.Edited("address"), TaxNumber: v.Edited("tax_number"),
		Footer: v.Edited("footer"), Exemption: v.Edited("exemption"), Next: v.Edited("next"),
		Paper: v.EditedText("paper"),
	}
	return v.SignAndConfirm(cmd, v.Say("Saved. This applies to future invoices."), billingPath)
}

// termsPage has a client's fees, prices and tax.
type termsPage struct {
	booksapi.BillingTerms
	Rates   []rateOption
	Workers []api.Who
}

func showBillingTerms(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	terms, err := booksapi.BillingTermsRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d := termsPage{BillingTerms: terms, Rates: taxRateOptions(r.Translator, booksapi.Categories(pr))}
	for id, m := range pr.State.People.Members.All() {
		if m.Full() {
			d.Workers = append(d.Workers, api.Who{ID: id, Name: m.Name})
		}
	}
	slices.SortFunc(d.Workers, func(a, b api.Who) int { return alphabet.Compare(a.Name, b.Name) })
	return kit.Page{Template: "billing-terms", Title: "Fees and prices", Data: d, Style: billingStyle}, err
}

func saveBillingTerms(v *kit.Request) (string, error) {
	cmd := billing.SetBillingTerms{
		Client: v.PathValue("id"), Service: v.Edited("service"), Tax: v.Edited("tax"), Exemption: v.Edited("exemption"),
	}
	if v.PostForm.Has("tax") {
		cmd.Inclusive = v.EditedCheckbox("inclusive")
	}
	return v.SignAndConfirm(cmd, v.Say("Saved. This applies to future invoices."), "")
}

func setClientPrice(v *kit.Request) (string, error) {
	cmd := billing.SetClientPrice{
		Client: v.PathValue("id"), Text: v.Typed("text"), Amount: v.Typed("amount"), Per: v.Typed("per"),
		From: v.Typed("from"), Tax: v.Typed("tax"), Who: v.PostForm["who"],
	}
	return v.SignAndConfirm(cmd, v.Say("Saved. This applies to future invoices."), "")
}

func removeClientPrice(v *kit.Request) (string, error) {
	return v.Sign(billing.SetClientPrice{Client: v.PathValue("id"), Text: v.Typed("text"), Remove: true,
		From: cmp.Or(v.Typed("month"), "1970-01")}) // where a price without a start is stored
}
