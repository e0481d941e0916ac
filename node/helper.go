package node

import (
	"context"
	"time"

	"coop/node/service/people"
)

type behalfKey struct{}

// OnBehalfOf returns a context in which [Node.Do] and [Node.Try] act on the account of someone whom the user helps,
// given by name or ID. An empty owner means the user.
func OnBehalfOf(ctx context.Context, owner string) context.Context {
	return context.WithValue(ctx, behalfKey{}, owner)
}

// Behalf returns the owner that was passed to [OnBehalfOf], or "".
func Behalf(ctx context.Context) string {
	owner, _ := ctx.Value(behalfKey{}).(string)
	return owner
}

// InviteHousehold creates an invitation for one person, who becomes the user's helper on joining.
func (n *Node) InviteHousehold(ctx context.Context, lasts time.Duration, p people.Powers) (Invited, error) {
	return n.invite(ctx, 1, lasts, p.Invitation)
}
