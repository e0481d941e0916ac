package web

import (
	"cmp"
	"fmt"
	"html/template"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	go_qr "github.com/piglig/go-qr"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// invitesD are the invites that are out, and one that was just made.
type invitesD struct {
	Code     *codeD
	Out      []api.Invite
	Sponsors []api.Who
	People   []api.Who // who can have lost their keys
}

// Program is where the program lies on this computer: others get it as a copy.
func (invitesD) Program() (path string, err error) { return os.Executable() }

// System is what this computer must have in common with another on which a copy of the program runs.
func (invitesD) System() string {
	name := map[string]string{"linux": "Linux", "darwin": "macOS"}[runtime.GOOS]
	return cmp.Or(name, runtime.GOOS) + " (" + runtime.GOARCH + ")"
}

// codeD is an invite as it is handed on. Whoever has the code can use it: it stands in no address, only
// in the answer to the form that made it.
type codeD struct {
	member.Invite
	Text    string // the code
	Uses    int    // how many people can still come by it; 0: it is in no record
	Picture template.HTML
	Of      *api.Who // who lost their keys
}

// Until is when it ends.
func (c codeD) Until() time.Time { return time.UnixMilli(c.Expires) }

// Fives is the code as people read it out.
func (c codeD) Fives() string {
	var b strings.Builder
	for i := 0; i < len(c.Text); i += 5 {
		b.WriteString(c.Text[i:min(i+5, len(c.Text))] + " ")
	}
	return strings.TrimSpace(b.String())
}

func invites(v *api.View, r *visit) (out shown, err error) {
	var d invitesD
	if code := r.typed("code"); code != "" && r.err == nil {
		if d.Code, err = r.codeOf(v, code); err != nil {
			return out, err
		}
		switch r.typed("do") {
		case "keep":
			return shown{save: &saved{"coop-invite.txt", []byte(d.Code.Text + "\n")}}, nil
		case "poster":
			return shown{file: "poster", title: "Poster", data: d.Code}, nil
		}
	}
	open, err := api.InvitesR.Whole(v, api.InvitesQ{State: "open"})
	if err != nil {
		return out, err
	}
	d.Out = open.Invites
	sponsors, err := api.MembersR.Answer(v, api.MembersQ{Office: member.Sponsor})
	if err != nil {
		return out, err
	}
	d.Sponsors = namedAll(sponsors.Members)
	others, err := api.MembersR.Answer(v, api.MembersQ{Page: api.Page{Limit: api.PageMost}})
	for _, m := range others.Members {
		if m.ID != v.Me.ID && m.Standing != "awaited" {
			d.People = append(d.People, named(m))
		}
	}
	return shown{file: "invites", title: "Invite somebody", data: d, live: "out"}, err
}

// codeOf reads a code that this node made.
func (in voice) codeOf(v *api.View, code string) (*codeD, error) {
	i, err := member.ParseInvite(code)
	if err != nil {
		return nil, err
	}
	d := &codeD{Invite: i, Text: i.String()}
	if known, ok := v.State.People.Invites.Get(i.Key().Public()); ok {
		d.Uses = int(known.Uses - known.Used)
	}
	if i.Member != (record.ID{}) {
		who, err := api.MemberR.Answer(v, api.WhoQ{Who: i.Member.String()})
		if err != nil {
			return nil, err
		}
		called := named(who)
		d.Of = &called
	}
	d.Picture, err = drawCode(d.Text, in.say("The invite as a picture to scan"))
	return d, err
}

// drawCode draws a code to be scanned. In capitals it is smaller, and means the same.
func drawCode(code string, label template.HTML) (template.HTML, error) {
	q, err := go_qr.EncodeText(strings.ToUpper(code), go_qr.Low)
	if err != nil {
		return "", err
	}
	var path strings.Builder
	for y := range q.Size() {
		for x := 0; x < q.Size(); x++ {
			from := x
			for x < q.Size() && q.Module(x, y) {
				x++
			}
			if x > from {
				fmt.Fprintf(&path, "M%d %dh%dv1h-%dz", from, y, x-from, x-from)
			}
		}
	}
	return template.HTML(fmt.Sprintf(`<svg viewBox="0 0 %d %d" role="img" aria-label="%s" `+
		`shape-rendering="crispEdges"><path d="%s"/></svg>`,
		q.Size(), q.Size(), label, path.String())), nil
}

// invite makes a code, and shows it in its own answer: see codeD.
func invite(v *visit) (string, error) {
	q := api.InviteQ{Uses: 1, Device: v.typed("device") != "", Of: v.typed("who")}
	if !q.Device && q.Of == "" {
		var err error
		if q.Uses, err = v.number("uses", 1); err != nil {
			return "", err
		}
		days, err := v.number("days", 0)
		if err != nil {
			return "", err
		}
		q.Hours, q.Asks = days*24, true // a person compares the four words
	}
	made, err := api.Ask(v.once(), v.inside.client, api.InviteR, q)
	if err != nil {
		return "", err
	}
	v.PostForm.Set("code", made.Code)
	return again, nil
}

// numberMost is the longest time, in days, or the most people that somebody types.
const numberMost = 3650

// number reads a whole number above zero that somebody typed; without one it is otherwise.
func (v *visit) number(field string, otherwise int) (int, error) {
	typed := v.typed(field)
	if typed == "" {
		return otherwise, nil
	}
	n, err := strconv.Atoi(typed)
	if err != nil || n < 1 || n > numberMost {
		return 0, reason.New("request/number", field, typed)
	}
	return n, nil
}

// keepCode shows a code in another way, which its form brings along.
func keepCode(*visit) (string, error) { return again, nil }

func takeBackInvite(v *visit) (string, error) {
	_, err := v.do(wish.TakeBackInvite{Invite: v.typed("invite")})
	if err == nil {
		v.did(v.say("That invite is taken back. Nobody can come with it any more."))
	}
	return "", err
}

// Left is how many people can still come by an invite.
func (f frame) Left(i api.Invite) int { return int(i.Uses - i.Used) }
