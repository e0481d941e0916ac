package sales

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/node/view"
)

// noSetting clears a setting of the storefront, since one that is left empty stays as it is.
const noSetting = "none"

// maxDecisionChoices is how many decisions the storefront's form offers beyond those that are public.
const maxDecisionChoices = 30

// SaleEffects describes the effects that concern the storefront.
var SaleEffects = []command.EffectSpec{{
	Kind: proposal.EffectStorefront, Group: command.RulesGroup, Title: reason.New("propose/storefront"), Bare: true,
	Fields: append([]command.Field{storefrontSwitch()}, storefrontFields()...),
}}

type storefrontReader func(a *command.Author, typed string, v command.Values, f *sale.Storefront) error

func storefrontField(name string, input command.Input, label *reason.Reason, read storefrontReader) command.Field {
	f := command.BodyField(command.FormField{Name: name, Input: input, Optional: true, Label: label}, "", read)
	f.Syntax, f.Scan = nil, nil
	return f
}

// storefrontSwitch is the first field. It starts from the settings in force, and scans the text for all fields.
func storefrontSwitch() command.Field {
	f := storefrontField("state", command.InputOne, reason.New("form/action"),
		func(a *command.Author, typed string, _ command.Values, f *sale.Storefront) error {
			if typed != "" && typed != "on" && typed != "off" {
				return reason.New("effect/choice-gone", "state")
			}
			*f, _ = a.State.Sales.Storefront()
			f.Off, f.Details = typed == "off", sale.Details{}
			return nil
		})
	f.Syntax, f.Scan = []string{",SETTING=VALUE,SETTING=VALUE", ",off"}, scanStorefront
	return command.Offering(func(*view.View) []command.Choice {
		return []command.Choice{
			{Value: "on", Label: reason.New("form/storefront-on"), Selected: true},
			{Value: "off", Label: reason.New("form/storefront-off")},
		}
	}, f)
}

func storefrontFields() []command.Field {
	type details = *sale.Details
	detail := func(name string, input command.Input, label *reason.Reason, of func(details) *string) command.Field {
		return storefrontField(name, input, label,
			func(_ *command.Author, typed string, _ command.Values, f *sale.Storefront) error {
				*of(&f.Details) = typed
				tidyDetails(&f.Details)
				return nil
			})
	}
	return []command.Field{
		detail("name", command.InputLine, reason.New("form/storefront-name"), func(d details) *string {
			return &d.Name
		}),
		storefrontField("address", command.InputLine, reason.New("form/storefront-address"), readSiteAddress),
		command.Offering(siteHostChoices,
			storefrontField("host", command.InputSelect, reason.New("form/storefront-host"), readSiteHost)),
		command.Offering(shownChoices,
			storefrontField("show", command.InputMany, reason.New("form/storefront-show"), readShown)),
		command.Offering(unpublishedChoices,
			storefrontField("publish", command.InputSelect, reason.New("form/storefront-publish"), readPublished)),
		storefrontField("licence", command.InputLine, reason.New("form/storefront-licence"), readSiteLicence),
		detail("contact", command.InputText, reason.New("form/shop-contact"), func(d details) *string {
			return &d.Contact
		}),
		detail("pickup", command.InputText, reason.New("form/shop-pickup"), func(d details) *string {
			return &d.Pickup
		}),
		detail("legal", command.InputText, reason.New("form/shop-legal"), func(d details) *string { return &d.Legal }),
		detail("privacy", command.InputText, reason.New("form/shop-privacy"), func(d details) *string {
			return &d.Privacy
		}),
		detail("tagline", "", nil, func(d details) *string { return &d.Tagline }),
		detail("colour", "", nil, func(d details) *string { return &d.Colour }),
		detail("language", "", nil, func(d details) *string { return &d.Language }),
	}
}

func readSiteAddress(_ *command.Author, typed string, _ command.Values, f *sale.Storefront) error {
	switch typed = strings.TrimRight(text.Line(typed), "/"); {
	case typed == noSetting:
		f.Address = ""
	case strings.Contains(typed, "://"):
		f.Address = typed
	case typed != "":
		f.Address = "https://" + typed
	}
	return nil
}

func readSiteLicence(_ *command.Author, typed string, _ command.Values, f *sale.Storefront) error {
	f.Licence = cmp.Or(text.Line(typed), f.Licence)
	if typed == noSetting {
		f.Licence = ""
	}
	return nil
}

func readSiteHost(a *command.Author, typed string, _ command.Values, f *sale.Storefront) (err error) {
	var host member.Member
	switch typed {
	case "":
		return nil
	case noSetting:
	default:
		host, err = view.FindMember(a.State, typed)
	}
	f.Host = host.ID
	return err
}

// siteHostChoices offers the current host and the archives, because sellers fetch requests only from an archive.
func siteHostChoices(v *view.View) []command.Choice {
	f, _ := v.State.Sales.Storefront()
	all := command.PersonChoices(v, func(m member.Member) bool {
		return m.Status == member.StatusArchive || m.ID == f.Host
	})
	for i := range all {
		all[i].Selected = all[i].Value == f.Host.String()
	}
	none := command.Choice{
		Value: noSetting, Label: reason.New("form/storefront-no-host"), Selected: f.Host == record.ID{},
	}
	return append([]command.Choice{none}, all...)
}

