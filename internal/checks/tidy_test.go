// These tests check the structure that ARCHITECTURE.md describes: the direction
// of imports, the single owner of each large library, and the purity of crdt.

package checks

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
)

// layers lists the packages of this module that each package may import. An
// entry that ends in a slash allows everything below it. All may import crdt/lazy,
// and those below node, ui and cmd may import the packages in commonValues.
var layers = map[string][]string{
	"crdt/record":     {},
	"crdt/reason":     {"crdt/record"},
	"crdt/table":      {"crdt/record"},
	"crdt/column":     {},
	"crdt/lazy":       {},
	"crdt/history":    {"crdt/column", "crdt/reason", "crdt/record"},
	"crdt/minutes":    {"crdt/column", "crdt/history", "crdt/reason", "crdt/record"},
	"crdt/document":   {"crdt/history", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/text":       {"crdt/reason"},
	"crdt/lookalike":  {"crdt/text"},
	"crdt/member":     {"crdt/document", "crdt/tally", "crdt/history", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/amount":     {"crdt/reason"},
	"crdt/attachment": {"crdt/blob", "crdt/document", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/blob":       {"crdt/record"},
	"crdt/listing":    {"crdt/amount", "crdt/blob", "crdt/document", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/sale":       {"crdt/allowance", "crdt/arith", "crdt/bank", "crdt/deal", "crdt/ledger", "crdt/member", "crdt/order", "crdt/reason", "crdt/record", "crdt/shelf", "crdt/table", "crdt/text"},
	"crdt/proposal":   {"crdt/amount", "crdt/network", "crdt/wage", "crdt/internal/declared", "crdt/internal/consent", "crdt/sale", "crdt/internal/elgamal", "crdt/year", "crdt/bank", "crdt/books", "crdt/deal", "crdt/fund", "crdt/meeting", "crdt/order", "crdt/tally", "crdt/document", "crdt/history", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/tally":      {"crdt/record", "crdt/reason"},
	"crdt/ledger":     {"crdt/arith", "crdt/text", "crdt/amount", "crdt/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/arith":      {"crdt/record"},
	"crdt/allowance":  {"crdt/internal/consent", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/bank":       {"crdt/internal/consent", "crdt/category", "crdt/document", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/books":      {"crdt/arith", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/category":   {"crdt/arith", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/client":     {"crdt/bank", "crdt/document", "crdt/ledger", "crdt/member", "crdt/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/hours":      {"crdt/client", "crdt/internal/consent", "crdt/allowance", "crdt/bank", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/shift", "crdt/table", "crdt/text"},
	"crdt/deal":       {"crdt/arith", "crdt/document", "crdt/ledger", "crdt/listing", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/fund":       {"crdt/internal/consent", "crdt/arith", "crdt/attachment", "crdt/bank", "crdt/category", "crdt/ledger", "crdt/listing", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/invoice":    {"crdt/arith", "crdt/document", "crdt/hours", "crdt/attachment", "crdt/bank", "crdt/category", "crdt/ledger", "crdt/listing", "crdt/member", "crdt/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/meeting":    {"crdt/document", "crdt/member", "crdt/reason", "crdt/record", "crdt/text", "crdt/table"},
	"crdt/order":      {"crdt/allowance", "crdt/arith", "crdt/ledger", "crdt/listing", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/shelf":      {"crdt/allowance", "crdt/arith", "crdt/ledger", "crdt/member", "crdt/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/wage":       {"crdt/bank", "crdt/books", "crdt/category", "crdt/hours", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/year"},
	"crdt/menu":       {"crdt/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/shift":      {"crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/year":       {"crdt/bank", "crdt/books", "crdt/category", "crdt/ledger", "crdt/member", "crdt/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"node/zone":       {},
	"crdt/tally/blt":  {"crdt/reason", "crdt/tally"},
	"crdt/coop": {"crdt/sale", "crdt/category", "crdt/hours", "crdt/year", "crdt/allowance", "crdt/invoice",
		"crdt/attachment", "crdt/client", "crdt/menu", "crdt/tally", "crdt/internal/consent",
		"crdt/bank", "crdt/books", "crdt/deal", "crdt/fund", "crdt/meeting", "crdt/order", "crdt/shelf", "crdt/shift",
		"crdt/column", "crdt/document", "crdt/history", "crdt/ledger", "crdt/listing", "crdt/member", "crdt/minutes", "crdt/proposal", "crdt/reason", "crdt/record", "crdt/table",
		"crdt/text",
		"crdt/sealed", "crdt/wage", "crdt/network",
	}, // not crdt/lookalike: its tables change with a library, so no rule may depend on it
	"sync/wire":                       {"crdt/blob", "crdt/reason", "crdt/record"},
	"sync/replica":                    {"sync/wire", "crdt/"},
	"sync/p2p":                        {"internal/dht", "internal/reach", "internal/rendezvous", "sync/p2p/internal/tcpinfo", "sync/pipe", "sync/replica", "sync/wire", "crdt/reason", "crdt/record"},
	"sync/p2p/internal/tcpinfo":       {},
	"sync/bundle":                     {"internal/envelope", "sync/wire", "crdt/reason", "crdt/record"},
	"crdt/sealed":                     {"crdt/document", "crdt/record"},
	"internal/envelope":               {"crdt/reason", "crdt/record"},
	"internal/seal":                   {"internal/envelope", "crdt/"},
	"sync/model":                      {},
	"sync/flood":                      {"sync/activity", "crdt/"},
	"sync/activity":                   {"crdt/"},
	"sync/internal/frozen":            {"crdt/coop", "crdt/history", "crdt/record"},
	"sync/internal/frozen/judge":      {"sync/internal/frozen"},
	"sync/pipe":                       {},
	"sync/simnet":                     {"internal/seal", "sync/activity", "sync/flood", "sync/bundle", "sync/replica", "sync/wire", "crdt/"},
	"node/files":                      {"node/kvfs", "crdt/reason"},
	"node/store":                      {"node/kv", "node/kvfs", "node/files", "crdt/reason", "crdt/record"},
	"node/album":                      {"node/files", "crdt/blob", "crdt/reason", "crdt/record"},
	"node/past":                       {"node/files", "crdt/reason", "crdt/record"},
	"node/picture":                    {"node/picture/internal/jpegscale", "crdt/listing", "crdt/reason"},
	"node/photos":                     {"node/album", "node/picture", "sync/replica", "sync/wire", "crdt/"},
	"node/cacher":                     {"node/cacher/internal/heaplimit", "node/keys", "node/store", "sync/replica", "crdt/"},
	"node/eraser":                     {"node/photos", "node/store", "crdt/"},
	"node/courier":                    {"node/keys", "node/photos", "sync/bundle", "sync/replica", "sync/wire", "crdt/"},
	"node/places":                     {"node/keys", "sync/replica", "sync/wire", "crdt/member", "crdt/record"},
	"node/keys":                       {"node/files", "sync/bundle", "crdt/reason", "crdt/record", "crdt/text"},
	"node/desk":                       {"node/desk/internal/wording", "internal/seal", "node/reminder", "node/report", "node/statement", "node/zone", "node/keys", "sync/replica", "crdt/"},
	"node/wish":                       {"node/wish/internal/input", "internal/seal", "node/internal/tabular", "node/movein", "node/picture", "node/sheet", "node/pricelist", "node/reconcile", "node/statement", "node/desk", "node/keys", "crdt/"},
	"node/clock":                      {"node/store", "sync/replica", "crdt/"},
	"node/oracle":                     {"internal/confine", "node/desk", "node/store", "crdt/"},
	"node/attention":                  {"node/desk", "node/store", "crdt/"},
	"node/once":                       {"node/store", "crdt/"},
	"node/vigil":                      {"node/keys", "crdt/"},
	"node/backup":                     {"node/files", "node/album", "node/desk", "node/keys", "node/store", "sync/bundle", "crdt/"},
	"node/internal/trustee":           {"node/keys", "crdt/"},
	"node":                            {"internal/live", "internal/phoneaddr", "internal/portmap", "internal/reach", "internal/rendezvous", "internal/seal", "internal/health", "node/files", "node/customer", "node/internal/outbox", "node/internal/phonebook", "node/internal/trustee", "node/reminder", "node/zone", "node/reconcile", "node/attention", "node/backup", "node/cacher", "node/clock", "node/courier", "node/eraser", "node/desk", "node/once", "node/oracle", "node/past", "node/vigil", "node/wish", "node/store", "node/keys", "node/photos", "node/picture", "node/places", "sync/replica", "sync/wire", "crdt/"},
	"node/charset":                    {"crdt/reason"},
	"node/pricelist":                  {"node/internal/tabular", "crdt/amount", "crdt/arith", "crdt/ledger", "crdt/listing", "crdt/order", "crdt/reason", "crdt/text", "node/charset", "node/sheet"},
	"node/reconcile":                  {"node/reconcile/internal/", "node/charset", "node/desk", "node/statement", "crdt/"},
	"node/reconcile/internal/cheque":  {"node/statement"},
	"node/reconcile/internal/names":   {"crdt/listing", "crdt/text"},
	"node/sheet":                      {"crdt/listing", "crdt/reason", "node/charset"},
	"node/internal/tabular":           {"crdt/amount", "crdt/reason", "crdt/text", "node/sheet"},
	"node/statement":                  {"node/internal/tabular", "crdt/amount", "crdt/reason", "node/charset", "node/sheet"},
	"node/report":                     {"crdt/"},
	"node/movein":                     {"node/internal/tabular", "node/charset", "node/sheet", "crdt/"},
	"node/picture/internal/jpegscale": {},
	"node/mail":                       {"crdt/reason"},
	"node/mail/mailtest":              {},
	"node/push":                       {},
	"node/customer":                   {"internal/seal", "node/desk", "node/files", "node/wish", "crdt/"},
	"node/reminder":                   {"node/zone", "crdt/reason", "crdt/record"},
	"cmd/internal/remind":             {"node/files", "node/mail", "node/push", "node/reminder", "ui/words", "crdt/reason", "crdt/record"},
	"node/kv":                         {},
	"node/kvfs":                       {"crdt/reason", "node/kv"},
	"node/carry":                      {"node", "node/desk", "node/files", "node/past", "node/wish", "crdt/"},
	"node/format0":                    {"node/format0/internal/", "node/keys", "node/store", "crdt/"},
	"node/start":                      {"node/carry", "node/files", "node/format0", "node/past", "node", "node/album", "node/backup", "node/desk", "node/store", "node/keys", "crdt/"},
	"node/nodetest":                   {"node/nodetest/machine", "sync/activity", "node", "node/start", "node/desk", "node/oracle", "node/wish", "node/store", "node/keys", "sync/replica", "sync/wire", "crdt/"},
	"node/nodetest/belenios":          {},
	"node/nodetest/machine":           {},
	"ui/words":                        {"crdt/amount", "crdt/reason", "crdt/record"},
	"ui/api/internal/facts":           {"crdt/", "node/desk", "node/report"},
	"ui/api/internal/ical":            {"crdt/record", "crdt/text"},
	"ui/api/internal/mdfile":          {"crdt/text"},
	"ui/api/internal/zipfile":         {},
	"ui/api":                          {"ui/api/internal/", "node/customer", "node/zone", "node/reminder", "node/movein", "node/report", "node/charset", "node/reconcile", "node/sheet", "node/statement", "node/format0", "sync/replica", "node/files", "ui/words", "node", "node/backup", "node/courier", "node/desk", "node/once", "node/past", "node/wish", "crdt/"},
	"docs":                            {},
	"ui/internal/help":                {"docs", "ui/internal/markdown"},
	"ui/internal/markdown":            {"crdt/lazy"},
	"ui/storefront":                   {"ui/api", "ui/internal/markdown", "ui/words", "node/desk", "node/files", "node/sheet", "node/wish", "crdt/"},
	"ui/web/fetch":                    {},
	"cmd/compat":                      {},
	"cmd/coop/internal/layout":        {},
	"cmd/coop/locale":                 {},
	"cmd/internal/desktop":            {"node/files", "crdt/reason"},
	"cmd/internal/bridge/engine":      {"internal/confine", "internal/guess", "crdt/document", "crdt/reason", "crdt/record"},
	"cmd/internal/bridge": {
		"cmd/internal/bridge/engine", "ui/api", "ui/web", "ui/words", "node", "node/desk", "node/files", "node/oracle",
		"node/wish", "internal/guess", "internal/live", "crdt/",
	},
	"cmd/internal/host": {
		"cmd/internal/bridge", "cmd/internal/apphost", "cmd/internal/hosting", "cmd/internal/delegate", "sync/wire",
		"cmd/internal/letterbox", "cmd/internal/sample",
		"cmd/internal/remind", "node/push", "sync/replica", "node/customer", "node/mail", "node/files", "ui/storefront",
		"node/reminder",
		"cmd/internal/desktop", "ui/api", "ui/web", "ui/words", "node", "node/carry", "node/desk", "node/format0",
		"node/keys", "node/oracle", "node/start", "node/store", "node/wish", "sync/p2p", "crdt/",
	},
	"cmd/internal/sample": {
		"internal/seal", "node/desk", "node/keys", "node/photos", "node/start", "node/wish", "node/zone", "crdt/",
	},
	"cmd/internal/hosting":   {"internal/portmap", "crdt/reason", "node/files"},
	"node/nodetest/internet": {"internal/lab/netlab", "node/nodetest/machine"},
	"internal/lab/netlab":    {"node/nodetest/machine"},
	"cmd/internal/runtests":  {},
	"cmd/internal/mesh":      {},
	"cmd/internal/release":   {},
	"cmd/internal/apphost":   {"crdt/reason", "internal/filetype"},
	"cmd/phone":              {"node/files", "cmd/phone/site", "node", "node/keys", "node/kvfs", "node/start", "node/store", "sync/p2p", "ui/api", "ui/web", "ui/words"},
	"cmd/phone/site":         {"cmd/phone/site/pack", "sync/pipe"},
	"cmd/phone/site/pack":    {},
	"cmd/mutate":             {},
	"cmd/bench": {
		"internal/target", "internal/usage",
		"ui/api", "ui/web", "ui/words", "node", "node/desk", "node/keys", "node/start", "node/store", "node/wish",
		"sync/flood", "sync/p2p", "sync/replica", "sync/wire", "crdt/",
	},
	"cmd/coop": {"cmd/coop/", "cmd/internal/desktop", "ui/api", "ui/web", "ui/words", "node/wish", "crdt/"},

	// The kit and the shared package import no area, and only computer imports other areas.
	"cmd/coop/internal/cli": {
		"cmd/coop/internal/layout", "cmd/coop/locale", "cmd/internal/desktop", "cmd/internal/host", "node/charset",
		"node/files", "node/format0", "node/keys", "node/oracle", "node/sheet", "node/start", "node/wish", "ui/api",
		"ui/words", "crdt/",
	},
	"cmd/coop/internal/shared": {
		"cmd/coop/internal/cli", "node", "node/desk", "node/format0", "node/keys", "node/start", "ui/api", "ui/words",
		"crdt/",
	},
	"cmd/coop/internal/market": commandArea("node/carry", "node/start"),
	"cmd/coop/internal/orders": commandArea("node/pricelist", "ui/storefront"),
	"cmd/coop/internal/decide": commandArea("node/charset"),
	"cmd/coop/internal/books":  commandArea("node/sheet", "node/statement"),
	"cmd/coop/internal/people": commandArea("node/movein"),
	"cmd/coop/internal/computer": commandArea(
		"cmd/coop/internal/", "cmd/internal/apphost", "cmd/internal/desktop", "cmd/internal/host",
		"cmd/internal/hosting", "cmd/internal/remind", "node/backup", "node/carry", "node/charset", "node/files",
		"node/format0", "node/keys", "node/mail", "node/oracle", "node/past", "node/reminder", "node/sheet",
		"node/start", "node/store", "sync/p2p", "ui/web", "cmd/internal/bridge", "cmd/internal/bridge/engine",
		"cmd/internal/letterbox",
	),

	// The same holds for the pages. Home gathers from all areas, and computer shows invitations.
	"ui/web":                   {"crdt/member", "node", "node/start", "ui/api", "ui/web/internal/books", "ui/web/internal/computer", "ui/web/internal/decide", "ui/web/internal/home", "ui/web/internal/kit", "ui/web/internal/market", "ui/web/internal/network", "ui/web/internal/orders", "ui/web/internal/people", "ui/web/internal/shared"},
	"ui/web/internal/kit":      {"crdt/", "internal/filetype", "node", "node/desk", "node/start", "node/wish", "ui/api", "ui/internal/help", "ui/internal/markdown", "ui/words"},
	"ui/web/internal/shared":   {"crdt/", "node/charset", "node/desk", "node/picture", "node/pricelist", "node/sheet", "node/statement", "node/wish", "ui/api", "ui/web/internal/kit", "ui/words"},
	"ui/web/internal/webtest":  {"crdt/", "internal/lab/browse", "internal/lab/parsetest", "internal/target", "node/desk", "node/keys", "node/nodetest", "node/nodetest/machine", "node/start", "node/wish", "ui/api", "ui/web", "ui/web/internal/kit", "ui/words"},
	"ui/web/internal/market":   pageArea("node/pricelist", "ui/internal/markdown"),
	"ui/web/internal/orders":   pageArea("node", "node/pricelist", "ui/storefront"),
	"ui/web/internal/decide":   pageArea("internal/live", "node", "node/charset"),
	"ui/web/internal/books":    pageArea("node/charset", "node/sheet", "node/statement"),
	"ui/web/internal/people":   pageArea("node/movein", "ui/web/internal/handout"),
	"ui/web/internal/handout":  {"crdt/reason"},
	"ui/web/internal/computer": pageArea("node/carry", "node/past", "node/reminder", "node/start", "ui/web/internal/people"),
	"ui/web/internal/home":     pageArea("ui/internal/help", "ui/web/internal/books", "ui/web/internal/computer", "ui/web/internal/decide", "ui/web/internal/market", "ui/web/internal/orders", "ui/web/internal/people"),

	"internal/lab/browse":    {},
	"internal/lab/parsetest": {"crdt/", "node/desk", "node/nodetest", "node/wish", "ui/api", "ui/words"},
	"internal/health":        {"crdt/reason"},
	"internal/filetype":      {},
	"internal/alphabet":      {},
	"internal/iso4217":       {},
	"internal/scale":         {"crdt/lazy", "crdt/order"},
	"internal/product":       {},
	"internal/parse":         {"crdt/amount", "crdt/arith", "crdt/listing", "crdt/reason"},

	"node/cacher/internal/heaplimit": {},
	"internal/confine":               {},
	"node/desk/internal/wording":     {"crdt/reason", "crdt/record"},
	"node/internal/phonebook":        {"crdt/member", "crdt/record"},
	"internal/phoneaddr":             {"internal/reach", "crdt/member", "crdt/record"},
	"node/internal/outbox":           {"node/desk", "node/store", "node/wish", "crdt/"},
	"node/wish/internal/input":       {"crdt/"},

	"crdt/internal/declared": {"crdt/reason", "crdt/record", "crdt/tally"},

	"crdt/internal/consent": {"crdt/reason", "crdt/record"},
	"crdt/internal/elgamal": {"crdt/record"},

	"tools/release/launcher": {},

	"crdt/network":              {"crdt/internal/consent", "crdt/ledger", "crdt/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"internal/outside":          {"crdt/", "internal/parse"},
	"cmd/internal/delegate":     {"crdt/", "internal/seal", "node", "node/desk", "node/wish"},
	"cmd/coop/internal/network": commandArea(),
	"ui/web/internal/network":   pageArea("node", "node/sheet", "node/start"),

	"internal/guess":         {"crdt/document"},
	"internal/live":          {"internal/guess", "crdt/document", "crdt/history", "crdt/reason", "crdt/record"},
	"internal/conflict":      {"crdt/document", "crdt/reason"},
	"internal/thread":        {"crdt/coop", "crdt/listing", "crdt/proposal", "crdt/record"},
	"internal/reach":         {"crdt/record"},
	"internal/portmap":       {},
	"internal/dht":           {"internal/dht/bencode", "internal/reach"},
	"internal/dht/bencode":   {},
	"internal/dht/dhttest":   {"internal/dht/bencode"},
	"internal/rendezvous":    {"internal/dht", "internal/reach", "crdt/member", "crdt/reason", "crdt/record"},
	"cmd/internal/homes":     {},
	"cmd/internal/letterbox": {"node", "node/courier", "node/desk", "node/files", "sync/bundle", "sync/replica", "sync/wire", "ui/api", "crdt/"},

	"internal/lab/coopbin":  {},
	"internal/lab/resident": {},

	"internal/checks": {},
	"internal/tier":   {},
	"internal/target": {},
	"internal/usage":  {},

	// The rules of format 0 are frozen, so they must not use the live rules.
	"node/format0/internal/member":   {"crdt/history", "crdt/record", "crdt/table"},
	"node/format0/internal/minutes":  {"crdt/history", "crdt/record"},
	"node/format0/internal/ledger":   {"node/format0/internal/member", "crdt/record", "crdt/table"},
	"node/format0/internal/proposal": {"node/format0/internal/member", "crdt/history", "crdt/record", "crdt/table"},
	"node/format0/internal/fold":     {"node/format0/internal/", "crdt/history", "crdt/reason", "crdt/record", "crdt/table"},

	"sync/p2p/noasn": {}, "node/store/notrace": {}, "node/store/notrace/attribute": {}, // see go.mod
}

// commonValues lists the packages that only define values, or read them from the state.
var commonValues = []string{
	"internal/alphabet", "internal/health", "internal/iso4217", "internal/outside", "internal/parse",
	"internal/reach", "internal/scale", "internal/thread", "internal/conflict", "internal/product",
	"internal/phoneaddr",
}

// commandArea returns what every area of commands may import, and more.
func commandArea(more ...string) []string {
	return append(more,
		"cmd/coop/internal/cli", "cmd/coop/internal/layout", "cmd/coop/internal/shared", "ui/api", "ui/words", "node",
		"node/desk", "node/wish", "crdt/",
	)
}

// pageArea returns what an area of pages may import: what all need, and more.
func pageArea(more ...string) []string {
	return append(more, "ui/web/internal/kit", "ui/web/internal/shared", "node/desk", "node/wish", "ui/api", "ui/words", "crdt/")
}

// owners maps each large library to the only package that may import it.
var owners = map[string]string{
	"github.com/dgraph-io/badger":        "node/store",
	"github.com/automerge/automerge-go":  "crdt/document",
	"github.com/libp2p/":                 "sync/p2p",
	"github.com/quic-go/":                "sync/p2p",
	"github.com/SherClockHolmes/":        "node/push",
	"github.com/emersion/":               "node/mail/mailtest",
	"github.com/coder/websocket":         "sync/pipe",
	"github.com/huin/goupnp":             "internal/portmap",
	"github.com/pion/":                   "sync/pipe",
	"github.com/multiformats/":           "sync/p2p",
	"golang.org/x/net/dns/":              "sync/p2p",
	"golang.org/x/net/ipv":               "sync/p2p",
	"golang.org/x/net/html":              "ui/web/internal/kit",
	"github.com/fxamacker/cbor":          "crdt/record",
	"github.com/oasisprotocol":           "crdt/record",
	"filippo.io/edwards25519":            "crdt/record",
	"github.com/zalando/go-keyring":      "node/keys",
	"filippo.io/age":                     "internal/envelope",
	"golang.org/x/crypto/":               "internal/envelope",
	"github.com/tidwall/btree":           "crdt/table",
	"go.mau.fi/util":                     "crdt/lookalike",
	"github.com/klauspost/compress/zstd": "sync/wire",
	"github.com/spf13/":                  "cmd/coop",
	"github.com/yuin/goldmark":           "ui/internal/markdown",
	"github.com/microcosm-cc/bluemonday": "ui/internal/markdown",
	"github.com/piglig/go-qr":            "ui/web/internal/shared",
	"github.com/xuri/excelize":           "node/sheet",
	"golang.org/x/image/":                "node/picture",
	"github.com/bep/imagemeta":           "node/picture",
	"github.com/makiuchi-d/gozxing":      "ui/web/internal/shared",
}

// impure lists the imports that deterministic packages must not have.
var impure = []string{"os", "net", "log", "math/rand", "crypto/rand", "sync", "context", "runtime", "syscall", "io/ioutil", "path/filepath"}

// readsClock are the functions of package time that read a clock or wait.
var readsClock = []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick"}

type file struct {
	path, dir string
	test      bool
	ast       *ast.File
}

func parseAll(t *testing.T) []file {
	t.Helper()
	files, err := parseOnce()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

var parseOnce = sync.OnceValues(func() (files []file, err error) {
	err = filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		hidden := name != "." && strings.HasPrefix(name, ".")
		if d.IsDir() && (name == "testdata" || name == "node_modules" || hidden) {
			return filepath.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(name, ".go") {
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			return err
		}
		files = append(files, file{path, filepath.ToSlash(filepath.Dir(path)), strings.HasSuffix(name, "_test.go"), parsed})
		return nil
	})
	return files, err
})

func imports(f file) []string {
	var paths []string
	for _, spec := range f.ast.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		paths = append(paths, path)
	}
	return paths
}

// names reports whether path equals a pattern, or is below one that ends in a slash.
func names(patterns []string, path string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool {
		return p == path || strings.HasSuffix(p, "/") && strings.HasPrefix(path, p)
	})
}

func TestImportsFollowLayers(t *testing.T) {
	for _, f := range parseAll(t) {
		allowed, known := layers[f.dir]
		if !known {
			t.Errorf("%s: package %s is missing from layers", f.path, f.dir)
		}
		for _, path := range imports(f) {
			own, ours := strings.CutPrefix(path, "coop/")
			common := own == "crdt/lazy" || (names(commonValues, own) && names([]string{"node/", "ui/", "cmd/"}, f.dir))
			if ours && !f.test && !common && !names(allowed, own) {
				t.Errorf("%s imports %s, which layers does not allow", f.path, path)
			}
		}
	}
}

// floors lists the top-level folders from the bottom up.
var floors = []string{"crdt", "internal", "sync", "node", "ui", "cmd"}

// TestNoImportRunsUpwards does not rely on the table of layers. Only internal/lab, the equipment that the tests of
// several layers share, may use what is above it, and the program never imports it.
func TestNoImportRunsUpwards(t *testing.T) {
	floorOf := func(path string) int { top, _, _ := strings.Cut(path, "/"); return slices.Index(floors, top) }
	for _, f := range parseAll(t) {
		if f.test || strings.HasPrefix(f.dir, "internal/lab/") {
			continue
		}
		for _, path := range imports(f) {
			own, ours := strings.CutPrefix(path, "coop/")
			usesLab := strings.HasPrefix(own, "internal/lab/") && !strings.Contains(f.dir, "test")
			if ours && (usesLab || floorOf(own) > floorOf(f.dir)) {
				t.Errorf("%s must not import %s", f.path, path)
			}
		}
	}
}

func TestLargeLibrariesHaveOneImporter(t *testing.T) {
	for _, f := range parseAll(t) {
		for _, path := range imports(f) {
			for library, owner := range owners {
				hosts := (f.dir == "cmd/internal/hosting" && strings.Contains(path, "/crypto/acme")) ||
					(f.dir == "internal/portmap" && strings.HasSuffix(path, "/go-netroute"))
				forTests := f.test || f.dir == "ui/web/internal/webtest" || f.dir == "sync/internal/frozen"
				parsesLoomio := f.dir == "node/movein" && path == "golang.org/x/net/html"
				commands := owner == "cmd/coop" && strings.HasPrefix(f.dir, "cmd/coop/internal/")
				encrypts := f.dir == "crdt/internal/elgamal" && path == "filippo.io/edwards25519"
				bridges := f.dir == "cmd/internal/bridge/engine" && strings.HasSuffix(library, "/automerge-go") ||
					f.dir == "cmd/internal/bridge" && (strings.HasSuffix(library, "/websocket") || strings.HasSuffix(library, "/cbor"))
				if strings.HasPrefix(path, library) && f.dir != owner && !bridges && !forTests && !commands && !encrypts && !hosts && !parsesLoomio {
					t.Errorf("%s imports %s, which only %s may", f.path, path, owner)
				}
			}
		}
	}
}

func TestDeterministicPackagesDoNoIO(t *testing.T) {
	for _, f := range parseAll(t) {
		pure := strings.HasPrefix(f.dir, "crdt/")
		if f.test || !pure && f.dir != "sync/replica" && f.dir != "sync/wire" {
			continue
		}
		for _, path := range imports(f) {
			seeded := path == "math/rand/v2" && !pure // a seeded source that the caller hands over
			if !seeded && (slices.Contains(impure, path) || names([]string{"os/", "net/", "log/", "math/rand/", "sync/"}, path)) && !excepted(f, path) {
				t.Errorf("%s imports %s: this package must not do I/O", f.path, path)
			}
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				t.Errorf("%s starts a goroutine", f.path)
			case *ast.SelectorExpr:
				if pkg, ok := n.X.(*ast.Ident); ok && pkg.Name == "time" && slices.Contains(readsClock, n.Sel.Name) {
					t.Errorf("%s reads the clock: time.%s", f.path, n.Sel.Name)
				}
			}
			return true
		})
	}
}

// excepted reports whether a pure file may have an impure import. Automerge and tables manage
// memory that the garbage collector cannot see, and readers share decoded rows and lazy values.
func excepted(f file, path string) bool {
	return slices.Contains(map[string][]string{
		"crdt/document/automerge.go": {"runtime"},
		"crdt/lazy/lazy.go":          {"sync"},
		"crdt/table/cache.go":        {"runtime", "sync/atomic"},
		"crdt/table/tree.go":         {"sync/atomic"},
	}[filepath.ToSlash(f.path)], path)
}

// TestLazyPatternsCompile finds a wrong pattern that the program would otherwise notice only on its first use.
func TestLazyPatternsCompile(t *testing.T) {
	found := 0
	for _, f := range parseAll(t) {
		for n := range ast.Preorder(f.ast) {
			call, ok := n.(*ast.CallExpr)
			if !ok || types.ExprString(call.Fun) != "lazy.Regexp" {
				continue
			}
			found++
			pattern, err := types.Eval(token.NewFileSet(), nil, token.NoPos, types.ExprString(call.Args[0]))
			if err == nil {
				_, err = regexp.Compile(constant.StringVal(pattern.Value))
			}
			if err != nil {
				t.Errorf("%s: %v", f.path, err)
			}
		}
	}
	if found == 0 {
		t.Error("found no pattern")
	}
}

func TestNoPackageHasInitFunction(t *testing.T) {
	for _, f := range parseAll(t) {
		for _, decl := range f.ast.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && !f.test && fn.Recv == nil && fn.Name.Name == "init" {
				t.Errorf("%s has an init function", f.path)
			}
		}
	}
}

func TestEveryPackageHasComment(t *testing.T) {
	commented := map[string]bool{}
	for _, f := range parseAll(t) {
		if !f.test {
			commented[f.dir] = commented[f.dir] || f.ast.Doc != nil
		}
	}
	for dir, ok := range commented {
		if !ok {
			t.Errorf("package %s has no package comment", dir)
		}
	}
	for _, name := range []string{"util", "common", "types", "models", "helpers"} {
		for dir := range commented {
			if filepath.Base(dir) == name {
				t.Errorf("package %s needs a more specific name", dir)
			}
		}
	}
}

// TestLowerLayersNameNoCommands checks that no package below the CLI names a command or a flag, because it
// cannot know which interface the user has. Such packages return codes, which ui/words translates.
func TestLowerLayersNameNoCommands(t *testing.T) {
	typed := regexp.MustCompile(`\bcoop [a-z]| coop"$|--[a-z]`) // "update coop" too
	for _, f := range parseAll(t) {
		runsOtherPrograms := slices.Contains([]string{"node/nodetest/internet", "internal/lab/netlab", "ui/web/fetch"}, f.dir)
		if f.test || f.dir == "ui/words" || runsOtherPrograms || strings.HasPrefix(f.dir, "cmd/") {
			continue
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if s, ok := n.(*ast.BasicLit); ok && s.Kind == token.STRING && typed.MatchString(s.Value) {
				t.Errorf("%s: %s names a command or flag", f.path, s.Value)
			}
			return true
		})
	}
}

// maxLineWidth limits lines outside tests. A tab counts as four characters.
const maxLineWidth = 120

// tables is a generated file with long lines.
const tables = "crdt/text/tables.go"

func TestLinesFitAPage(t *testing.T) {
	for _, f := range parseAll(t) {
		if f.test || filepath.ToSlash(f.path) == tables {
			continue
		}
		b, err := os.ReadFile(f.path)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(b), "\n") {
			if n := utf8.RuneCountInString(strings.ReplaceAll(line, "\t", "    ")); n > maxLineWidth {
				t.Errorf("%s:%d has %d characters, more than %d", f.path, i+1, n, maxLineWidth)
			}
		}
	}
}

// publicPackages are the packages that other modules can import. Their names are promised, so only rules
// may join the list. The one exception is docs, because only a package in that folder can embed the guides.
var publicPackages = strings.Fields(`
	cmd/compat cmd/coop/locale cmd/phone/site cmd/phone/site/pack crdt/allowance crdt/amount crdt/arith
	crdt/attachment crdt/bank crdt/blob crdt/books crdt/category crdt/client crdt/column crdt/coop crdt/deal crdt/document
	crdt/fund crdt/history crdt/hours crdt/invoice crdt/lazy crdt/ledger crdt/listing crdt/lookalike crdt/meeting
	crdt/member crdt/menu crdt/minutes crdt/network
	crdt/order crdt/proposal crdt/reason crdt/record crdt/sale crdt/sealed crdt/shelf
	crdt/shift crdt/table crdt/tally crdt/tally/blt crdt/text crdt/wage crdt/year docs node node/album node/attention node/backup
	node/cacher node/carry node/charset node/clock node/courier node/customer node/desk node/eraser node/files
	node/format0 node/keys node/kv node/kvfs node/mail node/mail/mailtest node/movein node/nodetest
	node/nodetest/belenios node/nodetest/internet node/nodetest/machine node/once node/oracle node/past node/photos
	node/picture node/places node/pricelist node/push node/reconcile node/reminder node/report node/sheet node/start
	node/statement node/store node/store/notrace node/store/notrace/attribute node/vigil node/wish node/zone
	sync/activity sync/bundle sync/flood sync/model sync/p2p sync/p2p/noasn sync/pipe sync/replica sync/simnet
	sync/wire ui/api ui/storefront ui/web ui/words
`)

func TestNewPackagesAreInternal(t *testing.T) {
	for _, f := range parseAll(t) {
		importable := !f.test && f.ast.Name.Name != "main" && !slices.Contains(strings.Split(f.dir, "/"), "internal")
		if importable && !slices.Contains(publicPackages, f.dir) {
			t.Errorf("%s: the new package %s must be in an internal folder", f.path, f.dir)
		}
	}
}
