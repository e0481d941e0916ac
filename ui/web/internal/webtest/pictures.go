package webtest

import (
	"bytes"
	"image"
	"image/color"
	"math"
	"math/rand/v2"
	"mime/multipart"
	"regexp"

	go_qr "github.com/piglig/go-qr"
)

// PostPictures submits a multipart form with pictures. Fields alternate between name and value.
func (p *User) PostPictures(path string, status int, pictures [][]byte, fields ...string) string {
	p.TB.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for i := 0; i < len(fields); i += 2 {
		if err := form.WriteField(fields[i], fields[i+1]); err != nil {
			p.TB.Fatal(err)
		}
	}
	for _, one := range append(pictures, nil) {
		name := "picture"
		if one == nil {
			name = "" // an empty file input
		}
		part, err := form.CreateFormFile("photo", name)
		if err == nil {
			_, err = part.Write(one)
		}
		if err != nil {
			p.TB.Fatal(err)
		}
	}
	form.Close()
	resp, err := p.Client.Post(p.BaseURL+path, form.FormDataContentType(), &b)
	return p.Read(resp, err, status)
}

var picture = regexp.MustCompile(`<img[^>]* src="(/photos/[^"]*)"[^>]*>`)

// Images returns the addresses of the photos on a page.
func Images(page string) (all []string) {
	for _, m := range picture.FindAllStringSubmatch(page, -1) {
		all = append(all, m[1])
	}
	return all
}

// Snapshot describes a simulated photograph of a QR code.
type Snapshot struct {
	Side        float64 // size of a module, in pixels
	Turned      float64 // radians
	Aslant      float64 // strength of the perspective distortion
	Noise       float64 // standard deviation of a pixel, out of 255
	Dark, Light float64
}

// Render renders the code on a grey background.
func (p Snapshot) Render(code *go_qr.QrCode, width, height int) image.Image {
	random := rand.New(rand.NewPCG(1, 2))
	out, size := image.NewRGBA(image.Rect(0, 0, width, height)), float64(code.Size())
	sin, cos := math.Sincos(p.Turned)
	at := func(x, y float64) float64 {
		x, y = x-float64(width)/2, y-float64(height)/2
		near := 1 + p.Aslant*(x/float64(width)+y/float64(height)/2)
		x, y = x/near/p.Side, y/near/p.Side
		x, y = x*cos+y*sin+size/2, -x*sin+y*cos+size/2
		switch {
		case min(x, y) < -4 || max(x, y) > size+4:
			return (p.Dark + p.Light) / 2
		case min(x, y) >= 0 && max(x, y) < size && code.Module(int(x), int(y)):
			return p.Dark
		}
		return p.Light
	}
	for y := range height {
		for x := range width {
			fx, fy := float64(x), float64(y)
			grey := (at(fx+.25, fy+.25) + at(fx+.75, fy+.25) + at(fx+.25, fy+.75) + at(fx+.75, fy+.75)) / 4
			grey += random.NormFloat64() * p.Noise
			v := uint8(min(max(grey, 0), 255))
			out.Set(x, y, color.RGBA{v, v, v, 255})
		}
	}
	return out
}

// UploadCode uploads an image of a code, along with the parts that were scanned before.
func (p *User) UploadCode(path string, picture []byte, status int, parts ...string) string {
	p.TB.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("do", "scan")
	for _, part := range parts {
		_ = form.WriteField("part", part)
	}
	file, err := form.CreateFormFile("picture", "photo.jpg")
	if err != nil {
		p.TB.Fatal(err)
	}
	_, _ = file.Write(picture)
	_ = form.Close()
	resp, err := p.Client.Post(p.BaseURL+path, form.FormDataContentType(), &body)
	return p.Read(resp, err, status)
}
