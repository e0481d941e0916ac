package web

import (
	"html/template"
	"net/http"
	"strconv"

	"coop/ui/api"
)

// problemsPage is the data of the list of problems.
type problemsPage struct {
	Serious  []api.Trouble
	Harmless []api.Trouble // actions that only arrived after another had settled the matter
	Peers    []api.Event   // what this node has rejected from peers since it started
}

func showProblems(v *api.View, r *visit) (pageResult, error) {
	reports, err := api.TroubleL.Answer(v, api.Nothing{})
	r.setSeenProblems(reports.Attention)
	d := problemsPage{Peers: reports.Peers}
	for _, report := range reports.Troubles {
		if report.Harmless {
			d.Harmless = append(d.Harmless, report)
		} else {
			d.Serious = append(d.Serious, report)
		}
	}
	return pageResult{file: "troubles", title: "Problems", data: d, live: "troubles"}, err
}

func showProblem(v *api.View, r *visit) (pageResult, error) {
	d, err := api.TroubleR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "trouble", title: "Problems", data: d, live: "trouble"}, err
}

// problemsCookie names the cookie that counts the serious problems that this browser has shown. Every page warns of
// further ones until the user opens the list.
func (s *Server) problemsCookie() string { return s.cookieName() + "-trouble" }

// seenProblems returns the number of serious problems that this browser has shown.
func (v *visit) seenProblems() int {
	c, err := v.Cookie(v.s.problemsCookie())
	if err != nil {
		return 0
	}
	n, _ := strconv.Atoi(c.Value) // a malformed value counts as none
	return n
}

// setSeenProblems records that this browser has shown n serious problems.
func (v *visit) setSeenProblems(n int) {
	http.SetCookie(v.w, &http.Cookie{Name: v.s.problemsCookie(), Value: strconv.Itoa(n), Path: "/",
		MaxAge: int(cookieLifetime.Seconds()), HttpOnly: true, SameSite: http.SameSiteStrictMode})
}

// ProblemKind returns the label of a problem's kind.
func (f syncHelpers) ProblemKind(t api.Trouble) template.HTML {
	if t.Harmless {
		return f.say("Arrived too late")
	}
	switch t.Kind {
	case "tellers":
		return f.say("Conflicting confirmations")
	case "fork":
		return f.say("Conflicting records")
	case "spent":
		return f.say("Not enough credit")
	case "invite":
		return f.say("Invitation used up")
	case "votes":
		return f.say("Conflicting votes")
	case "late":
		return f.say("Late vote")
	case "gone":
		return f.say("No longer has access")
	case "automerge":
		return f.say("Failed check")
	}
	return f.say("No effect")
}
