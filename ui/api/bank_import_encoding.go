package api

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
)

// readRemembered is [reconcile.Memory.ReadFor], and also applies the encoding that was chosen for the file's account.
func readRemembered(m reconcile.Memory, data []byte, typed statement.Layout, accountOf func(statement.File) record.ID) (
	statement.File, statement.Layout, error,
) {
	f, used, err := m.ReadFor(data, typed, accountOf)
	if err == nil || f.Format != "" || typed.Encoding != "" {
		return f, used, err
	}
	// A file shows its account only once it is read. If it names none, the import asks for that and reads it again.
	tried := map[string]bool{"": true}
	for _, saved := range slices.Backward(m.Layouts) {
		typed.EarlierEncoding = encodingOf(m, saved.Account)
		if tried[typed.EarlierEncoding] {
			continue
		}
		tried[typed.EarlierEncoding] = true
		f, used, err := m.ReadFor(data, typed, accountOf)
		account := accountOf(f)
		if f.Encoding != "" && (account == record.ID{} || encodingOf(m, account) == typed.EarlierEncoding) {
			return f, used, err
		}
	}
	return f, used, err
}

// encodingOf returns the encoding that the user last chose for an account's files, or "".
func encodingOf(m reconcile.Memory, account record.ID) string {
	for _, saved := range slices.Backward(m.Layouts) {
		if saved.Account == account && saved.Layout.Encoding != "" {
			return saved.Layout.Encoding
		}
	}
	return ""
}

// learnLayout is [reconcile.Memory.Learn], and also saves the account's encoding. A file in UTF-8 does not erase it.
func learnLayout(m *reconcile.Memory, q BankImportRequest, cmd *banking.ImportStatement, used statement.Layout) {
	account := cmd.Plan.Account.ID
	if q.Forget {
		m.Layouts = slices.Clone(m.Layouts)
		for i := range m.Layouts {
			if m.Layouts[i].Account == account {
				m.Layouts[i].Layout.Encoding = ""
			}
		}
	}
	if q.Layout.Encoding == "" { // it was not chosen, and may come from the file's header
		used.Encoding = ""
	}
	used.Encoding = cmp.Or(used.Encoding, encodingOf(*m, account))
	header := cmd.File.Header
	if header == nil && used.Encoding != "" {
		header = []string{cmd.File.Format} // camt and MT940 have no other choices
	}
	m.Learn(cmd.Plan, header, used)
}
