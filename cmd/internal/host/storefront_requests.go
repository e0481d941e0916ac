package host

import (
	"cmp"
	"context"
	"time"

	"coop/cmd/internal/remind"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/customer"
	"coop/node/keys"
	"coop/node/mail"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
	"coop/ui/words"
)

// letterTimeout is shorter than the time for which a seller's device waits for the result.
const letterTimeout = 12 * time.Second

// serveRequests lets sellers fetch and answer their customers' requests from an always-on node.
func (i *Instance) serveRequests() {
	var err error
	i.mailbox, err = customer.OpenMailbox(keys.MailboxDir(i.dataDir.Dir()), i.emailCustomer, i.wordUpdate)
	if err != nil {
		i.host.Log.Warn("some customers' requests were skipped", "error", err)
	}
	i.mailbox.FindSellersWith(func(seller record.ID) []record.Key {
		devices, _ := readJoined(i.ctx, i.Node, func(v *view.View) ([]record.Key, error) {
			return sales.SellersDevices(v, seller), nil
		})
		return devices // none if the node has stopped
	})
	source := hostedCoop{i.Node, i.hosting.Name, i.mailbox}
	i.Net.ServeStorefront(func(from replica.SessionID, message []byte) ([]byte, error) {
		device, err := source.deviceOf(i.ctx, from)
		if err != nil {
			return nil, err
		}
		return i.mailbox.Answer(device.Key, message)
	})
	ctx, stop := context.WithCancel(i.ctx)
	i.cleanup = append(i.cleanup, stop)
	go func() {
		for ; ctx.Err() == nil; wait(ctx, time.Hour, nil) {
			i.expireRequests(ctx)
		}
	}()
}

// expireRequests deletes what the mailbox no longer needs. Without the state it deletes nothing, because it cannot tell
// which bookings have a job.
func (i *Instance) expireRequests(ctx context.Context) {
	state, err := readJoined(ctx, i.Node, func(v *view.View) (*coop.State, error) { return v.State, nil })
	if err != nil {
		return
	}
	if err := i.mailbox.FollowJobs(state, i.host.Now()); err != nil {
		i.host.Log.Warn("some customers' bookings could not be updated", "error", err)
	}
	i.mailbox.Expire(i.host.Now())
}

// takeRequest stores an order from the public form.
func (i *Instance) takeRequest(ctx context.Context, r storefront.Request) error {
	who := view.Customer{Name: r.Name, Contact: r.Contact, Note: r.Note}
	sealed, err := readJoined(ctx, i.Node, func(v *view.View) ([]customer.Envelope, error) {
		if err := (hostedCoop{name: i.hosting.Name}).checkAppointed(v); err != nil {
			return nil, err // no seller would ever fetch it
		}
		order := view.CustomerRequest{Items: r.Items, Customer: who, Language: r.Language, Receipt: r.Receipt}
		goods, noGoods := customer.Seal(v, order)
		bookings, err := customer.SealBookings(v, order, r.Bookings)
		return append(goods, bookings...), cmp.Or(noGoods, err)
	})
	if err != nil {
		return err
	}
	return i.mailbox.Add(sealed)
}

// emailCustomer sends a letter through the co-op's mail account. It logs no error, since that may quote the address.
func (i *Instance) emailCustomer(l customer.Letter) bool {
	ctx, cancel := context.WithTimeout(i.ctx, letterTimeout)
	defer cancel()
	account, unreadable := remind.Folder(keys.RemindersDir(i.dataDir.Dir())).Account()
	shop, err := readJoined(ctx, i.Node, func(v *view.View) (string, error) {
		front, _ := v.State.Sales.Storefront()
		return cmp.Or(front.Details.Name, v.State.People.Name), nil
	})
	message := mail.Message{FromName: shop, To: l.To, Subject: l.Subject, Body: l.Body, Date: i.host.Now()}
	return cmp.Or(unreadable, err) == nil && account != mail.Account{} && account.Send(ctx, message) == nil
}

// wordUpdate returns the letter that tells a customer of a change, and whether this node's records show that change.
func (i *Instance) wordUpdate(u customer.Update) (l customer.Letter, current bool) {
	_ = i.Node.Read(i.ctx, func(v *view.View) { // it is not current if the node has stopped
		l, current = ordersapi.UpdateLetter(api.NewPresenter(v, words.Speaker{Language: words.English}), u)
	})
	return l, current
}