// shownParts returns the switches of f by name.
func shownParts(f *sale.Storefront) map[string]*bool {
	return map[string]*bool{"shelf": &f.Shelf, "about": &f.About, "bylaws": &f.Bylaws, "totals": &f.Totals}
}

// shownChoices offers the [shownParts], "supplier=ID", and "decision=ID" for the decisions that are public.
func shownChoices(v *view.View) []command.Choice {
	f, _ := v.State.Sales.Storefront()
	all := []command.Choice{{Value: "shelf", Label: reason.New("form/show-shelf"), Selected: f.Shelf}}
	for id := range v.State.Orders.Suppliers.All() {
		all = append(all, command.Choice{Value: "supplier=" + id.String(), Label: reason.New("form/show-supplier", id),
			Selected: slices.Contains(f.Suppliers, id)})
	}
	all = append(all,
		command.Choice{Value: "about", Label: reason.New("form/show-about"), Selected: f.About},
		command.Choice{Value: "bylaws", Label: reason.New("form/show-bylaws"), Selected: f.Bylaws},
		command.Choice{Value: "totals", Label: reason.New("form/show-totals"), Selected: f.Totals})
	for _, id := range f.Decisions {
		p, _ := v.State.Proposals.Proposals.Get(id)
		label := reason.New("form/show-decision", p.Title)
		all = append(all, command.Choice{Value: "decision=" + id.String(), Label: label, Selected: true})
	}
	return all
}

// unpublishedChoices offers the latest decisions that are not public.
func unpublishedChoices(v *view.View) (all []command.Choice) {
	f, _ := v.State.Sales.Storefront()
	var decided []proposal.Proposal
	for id, p := range v.State.Proposals.Proposals.All() {
		if !v.State.Proposals.Undecided.Has(id) && !slices.Contains(f.Decisions, id) {
			decided = append(decided, p)
		}
	}
	slices.SortStableFunc(decided, func(a, b proposal.Proposal) int { return cmp.Compare(b.Since, a.Since) })
	for _, p := range decided[:min(len(decided), maxDecisionChoices)] {
		all = append(all, command.Choice{Value: p.ID.String(), Label: reason.New("form/show-decision", p.Title)})
	}
	return all
}

// readPublished makes one more decision public.
func readPublished(a *command.Author, typed string, _ command.Values, f *sale.Storefront) error {
	if typed == "" {
		return nil
	}
	p, err := view.FindProposal(a.State, typed)
	f.Decisions, f.About = record.SortIDs(append(f.Decisions, p.ID)), true
	return err
}

// readShown replaces all that is public besides listings.
func readShown(a *command.Author, _ string, v command.Values, f *sale.Storefront) error {
	parts := shownParts(f)
	for name, on := range parts {
		*on = slices.Contains(v["show"], name)
	}
	f.Suppliers = nil
	f.Decisions = nil
	f.About = f.About || f.Bylaws || f.Totals
	for _, value := range v["show"] {
		switch kind, typed, _ := strings.Cut(value, "="); {
		case kind == "supplier":
			s, err := orders.FindSupplier(a.View, typed)
			f.Suppliers = record.SortIDs(append(f.Suppliers, s.ID))
			if err != nil {
				return err
			}
		case kind == "decision":
			if err := readPublished(a, typed, v, f); err != nil {
				return err
			}
		case parts[value] == nil:
			return reason.New("effect/choice-gone", "show")
		}
	}
	return nil
}

// settingStart matches the name of a setting. A comma that no name follows is part of a value.
var settingStart = regexp.MustCompile(`(?:^|,) *([a-z]+)=`)

// scanStorefront takes "off" or a list of SETTING=VALUE. What it does not name stays as it is.
func scanStorefront(a *command.Author, name, typed string, v command.Values) (string, error) {
	for _, c := range shownChoices(a.View) {
		if c.Selected {
			v["show"] = append(v["show"], c.Value)
		}
	}
	if typed == "" || typed == "on" || typed == "off" {
		v.Set(name, typed)
		return "", nil
	}
	values := settingStart.Split(typed, -1)
	if values[0] != "" {
		return "", command.ErrSyntax
	}
	for i, match := range settingStart.FindAllStringSubmatch(typed, -1) {
		if err := putSetting(v, match[1], strings.TrimSpace(values[i+1])); err != nil {
			return "", err
		}
	}
	return "", nil
}

func putSetting(v command.Values, name, value string) error {
	isPart, isList := shownParts(new(sale.Storefront))[name] != nil, name == "supplier" || name == "decision"
	switch {
	case isPart && value == "no", isList && value == noSetting:
		v["show"] = slices.DeleteFunc(v["show"], func(s string) bool { return strings.HasPrefix(s, name) })
	case isPart && value == "yes":
		v["show"] = append(v["show"], name)
	case isList:
		v["show"] = append(v["show"], name+"="+value)
	case name != "show" &&
		slices.ContainsFunc(storefrontFields(), func(f command.Field) bool { return f.Name == name }):
		v.Set(name, value)
	default:
		return reason.New("storefront/setting", name+"="+value)
	}
	return nil
}
