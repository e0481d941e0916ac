package member_test

import (
	"net/url"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

func TestAppAddressIsNormalizedOrRefused(t *testing.T) {
	for typed, want := range map[string]string{
		"": "", " App.Example.org ": "https://app.example.org/", "https://192.168.1.10:8443": "https://192.168.1.10:8443/",
		"HTTPS://[fd00::1]:65535/": "https://[fd00::1]:65535/",
	} {
		if got, err := member.TidyAppAddress(typed); got != want || err != nil {
			t.Errorf("%q: got %q, %v; want %q", typed, got, err, want)
		}
	}
	for typed, want := range map[string]string{
		"http://example.org": "app/address", "javascript:alert(1)": "app/address", "https://": "app/address",
		"https://bank.example@evil.example": "app/address", "https://еxample.org": "app/address",
		"https://example.org:65536": "app/address", "https://example.org:0": "app/address", "a b": "app/address",
		"https://example.org/\n/": "app/address", "https://example.org?a": "app/address",
		"https://example.org/coop/": "app/address-path", "https://example.org/#coop1": "app/address-path",
	} {
		if _, err := member.TidyAppAddress(typed); !reason.Is(err, want) {
			t.Errorf("%q: got %v, want %s", typed, err, want)
		}
	}
}

// FuzzTidyAppAddress checks that a link made from an accepted address sends nothing but a request for the root of an
// HTTPS site.
func FuzzTidyAppAddress(f *testing.F) {
	f.Add("app.example.org")
	f.Add("https://[::1]:8443/")
	f.Fuzz(func(t *testing.T, typed string) {
		address, err := member.TidyAppAddress(typed)
		if err != nil || address == "" {
			return
		}
		link := member.Bylaws{{Name: member.AppAddress, Text: address}}.AppLink("coop1abc")
		u, err := url.Parse(link)
		if err != nil && strings.Contains(link, "[") {
			return // a malformed IPv6 address leads nowhere
		}
		if err != nil || u.Scheme != "https" || u.User != nil || u.RequestURI() != "/" || u.Fragment != "coop1abc" {
			t.Errorf("%q leads to %q: %v", typed, link, err)
		}
	})
}
