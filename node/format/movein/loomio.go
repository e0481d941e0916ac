package movein

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/format/charset"
)

// loomioRecord has the fields that are read from any of Loomio's tables.
type loomioRecord struct {
	ID      int64 `json:"id"`
	PollID  int64 `json:"poll_id"`
	GroupID int64 `json:"group_id"`
	TopicID int64 `json:"topic_id"`
	Latest  bool  `json:"latest"`

	// groups
	ParentID    int64 `json:"parent_id"`
	ParentReads bool  `json:"parent_members_can_see_discussions"`

	// polls
	Key           string `json:"key"`
	Title         string `json:"title"`
	Type          string `json:"poll_type"`
	Details       string `json:"details"`
	DetailsFormat string `json:"details_format"`
	ClosedAt      string `json:"closed_at"`
	DiscardedAt   string `json:"discarded_at"`

	// poll_options
	Name       string `json:"name"`
	Priority   int    `json:"priority"`
	TotalScore *int64 `json:"total_score"` // older exports have only the choices

	// stances and stance_choices
	RevokedAt string `json:"revoked_at"`
	StanceID  int64  `json:"stance_id"`
	OptionID  int64  `json:"poll_option_id"`
	Score     int64  `json:"score"`

	// outcomes
	Statement       string `json:"statement"`
	StatementFormat string `json:"statement_format"`

	row int
}

// loomioArchive is the export of a group, indexed for writing up its polls.
type loomioArchive struct {
	polls             []loomioRecord
	groups, topics    map[int64]loomioRecord
	options, outcomes map[int64][]loomioRecord // by poll
	choices           []loomioRecord
	counted           map[int64]bool // by stance: whether it is a current vote
}

// maxLoomioLines bounds the memory for records and errors. An export of [MaxBytes] has far fewer.
const maxLoomioLines = 100_000

// readLoomio reads a group's export, which has one JSON object on each line.
func (e *Export) readLoomio(data []byte, encoding string) error {
	if bytes.Count(data, []byte("\n")) > maxLoomioLines {
		return reason.New("movein/many-lines", maxLoomioLines)
	}
	lines, err := charset.Text(data, encoding)
	if err != nil {
		return err
	}
	a := loomioArchive{
		groups: map[int64]loomioRecord{}, topics: map[int64]loomioRecord{}, counted: map[int64]bool{},
		options: map[int64][]loomioRecord{}, outcomes: map[int64][]loomioRecord{},
	}
	row := 0
	valid := 0
	unused := map[string]int{}
	for line := range strings.Lines(lines) {
		row++
		if strings.TrimSpace(line) == "" {
			continue
		}
		var l struct {
			Table  string
			Record json.RawMessage
		}
		err := json.Unmarshal([]byte(line), &l)
		if err == nil {
			err = a.add(l.Table, l.Record, row, unused)
		}
		if err != nil || l.Table == "" {
			e.check(row, reason.New("movein/bad-line"))
			continue
		}
		valid++
	}
	if valid == 0 {
		return reason.New("movein/not-loomio")
	}
	e.Kind = KindHistory
	e.addPolls(a)
	for _, table := range slices.Sorted(maps.Keys(unused)) {
		e.LeftOut = append(e.LeftOut, reason.New("movein/table", text.Begin(text.Line(table), 60), unused[table]))
	}
	return nil
}

// add indexes a record. It counts those that are not carried over in unused, by table.
func (a *loomioArchive) add(table string, raw json.RawMessage, row int, unused map[string]int) error {
	r := loomioRecord{row: row}
	var err error
	switch table {
	case "polls", "poll_options", "outcomes":
		err = json.Unmarshal(raw, &r)
	case "groups", "topics", "stances", "stance_choices":
		err = json.Unmarshal(raw, &r)
		fallthrough
	default:
		unused[table]++
	}
	switch table {
	case "polls":
		a.polls = append(a.polls, r)
	case "poll_options":
		a.options[r.PollID] = append(a.options[r.PollID], r)
	case "outcomes":
		if !r.Latest {
			unused[table]++
			break
		}
		a.outcomes[r.PollID] = append(a.outcomes[r.PollID], r)
	case "groups":
		a.groups[r.ID] = r
	case "topics":
		a.topics[r.ID] = r
	case "stances":
		a.counted[r.ID] = r.Latest && r.RevokedAt == ""
	case "stance_choices":
		a.choices = append(a.choices, r)
	}
	return err
}

