package decide

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// BoardEffects describes the effects that govern boards. Those that need a board are offered only on its page.
var BoardEffects = []command.EffectSpec{
	{
		Kind: proposal.EffectBoard, Group: command.RulesGroup, Title: reason.New("propose/board"),
		Fields: slices.Concat([]command.Field{charterNameField(), charterSeatsField(), charterTermField()},
			powerFields()),
	},
	{
		Kind: proposal.EffectBoardLimit, Title: reason.New("propose/board-limit"),
		Fields: slices.Concat([]command.Field{narrowedBoardField()}, powerFields()),
	},
	{Kind: proposal.EffectBoardRenew, Title: reason.New("propose/board-renew"), Fields: []command.Field{boardField()}},
	{
		Kind: proposal.EffectBoardRecall, Title: reason.New("propose/board-recall"),
		Fields: []command.Field{boardField()},
	},
	{Kind: proposal.EffectBoardEnd, Title: reason.New("propose/board-end"), Fields: []command.Field{boardField()}},
}

// boardField is a board that exists.
func boardField() command.Field {
	return command.Field{
		FormField: command.FormField{
			Name: "name", Input: command.InputOne, Label: reason.New("form/board"), Empty: reason.New("form/no-board"),
		},
		Offer: func(v *view.View) (choices []command.Choice) {
			for _, b := range v.State.People.Boards.All() {
				choices = append(choices, command.Choice{Value: b.Name, Name: b.Name})
			}
			return choices
		},
		Syntax: []string{",BOARD"},
		Scan:   command.ScanItem,
		Read: func(a *command.Author, v command.Values, e *proposal.Effect) error {
			b, err := a.State.People.Board(text.Line(v.Get("name")))
			e.Name = b.Name
			return err
		},
	}
}

func narrowedBoardField() command.Field {
	f := boardField()
	f.Read = charterNameField().Read
	return f
}

func charterNameField() command.Field {
	form := command.FormField{Name: "name", Input: command.InputLine, Label: reason.New("form/board-name")}
	return command.BodyField(form, ",BOARD",
		func(_ *command.Author, typed string, _ command.Values, c *member.Charter) error {
			c.Name = text.Line(typed)
			return member.CheckGroupName(c.Name)
		})
}

// SeatsFieldName returns the name of the field for the seats that a class elects, or that all members elect if it is
// "".
func SeatsFieldName(class string) string {
	if class == "" {
		return "seats"
	}
	return "seats-" + member.NameID(class).Short()
}

// charterSeatsField is the number of seats that all members elect, and a further number for each class.
func charterSeatsField() command.Field {
	form := command.FormField{Name: "seats", Input: command.InputNumber, Label: reason.New("form/board-seats")}
	f := command.BodyField(form, ",SEATS", readSeats)
	f.Scan = scanSeats
	f.Family = func(v *view.View) (more []command.FormField) {
		for _, c := range v.Classes() {
			name, label := SeatsFieldName(c.Name), reason.New("form/board-class-seats", c.Name)
			if !c.NoVote {
				more = append(more,
					command.FormField{Name: name, Input: command.InputNumber, Optional: true, Label: label})
			}
		}
		return more
	}
	return f
}

// scanSeats takes an item such as "5" or "3+Workers=2".
func scanSeats(_ *command.Author, name, typed string, values command.Values) (string, error) {
	item, rest, _ := strings.Cut(typed, ",")
	for part := range strings.SplitSeq(item, "+") {
		key, count := name, part
		if class, n, ok := strings.Cut(part, "="); ok {
			key, count = name+"-"+text.Line(class), n
		}
		values[key] = append(values[key], strings.TrimSpace(count))
	}
	return rest, nil
}

// readSeats reads "seats" and each "seats-CLASS". CLASS is a name, or as in [SeatsFieldName].
func readSeats(a *command.Author, _ string, v command.Values, c *member.Charter) error {
	for _, key := range slices.Sorted(maps.Keys(v)) {
		field, class, _ := strings.Cut(key, "-")
		if field != "seats" {
			continue
		}
		n, ok := parse.Int[uint32](cmp.Or(v.Get(key), "0"))
		if !ok || len(v[key]) > 1 {
			return reason.New("board/seats", member.MaxBoardSeats)
		}
		for _, known := range a.Classes() {
			if key == SeatsFieldName(known.Name) || text.Same(class, known.Name) {
				class = known.Name
			}
		}
		if n > 0 {
			c.Seats = append(c.Seats, member.SeatGroup{Role: roleFor(a, c.Name, class), Class: class, Count: n})
		}
	}
	slices.SortFunc(c.Seats, func(a, b member.SeatGroup) int { return cmp.Compare(a.Class, b.Class) })
	return nil
}

