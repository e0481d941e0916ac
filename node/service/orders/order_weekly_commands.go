package orders

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/internal/parse"
	"coop/node/command"
)

// EditOrder changes the terms of an order. It signs only those that are given and differ, so it does not undo a
// concurrent change of others. An empty text removes a term. Once an order is over, only its title, its note and
// what concerns later orders can change.
type EditOrder struct {
	Order   string  `json:"order"`
	Title   *string `json:"title,omitempty"`
	Note    *string `json:"note,omitempty"`
	Closes  *string `json:"closes,omitempty"`  // a local time such as "2030-05-14 18:00"; only while the order is open
	Pickup  *string `json:"pickup,omitempty"`  // a local time such as "2030-05-17 16:00"
	Minimum *string `json:"minimum,omitempty"` // the least net value
	Repeat  *bool   `json:"repeat,omitempty"`  // whether another order follows
	Every   *string `json:"every,omitempty"`   // see [OpenOrder]
	Once    bool    `json:"once,omitempty"`    // later orders of the series keep the earlier terms

	Markup *string `json:"markup,omitempty"` // in percent
	// see [OpenOrder]; by default true, unless only this order changes and keeps its pickup time
	ByPickup *bool `json:"by_pickup,omitempty"`

	// Later orders always take these.
	Fund       *string   `json:"fund,omitempty"`       // the fund that members pay
	Series     *string   `json:"series,omitempty"`     // the name of the series whose standing orders it fills
	Categories *[]string `json:"categories,omitempty"` // offer only these; an empty list offers all
}

func (cmd EditOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := editableOrder(a, cmd.Order)
	if err != nil {
		return nil, err
	}
	before := termsOf(&a.State.Orders, o)
	after, err := cmd.applyTo(a, before, o.Unit)
	if err != nil {
		return nil, err
	}
	if after.Repeat && !before.Repeat && cmd.Series == nil {
		after.Series = seriesWhenRepeated(a, o, after.Title)
	}
	byPickup := !cmd.Once || cmd.Pickup != nil
	command.SetIfGiven(&byPickup, cmd.ByPickup)
	if byPickup && after.Repeat {
		after.Title = datedTitle(a, after.Title, after.ClosesAt, after.Pickup)
	}
	return cmd.save(a, o, before, after)
}

// save returns the records that give o the terms after. Of cmd it reads only which terms were given, and how.
func (cmd EditOrder) save(
	a *command.Author, o order.Order, before, after order.EditBody,
) (_ []command.Unsigned, err error) {
	plan := a.State.Orders.PlanOf(o.ID)
	b := order.EditBody{Order: o.ID}
	noteChange(&b, order.TermBreaks, &b.Breaks, before.Breaks, after.Breaks)
	noteChange(&b, order.TermMarkup, &b.Markup, before.Markup, after.Markup)
	if cmd.Markup != nil && !cmd.Once { // an earlier correction may have been for this order alone
		noteChange(&b, order.TermMarkup, &b.Markup, a.State.Orders.UsualOf(o).Markup, after.Markup)
	}
	noteChange(&b, order.TermFund, &b.Fund, before.Fund, after.Fund)
	noteChange(&b, order.TermSeries, &b.Series, before.Series, after.Series)
	noteChange(&b, order.TermCategories, &b.Categories, before.Categories, after.Categories)
	noteChange(&b, order.TermTitle, &b.Title, before.Title, after.Title)
	noteChange(&b, order.TermNote, &b.Note, before.Note, after.Note)
	noteChange(&b, order.TermClosesAt, &b.ClosesAt, before.ClosesAt, after.ClosesAt)
	noteChange(&b, order.TermPickup, &b.Pickup, before.Pickup, after.Pickup)
	noteChange(&b, order.TermMinimum, &b.Minimum, before.Minimum, after.Minimum)
	noteChange(&b, order.TermRepeat, &b.Repeat, before.Repeat, after.Repeat)
	noteChange(&b, order.TermSchedule, &b.Schedule, before.Schedule, after.Schedule)
	b.Once = cmd.Once && plan.Repeat
	changes := func(terms order.Term) bool { return b.Changed&terms != 0 }
	switch {
	case (cmd.Repeat != nil || cmd.Every != nil) && plan.Next != (record.ID{}):
		return nil, reason.New("order/continued", o.Title, plan.Next)
	case cmd.Series != nil && strandsStanding(a, o, after.Series):
		return nil, reason.New("order/series-in-use", o.Series)
	case b.Changed == 0:
		return nil, reason.New("order/unchanged")
	case changes(order.TermClosesAt) && o.Status == order.Closed:
		return nil, reason.New("order/reopen-first", o.Title, o.ID)
	case changes(order.TermClosesAt) && o.Status != order.Open:
		return nil, o.Require(order.Open)
	case changes(order.TermClosesAt) && after.ClosesAt != 0 && after.ClosesAt <= a.Now.UnixMilli():
		return nil, reason.New("order/closes-past", strings.TrimSpace(*cmd.Closes))
	case changes(order.TermClosesAt|order.TermRepeat) && after.Repeat && after.ClosesAt == 0 &&
		plan.Next == (record.ID{}) && (changes(order.TermClosesAt) || plan.UsualClosesAt == 0):
		return nil, reason.New("order/repeat-deadline")
	case changes(order.TermClosesAt|order.TermPickup) && o.Status == order.Open:
		err = checkPickupOrder(after.ClosesAt, after.Pickup)
	}
	// The tellers may be closing the order at the old time, and an extension must win against that.
	b.Reopen = changes(order.TermClosesAt) && o.ClosesAt != 0 && (b.ClosesAt == 0 || b.ClosesAt > o.ClosesAt)
	var articles []command.Unsigned
	if err == nil && changes(order.TermCategories) {
		articles, err = offerCategories(a.State, o, *cmd.Categories)
		for id := plan.Next; err == nil && id != (record.ID{}); id = a.State.Orders.PlanOf(id).Next {
			if later, _ := a.State.Orders.Orders.Get(id); later.Status == order.Open {
				var more []command.Unsigned
				more, err = offerCategories(a.State, later, *cmd.Categories)
				articles = append(articles, more...)
			}
		}
	}
	return append(command.FieldRecord(order.KindEdit, b), articles...), err
}

