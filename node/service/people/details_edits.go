package people

import (
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// DetailsEdits compares edits of a person's private details. The edit that holds has erased the details that both
// started from, so a person decides.
var DetailsEdits = edit.Declare(edit.Type[PrivateDetails]{
	Name: "private-details", Kind: coop.KindDetails, Asks: true, Erasable: true,
	Parts: []edit.Part[PrivateDetails]{
		edit.Plain[PrivateDetails]("LegalName", reason.New("edit/part-legal-name")),
		edit.Plain[PrivateDetails]("Address", reason.New("edit/part-address")),
		edit.Plain[PrivateDetails]("Phone", reason.New("edit/part-phone")),
		edit.Plain[PrivateDetails]("Email", reason.New("edit/part-email")),
		edit.Plain[PrivateDetails]("Notes", reason.New("edit/part-notes")),
	},
	Writes: func(v *view.View, act edit.Act) []edit.Write[PrivateDetails] {
		b := edit.BodyOf[coop.DetailsBody](act)
		w := edit.Write[PrivateDetails]{Key: edit.Key{In: b.Person}, Doc: b.Doc}
		if typed, ok := act.Text.(PrivateDetails); ok {
			w.Value = typed
		} else if b.Doc == (record.ID{}) {
			w.Removes = true
		} else {
			w.Value, w.Err = openDetails(v, b.Doc)
		}
		return []edit.Write[PrivateDetails]{w}
	},
	Stored: func(v *view.View, _ *coop.Acts, key edit.Key) (PrivateDetails, bool) {
		p, _ := PrivateDetailsOf(v, key.In)
		return p, true
	},
	Unreadable: func(v *view.View, key edit.Key) error {
		_, err := PrivateDetailsOf(v, key.In)
		return err
	},
	Save: func(a *command.Author, all []edit.Merged[PrivateDetails]) ([]command.Unsigned, error) {
		p := all[0].Value
		return SavePrivateDetails{
			Who: all[0].Key.In.String(), LegalName: &p.LegalName, Address: &p.Address, Phone: &p.Phone, Email: &p.Email,
			Notes: &p.Notes,
		}.Records(a)
	},
	MayEdit: func(v *view.View, m member.Member, key edit.Key) bool {
		person, _ := v.State.People.Members.Get(key.In)
		return coop.CheckSetsDetails(m, key.In) == nil && v.State.KeepsProfile(person)
	},
	Title: func(_ *view.View, key edit.Key, _ PrivateDetails) *reason.Reason {
		return reason.New("edit/of-private-details", key.In)
	},
})

// profile has the texts of a person's profile.
type profile struct{ Bio, Skills, Contact string }

func profileIn(v *view.View, doc record.ID) profile {
	value, _ := v.Coop.Library().Value(doc)
	return profile{value.Text("bio"), value.Text("skills"), value.Text("contact")}
}

// ProfileEdits compares the profiles that two of a person's devices have saved apart. The newer one hides the other.
var ProfileEdits = edit.Declare(edit.Type[profile]{
	Name: "profile", Kind: document.KindCreate, Asks: true, Erasable: true, Unbased: true,
	Parts: []edit.Part[profile]{
		edit.Plain[profile]("Bio", reason.New("edit/part-bio")),
		edit.Plain[profile]("Skills", reason.New("edit/part-skills")),
		edit.Plain[profile]("Contact", reason.New("edit/part-contact")),
	},
	Versions: func(v *view.View) (refs []history.Ref) {
		for doc := range PersonalDocuments(v.State, member.ProfileSchemaName, v.Me.ID) {
			if ref, held := v.Coop.History().Find(doc); held {
				refs = append(refs, ref)
			}
		}
		return refs
	},
	Writes: func(v *view.View, act edit.Act) []edit.Write[profile] {
		return []edit.Write[profile]{{Key: edit.Key{In: act.Owner}, Value: profileIn(v, act.ID), Doc: act.ID}}
	},
	Stored: func(v *view.View, _ *coop.Acts, key edit.Key) (profile, bool) {
		doc, _, _ := PersonalDocument(v, member.ProfileSchemaName, key.In)
		return profileIn(v, doc), true
	},
	Save: func(a *command.Author, all []edit.Merged[profile]) ([]command.Unsigned, error) {
		p := all[0].Value
		return SaveProfile{Bio: &p.Bio, Skills: &p.Skills, Contact: &p.Contact}.Records(a)
	},
	MayEdit: func(_ *view.View, m member.Member, key edit.Key) bool { return m.ID == key.In },
	Title:   func(*view.View, edit.Key, profile) *reason.Reason { return reason.New("edit/of-profile") },
})
