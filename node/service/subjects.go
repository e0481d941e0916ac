package service

import (
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/books"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/messages"
	"coop/node/service/networks"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/payroll"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/tellers"
	"coop/node/service/work"
	"coop/node/service/years"
	"coop/node/view"
)

// Subjects lists all subjects, for [view.View.Subjects]. Their order is that of the tasks on Home, and of the
// notifications that one record causes.
var Subjects = []view.Subject{
	computer.RecoverySubject,
	editSubject,
	decide.ProposalSubject,
	payments.PaymentSubject,
	people.AdmissionSubject,
	market.ListingSubject,
	payments.BudgetSubject,
	books.TreasurySubject,
	people.GuestSubject,
	computer.DeviceSubject,
	tellers.TellerSubject,
	messages.MessageSubject,
	payroll.WageSubject,
	market.DealSubject,
	orders.CorrectionSubject,
	orders.OrderSubject,
	orders.BasketSubject,
	orders.InvoiceSubject,
	orders.ShelfSubject,
	work.ShiftSubject,
	decide.PollSubject,
	decide.MeetingSubject,
	people.JoiningSubject,
	sales.SaleSubject,
	banking.BankSubject,
	payments.FundSubject,
	billing.BillingSubject,
	computer.DuplicateSubject,
	books.PeriodSubject,
	orders.AllowanceSubject,
	banking.EntrySubject,
	years.YearSubject,
	work.HoursSubject,
	payments.AttachmentSubject,
	people.HelperSubject,
	menuSubject,
	computer.HostingSubject,
	decide.MeetingVoteSubject,
	decide.BoardSubject,
	people.ClassSubject,
	computer.UpgradeSubject,
	decide.SecretBallotSubject,
	decide.ConsentSubject,
	people.FirstDeviceSubject,
	people.DepartureSubject,
	work.ClientSubject,
	networks.NetworkSubject,
	computer.FromHomeSubject,
	computer.PhoneLimitSubject(computer.MaxPhoneRecords),
}
