package wish

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/internal/parse"
)

// AdvanceOrders takes several orders one step further, such as all those of a pickup day. If one step is refused,
// none is signed. Each step sees its order as it is before the command.
type AdvanceOrders struct {
	Close    []CloseOrder   `json:"close,omitempty"`
	Deliver  []DeliverOrder `json:"deliver,omitempty"`
	Invoices []EnterInvoice `json:"invoices,omitempty"`
	Settle   []SettleOrder  `json:"settle,omitempty"`
}

func (cmd AdvanceOrders) Records(a *Author) (all []Unsigned, err error) {
	steps := appendSteps(appendSteps(appendSteps(appendSteps(nil, cmd.Close), cmd.Deliver), cmd.Invoices), cmd.Settle)
	if len(steps) == 0 {
		return nil, reason.New("order/nothing-changed")
	} else if len(steps) > order.MaxActive {
		return nil, reason.New("order/too-many", order.MaxActive)
	}
	for _, step := range steps {
		more, err := a.gatedRecords(step)
		all = append(all, more...)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func appendSteps[W Command](all []Command, more []W) []Command {
	for _, cmd := range more {
		all = append(all, cmd)
	}
	return all
}

// datedTitle ends the title of a repeating order with its pickup day or else its closing day, in place of any other
// day. Its series is then continued that way; see [coop/crdt/coop.Acts.NextOrder].
func (a *Author) datedTitle(title string, closes, pickup int64) string {
	base := title
	if at := strings.LastIndex(title, ", "); at > 0 {
		if _, err := parse.Day(title[at+2:]); err == nil {
			base = title[:at]
		}
	}
	at := cmp.Or(pickup, closes)
	dated := base + ", " + time.UnixMilli(at).In(a.SeriesNow().Location()).Format(time.DateOnly)
	if title == "" || at == 0 || len(dated) > order.MaxTitleLen {
		return title
	}
	return dated
}
