package kit

import (
	"context"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/node"
	"coop/node/command"
	"coop/node/service/work"
	"coop/ui/api"
)

// During a phone's [StartCheck], baskets, open votes and the hours of visits go to the node's outbox, which signs them
// afterwards. Pages say that they are not delivered yet. If the node refuses one in the end, Home says why, and its
// form is filled in again.

// DoOrKeep is like [Request.Do] for the hours of a visit, or for the basket or the vote on a page with an {id}. It
// reports whether the command went to the outbox instead. Its action must be in [Subject.SkipsStartCheck].
func (r *Request) DoOrKeep(cmd command.Command) (made api.CommandResult, kept bool, err error) {
	if !r.Server.OnPhone() {
		made, err = r.Do(cmd)
		return made, false, err
	}
	if err := r.checkSynced(); err != nil {
		return made, false, err
	}
	form := maps.Clone(r.PostForm)
	delete(form, TokenField)
	delete(form, shownField)
	ctx := context.WithoutCancel(r.Context())
	kept, err = r.Backend.Node.Outbox.Keep(ctx, node.Behalf(ctx), cmd, form.Encode())
	if err != nil {
		return made, false, r.ReadView(func(*api.Presenter) error { return err }) // adds the co-op's names and units
	}
	if kept {
		r.Signed = true // it will be, so the same form must not be sent again
		r.keptForm = form.Encode()
		return made, true, nil
	}
	r.Backend.awaitStartCheck(ctx) // for a command that the outbox does not take
	if _, err := r.CheckShown(r.PostForm[shownField]); err != nil {
		clear(r.PostForm)
		return made, false, err
	}
	if made, err = r.Do(cmd); err != nil {
		return made, false, err
	}
	if visit, ok := cmd.(work.RecordVisit); ok { // its form is also on Home
		return made, false, r.discardRefused(visit.Job, visit.Date)
	}
	return made, false, r.DiscardRefused()
}

// DiscardRefused removes the command of the posting page from the outbox, if the node has refused it.
func (r *Request) DiscardRefused() error {
	return r.discardRefused(r.PathValue("id"), r.PathValue("day"))
}

func (r *Request) discardRefused(about, day string) error {
	id, err := record.ParseID(about)
	if err != nil || !r.Server.OnPhone() { // the links to an entry have its whole ID
		return nil
	}
	ctx := context.WithoutCancel(r.Context())
	return r.Backend.Node.Outbox.Discard(ctx, node.Behalf(ctx), node.OutboxTopic{About: id, Day: day})
}

// DiscardUnsent is the action "discard" of a page whose form can go to the outbox.
func DiscardUnsent(r *Request) (string, error) {
	if r.Typed("back") == "/" {
		return "/", r.DiscardRefused()
	}
	return "", r.DiscardRefused()
}

// outboxItem is an entry of the outbox, as a page shows it.
type outboxItem struct {
	node.OutboxEntry
	Title   string
	Path    string     // the page with its form
	Link    string     // the same, for its account
	Whose   api.Who    // the owner of its account
	Why     *api.Error // why it was refused, or nil
	CanSend bool       // whether there is time to send it again
	IsHere  bool       // whether this is the page with its form
}

// ReadOutbox finds what the page must say about the outbox.
func (r *Request) ReadOutbox(pr *api.Presenter) {
	if !r.Server.OnPhone() || pr.State == nil {
		return
	}
	for _, e := range r.Backend.Node.Outbox.Entries() {
		item := r.describeEntry(pr, e)
		r.outbox = append(r.outbox, item)
		if !e.Waits() {
			r.Server.sent.forget(item.Path, e.Form) // so sending it again is no repeat
		}
		if item.IsHere && e.Form != "" && r.Method == http.MethodGet {
			r.PostForm = item.fields()
		}
	}
}

func (r *Request) describeEntry(pr *api.Presenter, e node.OutboxEntry) outboxItem {
	item := outboxItem{
		OutboxEntry: e, CanSend: !e.TooLate(pr.View), Whose: pr.Whos([]record.ID{e.Account})[0],
	}
	pages := r.Server.Site.merged.Items
	switch {
	case e.Basket != nil:
		o, _ := pr.State.Orders.Orders.Get(e.About)
		item.Title = o.Title
		item.Path = pages["order"].Path + e.About.String()
	case e.Visit != nil:
		j, _ := pr.State.Clients.Jobs.Get(e.About)
		item.Title = j.Title + ", " + r.Language.SpellDate(e.Day)
		item.Path = pages["job"].Path + e.About.String() + "/" + e.Day
	default:
		p, _ := pr.State.Proposals.Proposals.Get(e.About)
		item.Title = pr.DisplayTitle(p)
		item.Path = pages["proposal"].Path + e.About.String()
	}
	item.Link = item.Path
	isShownAccount := e.Account == pr.Me.ID
	if e.Basket != nil && !isShownAccount {
		item.Link += "?" + ActingField + "=" + e.Account.String()
	}
	isItsPage := r.PathValue("id") != "" && r.PathValue("day") == e.Day && strings.HasPrefix(item.Path, r.URL.Path)
	item.IsHere = isShownAccount && isItsPage
	if !e.Waits() {
		item.Why = pr.Error(e.Refusal)
	}
	return item
}

// fields returns what was posted for a vote or a visit. After an amendment it has only the vote's reason, because what
// was ticked may now mean something else.
func (item outboxItem) fields() url.Values {
	if item.Why != nil && item.Why.Code == "outbox/amended" {
		return url.Values{"do": {"vote"}, "reason": {item.Vote.Reason}}
	}
	fields, _ := url.ParseQuery(item.Form) // it was encoded by DoOrKeep
	return fields
}

// Outbox returns the entries that the page shows: its own if it has an {id}, and otherwise all.
func (f Frame) Outbox() (items []outboxItem) {
	for _, item := range f.outbox {
		if item.IsHere || f.Path == "/" || f.Path == ConnectPath {
			items = append(items, item)
		}
	}
	return items
}

// KeepsVisit reports whether the user's hours for a visit wait in the outbox.
func (f Frame) KeepsVisit(job record.ID, day string) bool {
	return slices.ContainsFunc(f.outbox, func(item outboxItem) bool {
		return item.Waits() && item.Topic == node.OutboxTopic{About: job, Day: day}
	})
}

// UnsentChanges returns the number of changes that have not left this phone, whether or not they are signed. A
// change is not complete without its attached files.
func (f Frame) UnsentChanges() int {
	n := max(f.Status.Kept, f.Status.UnsentFiles)
	for _, item := range f.outbox {
		if item.Waits() {
			n++
		}
	}
	return n
}
