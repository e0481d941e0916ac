package member

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/crdt/text"
)

// Limits of boards. They are protocol constants.
const (
	MaxBoards     = 32
	MaxBoardSeats = 50
	MaxTermMonths = 120
)

// Structure holds the tables of boards, classes and hearings, which rules version 3 added.
type Structure struct {
	Boards        table.Table[record.ID, Board]     // by [NameID]
	Granted       table.Table[record.ID, uint64]    // for each decision of a board, what it granted in minor units
	Classes       table.Table[record.ID, Class]     // by [NameID]
	ClassConsents table.Table[record.ID, record.ID] // by person, the class without a vote that they agree to join
	Interims      table.Table[record.ID, record.ID] // by proposal to expel, the decision that suspended meanwhile
	Unheard       table.Table[record.ID, bool]      // the proposals to expel that were opened without a hearing

	placed table.Table[record.ID, record.ID] // by person, their class unless it is the default
}

// StructureTables lists the tables, which package coop serializes once the co-op has adopted [Boards].
func (s *Structure) StructureTables() []table.Any {
	return []table.Any{
		table.Of(&s.Boards), table.Of(&s.Granted), table.Of(&s.Classes), table.Of(&s.ClassConsents),
		table.Of(&s.Interims), table.Of(&s.Unheard), table.Of(&s.placed),
	}
}

// NameID returns the key of a board or a class. Names that differ only in case have the same key.
func NameID(name string) record.ID { return calledKey(name, record.ID{}).Under }

// CheckGroupName validates the name of a board or a class. It rejects the separators of commands.
func CheckGroupName(name string) error {
	if len(name) > MaxNameLen || strings.ContainsAny(name, ",+=") || text.CheckName(name) != nil {
		return reason.New("board/name", MaxNameLen)
	}
	return nil
}

// SeatGroup is the part of a board's seats that one election fills. Those who hold Role have the seats.
type SeatGroup struct {
	_     struct{} `cbor:",toarray"`
	Role  string
	Class string // the name of the class that elects them, or "" for all members
	Count uint32
}

// Charter defines a board or a committee.
type Charter struct {
	Name    string      `field:"1"`
	Seats   []SeatGroup `field:"2"`
	Months  uint32      `field:"3"` // the length of a term; no rule reads it
	Powers  []string    `field:"4"` // the kinds of effect that it may decide, sorted
	Unit    string      `field:"5"`
	Ceiling int64       `field:"6"` // the most that one decision may grant, in minor units
	Total   int64       `field:"7"` // the most that all decisions may grant until the members renew it
}

// Size returns the number of seats.
func (c Charter) Size() (seats int) {
	for _, g := range c.Seats {
		seats += int(min(g.Count, MaxBoardSeats+1))
	}
	return seats
}

// Majority returns how many yes votes a decision needs, however many seats are vacant.
func (c Charter) Majority() int { return c.Size()/2 + 1 }

// Check validates the name, seats and term without any state. Package proposal validates the powers.
func (c Charter) Check() error {
	if c.Size() < 1 || c.Size() > MaxBoardSeats {
		return reason.New("board/seats", MaxBoardSeats)
	}
	for i, g := range c.Seats {
		repeats := func(o SeatGroup) bool { return o.Role == g.Role || text.Same(o.Class, g.Class) }
		switch {
		case g.Count == 0 || slices.ContainsFunc(c.Seats[:i], repeats):
			return reason.New("board/seats", MaxBoardSeats)
		case !isCode(g.Role, MaxRoleLen) || slices.Contains(OfficesIn(Boards.Since()), g.Role):
			return reason.New("board/role", g.Role)
		case g.Class != "" && CheckGroupName(g.Class) != nil:
			return CheckGroupName(g.Class)
		}
	}
	if c.Months < 1 || c.Months > MaxTermMonths {
		return reason.New("board/term", MaxTermMonths)
	}
	return CheckGroupName(c.Name)
}

// Board is a board or a committee that decides within the powers that the members have delegated to it.
type Board struct {
	_ struct{} `cbor:",toarray"`
	Charter
	Spent    int64     // what it has granted since Renewed, in minor units
	Decision record.ID // the proposal that last changed its charter
	Renewed  record.ID // the proposal that created it, or last renewed its total
}

// Left returns how much b may still grant, in minor units.
func (b Board) Left() int64 { return max(b.Total-b.Spent, 0) }

// Board returns the board with the given name.
func (s *Structure) Board(name string) (Board, error) {
	b, ok := s.Boards.Get(NameID(name))
	if !ok {
		return b, reason.New("board/unknown", name)
	}
	return b, nil
}

// SeatsOf returns the board and the seats that a role stands for, and whether there are any.
func (s *Structure) SeatsOf(role string) (Board, SeatGroup, bool) {
	for _, b := range s.Boards.All() {
		for _, g := range b.Seats {
			if g.Role == role {
				return b, g, true
			}
		}
	}
	return Board{}, SeatGroup{}, false
}

