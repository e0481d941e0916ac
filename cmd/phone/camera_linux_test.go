package main_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	go_qr "github.com/piglig/go-qr"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
)

// showToCamera writes a video of a QR code, which Chromium reads whenever a page turns the camera on.
func showToCamera(t *testing.T, video, text string) {
	t.Helper()
	const width, height, module = 640, 480, 4
	code, err := go_qr.EncodeText(text, go_qr.Low)
	check(t, err)
	frame := bytes.Repeat([]byte{128}, width*height*3/2) // brightness, then two planes without colour
	left, top := (width-code.Size()*module)/2, (height-code.Size()*module)/2
	for i := range width * height {
		frame[i] = 235
		if x, y := i%width-left, i/width-top; min(x, y) >= 0 && code.Module(x/module, y/module) {
			frame[i] = 16
		}
	}
	header := fmt.Appendf(nil, "YUV4MPEG2 W%d H%d F5:1 Ip A1:1 C420jpeg\nFRAME\n", width, height)
	check(t, os.WriteFile(video, append(header, frame...), 0o600))
}

// TestPhoneScansCodesAndPostsPhoto adds a phone as Ana's second device by camera, and then scans a shelf label and
// posts a photo.
func TestPhoneScansCodesAndPostsPhoto(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	s, host, video := newShop(t), newAppHost(t), filepath.Join(t.TempDir(), "camera.y4m")
	proposal := s.do(decide.OpenProposal{Title: "The app", Effects: []string{"bylaw:app-address=" + host.url}})
	s.do(decide.Vote{Proposal: proposal.ID.String(), Option: "yes"})
	s.do(orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Code: "oil", Name: "Olive oil", Price: "8.90", Add: "6"}}})
	showToCamera(t, video, ask(t, s.Client(), peopleapi.InviteRoute, peopleapi.InviteRequest{Device: true}).AppLink)
	p := newPhone(t, host, chromedp.Flag("use-fake-device-for-media-stream", true),
		chromedp.Flag("use-fake-ui-for-media-stream", true), chromedp.Flag("use-file-for-fake-video-capture", video))

	p.launch("")
	p.press("Join a co-op")
	p.tap("Use the camera")
	p.await("Add a device to Willow")
	p.screenshot("second-device")
	p.press("Add this phone")
	p.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
	p.eventually("the shop to know that it is a phone", func() bool {
		devices := ask(t, s.Client(), computerapi.DevicesRoute, api.Nothing{}).Devices
		return slices.ContainsFunc(devices, func(d peopleapi.Device) bool { return d.Phone && d.Name == "phone" })
	})

	var label string
	check(t, s.Node.Read(t.Context(), func(v *view.View) { label = orders.QRCode{Item: "oil"}.Text(v.State) }))
	showToCamera(t, video, label)
	p.visit("/")
	p.screenshot("second-device-home")
	p.press("Scan to pay")
	p.tap("Use the camera")
	p.await("Olive oil")
	p.screenshot("scanned-label")

	// A camera's photo has more pixels than the node should decode.
	p.visit("/offers/new")
	p.fill("[name=title]", "Plums")
	p.run(`await (async () => {
		const canvas = new OffscreenCanvas(4000, 3000), files = new DataTransfer()
		Object.assign(canvas.getContext('2d'), {fillStyle: 'purple'}).fillRect(0, 0, 4000, 3000)
		files.items.add(new File([await canvas.convertToBlob({type: 'image/jpeg'})], 'plums.jpg'))
		page.querySelector('#camera-photo').files = files.files
	})()`)
	p.press("Publish")
	p.awaitTrue("the photo", `page.querySelector('main img')?.naturalWidth > 0`)
	p.screenshot("photo")
	p.awaitSame(s)
	p.awaitTrue("no notice of unsent changes", `page.querySelector('#unsent').innerText === ''`)
}
