package hosting

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"time"

	"coop/crdt/reason"
)

const (
	infoPath     = "/.well-known/coop"
	maxInfoBytes = 4 << 10
	probeTimeout = 10 * time.Second
)

// Info is the public description of an always-on node. It says nothing about the co-op.
type Info struct {
	Name string `json:"name"`
	App  bool   `json:"app"` // whether it serves the phone app
}

// Probe asks the always-on node with a name about itself. An error says at which step that failed.
func Probe(ctx context.Context, client *http.Client, name string) (info Info, err error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	response, err := get(ctx, client, "https://"+name+infoPath)
	if err != nil {
		return info, explainFailure(name, err)
	}
	defer response.Body.Close()
	if json.NewDecoder(io.LimitReader(response.Body, maxInfoBytes)).Decode(&info) != nil || info.Name != name {
		return Info{}, reason.New("host/not-coop", name)
	}
	return info, nil
}

// NewClient returns a client for [Probe] and [CompareApp]. It follows no redirects, so a host cannot send a member's
// computer elsewhere.
func NewClient() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true, DisableCompression: true,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

func get(ctx context.Context, client *http.Client, url string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	return client.Do(request)
}

func explainFailure(name string, err error) error {
	if dns, ok := errors.AsType[*net.DNSError](err); ok && dns.IsNotFound {
		return reason.New("host/unknown", name)
	}
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	if op, ok := errors.AsType[*net.OpError](err); untrusted || (ok && op.Op == "remote error") {
		return reason.New("host/untrusted", name)
	}
	return reason.New("host/unreachable", name)
}
