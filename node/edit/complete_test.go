package edit_test

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/node/edit"
	"coop/node/service"
	"coop/ui/api/allapi"
)

// otherKinds says why each kind of record that no type has cannot erase a concurrent edit unnoticed.
var otherKinds = map[string]string{
	"it adds something, under its own ID or one that a second record cannot take": `attachment/add billing/export
		billing/issue billing/return client/add coop/found deal/request device/add entry/enter expense/claim helper/add
		hours/add job/book ledger/bill ledger/dated ledger/instalment ledger/journal ledger/once ledger/request
		ledger/transfer meeting/addendum meeting/call member/admit member/introduce member/invite network/request
		order/articles order/credit order/cycle order/open outside/book outside/payout poll/amend poll/open poll/option
		proposal/open room/amend room/nominate round/propose sale/open share/buy share/return share/transfer shelf/take
		shift/open supplier/add`,

	"it answers, confirms or states something in its author's own name": `ack allowance/review class/consent deal/accept
		deal/decline deal/deliver deal/dispute deal/receive deal/return deal/review deal/settle entry/consent entry/lapse
		entry/review expense/answer hours/review job/decline journal/answer key/complain key/confirm key/deal key/offer
		ledger/accept ledger/decline link/lapse link/object meeting/attend meeting/sign member/agree member/endorse
		member/stay network/answer network/finish network/report order/answer order/expire order/overdue
		outside/payout-decline period/end period/sign poll/cast poll/close poll/refuse poll/remind poll/reveal poll/second
		room/cast room/close room/count room/demand room/notice room/roll room/witness secret/cast secret/share
		secret/support shelf/pay shift/confirm shift/join vote/cast vote/close wage/review year/sign`,

	"it ends or removes something, which holds against an edit": `billing/withdraw-return deal/cancel device/revoke
		doc/erase expense/cancel helper/remove invoice/withdraw job/forget ledger/cancel meeting/cancel member/dismiss
		member/leave member/uninvite order/cancel order/close order/release order/settle order/waive personal/expire
		personal/forget poll/withdraw proposal/withdraw room/drop round/close sale/close shelf/refund shift/cancel
		shift/leave`,

	"it is a document, whose edits merge": `doc/edit text/create text/edit`,

	"its rule refuses the second of two, or its subject tells the loser": `entry/correct hours/correct invoice/enter
		job/price job/visit member/change member/restore member/rotate order/adjust order/basket order/lines
		sale/hand-over seat/pass seat/reseat service/put wage/enter`,

	// Of two records that differ, the later holds, and nobody is told.
	"it sets one switch or value, and overwrites nothing else": `billing/exempt budget/assign client/service doc/hide
		doc/show ledger/rule listing/publish member/rename member/spare network/home order/collect order/enter
		order/hand-out order/pause order/price poll/extend proxy/set room/order round/pledge sale/reprice supplier/own`,

	"it wraps another act": `helper/act`,
}

func TestEveryKindMergesOrSaysWhyNot(t *testing.T) {
	classes := map[string]int{}
	for _, kinds := range otherKinds {
		for kind := range strings.FieldsSeq(kinds) {
			classes[kind]++
		}
	}
	for _, kind := range coop.Kinds() {
		hasType := slices.ContainsFunc(service.Edits, func(typ *edit.Any) bool { return typ.Kind() == kind })
		if hasType {
			classes[kind]++
		}
		if classes[kind] != 1 {
			t.Errorf("%s is in %d classes: give it a type in service.Edits, or list it in otherKinds", kind, classes[kind])
		}
		if coop.TakesBase(kind) && !hasType {
			t.Errorf("%s can have a base, but no type gives it one", kind)
		}
		delete(classes, kind)
	}
	if len(classes) > 0 {
		t.Errorf("unknown kinds: %v", slices.Sorted(maps.Keys(classes)))
	}
}

// unmergedFields has, by type, the fields that are in no part: they name the thing, or say how to read the act.
var unmergedFields = map[string]string{
	"invoice-settings": "Base", "tax": "Base", "storefront": "Base", "category": "Code Base", "meeting": "Agenda",
	"officers": "Meeting Base", "stock": "Listing Taken HasTaken Base", "catalogue": "ByHand Same",
	"article": "ByHand Same", "description": "Supplier Code Name Base", "standing-order": "Series Unit Orders",
	"shelf": "Code Recount", "order": "Order Changed Reopen Once", "cases": "Code",
	"delivery": "Article Code Uncounted Unpriced",
}

// untriedParts has the parts that no command can change by themselves, or whose edits need another kind of thing.
var untriedParts = map[string]string{
	"category": "Kind", "stock": "Price", "article": "Code", "order": "Repeat Schedule Fund Categories Breaks",
}

func TestEveryFieldIsInAPartThatIsTried(t *testing.T) {
	for _, typ := range service.Edits {
		value, parts := typ.Fields()
		listed := slices.Concat(append(parts, strings.Fields(unmergedFields[typ.Name()]))...)
		var fields []string
		for _, f := range reflect.VisibleFields(value) {
			if f.IsExported() && !f.Anonymous {
				fields = append(fields, f.Name)
			}
		}
		slices.Sort(listed)
		slices.Sort(fields)
		if !slices.Equal(listed, fields) {
			t.Errorf("%s has the fields %v, but its parts and unmergedFields have %v", typ.Name(), fields, listed)
		}
		tried := strings.Fields(untriedParts[typ.Name()])
		for name := range editCases[typ.Name()].parts {
			field, _, _ := strings.Cut(name, "/")
			tried = append(tried, field)
		}
		for _, part := range parts {
			if !slices.Contains(tried, part[0]) {
				t.Errorf("%s: editCases has no edit of the part %s", typ.Name(), part[0])
			}
		}
	}
}

// otherCommands has the commands that look like edits but sign only the otherKinds, or only add things.
const otherCommands = `add-book-entry add-catalogue-article add-listing adjust-order amend-item assign-bank-entry attach
	book-invoice book-job change-member change-order-prices change-visit claim-expense conclude-item correct-book-entry
	correct-hours correct-minutes correct-title edit-comment edit-listing edit-text enter-bank-line enter-invoice
	invoice-job open-order price-job report-outcome request-deal save-poll-template save-service set-own-goods set-proxy
	set-tax-exempt set-tax-number`

// TestEveryEditingCommandIsTried finds the commands that change an existing thing by their names, and by fields that
// can be left out.
func TestEveryEditingCommandIsTried(t *testing.T) {
	tried := map[reflect.Type]bool{}
	w := newEditWorld(t, 0)
	for _, c := range editCases {
		for _, example := range c.parts {
			cmd, _ := example(editing{w: w, by: w.ana, n: 1})
			tried[reflect.TypeOf(cmd)] = true
		}
	}
	editing := regexp.MustCompile(`^(edit|set|save|move|amend|correct|change|describe|appoint|choose|stock)-`)
	for _, c := range allapi.Commands {
		isOptional := func(f reflect.StructField) bool { return f.Type.Kind() == reflect.Pointer }
		edits := editing.MatchString(c.Name) || slices.ContainsFunc(reflect.VisibleFields(c.Type), isOptional)
		if listed := slices.Contains(strings.Fields(otherCommands), c.Name); edits && listed == tried[c.Type] {
			t.Errorf("%s must be either in editCases or in otherCommands", c.Name)
		}
	}
}
