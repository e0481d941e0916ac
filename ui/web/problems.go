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

func showProblems(v *api.View, r *visit) (shown, error) {
	reports, err := api.TroubleL.Answer(v, api.Nothing{})
	r.seeTrouble(reports.Attention)
	d := problemsPage{Peers: reports.Peers}
	for _, report := range reports.Troubles {
		if report.Harmless {
			d.Harmless = append(d.Harmless, report)
		} else {
			d.Serious = append(d.Serious, report)
		}
	}
	return shown{file: "troubles", title: "Problems", data: d, live: "troubles"}, err
}

func showProblem(v *api.View, r *visit) (shown, error) {
	d, err := api.TroubleR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return shown{file: "trouble", title: "Problems", data: d, live: "trouble"}, err
}

// troubleCookie names the cookie that counts the serious problems that this browser has shown. Every page warns of
// further ones until the user opens the list.
func (s *Server) troubleCookie() string { return s.cookie() + "-trouble" }

// seenTrouble returns the number of serious problems that this browser has shown.
func (v *visit) seenTrouble() int {
	c, err := v.Cookie(v.s.troubleCookie())
	if err != nil {
		return 0
	}
	n, _ := strconv.Atoi(c.Value) // a malformed value counts as none
	return n
}

// seeTrouble records that this browser has shown n serious problems.
func (v *visit) seeTrouble(n int) {
	http.SetCookie(v.w, &http.Cookie{Name: v.s.troubleCookie(), Value: strconv.Itoa(n), Path: "/",
		MaxAge: int(cookieLasts.Seconds()), HttpOnly: true, SameSite: http.SameSiteStrictMode})
}

// KindOf returns the label of a problem's kind.
func (f frame) KindOf(t api.Trouble) template.HTML {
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
