package successor

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/archive"
	"coop/node/files"
)

// The kinds of [Item].
const (
	KindCoop     = "coop"     // the co-op that was joined does not succeed the predecessor
	KindBalance  = "balance"  // a person's opening balance differs from this folder's
	KindDecision = "decision" // roles, limits, budget lines or tellers
	KindBudget   = "budget"
	KindRule     = "auto-accept"
	KindPayment  = "payment"
	KindListing  = "listing"
	KindDraft    = "draft"
	KindProposal = "proposal"
)

// Item is something that has not been carried over.
type Item struct {
	Kind string
	Name string // a title, a person or an amount
	Why  *reason.Reason
}

type storedItem struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	Why  []byte `json:"why"` // an encoded reason
}

func (p *Plan) lose(kind, name string) {
	p.Lost = append(p.Lost, storedItem{kind, name, record.Marshal(reason.New("carry/impossible"))})
}

// items returns what is waiting, followed by what cannot be carried over.
func (p *Plan) items() (all []Item) {
	for _, list := range [][]storedItem{p.Waiting, p.Lost} {
		for _, s := range list {
			item := Item{s.Kind, s.Name, new(reason.Reason)}
			if record.Unmarshal(s.Why, item.Why) == nil {
				all = append(all, item)
			}
		}
	}
	return all
}

// Remaining returns what the last [Step] had not carried over. It needs no node.
func Remaining(shelf archive.Shelf) ([]Item, error) {
	p, err := load(shelf)
	if p == nil {
		return nil, err
	}
	return p.items(), nil
}

// planPath is next to the predecessor's history, and so is removed with the data folder.
func planPath(shelf archive.Shelf) string { return filepath.Join(string(shelf), "succession.plan") }

// Save stores the plan atomically.
func (p *Plan) Save(shelf archive.Shelf) error {
	b, err := json.Marshal(p)
	if err == nil {
		err = os.MkdirAll(string(shelf), 0o700)
	}
	if err == nil {
		err = errors.Join(files.Write(planPath(shelf), b), files.SyncDir(string(shelf)))
	}
	if err != nil {
		return reason.New("file/unwritten", planPath(shelf), err)
	}
	return nil
}

// load returns the stored plan, or nil if there is none.
func load(shelf archive.Shelf) (*Plan, error) {
	p := &Plan{}
	b, err := os.ReadFile(planPath(shelf))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(b, p)
	}
	if err != nil {
		return nil, reason.New("file/unread", planPath(shelf), err)
	}
	if p.Done == nil {
		p.Done = map[string]bool{}
	}
	return p, nil
}
