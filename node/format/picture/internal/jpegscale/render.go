package jpegscale

import (
	"image"
	"image/color"
	"math"
	"slices"
)

// render converts the coefficients to pixels.
func (d *decoder) render() (*image.RGBA, error) {
	if d.components == nil || slices.ContainsFunc(d.components, func(c component) bool { return !c.scanned }) {
		return nil, errInvalid
	}
	out := image.NewRGBA(image.Rect(0, 0, ceilDiv(d.width*d.side, 8), ceilDiv(d.height*d.side, 8)))
	for channel := range d.components {
		c := &d.components[channel]
		samples := d.transform(c)
		for y := range out.Rect.Dy() {
			from, to := samples[y*c.v/d.maxV*c.cols*d.side:], out.Pix[y*out.Stride:]
			for x := range out.Rect.Dx() {
				to[4*x+channel] = from[x*c.h/d.maxH]
			}
		}
	}
	for p := out.Pix; len(p) > 0; p = p[4:] {
		switch p[3] = 0xff; {
		case len(d.components) == 1:
			p[1], p[2] = p[0], p[0]
		case !d.rgb:
			p[0], p[1], p[2] = color.YCbCrToRGB(p[0], p[1], p[2])
		}
	}
	return out, nil
}

// transform returns the samples of a component, row by row. It applies the inverse DCT of A.3.3 with d.side points
// instead of eight.
func (d *decoder) transform(c *component) []byte {
	n := d.side
	var basis, steps, rows [64]float64
	for x := range n {
		basis[x*n] = math.Sqrt2 / 4
		for u := 1; u < n; u++ {
			basis[x*n+u] = math.Cos(float64((2*x+1)*u)*math.Pi/float64(2*n)) / 2
		}
	}
	for k, at := range d.kept {
		if at >= 0 {
			steps[at] = float64(d.quantization[c.table][k])
		}
	}
	samples := make([]byte, len(c.coefs))
	for block := range c.cols * c.rows {
		coefs := c.coefs[block*n*n:]
		for v := range n {
			for x := range n {
				sum := 0.0
				for u := range n {
					sum += basis[x*n+u] * steps[v*n+u] * float64(coefs[v*n+u])
				}
				rows[v*n+x] = sum
			}
		}
		corner := samples[(block/c.cols*c.cols*n+block%c.cols)*n:]
		for y := range n {
			for x := range n {
				sum := 128.5 // the level shift, and a half for rounding
				for v := range n {
					sum += basis[y*n+v] * rows[v*n+x]
				}
				corner[y*c.cols*n+x] = byte(min(max(sum, 0), 255))
			}
		}
	}
	return samples
}
