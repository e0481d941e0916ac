package web

import (
	"strings"

	"coop/crdt/reason"
	"coop/ui/api"
)

// paper shows the recovery phrase, so that the user can write it down.
func paper(_ *api.View, r *visit) (shown, error) {
	words, err := r.inside.node.Latch.Words()
	if reason.Is(err, locked) {
		return shown{}, err
	}
	if err != nil {
		return shown{to: "/"}, nil // the phrase is no longer on this computer
	}
	return shown{file: "words", title: "Your recovery phrase", data: strings.Fields(words.String())}, nil
}

// paperCheck asks for some words of the phrase, so that no one deletes it without having a copy.
func paperCheck(_ *api.View, r *visit) (shown, error) {
	words, err := r.inside.node.Latch.Words()
	if reason.Is(err, locked) {
		return shown{}, err
	}
	if err != nil {
		return shown{to: "/"}, nil // the phrase is no longer on this computer
	}
	asked := map[int]string{} // the user's answers, by position in the phrase
	for i, n := range words.Asked() {
		if asked[n] = ""; i < len(r.PostForm["word"]) {
			asked[n] = r.PostForm["word"][i]
		}
	}
	return shown{file: "words-check", title: "Your recovery phrase", data: asked}, nil
}

// forgetWords deletes the recovery phrase from this computer if the user's answers are right.
func forgetWords(v *visit) (string, error) {
	answers := strings.Join(v.PostForm["word"], " ")
	if strings.TrimSpace(answers) == "" {
		answers = "-" // an empty string would skip the check
	}
	_, err := api.Ask(v.once(), v.inside.client, api.ForgetWordsR, api.ForgetWordsQ{Paper: answers})
	if err == nil {
		v.did(v.say("Your recovery phrase was deleted from this computer. Keep your paper copy safe."))
	}
	return "/", err
}
