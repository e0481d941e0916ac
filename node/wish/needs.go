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
	case ProposeProbation:
		return member.Classes
	case AdvanceWage:
		return member.ClientWork
	case ReorderItem:
		return member.DeclaredResults
	case CorrectMinutes:
		return member.FairMeetings
	case ChangeMember:
		return member.Helpers
	case AddHours:
		return member.HoursWorked
	case SavePollTemplate, SecondChange, StartDiscussion:
		return member.ManagedPolls
	case MoveMeeting:
		return member.MeetingVotes
	case CallMeeting:
		return member.Meetings
	case ChooseParts:
		return member.Menus
	case ReturnEmpties:
		return member.OrderCorrections
	case PauseStanding, SetOwnGoods:
		return member.OrderSeries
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
