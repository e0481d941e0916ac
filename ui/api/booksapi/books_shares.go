package booksapi

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/node/service/books"
	"coop/ui/api"
)

type (
	// SharesResponse has the classes of shares, each with its register and with one person's shares in detail.
	SharesResponse struct {
		Who     api.Who      `json:"who"`
		Classes []ShareClass `json:"classes"`
		// the first period whose closing can redeem shares that are returned now
		NoticeDue int    `json:"notice_due"`
		NoticeDay string `json:"notice_day,omitempty"` // its last day by the current bylaws; absent without periods
		Notice    int64  `json:"notice"`               // the notice in periods, after the open one
		Out       int64  `json:"out"`                  // the percentage of all shares that one period may redeem

		Waiting []ShareInstruction `json:"waiting,omitempty"` // only for officers
	}

	// ShareInstruction is a transfer or notice that an officer has recorded for a holder. A second one must repeat it.
	ShareInstruction struct {
		What       *api.Localized `json:"what"`
		Holder     api.Who        `json:"holder"`
		To         *api.Who       `json:"to,omitempty"` // absent for a notice
		Class      string         `json:"class"`
		Count      int64          `json:"count"`
		Gift       bool           `json:"gift,omitempty"`
		By         api.Who        `json:"by"`
		MayConfirm bool           `json:"may_confirm"`
	}

	// ShareClass is a kind of member share.
	ShareClass struct {
		Code     string        `json:"code"`
		Unit     string        `json:"unit"`
		Price    string        `json:"price"`
		Issued   int64         `json:"issued"`
		Value    string        `json:"value"` // the price of all issued shares
		Decision *api.Decision `json:"decision,omitempty"`
		Register []Holding     `json:"register"` // everyone who holds any, by name

		Holding   Holding         `json:"holding"`   // the person's own
		Notices   []ShareNotice   `json:"notices"`   // theirs, oldest first
		Movements []ShareMovement `json:"movements"` // their latest 1,000, latest first
	}

	// Holding is a line of the share register.
	Holding struct {
		Who       api.Who `json:"who"`
		Class     string  `json:"class"`
		Count     int64   `json:"count"`
		Returning int64   `json:"returning"`         // how many of them are under notice
		Donated   int64   `json:"donated,omitempty"` // how many of those the co-op will keep
		Value     string  `json:"value"`
		Unit      string  `json:"unit"`
	}

	// ShareNotice is a request to have shares redeemed.
	ShareNotice struct {
		Count int64  `json:"count"`
		Gift  bool   `json:"gift,omitempty"` // whether the co-op keeps their price
		Due   int    `json:"due"`            // the first period whose closing can redeem them
		Day   string `json:"day,omitempty"`  // when that is next possible by the current bylaws; absent without periods
	}

	// ShareMovement is a change of a holding.
	ShareMovement struct {
		Kind   string    `json:"kind"` // purchase, transfer, dividend, redemption or correction
		Change int64     `json:"change"`
		Count  int64     `json:"count"`           // the holding afterwards
		Other  *api.Who  `json:"other,omitempty"` // the other party of a transfer
		Act    record.ID `json:"act"`             // the record or decision that caused it
		Time   time.Time `json:"time"`
		Day    string    `json:"day,omitempty"` // on which its payment counts, if it has one
	}
)

const maxShareMovements = 1000

func getShares(pr *api.Presenter, q api.WhoRequest) (out SharesResponse, err error) {
	who, err := personOrUser(pr, q.Who)
	if err != nil {
		return out, err
	}
	bylaws := pr.State.People.Bylaws
	out = SharesResponse{
		Who: pr.Who(who), Classes: []ShareClass{}, NoticeDue: int(pr.State.BooksEnv().NoticeDue()),
		Notice: pr.State.People.NoticePeriods(), Out: bylaws.Number(member.ShareOut),
	}
	out.NoticeDay = redemptionDay(pr, pr.State.BooksEnv().NoticeDue())
	for _, c := range pr.State.Books.Classes.All() {
		out.Classes = append(out.Classes, ShareClass{
			Code: string(c.Code), Unit: c.Unit, Price: pr.FormatAmount(c.Price, c.Unit), Issued: c.Issued,
			Value: pr.FormatAmount(c.Issued*c.Price, c.Unit), Decision: pr.Decision(c.Decision),
			Register: shareRegister(pr, c),
			Holding:  describeHolding(pr, c, who), Notices: shareNotices(pr, c, who),
			Movements: shareMovements(pr, c, who),
		})
	}
	if pr.State.People.IsOfficer(pr.Me) {
		out.Waiting = shareInstructions(pr)
	}
	return out, nil
}

