package web

import (
	"cmp"
	"context"
	"strings"

	"coop/crdt/member"
	"coop/node/charset"
	"coop/node/desk"
	"coop/node/movein"
	"coop/node/wish"
	"coop/ui/api"
)

// moveInPage is the form for uploading another program's export, and then its preview.
type moveInPage struct {
	Sources, Units, Encodings []string
	Names                     []string     // the accounts to suggest
	Packed                    string       // the file, compressed for a hidden field
	Preview                   *api.MoveInA // nil before a readable file is uploaded
	Helpers                   helperChoices
}

func showMoveIn(v *api.View, r *visit) (out pageResult, err error) {
	d := moveInPage{Sources: movein.Sources(), Units: desk.Units(v.State), Encodings: charset.Names()}
	if w, ok := r.result.(wish.MoveIn); ok {
		d.Helpers = newMemberChoices(v)
		preview, err := v.PreviewMoveIn(w)
		if err != nil {
			r.err = cmp.Or(r.err, r.localizeError(v.Error(err)))
		}
		if err == nil || len(preview.Rows) > 0 {
			d.Preview, d.Packed, d.Names = &preview, packFile(w.File), []string{member.Treasury}
		}
		for _, m := range v.State.People.Members.All() {
			if !m.Gone() {
				d.Names = append(d.Names, m.Name)
			}
		}
	}
	return pageResult{file: "move-in", title: "Move in", data: d, style: "upload"},
		v.State.People.Need(member.Bookkeeping)
}

// previewMove keeps the import that the form describes for the page. An account whose field is empty is left for
// later, or becomes that of a member without a device.
func previewMove(v *visit) (string, error) {
	upload, err := v.statementRequest()
	if err != nil {
		return "", err
	}
	w := wish.MoveIn{
		From: v.typed("from"), File: upload.File, Encoding: v.typed("encoding"), Unit: v.typed("unit"),
		Supplier: v.typed("supplier"), Assign: map[string]string{},
	}
	nobody := "-"
	if w.WithoutDevice = v.typed("without-device") != ""; w.WithoutDevice {
		nobody = "+"
	}
	if w.WithoutDevice && v.typed("helper") != "" {
		w.Helpers = []string{v.typed("helper")}
		w.Powers, err = v.postedPowers()
	}
	for _, f := range v.postedFields() {
		key, ok := strings.CutPrefix(f.Name, "whose-")
		if who := strings.TrimSpace(f.Value); ok && (who != "" || w.Assign[key] == "") {
			w.Assign[key] = cmp.Or(who, nobody)
		}
	}
	v.result = w
	return showAgain, err
}

// importMove signs the import. Repeating it signs nothing, because the rows are then known.
func importMove(v *visit) (string, error) {
	if _, err := previewMove(v); err != nil {
		return "", err
	}
	q := api.MoveInQ{MoveIn: v.result.(wish.MoveIn)}
	done, err := api.Ask(context.WithoutCancel(v.Context()), v.backend.client, api.MoveInR, q)
	switch {
	case err != nil:
		return "", err
	case len(done.IDs) == 0:
		v.setConfirmation(v.say("There was nothing new to import."))
		return moveInPath, nil
	case done.Proposals > 0:
		v.setConfirmation(v.say("The balances will move once the members have voted for them."))
		return decisionsMenu, nil
	}
	v.setConfirmation(v.say("The file is imported."))
	return map[movein.Kind]string{
		movein.KindHistory: decisionsMenu, movein.KindListings: offersMenu, movein.KindArticles: "/suppliers",
	}[movein.Kind(done.Kind)], nil
}

// Assignable reports whether the user can still choose the account of a row.
func (moveInPage) Assignable(r api.MovedRow) bool {
	return r.Status != string(wish.MoveKnown) && r.Status != string(wish.MoveProposed) &&
		(r.Status != string(wish.MoveEmpty) || strings.Trim(r.Amount, "0.") != "")
}
