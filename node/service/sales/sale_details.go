package sales

import (
	"bytes"
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/picture"
)

// EditStorefront corrects the storefront's details without a vote. What is omitted stays, and what is empty is removed.
type EditStorefront struct {
	Name     *string `json:"name,omitempty"`
	Tagline  *string `json:"tagline,omitempty"`
	Colour   *string `json:"colour,omitempty"`   // such as #2f6b3c
	Language *string `json:"language,omitempty"` // such as de
	Contact  *string `json:"contact,omitempty"`
	Pickup   *string `json:"pickup,omitempty"`
	Legal    *string `json:"legal,omitempty"`
	Privacy  *string `json:"privacy,omitempty"`
	Logo     *[]byte `json:"logo,omitempty"`   // a JPEG, PNG, GIF or WebP of up to 5 megapixels
	Prepay   *bool   `json:"prepay,omitempty"` // ask customers to pay fixed prices on acceptance; any buyer may set it
}

func (cmd EditStorefront) Records(a *command.Author) (_ []command.Unsigned, err error) {
	f, open := a.State.Sales.Storefront()
	d := f.Details
	command.SetIfGiven(&d.Name, cmd.Name)
	command.SetIfGiven(&d.Tagline, cmd.Tagline)
	command.SetIfGiven(&d.Colour, cmd.Colour)
	command.SetIfGiven(&d.Language, cmd.Language)
	command.SetIfGiven(&d.Contact, cmd.Contact)
	command.SetIfGiven(&d.Pickup, cmd.Pickup)
	command.SetIfGiven(&d.Legal, cmd.Legal)
	command.SetIfGiven(&d.Privacy, cmd.Privacy)
	command.SetIfGiven(&d.Prepay, cmd.Prepay)
	tidyDetails(&d)
	if cmd.Logo != nil {
		if d.Logo = nil; len(*cmd.Logo) > 0 {
			d.Logo, err = picture.Logo(*cmd.Logo, sale.MaxLogoLen)
		}
	}
	if open && err == nil && bytes.Equal(record.MarshalFields(d), record.MarshalFields(f.Details)) {
		err = reason.New("document/nothing-changed")
	}
	return command.FieldRecord(sale.KindEdit, d), cmp.Or(err, sale.Storefront{Details: d}.Check())
}

func tidyDetails(d *sale.Details) {
	d.Name, d.Tagline = text.Line(d.Name), text.Line(d.Tagline)
	d.Colour, d.Language = strings.ToLower(text.Line(d.Colour)), strings.ToLower(text.Line(d.Language))
	for _, s := range []*string{&d.Contact, &d.Pickup, &d.Legal, &d.Privacy} {
		*s = strings.TrimSpace(text.Lines(*s))
	}
}
