package webtest

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"golang.org/x/image/draw"

	"coop/ui/words"
)

// Sizes of the screenshots and contact sheets of the -review flag, in pixels.
const (
	reviewPhone, reviewDesktop = 375, 1280 // widths of the two viewports
	sheetDesktop               = 853       // width to which a sheet shrinks the desktop screenshots
	sheetGap                   = 12
	maxSheetHeight             = 2400 // longer pages are cropped on the sheet, so that it stays legible
)

// reviewPage opens a page once in each language, checks it, and writes its screenshots and contact sheet. The page ""
// is the one that is open, and is taken only in its own language.
func reviewPage(t testing.TB, ctx context.Context, p *User, name, path string) {
	t.Helper()
	if err := os.MkdirAll(*ReviewFolder, 0o700); err != nil {
		t.Fatal(err)
	}
	var phones, desktops []image.Image
	for _, l := range words.Languages() {
		Run(t, ctx, PreferLanguage(l.Tag), PreferTheme("light"), chromedp.EmulateViewport(reviewPhone, 700))
		if path != "" {
			OpenPage(t, ctx, p, path)
		}
		prefix := name + "-" + Evaluate[string](t, ctx,
			`document.fonts.ready.then(() => document.documentElement.lang)`)
		phones = append(phones, Screenshot(t, ctx, prefix, reviewPhone))
		CheckUsable(t, ctx, prefix+" on a phone", reviewPhone, true)
		Run(t, ctx, chromedp.EmulateViewport(reviewDesktop, 700))
		desktops = append(desktops, Screenshot(t, ctx, prefix, reviewDesktop))
		CheckUsable(t, ctx, prefix+" on a desktop", reviewDesktop, false)
		if path == "" {
			break
		}
	}
	Run(t, ctx, PreferLanguage("en"))
	var sheet bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&sheet,
		contactSheet(phones, desktops)); err != nil {
		t.Fatal(err)
	}
	writeReview(t, name+"-sheet", sheet.Bytes())
}

// Screenshot writes and returns a picture of the whole open page. It grows the viewport to the page's height, so that
// the fixed tabs cover nothing.
func Screenshot(t testing.TB, ctx context.Context, prefix string, width int64) image.Image {
	t.Helper()
	var shot []byte
	height := Evaluate[int64](t, ctx, `document.documentElement.scrollHeight`)
	Run(t, ctx, chromedp.EmulateViewport(width, height),
		chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
			out, err := chromedp.Call(ctx, page.CaptureScreenshot,
				page.CaptureScreenshotParams{OptimizeForSpeed: new(true)})
			shot = out.Data
			return err
		}))
	writeReview(t, fmt.Sprintf("%s-%d", prefix, width), shot)
	picture, err := png.Decode(bytes.NewReader(shot))
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

// contactSheet puts the phones side by side at full size, and stacks the shrunken desktops to their right.
func contactSheet(phones, desktops []image.Image) image.Image {
	left := len(phones) * (reviewPhone + sheetGap)
	sheet := image.NewRGBA(image.Rect(0, 0, left+sheetDesktop, maxSheetHeight))
	draw.Draw(sheet, sheet.Rect, image.NewUniform(color.Gray{Y: 90}), image.Point{}, draw.Src)
	height, top := 0, 0
	for i, phone := range phones {
		draw.Draw(sheet, phone.Bounds().Add(image.Pt(i*(reviewPhone+sheetGap), 0)), phone, image.Point{}, draw.Src)
		height = max(height, phone.Bounds().Dy())
	}
	for _, desktop := range desktops {
		shrunk := min(desktop.Bounds().Dy()*sheetDesktop/reviewDesktop, maxSheetHeight/len(desktops)-sheetGap)
		from := image.Rect(0, 0, reviewDesktop, shrunk*reviewDesktop/sheetDesktop)
		draw.ApproxBiLinear.Scale(sheet, image.Rect(left, top, left+sheetDesktop, top+shrunk), desktop, from,
			draw.Src, nil)
		top += shrunk + sheetGap
	}
	return sheet.SubImage(image.Rect(0, 0, sheet.Rect.Dx(), max(height, top)))
}

func writeReview(t testing.TB, name string, picture []byte) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(*ReviewFolder, name+".png"), picture, 0o600); err != nil {
		t.Fatal(err)
	}
}
