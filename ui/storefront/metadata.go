package storefront

import (
	"encoding/xml"
	"fmt"
	"sync"
	"time"

	"coop/internal/iso4217"
	"coop/ui/api/ordersapi"
)

// addMetadata adds the files for search engines and feed readers. They need absolute addresses.
func (s *Site) addMetadata() {
	if s.content.Address == "" {
		return
	}
	s.files["sitemap.xml"] = sync.OnceValues(s.sitemap)
	s.files["robots.txt"] = func() ([]byte, error) {
		return []byte("User-agent: *\nAllow: /\nSitemap: " + s.url("sitemap.xml") + "\n"), nil
	}
	if about := s.content.About; about != nil && len(about.Decisions) > 0 {
		s.files["feed.atom"] = sync.OnceValues(s.feed)
	}
}

func (s *Site) sitemap() ([]byte, error) {
	type location struct {
		URL string `xml:"loc"`
	}
	var set struct {
		XMLName xml.Name   `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		Pages   []location `xml:"url"`
	}
	for _, file := range s.indexed {
		set.Pages = append(set.Pages, location{s.url(file)})
	}
	return marshalXML(set)
}

// The elements of RFC 4287.
type (
	atomFeed struct {
		XMLName xml.Name `xml:"http://www.w3.org/2005/Atom feed"`
		atomEntry
		Author  string      `xml:"author>name"`
		Rights  string      `xml:"rights,omitempty"`
		Entries []atomEntry `xml:"entry"`
	}
	atomEntry struct {
		ID      string    `xml:"id"`
		Title   string    `xml:"title"`
		Updated time.Time `xml:"updated"`
		Link    atomLink  `xml:"link"`
		Summary string    `xml:"summary,omitempty"`
	}
	atomLink struct {
		Rel  string `xml:"rel,attr"`
		Href string `xml:"href,attr"`
	}
)

func (s *Site) feed() ([]byte, error) {
	about, self := s.content.About, s.url("feed.atom")
	f := atomFeed{Author: s.content.Name, Rights: about.Licence}
	f.atomEntry = atomEntry{self, s.content.Name, about.Decisions[0].Opened.UTC(), atomLink{"self", self}, ""}
	for _, d := range about.Decisions {
		url, outcome := s.url(aboutFile)+"#"+anchor(d), s.language.Say("Rejected by the members.")
		if d.Passed {
			outcome = s.language.Say("Approved by the members.")
		}
		f.Entries = append(f.Entries, atomEntry{url, withoutBidi(d.Title), d.Opened.UTC(),
			atomLink{"alternate", url}, outcome + " " + summary(d.Text)})
	}
	return marshalXML(f)
}

func anchor(d ordersapi.PublicDecision) string {
	return "decision-" + shortHash(fmt.Sprint(d.Opened.UnixMilli(), d.Title))
}

func marshalXML(v any) ([]byte, error) {
	b, err := xml.MarshalIndent(v, "", " ")
	return append([]byte(xml.Header), b...), err
}

// schema describes a product in the terms of schema.org. It has a price only in a currency with an ISO code.
func (s *Site) schema(p line) map[string]any {
	offer := map[string]any{"@type": "Offer", "url": s.url(p.File()), "availability": "https://schema.org/InStock"}
	if p.SoldOut() {
		offer["availability"] = "https://schema.org/OutOfStock"
	}
	if iso, ok := iso4217.OfUnit(p.Unit, s.language.Unit("1", p.Unit)); ok && p.Price != "" {
		offer["price"], offer["priceCurrency"] = p.Price, iso.Code
	}
	out := map[string]any{"@context": "https://schema.org", "@type": "Product", "name": p.Title, "offers": offer}
	if p.Text != "" {
		out["description"] = summary(p.Text)
	}
	if len(p.Pictures) > 0 {
		out["image"] = s.url(p.Pictures[0].Large)
	}
	return out
}
