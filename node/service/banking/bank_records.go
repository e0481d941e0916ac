package banking

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/payments"
)

// BookRecords splits a body into records. The closing balance goes into the last one.
func BookRecords(b bank.BookBody) []command.Unsigned {
	var lines []LineToBook
	for i, l := range b.Lines {
		lines = append(lines, LineToBook{LineBody: l, Purpose: b.Purpose(i)})
	}
	return packLines(bank.BookBody{Account: b.Account, Closing: b.Closing}, lines)
}

// BookLine signs one line, after the document with its description and receipts.
func BookLine(
	a *command.Author, account record.ID, line bank.LineBody, p bank.Purpose, attached payments.Attached,
) ([]command.Unsigned, error) {
	return payments.WithAttached(a, attached, p.Document, bank.KindBook, func(doc record.ID) any {
		b := bank.BookBody{Account: account}
		p.Document = doc
		b.Add(line, p)
		return b
	})
}

// LineToBook is a line for [BookLines].
type LineToBook struct {
	bank.LineBody
	Purpose     bank.Purpose
	Description string // if set, it goes into a new document for the purpose
}

// BookLines signs lines under the account and import of head, and then its closing balance if it has one. Lines with
// the same new description share a document and a record, because a record can only name the document directly
// before it.
func BookLines(a *command.Author, head bank.BookBody, lines []LineToBook) ([]command.Unsigned, error) {
	const maxDescribed = 100 // lines with a document that fit a record; each debt that they name counts as one more
	var all []command.Unsigned
	bare, done := bank.BookBody{Account: head.Account, Import: head.Import}, make([]bool, len(lines))
	var run []LineToBook
	for i, l := range lines {
		if l.Description == "" {
			run = append(run, l)
		}
		if l.Description == "" || done[i] {
			continue
		}
		var group []LineToBook
		for j, size := i, 0; j < len(lines) && size < maxDescribed; j++ {
			if o := lines[j]; !done[j] && o.Description == l.Description && o.Purpose.Document == l.Purpose.Document {
				group, done[j], size = append(group, o), true, size+1+len(o.Purpose.Pays)
			}
		}
		body := func(doc record.ID) any {
			b := bare
			for _, o := range group {
				o.Purpose.Document = doc
				b.Add(o.LineBody, o.Purpose)
			}
			return b
		}
		described, err := payments.WithAttached(a, payments.Described(l.Description), l.Purpose.Document,
			bank.KindBook, body)
		if err != nil {
			return nil, err
		}
		all, run = append(append(all, packLines(bare, run)...), described...), nil
	}
	return append(all, packLines(head, run)...), nil
}

// packLines puts lines into as few records like head as hold them. The closing balance goes into the last one.
func packLines(head bank.BookBody, lines []LineToBook) (all []command.Unsigned) {
	const maxBytes = member.MaxFieldsLen - 128 // leaves room for the body's other fields
	bare := bank.BookBody{Account: head.Account, Import: head.Import}
	b, size := bare, 0
	for _, l := range lines {
		n := len(record.MarshalFields(l.LineBody)) + len(record.MarshalFields(l.Purpose))
		if size += n; size > maxBytes || len(b.Lines) == bank.MaxLines {
			all = append(all, command.FieldRecord(bank.KindBook, b)...)
			b, size = bare, n
		}
		b.Add(l.LineBody, l.Purpose)
	}
	if b.Closing = head.Closing; len(b.Lines) == 0 && b.Closing == (bank.ClosingBody{}) {
		return all
	}
	return append(all, command.FieldRecord(bank.KindBook, b)...)
}
