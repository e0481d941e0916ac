package apiv1

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	member struct {
		ID       record.ID `json:"id"`
		Name     string    `json:"name"`
		Standing string    `json:"standing"`
		Offices  []string  `json:"offices"`
		Teller   bool      `json:"teller"`
		Devices  []device  `json:"devices"`
		Sponsor  string    `json:"sponsor"`
	}
	memberList struct {
		Members []member `json:"members"`
	}
	device struct {
		Name   string     `json:"name"`
		Key    record.Key `json:"key"`
		State  string     `json:"state"`
		Teller bool       `json:"teller"`
		Here   bool       `json:"here"`
	}
	deviceList struct {
		Devices []device `json:"devices"`
	}
	newcomer struct {
		ID     string    `json:"id"` // the short form of the device key
		Name   string    `json:"name"`
		Device string    `json:"device"`
		Of     string    `json:"of,omitempty"`
		Seen   time.Time `json:"seen"`
		Asks   string    `json:"asks"`
	}
	newcomerList struct {
		Newcomers []newcomer `json:"newcomers"`
	}
	invite struct {
		ID      record.ID `json:"id"`
		Code    string    `json:"code"`
		Uses    int       `json:"uses"`
		Expires time.Time `json:"expires"`
		ShutOut string    `json:"shut_out,omitempty"`
	}
)

// Members is the [Query] for all members, including former ones.
func Members(ctx context.Context, c *api.Client, _ string) (any, error) {
	all, err := allPages(ctx, c, api.MembersR, api.MembersQ{Gone: true})
	return memberList{each(all.Members, convertMember)}, err
}

// Newcomers is the [Query] for the join requests at this node.
func Newcomers(ctx context.Context, c *api.Client, _ string) (any, error) {
	all, err := api.Ask(ctx, c, api.NewcomersR, api.Nothing{})
	return newcomerList{each(all.Newcomers, convertNewcomer)}, err
}

func getMember(ctx context.Context, c *api.Client, who string) (any, error) {
	return converting(convertMember)(api.Ask(ctx, c, api.MemberR, api.WhoQ{Who: who}))
}

func convertMember(m api.Member) member {
	return member{
		m.ID, m.Name, m.Standing, orEmpty(m.Offices), m.Teller, each(m.Devices, convertDevice), nameOr(m.Sponsor, ""),
	}
}

func convertDevice(d api.Device) device { return device{d.Name, d.Key, d.State, d.Teller, d.Here} }

func convertDeviceList(a api.DevicesA) deviceList { return deviceList{each(a.Devices, convertDevice)} }

func convertNewcomer(n api.Newcomer) newcomer {
	return newcomer{n.ID.Short(), n.Name, n.Device, nameOr(n.Of, ""), n.Seen, textAndHint(n.Asks)}
}

func convertInvite(a api.InviteA) invite {
	return invite{a.ID, a.Code, a.Uses, a.Expires, text(a.ShutOut)}
}
