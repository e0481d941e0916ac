package decide

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/rules/tally"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// stances lists the stances from the most to the least favourable.
var stances = []tally.Stance{tally.InFavour, tally.Neutral, tally.Against, tally.Blocking}

// stanceClasses maps a stance to the CSS class of its bars.
var stanceClasses = map[tally.Stance]string{
	tally.InFavour: "yes", tally.Neutral: "abs", tally.Against: "no", tally.Blocking: "block",
}

// isSimple reports whether a result is that of a yes/no vote, whose options have no labels.
func isSimple(r decideapi.Result) bool { return len(r.Options) == 0 || r.Options[0].Label == "" }

// IsSimple reports whether the proposal is a yes/no vote.
func (d decisionPage) IsSimple() bool { return isSimple(d.Result) }

// answersOf returns the fixed answers of a poll, from the most to the least favourable.
func answersOf(r decideapi.Result) []decideapi.OptionTotal {
	all := slices.Clone(r.Options)
	if !isSimple(r) {
		slices.Reverse(all)
		slices.SortStableFunc(all, func(a, b decideapi.OptionTotal) int {
			return slices.Index(stances, tally.Stance(a.Stance)) - slices.Index(stances, tally.Stance(b.Stance))
		})
	}
	return all
}

// Answers returns the fixed answers in the order of the ballot.
func (d decisionPage) Answers() []decideapi.OptionTotal { return answersOf(d.Result) }

// barPart is a part of a bar, with its CSS class.
type barPart struct {
	class string
	size  float64
}

// drawBar draws a decorative bar whose full width stands for full. A positive line is marked across it.
func drawBar(full, line float64, parts ...barPart) template.HTML {
	percent := func(n float64) float64 { return 100 * n / max(1, full) }
	var b strings.Builder
	b.WriteString(`<svg class="result" aria-hidden="true"><rect class="track" width="100%" height="100%"/>`)
	drawn := 0.0
	for _, p := range parts {
		if p.size > 0 {
			fmt.Fprintf(&b, `<rect class="%s" x="%.1f%%" width="%.1f%%" height="100%%"/>`,
				p.class, percent(drawn), percent(p.size))
			drawn += p.size
		}
	}
	if line > 0 {
		fmt.Fprintf(&b, `<line class="need" x1="%.1f%%" x2="%.1[1]f%%" y1="-40%%" y2="140%%"/>`, percent(line))
	}
	return template.HTML(b.String() + "</svg>")
}

// maxDrawnDots is the highest total of a dot vote that is drawn dot by dot.
const maxDrawnDots = 60

// drawDots draws a decorative row of n dots.
func drawDots(class string, n int) template.HTML {
	dots := strings.Repeat("<i></i>", n)
	return template.HTML(`<span class="dots ` + class + `" aria-hidden="true">` + dots + `</span>`)
}

// resultRow is one option in the table of a result.
type resultRow struct {
	decideapi.OptionTotal
	Leads   bool // whether it won, or would win if voting ended now
	Picture template.HTML
}

// ResultRows returns the answers with their totals, or else the options with the best first.
func (d decisionPage) ResultRows() (rows []resultRow) {
	r := d.Result
	if r.Shape == string(tally.One) {
		for _, o := range answersOf(r) {
			part := barPart{stanceClasses[tally.Stance(o.Stance)], float64(o.Votes)}
			rows = append(rows, resultRow{OptionTotal: o, Picture: drawBar(float64(r.Electorate), 0, part)})
		}
		return rows
	}
	full := d.fullBar()
	for _, o := range r.Options {
		row := resultRow{OptionTotal: o, Leads: o.Won || slices.Contains(r.Leading, o.Number)}
		class := leaderClass(row.Leads)
		row.Picture = drawBar(float64(full), 0, barPart{class, float64(o.Votes - o.IfNeedBe)},
			barPart{"maybe", float64(o.IfNeedBe)})
		if d.Type == string(tally.TypeDot) && full <= maxDrawnDots {
			row.Picture = drawDots(class, o.Votes)
		}
		rows = append(rows, row)
	}
	order := func(row resultRow) int { // the winners as the count lists them, then the rest
		if i := slices.Index(r.Winners, row.Number); i >= 0 {
			return i
		}
		return len(r.Options) + row.Place
	}
	slices.SortStableFunc(rows, func(a, b resultRow) int { return cmp.Or(order(a)-order(b), b.Votes-a.Votes) })
	return rows
}

