package wish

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
	"coop/node/desk"
)

// boardEffects describes the effects that govern boards. Those that need a board are offered only on its page.
var boardEffects = []EffectSpec{
	{
		kind: proposal.EffectBoard, group: rulesGroup, title: reason.New("propose/board"),
		fields: slices.Concat([]field{charterNameField(), charterSeatsField(), charterTermField()}, powerFields()),
	},
	{
		kind: proposal.EffectBoardLimit, title: reason.New("propose/board-limit"),
		fields: slices.Concat([]field{narrowedBoardField()}, powerFields()),
	},
	{kind: proposal.EffectBoardRenew, title: reason.New("propose/board-renew"), fields: []field{boardField()}},
	{kind: proposal.EffectBoardRecall, title: reason.New("propose/board-recall"), fields: []field{boardField()}},
	{kind: proposal.EffectBoardEnd, title: reason.New("propose/board-end"), fields: []field{boardField()}},
}

// boardField is a board that exists.
func boardField() field {
	return field{
		FormField: FormField{
			Name: "name", Input: InputOne, Label: reason.New("form/board"), Empty: reason.New("form/no-board"),
		},
		choices: func(v *desk.View) (choices []Choice) {
			for _, b := range v.State.People.Boards.All() {
				choices = append(choices, Choice{Value: b.Name, Name: b.Name})
			}
			return choices
		},
		syntax: []string{",BOARD"},
		scan:   scanItem,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			b, err := a.State.People.Board(text.Line(v.get("name")))
			e.Name = b.Name
			return err
		},
	}
}

func narrowedBoardField() field {
	f := boardField()
	f.read = charterNameField().read
	return f
}

func charterNameField() field {
	return bodyField(FormField{Name: "name", Input: InputLine, Label: reason.New("form/board-name")}, ",BOARD",
		func(_ *Author, typed string, _ Values, c *member.Charter) error {
			c.Name = text.Line(typed)
			return member.CheckGroupName(c.Name)
		})
}

// SeatsField returns the name of the field for the seats that a class elects, or that all members elect if it is "".
func SeatsField(class string) string {
	if class == "" {
		return "seats"
	}
	return "seats-" + member.NameID(class).Short()
}

// charterSeatsField is the number of seats that all members elect, and a further number for each class.
func charterSeatsField() field {
	f := bodyField(FormField{Name: "seats", Input: InputNumber, Label: reason.New("form/board-seats")}, ",SEATS",
		readSeats)
	f.scan = scanSeats
	f.family = func(v *desk.View) (more []FormField) {
		for _, c := range v.Classes() {
			name, label := SeatsField(c.Name), reason.New("form/board-class-seats", c.Name)
			if !c.NoVote {
				more = append(more, FormField{Name: name, Input: InputNumber, Optional: true, Label: label})
			}
		}
		return more
	}
	return f
}

// scanSeats takes an item such as "5" or "3+Workers=2".
func scanSeats(_ *Author, name, typed string, values Values) (string, error) {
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

// readSeats reads "seats" and each "seats-CLASS". CLASS is a name, or as in [SeatsField].
func readSeats(a *Author, _ string, v Values, c *member.Charter) error {
	for _, key := range slices.Sorted(maps.Keys(v)) {
		field, class, _ := strings.Cut(key, "-")
		if field != "seats" {
			continue
		}
		n, ok := parse.Int[uint32](cmp.Or(v.get(key), "0"))
		if !ok || len(v[key]) > 1 {
			return reason.New("board/seats", member.MaxBoardSeats)
		}
		for _, known := range a.Classes() {
			if key == SeatsField(known.Name) || text.Same(class, known.Name) {
				class = known.Name
			}
		}
		if n > 0 {
			c.Seats = append(c.Seats, member.SeatGroup{Role: a.roleFor(c.Name, class), Class: class, Count: n})
		}
	}
	slices.SortFunc(c.Seats, func(a, b member.SeatGroup) int { return cmp.Compare(a.Class, b.Class) })
	return nil
}

// roleFor returns the role of a board's seats. Existing seats keep theirs, and so their holders.
func (a *Author) roleFor(board, class string) string {
	b, _ := a.State.People.Board(board)
	for _, g := range b.Seats {
		if text.Same(g.Class, class) {
			return g.Role
		}
	}
	return seatRole(strings.TrimSpace(board + " " + class))
}

func charterTermField() field {
	return bodyField(FormField{Name: "months", Input: InputNumber, Label: reason.New("form/board-term")}, ",MONTHS",
		func(_ *Author, typed string, _ Values, c *member.Charter) error {
			c.Months, _ = parse.Int[uint32](typed) // anything but a number is out of range
			return c.Check()
		})
}

// powerFields are the powers, the ceiling and the total.
func powerFields() []field {
	powers := bodyField(
		FormField{Name: "power", Input: InputMany, Optional: true, Label: reason.New("form/board-powers")}, ",POWERS",
		readPowers)
	return []field{
		offering(powerChoices, scannedBy(scanPowers, powers)),
		scannedBy(scanLeadingAmount, bodyField(
			FormField{Name: "ceiling", Input: InputAmount, Label: reason.New("form/board-ceiling")}, ",CEILING",
			func(a *Author, typed string, v Values, c *member.Charter) error {
				b, _ := a.State.People.Board(c.Name)
				u, n, err := ReadAmount(a.State, typed, cmp.Or(v.get("unit"), namedUnit(a.State, typed), b.Unit))
				c.Unit, c.Ceiling = u.Code, n
				return err
			})),
		scannedBy(scanRest, bodyField(
			FormField{Name: "total", Input: InputLine, Label: reason.New("form/board-total")}, ",TOTAL",
			func(a *Author, typed string, _ Values, c *member.Charter) (err error) {
				if _, c.Total, err = ReadAmount(a.State, typed, c.Unit); err == nil && c.Ceiling > c.Total {
					return reason.New("board/ceiling-above-total")
				}
				return err
			})),
	}
}

func powerChoices(*desk.View) (choices []Choice) {
	for _, kind := range proposal.Powers() {
		choices = append(choices, Choice{Value: kind, Label: proposal.PowerName(kind)})
	}
	return choices
}

// scanPowers takes "all", "none", or kinds of effect joined by "+".
func scanPowers(_ *Author, name, typed string, values Values) (string, error) {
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

func readPowers(_ *Author, _ string, v Values, c *member.Charter) error {
	c.Powers = slices.Compact(slices.Sorted(slices.Values(v["power"])))
	for _, kind := range c.Powers {
		if proposal.PowerName(kind) == nil {
			return reason.New("board/power", kind, proposal.Powers())
		}
	}
	return nil
}

// seatRoleChoices offers the roles of boards' seats, for a form that assigns a role or calls an election.
func seatRoleChoices(v *desk.View) (choices []Choice) {
	for _, b := range v.State.People.Boards.All() {
		for _, g := range b.Seats {
			choices = append(choices, Choice{Value: g.Role, Name: b.Name, Note: g.Class})
		}
	}
	return choices
}
