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

// picturesPath is the page on which small news go from one screen to the camera of another computer.
const picturesPath = "/sync/pictures"

const (
	partBytes = 320 // so a code is 69 squares wide at most: coarse enough for the camera of a laptop
	partsMost = 48  // the largest parcel has fewer
	partForm  = "COOP-PART1:%08X:%d/%d:%s"
)

// capitals are letters of which a QR code holds more than of others.
var capitals = base32.StdEncoding.WithPadding(base32.NoPadding)

// part is what one picture has of a parcel.
type part struct {
	sum     uint32 // of the parcel: it tells parcels apart, and proves nothing
	at, of  int    // from 1
	letters string
}

func (p part) String() string { return fmt.Sprintf(partForm, p.sum, p.at, p.of, p.letters) }

// parts are of one parcel, in their order.
type parts []part

func partsOf(parcel []byte) (all parts) {
	sum, of := crc32.ChecksumIEEE(parcel), (len(parcel)+partBytes-1)/partBytes
	for b := range slices.Chunk(parcel, partBytes) {
		all = append(all, part{sum, len(all) + 1, of, capitals.EncodeToString(b)})
	}
	return all
}

// with adds what a picture says. A part of another parcel begins anew: the other screen has gone on.
func (ps parts) with(code string) (parts, error) {
	var p part
	_, err := fmt.Sscanf(code, partForm, &p.sum, &p.at, &p.of, &p.letters)
	if err != nil || p.at < 1 || p.at > p.of || p.of > partsMost || len(p.letters) > capitals.EncodedLen(partBytes) {
		return ps, reason.New("pictures/foreign")
	}
	ps = append(slices.DeleteFunc(ps, func(o part) bool { return o.sum != p.sum || o.of != p.of || o.at == p.at }), p)
	slices.SortFunc(ps, func(a, b part) int { return a.at - b.at })
	return ps, nil
}

// Of is how many there are when none lacks. There must be one.
func (ps parts) Of() int { return ps[0].of }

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

// parts are those that were read so far. The form carries them, so the node keeps nothing between two pictures.
func (v *visit) parts() (all parts) {
	for _, code := range v.PostForm["part"] {
		all, _ = all.with(code) // scanPart has said what was none
	}
	return all
}

// picturesD is one turn of this computer.
type picturesD struct {
	Read         parts
	Shown        []template.HTML
	Taken, Gives int // records
	Same         bool
	Wrong        *api.Error // why it gives nothing
}

func pictures(_ *api.View, r *visit) (shown, error) {
	d, _ := r.made.(picturesD)
	d.Read = r.parts()
	return shown{file: "pictures", title: "Share by pictures", data: d}, nil
}

func firstParcel(v *visit) (string, error) {
	parcel, err := v.inside.node.Courier().Parcel(v.Context())
	if err != nil {
		return "", err
	}
	return v.showParcel(picturesD{}, parcel)
}

func scanPart(v *visit) (string, error) {
	code, err := codeIn(v.picture)
	if err == nil {
		_, err = v.parts().with(code)
		v.PostForm.Add("part", code)
	}
	return again, err
}

func takeParcel(v *visit) (string, error) {
	parcel, err := v.parts().parcel()
	v.PostForm.Del("part")
	if err != nil {
		return "", err
	}
	turn, err := v.inside.node.Courier().Exchange(v.Context(), parcel)
	if err != nil {
		return "", err
	}
	d := picturesD{Taken: turn.Taken, Gives: turn.Gives, Same: turn.Answer == nil}
	if turn.Why != nil {
		d.Wrong = v.wrong(turn.Why)
	}
	return v.showParcel(d, turn.Answer)
}

func (v *visit) showParcel(d picturesD, parcel []byte) (string, error) {
	for _, p := range partsOf(parcel) {
		drawn, err := drawCode(p.String(), v.say("Picture {0} of {1}", p.at, p.of))
		if err != nil {
			return "", err
		}
		d.Shown = append(d.Shown, drawn)
	}
	v.made = d
	return again, nil
}
