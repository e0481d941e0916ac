package picture

import (
	"encoding/binary"
	"image"
	"io"
	"math"

	"golang.org/x/image/webp"
)

// xyzToSRGB converts from the connection space of ICC profiles, XYZ under D50,
// to linear sRGB.
var xyzToSRGB = [3][3]float64{
	{3.1338561, -1.6168667, -0.4906146},
	{-0.9787684, 1.9161415, 0.0334540},
	{0.0719453, -0.2289914, 1.4052427},
}

// convertToSRGB converts an opaque image from the colours of an ICC profile, such
// as Display P3 or Adobe RGB. It reads profiles that consist of a matrix and three
// curves, and leaves the image as it is for any other.
func convertToSRGB(p *image.RGBA, profile []byte) {
	var light [3][256][3]float64 // for each channel and value, its share of linear sRGB
	for channel, name := range []string{"r", "g", "b"} {
		primary, curve := iccTag(profile, name+"XYZ"), toneCurve(iccTag(profile, name+"TRC"))
		if len(primary) < 20 || curve == nil {
			return
		}
		for to, row := range xyzToSRGB {
			share := row[0]*fixed(primary[8:]) + row[1]*fixed(primary[12:]) + row[2]*fixed(primary[16:])
			for v := range 256 {
				if linear := curve(float64(v) / 255); linear > 0 { // which also leaves out NaN
					light[channel][v][to] = share * min(linear, 1)
				}
			}
		}
	}
	var encoded [1 << 13]byte
	const top = float64(len(encoded) - 1)
	for i := range encoded {
		v := 12.92 * float64(i) / top
		if v > 0.04045 {
			v = 1.055*math.Pow(float64(i)/top, 1/2.4) - 0.055
		}
		encoded[i] = byte(v*255 + 0.5)
	}
	for px := p.Pix; len(px) > 0; px = px[4:] {
		r := &light[0][px[0]]
		g := &light[1][px[1]]
		b := &light[2][px[2]]
		for to := range 3 {
			px[to] = encoded[int(min(max(r[to]+g[to]+b[to], 0), 1)*top+0.5)]
		}
	}
}

// iccTag returns the data of a tag in a profile, or nil.
func iccTag(profile []byte, name string) []byte {
	const headerLen, entryLen = 128, 12
	if len(profile) < headerLen+4 {
		return nil
	}
	entries := profile[headerLen+4:]
	for n := binary.BigEndian.Uint32(profile[headerLen:]); n > 0 && len(entries) >= entryLen; n-- {
		if string(entries[:4]) == name {
			return after(profile, uint64(binary.BigEndian.Uint32(entries[4:])))
		}
		entries = entries[entryLen:]
	}
	return nil
}

// fixed reads a number with 16 bits after the binary point.
func fixed(b []byte) float64 { return float64(int32(binary.BigEndian.Uint32(b))) / (1 << 16) }

// toneCurve returns the function from encoded values to linear light that a tag
// holds, or nil. Both run from 0 to 1.
func toneCurve(tag []byte) func(float64) float64 {
	if len(tag) < 12 {
		return nil
	}
	data := tag[12:]
	if string(tag[:4]) == "para" {
		return parametricCurve(int(binary.BigEndian.Uint16(tag[8:])), data)
	}
	points := binary.BigEndian.Uint32(tag[8:])
	point := func(i int) float64 { return float64(binary.BigEndian.Uint16(data[2*i:])) }
	switch {
	case string(tag[:4]) != "curv" || 2*uint64(points) > uint64(len(data)):
		return nil
	case points == 0:
		return func(v float64) float64 { return v }
	case points == 1:
		return func(v float64) float64 { return math.Pow(v, point(0)/256) }
	}
	return func(v float64) float64 {
		at := v * float64(points-1)
		i := min(int(at), int(points)-2)
		return (point(i) + (at-float64(i))*(point(i+1)-point(i))) / math.MaxUint16
	}
}

// parametricCurve returns a curve of one of the five forms that ICC defines, or
// nil. The parameters have their names from that standard.
func parametricCurve(form int, data []byte) func(float64) float64 {
	counts := []int{1, 3, 4, 5, 7}
	if form >= len(counts) || len(data) < 4*counts[form] {
		return nil
	}
	p := [7]float64{1: 1}
	for i := range counts[form] {
		p[i] = fixed(data[4*i:])
	}
	g := p[0]
	a := p[1]
	b := p[2]
	c := p[3]
	d := p[4]
	e := p[5]
	f := p[6]
	if form == 2 { // in which c is an offset
		e = c
	}
	return func(v float64) float64 {
		if v < d {
			return c*v + f
		}
		return math.Pow(max(a*v+b, 0), g) + e
	}
}

// decodeWebP decodes a WebP image. A lossy one uses the range of video, in which
// white is 235, so its values are stretched to the range of [image.YCbCr].
func decodeWebP(r io.Reader) (image.Image, error) {
	decoded, err := webp.Decode(r)
	lossy, _ := decoded.(*image.YCbCr)
	if withAlpha, ok := decoded.(*image.NYCbCrA); ok {
		lossy = &withAlpha.YCbCr
	}
	if lossy != nil {
		stretch(lossy.Y, 16, 0, 219)
		stretch(lossy.Cb, 128, 128, 224)
		stretch(lossy.Cr, 128, 128, 224)
	}
	return decoded, err
}

// stretch scales values from a range of the given width to one of 255, so that
// the value from becomes to.
func stretch(values []byte, from, to, width float64) {
	var stretched [256]byte
	for v := range stretched {
		stretched[v] = byte(min(max((float64(v)-from)*255/width+to+0.5, 0), 255))
	}
	for i, v := range values {
		values[i] = stretched[v]
	}
}
