package computer_test

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/start"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/webtest"
)

// anaAtHome is a phone address at which nothing on a street answers.
var anaAtHome = phoneaddr.New(netip.MustParseAddrPort("11.1.0.2:4001"), "Ana")

func withAnasAddress(t *testing.T, code string) string {
	t.Helper()
	code, err := peopleapi.WithPhoneAddr(code, anaAtHome)
	if err != nil {
		t.Fatal(err)
	}
	return code
}

func linkToAna(ana *nodetest.House) string {
	people := ana.See().State.People
	return phoneaddr.Link(people.Coop, people.Name, anaAtHome).String()
}

func dialsAna(h *nodetest.House) bool { return slices.Contains(h.KnownAddrs(), anaAtHome) }

func TestJoiningPhoneAsksBeforeItDials(t *testing.T) {
	_, ana, _ := shopWithPhone(t)
	local := ana.Code(0)
	emailed := withAnasAddress(t, local)
	fresh := onPhone(t, nil)
	webtest.WantText(t, fresh.Post("/join", "do", "look", "code", local), "works only on your co-op’s Wi-Fi")
	form := fresh.Post("/join", "do", "look", "code", emailed)
	webtest.WantText(t, form, "Tick this to join from another network")
	if strings.Contains(form, " checked") {
		t.Error("the box is ticked already")
	}

	elsewhere := nodetest.NewStreet()
	webtest.WantText(t, onPhone(t, nodetest.JoinByPhone(t, elsewhere, local, "Chi")).Get("/wait"),
		"works only on your co-op's Wi-Fi")
	computer, dee := nodetest.Join(t, elsewhere, emailed, "Eve"), nodetest.JoinByPhone(t, elsewhere, emailed, "Dee")
	phone := onPhone(t, dee)
	webtest.WantText(t, phone.Get("/wait"), "Turn on sync from home")
	if dialsAna(dee) || dialsAna(computer) {
		t.Fatal("the address is dialled although nobody has chosen that")
	}
	webtest.WantText(t, phone.Post("/wait", "do", "from-home", "on", "1"), "Trying the computer that invited you")
	if dee.Reopen(); !dialsAna(dee) {
		t.Error("the phone does not dial the address")
	}
}

func TestPhoneKeepsALinksAddressToItself(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	street.Part(bo)
	phone, link := onPhone(t, bo), linkToAna(ana)
	webtest.CheckPageTexts(t, phone, "/sync", "From home Off", "Those members can see where", "!strangers")
	webtest.WantText(t, phone.Post("/sync/connect", "do", "look", "code", "Hi Bo: "+appAddress+"#"+link), "Tick this to connect")
	webtest.WantText(t, phone.PostExpecting("/sync/connect", http.StatusConflict, "code", link), "sync from home is off")
	if dialsAna(bo) {
		t.Fatal("the address is dialled although the switch is off")
	}
	page := phone.PostExpecting("/sync/connect", http.StatusServiceUnavailable, "code", link, "from-home", "1")
	webtest.WantText(t, page, "remembers the address")
	bo.Reopen()
	own, _ := member.ParseInvite(bo.RecoveryCode("Bo"))
	if !dialsAna(bo) || slices.ContainsFunc(slices.Concat(own.Addrs, bo.DataDir.PeerAddrs()), phoneaddr.Is) {
		t.Errorf("the phone dials %q, and its code names %q", bo.KnownAddrs(), own.Addrs)
	}
	phone = onPhone(t, bo)
	webtest.CheckPageTexts(t, phone, "/sync", "No answer yet from the 1 computer")
	phone.Post("/sync", "do", "from-home")
	webtest.WantText(t, phone.Post("/sync", "do", "from-home", "on", "1"), "has told this phone its address")
	if dialsAna(bo) {
		t.Error("turning the switch off has not forgotten the address")
	}
}

func TestLinkAdmitsNobody(t *testing.T) {
	_, ana, _ := shopWithPhone(t)
	link := linkToAna(ana)
	page := onPhone(t, nil).PostExpecting("/join", http.StatusConflict, "do", "look", "code", link)
	webtest.WantText(t, page, "is not an invitation")
	webtest.WantNoText(t, page, "Ask to join")
	_, err := start.Join(nil, start.JoinAs{Code: link, As: "Chi"}, time.Now())
	nodetest.Refuse(t, err, "connect/not-an-invitation")
	nodetest.Refuse(t, ana.SyncByCode(t.Context(), link), "connect/for-phones")
}

func TestCodeWithAnAddressNeverBecomesAPoster(t *testing.T) {
	_, ana, _ := shopWithPhone(t)
	a, code := webtest.OpenAsMember(t, ana), ana.Code(0)
	webtest.WantText(t, a.PostExpecting("/invites", http.StatusConflict, "do", "address", "code", code), "has no open port")
	page := a.PostExpecting("/invites", http.StatusConflict, "do", "poster", "code", withAnasAddress(t, code))
	webtest.WantText(t, page, "cannot become a poster", "reveals this computer's internet address for good")
	webtest.WantNoText(t, page, "Make a poster", "It opens the Coop app")
}

func TestSyncPageOffersTheLinkOnlyWithAnOpenPort(t *testing.T) {
	_, ana, _ := shopWithPhone(t)
	show := func(port reach.Port, addr string) string {
		return webtest.OpenAsMember(t, ana).ShowWith("/sync", func(pr *api.Presenter) {
			pr.FromHome = func() reach.Status {
				return reach.Status{On: true, State: reach.Listed, Port: port, Phones: reach.Phones{Addr: addr}}
			}
		})
	}
	webtest.WantText(t, show(reach.PortOpened, anaAtHome), appAddress+"#"+linkToAna(ana), "to anyone who ever sees it")
	closed := show(reach.PortRefused, "")
	webtest.WantText(t, closed, "Phones on other networks need a computer with an open port")
	webtest.WantNoText(t, closed, appAddress)
}

func TestPhoneRemembersAPosterThatIsOutOfReach(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	street.Part(bo)
	poster, _ := member.ParseInvite(ana.Code(0))
	poster.Addrs = []string{"/street/new-shop/p2p/Ana"}
	nodetest.Refuse(t, bo.SyncByCode(t.Context(), poster.String()), "connect/unreachable")
	if bo.Reopen(); !slices.Contains(bo.KnownAddrs(), poster.Addrs[0]) {
		t.Errorf("the phone dials only %q", bo.KnownAddrs())
	}
}
