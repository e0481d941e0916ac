package computer

import (
	"strings"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// showPhrase shows the recovery phrase, so that the user can write it down.
func showPhrase(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	words, err := r.Backend.Node.KeyLock.Words()
	if reason.Is(err, kit.CodeLocked) {
		return kit.Page{}, err
	}
	if err != nil {
		return kit.Page{Redirect: "/"}, nil // the phrase is no longer on this computer
	}
	return kit.Page{Template: "words", Title: "Your recovery phrase", Data: strings.Fields(words.String())}, nil
}

// showPhraseCheck asks for some words of the phrase, so that no one deletes it without having a copy.
func showPhraseCheck(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	words, err := r.Backend.Node.KeyLock.Words()
	if reason.Is(err, kit.CodeLocked) {
		return kit.Page{}, err
	}
	if err != nil {
		return kit.Page{Redirect: "/"}, nil // the phrase is no longer on this computer
	}
	asked := map[int]string{} // the user's answers, by position in the phrase
	for i, n := range words.Asked() {
		asked[n] = ""
		if i < len(r.PostForm["word"]) {
			asked[n] = r.PostForm["word"][i]
		}
	}
	return kit.Page{Template: "words-check", Title: "Your recovery phrase", Data: asked}, nil
}

// deletePhrase deletes the recovery phrase from this computer if the user's answers are right.
func deletePhrase(r *kit.Request) (string, error) {
	answers := strings.Join(r.PostForm["word"], " ")
	if strings.TrimSpace(answers) == "" {
		answers = "-" // an empty string would skip the check
	}
	_, err := api.Call(r.IdempotentContext(), r.Backend.Client, computerapi.ForgetWordsRoute,
		computerapi.ForgetWordsRequest{Paper: answers})
	if err == nil {
		r.SetConfirmation(r.Say("Your recovery phrase was deleted from this computer. Keep your paper copy safe."))
	}
	return "/", err
}
