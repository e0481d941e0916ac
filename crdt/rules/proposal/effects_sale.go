package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
)

// EffectStorefront opens, changes or closes the public storefront. Its body is a [sale.Storefront].
const EffectStorefront = "storefront"

// saleEffects are the effects that concern the storefront.
var saleEffects = addedBy(member.Storefront, map[string]effectSpec{
	EffectStorefront: withBody(
		effectSpec{rule: Governance, apply: decideStorefront, describe: describeStorefront}, sale.Storefront.Check),
})

func decideStorefront(on Subjects, _ Proposal, e Effect) error {
	f := BodyOf[sale.Storefront](e)
	if err := checkPresent(on.People, f.Host); err != nil && f.Host != (record.ID{}) && !f.Off {
		return err
	}
	for _, id := range f.Suppliers {
		if on.Ledger.KindOf(id) != ledger.OwnerSupplier {
			return reason.New("supplier/none", id.Short())
		}
	}
	on.Sales.Decide(f)
	return nil
}

// describeStorefront names everything that the effect makes public.
func describeStorefront(_ *ledger.State, e Effect) *reason.Reason {
	f := BodyOf[sale.Storefront](e)
	if f.Off {
		return reason.New("does/storefront-off")
	}
	parts := []*reason.Reason{reason.New("does/storefront")}
	add := func(applies bool, part *reason.Reason) {
		if applies {
			parts = append(parts, part)
		}
	}
	add(f.Details.Name != "", reason.New("storefront/named", f.Details.Name))
	add(f.Address != "", reason.New("storefront/at", f.Address))
	add(f.Host != record.ID{}, reason.New("storefront/hosted", f.Host))
	add(f.Shelf, reason.New("storefront/with-shelf"))
	for _, id := range f.Suppliers {
		add(true, reason.New("storefront/with-supplier", id))
	}
	add(f.About, reason.New("storefront/with-about"))
	add(f.Bylaws, reason.New("storefront/with-bylaws"))
	add(f.Totals, reason.New("storefront/with-totals"))
	for _, id := range f.Decisions {
		add(true, reason.New("storefront/with-decision", id))
	}
	add(f.Licence != "", reason.New("storefront/with-licence", f.Licence))
	d := f.Details
	for _, s := range []string{d.Tagline, d.Contact, d.Pickup, d.Legal, d.Privacy} {
		add(s != "", reason.New("storefront/with-text", s))
	}
	return joinParts(parts)
}

// joinParts makes one message of several. It halves the list, which keeps the nesting shallow.
func joinParts(parts []*reason.Reason) *reason.Reason {
	if half := len(parts) / 2; half > 0 {
		return reason.New("storefront/and", joinParts(parts[:half]), joinParts(parts[half:]))
	}
	return parts[0]
}
