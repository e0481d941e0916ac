package books_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/payroll"
	"coop/node/service/work"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// newPayroll returns a co-op in which two members worked last month, and that month.
func newPayroll(t *testing.T) (paperBank, string) {
	c := newPaperBank(t)
	day := c.daysAgo(c.ana.Now().Day() + 3)
	nodetest.Decide([]string{"pay-rate:15 euro,hour," + day}, c.ana.House, c.bo.House)
	till := c.ana.Does(banking.ProposeBankAccount{Title: "Till", Name: "Till", Cash: true, Unit: "euro"})
	c.sync()
	c.ana.Votes(till, "yes")
	c.bo.Votes(till, "yes")
	c.ana.Does(work.AddHours{Who: jose, Hours: "6:20", Day: day})
	c.ana.Does(work.AddHours{Who: maeve, Hours: "8", Day: day, Kind: "sick"})
	c.sync()
	return c, day[:7]
}

func TestPayListIsEnteredSignedAndListedToTransfer(t *testing.T) {
	c, month := newPayroll(t)
	path := "/wages/" + month
	webtest.WantText(t, c.ana.Get("/"), "pay list for "+words.Window.SpellDate(month))
	if file := c.ana.Get(path + "?save=csv"); !strings.Contains(file, maeve+",8.00,0.00,8.00,0.00,120.00,") {
		t.Errorf("the file for the payroll office is %s", file)
	}
	typed := []string{"do", "enter", "worker-new", jose, "gross-new", "96", "employer-new", "20", "net-new"}
	if page := c.ana.PostExpecting(path, http.StatusBadRequest, append(typed, "7x0")...); !strings.Contains(page, `"7x0"`) {
		t.Error("the form has lost a wrong figure")
	}
	c.ana.PostExpecting(path, http.StatusBadRequest, "do", "enter", "gross-new", "96")
	c.ana.Post(path, append(typed, "70")...)
	c.sync()
	page := c.bo.Get(path)
	webtest.WantText(t, page, "the rates give €95.00")
	form, _ := webtest.FillForm(t, path, page, "sign")
	c.bo.Submit(form)
	c.sync()
	webtest.WantText(t, c.ana.Get("/books/bank"), "Transfers to make", jose+"€70.00", "€46.00")
	webtest.WantText(t, c.ana.Get("/books?unit=euro&from="), "Pay and deductions owed", "Wages€236.00")
}

func wagePages(t *testing.T, ctx context.Context) {
	c, month := newPayroll(t)
	c.ana.Does(work.AddHours{Who: jose, Hours: "4"})
	c.ana.Does(payroll.EnterWages{Month: month, Slips: []payroll.WageFigures{{Who: jose, Net: "70", Employer: "20"}}})
	c.sync()
	c.bo.Does(payroll.ReviewWages{Month: month})
	c.sync()
	webtest.Run(t, ctx, webtest.Navigate(c.ana.BaseURL+c.ana.Server.Ticket()))
	webtest.CheckPages(t, ctx, c.ana, map[string]string{
		"wages": "/wages", "wage-list": "/wages/" + month, "wage-draft": "/wages/" + c.daysAgo(0)[:7],
	})
}

func wageForms(t *testing.T, covered map[string]bool) {
	c, month := newPayroll(t)
	ana := webtest.FormTrial{User: c.ana, T: t, Covered: covered}
	bo := webtest.FormTrial{User: c.bo, T: t, Covered: covered}
	ana.Send("/wages", "advance", "amount", "20", "who", c.ana.Whom(jose))
	ana.Send("/wages/"+month, "enter", "worker-new", c.ana.Whom(otherJose), "gross-new", "50")
	c.sync()
	bo.Send("/wages/"+month, "sign")
	c.sync()
	ana.Send("/wages/"+month, "cancel")
	ana.Send("/wages/"+month, "discard")
}

func TestPayListRepeatsTheFiguresOfAnEqualGrossPay(t *testing.T) {
	c, month := newPayroll(t)
	if !strings.Contains(c.ana.Get("/manage"), `href="/wages/`+month) {
		t.Error("the task does not lead to its month")
	}
	c.ana.Does(payroll.EnterWages{Month: month, Slips: []payroll.WageFigures{
		{Who: jose, Net: "70", Employer: "20"}, {Who: maeve, Net: "90", Employer: "30"},
	}})
	c.sync()
	c.bo.Does(payroll.ReviewWages{Month: month})
	c.ana.Does(work.AddHours{Who: jose, Hours: "6:20"})
	c.ana.Does(work.AddHours{Who: maeve, Hours: "9"})
	c.sync()
	at := "/wages/" + c.daysAgo(0)[:7]
	webtest.WantText(t, c.ana.Get(at), "6:20 · Copied from last month")
	webtest.WantText(t, sendBillingForm(t, c.ana, at, c.ana.Get(at), "enter"),
		"Gross €95.00, net €70.00, employer €20.00", "Gross €135.00, net €135.00, employer €0.00")
}
