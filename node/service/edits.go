package service

import (
	"coop/node/command"
	"coop/node/edit"
	"coop/node/service/accounts"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/view"
)

// Edits lists the things that people edit, so that edits made apart merge. The order of the types that share a kind of
// record is part of signed records.
var Edits = edit.Types{
	billing.TermsEdits, billing.SetupEdits, tax.Edits, accounts.CategoryEdits, menuEdits, sales.StorefrontEdits,
	decide.NoticeEdits, decide.OfficerEdits, market.StockEdits, people.DetailsEdits, people.ProfileEdits,
	orders.CatalogueEdits, orders.ArticleEdits, orders.DescriptionEdits, orders.StandingEdits, orders.ShelfEdits,
	orders.TermsEdits, orders.CaseEdits, orders.ArrivalEdits,
	work.ClientDetailsEdits, work.ClientTermsEdits, work.ClientNotesEdits, work.ShiftEdits, work.JobTitleEdits,
}

var editSubject = view.Subject{Tasks: Edits.TaskSources()}

// ApplyEdit uses the values of an edit that has not taken effect, in place of the present ones.
type ApplyEdit struct {
	Edit string `json:"edit"` // its ID or a prefix of it
}

func (cmd ApplyEdit) Records(a *command.Author) ([]command.Unsigned, error) {
	return settleEdit(a, cmd.Edit, true)
}

// DiscardEdit gives up an edit that has not taken effect, and keeps the present values.
type DiscardEdit struct {
	Edit string `json:"edit"` // its ID or a prefix of it
}

func (cmd DiscardEdit) Records(a *command.Author) ([]command.Unsigned, error) {
	return settleEdit(a, cmd.Edit, false)
}

// WorksBeforeUpgrade returns true, since it signs only an acknowledgement and erasures.
func (DiscardEdit) WorksBeforeUpgrade() bool { return true }

func settleEdit(a *command.Author, typed string, apply bool) ([]command.Unsigned, error) {
	open, err := Edits.Find(a.View, typed)
	if err != nil {
		return nil, err
	}
	return Edits.Settle(a, open, apply)
}
