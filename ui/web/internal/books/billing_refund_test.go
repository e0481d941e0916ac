package books_test

import (
	"testing"

	"coop/node/service/billing"
	"coop/ui/web/internal/webtest"
)

func TestCustomerOfAJobIsNotCalledAfterIt(t *testing.T) {
	c := newBillingCoop(t)
	invoice := c.Does(billing.InvoiceJob{Job: c.doneJob(3)})
	ana := webtest.OpenAsMember(t, c.House)
	webtest.CheckPageTexts(t, ana, "/invoices", "Customers owe €18.00 for booked jobs.")
	webtest.CheckPageTexts(t, ana, "/invoices/"+invoice.String(), "The customer owes €18.00 for this job.")
}
