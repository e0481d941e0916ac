// Package storefront renders a co-op's public website and reads its cart and order form.
//
// Its only inputs are an [ordersapi.PublicSiteResponse] and a customer's own [ordersapi.PublicReceipt], so a page
// cannot show anything else of the co-op's records. Pages have no scripts, and their links are relative.
package storefront

import (
	"bytes"
	"embed"
	"html/template"
	"sync"
	"time"

	"coop/crdt/record"
	"coop/ui/api/ordersapi"
	"coop/ui/words"
)

//go:embed pages
var sources embed.FS

// Photos returns the JPEG for one size of a photo.
type Photos func(record.ID) ([]byte, error)

// Site is one version of the website. It renders each page on first use, and is safe for concurrent use.
type Site struct {
	content   ordersapi.PublicSiteResponse
	language  *words.Language
	zone      *time.Location
	templates *template.Template
	action    string // where forms post, or "" if there are none
	cartLink  string
	preview   bool

	products map[string]*product // by key, and by cart key
	files    map[string]func() ([]byte, error)
	pages    map[string]*page // by file, to render them again with a cart
	days     []pickupDay      // nil unless there are several
	indexed  []string         // the pages for the sitemap
}

type link struct{ File, Title string }

// page is the argument of a template.
type page struct {
	link
	Shop       *ordersapi.PublicSiteResponse
	Categories []link
	Action     string
	Preview    bool
	Unlisted   bool // whether search engines should skip it

	Lines          []line
	Previous, Next string
	Text           string // Markdown
	Form           form
	Notice         string // what was taken out of the cart
	Receipts       []ordersapi.PublicReceipt

	Start    string // the first page of its catalogue
	Day      string // the file of the pickup day whose products it lists
	Days     []pickupDay
	Token    string // see [receiptKey]
	Rounds   []round
	Cart     bill
	CartLink string
	Own      bool // whether the host itself serves the page

	template string
}

// New returns the site for any web server. Its forms post to the storefront's address, if that has a host.
func New(content ordersapi.PublicSiteResponse, photos Photos) *Site {
	s := &Site{
		content: content, language: content.Words(), zone: time.UTC,
		products: map[string]*product{}, files: map[string]func() ([]byte, error){}, pages: map[string]*page{},
	}
	if zone, err := time.LoadLocation(content.TimeZone); err == nil {
		s.zone = zone
	}
	if content.Hosted && content.Address != "" {
		s.action, s.cartLink = s.url(orderFile), s.url(cartFile)
	}
	s.templates = template.Must(template.New("").Funcs(s.funcs()).ParseFS(sources, "pages/*.html"))
	s.addProducts(photos)
	s.addNotices()
	s.addMetadata()
	s.files[priceListFile] = sync.OnceValues(s.priceList)
	s.files["style.css"] = sync.OnceValues(s.style)
	if len(content.Logo) > 0 {
		s.files["logo.png"] = func() ([]byte, error) { return content.Logo, nil }
	}
	return s
}

// Preview returns the site with forms that cannot be sent.
func Preview(content ordersapi.PublicSiteResponse, photos Photos) *Site {
	s := New(content, photos)
	s.preview = true
	return s
}

func (s *Site) addNotices() {
	l, c := s.language, s.content
	for _, p := range []page{
		{link: link{"legal.html", l.Say("Legal notice")}, Text: c.Legal},
		{link: link{"privacy.html", l.Say("Privacy notice")}, Text: c.Privacy},
		{link: link{thanksFile, l.Say("Thank you for your order")}, Unlisted: true,
			Text: l.Say("We will reply with the total and how to pay. Nothing is reserved until then.")},
		{link: link{missingFile, l.Say("Page not found")}, Unlisted: true,
			Text: l.Say("This product may no longer be available.")},
	} {
		if p.Text != "" {
			s.addPage("notice", p)
		}
	}
	if c.About != nil {
		s.addPage("about", page{link: link{aboutFile, l.Say("About our co-op")}})
	}
}

func (s *Site) addPage(name string, p page) {
	p.template = name
	shared := &p
	s.pages[p.File] = shared
	s.files[p.File] = sync.OnceValues(func() ([]byte, error) { return s.render(name, *shared) })
	if !p.Unlisted {
		s.indexed = append(s.indexed, p.File)
	}
}

func (s *Site) render(name string, p page) ([]byte, error) {
	p.Shop = &s.content
	p.Days = s.days
	p.Action = s.action
	p.Preview = s.preview
	p.CartLink, p.Own = s.cartLink, s.action == orderFile
	var b bytes.Buffer
	err := s.templates.ExecuteTemplate(&b, name+".html", p)
	return bytes.Clone(b.Bytes()), err
}

// The files that the code refers to.
const (
	indexFile   = "index.html"
	aboutFile   = "about.html"
	thanksFile  = "thanks.html"
	missingFile = "404.html"
	orderFile   = "order"
	cartFile    = "cart"
	receiptFile = "receipt"
)

// url returns the address of a file, which is relative if the storefront has none.
func (s *Site) url(file string) string {
	switch {
	case s.content.Address == "":
		return file
	case file == indexFile:
		file = ""
	}
	return s.content.Address + "/" + file
}