// private reports whether a poll was hidden from some members of the exported group.
func (a *loomioArchive) private(poll loomioRecord) bool {
	group, known := a.groups[cmp.Or(poll.GroupID, a.topics[poll.TopicID].GroupID)]
	_, isSubgroup := a.groups[group.ParentID]
	return !known || (isSubgroup && !group.ParentReads)
}

func (e *Export) addPolls(a loomioArchive) {
	scores := map[int64]int64{}
	for _, c := range a.choices {
		if a.counted[c.StanceID] {
			scores[c.OptionID] += c.Score
		}
	}
	rows := map[string]int{}
	for _, p := range a.polls {
		title, key := text.Begin(text.Line(p.Title), 200), fmt.Sprint(p.ID, " ", p.Key)
		switch closed, ok := parseTime(p.ClosedAt); {
		case rows[key] != 0:
			e.LeftOut = append(e.LeftOut, reason.New("import/same-row", p.row, rows[key]))
		case p.DiscardedAt != "" || p.ClosedAt == "":
			e.leaveOut(p.row, reason.New("movein/poll-open", title))
		case a.private(p):
			e.leaveOut(p.row, reason.New("movein/poll-private", title))
		case !ok:
			e.check(p.row, reason.New("movein/bad-cell", text.Begin(text.Line(p.ClosedAt), 40), "closed_at"))
		default:
			rows[key] = p.row
			mark := markOf(key)
			body := fmt.Sprintf("## %s\n\n%s · %s `%s`\n\n", escape(title), closed.Format(time.DateOnly),
				escape(text.Begin(text.Line(p.Type), 40)), mark) + a.writeUp(p, scores)
			if len(body) > maxDocumentLen {
				body = strings.ToValidUTF8(body[:maxDocumentLen-len("…\n\n")], "") + "…\n\n"
				e.leaveOut(p.row, reason.New("movein/shortened", title))
			}
			e.History = append(e.History, Entry{closed, mark, body})
		}
	}
}

// writeUp returns a poll's result, outcome and details as Markdown.
func (a *loomioArchive) writeUp(poll loomioRecord, scores map[int64]int64) string {
	var b strings.Builder
	options := a.options[poll.ID]
	slices.SortStableFunc(options, func(x, y loomioRecord) int { return cmp.Compare(x.Priority, y.Priority) })
	for _, o := range options {
		score := scores[o.ID]
		if o.TotalScore != nil {
			score = *o.TotalScore
		}
		fmt.Fprintf(&b, "- %s: %d\n", escape(text.Line(o.Name)), score)
	}
	b.WriteString("\n")
	for _, o := range a.outcomes[poll.ID] {
		b.WriteString("→ " + markdownOf(o.Statement, o.StatementFormat) + "\n\n")
	}
	if details := markdownOf(poll.Details, poll.DetailsFormat); details != "" {
		b.WriteString("> " + strings.ReplaceAll(details, "\n", "\n> ") + "\n\n")
	}
	return b.String()
}

// markdownOf converts Loomio's rich text. Of HTML it keeps the words, the line breaks and the addresses of links.
func markdownOf(content, format string) string {
	if format != "html" {
		return strings.TrimSpace(text.Lines(content))
	}
	var plain strings.Builder
	link := ""
	for z := html.NewTokenizer(strings.NewReader(content)); z.Next() != html.ErrorToken; {
		switch token := z.Token(); {
		case token.Type == html.TextToken:
			plain.WriteString(token.Data)
		case token.Data == "a":
			if link != "" && !strings.HasSuffix(plain.String(), link) {
				plain.WriteString(" (" + link + ")")
			}
			link = ""
			for _, attribute := range token.Attr {
				if attribute.Key == "href" {
					link = attribute.Val
				}
			}
		case slices.Contains([]string{"p", "br", "li", "div", "tr", "h1", "h2", "h3", "h4"}, token.Data):
			plain.WriteString("\n")
		case token.Data == "td" || token.Data == "th":
			plain.WriteString(" ")
		}
	}
	var lines []string
	for line := range strings.Lines(plain.String()) {
		if line = text.Line(line); line != "" {
			lines = append(lines, escape(line))
		}
	}
	return strings.Join(lines, "\n")
}
