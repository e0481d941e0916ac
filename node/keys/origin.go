package keys

import "coop/crdt/record"

// Origin records how a data directory was set up, which no signed record shows. It is zero for a founder's directory,
// and for one that was set up before release 0.9.
type Origin struct {
	Invite record.Key `json:"invite,omitzero"` // the public key of the invitation with which it asked to join
	Added  bool       `json:"added,omitempty"` // whether the user added it beside a device that stays in use

	// PhraseOnLoan is set if the recovery phrase was typed into a page. The node deletes it once it is not needed.
	PhraseOnLoan bool `json:"phrase_on_loan,omitempty"`
}

// Origin returns what [DataDir.SetOrigin] has saved. Only its first call reads the disk.
func (d *DataDir) Origin() Origin {
	if d.origin.Load() == nil {
		d.origin.CompareAndSwap(nil, new(d.Window().Origin))
	}
	return *d.origin.Load()
}

// SetOrigin saves how the directory was set up. It is kept with the [Window], which can be read without a passphrase.
func (d *DataDir) SetOrigin(o Origin) error {
	d.origin.Store(&o)
	w := d.Window()
	w.Origin = o
	return d.SetWindow(w)
}
