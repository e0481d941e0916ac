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
	"crdt/record":           {},
	"crdt/reason":           {"crdt/record"},
	"crdt/table":            {"crdt/record"},
	"crdt/column":           {},
	"crdt/lazy":             {},
	"crdt/history":          {"crdt/column", "crdt/reason", "crdt/record"},
	"crdt/consensus":        {"crdt/column", "crdt/history", "crdt/reason", "crdt/record"},
	"crdt/document":         {"crdt/history", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/text":             {"crdt/reason"},
	"crdt/lookalike":        {"crdt/text"},
	"crdt/rules/member":     {"crdt/document", "crdt/rules/tally", "crdt/history", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/amount":           {"crdt/reason"},
	"crdt/rules/attachment": {"crdt/blob", "crdt/document", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/blob":             {"crdt/record"},
	"crdt/rules/listing":    {"crdt/amount", "crdt/blob", "crdt/document", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/sale":       {"crdt/rules/allowance", "crdt/arith", "crdt/rules/bank", "crdt/rules/deal", "crdt/rules/ledger", "crdt/rules/member", "crdt/rules/order", "crdt/reason", "crdt/record", "crdt/rules/shelf", "crdt/table", "crdt/text"},
	"crdt/rules/proposal":   {"crdt/amount", "crdt/rules/network", "crdt/rules/wage", "crdt/rules/proposal/internal/declared", "crdt/internal/consent", "crdt/rules/sale", "crdt/rules/proposal/internal/elgamal", "crdt/rules/year", "crdt/rules/bank", "crdt/rules/period", "crdt/rules/deal", "crdt/rules/fund", "crdt/rules/meeting", "crdt/rules/order", "crdt/rules/tally", "crdt/document", "crdt/history", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/tally":      {"crdt/record", "crdt/reason"},
	"crdt/rules/ledger":     {"crdt/arith", "crdt/text", "crdt/amount", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/arith":            {"crdt/record"},
	"crdt/rules/allowance":  {"crdt/internal/consent", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/rules/bank":       {"crdt/internal/consent", "crdt/rules/category", "crdt/document", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/period":     {"crdt/arith", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/category":   {"crdt/arith", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/client":     {"crdt/rules/bank", "crdt/document", "crdt/rules/ledger", "crdt/rules/member", "crdt/rules/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/hours":      {"crdt/rules/client", "crdt/internal/consent", "crdt/rules/allowance", "crdt/rules/bank", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/rules/shift", "crdt/table", "crdt/text"},
	"crdt/rules/deal":       {"crdt/arith", "crdt/document", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/fund":       {"crdt/internal/consent", "crdt/arith", "crdt/rules/attachment", "crdt/rules/bank", "crdt/rules/category", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/invoice":    {"crdt/arith", "crdt/document", "crdt/rules/hours", "crdt/rules/attachment", "crdt/rules/bank", "crdt/rules/category", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/member", "crdt/rules/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/meeting":    {"crdt/document", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/text", "crdt/table"},
	"crdt/rules/order":      {"crdt/rules/allowance", "crdt/arith", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/shelf":      {"crdt/rules/allowance", "crdt/arith", "crdt/rules/ledger", "crdt/rules/member", "crdt/rules/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/wage":       {"crdt/rules/bank", "crdt/rules/period", "crdt/rules/category", "crdt/rules/hours", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/rules/year"},
	"crdt/rules/menu":       {"crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table"},
	"crdt/rules/shift":      {"crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"crdt/rules/year":       {"crdt/rules/bank", "crdt/rules/period", "crdt/rules/category", "crdt/rules/ledger", "crdt/rules/member", "crdt/rules/order", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"node/zone":             {},
	"node/format/blt":       {"crdt/reason", "crdt/rules/tally"},
	"crdt/coop": {"crdt/rules/sale", "crdt/rules/category", "crdt/rules/hours", "crdt/rules/year", "crdt/rules/allowance", "crdt/rules/invoice",
		"crdt/rules/attachment", "crdt/rules/client", "crdt/rules/menu", "crdt/rules/tally", "crdt/internal/consent",
		"crdt/rules/bank", "crdt/rules/period", "crdt/rules/deal", "crdt/rules/fund", "crdt/rules/meeting", "crdt/rules/order", "crdt/rules/shelf", "crdt/rules/shift",
		"crdt/column", "crdt/document", "crdt/history", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/member", "crdt/consensus", "crdt/rules/proposal", "crdt/reason", "crdt/record", "crdt/table",
		"crdt/text",
		"crdt/rules/sealed", "crdt/rules/wage", "crdt/rules/network",
	}, // not crdt/lookalike: its tables change with a library, so no rule may depend on it
	"sync/wire":                      {"crdt/blob", "crdt/reason", "crdt/record"},
	"sync/replica":                   {"sync/wire", "crdt/"},
	"sync/p2p":                       {"sync/fromhome/dht", "sync/fromhome/reach", "sync/fromhome/rendezvous", "sync/p2p/internal/tcpinfo", "sync/pipe", "sync/replica", "sync/wire", "crdt/reason", "crdt/record"},
	"sync/p2p/internal/tcpinfo":      {},
	"sync/bundle":                    {"internal/envelope", "sync/wire", "crdt/reason", "crdt/record"},
	"crdt/rules/sealed":              {"crdt/document", "crdt/record"},
	"internal/envelope":              {"crdt/reason", "crdt/record"},
	"node/seal":                      {"internal/envelope", "crdt/"},
	"internal/sim/model":             {},
	"internal/sim/flood":             {"internal/sim/activity", "crdt/"},
	"internal/sim/activity":          {"crdt/"},
	"internal/sim/frozen":            {"crdt/coop", "crdt/history", "crdt/record"},
	"internal/sim/frozen/judge":      {"internal/sim/frozen"},
	"sync/pipe":                      {},
	"internal/sim/simnet":            {"node/seal", "internal/sim/activity", "internal/sim/flood", "sync/bundle", "sync/replica", "sync/wire", "crdt/"},
	"node/files":                     {"node/store/kvfs", "crdt/reason"},
	"node/store":                     {"node/store/kv", "node/store/kvfs", "node/files", "crdt/reason", "crdt/record"},
	"node/photostore":                {"node/files", "crdt/blob", "crdt/reason", "crdt/record"},
	"node/archive":                   {"node/files", "crdt/reason", "crdt/record"},
	"node/format/picture":            {"node/format/picture/internal/jpegscale", "crdt/rules/listing", "crdt/reason"},
	"node/photos":                    {"node/photostore", "node/format/picture", "sync/replica", "sync/wire", "crdt/"},
	"node/snapshot":                  {"node/snapshot/internal/heaplimit", "node/keys", "node/store", "sync/replica", "crdt/"},
	"node/eraser":                    {"node/photos", "node/store", "crdt/"},
	"node/filesync":                  {"node/keys", "node/photos", "sync/bundle", "sync/replica", "sync/wire", "crdt/"},
	"node/addrbook":                  {"node/keys", "sync/replica", "sync/wire", "crdt/rules/member", "crdt/record"},
	"node/keys":                      {"node/files", "sync/bundle", "crdt/reason", "crdt/record", "crdt/text"},
	"node/desk":                      {"node/internal/wording", "node/seal", "node/reminder", "node/report", "node/format/statement", "node/zone", "node/keys", "sync/replica", "crdt/"},
	"node/wish":                      {"node/internal/input", "node/seal", "node/format/tabular", "node/format/movein", "node/format/picture", "node/format/sheet", "node/format/pricelist", "node/service/banking/reconcile", "node/format/statement", "node/desk", "node/keys", "crdt/"},
	"node/clock":                     {"node/store", "sync/replica", "crdt/"},
	"node/crosscheck":                {"internal/confine", "node/desk", "node/store", "crdt/"},
	"node/prefs":                     {"node/desk", "node/store", "crdt/"},
	"node/idempotency":               {"node/store", "crdt/"},
	"node/rollback":                  {"node/keys", "crdt/"},
	"node/backup":                    {"node/files", "node/photostore", "node/desk", "node/keys", "node/store", "sync/bundle", "crdt/"},
	"node/internal/trustee":          {"node/keys", "crdt/"},
	"node":                           {"node/live", "sync/fromhome/phoneaddr", "sync/fromhome/portmap", "sync/fromhome/reach", "sync/fromhome/rendezvous", "node/seal", "node/health", "node/files", "node/customer", "node/internal/outbox", "node/internal/phonebook", "node/internal/trustee", "node/reminder", "node/zone", "node/service/banking/reconcile", "node/prefs", "node/backup", "node/snapshot", "node/clock", "node/filesync", "node/eraser", "node/desk", "node/idempotency", "node/crosscheck", "node/archive", "node/rollback", "node/wish", "node/store", "node/keys", "node/photos", "node/format/picture", "node/addrbook", "sync/replica", "sync/wire", "crdt/"},
	"node/format/charset":            {"crdt/reason"},
	"node/format/pricelist":          {"node/format/tabular", "crdt/amount", "crdt/arith", "crdt/rules/ledger", "crdt/rules/listing", "crdt/rules/order", "crdt/reason", "crdt/text", "node/format/charset", "node/format/sheet"},
	"node/service/banking/reconcile": {"node/service/banking/reconcile/internal/", "node/format/charset", "node/desk", "node/format/statement", "crdt/"},
	"node/service/banking/reconcile/internal/cheque": {"node/format/statement"},
	"node/service/banking/reconcile/internal/names":  {"crdt/rules/listing", "crdt/text"},
	"node/format/sheet":                              {"crdt/rules/listing", "crdt/reason", "node/format/charset"},
	"node/format/tabular":                            {"crdt/amount", "crdt/reason", "crdt/text", "node/format/sheet"},
	"node/format/statement":                          {"node/format/tabular", "crdt/amount", "crdt/reason", "node/format/charset", "node/format/sheet"},
	"node/report":                                    {"crdt/"},
	"node/format/movein":                             {"node/format/tabular", "node/format/charset", "node/format/sheet", "crdt/"},
	"node/format/picture/internal/jpegscale":         {},
	"node/mail":                                      {"crdt/reason"},
	"internal/lab/mailtest":                          {},
	"node/push":                                      {},
	"node/customer":                                  {"node/seal", "node/desk", "node/files", "node/wish", "crdt/"},
	"node/reminder":                                  {"node/zone", "crdt/reason", "crdt/record"},
	"cmd/internal/remind":                            {"node/files", "node/mail", "node/push", "node/reminder", "ui/words", "crdt/reason", "crdt/record"},
	"node/store/kv":                                  {},
	"node/store/kvfs":                                {"crdt/reason", "node/store/kv"},
	"node/successor":                                 {"node", "node/desk", "node/files", "node/archive", "node/wish", "crdt/"},
	"node/store/format0":                             {"node/store/format0/internal/", "node/keys", "node/store", "crdt/"},
	"node/start":                                     {"node/successor", "node/files", "node/store/format0", "node/archive", "node", "node/photostore", "node/backup", "node/desk", "node/store", "node/keys", "crdt/"},
	"internal/lab/nodetest":                          {"internal/lab/machine", "internal/sim/activity", "node", "node/start", "node/desk", "node/crosscheck", "node/wish", "node/store", "node/keys", "sync/replica", "sync/wire", "crdt/"},
	"internal/lab/belenios":                          {},
	"internal/lab/machine":                           {},
	"ui/words":                                       {"crdt/amount", "crdt/reason", "crdt/record"},
	"ui/api/internal/facts":                          {"crdt/", "node/desk", "node/report"},
	"ui/api/internal/ical":                           {"crdt/record", "crdt/text"},
	"ui/api/internal/mdfile":                         {"crdt/text"},
	"ui/api/internal/zipfile":                        {},
	"ui/api":                                         {"ui/api/internal/", "node/customer", "node/zone", "node/reminder", "node/format/movein", "node/report", "node/format/charset", "node/service/banking/reconcile", "node/format/sheet", "node/format/statement", "node/store/format0", "sync/replica", "node/files", "ui/words", "node", "node/backup", "node/filesync", "node/desk", "node/idempotency", "node/archive", "node/wish", "crdt/"},
	"docs":                                           {},
	"ui/internal/help":                               {"docs", "ui/internal/markdown"},
	"ui/internal/markdown":                           {"crdt/lazy"},
	"ui/storefront":                                  {"ui/api", "ui/internal/markdown", "ui/words", "node/desk", "node/files", "node/format/sheet", "node/wish", "crdt/"},
	"ui/web/fetch":                                   {},
	"internal/lab/compat":                            {},
	"cmd/coop/internal/layout":                       {},
	"cmd/coop/locale":                                {},
	"cmd/internal/desktop":                           {"node/files", "crdt/reason"},
	"ui/automerge/engine":                            {"internal/confine", "node/live/guess", "crdt/document", "crdt/reason", "crdt/record"},
	"ui/automerge": {
		"ui/automerge/engine", "ui/api", "ui/web", "ui/words", "node", "node/desk", "node/files", "node/crosscheck",
		"node/wish", "node/live/guess", "node/live", "crdt/",
	},
	"cmd/internal/host": {
		"ui/automerge", "cmd/internal/apphost", "cmd/internal/hosting", "cmd/internal/delegate", "sync/wire",
		"cmd/internal/sharedfolder", "cmd/internal/sample",
		"cmd/internal/remind", "node/push", "sync/replica", "node/customer", "node/mail", "node/files", "ui/storefront",
		"node/reminder",
		"cmd/internal/desktop", "ui/api", "ui/web", "ui/words", "node", "node/successor", "node/desk", "node/store/format0",
		"node/keys", "node/crosscheck", "node/start", "node/store", "node/wish", "sync/p2p", "crdt/",
	},
	"cmd/internal/sample": {
		"node/seal", "node/desk", "node/keys", "node/photos", "node/start", "node/wish", "node/zone", "crdt/",
	},
	"cmd/internal/hosting":  {"sync/fromhome/portmap", "crdt/reason", "node/files"},
	"internal/lab/internet": {"internal/lab/netlab", "internal/lab/machine"},
	"internal/lab/netlab":   {"internal/lab/machine"},
	"internal/lab/runtests": {},
	"internal/lab/mesh":     {},
	"internal/lab/release":  {},
	"cmd/internal/apphost":  {"crdt/reason", "internal/filetype"},
	"cmd/phone":             {"node/files", "cmd/phone/site", "node", "node/keys", "node/store/kvfs", "node/start", "node/store", "sync/p2p", "ui/api", "ui/web", "ui/words"},
	"cmd/phone/site":        {"cmd/phone/site/pack", "sync/pipe"},
	"cmd/phone/site/pack":   {},
	"internal/lab/mutate":   {},
	"cmd/bench": {
		"internal/lab/target", "internal/lab/usage",
		"ui/api", "ui/web", "ui/words", "node", "node/desk", "node/keys", "node/start", "node/store", "node/wish",
		"internal/sim/flood", "sync/p2p", "sync/replica", "sync/wire", "crdt/",
	},
	"cmd/coop": {"cmd/coop/", "cmd/internal/desktop", "ui/api", "ui/web", "ui/words", "node/wish", "crdt/"},

	// The kit and the shared package import no area, and only computer imports other areas.
	"cmd/coop/internal/cli": {
		"cmd/coop/internal/layout", "cmd/coop/locale", "cmd/internal/desktop", "cmd/internal/host", "node/format/charset",
		"node/files", "node/store/format0", "node/keys", "node/crosscheck", "node/format/sheet", "node/start", "node/wish", "ui/api",
		"ui/words", "crdt/",
	},
	"cmd/coop/internal/shared": {
		"cmd/coop/internal/cli", "node", "node/desk", "node/store/format0", "node/keys", "node/start", "ui/api", "ui/words",
		"crdt/",
	},
	"cmd/coop/internal/market": commandArea("node/successor", "node/start"),
	"cmd/coop/internal/orders": commandArea("node/format/pricelist", "ui/storefront"),
	"cmd/coop/internal/decide": commandArea("node/format/charset"),
	"cmd/coop/internal/books":  commandArea("node/format/sheet", "node/format/statement"),
	"cmd/coop/internal/people": commandArea("node/format/movein"),
	"cmd/coop/internal/computer": commandArea(
		"cmd/coop/internal/", "cmd/internal/apphost", "cmd/internal/desktop", "cmd/internal/host",
		"cmd/internal/hosting", "cmd/internal/remind", "node/backup", "node/successor", "node/format/charset", "node/files",
		"node/store/format0", "node/keys", "node/mail", "node/crosscheck", "node/archive", "node/reminder", "node/format/sheet",
		"node/start", "node/store", "sync/p2p", "ui/web", "ui/automerge", "ui/automerge/engine",
		"cmd/internal/sharedfolder",
	),

	// The same holds for the pages. Home gathers from all areas, and computer shows invitations.
	"ui/web":                   {"crdt/rules/member", "node", "node/start", "ui/api", "ui/web/internal/books", "ui/web/internal/computer", "ui/web/internal/decide", "ui/web/internal/home", "ui/web/internal/kit", "ui/web/internal/market", "ui/web/internal/network", "ui/web/internal/orders", "ui/web/internal/people", "ui/web/internal/shared"},
	"ui/web/internal/kit":      {"crdt/", "internal/filetype", "node", "node/desk", "node/start", "node/wish", "ui/api", "ui/internal/help", "ui/internal/markdown", "ui/words"},
	"ui/web/internal/shared":   {"crdt/", "node/format/charset", "node/desk", "node/format/picture", "node/format/pricelist", "node/format/sheet", "node/format/statement", "node/wish", "ui/api", "ui/web/internal/kit", "ui/words"},
	"ui/web/internal/webtest":  {"crdt/", "internal/lab/browse", "internal/lab/parsetest", "internal/lab/target", "node/desk", "node/keys", "internal/lab/nodetest", "internal/lab/machine", "node/start", "node/wish", "ui/api", "ui/web", "ui/web/internal/kit", "ui/words"},
	"ui/web/internal/market":   pageArea("node/format/pricelist", "ui/internal/markdown"),
	"ui/web/internal/orders":   pageArea("node", "node/format/pricelist", "ui/storefront"),
	"ui/web/internal/decide":   pageArea("node/live", "node", "node/format/charset"),
	"ui/web/internal/books":    pageArea("node/format/charset", "node/format/sheet", "node/format/statement"),
	"ui/web/internal/people":   pageArea("node/format/movein", "ui/web/internal/handout"),
	"ui/web/internal/handout":  {"crdt/reason"},
	"ui/web/internal/computer": pageArea("node/successor", "node/archive", "node/reminder", "node/start", "ui/web/internal/people"),
	"ui/web/internal/home":     pageArea("ui/internal/help", "ui/web/internal/books", "ui/web/internal/computer", "ui/web/internal/decide", "ui/web/internal/market", "ui/web/internal/orders", "ui/web/internal/people"),

	"internal/lab/browse":    {},
	"internal/lab/parsetest": {"crdt/", "node/desk", "internal/lab/nodetest", "node/wish", "ui/api", "ui/words"},
	"node/health":            {"crdt/reason"},
	"internal/filetype":      {},
	"internal/alphabet":      {},
	"internal/iso4217":       {},
	"internal/scale":         {"crdt/lazy", "crdt/rules/order"},
	"internal/product":       {},
	"internal/parse":         {"crdt/amount", "crdt/arith", "crdt/rules/listing", "crdt/reason"},

	"node/snapshot/internal/heaplimit": {},
	"internal/confine":                 {},
	"node/internal/wording":            {"crdt/reason", "crdt/record"},
	"node/internal/phonebook":          {"crdt/rules/member", "crdt/record"},
	"sync/fromhome/phoneaddr":          {"sync/fromhome/reach", "crdt/rules/member", "crdt/record"},
	"node/internal/outbox":             {"node/desk", "node/store", "node/wish", "crdt/"},
	"node/internal/input":              {"crdt/"},

	"crdt/rules/proposal/internal/declared": {"crdt/reason", "crdt/record", "crdt/rules/tally"},

	"crdt/internal/consent":                {"crdt/reason", "crdt/record"},
	"crdt/rules/proposal/internal/elgamal": {"crdt/record"},

	"tools/release/launcher": {},

	"crdt/rules/network":        {"crdt/internal/consent", "crdt/rules/ledger", "crdt/rules/member", "crdt/reason", "crdt/record", "crdt/table", "crdt/text"},
	"node/outside":              {"crdt/", "internal/parse"},
	"cmd/internal/delegate":     {"crdt/", "node/seal", "node", "node/desk", "node/wish"},
	"cmd/coop/internal/network": commandArea(),
	"ui/web/internal/network":   pageArea("node", "node/format/sheet", "node/start"),

	"node/live/guess":           {"crdt/document"},
	"node/live":                 {"node/live/guess", "crdt/document", "crdt/history", "crdt/reason", "crdt/record"},
	"node/live/conflict":        {"crdt/document", "crdt/reason"},
	"node/thread":               {"crdt/coop", "crdt/rules/listing", "crdt/rules/proposal", "crdt/record"},
	"sync/fromhome/reach":       {"crdt/record"},
	"sync/fromhome/portmap":     {},
	"sync/fromhome/dht":         {"sync/fromhome/dht/bencode", "sync/fromhome/reach"},
	"sync/fromhome/dht/bencode": {},
	"internal/lab/dhttest":      {"sync/fromhome/dht/bencode"},
	"sync/fromhome/rendezvous":  {"sync/fromhome/dht", "sync/fromhome/reach", "crdt/rules/member", "crdt/reason", "crdt/record"},
	"internal/lab/homes":        {},
	"cmd/internal/sharedfolder": {"node", "node/filesync", "node/desk", "node/files", "sync/bundle", "sync/replica", "sync/wire", "ui/api", "crdt/"},

	"internal/lab/coopbin":  {},
	"internal/lab/resident": {},

	"internal/lab/checks": {},
	"internal/lab/tier":   {},
	"internal/lab/target": {},
	"internal/lab/usage":  {},

	// The rules of format 0 are frozen, so they must not use the live rules.
	"node/store/format0/internal/member":   {"crdt/history", "crdt/record", "crdt/table"},
	"node/store/format0/internal/minutes":  {"crdt/history", "crdt/record"},
	"node/store/format0/internal/ledger":   {"node/store/format0/internal/member", "crdt/record", "crdt/table"},
	"node/store/format0/internal/proposal": {"node/store/format0/internal/member", "crdt/history", "crdt/record", "crdt/table"},
	"node/store/format0/internal/fold":     {"node/store/format0/internal/", "crdt/history", "crdt/reason", "crdt/record", "crdt/table"},

	"sync/p2p/noasn": {}, "node/store/notrace": {}, "node/store/notrace/attribute": {}, // see go.mod
}

// commonValues lists the packages that only define values, or read them from the state.
var commonValues = []string{
	"internal/alphabet", "node/health", "internal/iso4217", "node/outside", "internal/parse",
	"sync/fromhome/reach", "internal/scale", "node/thread", "node/live/conflict", "internal/product",
	"sync/fromhome/phoneaddr",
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
	"github.com/emersion/":               "internal/lab/mailtest",
	"github.com/coder/websocket":         "sync/pipe",
	"github.com/huin/goupnp":             "sync/fromhome/portmap",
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
	"github.com/xuri/excelize":           "node/format/sheet",
	"golang.org/x/image/":                "node/format/picture",
	"github.com/bep/imagemeta":           "node/format/picture",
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
					(f.dir == "sync/fromhome/portmap" && strings.HasSuffix(path, "/go-netroute"))
				forTests := f.test || f.dir == "ui/web/internal/webtest" || f.dir == "internal/sim/frozen"
				parsesLoomio := f.dir == "node/format/movein" && path == "golang.org/x/net/html"
				commands := owner == "cmd/coop" && strings.HasPrefix(f.dir, "cmd/coop/internal/")
				encrypts := f.dir == "crdt/rules/proposal/internal/elgamal" && path == "filippo.io/edwards25519"
				bridges := f.dir == "ui/automerge/engine" && strings.HasSuffix(library, "/automerge-go") ||
					f.dir == "ui/automerge" && (strings.HasSuffix(library, "/websocket") || strings.HasSuffix(library, "/cbor"))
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
		runsOtherPrograms := slices.Contains([]string{"internal/lab/internet", "internal/lab/netlab", "ui/web/fetch"}, f.dir)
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
	internal/lab/compat cmd/coop/locale cmd/phone/site cmd/phone/site/pack crdt/rules/allowance crdt/amount crdt/arith
	crdt/rules/attachment crdt/rules/bank crdt/blob crdt/rules/period crdt/rules/category crdt/rules/client crdt/column crdt/coop crdt/rules/deal crdt/document
	crdt/rules/fund crdt/history crdt/rules/hours crdt/rules/invoice crdt/lazy crdt/rules/ledger crdt/rules/listing crdt/lookalike crdt/rules/meeting
	crdt/rules/member crdt/rules/menu crdt/consensus crdt/rules/network
	crdt/rules/order crdt/rules/proposal crdt/reason crdt/record crdt/rules/sale crdt/rules/sealed crdt/rules/shelf
	crdt/rules/shift crdt/table crdt/rules/tally node/format/blt crdt/text crdt/rules/wage crdt/rules/year docs node node/photostore node/prefs node/backup
	node/snapshot node/successor node/format/charset node/clock node/filesync node/customer node/desk node/eraser node/files
	node/store/format0 node/keys node/store/kv node/store/kvfs node/mail internal/lab/mailtest node/format/movein internal/lab/nodetest
	internal/lab/belenios internal/lab/internet internal/lab/machine node/idempotency node/crosscheck node/archive node/photos
	node/format/picture node/addrbook node/format/pricelist node/push node/service/banking/reconcile node/reminder node/report node/format/sheet node/start
	node/format/statement node/store node/store/notrace node/store/notrace/attribute node/rollback node/wish node/zone
	internal/sim/activity sync/bundle internal/sim/flood internal/sim/model sync/p2p sync/p2p/noasn sync/pipe sync/replica internal/sim/simnet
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
