package wish

import (
	"coop/crdt/member"
)

// neededBy returns the feature without which a command means nothing, or "". The rules would reject its records
// anyway, but reading it first could report a lesser mistake.
func neededBy(w Wish) member.Feature {
	switch w.(type) {
	case ApproveCosts:
		return member.Allowances
	case ClosePeriod, ProposeBankAccount:
		return member.Bookkeeping
	case AddCategory:
		return member.Categories
	case ConsentToClass, ProposeProbation:
		return member.Classes
	case AdvanceWage, SaveClient:
		return member.ClientWork
	case ObjectToLink:
		return member.ConfirmedLinks
	case ReorderItem:
		return member.DeclaredResults
	case CorrectMinutes:
		return member.FairMeetings
	case RecordTaxReturn, WithdrawTaxReturn:
		return member.FiledReturns
	case ChangeMember, RemoveHelper, RenewHelper:
		return member.Helpers
	case AddHost, RemoveHost:
		return member.Hosting
	case AddHours, ReviewHours:
		return member.HoursWorked
	case BookInvoice:
		return member.Invoices
	case AddOption, ExtendProposal, RemindVoters, SavePollTemplate, SecondChange, StartDiscussion:
		return member.ManagedPolls
	case MoveMeeting:
		return member.MeetingVotes
	case CallMeeting:
		return member.Meetings
	case ChooseParts:
		return member.Menus
	case AnswerNetworkRequest:
		return member.NetworkRequests
	case ReturnEmpties:
		return member.OrderCorrections
	case PauseStanding, SetOwnGoods:
		return member.OrderSeries
	case ProposeAmendment:
		return member.Polls
	case SendMessage:
		return member.SealedTexts
	case ReopenSale, SkipOrderDates:
		return member.SettledOrders
	case EditShift:
		return member.ShopEdits
	case OpenSale:
		return member.Storefront
	}
	return ""
}

// read returns the statements of w, unless the co-op's rules lack what it needs.
func (a *Author) read(w Wish) ([]Statement, error) {
	if feature := neededBy(w); feature != "" && !a.State.People.Has(feature) {
		return nil, a.State.People.Need(feature)
	}
	return w.Statements(a)
}
