package start

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/rules/member"
)

// magnitudes lists currencies by roughly how many of their units buy what a euro does. These are no exchange rates:
// they only keep a new co-op's limits usable. Any other currency counts as 1.
var magnitudes = map[int64]string{
	2:      "aud awg azn bam bbd bzd fjd nzd top xcg",
	5:      "aed brl byn gel ils lyd myr pen pgk pln qar ron sar tmt tnd wst xcd",
	10:     "bob bwp cny dkk ghs gtq hkd mad mop nok sbd sek svc tjs ttd",
	20:     "czk ern hnl lsl mdl mvr mxn nad scr sle stn szl zar zmw zwg",
	50:     "dop egp mkd mru mur mzn nio php srd thb try twd uah uyu",
	100:    "afn all bdt btn cup cve dzd etb gmd htg inr isk kes kgs npr rsd rub syp vuv xpf",
	200:    "djf gyd jmd jpy lkr lrd pkr ved ves yer",
	500:    "amd crc huf kmf kzt sdg sos xaf xof",
	1000:   "aoa ars clp iqd kpw krw mwk ngn rwf",
	5000:   "bif cdf cop gnf khr mga mmk mnt pyg ssp tzs ugx",
	20_000: "idr irr lak lbp uzs vnd",
}

// LimitsIn returns the limits that the template has in euros, scaled to the currency with a lower-case ISO 4217 code.
// They have the form of [FoundAs.Bylaws], and need the latest rules.
func (t Template) LimitsIn(code string) (bylaws []string) {
	factor := int64(1)
	for n, codes := range magnitudes {
		if slices.Contains(strings.Fields(codes), code) {
			factor = n
		}
	}
	inEuros := t.bylawsFor([]member.Unit{{Code: "euro"}})
	for _, c := range member.ClausesIn(member.Rules) {
		if n := min(factor*inEuros.Number(c.Name+"/euro"), c.Max); c.Kind == member.ClausePerUnit && n != c.Default {
			bylaws = append(bylaws, fmt.Sprintf("%s/%s=%d", c.Name, code, n))
		}
	}
	return bylaws
}
