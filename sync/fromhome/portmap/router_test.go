package portmap

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/huin/goupnp"
	igd "github.com/huin/goupnp/dcps/internetgateway2"
	"github.com/huin/goupnp/soap"
)

// A fakeService is a router's connection service on loopback.
type fakeService struct {
	outside    string
	leaseError int // its answer to a request with a lease time, or zero

	mu       sync.Mutex
	requests []string // the lease time of each request for a port, or "delete"
}

const (
	envelope = `<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>%s</s:Body></s:Envelope>`
	fault    = `<s:Fault><detail><UPnPError><errorCode>%d</errorCode></UPnPError></detail></s:Fault>`
)

var leasePattern = regexp.MustCompile(`<NewLeaseDuration>(\d+)`)

func (s *fakeService) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	request, _ := io.ReadAll(r.Body)
	answer := "<Response><NewExternalIPAddress>" + s.outside + "</NewExternalIPAddress></Response>"
	if strings.Contains(string(request), "DeletePortMapping") {
		s.requests = append(s.requests, "delete")
	}
	if lease := leasePattern.FindStringSubmatch(string(request)); lease != nil {
		s.requests = append(s.requests, lease[1])
		if lease[1] != "0" && s.leaseError != 0 {
			w.WriteHeader(http.StatusInternalServerError)
			answer = fmt.Sprintf(fault, s.leaseError)
		}
	}
	fmt.Fprintf(w, envelope, answer)
}

func (s *fakeService) received() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(s.requests, " ")
}

func mapAt(t *testing.T, services ...*fakeService) *Mapping {
	var routers []*Mapping
	for _, s := range services {
		server := httptest.NewServer(s)
		t.Cleanup(server.Close)
		address, _ := url.Parse(server.URL)
		client := &igd.WANIPConnection1{ServiceClient: goupnp.ServiceClient{SOAPClient: soap.NewSOAPClient(*address)}}
		routers = append(routers, mappingFor(t.Context(), client, net.IPv4(192, 168, 1, 5)))
	}
	return mapAtBest(t.Context(), slices.Values(routers), []Port{{"UDP", 4001}})
}

func TestMappingIsPermanentOnlyIfTheRouterHasNoOthers(t *testing.T) {
	const notAuthorized, conflict = 606, 718
	for leaseError, want := range map[int]string{
		0: "1200 delete", onlyPermanentLeases: "1200 0 delete", notAuthorized: "1200", conflict: "1200",
	} {
		router := &fakeService{outside: "11.0.0.1", leaseError: leaseError}
		m := mapAt(t, router)
		m.Close()
		if got := router.received(); got != want || m.Outside.String() != router.outside {
			t.Errorf("after error %d, the router at %v got %q, want %q", leaseError, m.Outside, got, want)
		}
	}
}

func TestConnectedServiceIsChosen(t *testing.T) {
	for name, first := range map[string]*fakeService{
		"offline and accepting": {outside: "0.0.0.0"},
		"offline and refusing":  {leaseError: 501},
		"online and refusing":   {outside: "10.0.0.2", leaseError: 501},
	} {
		connected, spare := &fakeService{outside: "11.0.0.1"}, &fakeService{outside: "11.0.0.2"}
		m := mapAt(t, first, connected, spare)
		if m.Outside.String() != connected.outside || len(m.Opened) != 1 || spare.received() != "" {
			t.Errorf("after a service that is %s: got %+v", name, m)
		}
		m.Close()
		if first.leaseError == 0 && first.received() != "1200 delete" {
			t.Errorf("the service that is %s got %q", name, first.received())
		}
	}
}
