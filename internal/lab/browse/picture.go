package browse

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"slices"
)

// ReduceColours reduces a PNG to its 256 most frequent colours, which looks the same and is a third of the size.
func ReduceColours(b []byte) ([]byte, error) {
	picture, err := png.Decode(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	pixels, often := image.NewRGBA(picture.Bounds()), map[[4]byte]int{}
	draw.Draw(pixels, pixels.Rect, picture, image.Point{}, draw.Src)
	for c := range slices.Chunk(pixels.Pix, 4) {
		often[[4]byte(c)]++
	}
	out := image.NewPaletted(pixels.Rect, nil)
	nearest := map[[4]byte]uint8{}
	for _, c := range slices.SortedFunc(maps.Keys(often),
		func(a, b [4]byte) int { return cmp.Compare(often[b], often[a]) }) {
		colour := color.RGBA{c[0], c[1], c[2], c[3]}
		if len(out.Palette) < 256 {
			out.Palette = append(out.Palette, colour)
		}
		nearest[c] = uint8(out.Palette.Index(colour))
	}
	for i := range out.Pix {
		out.Pix[i] = nearest[[4]byte(pixels.Pix[4*i:])]
	}
	var file bytes.Buffer
	err = png.Encode(&file, out)
	return file.Bytes(), err
}
