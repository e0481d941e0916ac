package work

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/service/accounts"
	"coop/node/view"
)

// DefaultOffer has the terms of a new service, where its planner states none.
func DefaultOffer() client.Offer {
	const mondayToFriday = 1<<5 - 1
	return client.Offer{
		Openings: []client.Opening{{Weekdays: mondayToFriday, From: 9 * 60, Until: 17 * 60}},
		Least:    60,
		Notice:   24 * 60,
	}
}

// SaveService publishes a service, or changes one and keeps whatever it leaves out.
type SaveService struct {
	Service string  `json:"service,omitempty"` // its title or an ID prefix; empty to add one
	Title   *string `json:"title,omitempty"`
	Text    *string `json:"text,omitempty"`
	Price   string  `json:"price,omitempty"` // with tax; a new service needs one
	Per     string  `json:"per,omitempty"`   // each, which is the default, or hour
	Tax     *string `json:"tax,omitempty"`   // a percentage, or empty for the usual rate

	// the opening hours, each like "mon-fri 09:00-17:00", which is the default
	Open      *[]string `json:"open,omitempty"`
	Least     string    `json:"least,omitempty"`     // the least length of a visit, such as 1:30; one hour by default
	Notice    string    `json:"notice,omitempty"`    // to book and to cancel, in the same form; 24 hours by default
	Addresses *[]string `json:"addresses,omitempty"` // the labels of up to two addresses to ask for
	Withdrawn *bool     `json:"withdrawn,omitempty"`
}

func (cmd SaveService) Records(a *command.Author) ([]command.Unsigned, error) {
	if err := a.State.People.Need(member.BookedServices); err != nil {
		return nil, err
	}
	was := client.Service{Offer: DefaultOffer()}
	if cmd.Service != "" {
		var err error
		if was, err = FindService(a.State, cmd.Service); err != nil {
			return nil, err
		}
	}
	o := was.Offer
	if err := cmp.Or(cmd.readTexts(&o), cmd.readPrice(a, &o), cmd.readTax(a, &o), cmd.readTimes(&o)); err != nil {
		return nil, err
	}
	o.Withdrawn = *cmp.Or(cmd.Withdrawn, &o.Withdrawn)
	switch {
	case sameFields(o, was.Offer):
		return nil, reason.New("client/unchanged")
	case !text.Same(o.Title, was.Offer.Title) && len(servicesTitled(a.State, o.Title)) > 0:
		return nil, reason.New("service/twice", o.Title)
	}
	b := client.ServiceBody{Service: was.ID, Version: was.Version, Offer: o}
	return command.FieldRecord(client.KindService, b), nil
}

func (cmd SaveService) readTexts(o *client.Offer) error {
	if cmd.Title != nil {
		o.Title = strings.TrimSpace(text.Line(*cmd.Title))
	}
	if cmd.Text != nil {
		o.Text = strings.TrimSpace(text.Lines(*cmd.Text))
	}
	if len(o.Text) > client.MaxTextLen { // the record might be too long for the rule to say so
		return reason.New("service/text", client.MaxTextLen)
	}
	if cmd.Addresses == nil {
		return nil
	}
	o.Addresses = nil
	for _, typed := range *cmd.Addresses {
		switch label := strings.TrimSpace(text.Line(typed)); {
		case len(label) > client.MaxTitleLen:
			return reason.New("service/long-label", text.Begin(label, maxQuotedLen), client.MaxTitleLen)
		case label != "":
			o.Addresses = append(o.Addresses, label)
		}
	}
	return nil
}

func (cmd SaveService) readPrice(a *command.Author, o *client.Offer) error {
	switch cmd.Per {
	case "":
	case "each", "hour":
		o.Hourly = cmd.Per == "hour"
	default:
		return reason.New("service/per", text.Begin(cmd.Per, maxQuotedLen))
	}
	if strings.TrimSpace(cmd.Price) == "" {
		if cmd.Service == "" {
			return reason.New("service/no-price")
		}
		return nil
	}
	code := cmp.Or(o.Unit, command.NamedUnit(a.State, cmd.Price))
	if banked := accounts.TopUpUnits(a.View); code == "" && len(banked) > 0 { // customers pay by bank transfer
		code = banked[0]
	}
	unit, price, err := command.ReadAmount(a.State, cmd.Price, code)
	o.Unit = unit.Code
	o.Price = price
	return err
}

func (cmd SaveService) readTax(a *command.Author, o *client.Offer) error {
	if cmd.Tax == nil {
		return nil
	}
	if strings.TrimSpace(*cmd.Tax) == "" {
		o.Tax = ""
		return nil
	}
	rate, err := accounts.FindTaxRate(a.State, *cmd.Tax)
	o.Tax = category.TaxAt(rate)
	return err
}

// readTimes reads the least length, the notice and the opening hours. It refuses terms that nobody could book.
func (cmd SaveService) readTimes(o *client.Offer) (err error) {
	if cmd.Least != "" {
		o.Least, err = input.Minutes(cmd.Least)
		if err != nil || o.Least < 1 {
			return reason.New("service/least", text.Begin(cmd.Least, maxQuotedLen))
		}
	}
	if cmd.Notice != "" {
		if o.Notice, err = input.Minutes(cmd.Notice); err != nil {
			return reason.New("service/notice-unreadable", text.Begin(cmd.Notice, maxQuotedLen))
		}
	}
	if cmd.Open != nil {
		o.Openings = make([]client.Opening, len(*cmd.Open))
		for i, typed := range *cmd.Open {
			if o.Openings[i], err = readOpening(typed); err != nil {
				return err
			}
		}
	}
	fits := func(open client.Opening) bool { return open.Until-open.From >= o.Least }
	if !slices.ContainsFunc(o.Openings, fits) {
		return reason.New("service/never-fits", FormatMinutes(o.Least))
	}
	return nil
}

// maxQuotedLen is how many characters of an unreadable value an error repeats.
const maxQuotedLen = 30

// readOpening reads weekdays and a span of time, such as "mon-wed,sat 09:00-12:30". An end of 00:00 or 24:00 is the
// end of the day.
func readOpening(typed string) (client.Opening, error) {
	days, span, _ := strings.CutLast(strings.TrimSpace(strings.ReplaceAll(typed, "–", "-")), " ")
	from, until, _ := strings.Cut(span, "-")
	weekdays, hasDays := readWeekdays(days)
	start, hasStart := parse.Clock(from)
	end, hasEnd := parse.Clock(strings.Replace(until, "24:00", "00:00", 1))
	o := client.Opening{
		Weekdays: weekdays,
		From:     view.MinuteOfDay(start),
		Until:    cmp.Or(view.MinuteOfDay(end), 24*60),
	}
	switch {
	case !hasDays || !hasStart || !hasEnd:
		return o, reason.New("service/opening-unreadable")
	case o.Until <= o.From:
		return o, reason.New("service/opening-order", span)
	}
	return o, nil
}

// readWeekdays reads a list of weekdays and of ranges, such as "mon-wed,sat". It returns a bit for each
// [client.Weekday].
func readWeekdays(typed string) (bits uint32, ok bool) {
	for part := range strings.SplitSeq(typed, ",") {
		from, through, isRange := strings.Cut(part, "-")
		if !isRange {
			through = from
		}
		first, hasFirst := readWeekday(from)
		last, hasLast := readWeekday(through)
		if !hasFirst || !hasLast {
			return 0, false
		}
		for day := first; day != last; day = (day + 1) % 7 {
			bits |= 1 << day
		}
		bits |= 1 << last
	}
	return bits, true
}
