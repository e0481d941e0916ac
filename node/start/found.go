// Package start makes homes: of who founds a co-op, joins one, comes back to one, puts a backup
// back, or goes on from one that stands still. No node runs on the home meanwhile.
package start

import (
	"crypto/rand"
	"errors"
	"os"
	"strconv"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/keys"
)

// FoundAs is what a person types to found a co-op.
type FoundAs struct {
	Name    string
	As      string
	Device  string // the name of this computer; "": its host name
	Purpose string
	Units   []string // such as "hour", or "euro:2" with its decimals; none: hour
	Bylaws  []string // where they differ from the defaults: CLAUSE=VALUE, such as "quorum=40"
}

// random32 returns 32 bytes nobody can guess.
func random32() (b [32]byte) {
	rand.Read(b[:]) // never fails
	return b
}

// Found makes a co-op in an empty home: its keys, and the founding record as the first of the
// home's store. It returns the 24 words of the root key.
func Found(home *keys.Home, append func(*record.Record) error, in FoundAs, now time.Time) (words string, err error) {
	units, err := parseUnits(in.Units)
	if err != nil {
		return "", err
	}
	terms := member.Founding{Name: in.Name, Purpose: in.Purpose, Units: units}
	for _, typed := range in.Bylaws {
		clause, err := desk.ReadClause(typed)
		if err != nil {
			return "", err
		}
		terms.Bylaws = terms.Bylaws.With(clause)
	}
	return found(home, append, terms, keys.NewPhrase(), in.As, in.Device, now)
}

// found makes a co-op on terms to which it adds the founder, who has this phrase.
func found(
	home *keys.Home, append func(*record.Record) error, terms member.Founding, phrase keys.Phrase,
	as, computer string, now time.Time,
) (words string, err error) {
	if as, err = member.TidyName(as); err != nil {
		return "", err
	}
	if terms.Name, err = member.TidyCoopName(terms.Name); err != nil {
		return "", err
	}
	device, root := record.NewPrivate(random32()), phrase.Root()
	terms.Nonce = random32()
	terms.Founders = []member.Founder{{
		Name: as, Root: root.Public(), Device: device.Public(), DeviceName: deviceName(computer),
	}}
	body, err := member.NewFounding(terms, []member.FounderSig{terms.Sign(root, device)})
	if err != nil {
		return "", err
	}
	r, err := record.New(record.Header{Seq: 1, Depth: 1, Kind: member.KindFound, Time: now.UnixMilli()}, body, device)
	if err != nil {
		return "", err
	}
	err = home.Create(keys.Secrets{
		Coop: r.ID, Device: device.Seed(), Transport: random32(), Network: random32(),
		Words: phrase.String(), Kept: keys.Kept{Joined: true},
	})
	if err != nil {
		return "", err
	}
	if err := append(r); err != nil {
		return "", errors.Join(err, home.Discard())
	}
	_ = home.Call(as, terms.Name) // a home without a name is known by its folder
	if terms.Succeeds.Coop != (record.ID{}) {
		_ = home.CallAnew()
	}
	return phrase.String(), nil
}

// parseUnits reads "hour" or "euro:2", the number being decimals: 2 unless said otherwise.
func parseUnits(typed []string) (units []member.Unit, err error) {
	if len(typed) == 0 {
		typed = []string{"hour"}
	}
	for _, t := range typed {
		code, decimals, has := strings.Cut(t, ":")
		u := member.Unit{Code: code, Scale: 2}
		if has {
			scale, err := strconv.ParseUint(decimals, 10, 8)
			if err != nil {
				return nil, reason.New("unit/decimals", t)
			}
			u.Scale = uint8(scale)
		}
		units = append(units, u)
	}
	return units, nil
}

func deviceName(name string) string {
	if name != "" {
		return name
	}
	if host, err := os.Hostname(); err == nil && host != "" && len(host) <= member.MaxNameLen {
		return host
	}
	return "computer"
}
