package shared

import (
	"fmt"
	"slices"

	"coop/crdt/record"
	"coop/node/live/conflict"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// wordingChoice asks which wording of a conflict a restored version should have.
type wordingChoice struct {
	Field    string
	Wordings []wording
}

// wording is one side of a conflict.
type wording struct {
	Number int // from 1
	Text   string
	By     []api.Who
}

func wordingField(conflictIndex int) string { return fmt.Sprint("keep-", conflictIndex+1) }

// findWordingChoices returns a choice for each conflict in the text of a version.
func findWordingChoices(pr *api.Presenter, doc record.ID, version []record.ID) (all []wordingChoice, err error) {
	text, err := pr.Coop.Library().Passages(doc, version, "text")
	for i, c := range conflict.In(text) {
		choice := wordingChoice{Field: wordingField(i)}
		for n, side := range c.Wordings() {
			var authors []record.ID
			for _, edit := range side.Edits {
				author, _ := pr.State.People.Person(pr.Coop.History().At(edit).Owner)
				if !slices.Contains(authors, author.ID) {
					authors = append(authors, author.ID)
				}
			}
			choice.Wordings = append(choice.Wordings,
				wording{Number: n + 1, Text: side.Text, By: pr.Whos(authors)})
		}
		all = append(all, choice)
	}
	return all, err
}

// postedWordings returns the numbers of the wordings that the form has chosen.
func postedWordings(r *kit.Request) (keep []int, err error) {
	for r.PostForm.Has(wordingField(len(keep))) {
		n, err := r.OptionalNumber(wordingField(len(keep)))
		if err != nil {
			return nil, err
		}
		keep = append(keep, n)
	}
	return keep, nil
}

// postedRestoredText returns the text of the version in the path, with the wordings that the form has chosen.
func postedRestoredText(pr *api.Presenter, r *kit.Request, doc record.ID) (string, error) {
	keep, err := postedWordings(r)
	if err != nil {
		return "", err
	}
	edit, err := pr.FindRecord(r.PathValue("edit"))
	if err != nil {
		return "", err
	}
	text, err := pr.Coop.Library().Passages(doc, []record.ID{edit}, "text")
	if err != nil {
		return "", err
	}
	return conflict.Restore(text, text, keep)
}