func leaderClass(leads bool) string {
	if leads {
		return "yes"
	}
	return "abs"
}

// fullBar returns the total that fills an option's bar.
func (d decisionPage) fullBar() (full int) {
	switch tally.Type(d.Type) {
	case tally.TypeApprove, tally.TypeTime:
		return d.Result.Cast
	case tally.TypeScore:
		return d.Result.Cast * d.Poll.Top
	case tally.TypeRank:
		return len(d.Result.Options) - 1
	}
	for _, o := range d.Result.Options {
		full = max(full, o.Votes)
	}
	return full
}

// OptionLabel returns the name of the option with a number.
func (d decisionPage) OptionLabel(number int) string { return d.Result.Options[number-1].Label }

// OptionLabels returns the names of the options with the given numbers, separated by commas.
func (d decisionPage) OptionLabels(numbers []int) template.HTML {
	var names []string
	for _, n := range numbers {
		names = append(names, string(kit.Isolated(d.OptionLabel(n))))
	}
	return template.HTML(strings.Join(names, ", "))
}

// Availability returns a voter's answer for each date of a time poll. It is nil for a date that was added later.
func (d decisionPage) Availability(vote decideapi.Vote) []*decideapi.Answer {
	answers := make([]*decideapi.Answer, len(d.Poll.Options))
	for i, mark := range vote.Ballot.Marks {
		answers[i] = &d.Poll.Answers[mark]
	}
	return answers
}

// duel compares the leading option of a ranked poll with one other.
type duel struct {
	Rival        string
	For, Against int // how many voters prefer the leader, and the rival
	Picture      template.HTML
}

// Duels compares the leading option of a ranked poll with each of the others.
func (d decisionPage) Duels() (all []duel) {
	r := d.Result
	if r.Details == nil || r.Details.Pairwise == nil || len(r.Winners) == 0 {
		return nil
	}
	leader, prefer := r.Winners[0]-1, r.Details.Pairwise
	for i, o := range r.Options {
		won, lost := prefer[leader][i], prefer[i][leader]
		if i != leader {
			picture := drawBar(float64(won+lost), 0, barPart{"yes", float64(won)}, barPart{"abs", float64(lost)})
			all = append(all, duel{o.Label, won, lost, picture})
		}
	}
	return all
}

// electionStage is one stage of an election's count.
type electionStage struct {
	decideapi.CountStage
	Rows    []stageRow // the candidates who are elected or still in the count
	NotUsed string     // the votes that could not be transferred, or ""
}

// stageRow is one candidate at one stage.
type stageRow struct {
	Label   string
	Votes   string // in the page's number format
	Elected bool
	Picture template.HTML
}

// Stages returns the stages of an election. Their bars share one scale, and show what each stage transferred.
func (d decisionPage) Stages(f kit.Frame) (stages []electionStage) {
	details := d.Result.Details
	if d.Type != string(tally.TypeElect) || details == nil {
		return nil
	}
	quota := kit.ToFloat(details.Quota)
	full := quota
	for _, s := range details.Stages {
		for _, votes := range s.Votes {
			full = max(full, kit.ToFloat(votes))
		}
	}
	elected, excluded := map[int]bool{}, map[int]bool{}
	for n, s := range details.Stages {
		stage, before := electionStage{CountStage: s}, details.Stages[max(0, n-1)].Votes
		if kit.IsNonzero(s.NonTransferable) {
			stage.NotUsed = f.FormatNumber(kit.TrimDecimals(s.NonTransferable))
		}
		excluded[s.From] = s.Action == "exclusion"
		for i, votes := range s.Votes {
			option := d.Result.Options[i]
			elected[i] = elected[i] || slices.Contains(s.Elected, i+1)
			if excluded[i+1] || option.Withdrawn {
				continue
			}
			kept := min(kit.ToFloat(before[i]), kit.ToFloat(votes))
			gained := barPart{"maybe", kit.ToFloat(votes) - kept}
			picture := drawBar(full, quota, barPart{leaderClass(elected[i]), kept}, gained)
			stage.Rows = append(stage.Rows, stageRow{
				option.Label, f.FormatNumber(kit.TrimDecimals(votes)), elected[i], picture,
			})
		}
		stages = append(stages, stage)
	}
	return stages
}

// ChangesByOption returns the options that change something if they win.
func (d decisionPage) ChangesByOption() []decideapi.PollOption {
	if d.Poll == nil || d.Status == "passed" {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(d.Poll.Options), func(o decideapi.PollOption) bool {
		return o.Effects == nil
	})
}
