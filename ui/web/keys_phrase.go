package web

import (
	"strings"

	"coop/crdt/reason"
	"coop/ui/api"
)

// showPhrase shows the recovery phrase, so that the user can write it down.
func showPhrase(_ *api.View, r *visit) (pageResult, error) {
	words, err := r.backend.node.Latch.Words()
	if reason.Is(err, codeLocked) {
		return pageResult{}, err
	}
	if err != nil {
		return pageResult{redirect: "/"}, nil // the phrase is no longer on this computer
	}
	return pageResult{file: "words", title: "Your recovery phrase", data: strings.Fields(words.String())}, nil
}

// showPhraseCheck asks for some words of the phrase, so that no one deletes it without having a copy.
func showPhraseCheck(_ *api.View, r *visit) (pageResult, error) {
	words, err := r.backend.node.Latch.Words()
	if reason.Is(err, codeLocked) {
		return pageResult{}, err
	}
	if err != nil {
		return pageResult{redirect: "/"}, nil // the phrase is no longer on this computer
	}
	asked := map[int]string{} // the user's answers, by position in the phrase
	for i, n := range words.Asked() {
		if asked[n] = ""; i < len(r.PostForm["word"]) {
			asked[n] = r.PostForm["word"][i]
		}
	}
	return pageResult{file: "words-check", title: "Your recovery phrase", data: asked}, nil
}

// deletePhrase deletes the recovery phrase from this computer if the user's answers are right.
func deletePhrase(v *visit) (string, error) {
	answers := strings.Join(v.PostForm["word"], " ")
	if strings.TrimSpace(answers) == "" {
		answers = "-" // an empty string would skip the check
	}
	_, err := api.Ask(v.idempotentContext(), v.backend.client, api.ForgetWordsR, api.ForgetWordsQ{Paper: answers})
	if err == nil {
		v.setConfirmation(v.say("Your recovery phrase was deleted from this computer. Keep your paper copy safe."))
	}
	return "/", err
}
