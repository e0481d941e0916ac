package web

import (
	"cmp"
	"context"
	"io"
	"math"
	"strings"

	"coop/crdt/member"
	"coop/node/start"
	"coop/ui/api"
)

// Beginner sets up an empty data folder by founding a co-op, asking to join one, or restoring a backup. Each method
// returns once a node runs on the folder and has been passed to [Server.Attach].
type Beginner interface {
	Found(context.Context, start.FoundAs) error
	Join(context.Context, start.JoinAs) error
	Restore(ctx context.Context, backup io.Reader, words string) error
}

// Begin makes the server show the welcome pages, whose forms call b, until [Server.Attach] gives it a node.
func (s *Server) Begin(b Beginner) { s.beginner.Store(&b) }

// welcomePage is the data of the first page that a new user sees.
type welcomePage struct {
	HasOtherCoops bool // whether this computer has data folders that are in use
}

func showWelcome(_ *api.View, r *visit) (pageResult, error) {
	c, err := r.computer()
	d := welcomePage{HasOtherCoops: err == nil && len(c.Homes()) > 0}
	return pageResult{file: "welcome", title: "Welcome to Coop", data: d}, nil
}

// nounClauses are the bylaws with which a co-op replaces the words for offers, requests and members.
var nounClauses = []string{member.OfferNouns, member.NeedNouns, member.MemberNouns}

// foundPage is the data of the form that creates a co-op.
type foundPage struct {
	NounClauses []string
	Templates   []start.Template
	Chosen      start.Template // zero if there is none
}

// Unit returns the currency that is preselected.
func (d foundPage) Unit() string { return cmp.Or(d.Chosen.Unit, "hour") }

func showFoundForm(_ *api.View, r *visit) (pageResult, error) {
	chosen, _ := start.FindTemplate(r.query("template")) // an unknown name selects none
	return pageResult{file: "found", title: "Create a co-op", data: foundPage{nounClauses, start.Templates(), chosen}},
		nil
}

func foundCoop(v *visit) (string, error) {
	units := v.PostForm["unit"]
	var bylaws []string
	if own := v.typed("own"); own != "" {
		code := strings.ToLower(own)
		units = append(units, code)
		clause, nouns := member.UnitNouns+"/"+code, own+","+cmp.Or(v.typed("several"), own)
		if err := api.CheckUnitNouns(clause, nouns, units); err != nil {
			return "", err
		}
		bylaws = append(bylaws, clause+"="+nouns)
	}
	for _, clause := range nounClauses {
		if nouns := v.typed(clause); nouns != "" {
			bylaws = append(bylaws, clause+"="+nouns)
		}
	}
	if v.typed("template") != "" { // not in the template itself, because scripts rely on automatic approval
		bylaws = append(bylaws, member.JoinApproval+"="+member.ApproveAlways)
	}
	err := (*v.s.beginner.Load()).Found(v.Context(), start.FoundAs{
		Name: v.typed("name"), As: v.typed("as"), Purpose: v.typed("purpose"), Units: units, Bylaws: bylaws,
		Template: v.typed("template"),
	})
	return "/", err
}

// joinPage is the data of the join form, which asks first for the code and then for what that kind of code needs.
type joinPage struct {
	Code   string
	Invite *member.Invite // nil until a valid code has been entered
	Back   bool           // whether the user chose to restore access
}

// ByWords reports whether the user is in the co-op already and is asked for their recovery phrase.
func (d joinPage) ByWords() bool { return d.Back || d.Invite.ForRecovery() }

// pastedCode returns the invitation code within the posted text.
func (v *visit) pastedCode() string { return start.FindCode(v.typed("code")) }

func showJoinForm(_ *api.View, r *visit) (pageResult, error) {
	return pageResult{file: "join", title: "Join a co-op", data: r.offeredCode()}, nil
}

// offeredCode returns the invitation code that was posted or opened as a link. An invalid one becomes the page's error.
func (v *visit) offeredCode() joinPage {
	d := joinPage{Code: v.pastedCode(), Back: v.query("back") != ""}
	if link := v.s.invite.Swap(nil); link != nil && d.Code == "" { // a code from a link is offered only once
		d.Code = *link
	}
	if d.Code != "" {
		i, err := member.ParseInvite(d.Code)
		if err == nil {
			d.Invite = &i
		} else if v.err == nil {
			v.err = v.localizeError(err)
		}
	}
	return d
}

// checkCode validates the code before the user is asked for anything else.
func checkCode(v *visit) (string, error) {
	_, err := member.ParseInvite(v.pastedCode())
	return showAgain, err
}

// scanCode reads a QR code from the posted image and continues as if its text had been pasted.
func scanCode(v *visit) (string, error) {
	code, err := v.scanned()
	if err != nil {
		return "", err
	}
	v.PostForm.Set("code", code)
	return checkCode(v)
}

// scanned returns the text of the posted QR code, which either the browser has read or the posted image contains.
func (v *visit) scanned() (string, error) {
	if text := v.typed("scanned"); text != "" {
		return text, nil
	}
	return decodeQRCode(v.picture)
}

func joinCoop(v *visit) (string, error) {
	var device string // a computer goes by its host name
	if v.s.Phone {
		device = v.language.Say("phone")
	}
	err := (*v.s.beginner.Load()).Join(v.Context(), start.JoinAs{
		Code: v.pastedCode(), As: v.typed("as"), Words: v.typed("words"), Kept: v.typed("kept"),
		Spare: v.typed("spare"), Device: device,
	})
	return "/wait", err
}

// waitRefreshSeconds is how often the waiting page reloads, in case the browser has no scripts or no event stream.
const waitRefreshSeconds = "10"

// waitPage is the data of the page for a computer that is not in the co-op, or no longer is.
type waitPage struct {
	CoopName string // according to the invitation
	Refused  bool   // whether a member has refused the request

	Admitted bool // whether a peer has accepted this node, and so is sending the records
	Received int  // how many records have arrived
	Expected int  // how many there will be in all, or 0 until a peer has said so
}

// showWaiting redirects to Home once the computer is admitted. After a recovery, Home offers to remove the lost device.
func showWaiting(v *api.View, r *visit) (pageResult, error) {
	status, _ := api.StatusR.Answer(v, api.StatusQ{})
	if status.Joined {
		return pageResult{redirect: "/"}, nil
	}
	if status.Former != nil {
		return pageResult{file: "wait", title: "Final balance", data: waitPage{}, live: "door"}, nil
	}
	d := waitPage{CoopName: r.backend.node.Knocks()}
	if shut := v.ShutOut; shut != nil && len(shut.Args) > 1 { // the arguments are the peer and its reason
		d.Refused = shut.Args[1].Reason().Code == "door/refused"
	}
	if v.Coop != nil {
		d.Received = v.Coop.History().Len()
	}
	for _, p := range v.Peers {
		if p.Live {
			d.Admitted = true
			d.Expected = max(d.Expected, d.Received+int(min(p.Left, math.MaxInt32)))
		}
	}
	r.w.Header().Set("Refresh", waitRefreshSeconds)
	return pageResult{file: "wait", title: "Waiting to join", data: d, live: "door"}, nil
}
