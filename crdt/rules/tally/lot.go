package tally

import (
	"bytes"
	"encoding/binary"
	"slices"

	"coop/crdt/record"
)

// Seed decides all lots of one poll.
type Seed [32]byte

// NewSeed returns the seed of a poll. The nonces are those of all tellers who closed it, in the order of their keys.
func NewSeed(poll record.ID, nonces ...[]byte) Seed {
	return record.DomainSeed.Hash(append([][]byte{poll[:]}, nonces...)...)
}

// Lot is one drawing of lots.
type Lot struct {
	Stage   int      // the number of the election's stage that the lot led to, from 1; otherwise 0
	Tickets []Ticket // in ascending order of hash, so the winner comes first
}

// Ticket is the entry of an option or a person in a [Lot].
type Ticket struct {
	Option int       // the option's index, or -1 in a draw among people
	Person record.ID // zero unless Option is -1
	Hash   [32]byte
}

func (s Seed) drawOptions(options []int) Lot {
	tickets := make([]Ticket, len(options))
	for i, option := range options {
		index := binary.BigEndian.AppendUint32(nil, uint32(option))
		tickets[i] = Ticket{Option: option, Hash: record.DomainLot.Hash(s[:], index)}
	}
	return newLot(tickets)
}

func (s Seed) drawPeople(people []record.ID) Lot {
	tickets := make([]Ticket, len(people))
	for i, person := range people {
		tickets[i] = Ticket{Option: -1, Person: person, Hash: record.DomainLot.Hash(s[:], person[:])}
	}
	return newLot(tickets)
}

func newLot(tickets []Ticket) Lot {
	slices.SortFunc(tickets, func(a, b Ticket) int { return bytes.Compare(a.Hash[:], b.Hash[:]) })
	return Lot{Tickets: tickets}
}
