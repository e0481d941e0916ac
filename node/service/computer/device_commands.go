package computer

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service/tellers"
	"coop/node/view"
)

// RevokeDevice permanently removes one of this member's computers from the co-op.
type RevokeDevice struct {
	Device string `json:"device"` // the computer's name, or a prefix of its key
	// the computer that takes over as teller; required if and only if the removed one is a teller
	SeatTo string `json:"seat_to,omitempty"`
	Words  string `json:"words,omitempty"` // the recovery phrase, if needed to transfer the teller's seat
	Here   bool   `json:"here,omitempty"`  // confirms removing the computer that gives the command
}

func (cmd RevokeDevice) Records(a *command.Author) ([]command.Unsigned, error) {
	from, err := view.FindDevice(a.State.People, a.Me, cmd.Device)
	if err != nil {
		return nil, err
	}
	seated := slices.Contains(a.State.People.Tellers, from.Key)
	switch {
	case cmd.SeatTo != "" && !seated:
		return nil, reason.New("device/no-seat", from.Key)
	case cmd.SeatTo == "" && seated:
		return nil, reason.New("device/has-seat", from.Key, tellers.SeatAdvice(a.View, from.Key))
	case from.Key == a.Device && !cmd.Here:
		return nil, reason.New("device/this-one", from.Key)
	case seated:
		return passSeat(a, from.Key, cmd.SeatTo, cmd.Words, true)
	}
	return []command.Unsigned{{Kind: member.KindRevoke, Body: member.NewRevoke(from.Key)}}, nil
}

// PassSeat transfers this member's seat as a teller to another of their computers.
type PassSeat struct {
	To string `json:"to"` // the computer's name, or a prefix of its key
	// the recovery phrase; not needed if this computer has the seat or stores the phrase
	Words string `json:"words,omitempty"`
}

func (cmd PassSeat) Records(a *command.Author) ([]command.Unsigned, error) {
	for _, key := range a.Me.Devices {
		if slices.Contains(a.State.People.Tellers, key) {
			return passSeat(a, key, cmd.To, cmd.Words, false)
		}
	}
	return nil, reason.New("device/none-has-seat")
}

func passSeat(a *command.Author, from record.Key, to, words string, revoke bool) ([]command.Unsigned, error) {
	next, err := view.FindDevice(a.State.People, a.Me, to)
	if err != nil {
		return nil, err
	}
	var root *record.Private
	if from != a.Device {
		if root, err = a.Root(words); err != nil {
			return nil, err
		}
	}
	return []command.Unsigned{
		{Kind: member.KindSeatPass, Body: a.State.People.NewSeatPass(from, next.Key, revoke, root)},
	}, nil
}

// NameSpare registers a spare recovery phrase that can replace the current one if that
// is lost or stolen.
type NameSpare struct {
	Spare string `json:"spare"`           // the spare phrase, which no computer stores
	Words string `json:"words,omitempty"` // the current phrase; not needed if this computer stores it
}

func (cmd NameSpare) Records(a *command.Author) ([]command.Unsigned, error) {
	spare, err := keys.ParsePhrase(cmd.Spare)
	if err != nil {
		return nil, err
	}
	root, err := a.Root(cmd.Words)
	if err != nil {
		return nil, err
	}
	body := member.NewSpare(a.State.People.Coop, root, spare.Root().Public())
	return []command.Unsigned{{Kind: member.KindSpare, Body: body}}, nil
}
