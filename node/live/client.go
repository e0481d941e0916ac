package live

import (
	"context"
	"crypto/rand"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// A Client is a writer's side of a session: the confirmed text, and a queue of typing on it. To survive a crash, store
// it as JSON between [Client.Type] and [Client.Sync]. It is not safe for concurrent use.
type Client struct {
	ID    string
	Kept  Kept   // the confirmed text
	Queue []Step // the pushes that are not confirmed
	Seq   int    // of the last push that was queued

	// Watch asks for previews of the others' typing, and for a status that stays current while nothing is typed.
	// Without it, the client is not shown as present until it types. With it, the client counts as a person's editor,
	// whose replacements change only the words that differ.
	Watch bool `json:",omitempty"`

	Writer string `json:"-"` // its name in the hub, once it is open
	rev    int
}

// NewClient returns a client that has not opened a document yet.
func NewClient() *Client { return &Client{ID: rand.Text()} }

// Open connects c to a document: at first, and again after a restart or an error with the code [Closed]. The changes
// in the result lead from the previous [Client.Text] to the present one, except after the first call.
func (c *Client) Open(ctx context.Context, h *Hub, doc record.ID) (Update, error) {
	var kept *Kept
	if len(c.Kept.Version) > 0 {
		kept = &Kept{Text: c.Kept.Text, Version: c.Kept.Version, Steps: slices.Concat(c.Kept.Steps, c.Queue)}
	}
	writer, u, err := h.open(ctx, doc, c.ID, kept, c.Watch)
	if err != nil {
		return Update{}, err
	}
	if kept == nil {
		kept = &Kept{Text: *u.Text}
	}
	c.Writer = writer
	c.Kept = *kept
	c.Queue = nil
	c.Seq = max(c.Seq, u.Seq)
	return c.receive(u), nil
}

// Close disconnects c, which stays ready for another [Client.Open].
func (c *Client) Close(h *Hub) {
	h.Close(c.Writer)
	c.Writer = ""
}

func (c *Client) confirmed() []rune { return applySteps([]rune(c.Kept.Text), c.Kept.Steps) }

func applySteps(text []rune, steps []Step) []rune {
	for _, step := range steps {
		text = applySplices(text, step.Splices...)
	}
	return text
}

// Text returns the text with all of c's typing.
func (c *Client) Text() string { return string(applySteps(c.confirmed(), c.Queue)) }

// Saved reports whether all of c's typing is known to be signed and on disk.
func (c *Client) Saved() bool { return len(c.Queue) == 0 && !c.Kept.hasPushes() }

// Type queues splices on [Client.Text] as one push, or as several if they are too many for one.
func (c *Client) Type(splices ...Splice) error {
	if _, err := checkSplices(len(applySteps(c.confirmed(), c.Queue)), splices); err != nil || len(splices) == 0 {
		return err
	}
	for some := range slices.Chunk(splices, maxPushSplices) {
		c.Seq++
		c.Queue = append(c.Queue, Step{Seq: c.Seq, Splices: slices.Clone(some)})
	}
	return nil
}

// Discard drops the queue, and returns the splices that undo it in the text.
func (c *Client) Discard() []Splice {
	var typed, undo change
	for _, step := range c.Queue {
		typed = typed.then(step.Splices...)
	}
	text := c.confirmed()
	shift := 0
	for _, h := range typed {
		undo = append(undo, hunk{from: h.from + shift, to: h.from + shift + len(h.text), text: text[h.from:h.to]})
		shift += h.growth()
	}
	c.Queue = nil
	return undo.splices()
}

// Sync pushes the queue and fetches what is new. The changes in the result lead from the previous [Client.Text] to the
// present one, also if there is an error. A push that is refused stays in the queue.
func (c *Client) Sync(ctx context.Context, h *Hub) (all Update, err error) {
	for {
		var refused error
		if len(c.Queue) > 0 {
			refused = h.Push(ctx, c.Writer, Push{Rev: c.rev, Seq: c.Queue[0].Seq, Splices: c.Queue[0].Splices})
		}
		u, err := h.Poll(ctx, c.Writer)
		if err != nil {
			return all, err
		}
		u = c.receive(u)
		u.Changes = append(all.Changes, u.Changes...)
		all = u
		if refused != nil && !reason.Is(refused, Stale) {
			return all, refused
		}
		if len(c.Queue) == 0 {
			return all, nil
		}
	}
}

// receive applies an update, and returns it with only the changes of others, as changes of [Client.Text].
func (c *Client) receive(u Update) Update {
	var foreign []Change
	for _, one := range u.Changes {
		if one.Saved {
			c.Kept = Kept{Text: string(c.confirmed())}
			continue
		}
		c.Kept.Steps = append(c.Kept.Steps, Step{Seq: one.Seq, Splices: one.Splices})
		if one.Seq > 0 {
			c.Queue = slices.DeleteFunc(c.Queue, func(queued Step) bool { return queued.Seq <= one.Seq })
			continue
		}
		theirs := ascending(one.Splices, one.By)
		for i, step := range c.Queue {
			mine := change(nil).then(step.Splices...)
			c.Queue[i].Splices = mine.over(theirs, inFront).splices()
			theirs = theirs.over(mine, behind)
		}
		if len(theirs) > 0 {
			foreign = append(foreign, theirs.foreign())
		}
	}
	c.rev = u.Rev
	c.Kept.Version = u.Version
	u.Changes = foreign
	return u
}
