package node

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
)

// companyName is the small value that holds the [company].
const companyName = "company"

// A computer is often met if it was among those of companySize connected members on companyDays of the last
// companyWindow days. A weekly meeting is not enough.
const (
	companySize   = 3
	companyDays   = 3
	companyWindow = 14
	maxCompany    = 16 // the computers remembered for one day
)

// company lists the recent days on which several members' computers were connected at once, oldest first.
type company []companyDay

type companyDay struct {
	_       struct{} `cbor:",toarray"`
	Day     bank.Day
	Devices []record.Key
}

// recent returns a copy without the days that no longer count.
func (c company) recent(today bank.Day) company {
	return slices.DeleteFunc(slices.Clone(c), func(d companyDay) bool {
		return d.Day > today || d.Day <= today-companyWindow
	})
}

// oftenMet returns the value of [coop/node/view.Local.OftenMet].
func (c company) oftenMet(now time.Time) (devices []record.Key) {
	days := map[record.Key]int{}
	for _, day := range c.recent(bank.DayOf(now)) {
		for _, device := range day.Devices {
			days[device]++
			if days[device] == companyDays {
				devices = append(devices, device)
			}
		}
	}
	return devices
}

// noteCompany remembers today's largest group of connected computers, while the co-op could use more tellers.
func (n *Node) noteCompany() {
	if !n.replica.Joined() || n.coop.History().Len() == 0 || len(n.coop.People().Tellers) >= companySize {
		return
	}
	today, owners := companyDay{Day: bank.DayOf(n.cfg.Now())}, map[record.ID]bool{}
	add := func(device record.Key) {
		m, err := n.coop.People().Author(device)
		if err == nil && m.Status == member.StatusMember && !n.coop.IsPhone(device) {
			today.Devices, owners[m.ID] = append(today.Devices, device), true
		}
	}
	add(n.cfg.DataDir.Device().Public())
	for _, p := range n.replica.Peers() {
		if p.Live && len(today.Devices) < maxCompany {
			add(p.Device)
		}
	}
	days, most := n.company.recent(today.Day), 0
	if last := len(days) - 1; last >= 0 && days[last].Day == today.Day {
		days, most = days[:last], len(days[last].Devices)
	}
	if len(owners) >= companySize && len(today.Devices) > most {
		n.company = append(days, today)
		n.remember(companyName, n.company)
	}
}
