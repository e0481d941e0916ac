package keys

import (
	"crypto/rand"
	"encoding/json"
	"path/filepath"
)

const windowFile = "window"

// Window holds the settings of a data directory's web UI. An empty directory has
// them too, because the user sets it up there.
type Window struct {
	Port int    `json:"port"` // 0 until a port has been chosen
	Key  Secret `json:"key"`  // authenticates browser sessions

	// Person and Coop distinguish the directory from others on this computer.
	// They are empty until known.
	Person string `json:"person"`
	Coop   string `json:"coop"`
	Anew   bool   `json:"anew,omitempty"` // whether the co-op succeeds another, often of the same name

	Origin Origin `json:"origin,omitzero"`
}

// Window returns the settings saved by [DataDir.SetWindow]. If they are missing or
// damaged, it returns defaults with a new key, and browsers must authenticate
// again.
func (d *DataDir) Window() Window { return readWindow(d.dir) }

func readWindow(dir string) (w Window) {
	b, err := readOwn(filepath.Join(dir, windowFile))
	if err == nil {
		b, err = verifyChecksum(b)
	}
	if err != nil || json.Unmarshal(b, &w) != nil || w.Key == (Secret{}) {
		w = Window{}
		rand.Read(w.Key[:]) // never fails
	}
	return w
}

// Call saves the names of the person and the co-op, if they have changed.
func (d *DataDir) Call(person, coop string) error {
	w := d.Window()
	if w.Person == person && w.Coop == coop {
		return nil
	}
	w.Person, w.Coop = person, coop
	return d.SetWindow(w)
}

// CallAnew records that the co-op is the successor of another.
func (d *DataDir) CallAnew() error {
	w := d.Window()
	w.Anew = true
	return d.SetWindow(w)
}

// SetWindow saves the settings of the web UI.
func (d *DataDir) SetWindow(w Window) error {
	b, err := json.Marshal(w)
	if err != nil {
		return err
	}
	if err := d.replaceFile(windowFile, b); err != nil {
		return writeError(d.path(windowFile), err)
	}
	return nil
}