func shareInstructions(pr *api.Presenter) (all []ShareInstruction) {
	for _, i := range pr.State.Books.Instructions.All() {
		out := ShareInstruction{
			What: pr.Localize(books.DescribeInstruction(i)), Holder: pr.Who(i.Holder), Class: string(i.Code),
			Count: i.Count, Gift: i.Gift, By: pr.Who(i.By), MayConfirm: pr.State.BooksEnv().MayConfirm(pr.Me, i),
		}
		if i.To != (record.ID{}) {
			out.To = new(pr.Who(i.To))
		}
		all = append(all, out)
	}
	return all
}

// redemptionDay returns the last day of the period due, or of the open period if that is later. It returns "" if the
// co-op has no periods.
func redemptionDay(pr *api.Presenter, due period.PeriodNumber) string {
	open, ok := pr.State.Books.Open(pr.State.People)
	if !ok {
		return ""
	}
	further := period.Month(max(due, open.Number) - open.Number)
	return lastDayBefore(open.Until + further*(open.Until-open.First))
}

func describeHolding(pr *api.Presenter, c period.ShareClass, who record.ID) Holding {
	h := pr.State.Books.Holding(c.Code, who)
	var donated int64
	for _, n := range pr.State.Books.Notices.All() {
		if n.Gift && n.Code == c.Code && n.Holder == who {
			donated += n.Count
		}
	}
	return Holding{
		Who: pr.Who(who), Class: string(c.Code), Count: h.Count, Returning: h.Returning,
		Value: pr.FormatAmount(h.Count*c.Price, c.Unit), Unit: c.Unit, Donated: donated,
	}
}

func shareRegister(pr *api.Presenter, c period.ShareClass) []Holding {
	all := []Holding{}
	for k, h := range pr.State.Books.Holdings.From(period.HoldingKey{Code: c.Code}) {
		if k.Code != c.Code {
			break
		}
		if h.Count > 0 {
			all = append(all, describeHolding(pr, c, k.Holder))
		}
	}
	slices.SortStableFunc(all, func(a, b Holding) int { return api.CompareNames(a.Who, b.Who) })
	return all
}

func shareNotices(pr *api.Presenter, c period.ShareClass, who record.ID) []ShareNotice {
	all := []ShareNotice{}
	for _, n := range pr.State.Books.Notices.All() {
		if n.Code == c.Code && n.Holder == who {
			all = append(all, ShareNotice{Count: n.Count, Gift: n.Gift, Due: int(n.Due), Day: redemptionDay(pr, n.Due)})
		}
	}
	return all
}

func shareMovements(pr *api.Presenter, c period.ShareClass, who record.ID) []ShareMovement {
	all := []ShareMovement{}
	payments := slices.Collect(pr.State.Ledger.CapitalPayments(c.Capital, who))
	for m := range pr.State.Books.MovementsOf(period.HoldingKey{Code: c.Code, Holder: who}) {
		row := shareMovement(pr, m)
		pays := func(p ledger.Payment) bool { return p.Time == m.Time && p.Amount == max(m.Change, -m.Change)*c.Price }
		if i := slices.IndexFunc(payments, pays); i >= 0 {
			row.Day, payments = pr.State.YearEnv().DateOf(payments[i]).Day.String(), payments[i+1:]
		}
		if all = append(all, row); len(all) == maxShareMovements {
			break
		}
	}
	return all
}

// Date returns the day of a movement's payment, or else its time.
func (m ShareMovement) Date() time.Time { return api.Payment{Day: m.Day, Time: m.Time}.Date() }

func shareMovement(pr *api.Presenter, m period.Movement) ShareMovement {
	out := ShareMovement{Kind: m.Kind, Change: m.Change, Count: m.Count, Act: m.Act, Time: time.UnixMilli(m.Time).UTC()}
	if m.Kind == period.MovementTransfer {
		out.Other = new(pr.Who(m.Other))
	}
	return out
}
