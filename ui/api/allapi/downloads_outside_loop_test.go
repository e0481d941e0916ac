package allapi_test

import (
	"runtime"
	"slices"
	"strings"
	"testing"

	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

// allocationsByStack returns how many objects the memory profile has for the innermost frames of each stack.
func allocationsByStack() map[[32]uintptr]int64 {
	runtime.GC() // publishes the allocations so far
	var records []runtime.MemProfileRecord
	n, complete := runtime.MemProfile(nil, true)
	for !complete {
		records = make([]runtime.MemProfileRecord, 2*n)
		n, complete = runtime.MemProfile(records, true)
	}
	counts := map[[32]uintptr]int64{}
	for _, r := range records[:n] {
		counts[r.Stack0] += r.AllocObjects
	}
	return counts
}

// allocatingStacks returns the stacks that allocate memory during do, with a line for each function. That shows
// without a clock where some work runs. The profile is the whole process's, so the test must not be parallel.
func allocatingStacks(do func()) (stacks []string) {
	before := allocationsByStack()
	usualRate := runtime.MemProfileRate
	runtime.MemProfileRate = 1
	do()
	runtime.MemProfileRate = usualRate
	for stack, count := range allocationsByStack() {
		if count == before[stack] {
			continue
		}
		var functions []string
		frames := runtime.CallersFrames(stack[:])
		for more := true; more; {
			var frame runtime.Frame
			frame, more = frames.Next()
			functions = append(functions, frame.Function)
		}
		stacks = append(stacks, strings.Join(functions, "\n"))
	}
	return stacks
}

func TestWorkbooksAreWrittenOutsideTheEventLoop(t *testing.T) {
	const (
		inLoop    = "coop/node.(*Node).Read.func"
		encoding  = "coop/node/format/sheet.WriteXLSX"
		taxReport = "coop/node/report.Books.taxItems"
	)
	k := newBilling(t)
	k.workForElm("10", "2024-12-16")
	k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-12", Day: "2025-01-04"})
	list := orders.SupplierFile{Supplier: "Farm", File: []byte(farmList)}
	order := k.do(orders.OpenOrder{SupplierFile: list, Pickup: "2099-05-16T07:00:00Z"})
	quarter := booksapi.TaxReportRequest{From: "2025-01-01", Until: "2025-03-31"}

	for _, c := range []struct {
		name     string
		download func()
		outside  []string // the functions that must run, but not in the loop
	}{
		{"tax", func() { askBank(k.ana, booksapi.TaxFileRoute, quarter) }, []string{encoding, taxReport}},
		{"report", func() { askBank(k.ana, booksapi.ReportFileRoute, booksapi.ReportRequest{}) }, []string{encoding}},
		{"report of days", func() {
			askBank(k.ana, booksapi.ReportFileRoute, booksapi.ReportRequest{FirstDay: "2025-01-01"})
		}, []string{encoding}},
		{"order", func() {
			askBank(k.ana, ordersapi.OrderFileRoute, ordersapi.OrderFileRequest{ID: order, Format: "xlsx"})
		}, []string{encoding}},
		{"pickup", func() {
			askBank(k.ana, ordersapi.PickupFileRoute, ordersapi.PickupFileRequest{Format: "xlsx"})
		}, []string{encoding}},
	} {
		t.Run(c.name, func(t *testing.T) {
			stacks := allocatingStacks(c.download)
			ran := func(function, below string) bool {
				return slices.ContainsFunc(stacks, func(stack string) bool {
					return strings.Contains(stack, function) && strings.Contains(stack, below)
				})
			}
			if !ran(inLoop, "") {
				t.Fatalf("no stack has %s, by which this test knows the event loop", inLoop)
			}
			for _, function := range c.outside {
				if !ran(function, "") {
					t.Errorf("%s did not run", function)
				}
				if ran(function, inLoop) {
					t.Errorf("%s ran in the event loop", function)
				}
			}
		})
	}
}
