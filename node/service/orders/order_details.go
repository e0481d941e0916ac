package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
)

// DescribeArticle gives an article or a shelf item a photo, a description or a limit, which imports do not change.
// What is omitted stays, and what is empty is removed.
type DescribeArticle struct {
	Supplier    string  `json:"supplier,omitempty"` // empty for the shelf
	Article     string  `json:"article"`            // its code or name
	Description *string `json:"description,omitempty"`
	Photo       *string `json:"photo,omitempty"` // the name of an added photo
	// the most that one order buys, with the earliest baskets served first; on the shelf, the most for one customer
	Limit *string `json:"limit,omitempty"`
}

// Find returns the article, and its supplier or zero.
func (cmd DescribeArticle) Find(s *coop.State) (record.ID, order.Article, error) {
	if cmd.Supplier == "" {
		item, err := findItem(s, cmd.Article)
		return record.ID{}, item.Article(), err
	}
	supplier, err := FindSupplierIn(s, cmd.Supplier)
	if err != nil {
		return record.ID{}, order.Article{}, err
	}
	a, err := FindInCatalogue(s, supplier, cmd.Article)
	return supplier.ID, a, err
}

func (cmd DescribeArticle) Records(a *command.Author) ([]command.Unsigned, error) {
	if known, err := FindSupplier(a.View, cmd.Supplier); err == nil && cmd.Supplier != "" {
		cmd.Supplier = known.Name
	}
	supplier, article, err := cmd.Find(a.State)
	if err := cmp.Or(checkBuyer(a), err); err != nil {
		return nil, err
	}
	was := a.State.Orders.DetailsOf(supplier, article)
	is := was
	if cmd.Description != nil {
		is.Description = strings.TrimSpace(text.Lines(*cmd.Description))
		if n := len(is.Description); n > order.MaxDescriptionLen {
			return nil, reason.New("order/long-field", "description", n, order.MaxDescriptionLen)
		}
	}
	if cmd.Photo != nil {
		is.Photos, err = a.ReadPhotos(new(slices.DeleteFunc([]string{*cmd.Photo}, IsBlank)), was.Photos)
		if err != nil {
			return nil, err
		}
	}
	if cmd.Limit != nil {
		if is.Limit, err = cmd.readLimit(article); err != nil {
			return nil, reason.New("supplier/field", "limit", err)
		}
	}
	if is.Description == was.Description && is.Limit == was.Limit && slices.Equal(is.Photos, was.Photos) {
		return nil, reason.New("document/nothing-changed")
	}
	return detailsRecord(supplier, article, is), nil
}

// readLimit refuses a typed 0, which the record would store as no limit.
func (cmd DescribeArticle) readLimit(a order.Article) (int64, error) {
	switch n, err := ReadQuantity(a, *cmd.Limit); {
	case err != nil || IsBlank(*cmd.Limit):
		return 0, err
	case n == 0 && cmd.Supplier == "":
		return 0, reason.New("order/shelf-limit-zero", a.Name)
	case n == 0:
		return 0, reason.New("order/limit-zero", a.Name)
	case n < a.Case:
		return 0, reason.New("order/limit-case", a.Name)
	default:
		return n, nil
	}
}

// SetSupplierNote sets what each order tells a supplier, such as the co-op's customer number and where to deliver.
type SetSupplierNote struct {
	Supplier string `json:"supplier"`
	Note     string `json:"note"` // empty removes it

	Email *string `json:"email,omitempty"` // where orders are sent; it stays if it is omitted, and empty removes it
}

func (cmd SetSupplierNote) Records(a *command.Author) (all []command.Unsigned, err error) {
	supplier, err := supplierToEdit(a, cmd.Supplier)
	if err != nil {
		return nil, err
	}
	article, was := SupplierNote(a.State, supplier.ID)
	note := strings.TrimSpace(text.Lines(cmd.Note))
	if len(note) > order.MaxDescriptionLen {
		return nil, reason.New("order/long-field", "note", len(note), order.MaxDescriptionLen)
	} else if note != was {
		all = detailsRecord(supplier.ID, article, order.Details{Description: note})
	}
	article, was = SupplierEmail(a.State, supplier.ID)
	if email := strings.TrimSpace(*cmp.Or(cmd.Email, &was)); email != was {
		if email != "" && !emailAddress().MatchString(email) {
			return nil, reason.New("supplier/email", text.Begin(email, 60))
		}
		all = append(all, detailsRecord(supplier.ID, article, order.Details{Description: email})...)
	}
	if all == nil {
		return nil, reason.New("document/nothing-changed")
	}
	return all, nil
}

var emailAddress = lazy.Regexp(`^[^\s@<>,;]{1,64}@[^\s@<>,;]{1,180}\.\pL{2,}$`)

// IsBlank reports whether s is empty or only white space.
func IsBlank(s string) bool { return strings.TrimSpace(s) == "" }

func detailsRecord(supplier record.ID, a order.Article, d order.Details) []command.Unsigned {
	return command.FieldRecord(order.KindDetails, detailsBody(supplier, a, d))
}

func detailsBody(supplier record.ID, a order.Article, d order.Details) order.DetailsBody {
	return order.DetailsBody{
		Supplier: supplier, Code: a.Code, Name: order.NameKey(a.Name), Description: d.Description, Photo: d.PhotoName(),
		Limit: d.Limit,
	}
}

// SetOwnGoods says whether a supplier stands for the co-op itself, such as its bakery. Orders that are settled from
// then on owe it nothing. Those that have closed still do, unless the user is a treasurer.
type SetOwnGoods struct {
	Supplier string `json:"supplier"`
	Own      bool   `json:"own"`
}

func (cmd SetOwnGoods) Records(a *command.Author) ([]command.Unsigned, error) {
	supplier, err := supplierToEdit(a, cmd.Supplier)
	if err != nil {
		return nil, err
	}
	changes := a.State.Orders.IsOwn(supplier.ID) != cmd.Own
	for o := range a.State.Orders.Active() {
		differs := o.Supplier == supplier.ID && a.State.Orders.SellsOwn(o) != cmd.Own
		changes = changes || (differs && a.Me.Holds(member.Treasurer))
	}
	if !changes {
		return nil, reason.New("document/nothing-changed")
	}
	return command.FieldRecord(order.KindOwn, order.OwnBody{Supplier: supplier.ID, Own: cmd.Own}), nil
}
