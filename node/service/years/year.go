package years

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/internal/parse"
	"coop/node/reminder"
	"coop/node/view"
)

// The kinds of tasks about financial years.
const (
	TaskSignYear  view.TaskKind = "sign-year"  // check and sign the accounts of a year that has ended
	TaskAdoptYear view.TaskKind = "adopt-year" // propose to adopt the accounts of an audited year
)

// YearSubject is the [view.Subject] of financial years.
var YearSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskSignYear, Find: signYearTasks},
		{Kind: TaskAdoptYear, Find: adoptYearTasks},
	},
	Kinds:          []view.ItemKind{{Name: "year", Part: menu.Books, Reminders: reminder.Money}},
	Identify:       identifyYear,
	Searchable:     searchableYearIDs,
	DescribeRecord: describeYearRecord,
	Notify:         notifyOfYear,
}

// firstOpenDay returns the earliest day that has not ended for the books. A year must end at the same moment for all
// members, which is midnight in the time zone of the bylaws, or in UTC if they name none.
func firstOpenDay(v *view.View) bank.Day {
	return bank.DayOf(v.Now.In(view.ZoneOf(v.State.People)))
}

// YearID returns the ID by which tasks and notifications refer to a year. It is the co-op's ID with the year's first
// month at the start, so that it can be resolved without a search.
func YearID(s *coop.State, y year.Year) record.ID {
	id := s.People.Coop
	binary.BigEndian.PutUint32(id[:], uint32(y.First))
	return id
}

func yearWithID(s *coop.State, id record.ID) (year.Year, bool) {
	y := year.Year{First: period.Month(binary.BigEndian.Uint32(id[:]))}
	if YearID(s, y) != id || id == s.People.Coop {
		return y, false
	}
	y, err := s.YearEnv().Find(y.First.Start().Format("2006-01"))
	return y, err == nil
}

// FindYear returns the financial year with a name or a [YearID]. Empty text means the current one.
func FindYear(v *view.View, typed string) (year.Year, error) {
	if strings.TrimSpace(typed) == "" {
		return v.State.YearEnv().Of(v.Today()), nil
	}
	id, _ := record.ParseID(parse.Prefix(typed))
	if y, ok := yearWithID(v.State, id); ok {
		return y, nil
	}
	return v.State.YearEnv().Find(typed)
}

// YearToClose returns the latest year that has ended and is not final, or else the current one.
func YearToClose(v *view.View) year.Year {
	e := v.State.YearEnv()
	years := e.UpTo(firstOpenDay(v))
	if len(years) > 1 && e.Status(years[1]) != year.Final {
		return years[1]
	}
	return years[0]
}

// CheckYearOver returns an error unless a year has ended. The rules read no clock, so commands check that.
func CheckYearOver(v *view.View, y year.Year) error {
	if firstOpenDay(v) <= y.LastDay() {
		return reason.New("year/not-over", y.Name())
	}
	return nil
}

// MaySignYear returns why the user cannot sign a year now, or nil.
func MaySignYear(v *view.View, y year.Year) error {
	return cmp.Or(v.State.YearEnv().MaySign(v.Me, y), CheckYearOver(v, y))
}

// OwnEntries counts the bank lines and the entries between categories of a year that a person has signed.
func OwnEntries(v *view.View, y year.Year, who record.ID) (n int) {
	b := &v.State.Bank
	for id := range b.Accounts.All() {
		for k, versions := range b.Posted.Down(bank.Key{Account: id, Day: y.LastDay() + 1, Amount: -1 << 62}) {
			if k.Account != id || k.Day < y.FirstDay() {
				break
			}
			if slices.ContainsFunc(versions, func(v bank.Version) bool { return v.By == who }) {
				n++
			}
		}
	}
	for e := range b.PostedEntries() {
		if y.Contains(e.Counts) && (e.By == who || e.Second == who) {
			n++
		}
	}
	return n
}

// AdoptionProposal returns an open proposal to adopt a year's current figures, or zero.
func AdoptionProposal(v *view.View, y year.Year) record.ID {
	for _, p := range v.OpenProposals() {
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectAccounts {
				continue
			}
			if b := proposal.BodyOf[year.AdoptBody](e); b.Year() == y && b.Digest == v.State.YearEnv().Digest(y) {
				return p.ID
			}
		}
	}
	return record.ID{}
}

func identifyYear(s *coop.State, id record.ID) view.Item {
	if y, ok := yearWithID(s, id); ok {
		return view.Item{Kind: "year", ID: id, Title: y.Name()}
	}
	return view.Item{}
}

func searchableYearIDs(v *view.View) (ids []record.ID) {
	if v.State.Bank.Accounts.Len()+len(v.State.Years.Signed()) == 0 {
		return nil
	}
	for _, y := range v.State.YearEnv().UpTo(v.Today()) {
		ids = append(ids, YearID(v.State, y))
	}
	return ids
}

// signYearTasks asks an auditor to sign. A dismissed task returns when a signature is cancelled.
func signYearTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Holds(member.Auditor) {
		return list
	}
	y, years := YearToClose(v), &v.State.Years
	if MaySignYear(v, y) == nil && v.State.YearEnv().Status(y) == year.Open && !years.HasSigned(v.Me.ID, y) {
		list.Add(view.Task{
			What: reason.New("task/sign-year", y.Name()), About: YearID(v.State, y),
			Dismiss: view.DismissKey(TaskSignYear, y, years.CancelledOf(y)),
		})
	}
	return list
}

func adoptYearTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Holds(member.Treasurer) || v.State.Years.AuditedUntil(v.State.People) == 0 {
		return list
	}
	if y := YearToClose(v); MayAdoptYear(v, y) && AdoptionProposal(v, y) == (record.ID{}) {
		list.Add(view.Task{
			What: reason.New("task/adopt-year", y.Name()), About: YearID(v.State, y),
			Dismiss: view.DismissKey(TaskAdoptYear, y, v.State.Years.SignaturesOf(y)),
		})
	}
	return list
}

// MayAdoptYear reports whether a year is ready for the members' vote.
func MayAdoptYear(v *view.View, y year.Year) bool {
	return v.State.YearEnv().Status(y) == year.Audited && CheckYearOver(v, y) == nil
}

func describeYearRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != year.KindSign {
		return nil
	}
	switch b, ok := view.DecodeFields[year.SignBody](r); {
	case !ok:
		return nil
	case b.Digest == record.ID{}:
		return reason.New("says/year-withdraw", b.Year().Name())
	default:
		return reason.New("says/year-sign", b.Year().Name())
	}
}

func notifyOfYear(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	for y, s := range r.State.Years.CancelledBy(n.ID) {
		if !s.Withdrawn && (s.Auditor == r.Me.ID || r.Me.Holds(member.Treasurer)) {
			r.Notify(n, view.WhyAll, YearID(r.State, y), reason.New("news/year-changed", s.Auditor, y.Name()))
		}
	}
	if kind != year.KindSign || n.By == r.Me.ID {
		return
	}
	if _, void := r.State.Problem(n.ID); !void {
		b, _ := view.DecodeFields[year.SignBody](r.Load(ref))
		what := reason.New("news/year-signed", n.By, b.Year().Name())
		if b.Digest == (record.ID{}) {
			what = reason.New("news/year-withdrawn", n.By, b.Year().Name())
		}
		r.Notify(n, view.WhyAll, YearID(r.State, b.Year()), what)
	}
}
