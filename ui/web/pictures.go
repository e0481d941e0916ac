package web

import (
	"encoding/base32"
	"fmt"
	"hash/crc32"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/ui/api"
)

// picturesPath is the page for syncing by QR code. Two computers take turns to show a small encrypted message, called
// a parcel, which is split over several codes.
const picturesPath = "/sync/pictures"

const (
	partBytes = 320 // keeps a code within 69 modules, which a laptop's camera can resolve
	maxParts  = 48  // more than the largest parcel needs
	partForm  = "COOP-PART1:%08X:%d/%d:%s"
)

// capitals encodes bytes in characters that a QR code stores compactly, in its alphanumeric mode.
var capitals = base32.StdEncoding.WithPadding(base32.NoPadding)

// part is the piece of a parcel that one QR code holds.
type part struct {
	sum     uint32 // the parcel's CRC-32, which tells parcels apart but does not authenticate them
	at, of  int    // the part's position, starting at 1, and the number of parts
	letters string // the encoded bytes
}

func (p part) String() string { return fmt.Sprintf(partForm, p.sum, p.at, p.of, p.letters) }

// parts holds parts of one parcel, sorted by position.
type parts []part

func partsOf(parcel []byte) (all parts) {
	sum, of := crc32.ChecksumIEEE(parcel), (len(parcel)+partBytes-1)/partBytes
	for b := range slices.Chunk(parcel, partBytes) {
		all = append(all, part{sum, len(all) + 1, of, capitals.EncodeToString(b)})
	}
	return all
}

// with returns ps with the part in code added. A part of another parcel discards the earlier ones, because the other
// computer has moved on.
func (ps parts) with(code string) (parts, error) {
	var p part
	_, err := fmt.Sscanf(code, partForm, &p.sum, &p.at, &p.of, &p.letters)
	if err != nil || p.at < 1 || p.at > p.of || p.of > maxParts || len(p.letters) > capitals.EncodedLen(partBytes) {
		return ps, reason.New("pictures/foreign")
	}
	ps = append(slices.DeleteFunc(ps, func(o part) bool { return o.sum != p.sum || o.of != p.of || o.at == p.at }), p)
	slices.SortFunc(ps, func(a, b part) int { return a.at - b.at })
	return ps, nil
}

// Total returns the number of parts of the whole parcel. ps must not be empty.
func (ps parts) Total() int { return ps[0].of }

// parcel joins the parts and verifies the checksum.
func (ps parts) parcel() ([]byte, error) {
	var letters strings.Builder
	for _, p := range ps {
		letters.WriteString(p.letters)
	}
	b, err := capitals.DecodeString(letters.String())
	if err != nil || len(ps) == 0 || crc32.ChecksumIEEE(b) != ps[0].sum {
		return nil, reason.New("pictures/foreign")
	}
	return b, nil
}

// parts returns the parts scanned so far. They travel in the form, so the server keeps no state between scans.
func (v *visit) parts() (all parts) {
	for _, code := range v.PostForm["part"] {
		all, _ = all.with(code) // scanPart has already reported an invalid code
	}
	return all
}

// qrSyncPage is the data of this computer's turn.
type qrSyncPage struct {
	Read         parts           // the other computer's codes, as far as they have been scanned
	Shown        []template.HTML // this computer's codes, as SVG
	Taken, Gives int             // the number of records received, and of records in Shown
	Same         bool            // whether both computers now have the same records
	Wrong        *api.Error      // why this computer cannot send its records, or nil
}

func showQRSync(_ *api.View, r *visit) (shown, error) {
	d, _ := r.made.(qrSyncPage)
	d.Read = r.parts()
	return shown{file: "pictures", title: "Sync by QR code", data: d}, nil
}

// startQRSync shows the first parcel, which says what this computer has.
func startQRSync(v *visit) (string, error) {
	parcel, err := v.inside.node.Courier().Parcel(v.Context())
	if err != nil {
		return "", err
	}
	return v.showParcel(qrSyncPage{}, parcel)
}

func scanPart(v *visit) (string, error) {
	code, err := v.scanned()
	if err == nil {
		_, err = v.parts().with(code)
		v.PostForm.Add("part", code)
	}
	return again, err
}

// importParcel imports the scanned parcel and shows the reply.
func importParcel(v *visit) (string, error) {
	parcel, err := v.parts().parcel()
	v.PostForm.Del("part")
	if err != nil {
		return "", err
	}
	turn, err := v.inside.node.Courier().Exchange(v.Context(), parcel)
	if err != nil {
		return "", err
	}
	d := qrSyncPage{Taken: turn.Taken, Gives: turn.Gives, Same: turn.Answer == nil}
	if turn.Why != nil {
		d.Wrong = v.wrong(turn.Why)
	}
	return v.showParcel(d, turn.Answer)
}

func (v *visit) showParcel(d qrSyncPage, parcel []byte) (string, error) {
	for _, p := range partsOf(parcel) {
		drawn, err := drawCode(p.String(), v.say("QR code {0} of {1}", p.at, p.of))
		if err != nil {
			return "", err
		}
		d.Shown = append(d.Shown, drawn)
	}
	v.made = d
	return again, nil
}
