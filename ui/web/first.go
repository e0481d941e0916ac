package web

import (
	"cmp"
	"context"
	"io"
	"strings"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/api"
)

// Beginner makes a co-op in an empty home, or joins one. Each returns once the node runs on it.
type Beginner interface {
	Found(context.Context, start.FoundAs) error
	Join(context.Context, start.JoinAs) error
	Restore(ctx context.Context, backup io.Reader, words string) error
}

// Begin has the window show how one starts. It goes on with the node that Attach brings.
func (s *Server) Begin(b Beginner) { s.begin.Store(&b) }

// welcome shows how one begins. Its data is whether others have a co-op on this computer.
func welcome(_ *api.View, r *visit) (shown, error) {
	c, err := r.computer()
	return shown{file: "welcome", title: "Welcome to Coop", data: err == nil && len(c.Homes()) > 0}, nil
}

func found(*api.View, *visit) (shown, error) {
	return shown{file: "found", title: "Start a co-op", data: things}, nil
}

// things are the clauses that say what a co-op calls what it has.
var things = []string{member.OfferNouns, member.NeedNouns, member.MemberNouns}

func foundCoop(v *visit) (string, error) {
	units := v.PostForm["unit"]
	var laws []string
	if own := v.typed("own"); own != "" {
		code := strings.ToLower(own)
		units = append(units, code)
		clause, nouns := member.UnitNouns+"/"+code, own+","+cmp.Or(v.typed("several"), own)
		if err := api.CheckUnitNouns(clause, nouns, units); err != nil {
			return "", err
		}
		laws = append(laws, clause+"="+nouns)
	}
	for _, clause := range things {
		if nouns := v.typed(clause); nouns != "" {
			laws = append(laws, clause+"="+nouns)
		}
	}
	err := (*v.s.begin.Load()).Found(v.Context(), start.FoundAs{
		Name: v.typed("name"), As: v.typed("as"), Purpose: v.typed("purpose"), Units: units, Bylaws: laws,
	})
	return "/", err
}

// joinD is what a code says of itself.
type joinD struct {
	Code   string
	Invite *member.Invite // nil before one was typed that can be read
	Back   bool           // for who was in already
}

// ByWords reports whether who comes with the code was in the co-op already, and shows it by their 24 words.
func (d joinD) ByWords() bool { return d.Back || d.Invite.ForRecovery() }

func join(_ *api.View, r *visit) (shown, error) {
	d := joinD{Code: r.typed("code"), Back: r.URL.Query().Get("back") != ""}
	if link := r.s.invite.Swap(nil); link != nil && d.Code == "" { // shown once: whoever turns away from it is done
		d.Code = *link
	}
	if d.Code != "" {
		i, err := member.ParseInvite(d.Code)
		if err == nil {
			d.Invite = &i
		} else if r.err == nil {
			r.err = r.wrong(err)
		}
	}
	return shown{file: "join", title: "Join a co-op", data: d}, nil
}

// look reads a code before anybody is asked for their name.
func look(v *visit) (string, error) {
	_, err := member.ParseInvite(v.typed("code"))
	return again, err
}

// scanCode reads the code in a picture, and goes on as if it had been typed.
func scanCode(v *visit) (string, error) {
	code, err := codeIn(v.picture)
	if err != nil {
		return "", err
	}
	v.PostForm.Set("code", code)
	return look(v)
}

func joinCoop(v *visit) (string, error) {
	err := (*v.s.begin.Load()).Join(v.Context(), start.JoinAs{
		Code: v.typed("code"), As: v.typed("as"), Words: v.typed("words"), Kept: v.typed("kept"),
		Spare: v.typed("spare"),
	})
	return "/wait", err
}

// doorEvery is after how many seconds the page of who waits to be let in loads anew.
const doorEvery = "10"

// wait is where somebody stands whom nobody has let in yet.
func wait(v *api.View, r *visit) (shown, error) {
	if s, _ := api.StatusR.Answer(v, api.StatusQ{}); s.Joined {
		return shown{to: "/"}, nil
	}
	r.w.Header().Set("Refresh", doorEvery) // for who has no JavaScript, or a browser that lost the news
	return shown{file: "wait", title: "Waiting to be let in", data: r.inside.node.Knocks(), live: "door"}, nil
}

// paper shows the 24 words, to be written on paper.
func paper(_ *api.View, r *visit) (shown, error) {
	words, err := r.inside.node.Latch.Words()
	if reason.Is(err, locked) {
		return shown{}, err
	}
	if err != nil {
		return shown{to: "/"}, nil // they are not here any more
	}
	return shown{file: "words", title: "Your 24 words", data: strings.Fields(words.String())}, nil
}

// paperCheck asks for some of the words, so that nobody takes them off this computer without having them.
func paperCheck(_ *api.View, r *visit) (shown, error) {
	words, err := r.inside.node.Latch.Words()
	if reason.Is(err, locked) {
		return shown{}, err
	}
	if err != nil {
		return shown{to: "/"}, nil // they are not here any more
	}
	asked := map[int]string{} // by number, what was typed
	for i, n := range words.Asked() {
		if asked[n] = ""; i < len(r.PostForm["word"]) {
			asked[n] = r.PostForm["word"][i]
		}
	}
	return shown{file: "words-check", title: "Your 24 words", data: asked}, nil
}

func forgetWords(v *visit) (string, error) {
	paper := strings.Join(v.PostForm["word"], " ")
	if strings.TrimSpace(paper) == "" {
		paper = "-" // nothing was written, which is not the same as that nobody asked
	}
	_, err := api.Ask(v.once(), v.inside.client, api.ForgetWordsR, api.ForgetWordsQ{Paper: paper})
	if err == nil {
		v.did(v.say("The 24 words are off this computer. Only your paper has them now: keep it well."))
	}
	return "/", err
}