// roleFor returns the role of a board's seats. Existing seats keep theirs, and so their holders.
func roleFor(a *command.Author, board, class string) string {
	b, _ := a.State.People.Board(board)
	for _, g := range b.Seats {
		if text.Same(g.Class, class) {
			return g.Role
		}
	}
	return seatRole(strings.TrimSpace(board + " " + class))
}

func charterTermField() command.Field {
	form := command.FormField{Name: "months", Input: command.InputNumber, Label: reason.New("form/board-term")}
	return command.BodyField(form, ",MONTHS",
		func(_ *command.Author, typed string, _ command.Values, c *member.Charter) error {
			c.Months, _ = parse.Int[uint32](typed) // anything but a number is out of range
			return c.Check()
		})
}

// powerFields are the powers, the ceiling and the total.
func powerFields() []command.Field {
	form := command.FormField{
		Name: "power", Input: command.InputMany, Optional: true, Label: reason.New("form/board-powers"),
	}
	powers := command.BodyField(form, ",POWERS", readPowers)
	return []command.Field{
		command.Offering(powerChoices, command.ScannedBy(scanPowers, powers)), ceilingField(), totalField(),
	}
}

func ceilingField() command.Field {
	form := command.FormField{Name: "ceiling", Input: command.InputAmount, Label: reason.New("form/board-ceiling")}
	return command.ScannedBy(command.ScanLeadingAmount, command.BodyField(form, ",CEILING", readCeiling))
}

func readCeiling(a *command.Author, typed string, v command.Values, c *member.Charter) error {
	b, _ := a.State.People.Board(c.Name)
	u, n, err := command.ReadAmount(a.State, typed, cmp.Or(v.Get("unit"), command.NamedUnit(a.State, typed), b.Unit))
	c.Unit, c.Ceiling = u.Code, n
	return err
}

func totalField() command.Field {
	form := command.FormField{Name: "total", Input: command.InputLine, Label: reason.New("form/board-total")}
	return command.ScannedBy(command.ScanRest, command.BodyField(form, ",TOTAL", readTotal))
}

func readTotal(a *command.Author, typed string, _ command.Values, c *member.Charter) (err error) {
	if _, c.Total, err = command.ReadAmount(a.State, typed, c.Unit); err == nil && c.Ceiling > c.Total {
		return reason.New("board/ceiling-above-total")
	}
	return err
}

func powerChoices(*view.View) (choices []command.Choice) {
	for _, kind := range proposal.Powers() {
		choices = append(choices, command.Choice{Value: kind, Label: proposal.PowerName(kind)})
	}
	return choices
}

// scanPowers takes "all", "none", or kinds of effect joined by "+".
func scanPowers(_ *command.Author, name, typed string, values command.Values) (string, error) {
	item, rest, _ := strings.Cut(typed, ",")
	switch item = strings.ReplaceAll(item, " ", ""); item {
	case "none":
	case "all":
		values[name] = proposal.Powers()
	default:
		values[name] = strings.Split(item, "+")
	}
	return rest, nil
}

func readPowers(_ *command.Author, _ string, v command.Values, c *member.Charter) error {
	c.Powers = slices.Compact(slices.Sorted(slices.Values(v["power"])))
	for _, kind := range c.Powers {
		if proposal.PowerName(kind) == nil {
			return reason.New("board/power", kind, proposal.Powers())
		}
	}
	return nil
}

// seatRoleChoices offers the roles of boards' seats, for a form that assigns a role or calls an election.
func seatRoleChoices(v *view.View) (choices []command.Choice) {
	for _, b := range v.State.People.Boards.All() {
		for _, g := range b.Seats {
			choices = append(choices, command.Choice{Value: g.Role, Name: b.Name, Note: g.Class})
		}
	}
	return choices
}
