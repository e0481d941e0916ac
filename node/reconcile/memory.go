package reconcile

import (
	"maps"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/statement"
)

// Limits of a [Memory], which is rewritten whole after each import.
const (
	maxSenders = 3000
	maxNotes   = 1000
	maxNoteLen = 160 // characters
	maxLayouts = 20
)

// Memory is one computer's record of the statements imported on it. It holds account numbers
// and statement text, so it is never sent to peers. Each list has its newest item last.
type Memory struct {
	Numbers map[string]record.ID `json:"numbers"` // the co-op's accounts by their number at the bank
	Senders []Sender             `json:"senders"`
	Notes   []Note               `json:"notes"`
	Layouts []SavedLayout        `json:"layouts"`
}

// Sender links a sender or payee to an account in Coop.
type Sender struct {
	Key   string    `json:"key"` // see senderKey
	Owner record.ID `json:"owner"`
}

// Note describes a line that went to suspense, so that the treasurer can identify it later.
type Note struct {
	Payment record.ID `json:"payment"`
	Text    string    `json:"text"`
}

// SavedLayout is the layout that the user chose for tables with a given header.
type SavedLayout struct {
	Header []string         `json:"header"`
	Layout statement.Layout `json:"layout"`
}

// senderKey identifies a line's direction and other party, or is "" if the line names none.
func senderKey(l statement.Line) string {
	direction := "+"
	if l.Amount < 0 {
		direction = "-"
	}
	switch {
	case strings.Trim(l.Account, "0") != "":
		return direction + l.Account
	case l.Name != "":
		return direction + " " + text.Fold(text.Begin(l.Name, maxNoteLen))
	}
	return ""
}

// IBAN returns the IBAN from which the sender paid, or "" if it is not known.
func (s Sender) IBAN() string {
	if iban, received := strings.CutPrefix(s.Key, "+"); received && statement.ValidIBAN(iban) {
		return iban
	}
	return ""
}

// Read reads a statement file. If the layout is zero, it uses the one saved for the file's header.
func (m Memory) Read(data []byte, layout statement.Layout) (statement.File, error) {
	f, err := statement.Read(data, layout)
	i := slices.IndexFunc(m.Layouts, func(l SavedLayout) bool { return slices.Equal(l.Header, f.Header) })
	if i < 0 || !isZero(layout) {
		return f, err
	}
	return statement.Read(data, m.Layouts[i].Layout)
}

func isZero(l statement.Layout) bool { return len(l.Columns) == 0 && l.Dates == "" && l.Decimal == "" }

// Learn adds what an import has shown: the account's number, the senders, and the layout.
func (m *Memory) Learn(p Plan, header []string, layout statement.Layout) {
	if p.Number != "" {
		m.Numbers = maps.Clone(m.Numbers)
		if m.Numbers == nil {
			m.Numbers = map[string]record.ID{}
		}
		m.Numbers[p.Number] = p.Account.ID
	}
	for _, l := range p.Lines {
		if key := senderKey(l.Line); key != "" && !l.Suspense && (l.Evidence == ByChoice || l.Evidence == ByReference) {
			m.Senders = append(m.Senders, Sender{Key: key, Owner: l.Other})
		}
		if l.Suspense && l.Status != Closed {
			about := strings.Join(strings.Fields(l.Name+" "+l.Account+" "+l.Text), " ")
			m.Notes = append(m.Notes, Note{Payment: l.Key.Payment(), Text: text.Begin(about, maxNoteLen)})
		}
	}
	if header != nil && !isZero(layout) {
		m.Layouts = append(m.Layouts, SavedLayout{Header: header, Layout: layout})
	}
	m.Senders = keepNewest(m.Senders, maxSenders, func(s Sender) string { return s.Key })
	m.Notes = keepNewest(m.Notes, maxNotes, func(n Note) record.ID { return n.Payment })
	m.Layouts = keepNewest(m.Layouts, maxLayouts, func(l SavedLayout) string { return strings.Join(l.Header, "\n") })
}

// keepNewest returns the last item for each key, and of those the last n.
func keepNewest[T any, K comparable](items []T, n int, key func(T) K) (kept []T) {
	seen := map[K]bool{}
	for _, item := range slices.Backward(items) {
		if k := key(item); !seen[k] && len(kept) < n {
			seen[k], kept = true, append(kept, item)
		}
	}
	slices.Reverse(kept)
	return kept
}
