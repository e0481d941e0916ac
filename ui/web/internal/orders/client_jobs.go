package orders

import (
	"cmp"
	"html/template"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// weekPage is the plan of one week.
type weekPage struct {
	Days                  []planDay
	Previous, Next, Today string
	Who                   string
	Workers               []workerOption
	MayPlan               bool
	NewJob                string // the page that adds one
}

type planDay struct {
	Day    string
	Visits []ordersapi.Visit
}

// workerOption is someone who can be assigned.
type workerOption struct {
	api.Who
	Initial string // their ID if they are assigned
}

func workerOptions(pr *api.Presenter, assigned []api.Who) (all []workerOption) {
	for _, who := range pr.PeopleWho(view.IsMember) {
		option := workerOption{Who: who}
		if slices.ContainsFunc(assigned, func(a api.Who) bool { return a.ID == who.ID }) {
			option.Initial = who.ID.String()
		}
		all = append(all, option)
	}
	return all
}

func showWeek(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	week, err := ordersapi.WeekRoute.Answer(pr, ordersapi.WeekRequest{Day: r.Query("day"), Who: r.Query("who")})
	monday := kit.Frame{}.EntryDay(week.Monday)
	after := func(days int) string { return monday.AddDate(0, 0, days).Format(time.DateOnly) }
	d := weekPage{
		Previous: after(-7), Next: after(7), Today: r.Today(), Who: r.Query("who"), Workers: workerOptions(pr, nil),
		MayPlan: client.MayPlan(pr.State.People, pr.Me), NewJob: newJobPath(pr),
	}
	const workdays = 5
	for i := range 7 {
		day := planDay{Day: after(i)}
		day.Visits = slices.DeleteFunc(slices.Clone(week.Visits), func(x ordersapi.Visit) bool {
			return x.Day != day.Day
		})
		if i < workdays || len(day.Visits) > 0 {
			d.Days = append(d.Days, day)
		}
	}
	return kit.Page{Template: "job-week", Title: "Week plan", Data: d, Style: "hours", Live: "week"}, err
}

// jobPage is a job with the form that plans it.
type jobPage struct {
	ordersapi.JobResponse
	New      bool
	MayPlan  bool
	Starting string // the day from which a change applies by default
	ClientID string
	Clients  []api.Who
	Options  []workerOption
	Sale     string // the booking for which a job is being planned
	Customer view.Customer
}

// weekdayOption is a day on which a job can repeat.
type weekdayOption struct{ Name, Initial string }

// WeekdayOptions returns the days from Monday to Sunday.
func (d jobPage) WeekdayOptions() []weekdayOption { return weekdayOptions(d.Weekdays) }

func weekdayOptions(chosen []string) (all []weekdayOption) {
	for i := range 7 {
		option := weekdayOption{Name: time.Weekday((i + 1) % 7).String()}
		if slices.Contains(chosen, option.Name) {
			option.Initial = option.Name
		}
		all = append(all, option)
	}
	return all
}

// Intervals returns the numbers of weeks between visits that the form offers.
func (d jobPage) Intervals() []int64 { return slices.Compact([]int64{0, 1, 2, 3, 4, max(4, d.Every)}) }

// Weekday translates the English name of a weekday.
func (f orderHelpers) Weekday(name string) template.HTML {
	return kit.Isolated(f.Language.Sentence(name))
}

// Weekdays lists the English names of weekdays in the user's language, and shortens three or more in a row to a range.
func (f orderHelpers) Weekdays(names []string) template.HTML {
	const minRange = 3
	week := weekdayOptions(names)
	first := slices.IndexFunc(week, func(day weekdayOption) bool { return day.Initial != "" })
	if n := len(names); n >= minRange && week[first+n-1].Name == names[n-1] {
		return f.Weekday(names[0]) + "–" + f.Weekday(names[n-1])
	}
	return kit.Isolated(strings.Join(api.ConvertAll(names, f.Language.Sentence), ", "))
}

func showNewJob(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := jobPage{New: true, Clients: clientOptions(pr, nil), Options: workerOptions(pr, nil), Sale: r.Query("booking")}
	err := work.CheckPlanner(pr.View)
	var booked work.BookingToPlan
	if err == nil && d.Sale != "" {
		booked, err = work.FindBooking(pr.View, d.Sale)
	}
	d.ClientID, d.Customer = cmp.Or(r.Query("client"), booked.Job.Client), booked.Customer
	d.First, d.Start, _ = strings.Cut(booked.Job.From, " ")
	d.Title, d.End = booked.Job.Title, booked.Job.Until
	return kit.Page{Template: "job", Title: "Plan job", Data: d, Style: "hours"}, err
}

// showJob lists a job's first visits, and the later ones that need attention.
func showJob(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	j, err := ordersapi.JobRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err == nil && j.Booked != nil {
		return bookedJobPage(pr, r, j.ID)
	}
	const alwaysShown = 10
	later := j.Visits[min(len(j.Visits), alwaysShown):]
	j.Visits = append(j.Visits[:len(j.Visits)-len(later)], slices.DeleteFunc(later, func(x ordersapi.Visit) bool {
		return len(x.Workers) > 0 && len(x.Declined)+len(x.Clashes) == 0 && !x.Cancelled
	})...)
	d := jobPage{
		JobResponse: j, MayPlan: client.MayPlan(pr.State.People, pr.Me), Starting: max(r.Today(), j.Since),
		ClientID: j.Client.ID.String(), Clients: clientOptions(pr, &j.Client), Options: workerOptions(pr, j.Workers),
	}
	return kit.Page{Template: "job", Title: "{0}", TitleArg: j.Client.Title, Data: d, Style: "hours"}, err
}

// editedTimes returns the edited date and times of a job or visit. Its end is empty unless the length is to change.
func editedTimes(r *kit.Request) (from, until string) {
	return strings.TrimSpace(r.EditedText("day") + " " + r.EditedText("start")), r.Typed("end")
}

func saveJob(r *kit.Request) (string, error) {
	if r.PathValue("id") == "" {
		r.MarkEdited()
	}
	cmd := work.PlanJob{
		Job: r.PathValue("id"), Client: r.EditedText("client"), Title: r.EditedText("title"), Last: r.Edited("last"),
		Booking: r.Query("booking"), Workers: r.EditedOptions("workers"), Since: r.EditedText("since"),
	}
	cmd.From, cmd.Until = editedTimes(r)
	if cmp.Or(r.Edited("day"), r.Edited("every")) != nil || r.EditedOptions("on") != nil { // these form one pattern
		if cmd.Weekdays, cmd.Monthly = r.PostForm["on"], r.Typed("every") == "monthly"; !cmd.Monthly {
			every, err := r.OptionalNumber("every")
			if err != nil {
				return "", err
			}
			cmd.Every = &every
		}
	}
	next := ""
	if cmd.Job == "" {
		next = weekPath + "?day=" + template.URLQueryEscaper(r.Typed("day"))
	}
	return signAndWarn(r, cmd, r.Say("The job is saved."), next)
}

// visitPage is one visit, with what its workers need to know and the forms for them and for planners.
type visitPage struct {
	ordersapi.VisitResponse
	Account    ordersapi.ClientResponse
	Options    []workerOption
	Recordable []api.Who // those for whom the user can record hours, the likeliest first
	Mine       bool      // whether the user is assigned, and has no hours for it yet
	IDeclined  bool
	MyHours    string // what the user has recorded for it, or ""
	Begun      bool   // whether its day has come

	// Only a booked job has the following.
	MayPlan, MayBill bool
	Clients          []api.Who
	ClientID         string
}

func showVisit(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	x, err := ordersapi.VisitRoute.Answer(pr, ordersapi.VisitRequest{Job: r.PathValue("id"), Date: r.PathValue("day")})
	if err != nil {
		return kit.Page{}, err
	}
	me := api.Who{ID: pr.Me.ID, Name: pr.Me.Name}
	among := func(all []api.Who, who api.Who) bool {
		return slices.ContainsFunc(all, func(o api.Who) bool { return o.ID == who.ID })
	}
	hoursOf := map[record.ID]string{}
	for _, e := range x.Entries {
		if e.Status == "waiting" || e.Status == "confirmed" {
			hoursOf[e.Who.ID] = e.Hours
		}
	}
	recorded := func(who api.Who) bool { return hoursOf[who.ID] != "" }
	d := visitPage{
		VisitResponse: x, Options: workerOptions(pr, x.Workers), Mine: among(x.Workers, me) && !recorded(me),
		IDeclined: among(x.Declined, me), MyHours: hoursOf[me.ID], Begun: x.Day <= r.Today(),
	}
	var others []api.Who
	for _, who := range append([]api.Who{me}, confirmable(pr)...) {
		switch {
		case !d.Begun || recorded(who):
		case among(x.Workers, who):
			d.Recordable = append(d.Recordable, who)
		default:
			others = append(others, who)
		}
	}
	d.Recordable = append(d.Recordable, others...)
	if x.Client.ID != (record.ID{}) {
		d.ClientID = x.Client.ID.String()
		d.Account, err = ordersapi.ClientRoute.Answer(pr, api.IDRequest{ID: d.ClientID})
	}
	if x.Booked == nil {
		return kit.Page{Template: "job-visit", Title: "{0}", TitleArg: x.Client.Title, Data: d, Style: "hours"}, err
	}
	d.MayPlan = client.MayPlan(pr.State.People, pr.Me)
	d.MayBill = pr.Me.Holds(member.Treasurer)
	d.Clients = clientOptions(pr, &x.Client)
	// The address is not the title, because the browser's history would keep it after it is erased.
	return kit.Page{Template: "job-booked", Title: "{0}", TitleArg: x.Title, Data: d, Style: "hours"}, err
}

// postedVisit returns the visit that the address or the form names.
func postedVisit(r *kit.Request) work.JobVisit {
	return work.JobVisit{
		Job: cmp.Or(r.PathValue("id"), r.Typed("job")), Date: cmp.Or(r.PathValue("day"), r.Typed("date")),
	}
}

// RecordVisit is the action that records the hours of a visit, which is then done.
func RecordVisit(r *kit.Request) (string, error) {
	cmd := work.RecordVisit{
		JobVisit: postedVisit(r), Hours: r.Typed("hours"), Who: r.Typed("who"), Note: r.Typed("note"),
	}
	made, kept, err := r.DoOrKeep(cmd)
	switch {
	case err != nil:
	case kept:
		r.SetConfirmation(r.Say("Your hours are saved on this phone."))
	default:
		confirmAndWarn(r, made, r.Say("The hours are saved."))
	}
	return "", err
}

// UndoVisit is the action that takes back the user's own [RecordVisit].
func UndoVisit(r *kit.Request) (string, error) {
	return r.Sign(work.UndoVisit{JobVisit: postedVisit(r)})
}

func changeVisit(r *kit.Request) (string, error) {
	cmd := work.ChangeVisit{JobVisit: postedVisit(r)}
	cmd.From, cmd.Until = editedTimes(r)
	if cmd.From+cmd.Until == "" {
		r.MarkEdited() // saving the same workers answers a refusal
	}
	cmd.Workers = r.EditedOptions("workers")
	return signAndWarn(r, cmd, r.Say("The visit is saved."), "")
}

func cancelVisit(r *kit.Request) (string, error) {
	return r.Sign(work.ChangeVisit{JobVisit: postedVisit(r), Cancelled: new(r.Typed("undo") == "")})
}

func declineVisit(r *kit.Request) (string, error) {
	return r.Sign(work.DeclineVisit{JobVisit: postedVisit(r), Undo: r.Typed("undo") != ""})
}
