package view

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/lookalike"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/sync/replica"
)

// JoinWarnings returns the warnings that a sponsor should see before approving a join request: whom the applicant could
// be mistaken for, or who they used to be.
func JoinWarnings(s *coop.State, c member.JoinRequest) (all []*reason.Reason) {
	for _, m := range replica.Namesakes(s.People, c) {
		switch {
		case m.ID == s.People.Coop:
			all = append(all, reason.New("newcomer/like-treasury", c.Name))
		case s.People.Linked(m.ID):
		case m.WithoutDevice() && !m.Gone():
			all = append(all, reason.New("deviceless/namesake", m.Name))
		case m.Root == c.Root:
			all = append(all, reason.New("newcomer/was-here", c.Name, m.Name, describeDeparture(s, m)))
		case m.Gone():
			all = append(all, reason.New("newcomer/like-gone", m.Name, describeDeparture(s, m), m.ID))
		case !lookalike.Alike(m.Name, c.Name):
			all = append(all, reason.New("newcomer/like-former", m.Name, distinguish(s, m)))
		default:
			all = append(all, reason.New("newcomer/like-member", m.Name, distinguish(s, m)))
		}
	}
	return all
}

// RenameWarnings returns warnings about whom m could be mistaken for after taking a new name.
func RenameWarnings(s *coop.State, m member.Member, name string) (all []*reason.Reason) {
	m.Name = name
	for _, o := range NewLabels(s).Alike(m) {
		all = append(all, reason.New("rename/like-member", name, o.ID))
	}
	if lookalike.Contains(name, member.Treasury) {
		all = append(all, reason.New("newcomer/like-treasury", name))
	}
	return all
}

// distinguish describes a person so that they can be told from others with the same name.
func distinguish(s *coop.State, m member.Member) *reason.Reason {
	if m.Gone() {
		return reason.New("member/apart-gone", m.ID, m.Name, describeDeparture(s, m))
	}
	if m.WithoutDevice() {
		return reason.New("deviceless/apart", m.ID, m.Name)
	}
	if m.SponsoredBy != (record.ID{}) {
		return reason.New("member/apart", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since), m.SponsoredBy)
	}
	return reason.New("member/apart-founder", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since))
}

// describeDeparture says whether a former member left or was expelled, and what they owe unless the
// bylaws keep balances private.
func describeDeparture(s *coop.State, m member.Member) *reason.Reason {
	code := "gone/left"
	if m.Status == member.StatusExpelled {
		code = "gone/expelled"
	}
	if debts := Owes(s, m.ID); debts != nil && s.People.Bylaws.Text(member.Privacy) != member.PrivacyBalances {
		return reason.New(code+"-owing", debts)
	}
	return reason.New(code)
}

// Owes returns the negative balances of an account's owner, as positive amounts.
func Owes(s *coop.State, id record.ID) (debts []reason.Amount) {
	for _, u := range s.People.Units {
		if a := s.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}); a.Balance < 0 {
			debts = append(debts, reason.Amount{N: -a.Balance, Unit: u.Code})
		}
	}
	return debts
}
