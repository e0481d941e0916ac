package wish

import (
	"strings"

	"coop/crdt/rules/client"
	"coop/crdt/rules/sealed"
)

// SetClientNotes replaces the notes that only the planners and a client's workers can read, such as a door code.
type SetClientNotes struct {
	Client string `json:"client"`
	Text   string `json:"text"` // empty to erase them
}

func (cmd SetClientNotes) Records(a *Author) ([]Unsigned, error) {
	c, err := a.FindClient(cmd.Client)
	b := client.NotesBody{Client: c.ID}
	if err != nil || strings.TrimSpace(cmd.Text) == "" {
		return fieldRecord(client.KindNotes, b), err
	}
	readers := sealed.Role{Name: client.ReaderRole, Of: client.ReadersID(c.ID, a.Today())}
	doc, err := a.seal(sealed.Address{Purpose: client.ReaderRole, About: c.ID, Roles: []sealed.Role{readers}}, cmd.Text)
	return append(doc, namingInField(client.KindNotes, &b, &b.Notes)), err
}
