package keys

import (
	"crypto/rand"
	"encoding/json"
	"path/filepath"
)

const windowFile = "window"

// Window is where browsers of this computer find a home's pages, and how it knows them. An empty home
// has one too, for there a person begins.
type Window struct {
	Port int    `json:"port"` // 0: none was chosen yet
	Key  Secret `json:"key"`

	// what people tell the home by from others on this computer; "": not known yet
	Person string `json:"person"`
	Coop   string `json:"coop"`
	Anew   bool   `json:"anew,omitempty"` // its co-op goes on from another, most often of the same name
}

// Window returns what SetWindow kept. Where nothing is kept, or the file is damaged, it has a new key:
// browsers then have to be let in again.
func (h *Home) Window() Window { return windowIn(h.dir) }

func windowIn(dir string) (w Window) {
	b, err := readOwn(filepath.Join(dir, windowFile))
	if err == nil {
		b, err = unseal(b)
	}
	if err != nil || json.Unmarshal(b, &w) != nil || w.Key == (Secret{}) {
		w = Window{}
		rand.Read(w.Key[:]) // never fails
	}
	return w
}

// Call keeps what people tell the home by, where it is not called so already.
func (h *Home) Call(person, coop string) error {
	w := h.Window()
	if w.Person == person && w.Coop == coop {
		return nil
	}
	w.Person, w.Coop = person, coop
	return h.SetWindow(w)
}

// CallAnew keeps that the co-op of the home goes on from another.
func (h *Home) CallAnew() error {
	w := h.Window()
	w.Anew = true
	return h.SetWindow(w)
}

// SetWindow keeps it.
func (h *Home) SetWindow(w Window) error {
	b, err := json.Marshal(w)
	if err != nil {
		return err
	}
	if err := h.replace(windowFile, b); err != nil {
		return unwritten(h.path(windowFile), err)
	}
	return nil
}