// applyTo returns terms with the values that cmd gives.
func (cmd EditOrder) applyTo(a *command.Author, terms order.EditBody, unit string) (order.EditBody, error) {
	var errs [6]error
	if cmd.Markup != nil {
		terms.Markup, errs[4] = readMarkup(*cmd.Markup)
	}
	if cmd.Fund != nil {
		terms.Fund, errs[5] = readOrderFund(a.State, *cmd.Fund)
	}
	if cmd.Categories != nil {
		terms.Categories = categoryLines(*cmd.Categories)
	}
	command.SetLineIfGiven(&terms.Series, cmd.Series)
	command.SetLineIfGiven(&terms.Title, cmd.Title)
	command.SetLineIfGiven(&terms.Note, cmd.Note)
	if cmd.Closes != nil {
		terms.ClosesAt, errs[0] = readClosingTime(*cmd.Closes, time.Time{})
	}
	if cmd.Pickup != nil {
		terms.Pickup, errs[1] = readPickup(*cmd.Pickup)
	}
	if cmd.Minimum != nil {
		_, terms.Minimum, errs[2] = command.ReadAmount(a.State, cmp.Or(strings.TrimSpace(*cmd.Minimum), "0"), unit)
	}
	if cmd.Every != nil {
		terms.Repeat = true
		terms.Schedule, errs[3] = readSchedule(a, *cmd.Every, terms.ClosesAt)
	}
	command.SetIfGiven(&terms.Repeat, cmd.Repeat)
	return terms, cmp.Or(errs[:]...)
}

// noteChange puts a term into b if it has changed.
func noteChange[T comparable](b *order.EditBody, term order.Term, field *T, before, after T) {
	if before != after {
		b.Changed, *field = b.Changed|term, after
	}
}

func editableOrder(a *command.Author, typed string) (order.Order, error) {
	if err := checkBuyer(a); err != nil {
		return order.Order{}, err
	}
	return FindOrder(a.State, typed)
}

// readPickup parses a local day with a time and returns it in Unix milliseconds. An empty text is zero.
func readPickup(typed string) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return 0, nil
	}
	invalid := reason.New("order/pickup", typed)
	at, err := parse.DayAndTime(typed)
	if err == nil && at.UnixMilli() < 1 {
		err = invalid
	}
	return at.UnixMilli(), parse.Or(err, invalid)
}

// checkPickupOrder returns an error if the goods would be collected before the order closes.
func checkPickupOrder(closes, pickup int64) error {
	if pickup != 0 && pickup < closes {
		return reason.New("order/pickup-early", time.UnixMilli(pickup), time.UnixMilli(closes))
	}
	return nil
}

// OpenNextOrder continues a repeating order now, whether or not the next one is due.
type OpenNextOrder struct {
	Order string `json:"order"` // the order to continue
}

func (cmd OpenNextOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := editableOrder(a, cmd.Order)
	if err != nil {
		return nil, err
	}
	switch next, ok := a.State.NextOrder(o, SeriesNow(a.View)); {
	case a.State.Orders.PlanOf(o.ID).Next != (record.ID{}):
		return nil, reason.New("order/continued", o.Title, a.State.Orders.PlanOf(o.ID).Next)
	case !ok:
		return nil, reason.New("order/no-repeat", o.Title)
	case !a.State.HasArticles(next.Body):
		return nil, reason.New("order/nothing-offered", o.Supplier)
	default:
		return command.FieldRecord(order.KindOpen, next.Body), a.CheckClock() // its dates follow from today
	}
}