// SitsOn reports whether m has a seat on b and is not suspended.
func (m Member) SitsOn(b Board) bool {
	return slices.ContainsFunc(b.Seats, func(g SeatGroup) bool { return m.Holds(g.Role) })
}

// SetCharter creates a board, or replaces its charter. What it has granted still counts unless the unit changes.
func (s *State) SetCharter(c Charter) error {
	b, exists := s.Boards.Get(NameID(c.Name))
	if !exists && s.Boards.Len() >= MaxBoards {
		return reason.New("board/too-many", MaxBoards)
	}
	if _, ok := s.Unit(c.Unit); !ok {
		return reason.New("unit/unknown", c.Unit)
	}
	for _, g := range c.Seats {
		if err := s.checkSeatGroup(c.Name, g); err != nil {
			return err
		}
	}
	for _, old := range b.Seats {
		if !slices.ContainsFunc(c.Seats, func(g SeatGroup) bool { return g.Role == old.Role }) {
			s.vacate(old)
		}
	}
	if b.Unit != c.Unit {
		b.Spent, b.Renewed = 0, s.decision
	}
	b.Charter, b.Decision = c, s.decision
	s.Boards.Put(NameID(c.Name), b)
	return nil
}

func (s *State) checkSeatGroup(board string, g SeatGroup) error {
	if other, _, taken := s.SeatsOf(g.Role); taken && !text.Same(other.Name, board) {
		return reason.New("board/role", g.Role)
	}
	if held := len(s.Appointed(g.Role)); held > int(g.Count) {
		return reason.New("board/overfull", g.Role, held, g.Count)
	}
	if g.Class == "" {
		return nil
	}
	class, err := s.Class(g.Class)
	if class.NoVote {
		return reason.New("class/has-seats", class.Name, board)
	}
	return err
}

// vacate takes the seats of g from those who have them, and returns how many those were.
func (s *State) vacate(g SeatGroup) int {
	holders := s.Appointed(g.Role)
	for _, id := range holders {
		_ = s.SetOffice(id, g.Role, false) // they hold it
	}
	return len(holders)
}

// Recall vacates all seats of a board.
func (s *State) Recall(name string) error {
	b, err := s.Board(name)
	recalled := 0
	for _, g := range b.Seats {
		recalled += s.vacate(g)
	}
	if err == nil && recalled == 0 {
		return reason.New("board/vacant", b.Name)
	}
	return err
}

// Dissolve removes a board and its seats.
func (s *State) Dissolve(name string) error {
	b, err := s.Board(name)
	for _, g := range b.Seats {
		s.vacate(g)
	}
	s.Boards.Delete(NameID(name))
	return err
}

// Renew lets a board grant its whole total again.
func (s *State) Renew(name string) error {
	b, err := s.Board(name)
	if err == nil {
		b.Spent, b.Renewed = 0, s.decision
		s.Boards.Put(NameID(name), b)
	}
	return err
}

// Narrow replaces a board's powers, ceiling and total with those of c, none of which may grow.
func (s *State) Narrow(c Charter) error {
	b, err := s.Board(c.Name)
	isNew := func(power string) bool { return !slices.Contains(b.Powers, power) }
	if c.Unit != b.Unit || c.Ceiling > b.Ceiling || c.Total > b.Total || slices.ContainsFunc(c.Powers, isNew) {
		err = cmp.Or[error](err, reason.New("board/wider", b.Name))
	}
	if err == nil {
		b.Powers = c.Powers
		b.Ceiling = c.Ceiling
		b.Total = c.Total
		b.Decision = s.decision
		s.Boards.Put(NameID(b.Name), b)
	}
	return err
}

// CheckGrant returns an error unless a decision of b may grant a further amount.
func (s *Structure) CheckGrant(b Board, decision record.ID, amount reason.Amount) error {
	before, _ := s.Granted.Get(decision)
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: b.Unit} }
	switch sum := int64(before) + amount.N; {
	case amount.Unit != "" && amount.Unit != b.Unit:
		return reason.New("board/other-unit", b.Name, b.Unit)
	case sum > b.Ceiling:
		return reason.New("board/ceiling", b.Name, in(b.Ceiling), in(sum))
	case amount.N > b.Left():
		return reason.New("board/total", b.Name, in(b.Left()), amount)
	}
	return nil
}

// Grant counts an amount that has passed [Structure.CheckGrant].
func (s *Structure) Grant(b Board, decision record.ID, amount int64) {
	before, _ := s.Granted.Get(decision)
	s.Granted.Put(decision, before+uint64(amount))
	b.Spent += amount
	s.Boards.Put(NameID(b.Name), b)
}
