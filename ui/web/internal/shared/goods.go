package shared

import (
	"html/template"
	"time"

	"coop/node/service/sales"
	"coop/ui/web/internal/kit"
)

// goodsHelpers has the template helpers for articles, price lists and bookings.
type goodsHelpers struct{ kit.Frame }

// Quantity formats a number of pieces or of kilograms.
func (f goodsHelpers) Quantity(n string, weighed bool) string {
	if weighed {
		return f.FormatNumber(n) + "\u00a0kg"
	}
	return f.FormatNumber(n)
}

// ArticlePrice formats a price for one piece or one kilogram.
func (f goodsHelpers) ArticlePrice(price, unit string, weighed bool) template.HTML {
	if weighed {
		return kit.AmountSpan(f.AmountText(price, unit) + "/kg")
	}
	return f.FormatAmount(price, unit)
}

// Period formats the dates of a deal. It leaves out the times if the deal covers whole days.
func (f goodsHelpers) Period(from, until time.Time) template.HTML {
	return kit.Isolated(f.Language.Period(from, until))
}

// FieldLabel names a field of a price list.
func (f goodsHelpers) FieldLabel(field string) template.HTML {
	return map[string]template.HTML{
		"title":     f.Say("Product name"),
		"kind":      f.Say("Type of listing"),
		"text":      f.Say("Listing text"),
		"category":  f.Say("Category"),
		"tags":      f.Say("Keywords"),
		"price":     f.Say("Price"),
		"quantity":  f.Say("Quantity in stock"),
		"measure":   f.Say("Contents of one item"),
		"case":      f.Say("Items per case"),
		"case_kg":   f.Say("Kilograms per case"),
		"step":      f.Say("Ordering step"),
		"tax":       f.Say("Tax in percent"),
		"deposit":   f.Say("Container deposit"),
		"place":     f.Say("Pickup location"),
		"expires":   f.Say("Last day of the offer"),
		"status":    f.Say("Available or sold out"),
		"code":      f.Say("Product code"),
		"list":      f.Say("Price list"),
		"unit":      f.Say("Unit of measure"),
		"per":       f.Say("Quantity priced"),
		"supplier":  f.Say("Supplier or brand"),
		"origin":    f.Say("Place of origin"),
		"note":      f.Say("Product note"),
		"currency":  f.Say("Currency"),
		"variant":   f.Say("Variant {0}", 1),
		"variant_2": f.Say("Variant {0}", 2),
		"variant_3": f.Say("Variant {0}", 3),
	}[field]
}

// PublishListings is the action that puts listings on the public site, or takes them off.
func PublishListings(r *kit.Request) (string, error) {
	cmd := sales.PublishListings{Listings: r.PostForm["listing"], Private: r.Typed("do") == "unpublish"}
	return r.SignAndConfirm(cmd, r.Say("Saved. The storefront changes once this is confirmed."), "")
}
