package shared

import (
	"fmt"
	"html/template"
	"strings"

	go_qr "github.com/piglig/go-qr"
)

// DrawLink renders a URL as a QR code in SVG. Runs of upper case get the denser encoding.
func DrawLink(url string, label template.HTML) (template.HTML, error) {
	segments, err := go_qr.MakeSegmentsOptimally(url, go_qr.Low, go_qr.MinVersion, go_qr.MaxVersion)
	if err != nil {
		return "", err
	}
	q, err := go_qr.EncodeStandardSegments(segments, go_qr.Low)
	if err != nil {
		return "", err
	}
	return drawModules(q, label), nil
}

// DrawCode renders a case-insensitive code as a QR code in SVG. Upper case allows a denser encoding.
func DrawCode(code string, label template.HTML) (template.HTML, error) {
	q, err := go_qr.EncodeText(strings.ToUpper(code), go_qr.Low)
	if err != nil {
		return "", err
	}
	return drawModules(q, label), nil
}

// drawModules renders a QR code in SVG.
func drawModules(q *go_qr.QrCode, label template.HTML) template.HTML {
	var path strings.Builder
	for y := range q.Size() {
		for x := 0; x < q.Size(); x++ {
			from := x
			for x < q.Size() && q.Module(x, y) {
				x++
			}
			if x > from {
				fmt.Fprintf(&path, "M%d %dh%dv1h-%dz", from, y, x-from, x-from)
			}
		}
	}
	return template.HTML(fmt.Sprintf(`<svg viewBox="0 0 %d %d" role="img" aria-label="%s" `+
		`shape-rendering="crispEdges"><path d="%s"/></svg>`,
		q.Size(), q.Size(), label, path.String()))
}

// DrawPaymentCode renders an EPC069-12 code, which must have error correction level M.
func DrawPaymentCode(code string, label template.HTML) (template.HTML, error) {
	segment, err := go_qr.MakeBytes([]byte(code))
	if err != nil {
		return "", err
	}
	const anyMask, raiseLevel = -1, false
	q, err := go_qr.EncodeSegments([]*go_qr.QrSegment{segment}, go_qr.Medium, go_qr.MinVersion, go_qr.MaxVersion,
		anyMask, raiseLevel)
	if err != nil {
		return "", err
	}
	return drawModules(q, label), nil
}
