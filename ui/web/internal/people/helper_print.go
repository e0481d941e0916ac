package people

import (
	"net/url"
	"strconv"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	monthValue       = "2006-01" // the layout of a month in an address
	maxPeopleToPrint = 50        // on one page
)

// printPage has a sheet for each member without a device whom the user helps.
type printPage struct {
	Statements []shared.StatementPage
	Notices    []printedNotice
	Month      time.Time
	More       string // the address of the sheets for further people, or ""
	Discreet   bool   // whether the bylaws hide the statements from other members
}

// MonthURL returns the address of the statements that many months later.
func (d printPage) MonthURL(months int) string {
	return helperStatementsPath + "?month=" + d.Month.AddDate(0, months, 0).Format(monthValue)
}

// printedNotice tells one person of a meeting, or of a proposal about them.
type printedNotice struct {
	To                 api.Who
	Title, Place, Text string
	At                 time.Time           // when the meeting starts, or voting ends
	Proposal           *decideapi.Proposal // nil for a meeting
	Items              []string            // the titles of a meeting's proposals
}

// recipients returns the people on the requested page, and sets d.More.
func (d *printPage) recipients(pr *api.Presenter, q url.Values) []api.Who {
	var ids []record.ID
	for _, m := range pr.HelpedWithoutDevice() {
		ids = append(ids, m.ID)
	}
	skip, _ := strconv.Atoi(q.Get("after")) // an invalid cursor shows the first page
	skip = min(max(skip, 0), len(ids))
	end := min(skip+maxPeopleToPrint, len(ids))
	q.Set("after", strconv.Itoa(end))
	if end < len(ids) {
		d.More = "?" + q.Encode()
	}
	return kit.SortedByName(pr.Whos(ids))[skip:end]
}

func showHelperStatements(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := printPage{Month: shared.StartOfMonth(pr.Now.Local()), Discreet: pr.State.People.Bylaws.Discreet()}
	var movements []api.Movement
	if month, ok := parse.Month(r.FormValue("month")); ok {
		d.Month = month
	}
	for _, who := range d.recipients(pr, r.URL.Query()) {
		for i, unit := range view.Units(pr.State) {
			if i > 0 && pr.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: who.ID}).Entries == 0 {
				continue
			}
			s := shared.StatementPage{Since: d.Month, Until: d.Month.AddDate(0, 1, -1)}
			s.StatementResponse, err = booksapi.WholeStatement(pr, booksapi.StatementRequest{
				Who: who.ID.String(), Unit: unit,
				From: s.Since.Format(time.DateOnly), To: s.Until.Format(time.DateOnly),
			})
			if err != nil {
				return out, err
			}
			s.Arrange(pr)
			d.Statements, movements = append(d.Statements, s), append(movements, s.Movements...)
		}
	}
	listings, err := shared.FindPaymentListings(pr, movements)
	return kit.Page{Template: "helper-print", Title: "Print statements", Data: d, Related: listings}, err
}

func showHelperNotices(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d printPage
	var meetings []printedNotice
	for _, m := range decide.ComingMeetings(pr.View) {
		agenda, _ := decide.MeetingText(pr.View, m.Doc, m.Agenda) // the notice is still needed if that cannot be read
		n := printedNotice{Title: m.Title, Place: m.Place, Text: agenda, At: time.UnixMilli(m.Start)}
		for _, p := range pr.OpenProposals() {
			if pr.State.Proposals.PollOf(p.ID).Meeting == m.ID {
				n.Items = append(n.Items, pr.DisplayTitle(*p))
			}
		}
		meetings = append(meetings, n)
	}
	for _, who := range d.recipients(pr, r.URL.Query()) {
		for _, n := range meetings {
			n.To = who
			d.Notices = append(d.Notices, n)
		}
		for _, open := range people.OpenProposalsAbout(pr.View, who.ID) {
			p, err := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: open.ID.String()})
			if err != nil {
				return out, err
			}
			d.Notices = append(d.Notices, printedNotice{
				To: who, Title: p.DisplayTitle, Text: p.Text, At: time.UnixMilli(open.ClosesAt), Proposal: &p,
			})
		}
	}
	return kit.Page{Template: "helper-print", Title: "Print notices", Data: d}, nil
}
