package api

import (
	"context"
	"fmt"
	"strings"
	"unicode/utf8"

	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
)

// ProposeMembers opens a proposal to make the given people full members. Each
// is given by name or ID prefix.
func (c *Client) ProposeMembers(ctx context.Context, people []string) (CommandResult, error) {
	var names, ids []string
	for _, who := range people {
		m, err := Call(ctx, c, MemberRoute, WhoRequest{Who: who})
		if err != nil {
			return CommandResult{}, err
		}
		names, ids = append(names, m.Name), append(ids, m.ID.String())
	}
	effect := proposal.EffectMembers + ":" + strings.Join(ids, ",") // IDs, because a name can be ambiguous
	return c.Do(ctx, decide.OpenProposal{Title: MembersTitle(names), Effects: []string{effect}})
}

// MembersTitle returns the title of a proposal to make people members. It lists
// as many of the names as fit.
func MembersTitle(names []string) string {
	if len(names) == 1 {
		return "Make " + names[0] + " a member"
	}
	title := "Make " + strings.Join(names, ", ") + " members"
	for left := len(names) - 1; utf8.RuneCountInString(title) > proposal.MaxTitleLen; left-- {
		title = fmt.Sprintf("Make %s and %d more members", strings.Join(names[:left], ", "), len(names)-left)
	}
	return title
}
